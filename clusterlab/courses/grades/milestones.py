"""Partial credit for the project, which is a lesson with milestones.

A lesson's weight in an assignment is the number of milestones that it had when it was assigned. With a weight
of 1, it's all or nothing. The last milestone is the challenge, which earns all of the lesson's points.
"""

from clusterlab.courses.models import LESSONS, Assignment, LessonRecord
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.task_outcomes import SOLVED

STEPS = {"project": (("offer", "package"), ("run", "name", "door"), ("outage",))}
"""The steps of each milestone before the challenge, by lesson."""


def count(lesson: str) -> int:
    """Return how many milestones a lesson has, including its challenge."""
    return len(STEPS.get(lesson, ())) + 1


def graded_by_milestone(assignment: Assignment) -> list[str]:
    """Return the lessons that earn partial credit in an assignment."""
    if assignment.kind != LESSONS:
        return []
    return [name for name in STEPS if assignment.weights.get(name, 1) > 1]


def reached(record: LessonRecord, run: Run) -> dict[str, float]:
    """Return the Unix time at which a student first solved each milestone themselves, by its number."""
    solved = {step: at for step, (outcome, at) in run.task_outcomes.items() if outcome == SOLVED}
    times = {
        str(number): max(solved.get(step, 0) for step in steps) or run.changed_at.timestamp()
        for number, steps in enumerate(STEPS.get(record.lesson, ()), 1)
        if all(record.tasks.get(step) == SOLVED for step in steps)
    }
    return times | dict(record.milestones)


def scores(lesson: str, times: dict[str, float]) -> list[tuple[float, float]]:
    """Return the share of a lesson's points that a student had after each milestone, with its time."""
    return [(done / count(lesson), at) for done, at in enumerate(sorted(times.values()), 1)]
