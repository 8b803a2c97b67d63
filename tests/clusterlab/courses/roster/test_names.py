"""Students who share a name, and searches for names."""

import pytest
from django.test import Client

from clusterlab.courses.roster import names
from tests.support.server.courses import enroll, new_course, staff_client

pytestmark = pytest.mark.django_db


def test_joining_under_a_taken_name_needs_a_confirmation_and_an_id():
    course = new_course()
    enroll(course, "Student 01", "001")
    enroll(course, "Student 10")
    url, box = f"/enroll/{course.join_secret}", "a different person with the same name"
    assert box not in Client().get(url).text
    for fields, error in (
        ({}, "This name is already on the roster"),
        ({"school_id": "002"}, "This name is already on the roster"),
        ({"is_namesake": "on"}, "can tell you apart"),
        ({"is_namesake": "on", "school_id": "001"}, "This student ID is already"),
        ({"is_namesake": "on", "school_id": "01"}, "This student ID is already"),
    ):
        page = Client().post(url, {"name": "student  01", **fields})
        assert (page.status_code, error in page.text, box in page.text) == (400, True, True)
    Client().post(url, {"name": "student 01", "is_namesake": "on", "school_id": "002"})
    people = staff_client(course).get(f"{course.url}/people").text
    assert (course.students.count(), people.count("Same name as another student")) == (3, 2)


def test_which_names_are_the_same():
    assert names.name_key("Müller, A.") == names.name_key("a muller")
    assert names.name_key("학생 가나") == names.name_key("학생가나") != names.name_key("학생나가")


@pytest.mark.parametrize("page", ["", "/people"])
def test_search_ignores_accents(page):
    course = new_course()
    client, roster = staff_client(course), ["Müller", "Søren", "학생", "하나"]
    for name in roster:
        enroll(course, name)
    for search, expected in zip(["MULLER", "sören", "학", "하"], roster, strict=True):
        rows = client.get(course.url + page, {"q": search}).text.partition("<tbody>")[2]
        assert [name for name in roster if name in rows] == [expected]


def test_a_removal_is_logged_without_the_name():
    course = new_course()
    student, client = enroll(course, "Student 01", "id-001")[0], staff_client(course)
    for _ in range(2):
        client.post(f"{course.url}/people/{student.pk}/remove")
    assert client.get(f"{course.url}/log").text.count("permanently erased a student’s data") == 1
    stored = str(course.changes.values().get())
    assert student.name not in stored
    assert student.school_id not in stored


def test_erasing_names_the_student():
    course = new_course()
    student, client = enroll(course, "Ana <b>")[0], staff_client(course)
    url = f"{course.url}/people/{student.pk}"
    client.post(f"{url}/drop")
    assert "This deletes Ana &lt;b&gt;’s grades" in client.get(url).text
