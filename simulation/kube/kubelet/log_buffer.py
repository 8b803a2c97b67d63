"""Log buffer: the lines that a container printed in response to something, such as a request."""

from collections.abc import Iterable

from msgspec import UNSET

from simulation.containers.scripts.limits import SCRIPT_LOG_CHARACTERS_MAX
from simulation.kernel.budget import allow_slice
from simulation.kernel.units import Instant
from simulation.kube.kubelet.pod_state import ContainerRun
from simulation.machines.engine_state import LogLine
from simulation.machines.limits import LOG_LINE_CHARACTERS_MAX, LOG_LINES_KEPT_MAX

LINE_OVERHEAD = 10
"""The bytes that a line's timestamp adds to a checkpoint."""


def append_log(container: ContainerRun, at: Instant, lines: Iterable[str]) -> None:
    """Add lines to a container's log, dropping the oldest ones if it's full."""
    store_lines(container, (LogLine(at, text) for text in lines))


def store_lines(container: ContainerRun, lines: Iterable[LogLine]) -> None:
    """Add timestamped lines to a container's log, dropping the oldest ones if it's full."""
    new_lines = [LogLine(line.at, line.text[:LOG_LINE_CHARACTERS_MAX]) for line in lines]
    if not new_lines:
        return
    log = [*(container.log or ()), *new_lines]
    container.log = log[-LOG_LINES_KEPT_MAX:] if container.script is UNSET else _latest_output(log)


def _latest_output(log: list[LogLine]) -> list[LogLine]:
    """Truncate a script's log. Lines with the same timestamp count as one, so a long response stays intact."""
    if (
        len(log) <= LOG_LINES_KEPT_MAX
        and sum(len(line.text) for line in log) <= SCRIPT_LOG_CHARACTERS_MAX
    ):
        return log
    allow_slice(len(log) // 16)
    instants, size = set(), 0
    for kept_count, line in enumerate(reversed(log)):
        instants.add(line.at)
        size += len(line.text) + LINE_OVERHEAD
        if len(instants) > LOG_LINES_KEPT_MAX or size > SCRIPT_LOG_CHARACTERS_MAX:
            return log[-kept_count:]
    return log


def rotate_log(container: ContainerRun) -> None:
    """Start an empty log for a container's next instance, and keep the last one for `logs --previous`."""
    container.previous_log, container.log, container.log_topics = container.log, UNSET, UNSET
    container.previous_repeats, container.repeats = container.repeats, UNSET


def stored_lines(container: ContainerRun, is_previous: bool) -> list[LogLine]:
    """Return the stored lines of a container's latest instance, or of the one before it."""
    return list((container.previous_log if is_previous else container.log) or ())
