"""Resumable execution of a typed line, one statement or loop iteration at a time.

Only the current step is recorded, so a line that has run for an hour holds no more state than a new one.
"""

from collections.abc import Callable, Mapping

from simulation.kernel.messages import message
from simulation.kernel.records import State
from simulation.kernel.units import Instant
from simulation.shell import expansion
from simulation.shell.ast import Loop, Statement
from simulation.shell.builtins.registry import BUILTINS
from simulation.shell.host import CommandResult, Host, WouldBlock
from simulation.shell.interpreter import (
    Builtin,
    ControlFlow,
    Env,
    FatalError,
    Interpreter,
    copy_env,
)
from simulation.shell.limits import SHELL_ROUNDS_MAX
from simulation.shell.parser import parse_script
from simulation.shell.streams import STDERR, STDOUT, Chunk, Input, Sink, Streams

DONE, PAUSE, WAITS = "done", "pause", "waits"
"""What may come of going on: the line ended, a round of a loop did, or a command takes time."""


class ScriptState(State):
    """The state of a line that is running."""

    text: str
    env: Env
    at: int = 0
    """Which of its statements runs."""
    round: int = 0
    words: list[str] | None = None
    """What the loop that runs goes through."""
    steps: list[CommandResult] = []
    """What came of the commands of this statement, or of this round."""
    told: int = 0
    """Characters of their output that are already on the screen."""
    status: int = 0
    commands: int = 0
    """Programs that it has started so far."""
    child: str = ""
    """The session that it waits for."""
    heard: int = 0
    """Lines of that session that are already on the screen."""
    until: Instant = -1
    """When it has slept enough."""
    rest: str = ""
    """What was printed and has no end of a line yet …"""
    rest_stream: str = ""
    """… and where."""


def resume_script(
    progress: ScriptState,
    host: Host,
    say: Callable[[str, str], None],
    builtins: Mapping[str, Builtin] = BUILTINS,
) -> str:
    """Run as much as possible now, pass the output to `say`, and return DONE, PAUSE or WAITS."""
    script = parse_script(progress.text)
    while progress.at < len(script):
        statement = script[progress.at]
        chunks: list[Chunk] = []
        env = copy_env(progress.env)
        runner = Interpreter(host, env, progress.steps, builtins, progress.status)
        out, err = (Sink(chunks, name, True) for name in (STDOUT, STDERR))
        stdin = host.stdin() if not progress.at else ""
        streams = Streams(Input(stdin), out, err)
        ends_line = False
        try:
            is_over = _unit(progress, runner, statement, streams)
        except WouldBlock:
            _tell(progress, chunks, say)
            return WAITS
        except ControlFlow as leaving:
            is_over, ends_line = True, leaving.how in ("exit", "return")
            runner.status = leaving.number if ends_line else 0
        except FatalError as problem:
            err.write(f"{problem.text}\n")
            is_over, ends_line, runner.status = True, True, problem.exit_code
        _tell(progress, chunks, say)
        progress.env, progress.status = env, runner.status
        progress.steps, progress.told = [], 0
        if ends_line:
            progress.at = len(script)
        elif is_over:
            progress.at, progress.round, progress.words = progress.at + 1, 0, None
        else:
            progress.round += 1
            return PAUSE
    return DONE


def _unit(
    progress: ScriptState, runner: Interpreter, statement: Statement, streams: Streams
) -> bool:
    """Run a statement, or one round of it if it is a loop; tell whether it is over."""
    pipelines = [pipeline for _, pipeline in statement.chain]
    loop = pipelines[0].commands[0]
    alone = len(pipelines) == len(pipelines[0].commands) == 1 and not pipelines[0].negated
    if not alone or not isinstance(loop, Loop):
        runner.statement(statement, streams)
        return True
    if progress.round > SHELL_ROUNDS_MAX:
        raise FatalError(message("too-many-iterations", limit=SHELL_ROUNDS_MAX), 1)
    if loop.condition is None and progress.words is None:
        progress.words = expansion.expand_words(runner, loop.words)
        return not progress.words
    # Expanding the loop's words took one round.
    number = progress.round - (progress.words is not None)
    return not runner.round(loop, progress.words, number, streams)


def _tell(progress: ScriptState, chunks: list[Chunk], say: Callable[[str, str], None]) -> None:
    """Print the output that isn't on the screen yet."""
    passed = progress.told
    for name, text in chunks:
        if passed >= len(text):
            passed -= len(text)
            continue
        say(name, text[passed:])
        progress.told += len(text) - passed
        passed = 0
