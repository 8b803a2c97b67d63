"""Keeps work that was done while signed out from earning credit. Anyone could have done it in that browser."""

from clusterlab.accounts.models import Person
from clusterlab.classroom.members import student_work
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, progress
from clusterlab.lessons.runs.task_outcomes import SIGNED_OUT, SOLVED, UNAIDED


def mark(person: Person) -> None:
    """Mark what a visitor has solved, and the challenges that they have opened, before they become a student."""
    for run in Run.objects.select_for_update().filter(person=person):
        run.task_outcomes = {
            key: [SIGNED_OUT if outcome == SOLVED else outcome, at]
            for key, (outcome, at) in (_unrecorded_outcomes(run) | run.task_outcomes).items()
        }
        if run.challenge:
            challenge.update(run, began_signed_out=True)
            if challenge.get_attempt(run).outcome in (SOLVED, UNAIDED):
                challenge.update(run, outcome=SIGNED_OUT)
        run.save(update_fields=["task_outcomes", "challenge"])


def _unrecorded_outcomes(run: Run) -> dict[str, tuple[str, float]]:
    """An old run has no outcomes, and would otherwise get credit from its journals."""
    lesson = all_lessons().get(run.lesson)
    if lesson is None:
        return {}
    steps = [*lesson.structure.steps, *progress.edition_of(run, lesson).structure.steps]
    found = student_work.best_outcomes(run, [each for each in steps if not each.challenge])
    return {step: (outcome, run.changed_at.timestamp()) for step, outcome in found.items()}
