"""The `time` and `timeout` commands."""

from simulation.kernel.units import MINUTE, SECOND
from simulation.shell.host import WouldBlock
from simulation.shell.interpreter import Interpreter, TimedOut
from simulation.shell.intervals import parse_interval
from simulation.shell.streams import Streams

OVER, TERMINATED, WRONG = 124, 143, 125
"""Exit codes of timeout: the time was up, the same if the command's own is wanted, no command."""
HINT = "Try 'timeout --help' for more information.\n"


def time(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run a command and print its duration to stderr."""
    begun = shell.moment()
    status = shell.call(words, streams) if words else 0
    took = shell.moment() - begun
    rows = (("real", took), ("user", 0), ("sys", 0))
    shown = "".join(
        f"{name}\t{span // MINUTE}m{span % MINUTE / SECOND:.3f}s\n" for name, span in rows
    )
    streams.err.write(f"\n{shown}")
    return status


def timeout(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Run a command and stop it when the time limit passes."""
    keeps = False
    while words and words[0].startswith("-"):
        keeps = keeps or words[0] == "--preserve-status"
        words = words[2:] if words[0] in ("-k", "-s", "--signal", "--kill-after") else words[1:]
    if len(words) < 2:
        streams.err.write(HINT)
        return WRONG
    span = parse_interval(words[0])
    if span is None:
        streams.err.write(f"timeout: invalid time interval '{words[0]}'\n{HINT}")
        return WRONG
    ends = shell.moment() + span if span else None
    try:
        return shell.call(words[1:], streams)
    except WouldBlock:
        if ends is None:
            raise
        shell.end_at(ends)
    except TimedOut:
        pass
    return TERMINATED if keeps else OVER
