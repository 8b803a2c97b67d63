"""The hooks through which a course takes part in the attempts that it has assigned."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from django.db.models import QuerySet
from django.dispatch import Signal
from django.http import HttpRequest

from clusterlab.practice.models import Attempt, AttemptTask

attempt_changed = Signal()
"""Sent with `attempt` when it has finished, or a task's grade has arrived or was canceled, in the same transaction.

After a regrade that lowered a score, `lowered` is that task.
"""
exam_resumed = Signal()
"""Sent with `attempt` when a finished exam has been reopened, in the same transaction."""


class Assigned(Protocol):
    """An attempt's part in an assignment."""

    title: str
    student_name: str
    url: str
    """The assignment's page. A POST to `url`/start with a `task` starts another variant of that task."""
    staff_url: str
    """The page on which staff see the student's work."""
    limit_s: int
    """The time that the student is allowed now, or 0 without a clock."""
    checks_max: int
    """How many checks the student can ask for, or 0 for no limit."""
    hides_results: bool
    """Whether the student only gets their score, because the instructor hasn't released the results."""
    closes_lessons: bool
    """Whether it's an exam that closes lessons, and the student's other labs."""

    def may_open(self, request: HttpRequest) -> bool:
        """Return whether this browser is signed in as the student."""

    def is_staff(self, request: HttpRequest) -> bool:
        """Return whether this browser is signed in as one of the course's staff."""

    def explain_refusal(self, request: HttpRequest) -> str:
        """Return why this browser can no longer open the attempt, or "" if there's nothing to say."""

    def is_on_another_device(self, request: HttpRequest) -> bool:
        """Return whether the attempt is limited to one browser, which isn't this one."""

    def may_retry(self, name: str) -> bool:
        """Return whether the student can start another variant."""

    def describe_attempts(self, name: str) -> str:
        """Return a sentence about the attempts that are left at a task, or "" if there's no limit."""

    def deadline(self) -> float:
        """Return the Unix time of the student's own due date, or infinity if there is none."""

    def scale_exam_score(self, rows: list[AttemptTask]) -> tuple[str, str]:
        """Return an exam's points and the points possible, on the gradebook's scale."""

    def describe_credit(self, row: AttemptTask) -> str:
        """Return a sentence about what a homework task has earned."""


@dataclass
class Hooks:
    """The courses app replaces these when it's ready."""

    find: Callable[[Attempt], Assigned | None] = lambda attempt: None
    all_assigned: Callable[[], QuerySet[Attempt]] = lambda: Attempt.objects.none()
    homework_url: Callable[[HttpRequest, str], str] = lambda request, task: ""
    """Returns the page of the graded homework in which a signed-in student still has to do a task, or ""."""


hooks = Hooks()


def unassigned() -> QuerySet[Attempt]:
    """Return the attempts that learners started on their own."""
    return Attempt.objects.exclude(pk__in=hooks.all_assigned())
