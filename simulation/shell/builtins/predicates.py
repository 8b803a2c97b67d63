"""The `test`, `[ … ]` and `[[ … ]]` builtins."""

import re
from functools import partial
from typing import Protocol, runtime_checkable

from simulation.formats.regex import InvalidPattern, UnsupportedPattern, search_with_budget
from simulation.shell import expansion
from simulation.shell.builtins import conditions
from simulation.shell.builtins.lookup import is_installed
from simulation.shell.coreutils.exec_context import ExecContext, resolve_path
from simulation.shell.coreutils.ls import link_target
from simulation.shell.host import DIRECTORY, FILE
from simulation.shell.interpreter import Interpreter
from simulation.shell.streams import Streams


@runtime_checkable
class HostWithVolumes(Protocol):
    """A host that knows the links and modes in its volumes."""

    context: ExecContext


def test(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run `[ … ]` or `test …`, returning 0 if the condition is true."""
    status, error = conditions.evaluate_condition(words, partial(_evaluate_test, shell, streams))
    if error:
        streams.err.write(f"{shell.host.name}: [: {error}\n")
    return status


def _evaluate_test(shell: Interpreter, streams: Streams, words: list[str]) -> int:
    """Evaluate a test of one to three words and return its exit status."""
    if len(words) == 1:
        return int(not words[0])
    if len(words) == 2 and words[0] == "-z":
        return 1 if words[1] else 0
    if len(words) == 2 and words[0] == "-n":
        return 0 if words[1] else 1
    if len(words) == 2:
        return int(not _file_test(shell, *words))
    return _regex_test(shell, words[0], words[2]) if words[1] == "=~" else _compare(words, streams)


def _file_test(shell: Interpreter, operator: str, path: str) -> bool:
    """Evaluate a file test such as -f, -d or -x."""
    if operator == "-x" and path.startswith("/usr/bin/"):
        return is_installed(shell, path.removeprefix("/usr/bin/"))
    context = shell.host.context if isinstance(shell.host, HostWithVolumes) else None
    if operator in ("-L", "-h"):
        # A volume's links are the only ones that are simulated.
        is_link = context is not None and link_target(context, resolve_path(context.workdir, path))
        return bool(is_link and shell.file_type(path))
    kind = shell.file_type(path) if path else ""
    if (
        operator == "-x"
        and kind == FILE
        and context is not None
        and context.volume_mode is not None
    ):
        mode = context.volume_mode(context.absolute_path(path))
        return mode is None or bool(mode & 0o111)
    if operator in ("-d", "-f"):
        return kind == (DIRECTORY if operator == "-d" else FILE)
    return bool(kind) and (operator != "-s" or kind == DIRECTORY or shell.read(path) != "")


def _regex_test(shell: Interpreter, text: str, pattern: str) -> int:
    """Evaluate `[[ TEXT =~ PATTERN ]]` and store the capture groups in BASH_REMATCH."""
    try:
        offsets = search_with_budget(pattern, text, False) or ()
    except InvalidPattern, UnsupportedPattern:
        return 2
    for number, (begin, end) in enumerate(zip(offsets[:20:2], offsets[1:20:2], strict=True)):
        shell.set(f"BASH_REMATCH[{number}]", text[begin:end] if 0 <= begin <= end else "")
    return int(not offsets)


def _compare(words: list[str], streams: Streams) -> int:
    """Return the status of a binary test: 0 if it's true, 1 if it's false, and 2 for an invalid integer."""
    left, operator, right = words
    if operator in ("=", "==", "!="):
        is_match = expansion.fnmatchcase(left, right)
        is_true = not is_match if operator == "!=" else is_match
        return 0 if is_true else 1
    if operator in ("<", ">"):
        return int(not (left < right if operator == "<" else left > right))
    for operand in (left, right):
        if not re.fullmatch(r"\s*-?[0-9]{1,19}\s*", operand):
            streams.err.write(f"bash: [: {operand}: integer expression expected\n")
            return 2
    a, b = int(left), int(right)
    results = {
        "-eq": a == b,
        "-ne": a != b,
        "-lt": a < b,
        "-le": a <= b,
        "-gt": a > b,
        "-ge": a >= b,
    }
    return int(not results[operator])


def bracket(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run a test written in brackets."""
    if words[-1:] not in (["]"], ["]]"]):
        streams.err.write("bash: [: missing `]'\n")
        return 2
    return test(shell, words[:-1], streams)
