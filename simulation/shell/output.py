"""The result of running a program."""

from simulation.kernel.records import Record
from simulation.kernel.units import Duration


class Output(Record):
    """A command's output and exit code."""

    stdout: str = ""
    stderr: str = ""
    exit_code: int = 0
    waits: bool = False
    """Whether the command can't finish immediately and must run as a session."""
    mistyped: bool = False
    """Whether the line itself is wrong."""
    written: dict[str, str | None] = {}
    """Files that it writes beside the terminal, which takes a session."""
    took_ms: Duration = 0
    """How long a program in a container was busy with it."""
    records: bool = False
    """Whether a read-only line sent requests with side effects, which take a session to apply."""
    is_partial: bool = False
    """Whether it failed only because the lab doesn't simulate all that it was asked to do."""
