"""Keeps each student's LessonRecords up to date.

lesson_rules.py says what counts. Credit only accumulates, so going back or starting over never loses any.
"""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from django.apps import AppConfig
from django.db.migrations import Migration
from django.db.models.signals import post_migrate, post_save
from django.dispatch import receiver
from django.forms import model_to_dict

from clusterlab.classroom.members import student_work
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.courses.grades import lesson_rules, milestones
from clusterlab.courses.insights import first_tries
from clusterlab.courses.models import LessonRecord, Student
from clusterlab.courses.roster.sign_in import signed_in
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import progress, task_outcomes
from clusterlab.lessons.runs.actions import UNSURE
from clusterlab.lessons.runs.task_outcomes import SOLVED


@receiver(post_save, sender=Run)
def record_run(instance: Run, raw: bool = False, **_: Any) -> None:
    """Update the records of a run's learner. A learner who isn't in a course costs one query."""
    lesson = None if raw else all_lessons().get(instance.lesson)
    if lesson is not None:
        students = Student.enrolled.filter(person=instance.person_id).order_by()
        for student_id in students.values_list("pk", flat=True):
            _update_record(student_id, instance, lesson)


@receiver(signed_in)
def record_earlier_work(student: Student, **_: Any) -> None:
    """Record the lessons that a student took before signing in. Only their work as a student earns credit.

    Signing in may have merged two people, so the student's other courses get the records too.
    """
    lessons, enrollments = all_lessons(), list(Student.enrolled.filter(person=student.person_id))
    for run in Run.objects.filter(person=student.person_id, lesson__in=list(lessons)):
        for each in enrollments:
            _update_record(each.pk, run, lessons[run.lesson])


@receiver(post_migrate)
def record_shortened_lessons(
    sender: AppConfig, plan: Sequence[tuple[Migration, bool]] = (), **_: Any
) -> None:
    """After the upgrade that adds challenges, credit the students who only lacked goals that have been cut."""
    applied = {(each.app_label, each.name) for each, is_undone in plan if not is_undone}
    if sender.label != "courses" or ("courses", "0003_challenges") not in applied:
        return
    records = LessonRecord.objects.filter(is_finished=True, completed_at=None)
    for person, lesson in records.values_list("student__person", "lesson"):
        for run in Run.objects.filter(person=person, lesson=lesson):
            record_run(run)


def _update_record(student_id: int, run: Run, lesson: Lesson) -> None:
    record, _ = LessonRecord.objects.get_or_create(student_id=student_id, lesson=lesson.name)
    before = model_to_dict(record)
    edition = progress.edition_of(run, lesson)
    solved = {id: outcome for id, outcome in record.tasks.items() if outcome == SOLVED}
    steps = [*lesson.structure.steps, *edition.structure.steps]
    unsolved = [step for step in steps if step.id not in solved]
    # A run keeps its outcomes when it changes editions, so they may name steps that neither edition has.
    recorded = {id: each[0] for id, each in run.task_outcomes.items() if not id.startswith("/")}
    record.tasks = record.tasks | recorded | student_work.best_outcomes(run, unsolved) | solved
    record.milestones = milestones.reached(record, run)
    record.is_finished = record.is_finished or run.done_at is not None
    record.wrong_answers = _wrong_answers(run, edition) | record.wrong_answers
    record.commands = list(dict.fromkeys([*record.commands, *run.commands]))[-limits.COMMANDS_MAX :]
    if record.passed_at is None:
        record.hints = max(record.hints, run.challenge.get("hints", 0))
        first_tries.record_challenge(record, run)
    if record.solution_seen_at is None and (
        reveal := run.task_outcomes.get(task_outcomes.REVEALED)
    ):
        record.solution_seen_at = datetime.fromtimestamp(reveal[1], UTC)
    if record.passed_at is None and (passed_at := task_outcomes.passed_at(run)):
        record.passed_at = datetime.fromtimestamp(passed_at, UTC)
    if record.completed_at is None:
        times = record.passed_at, _completion_time(record, run, lesson)
        record.completed_at = min(filter(None, times), default=None)
    if model_to_dict(record) != before:
        record.save()


def _wrong_answers(run: Run, lesson: Lesson) -> dict[str, str]:
    return {
        step.id: answer["choice"]
        for step in lesson.structure.steps
        if step.predict and (answer := run.answers.get(f"{step.id}/predict"))
        if answer["choice"] not in (step.predict.right, UNSURE)
    }


def _completion_time(record: LessonRecord, run: Run, lesson: Lesson) -> datetime | None:
    """Return when the learner had both reached the end and solved their last graded step, if they have."""
    if not record.is_finished:
        return None
    steps = lesson_rules.graded_steps(lesson, progress.edition_of(run, lesson))
    if steps is None:
        return None
    ids = {step.id for step in steps.values()}
    if any(record.tasks.get(id) != SOLVED for id in ids):
        return None
    solved = [
        at for id, (outcome, at) in run.task_outcomes.items() if id in ids and outcome == SOLVED
    ]
    times = [datetime.fromtimestamp(at, UTC) for at in solved]
    completed_at: datetime = max([*times, run.done_at or run.changed_at])
    return completed_at
