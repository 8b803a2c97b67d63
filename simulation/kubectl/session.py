"""Session state: the record of a command that changes something or takes lab time.

It is plain data, so a checkpoint can be taken in the middle of a drain. The terminal's session manager drives it,
and each verb's module defines what the verb does.
"""

import re
from typing import Any

import msgspec
from msgspec.structs import replace

from simulation.containers.docker_invocation import Invocation
from simulation.formats.yaml_loader import ManifestProblem
from simulation.kernel.budget import charge
from simulation.kernel.messages import Message
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.units import Duration, Instant
from simulation.kube.api.log_streams import LogStream
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.store.writes import Patch, Write
from simulation.kube.world import World
from simulation.kubectl.helm_values import without_values
from simulation.kubectl.limits import (
    LINE_BYTES_MAX,
    OUTPUT_LINES_MAX,
    SESSION_BYTES_MAX,
    TIMELINE_COMMAND_MAX,
)
from simulation.kubectl.operation import Operation
from simulation.kubectl.printers.message_size import encoded_size, truncate_to_bytes
from simulation.kubectl.sightings import Sightings
from simulation.shell import filters
from simulation.shell.command_line import BASH_C, without_status
from simulation.shell.interpreter import Env
from simulation.shell.stepper import ScriptState
from simulation.shell.streams import STDERR, STDOUT

READING = "reading"
"""The session is waiting for an API server that can serve its first read."""
WRITING = "writing"
WAITING = "waiting"
DONE = "done"

INTERRUPTED = 130
"""The exit code after Ctrl-C: 128 plus SIGINT."""

KUBECTL_STARTUP: Duration = 100
"""About how long a real kubectl takes to start and connect. It only matters right after a write."""

SECRET = re.compile(r"\bsecrets?\b", re.IGNORECASE)
SECRET_VALUES = re.compile(
    r"(--from-literal|--docker-password|--patch|\s-p|\b(?:stringData|data)\b(?=\W?:)).*", re.DOTALL
)
"""The rest of a command, from the first flag or field that can hold a value."""


class OutputLine(Record):
    """One line of output."""

    at: Instant
    stream: str
    text: str


class PlannedWrite(Record):
    """A write, and the message to print once it is committed."""

    write: Write
    message: str = msgspec.field(name="said")
    """The message, such as "pod/web created"."""
    context: str = ""
    """What kubectl was doing, for the error message if the write is rejected."""
    if_gone: str = "error"
    """How to handle NotFound: "error" or "ignore"."""
    operation: str = msgspec.field(name="word", default="")
    """The operation, such as "created", for verbs that print the object in the response."""
    prints_notes: bool = msgspec.field(name="note", default=False)
    """Whether to print ClusterLab's notes about the object after the commit."""
    later_messages: tuple[str, ...] = msgspec.field(name="then_said", default=())
    """Results to print after this write, for subsequent objects that need no write."""


class WaitTarget(Record):
    """An object that the session waits for."""

    kind: str
    key: str
    uid: str = ""
    resource: str = ""
    """The name to use in messages, such as "pods/web". Drain keeps the node here, and port-forward the ports."""
    display_name: str = msgspec.field(name="said", default="")
    """The name that `wait` prints when the condition is met, such as "pod/web"."""
    conditions_met: int = 0
    """How many of the conditions of `wait` the object has met so far."""


class Session(State):
    """The state of one running command."""

    id: str
    argv: tuple[str, ...]
    files: dict[str, str]
    started: Instant
    pipes: list[tuple[str, ...]] = []
    """Filter commands that stdout is piped through."""
    upstream: list[tuple[str, ...]] = msgspec.field(name="givers", default_factory=list)
    """Commands that are piped into this one as the file "-". Cleared once their output is read."""
    work: int = 0
    """The work budget used so far, including by child sessions."""
    waiting_since: Instant = msgspec.field(name="resting_since", default=-1)
    """When the session started waiting, or -1 until it first waits. Waiting replenishes its work budget."""
    server: str = ""
    cause: int = 0
    """The command's ledger entry, or 0 until it sends a write."""
    first_error: str = msgspec.field(name="trouble", default="")
    """The first error, shortened to one line."""
    stage: str = READING
    exit_code: int | None = None
    ended: Instant = 0
    lines: list[OutputLine] = []
    output_bytes: int = msgspec.field(name="held_bytes", default=0)
    """The encoded size of `lines`."""
    dropped: int = 0
    """The number of old lines that were dropped to stay within the limits."""
    problems: list[ManifestProblem] = []
    planned_writes: list[PlannedWrite] = msgspec.field(name="acts", default_factory=list)
    """The planned writes, in the order in which they are sent."""
    next_write_index: int = msgspec.field(name="acted", default=0)
    """The index of the next planned write to send."""
    goal: str = ""
    """What the session waits for: a key of `session_verbs.GOALS`."""
    wait_targets: list[WaitTarget] = msgspec.field(name="aims", default_factory=list)
    """The objects that the session is still waiting for."""
    deadline: Instant | None = None
    poll_count: int = msgspec.field(name="looked", default=0)
    """The number of polls scheduled so far. Only the latest one is valid."""
    seen_version: int = msgspec.field(name="seen", default=0)
    """The last resourceVersion that a watch has printed."""
    watch_server: str = msgspec.field(name="fed_by", default="")
    """The API server that a watch is connected to."""
    silent_since: Instant = -1
    """When that server became unreachable, or -1 if it's reachable."""
    last_status: str = msgspec.field(name="last_said", default="")
    """The last status message, which tells a poll what has been printed already."""
    shown_at: Instant = 0
    """When an attached container's output was last printed."""
    response_count: int = msgspec.field(name="answers", default=0)
    """How many responses that container had received by then."""
    shell: str = ""
    """The shell that receives typed lines in `run -it`."""
    attached_container: str = msgspec.field(name="shell_in", default="")
    """The container that the session is attached to."""
    widths: list[int] = []
    retry_at: dict[str, Instant] = msgspec.field(name="tried", default_factory=dict)
    """When to retry each object's eviction or watch, or -1 while that request is open."""
    undrained: dict[str, list[str]] = {}
    """The errors for each node that couldn't be drained."""
    deferred_errors: list[tuple[int, str]] = msgspec.field(name="complaints", default_factory=list)
    """Deferred manifest errors, each with the number of planned writes before it."""
    failed: bool = False
    has_usage_error: bool = msgspec.field(name="mistyped", default=False)
    """Whether the command failed with a usage error."""
    fault: str = ""
    """The ClusterLab bug that ended the command, if any, for the host's log."""
    without_quorum: bool = False
    """Whether etcd had no quorum at the last poll or write. If so, the command is waiting for one."""
    invocation: Invocation | None = None
    """For a docker command: its remaining steps."""
    status: int = 0
    """The exit code that a docker command, ssh command or script will end with."""
    script: ScriptState | None = None
    """For a shell script: its execution state."""
    namespace: str = ""
    """The context's namespace when the command started, or "" if it was the default namespace."""
    parent: str = ""
    """The session of the shell line that started this command."""
    messages: list[Message] = []
    """ClusterLab's own messages in its output, for the page to translate."""
    folder: str | msgspec.UnsetType = msgspec.UNSET
    """The working directory of a docker or helm command."""
    streams: list[LogStream] | msgspec.UnsetType = msgspec.UNSET
    refused_evictions: list[str] | msgspec.UnsetType = msgspec.UNSET
    """The pods whose eviction a disruption budget has refused."""
    is_polling: bool | msgspec.UnsetType = msgspec.UNSET
    """Set for `watch kubectl get`, which repeats the command and so needs no permission to watch."""
    sightings: Sightings | msgspec.UnsetType = msgspec.UNSET
    """The objects shown in the output, including by child sessions. Only set for top-level sessions in On call mode."""
    operation: Operation | msgspec.UnsetType = msgspec.UNSET
    """For a helm command: its remaining steps."""
    is_protected: bool | msgspec.UnsetType = msgspec.UNSET
    """Set for a top-level session that runs as it would in a protected lab."""

    @property
    def command_line(self) -> str:
        """The command as the user typed it."""
        is_line = self.argv[:2] == BASH_C and len(self.argv) == 3
        return without_status(self.argv[2]) if is_line else " ".join(self.argv)

    def print(self, now: Instant, text: str, stream: str = STDOUT) -> None:
        """Print text, dropping the oldest lines if the output exceeds its limits."""
        if stream == STDOUT:
            for command in self.pipes:
                text = filters.run_filter(list(command), text)[0]
        if self.pipes and not text:
            return
        skipped, *lines = text.removesuffix("\n").rsplit("\n", OUTPUT_LINES_MAX)
        charge(len(lines) * 4)
        self.dropped += skipped.count("\n")
        for line in (skipped.rpartition("\n")[2], *lines):
            line = truncate_to_bytes(line, LINE_BYTES_MAX)
            self.lines.append(OutputLine(now, stream, line))
            self.output_bytes += encoded_size(line)
        excess = 0
        while len(self.lines) - excess > OUTPUT_LINES_MAX or self.output_bytes > SESSION_BYTES_MAX:
            self.output_bytes -= encoded_size(self.lines[excess].text)
            excess += 1
        del self.lines[:excess]
        self.dropped += excess

    def print_after_writes(self, now: Instant, text: str) -> None:
        """Print a result after the results of the writes that are already planned."""
        if self.next_write_index >= len(self.planned_writes):
            self.print(now, text)
            return
        last = self.planned_writes[-1]
        self.planned_writes[-1] = replace(last, later_messages=(*last.later_messages, text))

    def warn(self, now: Instant, text: str) -> None:
        """Print a warning from the API server, unless it has been printed already."""
        line = f"Warning: {text}"
        if all(each.text != line for each in self.lines):
            self.print(now, line, STDERR)

    def print_error(self, now: Instant, text: str) -> None:
        """Print an error, and make the command exit with code 1."""
        self.print(now, text, STDERR)
        self.failed = True
        self.first_error = self.first_error or truncate_command(" ".join(text.split()))

    @property
    def summary(self) -> str:
        """The command as shown to other viewers of the lab: truncated, with Secret values redacted."""
        is_helm = self.argv[:1] == ("helm",)
        line = " ".join(without_values(self.argv, "…")) if is_helm else self.command_line
        text = truncate_command(line)
        return SECRET_VALUES.sub(r"\1 …", text) if SECRET.search(self.command_line) else text

    def ensure_ledger_entry(self, world: World) -> int:
        """Return the command's ledger entry, creating it when the first write is sent."""
        if not self.cause:
            self.cause = world.add_to_ledger("asked", f"Session/{self.id}", command=self.summary)
        return self.cause

    def defer_error(self, position: int, text: str) -> None:
        """Defer an error until the command ends. `position` is the number of planned writes before it."""
        self.deferred_errors.append((position, text))
        self.failed = True

    def print_deferred_errors(self, now: Instant) -> None:
        """Print the deferred errors in order."""
        for _, text in sorted(self.deferred_errors, key=lambda each: each[0]):
            self.print_error(now, text)
        self.deferred_errors = []

    def plan_write(
        self,
        verb: str,
        obj: AnyObject,
        message: str,
        context: str = "",
        grace_seconds: int | None = None,
        propagation: str = "Background",
        if_gone: str = "error",
        word: str = "",
        note: bool = False,
        patch: Patch | None = None,
    ) -> None:
        """Plan a write."""
        kind, meta = kind_of(obj), obj.metadata
        reason = Reason("written-as-asked", {"verb": verb, "kind": kind, "name": meta.name})
        write = Write(
            verb,
            obj,
            reason,
            grace_seconds=grace_seconds,
            propagation=propagation,
            patch=patch,
        )
        self.planned_writes.append(PlannedWrite(write, message, context, if_gone, word, note))


class WorkstationState(State):
    """The state of the learner's workstation, apart from its files."""

    env: Env
    config: dict[str, Any] = {}
    """The contents of ~/.kube/config, or empty until it's first modified."""
    folders: list[str] = []
    """The absolute paths of created directories, which may be empty."""


class RepeatedLines(Record):
    """Repeat counts for the command lines that sent requests with side effects at one instant."""

    at: Instant
    counts: dict[int, int]
    """How often each line ran, by the checksum of its words."""


class TaskBaseline(Record):
    """A baseline of a task's lab, taken when the learner starts the task."""

    machines: list[str]
    """The machines that were healthy."""
    is_network_healthy: bool = msgspec.field(name="is_network_sound")
    traffic: dict[str, int | None]
    """Requests per second by route, or None if a route's rate isn't constant."""
    unused: bool = msgspec.field(default=False, name="compares_behavior")
    """Stored checkpoints have this field, so it stays until STATE changes."""
    routes_allowing_404: list[str] | msgspec.UnsetType = msgspec.UNSET
    """The routes whose 404s counted as served, if there were any."""


class SessionsState(State):
    """The terminal's session state, which is saved in checkpoints."""

    sessions: dict[str, Session] = {}
    home: WorkstationState | None = None
    """None until the workstation is first modified."""
    repeated: RepeatedLines | msgspec.UnsetType = msgspec.UNSET
    is_exam: bool | msgspec.UnsetType = msgspec.UNSET
    """Disables `request` and `trace`. It's saved in an exam's first checkpoint, so replays reject the same commands."""
    next_kubectl_at: Instant | msgspec.UnsetType = msgspec.UNSET
    """The earliest start time for the next kubectl command after a write. Unset before engine 11, which has no delay."""
    is_protected: bool | msgspec.UnsetType = msgspec.UNSET
    """Disables the same commands as `is_exam`, for a task that was started as graded homework."""
    baseline: TaskBaseline | msgspec.UnsetType = msgspec.field(
        name="opening", default=msgspec.UNSET
    )
    """The baseline that lets the grader identify faults that the learner caused. Only set for bundled tasks."""
    is_on_call: bool | msgspec.UnsetType = msgspec.UNSET
    """Whether the lab is in On call mode, a troubleshooting exercise that shows only what a real cluster would."""

    @property
    def is_restricted(self) -> bool:
        """Whether the lab's diagnostic commands are disabled."""
        return True in (self.is_exam, self.is_protected, self.is_on_call)

    def record_write(self, now: Instant) -> None:
        """Record that kubectl has changed something."""
        if self.next_kubectl_at is not msgspec.UNSET:
            self.next_kubectl_at = now + KUBECTL_STARTUP

    def remaining_startup_delay(self, now: Instant) -> Duration:
        """Return how long the next kubectl has to wait, so that it doesn't outrun the controllers."""
        return 0 if self.next_kubectl_at is msgspec.UNSET else max(0, self.next_kubectl_at - now)


def truncate_command(text: str) -> str:
    """Truncate a command for the event timeline, where a patch of several kilobytes would fill the page."""
    return text if len(text) <= TIMELINE_COMMAND_MAX else f"{text[: TIMELINE_COMMAND_MAX - 1]}…"
