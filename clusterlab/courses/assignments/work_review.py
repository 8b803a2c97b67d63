"""The work behind a grade, as a course's staff see it. They only ever get copies of a student's clusters."""

from datetime import UTC, datetime
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import get_language, gettext, gettext_noop

from clusterlab.classroom.results.report import describe_challenge
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.schema import Step
from clusterlab.courses.assignments import content
from clusterlab.courses.grades import flags, lesson_rules
from clusterlab.courses.grades.misconceptions import without_values
from clusterlab.courses.grades.submissions import best_share, waiting_tasks
from clusterlab.courses.models import (
    FOR_GRADE,
    LESSONS,
    TASKS,
    AssignedAttempt,
    Assignment,
    LessonRecord,
    Student,
)
from clusterlab.disclosure import challenge_tasks
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.task_outcomes import HELPED, SIGNED_OUT, SOLUTION, SOLVED
from clusterlab.practice import task_labs
from clusterlab.practice.models import PENDING, AttemptTask, SavedWork
from clusterlab.practice.result_views import task_card
from clusterlab.practice.timing import outage_minutes
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import Lab, Link

OUTCOMES = {
    SOLVED: gettext_noop("Solved by the student"),
    SOLUTION: gettext_noop("Skipped or solved with the “Do it” hint, so it doesn’t count"),
    HELPED: gettext_noop("Solved with an instructor’s help, so it doesn’t count"),
    SIGNED_OUT: gettext_noop("Solved before signing in, so it doesn’t count"),
}


def lesson_cards(student: Student, assignment: Assignment) -> list[dict[str, Any]]:
    """Describe a student's work in each of an assignment's lessons."""
    with_lab = set(_runs(student, assignment).values_list("lesson", flat=True))
    cards = []
    for name in assignment.items:
        standing = lesson_rules.load_standing(student, assignment, name)
        lesson, record, challenge = standing.edition, standing.record, standing.challenge
        cards.append(
            {
                "name": name,
                "title": lesson.words[get_language()].title if lesson else name,
                "record": record,
                "completed_at": standing.completed_at,
                "milestones": standing.milestones,
                "needs_challenge": standing.needs_challenge,
                "challenge": record
                and challenge
                and describe_challenge(record.tasks.get(challenge.id, "")),
                "goals": _goals(lesson, record, standing.steps) if lesson and record else [],
                "has_lab": name in with_lab,
            }
        )
    return cards


def _goals(lesson: Lesson, record: LessonRecord, graded: dict[int, Step]) -> list[dict[str, Any]]:
    steps = lesson.words[get_language()].steps
    return [
        {
            "number": number,
            "text": without_values(steps[step.id].parts["do"].text[0]),
            "is_solved": record.tasks.get(step.id) == SOLVED,
            "outcome": gettext(
                OUTCOMES.get(record.tasks.get(step.id), gettext_noop("Not solved yet"))
            ),
        }
        for number, step in graded.items()
    ]


def _runs(student: Student, assignment: Assignment) -> QuerySet[Run]:
    """Return the student's runs that still have a working lab."""
    runs = Run.objects.filter(person__enrollments=student, lesson__in=assignment.items)
    return runs.filter(link__lab__trouble="")


def attempt_tasks(student: Student, assignment: Assignment) -> QuerySet[AttemptTask]:
    """Return the tasks of a student's attempts at an assignment, with the latest attempt first."""
    tasks = AttemptTask.objects.filter(
        attempt__assigned__submission__student=student,
        attempt__assigned__submission__assignment=assignment,
    )
    return tasks.select_related("attempt").order_by("-attempt__started_at", "attempt", "number")


def task_cards(student: Student, assignment: Assignment) -> list[dict[str, Any]]:
    """Describe each task that a student attempted, in their own variant."""
    tasks = attempt_tasks(student, assignment)
    saved = set(_saved_work(tasks).values_list("task", flat=True))
    return [
        _describe_task(each)
        | {"id": each.pk, "attempt": each.attempt, "has_lab": each.pk in saved or _is_live(each)}
        | {"outage_minutes": outage_minutes(each.attempt), "hints": each.hints}
        | {"checks_used": each.checks_used}
        for each in tasks
    ]


def _describe_task(row: AttemptTask) -> dict[str, Any]:
    """A held grade doesn't count yet, so showing it would contradict the student's points."""
    if not row.is_held:
        return task_card(row)
    row.status = PENDING
    return task_card(row) | {"status": "held"}


def best_scores(student: Student, assignment: Assignment) -> list[tuple[str, float | None, float]]:
    """Return each task's title, the student's best points, and the points possible. These outlast attempts."""
    submission = student.submissions.filter(assignment=assignment).first()
    if submission is None or submission.is_grading:
        return []
    catalog, scores = content.catalog(assignment.kind, assigned=assignment.items), []
    waiting = waiting_tasks(submission)
    for name in assignment.items:
        most = assignment.weights.get(name, 1)
        title = catalog[name].title if name in catalog else name
        earned = None if name in waiting else best_share(submission, name) * most
        scores.append((title, earned, most))
    return scores


def conduct(student: Student, assignment: Assignment) -> dict[str, Any]:
    """Return the hints, checks and solutions that a student used, and when their exam changed devices."""
    fully_hinted = set()
    if assignment.kind == LESSONS:
        records = student.lesson_records.filter(lesson__in=assignment.items)
        seen = [(each.solution_seen_at, each.lesson) for each in records if each.solution_seen_at]
    else:
        for row in attempt_tasks(student, assignment).filter(hints__gt=0):
            text = row.task.texts[get_language()]
            if row.hints >= len(text.hints.items):
                fully_hinted.add(text.title)
        views = flags.solution_views([student])
        seen = [(at, name) for name in assignment.items for at in views.get((student.pk, name), ())]
    catalog = content.catalog(assignment.kind, assigned=assignment.items)
    work = AssignedAttempt.objects.filter(
        submission__student=student, submission__assignment=assignment
    )
    flagged = flags.load_flags([student], [assignment]).get((student.pk, assignment.pk), ())
    return {
        "hints": flags.count_hints([student], [assignment])[student.pk, assignment.pk],
        "fully_hinted": sorted(fully_hinted),
        "practice": [
            each | {"title": catalog[name].title if name in catalog else name}
            for name in assignment.items
            if (each := _practice(student, assignment, name))
        ],
        "checks": sum(attempt_tasks(student, assignment).values_list("checks_used", flat=True)),
        "solutions": [
            (at, catalog[name].title if name in catalog else name) for at, name in sorted(seen)
        ],
        "is_aided": flags.SAW_SOLUTION in flagged,
        "moves": sorted(datetime.fromtimestamp(at, UTC) for each in work for at in each.moves),
    }


def _practice(student: Student, assignment: Assignment, task: str) -> dict[str, object]:
    """Sum up a student's work on a graded task in Practice and in lessons. It's empty if there was none."""
    if (assignment.kind, assignment.purpose) != (TASKS, FOR_GRADE):
        return {}
    rows = AttemptTask.objects.filter(
        attempt__person__enrollments=student, attempt__assigned=None, name=task
    )
    rows = rows.exclude(opened_at=None, hints=0).defer("variant", "commands")
    records = student.lesson_records.filter(lesson__in=challenge_tasks().get(task, []))
    records = records.exclude(passed_at=None, hints=0)
    if not rows and not records:
        return {}
    solved = [each.requested_at or 0 for each in rows if each.points == each.max_points]
    solved += [each.passed_at.timestamp() for each in records if each.passed_at]
    submission = student.submissions.filter(assignment=assignment).first()
    scores = submission.scores.get(task, []) if submission else []
    best_at = max((at for share, at in scores if share), default=float("inf"))
    return {
        "attempts": len(rows) + len(records),
        "hints": sum(each.hints for each in rows) + sum(each.hints for each in records),
        "was_solved_first": any(at <= best_at for at in solved),
    }


def _saved_work(tasks: QuerySet[AttemptTask]) -> QuerySet[SavedWork]:
    return SavedWork.objects.filter(task__in=tasks, task__cutoff=None).exclude(final=None)


def _is_live(task: AttemptTask) -> bool:
    return not task.attempt.finished_at and task.lab is not None and not task.lab.trouble


def copy_lesson_lab(student: Student, assignment: Assignment, name: str) -> Link | None:
    """Return the link to a new copy of a student's lab in a lesson, or None if they have no lab."""
    runs = _runs(student, assignment).select_related("link__lab")
    lab: Lab | None = next((run.link.lab for run in runs if run.link and run.lesson == name), None)
    return forks.copy_lab(lab) if lab else None


def copy_task_lab(student: Student, assignment: Assignment, task_id: str) -> Link | None:
    """Return the link to a new copy of a task's lab, as it is now or as the student left it."""
    tasks = attempt_tasks(student, assignment)
    task = next((each for each in tasks.defer("variant") if str(each.pk) == task_id), None)
    if task is None:
        return None
    if task.lab and _is_live(task):
        return forks.copy_lab(task.lab)
    work = _saved_work(tasks).filter(task=task).first()
    if work is None or (snapshot := work.final_snapshot) is None:
        return None
    with transaction.atomic():
        return lifecycle.create_links(task_labs.create_lab(snapshot, work.final_at))
