"""Write batches: the payloads of etcd's log entries.

A batch holds a few milliseconds of writes and their results. A Raft entry carries only the batch number; the
batch is stored here, once for all members. After the entry is applied, the batch keeps only readable
summaries of its writes.
"""

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.objects.kinds import key_of, kind_of
from simulation.kube.store.writes import Committed, Refused, Result, Write


class WriteSummary(Record):
    """A readable summary of one write."""

    verb: str
    kind: str
    key: str
    because: Reason
    outcome: str = ""
    """Empty until the write is applied. Then it's "committed" or the reason from the error's Status."""
    version: int = 0
    """The resulting resourceVersion, if the write was committed."""


class BatchItem(Record):
    """The part of a log entry that comes from one request."""

    request: int
    client: str
    writes: tuple[Write, ...] = ()
    causes: tuple[int, ...] = ()
    lines: tuple[WriteSummary, ...] = ()
    """Summaries that replace `writes` once the entry is applied."""
    unanswered: bool = False
    """Whether the client had already timed out when the entry was applied."""

    def write_summaries(self) -> tuple[WriteSummary, ...]:
        """Return a summary of each write, whether or not it has been applied."""
        return self.lines or tuple(_summarize_write(write) for write in self.writes)


class Batch(Record):
    """The payload of one log entry."""

    server: str
    items: tuple[BatchItem, ...]
    index: int = 0
    """The entry's log index, or 0 until it's applied."""
    term: int = 0
    at: Instant = 0
    """When the first member applied it."""


def _summarize_write(write: Write, result: Result | None = None) -> WriteSummary:
    outcome, version = "", 0
    if isinstance(result, Committed):
        outcome, version = "committed", result.version
    elif isinstance(result, Refused):
        outcome = result.reason
    # Only the created object has the generated name.
    obj = result.object if isinstance(result, Committed) else write.object
    return WriteSummary(write.verb, kind_of(obj), key_of(obj), write.because, outcome, version)


def summarize_applied_item(item: BatchItem, results: list[Result], unanswered: bool) -> BatchItem:
    """Return an applied item without its objects: the writer, the writes and their results."""
    lines = tuple(map(_summarize_write, item.writes, results, strict=False))
    return BatchItem(item.request, item.client, (), (), lines, unanswered)
