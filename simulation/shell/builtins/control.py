"""Control builtins: source, eval and bash run code, and exit, return, break and continue jump out of it."""

import re
from collections.abc import Sequence

from simulation.shell.errors import CommandError
from simulation.shell.interpreter import Builtin, ControlFlow, Interpreter
from simulation.shell.options import FROM_ARGUMENT, FROM_STDIN, read_invocation, read_options
from simulation.shell.streams import Streams


def source(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run a file in the current shell, so that its variables persist."""
    text = shell.read(words[0]) if words else None
    if text is None:
        raise CommandError(f"bash: {words[0] if words else 'source'}: No such file or directory")
    return _run_with_arguments(shell, text, words[1:] or shell.positional_args, streams)


def _run_with_arguments(
    shell: Interpreter, text: str, arguments: Sequence[str], streams: Streams
) -> int:
    """Run a script with the given positional parameters."""
    saved_args, shell.positional_args = shell.positional_args, tuple(arguments)
    try:
        return shell.eval(text, streams)
    finally:
        shell.positional_args = saved_args


def evaluate(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run `eval`: join the arguments and run them as a script."""
    return shell.eval(" ".join(words), streams)


def bash(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run `bash -c TEXT`, `bash -s` or `bash FILE`. An interactive bash just stays in the current shell."""
    options, source, rest = read_invocation("bash", words)
    if source == FROM_STDIN and not streams.stdin.is_given:
        return 0
    text: str | None
    if source == FROM_STDIN:
        text, arguments = streams.stdin.rest(), rest
    elif source == FROM_ARGUMENT:
        # The word after the command string is $0.
        text, arguments = rest[0], rest[2:]
    else:
        text, arguments = shell.read(rest[0]), rest[1:]
    if text is None:
        streams.err.write(f"bash: {rest[0]}: No such file or directory\n")
        return 127
    with shell.context(options=options, is_tested=False, is_script=True):
        return shell.run_in_subshell(lambda: _run_with_arguments(shell, text, arguments, streams))


def set_builtin(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Set a script's options or positional parameters. This has no effect in an interactive shell."""
    if shell.is_script:
        shell.options, _, rest = read_options(shell.options, words)
        if rest:
            shell.positional_args = tuple(rest[1:] if rest[0] == "--" else rest)
    return 0


def control_builtin(how: str) -> Builtin:
    """Return the builtin that leaves a script, a function or a loop."""

    def leave(shell: Interpreter, words: list[str], streams: Streams) -> int:
        default = 1 if how in ("break", "continue") else shell.status
        number = int(words[0]) if words and re.fullmatch(r"[0-9]{1,3}", words[0]) else default
        raise ControlFlow(how, number)

    return leave
