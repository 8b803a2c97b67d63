"""Dropping a student, and deleting an assignment or a course, can be undone."""

import pytest
from django.test import Client

from clusterlab.courses import limits
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.lifecycle.retention import forget_courses
from clusterlab.courses.models import EXAM, Adjustment, Course
from clusterlab.practice.models import Attempt
from tests.support.server.courses import REMOVALS, assign, enroll, new_course, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
DAY_S = 86_400


class Scene:
    def __init__(self, **fields):
        self.course = new_course()
        self.instructor, self.work = staff_client(self.course), assign(self.course, **fields)
        self.student, self.browser = enroll(self.course, school_id="001")
        self.attempt = assigned_work.start(self.student, self.work, self.work.items[0])
        Adjustment.objects.create(student=self.student, assignment=self.work, points=7.25)

    def post(self, path, **data):
        url = f"{self.course.url}/{path.format(student=self.student.pk, work=self.work.pk)}"
        return self.instructor.post(url, {"confirmation": self.course.title, **data}, follow=True)

    def visible(self):
        paths = ("", "/grades.csv", "/grades.csv?format=moodle", "/grades.csv?format=canvas")
        pages = [self.instructor.get(self.course.url + each) for each in paths]
        pages.append(self.browser.get(f"/courses/{self.course.id}"))
        state = self.browser.get(f"/tasks/attempts/{self.attempt.id}/1/state")
        return {state.status_code == 200, *("7.25" in each.text for each in pages)}


@pytest.mark.parametrize("name", REMOVALS)
def test_undoing_brings_back_grades_sign_ins_and_open_homework(name):
    scene, (remove, undo) = Scene(), REMOVALS[name]
    assert f'/{undo.split("/")[-1]}"' in scene.post(remove).text
    assert scene.visible() == {False}
    link = Client().get(f"/signin/{scene.student.secret}")
    assert link.status_code == (200 if name == "assignment" else 404)
    assert ("contact your instructor" in link.text) == (name != "assignment")
    assert bool(Client().post(link.request["PATH_INFO"]).get("Location")) == (name == "assignment")
    scene.post(undo)
    scene.post(undo)
    assert scene.visible() == {True}
    assert Attempt.objects.get().finished_at is None
    assert len(scene.instructor.get(f"{scene.course.url}/log").context["changes"]) == 2


@pytest.mark.parametrize("name", REMOVALS)
def test_a_running_exam_is_only_submitted_after_a_warning(name):
    scene = Scene(kind=EXAM, minutes=30)
    assert 'has_running_exams" value="1"' in scene.post(REMOVALS[name][0], has_running_exams=0).text
    assert Attempt.objects.get().finished_at is None
    scene.post(REMOVALS[name][0], has_running_exams=1)
    assert Attempt.objects.get().finished_at


@pytest.mark.parametrize("name", ["assignment", "course"])
def test_the_trash_is_emptied_even_if_courses_are_kept_forever(name, clock, settings):
    settings.COURSES_KEPT_DAYS = 0
    scene, (remove, undo) = Scene(), REMOVALS[name]
    scene.post(REMOVALS["student"][0])
    scene.post(remove)
    clock.advance((limits.TRASH_DAYS - 1) * DAY_S)
    forget_courses()
    assert Adjustment.objects.exists()
    clock.advance(2 * DAY_S)
    assert "no longer be restored" in scene.post(undo).text
    forget_courses()
    assert not Adjustment.objects.exists() and not Attempt.objects.exists()
    assert Course.objects.exists() == (name == "assignment")


def test_only_what_is_in_the_trash_can_be_erased():
    scene = Scene()
    scene.post("erase")
    scene.post("assignments/{work}/erase", confirmation=scene.work.title)
    assert scene.visible() == {True}


def test_a_dropped_student_keeps_their_id_and_records_until_they_are_erased():
    scene = Scene()
    scene.post("people/{student}/drop")
    course, details = scene.course, {"name": "Someone", "school_id": "001"}
    assert "already on the roster" in Client().post(f"/enroll/{course.join_secret}", details).text
    assert "already belongs" in scene.post("people/add", **details).text
    assert "marked as dropped" in scene.post("people/import", text="Name,ID\nStudent 01,001").text
    assert scene.browser.get(f"/courses/{course.id}/data").json()["student"]["dropped_at"]
    scene.browser.post("/course/forget")
    assert (
        "7.25"
        in scene.instructor.get(f"{course.url}/grades/{scene.student.pk}/{scene.work.pk}").text
    )
    assert Attempt.objects.exists()
    scene.post("people/{student}/remove")
    assert not course.all_students.exists() and not Attempt.objects.exists()


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("student", "no longer enrolled"),
        ("assignment", "removed this assignment"),
        ("course", "course was deleted"),
    ],
)
def test_open_homework_says_why_it_has_closed(name, reason):
    scene = Scene()
    url = f"/tasks/attempts/{scene.attempt.id}/1"
    scene.post(REMOVALS[name][0])

    page = scene.browser.get(url)

    assert page.status_code == 404 and reason in page.text
    assert reason not in Client().get(url).text
