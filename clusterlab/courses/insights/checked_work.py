"""Loads the grades that Insights counts: each student's first one, and the latest one of each attempt."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

import msgspec
from django.db.models import F, Q, TextField
from django.db.models.functions import Cast
from django.utils.translation import get_language

from clusterlab.authoring.registry import sample_tasks
from clusterlab.content.alerts.as_task import sample_alerts
from clusterlab.content.challenges.loader import SAMPLE_SEED, load_challenge
from clusterlab.content.lessons.registry import all_lessons, find_edition
from clusterlab.content.problems import InvalidContent
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.schema import Task
from clusterlab.courses.insights.first_tries import IS_UNTOUCHED_ALERT
from clusterlab.courses.models import LESSONS, Assignment, FirstTry, LessonRecord, Submission
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.challenge import Attempt
from clusterlab.practice.models import GRADED, IS_ALERT, PRACTICE, AttemptTask, SavedWork
from clusterlab.runtime.labs import forks
from simulation.scenarios.runner import Snapshot

HAS_CLUSTER = Q(cluster__isnull=False)
_read_grade, _read_attempt = (
    msgspec.json.Decoder(Grade).decode,
    msgspec.json.Decoder(Attempt).decode,
)


class Work(NamedTuple):
    """One grade. Its variant and its cluster are large, so they're only loaded for an example."""

    student: int
    grade: Grade
    variant: int
    """The argument for its exercise's `load_variant`."""
    load_cluster: Callable[[], Snapshot | None] | None


@dataclass
class Exercise:
    """A task or a lesson's challenge in one assignment, and the class's work on it."""

    assignment: Assignment
    name: str
    title: str
    sample: Task
    load_variant: Callable[[int], Task]
    work: list[Work] = field(default_factory=list)
    tried: set[int] = field(default_factory=set)
    solved: set[int] = field(default_factory=set)
    failed_checks: dict[int, list[str]] = field(default_factory=dict)
    """By student, the checks that failed in a first try whose grade wasn't kept."""


def load_exercises(assignments: Sequence[Assignment]) -> list[Exercise]:
    """Return the exercises of some of a course's assignments."""
    lessons = [each for each in assignments if each.kind == LESSONS]
    tasks = [each for each in assignments if each.kind != LESSONS]
    return [*(_load_tasks(tasks) if tasks else ()), *(_load_challenges(lessons) if lessons else ())]


def _load_tasks(assignments: list[Assignment]) -> list[Exercise]:
    private = sample_tasks(name for each in assignments for name in each.items)
    samples = all_tasks() | sample_alerts() | {each.name: each for each in private}
    language = get_language()
    found = {
        (each.pk, name): Exercise(each, name, task.texts[language].title, task, _stored_variant)
        for each in assignments
        for name in each.items
        if (task := samples.get(name))
    }
    submissions = Submission.objects.filter(assignment__in=assignments, student__dropped_at=None)
    cells = {}
    for pk, assignment, student, failed, scores in submissions.values_list(
        "pk", "assignment", "student", "failed_checks", "scores"
    ):
        for name, checks in failed.items():
            if exercise := found.get((assignment, name)):
                cells[pk, name] = exercise, student
                exercise.tried.add(student)
                exercise.failed_checks[student] = checks
                if any(share >= 1 for share, _ in scores.get(name, ())):
                    exercise.solved.add(student)
    rows = AttemptTask.objects.filter(
        Q(attempt__mode=PRACTICE) | Q(attempt__finished_at__isnull=False),
        attempt__assigned__submission__in=submissions,
    )
    rows = rows.exclude(pk__in=rows.filter(IS_UNTOUCHED_ALERT)).order_by("pk")
    key = ("attempt__assigned__submission", "name", "pk")
    latest = rows.filter(
        Q(graded_seq__gt=0) | IS_ALERT, status=GRADED, is_held=False, points__lt=F("max_points")
    )
    # A regrade means that the first grade came from faulty checks.
    first = rows.filter(is_regraded=False, first_try__isnull=False)
    for load, graded in (
        (
            _final_cluster,
            latest.values_list(*key, _as_text("result"), Q(work__final__isnull=False)),
        ),
        (
            _first_cluster,
            first.values_list(
                *key, _as_text("first_try__result"), Q(first_try__cluster__isnull=False)
            ),
        ),
    ):
        for submission, name, pk, result, has_cluster in graded:
            if (submission, name) in cells:
                exercise, student = cells[submission, name]
                cluster = partial(load, task=pk) if has_cluster else None
                exercise.work.append(Work(student, _read_grade(result), pk, cluster))
                exercise.failed_checks.pop(student, None)
    for regraded in cells.keys() & set(rows.filter(is_regraded=True).values_list(*key[:2])):
        exercise, student = cells[regraded]
        exercise.failed_checks.pop(student, None)
    return list(found.values())


def _load_challenges(assignments: list[Assignment]) -> Iterator[Exercise]:
    course, lessons = assignments[0].course, all_lessons()
    # A student takes a lesson once, even if it's assigned twice.
    assigned = {name: each for each in assignments for name in each.items if name in lessons}
    records = LessonRecord.objects.filter(
        student__in=course.students.all(), lesson__in=list(assigned)
    )
    passed = set(records.exclude(passed_at=None).values_list("lesson", "student"))
    work: dict[tuple[str, int], list[Work]] = defaultdict(list)
    first = FirstTry.objects.filter(record__in=records).order_by("pk")
    for pk, name, student, edition, seed, result, has_cluster in first.values_list(
        "pk",
        "record__lesson",
        "record__student",
        "edition",
        "seed",
        _as_text("result"),
        HAS_CLUSTER,
    ):
        cluster = partial(_first_cluster, pk=pk) if has_cluster else None
        work[name, edition].append(Work(student, _read_grade(result), seed, cluster))
    runs = Run.objects.filter(
        person__enrollments__in=course.students.all(), lesson__in=list(assigned)
    )
    for name, student, edition, stored in runs.values_list(
        "lesson", "person__enrollments", "edition", _as_text("challenge")
    ):
        attempt = _read_attempt(stored)
        is_untouched = attempt.is_unchanged and not attempt.is_retest
        if attempt.grade and not is_untouched:
            pinned = partial(_pinned_cluster, *attempt.tested)
            work[name, edition].append(Work(student, attempt.grade, attempt.seed, pinned))
    for (name, edition), graded in work.items():
        lesson = find_edition(lessons[name], edition)
        if lesson.structure.challenge_step is None:
            continue
        title, load = lesson.words[get_language()].title, partial(load_challenge, lesson)
        tried = {each.student for each in graded}
        solved = {each for each in tried if (name, each) in passed}
        with suppress(InvalidContent):
            yield Exercise(
                assigned[name],
                f"{name}/{edition}",
                title,
                load(SAMPLE_SEED),
                load,
                graded,
                tried,
                solved,
            )


def _as_text(column: str) -> Cast:
    """Select JSON without parsing it. A term has thousands of grades, which msgspec reads much faster."""
    return Cast(column, TextField())


def _stored_variant(pk: int) -> Task:
    task: Task = AttemptTask.objects.only("variant").get(pk=pk).task
    return task


def _final_cluster(**lookup: int) -> Snapshot | None:
    return _decode(SavedWork.objects.filter(**lookup).values_list("final", flat=True).first())


def _first_cluster(**lookup: int) -> Snapshot | None:
    return _decode(FirstTry.objects.filter(**lookup).values_list("cluster", flat=True).first())


def _decode(stored: bytes | None) -> Snapshot | None:
    return msgspec.msgpack.decode(stored, type=Snapshot) if stored else None


def _pinned_cluster(lab: str, pin: str) -> Snapshot | None:
    try:
        return forks.load_pin(lab, pin)
    except forks.PinMissing:
        return None
