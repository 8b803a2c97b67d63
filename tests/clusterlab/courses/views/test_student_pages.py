"""What a student sees on the home page and on their course's pages."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.classroom.models import Classroom
from clusterlab.courses import dates
from clusterlab.courses.assignments import content
from clusterlab.courses.models import EXAM, LESSONS, Adjustment, LessonRecord, Meeting
from tests.support.server.courses import assign, enroll, new_course

pytestmark = pytest.mark.django_db


def test_the_home_page_lists_what_is_due_by_the_students_own_dates(clock) -> None:
    course = new_course()
    student, client = enroll(course)
    extended = assign(course, title="Extended", due_in_days=1)
    Adjustment.objects.create(
        student=student, assignment=extended, due_at=dates.now() + timedelta(9)
    )
    assign(course, title="Sooner", due_in_days=2)
    assign(course, title="Behind", due_in_days=-1)
    assign(course, title="Shut", due_in_days=-1, accepts_late=False)
    assign(course, title="Unopened", opens_at=dates.now() + timedelta(1))
    page = client.get("/").text
    assert (
        page.index("Behind") < page.index("Overdue") < page.index("Sooner") < page.index("Extended")
    )
    assert "Shut" not in page
    assert "Unopened" not in page
    assert "due-work" not in Client().get("/").text


def test_overdue_work_does_not_hide_what_is_due_next(clock) -> None:
    course = new_course()
    for _ in range(8):
        assign(course, due_in_days=-1)
    assign(course, title="Tomorrow", due_in_days=1)
    page = enroll(course)[1].get("/").text
    assert "Tomorrow" in page
    assert "4 more to do" in page


def test_an_open_class_is_offered_until_it_ends() -> None:
    course = new_course()
    _, client = enroll(course)
    Meeting.objects.create(
        course=course,
        room=Classroom.objects.create(code="ABC234", owner=User.objects.create_user("instructor")),
        title="Pods",
    )
    assert "/join/ABC234" in client.get("/").text
    Classroom.objects.update(code=None)
    assert "Join the class" not in client.get("/").text


def test_the_course_page_shows_only_the_students_own_grades(clock) -> None:
    course = new_course()
    (student, client), (_, classmate) = enroll(course), enroll(course, "Student 02")
    Adjustment.objects.create(
        student=student, assignment=assign(course), points=7.5, note="<b>Oral"
    )
    upcoming = assign(course, title="Final", opens_at=dates.now() + timedelta(1))
    page, other = (each.get(f"/courses/{course.id}").text for each in (client, classmate))
    for text in ("7.5 / 10", "75%", "&lt;b&gt;Oral", student.secret):
        assert text in page
        assert text not in other
    assert "Final" in page
    assert (
        client.get(f"/courses/{course.id}/assignments/{upcoming.pk}").url == f"/courses/{course.id}"
    )


def test_an_exam_hides_its_tasks(clock) -> None:
    course = new_course()
    exam = assign(course, EXAM, minutes=30)
    page = enroll(course)[1].get(f"/courses/{course.id}/assignments/{exam.pk}").text
    assert "Start the exam" in page
    assert "fix-a-service" not in page
    assert content.catalog(EXAM)["fix-a-service"].title not in page


def test_a_lesson_finished_with_help_names_the_steps_to_solve(clock) -> None:
    course, name = new_course(), next(iter(content.catalog(LESSONS)))
    student, client = enroll(course)
    lessons = assign(course, LESSONS, (name, "deleted-lesson"))
    LessonRecord.objects.create(student=student, lesson=name, is_finished=True)
    page = client.get(f"/courses/{course.id}/assignments/{lessons.pk}").text
    assert "solve these steps yourself" in page
    assert f'action="/lesson/{name}/start"' in page and "Start over to redo step" in page
    assert "no longer available" in page
