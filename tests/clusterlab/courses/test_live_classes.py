"""A course's live classes: opening them, joining them, and attendance."""

import csv
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.accounts.models import Person
from clusterlab.classroom import limits, retention
from clusterlab.classroom.members import transfer
from clusterlab.classroom.models import Classroom, Member, ReturnRequest
from clusterlab.classroom.permissions import STAFF
from clusterlab.classroom.screens.snapshots import take_snapshot
from clusterlab.courses.models import ASSISTANT, Attendance, Change, Meeting, Staff, Student
from clusterlab.lessons.models import Run
from clusterlab.runtime.models import Lab
from tests.support.server.classroom import Hall
from tests.support.server.courses import enroll, new_course, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def course():
    return new_course()


@pytest.fixture
def instructor(course):
    return staff_client(course)


def open_class(course, instructor, names="real"):
    form = {"what": "lesson:a-node-dies", "course": course.id, "names": names}
    assert instructor.post("/teach", form).status_code == 302
    return Classroom.objects.first()


def attended():
    return sorted(Attendance.objects.values_list("student__name", flat=True))


def test_only_a_courses_instructors_open_its_classes(course, instructor):
    form = {"what": "lesson:a-node-dies", "course": course.id}
    for other in (staff_client(course, ASSISTANT), staff_client(new_course("Other"))):
        assert other.get(f"/teach?course={course.id}").status_code == 404
        assert other.post("/teach", form).status_code == 404
    assert f"/teach?course={course.id}" in instructor.get("/teach").text
    page = instructor.get(f"/teach?course={course.id}").text
    assert "This class is for Cloud Computing and records attendance." in page
    assert f'form="open" name="course" value="{course.id}"' in page

    assert instructor.post("/teach/rehearse", form).status_code == 302
    assert not Meeting.objects.exists()
    room = open_class(course, instructor)

    assert course.meetings.get().room == room
    for path in ("console", "results"):
        assert f"{course.url}/classes" in instructor.get(f"/class/{room.id}/{path}").text


def test_students_join_under_their_roster_names(course, instructor):
    room, name = open_class(course, instructor), "가" * 50
    for _ in range(2):
        _, browser = enroll(course, name)
        for _ in range(2):
            assert browser.get(f"/join/{room.code}").url == f"/class/{room.id}"

    assert [each.name for each in room.members.order_by("pk")] == ["가" * 40, "가" * 36 + " (2)"]
    assert attended() == [name, name]


def test_attendance_needs_the_projected_code_in_a_new_course(instructor):
    form = {"title": "New", "time_zone": "UTC", "needs_class_code": "on"}
    assert 'name="needs_class_code"' in instructor.get("/teach/courses").text
    instructor.post("/teach/courses", form)
    course = Staff.objects.get(course__title="New").course
    room, (_, browser) = open_class(course, instructor), enroll(course)

    def shows_code(browser):
        return any(
            f"/join/{room.code}" in browser.get(path).text
            for path in ("/", f"/courses/{course.id}")
        )

    assert not shows_code(browser)
    browser.get(f"/class/{room.id}", follow=True)
    assert attended() == []
    browser.post("/join", {"code": room.code}, follow=True)
    assert attended() == ["Student 01"] and shows_code(browser)

    instructor.post(f"{course.url}/classes/code")
    assert shows_code(enroll(course, "Student 02")[1])


def test_nicknames_hide_roster_names_and_a_locked_class_counts_nobody(course, instructor):
    room = open_class(course, instructor, names="made-up")
    enroll(course)[1].get(f"/join/{room.code}")
    Classroom.objects.update(locked=True)

    assert enroll(course, "Student 02")[1].get(f"/join/{room.code}").status_code == 403
    assert "Student" not in room.members.get().name
    assert attended() == ["Student 01"]


def test_only_staff_see_the_roster_names_behind_nicknames(course, instructor):
    assert 'name="names"' in instructor.get("/teach").text
    assert 'name="names"' not in instructor.get(f"/teach?course={course.id}").text
    room = open_class(course, instructor, names="")
    for name in ("Ana Kim", "Bo Lee", "Bo Lee"):
        enroll(course, name)[1].get(f"/join/{room.code}")
    Client().post(f"/join/{room.code}", {"name": "Guest"})
    ana, one, other, _ = room.members.order_by("pk")
    Classroom.objects.update(lead=ana)

    snapshot = take_snapshot(room.id, has_wall=True)

    names = {"Ana Kim", f"Bo Lee ({one.name})", f"Bo Lee ({other.name})", "Guest"}
    assert {row["name"] for row in snapshot.rows.values()} == names
    for role, state in snapshot.states.items():
        assert ("Ana Kim" in str(state)) == (role in STAFF)
    assert "Ana Kim" not in str(snapshot.yous)
    assert "Ana Kim" not in instructor.get(f"/class/{room.id}/projector?k={room.secret}").text
    for path in ("results", "results.csv"):
        assert "Ana Kim" in instructor.get(f"/class/{room.id}/{path}").text


def test_a_student_keeps_their_roster_name_in_another_browser(course, instructor):
    room, (student, browser) = open_class(course, instructor, names=""), enroll(course)
    browser.get(f"/join/{room.code}")
    person = Person.new()[0]
    moved = transfer.transfer_member(room, "a-node-dies", Member.objects.get(), person)
    approval = {"status": ReturnRequest.APPROVED, "number": 1, "expires_at": 0}
    room.returns.create(person=person, previous=student.person, match=moved, **approval)

    assert student.name in instructor.get(f"/class/{room.id}/results.csv").text


@pytest.mark.parametrize("keeps_progress", [True, False])
def test_a_guest_is_counted_only_after_signing_in(course, instructor, keeps_progress):
    room, guest = open_class(course, instructor), Client()
    student = Student.objects.create(course=course, name="Student 01")
    assert "open your personal sign-in link" in guest.get(f"/join/{room.code}").text
    guest.post(f"/join/{room.code}", {"name": "Student 01"})
    enroll(new_course("Other"), "Student 02")[1].post(f"/join/{room.code}", {"name": "Student 02"})
    assert (room.members.count(), attended()) == (2, [])

    guest.post(f"/signin/{student.secret}", {"keep_progress": "on"} if keeps_progress else {})

    assert attended() == ["Student 01"]
    assert guest.get(f"/class/{room.id}", follow=True).status_code == 200
    assert room.members.count() == (2 if keeps_progress else 3)


def test_a_returning_learner_does_not_get_a_students_lesson(course, instructor):
    room = open_class(course, instructor)
    student, browser = enroll(course)
    browser.get(f"/join/{room.code}")
    browser.post("/lesson/a-node-dies/start")
    Run.objects.update(frozen=True, until="plug/do")

    transfer.transfer_member(room, "a-node-dies", Member.objects.get(), Person.new()[0])

    run = Run.objects.get()
    assert (run.person, run.link.owned.person) == (student.person, student.person)
    assert (run.frozen, run.until) == (False, "")


def test_an_instructor_who_leaves_the_staff_loses_the_class_they_opened(course, instructor):
    room, colleague = open_class(course, instructor), staff_client(course)

    Staff.objects.filter(user=room.owner).delete()

    for path in ("console", "results", f"projector?k={room.secret}"):
        assert instructor.get(f"/class/{room.id}/{path}").status_code == 404
        assert colleague.get(f"/class/{room.id}/{path}").status_code == 200
    assert room.code not in instructor.get("/teach").text
    assert room.code in colleague.get("/teach").text


def test_renaming_a_class_renames_its_meeting(course):
    hall = Hall()
    Staff.objects.create(course=course, user=hall.user)
    Meeting.objects.create(course=course, room=hall.room, title="Class")

    hall.do("rename", title="Week 1")
    assert Meeting.objects.get().title == "Week 1"
    hall.browser.post(f"/class/{hall.id}/rename", {"title": "Week 2"})
    assert Meeting.objects.get().title == "Week 2"


def test_a_courses_class_keeps_its_results(course, instructor, monkeypatch):
    room = open_class(course, instructor)
    enroll(course)[1].get(f"/join/{room.code}")
    enroll(course, "Student 02")
    assert f"/class/{room.id}/console" in instructor.get(f"{course.url}/classes").text
    Classroom.objects.update(ended_at=timezone.now() - timedelta(days=400))

    retention.forget_classes()
    Lab.objects.all().delete()

    page = instructor.get(f"{course.url}/classes").text
    assert "1 of 2 attended" in page and f"/class/{room.id}/results" in page
    assert "as long as the course" in instructor.get(f"/class/{room.id}/results").text
    assert "Student 01" in instructor.get(f"/class/{room.id}/results.csv").text
    monkeypatch.setattr(limits, "CLASSES_MAX", 1)
    open_class(course, instructor)
    assert course.meetings.count() == 2


def test_a_class_only_counts_once_a_student_joined_or_is_marked_present(course, instructor):
    course.category_weights = {"attendance": 100}
    course.save()
    (student, browser), (other, classmate) = enroll(course), enroll(course, "Student 02")
    course.meetings.create(title="Week 1").attendance.create(student=student)
    room = open_class(course, instructor)
    url = f"{course.url}/classes/{room.meeting.pk}"

    def standing():
        page = browser.get(f"/courses/{course.id}").context
        return page["total"], page["classes"], len(instructor.get(course.url).context["columns"])

    Client().post(f"/join/{room.code}", {"name": "Guest"})
    assert room.members.count() == 1 and standing() == (100, 1, 1)
    assert instructor.get(f"{course.url}/classes").text.count("Doesn’t count") == 1
    assert room.meeting.title in instructor.get(f"{course.url}/grades.csv").text
    instructor.post(f"{url}/present/{other.pk}")
    assert standing() == (50, 2, 2)
    instructor.post(f"{url}/absent/{other.pk}")
    assert standing() == (100, 1, 1)
    classmate.post(f"/join/{room.code}")
    instructor.post(f"{url}/absent/{other.pk}")
    assert standing() == (50, 2, 2)


def test_instructors_correct_attendance_and_delete_meetings(course, instructor):
    open_class(course, instructor)
    student, assistant = enroll(course)[0], staff_client(course, ASSISTANT)
    outsider = enroll(new_course("Other"))[0]
    url = f"{course.url}/classes/{Meeting.objects.get().pk}"
    assert "Mark present" in instructor.get(url).text
    page = assistant.get(url).text
    assert "Absent" in page and "Mark present" not in page and "Delete" not in page
    for path in (f"present/{student.pk}", f"absent/{student.pk}", "delete"):
        assert assistant.post(f"{url}/{path}").status_code == 403
    for id in (outsider.pk, 10**30):
        assert instructor.post(f"{url}/present/{id}").status_code == 404

    for state, names in (("present", ["Student 01"]), ("absent", [])):
        for _ in range(2):
            instructor.post(f"{url}/{state}/{student.pk}")
        assert attended() == names
    assert [each.after for each in Change.objects.filter(student=student)] == [False, True]

    instructor.post(f"{url}/delete")
    assert not Meeting.objects.exists() and not Classroom.objects.exists()


def test_an_instructor_who_becomes_an_assistant_loses_the_projector(course, instructor):
    room, member = open_class(course, instructor), Staff.objects.get()

    staff_client(course).post(f"{course.url}/staff/{member.pk}/role", {"role": "assistant"})

    assert instructor.get(f"/class/{room.id}/projector?k={room.secret}").status_code == 404


def test_excel_does_not_read_a_seat_as_a_date(course, instructor):
    room = open_class(course, instructor)
    cells = {"3-1": '="3-1"', "3:1": '="3:1"', "07": '="07"', "12": "12", "=1+1": "'=1+1"}
    for number, seat in enumerate(cells):
        Client().post(f"/join/{room.code}", {"name": f"Student {number}", "seat": seat})

    rows = csv.DictReader(instructor.get(f"/class/{room.id}/results.csv").text.splitlines())

    assert {row["seat"] for row in rows} == set(cells.values())
