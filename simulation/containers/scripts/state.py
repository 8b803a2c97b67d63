"""The checkpointed state of a running script."""

import msgspec

from simulation.containers.apps.protocol import PollingRequest
from simulation.kernel.limits import SCRIPT_WORK_MAX
from simulation.kernel.messages import Message, phrase
from simulation.kernel.records import Record, State
from simulation.kernel.units import FOREVER, Duration, Instant
from simulation.shell.host import CommandResult

NEVER: Instant = FOREVER
UNSIMULATED_STEP_NOTE_KEYS = (
    "script-assumed-success",
    "script-unknown-file",
    "script-over-budget",
    "script-assumed-working",
)
ERROR_TRAP_NOTE = phrase("script-assumed-success", command="trap … ERR")


def marks_unsimulated_step(note: Message) -> bool:
    """Return whether a note marks an unsimulated step that could have changed the script's outcome."""
    return note.key in UNSIMULATED_STEP_NOTE_KEYS and note != ERROR_TRAP_NOTE


class Scope(Record, omit_defaults=True):
    """The shell state that carries over from one statement to the next."""

    variables: dict[str, str] = {}
    functions: dict[str, str] = {}
    aliases: dict[str, str] = {}
    traps: dict[str, str] = {}
    arguments: tuple[str, ...] = ()
    folder: str = "/"
    options: str = ""
    status: int = 0


class Frame(State, omit_defaults=True):
    """The progress of a list of statements or of a loop. Only its current item is ever replayed."""

    index: int = 0
    is_done: bool = False
    scope: Scope | None = None
    """The shell's state after the previous item."""
    steps: list[CommandResult] = []
    children: list[Frame] = []
    """The results and the nested frames of the current item."""
    stdout: str = ""
    stderr: str = ""
    """The output that earlier items wrote to a pipe or a command substitution."""
    unread: int = 0
    """How much standard input the earlier items left unread."""
    handler: str = ""
    """The trap to run before the next item."""


class Iteration(State, omit_defaults=True):
    """A record of the current iteration of a `while` loop."""

    began: Instant
    depth: int
    is_wait_loop: bool = False
    """Whether the loop only runs until a command succeeds."""
    signature: int = 0
    """A checksum of its commands, and of their results unless those came over the network."""
    results: list[CommandResult] = []
    slept: Duration = 0
    request: PollingRequest | None = None
    paths: list[str] = []
    """The files that it has redirected output to."""
    traits: list[str] = []
    """The iteration's traits, which are defined in `steady_loops`."""


class Streak(State, omit_defaults=True):
    """Consecutive iterations of a loop that did the same thing."""

    began: Instant
    signature: int
    variables: dict[str, str]
    increments: dict[str, int] = {}
    count: int = 1
    samples: list[list[CommandResult]] = []
    """The results of the latest iterations."""


class SteadyLoop(Record, omit_defaults=True):
    """A loop whose iterations are computed on demand instead of being run by timers."""

    since: Instant
    period: Duration
    increments: dict[str, int]
    samples: list[list[CommandResult]]
    traits: tuple[str, ...]
    paths: tuple[str, ...]
    depth: int
    """How deeply the loop is nested."""


class Job(State, omit_defaults=True):
    """The main shell, or a command that it started with `&`."""

    pid: int
    frame: Frame
    until: Instant
    """The time at which the job resumes."""
    parent: int = 0
    sleeps: dict[int, Instant] = {}
    """When each `sleep &` ends, by process ID. They don't need separate jobs."""
    last_pid: int = 0
    is_waiting: bool = False
    """Whether it's in `wait`."""
    is_busy: bool = False
    """Whether it keeps a CPU busy until it runs next."""
    term_handler: str | None = None
    partial_line: str = ""
    followed: dict[str, int] = {}
    """How much of each file `tail -f` has printed, or -1 if the file doesn't exist yet."""
    followed_at: Instant = 0
    loop_began: Instant = 0
    awaited: str = ""
    """The source text of the latest condition in a loop that looked at a file or the network."""
    awaited_since: Instant = 0
    round: Iteration | None = None
    streak: Streak | None = None
    steady: SteadyLoop | None = None
    request: PollingRequest | None = None
    """The URL that its loop keeps requesting."""


class ScriptRun(State, omit_defaults=True):
    """One run of a container's command."""

    words: tuple[str, ...]
    folder: str
    jobs: list[Job]
    """The running jobs, main shell first. Empty once the script has ended or been abandoned."""
    ran_at: Instant
    began: Instant = 0
    work: int = SCRIPT_WORK_MAX
    """Its remaining work budget."""
    exit_code: int | None = None
    exit_codes: dict[int, int] = {}
    """The exit codes of background jobs that haven't been waited for, by process ID."""
    last_pid: int = msgspec.field(name="pids", default=1)
    draws: int = 0
    reads_clock: bool = False
    term_at: Instant = NEVER
    """When it receives SIGTERM."""
    is_replaced: bool = False
    """Whether the shell has become another program, as with `exec`."""
    notes: list[Message] = []
    """The assumptions that the lab has made about the script."""

    @property
    def has_sigterm(self) -> bool:
        """Return whether a time has been set for it to receive SIGTERM."""
        return self.term_at < NEVER

    @property
    def has_unsimulated_steps(self) -> bool:
        """Return whether it reached a step that the lab couldn't simulate."""
        return any(map(marks_unsimulated_step, self.notes))

    @property
    def wakes_at(self) -> Instant:
        """Return when `resume` has to be called next, or NEVER."""
        signal = self.term_at if self.term_at > self.ran_at and self.jobs else NEVER
        return min([signal, *(job.until for job in self.jobs)])

    @property
    def request(self) -> PollingRequest | None:
        """Return the URL that the script keeps requesting, if any."""
        return next((job.request for job in self.jobs if job.request is not None), None)

    @property
    def busy_jobs(self) -> int:
        """Return how many CPUs the script would keep busy."""
        return sum(job.is_busy for job in self.jobs)

    @property
    def handles_term(self) -> bool:
        """Return whether the script has a trap for SIGTERM."""
        return bool(self.jobs and self.jobs[0].term_handler)
