"""The formats of alert.yaml and cause.yaml, and the case that a seed makes of them. See docs/alerts.md."""

from clusterlab.content.lessons.schema import Condition, LabSetup, Span
from simulation.kernel.records import Record
from simulation.kernel.units import MINUTE, Duration

RESTORED, FIXED, INTACT = "restored", "fixed", "intact"
"""The verdicts that a lazy fix can lose."""


class Alert(Record):
    """What an alert.yaml holds. All of the alert's causes share it."""

    order: int
    symptom: Condition
    restored: Condition
    commands: list[str]
    lab: LabSetup = LabSetup()
    setup: list[str] = []
    """Commands that finish the healthy cluster, for example by storing some data."""
    routes: list[str] = []
    holds: Span = MINUTE
    innocent: list[list[str]] = []
    intact: dict[str, Condition] = {}


class Fault(Record):
    """Every object that it's fair to blame for one fault."""

    objects: list[str]


class Answer(Fault):
    """What earns Explained: one of the objects, with a row of output that shows its fault."""

    others: list[Fault] = []
    """Faults that struck at the same time. Each has to be named too."""

    @property
    def faults(self) -> list[Fault]:
        """All of the faults."""
        return [Fault(self.objects), *self.others]

    @property
    def suspects(self) -> list[str]:
        """The objects of all of the faults."""
        return [name for each in self.faults for name in each.objects]


class Relapse(Record):
    """How the judge tells a repair from a mitigation: it waits for the symptom to come back."""

    within: Span
    after: list[str] = []
    """Commands for something that's bound to happen, such as the daily peak."""


class LazyFix(Record):
    """A tempting fix, and the verdict that it has to lose."""

    lines: list[str]
    loses: str


class Witness(Record):
    """One place where a clue shows. It has one of `field`, `status`, `event`, `log` and `printed`."""

    of: str = ""
    """The object, as `Kind/name` or `Kind/namespace/name`. A workload includes its pods."""
    field: str = ""
    """A JSONPath. What counts is the value that it has when the alert opens."""
    status: str = ""
    event: str = ""
    log: str = ""
    printed: str = ""
    by: str = ""
    """Words that the command has to contain."""
    at_least: int = 0
    """The lowest number that `#` stands for."""
    times: int = 1
    without: str = ""
    """A name that's missing from the listing."""

    @property
    def phrase(self) -> str:
        """The words to look for, unless it's a field."""
        return self.status or self.event or self.log or self.printed


class Cause(Record):
    """What a cause.yaml holds."""

    lesson: str
    breaks: list[str]
    answer: Answer
    clues: dict[str, list[Witness]]
    evidence: str
    shortest: list[str]
    repair: list[str]
    setup: list[str] = []
    """Commands that follow the alert's `setup`, for a part of the healthy cluster that only this cause has."""
    signs: list[Witness] = []
    """What the fault does elsewhere, such as an error in a caller's log. Each counts as a clue, but none is needed."""
    easy: bool = False
    cured_blindly: bool = False
    """The blind script or a rollback to the first revisions restores service, so no course assigns this cause."""
    last: bool = False
    """Every innocent change comes before this fault, because none would work after it."""
    shows: Condition = "true"
    """The page opens once this is true as well as the alert's symptom."""
    holds: Span = 0
    """Replaces the alert's `holds`, for a fault that takes longer to come back."""
    relapse: Relapse | None = None
    remains: Condition = "false"
    """True while the fault is in place, for a cause that a workaround can outlast."""
    cases: list[dict[str, str]] = []
    choices: dict[str, list[str]] = {}
    also: list[list[str]] = []
    lazy: list[LazyFix] = []
    may_break: dict[str, str] = {}
    """The damage that a repair may do, each with the reason."""
    intact: dict[str, Condition] = {}


class CaseText(Record):
    """A case's sentences in one language. Backticks mark code."""

    title: str
    goal: str
    cause: str
    hint: str
    repair: str
    rule: str
    damage: dict[str, str]
    """By a Damage's key, with its parameters in braces."""


class Case(Record):
    """One cause of one alert, with a seed's values filled in."""

    alert: str
    cause: str
    seed: int
    variables: dict[str, str]
    lesson: str
    lab: LabSetup
    files: dict[str, str]
    setup: list[str]
    before: list[list[str]]
    """The innocent changes that come before the fault."""
    breaks: list[str]
    after: list[list[str]]
    routes: list[str]
    symptom: str
    shows: str
    restored: str
    holds: Duration
    relapse: Relapse | None
    remains: str
    may_break: dict[str, str]
    intact: dict[str, str]
    commands: list[str]
    answer: Answer
    clues: dict[str, list[Witness]]
    evidence: str
    shortest: list[str]
    repair: list[str]
    also: list[list[str]]
    lazy: list[LazyFix]
    texts: dict[str, CaseText]
    signs: list[Witness] = []

    @property
    def witnesses(self) -> dict[str, list[Witness]]:
        """The clues, and the signs as one more."""
        return self.clues | {"signs": self.signs} if self.signs else self.clues
