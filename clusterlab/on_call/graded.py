"""The rules of an assigned alert: its hints, its answer and its review."""

from django.dispatch import receiver
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext

from clusterlab import clock
from clusterlab.on_call import actions
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.review import REPAIR_HINT
from clusterlab.practice import actions as practice
from clusterlab.practice import attempts, coursework, grading
from clusterlab.practice.actions import Refusal
from clusterlab.practice.models import EXAM, Attempt, AttemptTask
from clusterlab.runtime.models import Link
from simulation.kernel.records import Json

PICTURE_HINT = 1
"""The only hint that doesn't point at the cause."""
UNANSWERED: Json = {"object": "", "is_right": False, "is_automatic": True}
"""The answer of a student whose attempt ended first."""


def count_hints(row: AttemptTask) -> int:
    """Return how many hints the assignment allows now."""
    if row.attempt.mode == EXAM or (withheld := row.withheld).hints:
        return 0
    return PICTURE_HINT if withheld.solution else REPAIR_HINT


def may_review(row: AttemptTask) -> bool:
    """Return whether a student can see their review now. It gives away as much as a task's solution."""
    attempt = row.attempt
    assigned = coursework.hooks.find(attempt)
    return bool(attempt.finished_at) and not (
        (assigned and assigned.hides_results) or row.withheld.solution
    )


def is_staff(request: HttpRequest, row: AttemptTask) -> bool:
    """Return whether a request is from the staff of the course that assigned a task."""
    assigned = coursework.hooks.find(row.attempt)
    return bool(assigned and assigned.is_staff(request))


def apply(row: AttemptTask, investigation: Investigation, action: actions.Action) -> None:
    """Apply and save an action under the assignment's rules. The attempt and the investigation must be locked."""
    if isinstance(action, actions.Undo):
        raise Refusal(gettext("You can’t undo a change in an assigned alert."), 403)
    if isinstance(action, actions.Hint) and action.number > count_hints(row):
        raise Refusal(gettext("This assignment doesn’t allow that hint."), 403)
    is_answering = isinstance(action, actions.Answer) and investigation.answer is None
    if is_answering and row.link is None:
        raise Refusal(gettext("This alert has no lab right now. Reload the page."))
    if is_answering:
        practice.protect_on_time_work(row)
    action.apply(investigation)
    investigation.save(update_fields=["hints", "answer", "ended_at"])
    AttemptTask.objects.filter(pk=row.pk).update(hints=investigation.hints)
    if isinstance(action, actions.Record) and not investigation.ended_at:
        practice.record_command(row, practice.Action("command", line=action.text, id=action.key))
    if is_answering:
        # An earlier grade doesn't have the answer, even if the lab hasn't changed since.
        row.graded_seq = None
        grading.request_grade(row, worked_at=clock.time())
        if row.attempt.mode != EXAM:
            attempts.finish(row.attempt)


@receiver(coursework.attempt_changed, sender=Attempt)
def end_investigations(attempt: Attempt, **_: object) -> None:
    """End a finished attempt's alerts. Their reviews get a link that can only watch the lab."""
    rows = Investigation.objects.filter(task__attempt=attempt, task__lab__isnull=False)
    for each in (
        rows.select_for_update(of=("self",)).defer("opening") if attempt.finished_at else ()
    ):
        each.link = Link.objects.create(lab_id=each.task.lab_id, role=Link.VIEWER)
        actions.check_journal(each)
        if each.answer is None:
            each.answer, each.ended_at = UNANSWERED, timezone.now()
        each.save(update_fields=["link", "answer", "ended_at"])


@receiver(coursework.exam_resumed)
def resume_investigations(attempt: Attempt, **_: object) -> None:
    """Give a reopened exam's alerts their labs back. An answer that the student gave still stands."""
    for each in Investigation.objects.filter(task__attempt=attempt).defer("opening"):
        each.link = each.task.link
        if each.answer and "is_automatic" in each.answer:
            each.answer = each.ended_at = None
        each.facts.pop("graph", None)
        each.save(update_fields=["link", "answer", "ended_at", "facts"])
