"""An investigation, and the lines that its learner entered."""

import msgspec
from django.db import models

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.judge import Outcome
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.alerts.schema import Case
from clusterlab.content.week.nights import build_night
from clusterlab.practice.models import AttemptTask
from clusterlab.runtime.models import Lab, Link, new_lab_id
from simulation.scenarios.runner import Snapshot


class Head(msgspec.Struct):
    """The end of the journal as the learner last left it, and how the lab ends up from there."""

    lab: str
    position: int
    outcome: Outcome | None = None
    """None until a worker has judged it, or if that failed."""
    recovers_at: int = 0
    is_pending: bool = False


class Investigation(models.Model):
    """One learner's work on one alert."""

    id = models.CharField(primary_key=True, max_length=32, default=new_lab_id)
    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="investigations")
    alert = models.CharField(max_length=100)
    cause = models.CharField(max_length=100)
    seed = models.BigIntegerField()
    variables = models.JSONField(default=dict, db_default=models.Value({}, models.JSONField()))
    """The values that the seed picked from the cause's `choices` and `cases`."""
    night = models.CharField(max_length=100, blank=True, default="", db_default="")
    """The day of the week or the job that it follows, if it's in the learner's own shop."""
    shop = models.TextField(blank=True, default="", db_default="")
    """The manifests that won that day or job. It's empty if the night needed the known good ones."""
    task = models.OneToOneField(
        AttemptTask, on_delete=models.CASCADE, null=True, related_name="investigation"
    )
    """Set if a course assigned it (graded.py)."""
    includes_all = models.BooleanField(default=False)
    """Whether the learner asked for causes that their lessons haven't covered."""
    link = models.ForeignKey(Link, on_delete=models.SET_NULL, null=True, related_name="+")
    """Null until a worker has prepared the lab, and again once the lab has expired."""
    labs = models.ManyToManyField(Lab, related_name="+")
    """Its first lab, and the fork from each undo."""
    opening = models.BinaryField(null=True)
    """The lab as the alert opened."""
    facts = models.JSONField(default=dict)
    """`opened_at` and the recent `changes` in lab time, `has_rematch`, and the `outcome` if nobody acts."""
    judged = models.JSONField(null=True)
    """Its Head, once the journal has a command."""
    hints = models.IntegerField(default=0)
    answer = models.JSONField(null=True)
    """The `object` that the learner blamed, any `others`, and whether that `is_right`. See answers.py."""
    started_at = models.DateTimeField(auto_now_add=True)
    changed_at = models.DateTimeField(null=True)
    """When its lab opened or was last used. A class controls the lab that its learner used last."""
    ended_at = models.DateTimeField(null=True)
    """When the learner answered."""

    class Meta:
        """The oldest comes first."""

        ordering = ("started_at",)

    @property
    def case(self) -> Case:
        """The cause with this run's details. Editing an alert's files doesn't change an assigned one."""
        if self.task_id and self.task.task.case:
            return msgspec.convert(self.task.task.case, Case)
        stored = tuple(self.variables.items())
        if self.night:
            return build_night(self.night, self.shop, self.alert, self.cause, self.seed, stored)
        return load_case(self.alert, self.cause, self.seed, stored)

    @property
    def head(self) -> Head:
        """What the status and the verdicts are about."""
        return msgspec.convert(self.judged, Head | None) or Head("", 0, self.untouched_outcome)

    def inherited(self, lab: str) -> int:
        """Return how many commands came before the first one in a lab's own journal."""
        return int(self.facts.get("inherited", {}).get(lab, 0))

    def rewound(self, lab: str | None) -> int:
        """Return how much lab time the undos that led to a lab took back. The alert's clock keeps running."""
        return int(self.facts.get("rewound", {}).get(lab, 0))

    @property
    def opening_snapshot(self) -> Snapshot:
        """The lab as the alert opened."""
        return msgspec.msgpack.decode(self.opening, type=Snapshot)

    @property
    def untouched_outcome(self) -> Outcome:
        """How the lab ends up if the learner changes nothing."""
        return msgspec.convert(self.facts["outcome"], Outcome)


class Effect(msgspec.Struct):
    """How a line changed the outcome, measured on fast-forwarded copies of the lab."""

    before: Outcome
    """What would have happened without the line."""
    after: Outcome
    is_change: bool
    """False for a line that only waited or sent a request."""
    recovers_at: int = 0
    """If it restores service, the lab time at which the symptom will be gone."""
    failures: tuple[int, int] = (0, 0)
    """The requests that fail over the next minutes anyway, and with it."""
    is_needed: bool = False
    """A later repair would have failed without it."""
    altered: dict[str, tuple[int, int]] = {}
    """The settings that it changed (reversals.py)."""


class Line(models.Model):
    """A terminal line or an Apply in the editor. The journal only has those that change the lab, and no output."""

    investigation = models.ForeignKey(Investigation, on_delete=models.CASCADE, related_name="lines")
    key = models.CharField(max_length=64)
    """The page's ID for it, so that a retry is stored once."""
    lab = models.ForeignKey(Lab, on_delete=models.SET_NULL, null=True, related_name="+")
    at = models.BigIntegerField()
    """The lab time of its last journal entry. A line without one has the time at which it ended."""
    prompt = models.CharField(max_length=200, blank=True)
    text = models.TextField()
    output = models.TextField(blank=True)
    shown = models.JSONField(default=list)
    """The objects that it showed."""
    facts = models.JSONField(default=dict, db_default=models.Value({}, models.JSONField()))
    """What it printed about each of them (simulation/kubectl/printed_facts.py)."""
    clues = models.JSONField(default=dict)
    """By clue, where it starts and ends in `output`."""
    commands = models.JSONField(default=list)
    """The IDs of its journal entries. A read-only line has none."""
    position = models.IntegerField(default=0, db_default=0)
    """Its last entry's place in the journal (journal.py). Lines can overlap, so they may end in another order."""
    measured = models.JSONField(null=True)
    """Its Effect, once a worker has checked it."""
    is_pending = models.BooleanField(default=False)
    """Whether a worker has more to check."""
    is_undone = models.BooleanField(default=False)

    class Meta:
        """In the order in which they ended, and each once."""

        ordering = ("id",)
        constraints = (
            models.UniqueConstraint(fields=("investigation", "key"), name="on_call_line_once"),
        )

    @property
    def effect(self) -> Effect | None:
        """Its effect, if it has been checked."""
        return msgspec.convert(self.measured, Effect | None)

    @property
    def is_standing_change(self) -> bool:
        """Whether it changed the lab, or may have, and wasn't undone."""
        effect = self.effect
        return bool(self.commands) and not self.is_undone and (effect is None or effect.is_change)
