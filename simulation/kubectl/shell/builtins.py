"""Table of the commands that the shell runs itself, by name."""

from collections.abc import Mapping
from functools import partial

from simulation.kubectl.shell import (
    comparing,
    finding,
    going,
    printing,
    programs,
    reading,
    sayings,
    scripting,
    testing,
    timing,
    variables,
    xargs,
)
from simulation.kubectl.shell.running import Builtin, Interpreter
from simulation.kubectl.shell.streams import Streams


def _tee(shell: Interpreter, words: list[str], streams: Streams) -> int:
    text = streams.stdin.rest()
    adds = "-a" in words
    for path in (word for word in words if not word.startswith("-")):
        ran = shell.once(partial(shell.host.write, path, text, adds))
        shell.say(ran, streams)
    streams.out.write(text)
    return 0


def _chmod(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Let everybody run every script: files here have no modes."""
    status = 0
    for path in [word for word in words if not word.startswith("-")][1:]:
        if shell.read(path) is None:
            streams.err.write(f"chmod: cannot access '{path}': No such file or directory\n")
            status = 1
    return status


def _nothing(shell: Interpreter, words: list[str], streams: Streams) -> int:
    return 0


BUILTINS: Mapping[str, Builtin] = {
    ".": scripting.source,
    ":": _nothing,
    "[": testing.bracket,
    "[[": testing.bracket,
    "alias": variables.alias,
    "basename": sayings.basename,
    "bash": scripting.bash,
    "break": scripting.control_builtin("break"),
    "cd": going.cd,
    "chmod": _chmod,
    "command": programs.command,
    "complete": _nothing,
    "continue": scripting.control_builtin("continue"),
    "declare": variables.export,
    "comm": comparing.comm,
    "diff": comparing.diff,
    "find": finding.find,
    "dirname": sayings.dirname,
    "dirs": going.dirs,
    "echo": printing.echo,
    "eval": scripting.evaluate,
    "exit": scripting.control_builtin("exit"),
    "export": variables.export,
    "expr": sayings.expr,
    "false": lambda shell, words, streams: 1,
    "local": variables.export,
    "popd": going.popd,
    "printenv": variables.env,
    "printf": printing.printf,
    "pushd": going.pushd,
    "pwd": going.pwd,
    "read": reading.read,
    "return": scripting.control_builtin("return"),
    "seq": sayings.seq,
    "set": _nothing,
    "sh": scripting.bash,
    "shift": variables.shift,
    "shopt": _nothing,
    "source": scripting.source,
    "tee": _tee,
    "time": timing.time,
    "timeout": timing.timeout,
    "test": testing.test,
    "true": _nothing,
    "type": programs.type_builtin,
    "unalias": variables.unalias,
    "unset": variables.unset,
    "wait": _nothing,
    "which": programs.which,
    "xargs": xargs.xargs,
    "env": variables.env,
    "envsubst": variables.envsubst,
    "let": variables.let,
}
"""The names of what a shell does by itself."""

WORKSTATION_ONLY = (
    "chmod",
    "comm",
    "dirs",
    "envsubst",
    "find",
    "popd",
    "pushd",
    "time",
    "timeout",
    "which",
)
"""Available only on the workstation: the lab doesn't know which of them, or which files, an image has."""
