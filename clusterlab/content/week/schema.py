"""Schema of week.yaml, day.yaml and night.yaml, and a loaded day."""

from clusterlab.content.lessons.schema import LabSetup
from clusterlab.content.tasks.schema import Budget, Check
from clusterlab.content.texts import Section
from simulation.kernel.records import Record


class Shared(Record):
    """The content of week.yaml."""

    lab: LabSetup
    apps: list[str]
    """The apps that customers use."""
    traffic: list[str]
    """The commands that start a normal day's traffic."""
    rules: dict[str, Check]


class Script(Record):
    """A day's disaster."""

    kind: str
    """The kind of failure in the chaos test whose explanations fit it."""
    beats: list[list[str]]
    """Its commands, in groups that each get a sentence."""
    each: list[str] = []
    """It's played once for each of these, as {target}. {next} is the one after it."""

    def variables_for(self, target: str) -> dict[str, str]:
        """Return what fills in the commands and the sentences."""
        following = dict(zip(self.each, [*self.each[1:], *self.each[:1]], strict=True))
        return {"target": target, "next": following.get(target, "")}


class Move(Record):
    """A piece, the apps that it goes on, and where its dial is."""

    piece: str
    apps: list[str]
    dial: str


class DayFile(Record):
    """The content of day.yaml."""

    lesson: str
    budget: Budget
    disaster: Script
    piece: str
    solution: list[Move]
    stops: list[str] = []
    """The positions of the dial that are offered, if not all of them."""


class Night(Record):
    """The content of night.yaml. The other keys replace those of the alert, which has another shop."""

    alert: str
    cause: str
    before: list[list[str]]
    after: list[list[str]]
    """The innocent changes around the fault."""
    commands: list[str]
    is_served: bool = False
    """Whether no customer gets an error."""
    routes: list[str] = []
    symptom: str = ""
    restored: str = ""
    dns: dict[str, str] = {}
    """The Gateway that each host name leads to."""


class DayText(Record):
    """A day's text in one language."""

    title: str
    short: str
    subject: str
    owner: str
    goal: str
    piece: str
    thanks: str
    takeaway: str
    """It has to be true of any solution."""
    hints: Section
    beats: list[str]
    night: str
    """The goal of the night that follows, if there is one."""


class Day(Record):
    """One day of the week."""

    name: str
    number: int
    file: DayFile
    changes: str
    """What the owner merges into the learner's manifests."""
    texts: dict[str, DayText]
    night: Night | None

    @property
    def lesson(self) -> str:
        """The name of the lesson that goes deeper."""
        return self.file.lesson

    @property
    def task_name(self) -> str:
        """The name under which attempts at this day are stored."""
        return f"week-{self.name}"
