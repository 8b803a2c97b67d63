"""A student's data: downloading it, deleting it, and keeping it out of the usual cleanup."""

from datetime import timedelta

import pytest
from django.apps import apps
from django.utils import timezone

from clusterlab.accounts import visitors
from clusterlab.accounts.models import OwnedLab, Person
from clusterlab.accounts.retention import delete_stale_persons
from clusterlab.classroom.models import Classroom, Question
from clusterlab.courses import change_log, dates
from clusterlab.courses.lifecycle import removal
from clusterlab.courses.models import AssignedAttempt, Meeting, Student
from clusterlab.lessons.models import Run
from clusterlab.practice.models import EXAM, Attempt
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.retention import delete_stale_labs
from tests.support.server.assignments import new_attempt
from tests.support.server.classroom import DEMO
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.week import win_day

pytestmark = pytest.mark.django_db


@pytest.fixture
def course():
    course = new_course()
    staff_client(course)
    assign(course)
    room = Classroom.objects.create(owner=course.staff.get().user, sheet=DEMO)
    Question.objects.create(room=room, key="own-1", words={})
    Meeting.objects.create(course=course, room=room, title="Week 1")
    return course


def busy_student(course, mark):
    """Enroll a student who has a mark in every kind of data that a course stores."""
    student, browser = enroll(course, f"Student {mark}", f"id-{mark}")
    assignment, meeting = course.assignments.get(), course.meetings.get()
    student.adjustments.create(assignment=assignment, points=7, note=f"note {mark}")
    change_log.record(course.staff.get(), change_log.OVERRIDE, student=student, note=f"log {mark}")
    student.lesson_records.create(lesson="a", commands=[f"lesson {mark}"])
    submission = student.submissions.create(assignment=assignment)
    attempt = new_attempt(student.person, f"task {mark}")
    AssignedAttempt.objects.create(attempt=attempt, submission=submission)
    room = meeting.room
    member = room.members.create(person=student.person, name=student.name, asks=f"asks {mark}")
    member.votes.create(question=room.questions.get(), round=1, choice="a")
    room.returns.create(
        person=Person.new()[0], name=student.name, match=member, number=1, expires_at=0
    )
    student.attendance.get_or_create(meeting=meeting)
    return student, browser


def tables_with(text):
    return {each.__name__ for each in apps.get_models() if text in str([*each.objects.values()])}


def row_counts():
    """Count the rows of every table but Person: a student stays a visitor after their removal."""
    return {each: each.objects.count() for each in apps.get_models() if each is not Person}


def test_the_download_has_all_of_a_students_data_and_nobody_elses(course):
    student, browser = busy_student(course, "#01")
    busy_student(course, "#02")
    student.person.runs.create(lesson="a-node-dies", commands=["kubectl get pods"])
    student.person.review_items.create(lesson="a-node-dies", step="plug", answered_at=dates.now())
    assign(course, title="Not open yet", opens_at=dates.now() + timedelta(days=1))

    response = browser.get(f"/courses/{course.id}/data")

    for kind in ("Student", "note", "log", "lesson", "task", "asks"):
        assert f"{kind} #01" in response.text
    assert "#02" not in response.text
    assert student.secret not in response.text
    data = response.json()
    assert [(each["title"], each["points"]) for each in data["grades"]] == [("Homework", 7)]
    assert data["notes"][0]["commands"] == ["kubectl get pods"]
    assert [each["step"] for each in data["reviews"]] == ["plug"]
    assert len(data["attendance"]) == len(data["votes"]) == 1


def test_homework_leaves_the_week_open_and_the_download_has_its_shop(course):
    _, browser = busy_student(course, "#01")
    shop = win_day(browser, "saturday")

    data = browser.get(f"/courses/{course.id}/data").json()

    assert browser.get("/week").status_code == 200
    assert [(each["day"], each["won_shop"]) for each in data["week"]] == [("week-saturday", shop)]


def test_the_download_leaves_out_a_running_exam(course):
    _, browser = busy_student(course, "#01")
    Attempt.objects.update(mode=EXAM)

    assert browser.get(f"/courses/{course.id}/data").json()["attempts"] == []


def test_removing_a_student_leaves_nothing_in_any_table(course):
    busy_student(course, "#02")
    before = row_counts()
    student, _ = busy_student(course, "#01")
    assert len(tables_with("#01")) >= 7

    removal.remove_student(student)

    assert tables_with("#01") == set()
    assert row_counts() == before


def test_deleting_a_course_keeps_only_what_students_did_elsewhere(course):
    student, _ = busy_student(course, "#01")
    own = new_attempt(student.person, "my own")
    elsewhere = new_course().students.create(name="Student 01", person=student.person)
    course.students.create(name="Never signed in")

    removal.delete_course(course)

    assert tables_with("#01") == set()
    assert not Classroom.objects.exists()
    assert (Student.objects.get(), Attempt.objects.get()) == (elsewhere, own)
    assert Lab.objects.get() == own.tasks.get().lab


def test_a_student_cannot_delete_their_coursework(course):
    student, browser = busy_student(course, "#01")
    Run.objects.create(person=student.person, lesson="a")
    before = row_counts()
    new_attempt(student.person, "my own")
    visitors.record_owner(student.person, open_lab())
    assert "Delete and sign out" in browser.get("/learned").text

    browser.post("/course/forget")

    changed = {each.__name__ for each, count in row_counts().items() if count != before[each]}
    assert changed == {"SignIn"}


def test_cleanup_keeps_students_and_their_current_lesson_labs(course, settings):
    settings.LABS_KEPT_DAYS = 30
    student, _ = enroll(course)
    idle, _ = enroll(course, "Student 02")
    for person in (student.person, Person.new()[0]):
        earlier, current = open_lab(), open_lab()
        OwnedLab.objects.create(person=person, link=earlier, lesson="a")
        Run.objects.create(person=person, lesson="a", link=current)
    later = timezone.now() + timedelta(days=400)

    delete_stale_labs(later.date())
    delete_stale_persons(later)

    assert set(Person.objects.all()) == {student.person, idle.person}
    assert Lab.objects.get() == student.person.runs.get().link.lab
