"""Shell syntax tree: commands, words and redirections."""

from simulation.kernel.records import Record


class WordPart(Record):
    """A piece of a word: literal text or an expansion."""

    kind: str
    """"text", "name" for $NAME, "output" for $(…), "file" for <(…), or "sum" for $((…))."""
    text: str = ""
    quoted: bool = False
    operator: str = ""
    """The operator of a parameter expansion, such as ":-" in ${NAME:-default}."""
    operand: tuple[WordPart, ...] = ()
    script: Script | None = None


Word = tuple[WordPart, ...]


class Redirect(Record):
    """A redirection of one of a command's streams."""

    operator: str
    """The operator: ">", ">>", "<", "<<" for a here-document or here-string, or ">&" to duplicate a stream."""
    target: Word
    stream: str = "stdout"


class SimpleCommand(Record):
    """A simple command: words, assignments and redirections."""

    words: tuple[Word, ...] = ()
    assignments: tuple[tuple[str, Word], ...] = ()
    redirects: tuple[Redirect, ...] = ()
    tail: str = ""
    """The source text after the first word. Alias expansion appends it to the alias's value."""


class Loop(Record):
    """A for, arithmetic for, while or until loop."""

    body: Script
    name: str = ""
    words: tuple[Word, ...] = ()
    condition: Script | None = None
    until: bool = False
    initializer: Script = ()
    """The initializer of `for ((…))`, which runs before the first iteration."""
    step: Script = ()
    """The step of `for ((…))`, which runs before each later iteration."""


class IfClause(Record):
    """An if command with its elif and else branches."""

    branches: tuple[tuple[Script, Script], ...]
    else_body: Script | None = None


class CaseClause(Record):
    """case WORD in PATTERN) …"""

    word: Word
    arms: tuple[tuple[tuple[Word, ...], Script], ...]


class Group(Record):
    """A brace group, { …; }, or a subshell, ( … )."""

    body: Script
    redirects: tuple[Redirect, ...] = ()
    is_subshell: bool = False
    """Whether it runs in a subshell, which discards its changes to variables."""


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
    """An AND-OR list: pipelines joined by && and ||."""

    chain: tuple[tuple[str, Pipeline], ...]
    """Each pipeline with the operator before it. The first operator is empty."""
    is_background: bool = False
    """Whether it runs in the background (&)."""


Script = tuple[Statement, ...]
