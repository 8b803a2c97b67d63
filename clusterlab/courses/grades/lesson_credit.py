"""Keeps each student's LessonRecords up to date.

A lesson is complete when the student has reached its end and solved every task themselves. Credit only
accumulates, so going back or starting over never loses any.
"""

from datetime import UTC, datetime
from typing import Any

from django.db.models.signals import post_save
from django.dispatch import receiver
from django.forms import model_to_dict

from clusterlab.classroom.members import student_work
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.courses.models import LessonRecord, Student
from clusterlab.courses.roster.sign_in import signed_in
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.actions import UNSURE
from clusterlab.lessons.runs.task_outcomes import SOLVED


def remaining_steps(record: LessonRecord | None, lesson: Lesson) -> list[int]:
    """Return the numbers of the steps that a student still has to solve themselves."""
    if record is not None and record.completed_at is not None:
        return []
    outcomes = record.tasks if record else {}
    return [
        number
        for number, step in enumerate(lesson.structure.steps, 1)
        if step.do and step.do.goal and outcomes.get(step.id) != SOLVED
    ]


@receiver(post_save, sender=Run)
def record_run(instance: Run, raw: bool = False, **_: Any) -> None:
    """Update the records of a run's learner. A learner who isn't in a course costs one query."""
    lesson = None if raw else all_lessons().get(instance.lesson)
    if lesson is not None:
        students = Student.objects.filter(person=instance.person_id).order_by()
        for student_id in students.values_list("pk", flat=True):
            _update_record(student_id, instance, lesson)


@receiver(signed_in)
def record_earlier_work(student: Student, **_: Any) -> None:
    """Give a student who has just signed in credit for the lessons that they took before.

    Signing in may have merged two people, so the student's other courses get the credit too.
    """
    lessons, enrollments = all_lessons(), list(Student.objects.filter(person=student.person_id))
    for run in Run.objects.filter(person=student.person_id, lesson__in=list(lessons)):
        for each in enrollments:
            _update_record(each.pk, run, lessons[run.lesson])


def _update_record(student_id: int, run: Run, lesson: Lesson) -> None:
    record, _ = LessonRecord.objects.get_or_create(student_id=student_id, lesson=lesson.name)
    before = model_to_dict(record)
    unsolved = [step for step in lesson.structure.steps if record.tasks.get(step.id) != SOLVED]
    record.tasks = record.tasks | student_work.best_outcomes(run, unsolved)
    record.is_finished = record.is_finished or run.done_at is not None
    record.wrong_answers = _wrong_answers(run, lesson) | record.wrong_answers
    record.commands = list(dict.fromkeys([*record.commands, *run.commands]))[-limits.COMMANDS_MAX :]
    if record.completed_at is None and record.is_finished and not remaining_steps(record, lesson):
        record.completed_at = _completion_time(run)
    if model_to_dict(record) != before:
        record.save()


def _wrong_answers(run: Run, lesson: Lesson) -> dict[str, str]:
    return {
        step.id: answer["choice"]
        for step in lesson.structure.steps
        if step.predict and (answer := run.answers.get(f"{step.id}/predict"))
        if answer["choice"] not in (step.predict.right, UNSURE)
    }


def _completion_time(run: Run) -> datetime:
    """Return when the learner reached the end or solved their last task, whichever came later."""
    solved = [at for outcome, at in run.task_outcomes.values() if outcome == SOLVED]
    times = [datetime.fromtimestamp(at, UTC) for at in solved]
    completed_at: datetime = max([*times, run.done_at or run.changed_at])
    return completed_at
