"""Shell syntax tree: commands, words and redirections."""

from simulation.kernel.records import Record


class WordPart(Record):
    """A piece of a word: literal text or an expansion."""

    sort: str
    """"text", "name" for $NAME, "output" for $(…), "file" for <(…), "sum" for $((…))."""
    text: str = ""
    quoted: bool = False
    operator: str = ""
    """Of ${NAME:-else} and its like."""
    operand: tuple["WordPart", ...] = ()
    script: "Script | None" = None


Word = tuple[WordPart, ...]


class Redirect(Record):
    """A redirection of one of a command's streams."""

    sign: str
    """">", ">>", "<", "<<" for a here-document or <<<, ">&" for another stream."""
    target: Word
    stream: str = "stdout"


class SimpleCommand(Record):
    """A simple command: words, assignments and redirections."""

    words: tuple[Word, ...] = ()
    assignments: tuple[tuple[str, Word], ...] = ()
    redirects: tuple[Redirect, ...] = ()
    tail: str = ""
    """All that was typed behind its first word: an alias is put before that."""


class Loop(Record):
    """for NAME in …, for ((…)), while and until."""

    body: "Script"
    name: str = ""
    words: tuple[Word, ...] = ()
    condition: "Script | None" = None
    until: bool = False
    begin: "Script" = ()
    """What for ((…)) does before its first round …"""
    step: "Script" = ()
    """… and before each that follows."""


class IfClause(Record):
    """An if command with its elif and else branches."""

    branches: tuple[tuple["Script", "Script"], ...]
    otherwise: "Script | None" = None


class CaseClause(Record):
    """case WORD in PATTERN) …"""

    word: Word
    arms: tuple[tuple[tuple[Word, ...], "Script"], ...]


class Group(Record):
    """{ …; } or ( … )."""

    body: "Script"
    redirects: tuple[Redirect, ...] = ()
    apart: bool = False
    """What it sets is forgotten behind it."""


class FunctionDefinition(Record):
    """NAME() { …; }, kept as text."""

    name: str
    text: str


Command = SimpleCommand | Loop | IfClause | CaseClause | Group | FunctionDefinition


class Pipeline(Record):
    """Commands joined by pipes."""

    commands: tuple[Command, ...]
    negated: bool = False


class Statement(Record):
    """Pipelines with && and || between them."""

    chain: tuple[tuple[str, Pipeline], ...]
    """What stands before a pipeline, and the pipeline."""
    behind: bool = False
    """Whether the next one does not wait for it."""


Script = tuple[Statement, ...]
