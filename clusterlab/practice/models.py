"""Database models for attempts at tasks. They hold everything that is needed to show and regrade a result."""

import secrets
from typing import Any

import msgspec
from django.db import models
from django.utils.functional import cached_property

from clusterlab import clock
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.schema import Task
from clusterlab.disclosure import Withheld, withheld_from
from clusterlab.runtime.models import Lab, Link
from simulation.scenarios.runner import Snapshot

PRACTICE, EXAM = "practice", "exam"
UNOPENED, PENDING, GRADED, FAILED = "unopened", "pending", "graded", "failed"
"""Grading states. A task that is pending or failed has no score yet, and never counts as zero."""
NOT_GRADED = "not-graded"
"""Checking the task exceeded the work budget. It earns nothing, or overloading a lab could raise a grade."""
ON_THE_CLOCK = models.Q(finished_at=None, limit_s__gt=0)
"""Selects the exams that are running."""
TASK, ALERT = "task", "alert"
"""The kinds of exercise that the rules for attempts tell apart. See kinds.py."""
IS_ALERT = models.Q(kind=ALERT)
"""Selects the tasks that are assigned alerts."""


def new_attempt_id() -> str:
    """Return an ID for an attempt's URL."""
    return secrets.token_urlsafe(9)


def current_time() -> float:
    """Return the Unix time."""
    return clock.time()


class OrderedJSONField(models.JSONField):
    """JSON that is stored as text. PostgreSQL's jsonb sorts keys, which would shuffle a task's checks."""

    def db_type(self, connection: Any) -> str:
        """Return the column's type."""
        return "text"

    def get_db_prep_value(self, value: Any, connection: Any, prepared: bool = False) -> str:
        """Return a value as JSON text."""
        return msgspec.json.encode(value).decode()


class Heartbeat(models.Model):
    """A single row that records when the site was last known to be up."""

    at = models.FloatField()


class Attempt(models.Model):
    """One practice task or exam."""

    id = models.CharField(primary_key=True, max_length=20, default=new_attempt_id)
    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="attempts")
    mode = models.CharField(max_length=10)
    limit_s = models.IntegerField(default=0)
    """The time allowed, or 0 without a clock."""
    position = models.IntegerField(default=1)
    """The number of the task that the learner is working on."""
    started_at = models.DateTimeField(auto_now_add=True)
    clock_start = models.FloatField(default=current_time)
    """The Unix time from which the clock counts. An outage moves it forward."""
    stopped_at = models.FloatField(null=True)
    """While the site can't run the learner's lab, the Unix time at which it last could."""
    outage_s = models.FloatField(default=0, db_default=0)
    """The total length of the outages that have ended."""
    finished_at = models.DateTimeField(null=True)
    used_s = models.IntegerField(default=0)
    """The time that a finished attempt took, without outages."""

    class Meta:
        """The newest comes first."""

        ordering = ("-started_at",)
        indexes = (
            models.Index(fields=("clock_start",), condition=ON_THE_CLOCK, name="attempt_running"),
        )


class AttemptTask(models.Model):
    """One task in an attempt."""

    attempt = models.ForeignKey(Attempt, on_delete=models.CASCADE, related_name="tasks")
    number = models.IntegerField()
    """Its position in the attempt, from 1."""
    name = models.CharField(max_length=100)
    kind = models.CharField(max_length=20, default=TASK, db_default=TASK)
    """The name of its Kind (kinds.py)."""
    topic = models.CharField(max_length=30)
    variant = OrderedJSONField()
    """The whole task as it was when the attempt started, with its seed and text."""
    link = models.ForeignKey(
        Link, on_delete=models.SET_NULL, null=True, related_name="attempt_tasks"
    )
    """Opens its lab. There is none until the learner has opened the task."""
    lab = models.ForeignKey(Lab, on_delete=models.SET_NULL, null=True, related_name="attempt_tasks")
    """Its lab, which outlasts the link when an exam ends."""
    opened_at = models.FloatField(null=True)
    """The Unix time at which the learner first opened the task."""
    prepare_at = models.FloatField(null=True, db_index=True)
    """While its lab is being prepared, the Unix time of the latest request."""
    is_flagged = models.BooleanField(default=False)
    hints = models.IntegerField(default=0)
    """How many hints the learner has seen."""
    solution_seen_at = models.FloatField(null=True)
    """The Unix time at which the learner was first shown the solution."""
    solution_rereads = models.JSONField(default=list, db_default=[])
    """The Unix times at which they were shown it again."""
    commands = models.JSONField(default=list)
    """What the learner did: {"at": seconds since the lab opened, "line": text, "file": applied text or ""}.

    A button's entry also has "is_button".
    """
    status = models.CharField(max_length=10, default=UNOPENED)
    result = models.JSONField(null=True)
    """The latest grade."""
    is_held = models.BooleanField(default=False, db_default=False)
    """The latest grade is a background grade, which the learner can't see and which doesn't count yet."""
    checks_used = models.IntegerField(default=0, db_default=0)
    """How many checks the learner has asked for while checks were limited."""
    checked_result = models.JSONField(null=True)
    """The grade from the last of those checks."""
    best_win = models.JSONField(null=True)
    """The cheapest passing grade among the tries on a survival level's stage. It counts without a finish."""
    won_shop = models.TextField(default="", db_default="")
    """The manifests of the latest try that won a day of the week."""
    receipt = models.JSONField(null=True)
    """That try's report in each language, its lab, and its own manifests. See series/receipts.py."""
    is_regraded = models.BooleanField(default=False, db_default=False)
    """A regrade has changed the checks since the attempt started."""
    points = models.IntegerField(null=True)
    max_points = models.IntegerField()
    revision = models.IntegerField(default=0)
    """Counts the requests for a grade. A worker only saves its result if this hasn't changed."""
    requested_at = models.FloatField(null=True)
    """The Unix time of the work that the latest request covers."""
    graded_seq = models.IntegerField(null=True)
    """How many commands the latest request covers."""
    cutoff = models.BinaryField(null=True)
    """Where the learner's work ends (snapshots.py), until a worker has saved the final checkpoint."""
    grade_at = models.FloatField(null=True, db_index=True)
    """The Unix time since which the task has been waiting for its grade."""
    tries = models.IntegerField(default=0)
    """How many tries the grade took."""

    class Meta:
        """Tasks are listed in order."""

        ordering = ("number",)
        constraints = (
            models.UniqueConstraint(fields=("attempt", "number"), name="attempt_task_once"),
        )

    def __str__(self) -> str:
        return f"{self.name} in {self.attempt_id}"

    @cached_property
    def task(self) -> Task:
        """The stored variant."""
        return msgspec.convert(self.variant, Task)

    @property
    def withheld(self) -> Withheld:
        """What its learner can't see of it now."""
        return withheld_from(self.attempt.person_id, self.task)

    @property
    def is_alert(self) -> bool:
        """Whether it's an assigned alert, which On call opens, shows and grades."""
        return bool(self.kind == ALERT)

    @property
    def grade(self) -> Grade | None:
        """The latest grade, if there is one."""
        return msgspec.convert(self.result, Grade | None)

    @property
    def checked_grade(self) -> Grade | None:
        """The grade that the learner can see while checks are limited."""
        return msgspec.convert(self.checked_result, Grade | None)


class SavedWork(models.Model):
    """The checkpoints and journal of a task. They're large, and they outlast the task's lab."""

    task = models.OneToOneField(AttemptTask, on_delete=models.CASCADE, related_name="work")
    start = models.BinaryField()
    """The lab as the task opened, with its genesis."""
    start_at = models.BigIntegerField()
    final = models.BinaryField(null=True)
    """The lab as the learner left it, with its genesis."""
    final_at = models.BigIntegerField(default=0)
    journal = models.BinaryField(null=True)
    """The commands that lead from the start to the final checkpoint, as JSON."""

    @property
    def start_snapshot(self) -> Snapshot:
        """The lab as the task opened."""
        return msgspec.msgpack.decode(self.start, type=Snapshot)

    @property
    def final_snapshot(self) -> Snapshot | None:
        """The lab as the learner left it, once a worker has saved it."""
        return msgspec.msgpack.decode(self.final, type=Snapshot) if self.final else None
