"""The lines that someone who may only watch can run in a lab that has Secrets.

Masking finds a value by its spelling, and a shell can respell it, as `rev` or `cut` would. So a line has to print
what it reads as it is: one plain command, with at most some filters that keep whole lines.
"""

import re
from typing import Any

from simulation.kernel.reasons import Refused
from simulation.shell.command_line import plain_words
from simulation.shell.errors import CommandError

PROGRAMS = (
    *("cat", "date", "echo", "env", "help", "hostname", "ls", "printenv", "pwd"),
    *("curl", "dig", "nslookup", "request", "trace"),
)
PROGRAM_OPTIONS = {
    "cat": re.compile(r"[^-].*"),
    "curl": re.compile(r"[^-].*|-[sSiIkLv]+|-H"),
    "env": re.compile(r"-0"),
}
"""The arguments that these may have. Others encode a file, ask for a part of one, or run a program."""
CLIENTS = ("kubectl", "k", "helm")
RESPELLS = re.compile(r"(?<!\.)template|(?i:limit-?bytes)|\?\(|-file\b|--dry-run|kustomize|^-k")
"""Options that compute with a value, or print part of one. `.template` is only a field."""
READS_VALUES = re.compile(r"secret|^(exec|-f|--filename|--raw)\b", re.IGNORECASE)
"""Even a filter that keeps whole lines would let someone test these one character at a time."""
FILTER = re.compile(
    r"grep( -[ivcwE]+| -[ABC] ?\d+)* [^ -][^ ]*|(head|tail)( -n ?\d+| -\d+)?|wc -l|sort"
)


def check_viewer_query(query: dict[str, Any]) -> None:
    """Raise Refused if a query runs a command that could disguise a Secret's value."""
    if query.get("ask") == "kubectl":
        argv = query.get("argv")
        words = [str(each) for each in argv] if isinstance(argv, list) else None
    elif query.get("ask") == "line":
        words = None if query.get("inside") else _split(str(query.get("line")))
    else:
        return
    if words is None or not _prints_verbatim(words):
        raise Refused("viewer-plain-commands")


def _split(line: str) -> list[str] | None:
    try:
        return plain_words(line)
    except CommandError:
        return None


def _prints_verbatim(words: list[str]) -> bool:
    if "|" not in words:
        return not words or _is_plain(words)
    command, filters = words[: words.index("|")], " ".join(words[words.index("|") + 1 :])
    return (
        command[:1] in (["kubectl"], ["k"])
        and _is_plain(command)
        and not any(map(READS_VALUES.search, command))
        and all(map(FILTER.fullmatch, filters.split(" | ")))
    )


def _is_plain(words: list[str]) -> bool:
    program, *arguments = words
    if program not in CLIENTS:
        options = PROGRAM_OPTIONS.get(program)
        return program in PROGRAMS and (not options or all(map(options.fullmatch, arguments)))
    if any(map(RESPELLS.search, arguments)):
        return False
    if "--" in arguments:
        inner = arguments[arguments.index("--") + 1 :]
        return bool(inner) and _is_plain(inner)
    return "exec" not in arguments
