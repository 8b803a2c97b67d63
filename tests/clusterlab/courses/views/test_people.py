"""The People page and each student's page."""

import pytest

from clusterlab.courses import limits
from clusterlab.courses.models import ASSISTANT, Adjustment
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = pytest.mark.django_db


@pytest.fixture
def course():
    return new_course()


@pytest.fixture
def instructor(course):
    return staff_client(course)


def test_search_and_paging(course, instructor, monkeypatch):
    monkeypatch.setattr(limits, "PEOPLE_PER_PAGE_MAX", 2)
    for n in range(1, 6):
        course.students.create(name=f"Student 0{n}", school_id=f"{'AB'[n % 2]}{n}x")

    def names(**query):
        page = instructor.get(f"{course.url}/people", query).context["page"]
        return [each.name[-1] for each in page]

    assert names() == names(page="nan", q="\0") == ["1", "2"]
    assert names(q="b", page=2) == names(page=10**30) == ["5"]
    assert "?q=b&amp;page=2" in instructor.get(f"{course.url}/people?q=b").text


def test_only_instructors_see_links_and_forms(course, instructor):
    student, _ = enroll(course)
    assistant, page = staff_client(course, ASSISTANT), f"{course.url}/people/{student.pk}"

    for url, secret in (
        (f"{course.url}/people", course.join_secret),
        (f"{course.url}/people/links.csv", student.secret),
        (page, student.secret),
        (page, f"{page}/edit"),
    ):
        assert secret in instructor.get(url).text
        assert secret not in assistant.get(url).text
    assert student.name in assistant.get(page).text
    for action in ("edit", "reissue", "remove"):
        assert assistant.post(f"{page}/{action}", {"name": "x"}).status_code == 403


def test_another_courses_student_is_out_of_reach(course, instructor):
    student, _ = enroll(new_course())
    page = f"{course.url}/people/{student.pk}"

    assert instructor.get(page).status_code == 404
    assert instructor.post(f"{page}/edit", {"name": "x"}).status_code == 404
    assert instructor.post(f"{page}/reissue").status_code == 404
    instructor.post(f"{page}/remove")
    assert student.course.students.exists()


def test_adding_twice_adds_one_student(course, instructor):
    first = instructor.post(f"{course.url}/people/add", {"name": " Student  01 "}, follow=True)
    second = instructor.post(f"{course.url}/people/add", {"name": "Student 01"})

    assert course.students.get().secret in first.text
    assert "already on the roster" in second.text


@pytest.mark.parametrize(
    ("field", "value", "words"),
    [
        ("name", " ", "missing"),
        ("name", "a\0b", "invisible"),
        ("school_id", "2", "another student: Student 02"),
        ("school_id", "9" * 101, "too long"),
        ("email", "nowhere", "should look like"),
        ("extra_time_percent", "nan", "whole number"),
        ("extra_time_percent", "9" * 30, "whole number"),
    ],
)
def test_bad_details_are_explained_and_kept(course, instructor, field, value, words):
    student, _ = enroll(course)
    enroll(course, "Student 02", "2")

    data = {"name": "Renamed", field: value}
    response = instructor.post(f"{course.url}/people/{student.pk}/edit", data)

    assert words in response.context["form"].errors[field][0]
    assert f'value="{value}"' in response.text
    assert course.students.get(pk=student.pk).name == "Student 01"


def test_extra_time_is_logged_when_it_changes(course, instructor):
    student, _ = enroll(course)
    data = {"name": "Renamed", "school_id": "007", "extra_time_percent": 50}

    for _ in range(2):
        instructor.post(f"{course.url}/people/{student.pk}/edit", data)

    assert course.students.values(*data).get() == data
    assert course.changes.values_list("action", "before", "after").get() == ("extra-time", 0, 50)


def test_a_students_grades_link_to_the_gradebook(course, instructor):
    student, _ = enroll(course)
    homework = assign(course)
    Adjustment.objects.create(student=student, assignment=homework, points=7.5)

    page = instructor.get(f"{course.url}/people/{student.pk}").text

    assert f'href="{course.url}/grades/{student.pk}/{homework.pk}"' in page
    assert "7.5 / 10" in page
    assert "75%" in page


def test_reissuing_a_link_and_removing_a_student(course, instructor):
    student, _ = enroll(course)
    page = f"{course.url}/people/{student.pk}"

    assert student.secret not in instructor.post(f"{page}/reissue", follow=True).text
    assert not student.sign_ins.exists()
    assert course.changes.get().action == "sign-in-link"
    assert [instructor.post(f"{page}/remove").status_code for _ in range(2)] == [302, 302]
    assert not course.students.exists()


def test_the_qr_code_needs_an_address_that_phones_can_reach(course, instructor, settings):
    settings.ALLOWED_HOSTS = ["lab.example.edu", "localhost"]

    def page(host):
        return instructor.get(f"{course.url}/people", headers={"host": host}).text

    assert 'class="qr"' in page("lab.example.edu")
    assert "only work on this computer" in page("localhost")
    course.is_open = False
    course.save()
    assert course.join_secret not in page("lab.example.edu")
