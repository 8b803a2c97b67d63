"""Schema of task.yaml, and the complete variant of a task that is stored with each attempt."""

import msgspec
from django.utils.translation import gettext_noop

from clusterlab.content.lessons.schema import Condition, LabSetup, Span
from clusterlab.content.texts import Section, Text
from clusterlab.content.variants import NEW_SEEDS, SEEDS
from simulation.chaos.report import Failure
from simulation.kernel.records import Json, Record
from simulation.kernel.units import MINUTE

TOPICS = {
    "workloads": gettext_noop("Workloads and storage"),
    "deployment": gettext_noop("Deployments and releases"),
    "troubleshooting": gettext_noop("Probes and troubleshooting"),
    "configuration": gettext_noop("Configuration and security"),
    "networking": gettext_noop("Services and networking"),
    "cluster": gettext_noop("Nodes and scheduling"),
}
"""The first five are the domains of the CKAD curriculum."""
LEVELS = {
    "easy": gettext_noop("Easy"),
    "medium": gettext_noop("Medium"),
    "hard": gettext_noop("Hard"),
}
BUILD, REPAIR, INCIDENT = "build", "repair", "incident"
BUNDLED, SCHOOL, AUTHORED, WEEK = "bundled", "school", "authored", "week"
ALERT, ALERT_PREFIX = "alert", "alert:"
"""The source of an assigned On call alert, and the start of its name (alerts/as_task.py)."""
FOUND = "found"
"""The heading of the text that describes what a check found, unless a near miss applies."""
MISPLACED, MISSING, STUCK_ROLLOUT = "wrong-namespace", "no-such-object", "stuck-rollout"
"""The mistakes that the grader explains in any task (diagnosis.py)."""
STILL_WORKS = "still-works"
"""The required check that ClusterLab adds to a task from a lab."""
SHARED_CHECKS = STAYS_HEALTHY, NO_WORSE = "stays-healthy", "no-worse"
"""The checks that `healthy` adds. A grade only has one of them if it failed."""
UNITS = CPU, WORKERS = "cpu", "workers"
COST = "cost"
"""The value that a check with a budget adds to its result."""
DIRECTIONS = LOWER, HIGHER = "lower", "higher"
MEASURE_UNITS = ("count", "seconds", "millicores", "mebibytes")
RESULT_VALUES = ("before", "after", "change")
"""The values that a result's headline can use."""
SURVIVAL_TITLE = gettext_noop("Survive a failure")


class Budget(Record):
    """What a design may cost before any failure, in millicores or in workers."""

    limit: int
    best: int
    """The lowest known cost of a design that passes every check."""
    unit: str = CPU


class Check(Record):
    """One test, which runs on its own copy of the learner's lab."""

    points: int = 0
    """A check without points is a requirement: if it fails, the whole task earns nothing."""
    given: Condition = ""
    """Has to be true before the commands in `do` run."""
    do: list[str] = []
    expect: Condition = ""
    """Has to become true after the commands."""
    within: Span = MINUTE
    """How long to wait for `given`, and then for `expect`."""
    holds: Span = 0
    """How long `expect` has to stay true."""
    unchanged: list[Condition] = []
    """Expressions that must have the same value as when the task opened."""
    near: dict[str, Condition] = {}
    """Near misses. If the check fails, the first one that is true explains why."""
    values: dict[str, Condition] = {}
    """Values for the text that describes what the check found."""
    survives: list[str] = []
    """Kinds of failure in the chaos test, which runs if the rest of the check passes."""
    budget: Budget | None = None
    before: list[str] = []
    """Commands that run first, and that the check's replay leaves out."""
    untested: list[str] = []
    """The near misses which mean that an earlier check's failure left this one nothing to test."""
    throughout: bool = False
    """Whether `expect` and `unchanged` also have to hold during every failure of the chaos test."""

    def uses_file(self, name: str) -> bool:
        """Return whether one of the check's commands names a file."""
        return any(name in line for line in (*self.before, *self.do))


class Measure(Record):
    """A number that's read from a copy of a lab, after some checks' commands or after its own."""

    measure: Condition
    checks: list[str] = []
    """The number is read when each of these checks has run its `do`, and the readings are added up."""
    do: list[str] = []
    until: Condition = ""
    """What to wait for after `do`."""
    within: Span = 10 * MINUTE
    unit: str = "count"


class Result(Measure):
    """The before and after that ends a challenge."""

    better: str = LOWER

    def gain(self, before: int, after: int) -> int:
        """Return by how much a value improved."""
        return before - after if self.better == LOWER else after - before


class Tradeoff(Measure):
    """A cost that differs between passing solutions. Lower is better."""

    best: str = ""
    """The lowest known cost. It's text, so that it can be a variable."""
    margin: int = 0
    """How far the lab's timing alone can move the cost."""


class ChaosSetup(Record):
    """How the chaos test runs for a task. See `simulation.chaos.report.Rules`."""

    apps: list[str] = []
    before: list[str] = []
    during: list[str] = []
    outages: dict[str, Span] = {}
    by_service: bool = False
    reboots: bool = False


class Partial(Record):
    """A partial solution or a shortcut."""

    earns: list[str]
    """The checks that give it points."""
    do: list[str]
    says: dict[str, str] = {}
    """The explanation that it must get, by check."""


class Definition(Record):
    """The content of task.yaml."""

    topic: str
    level: str
    kind: str
    minutes: int
    checks: dict[str, Check]
    solution: list[str]
    also: list[list[str]] = []
    partial: dict[str, Partial] = {}
    lesson: str = ""
    """The name of the lesson that teaches this."""
    cases: list[dict[str, str]] = []
    choices: dict[str, list[str]] = {}
    lab: LabSetup = LabSetup(scenario="empty", control_plane=1)
    setup: list[str] = []
    """Commands that prepare the lab before the learner sees it."""
    shows: Condition = ""
    """The lab opens once this is true. Without it, the lab opens when the cluster has settled."""
    files: list[str] = []
    """The files from the task's folder that the learner gets."""
    listed: bool = True
    """Whether anyone can practice the task. An unlisted task can only be assigned in a course."""
    chaos: ChaosSetup = ChaosSetup()
    survival: int = 0
    """The task's place among the survival tasks, which the practice exam leaves out."""
    result: Result | None = None
    tradeoff: Tradeoff | None = None
    cycle: Span = 0
    """The period of a timer that affects the checks, such as a heartbeat. They always start at the same point in it."""
    healthy: list[str] | None = None
    """The apps that have to stay healthy. Any list, even an empty one, turns on the shared checks."""
    may_break: dict[str, str] = {}
    """The damage that a solution may do, each with the reason. See `damage.findings.is_exempt`."""
    forbids: dict[str, str] = {}
    """The prover's harmless rewrites that the instructions rule out, each with the words that do."""
    added_cases: int = 0
    """How many cases at the end are only for seeds from `SEEDS` on. A lesson's challenge stores its seed, but not its case."""
    former: dict[str, str] = {}
    """What variables were before they varied. Seeds below `NEW_SEEDS` keep these values, so a regrade fits its lab."""
    hints: list[str] = []
    """The check that each hint is about, in the order of the text's list."""

    def cases_for(self, seed: int) -> list[dict[str, str]]:
        """Return the cases that a seed picks from."""
        cases = self.cases if seed >= SEEDS else self.cases[: len(self.cases) - self.added_cases]
        if self.former and seed < NEW_SEEDS.start:
            return [case | self.former for case in cases or [{}]]
        return cases


class TaskText(Record):
    """A task's text in one language."""

    title: str
    summary: str
    """One sentence for the catalog. It's the same in every variant."""
    task: Section
    """Paragraphs, followed by a list of requirements."""
    hints: Section
    checks: dict[str, Section]
    """What each check expects. Its parts describe what it found."""
    solution: Section
    result: Section | None = None
    """The headline, with the part "label"."""
    tradeoff: Section | None = None
    """The invitation to try again, with the part "label"."""
    mistakes: dict[str, Text] = {}
    """What instructors read about each cause, by CHECK/NEAR or CHECK/found. It's the same in every variant."""
    night: str = ""
    """The goal of the alert that ends a job."""


class Task(Record):
    """One variant of a task, with everything that is needed to open and grade it. It can be stored as JSON."""

    name: str
    seed: int
    variables: dict[str, str]
    definition: Definition
    scenario: str
    """The text of the lab's scenario."""
    files: dict[str, str]
    """The files in the task's folder, by name."""
    texts: dict[str, TaskText]
    """By language. If a school's task lacks a language, it has the other language's text there."""
    source: str = BUNDLED
    only_in: str = ""
    """The task's only language, or "" if it has them all."""
    notes_opening: bool = False
    """Whether the grader compares the lab with how it opened. Only bundled tasks do, and older stored variants don't."""
    disasters: list[Failure] = []
    """The scripted failures of a day of the week. A check's `survives` names their groups."""
    cause: str = ""
    """The cause of an assigned alert."""
    case: Json = {}
    """Its whole Case, by which it's opened and graded."""
    shop_job: int = msgspec.field(default=0, name="job")
    """Its place among the second course's jobs, which are graded on shop.yaml alone."""
    origin: str = ""
    """Where the shop.yaml of a day or a job came from. See series/progress.py."""

    @property
    def points(self) -> int:
        """The most points that the task can earn."""
        return sum(check.points for check in self.definition.checks.values())
