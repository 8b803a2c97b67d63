"""The kinds of exercise that an attempt can hold. Each task in an attempt stores the name of its kind.

`Kind` is an ordinary task. Every other kind is one module that overrides what differs and registers itself, and its
app imports that module when it's ready.
"""

from collections.abc import Callable, Collection
from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse

from clusterlab.accounts.models import Person
from clusterlab.content.tasks import grader
from clusterlab.content.tasks.fresh_lab import open_fresh_lab
from clusterlab.content.tasks.level import Disaster, LevelTry
from clusterlab.content.tasks.schema import Task
from clusterlab.lessons.pages.left_off import NextStep
from clusterlab.practice.models import EXAM, TASK, AttemptTask
from clusterlab.runtime.models import Link
from simulation.kernel.records import Json
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Snapshot


class Opened(NamedTuple):
    """A task's new lab."""

    lab: Lab
    attach: Callable[[], None] = lambda: None
    """Runs in the transaction that gives the task its link."""


class Ending(NamedTuple):
    """What an exercise's results offer."""

    next: NextStep | None
    """`choose_next_step` returns the usual one."""
    shop_url: str = ""
    """Where to download the learner's shop.yaml, if they have one."""


class Kind:
    """A task that the learner solves in a workspace, and that its checks grade."""

    name = TASK
    """Attempts store it, so renaming it takes a migration."""
    fits_exam = True
    """Whether a practice exam can pick it."""
    is_in_practice = True
    """Whether Practice lists it."""
    has_variants = True
    """Whether another attempt has other names and values."""
    opens_file = False
    """Whether the editor opens with the task's first file."""
    exam_role = Link.EXAMINEE
    """The role of its link during an exam."""
    grading_keys: tuple[str, ...] = ("checks", "cycle", "healthy")
    """The keys of task.yaml that decide a grade. A regrade takes them from the current task."""

    def claims(self, task: Task) -> bool:
        """Return whether a task is of this kind."""
        return False

    def open_in_practice(self, request: HttpRequest, task: Task) -> HttpResponse | None:
        """Return where Practice leads instead of starting a new attempt, if anywhere."""
        return None

    def build(self, person: Person, task: Task, mode: str, names: Collection[str]) -> Task:
        """Return the task with the files that a person may start from. `names` are all of the attempt's tasks."""
        return task

    def open_lab(self, row: AttemptTask) -> Opened:
        """Return the lab as the task opens."""
        return restrict(row, open_fresh_lab(row.task))

    def show(self, request: HttpRequest, row: AttemptTask) -> HttpResponse | None:
        """Return the task's own page, or None for the workspace."""
        return None

    def has_stage(self, task: Task) -> bool:
        """Return whether free practice plays the task's failures, instead of listing its checks."""
        return False

    def extend_page(self, row: AttemptTask, context: dict[str, Any]) -> None:
        """Add to the context of the workspace."""

    def grade(
        self, row: AttemptTask, start: Snapshot, final: Snapshot, pause: Callable[[], None]
    ) -> grader.Grade:
        """Grade the lab as the learner left it. Call `pause` now and then, which raises to cancel."""
        return grader.grade(row.task, start, final, pause)

    def keep_pass(self, final: Snapshot) -> Json:
        """Return the fields to save with a passing grade."""
        return {}

    def prepare_try(self, row: AttemptTask, lab: Lab) -> Snapshot:
        """Return what a try on the stage tests, given a copy of the learner's lab."""
        return Snapshot.take_uncompressed(lab)

    def keep_win(self, row: AttemptTask, lab: Lab, level: LevelTry, disaster: Disaster) -> Json:
        """Save what a winning try on the stage leaves, and return what its report adds."""
        return {}

    def describe_ending(self, row: AttemptTask) -> Ending | None:
        """Return what the results of an untimed attempt offer next."""
        return None


KINDS: dict[str, Kind] = {TASK: Kind()}


def register[K: Kind](kind: type[K]) -> type[K]:
    """Make a kind known."""
    KINDS[kind.name] = kind()
    return kind


def kind_for(task: Task) -> Kind:
    """Return the kind of a task that has yet to start."""
    return next((each for each in KINDS.values() if each.claims(task)), KINDS[TASK])


def kind_of(row: AttemptTask) -> Kind:
    """Return the kind of a task in an attempt."""
    return KINDS[row.kind]


def restrict(row: AttemptTask, lab: Lab) -> Opened:
    """Turn off a new lab's diagnoses if it's for an exam, or if its task's cause is withheld."""
    if row.attempt.mode == EXAM:
        lab.sessions.state.is_exam = True
    elif row.withheld.cause:
        lab.sessions.state.is_protected = True
    return Opened(lab)
