"""Personal links, the join link, and what happens to a browser's earlier progress."""

import re

import pytest
from django.test import Client
from django.urls import reverse

from clusterlab.accounts import api_keys, visitors
from clusterlab.accounts.models import ApiKey, Person
from clusterlab.classroom import permissions
from clusterlab.courses import limits
from clusterlab.courses.models import ASSISTANT, Student
from clusterlab.courses.roster import revocation
from clusterlab.lessons.models import Run
from clusterlab.practice.models import Attempt
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server.courses import enroll, new_course, staff_client
from tests.support.server.votes import Asked

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
KEEP = {"keep_progress": "on"}


@pytest.fixture
def course():
    return new_course()


@pytest.fixture
def student(course):
    return course.students.create(name="Student 01", school_id="007", email="s01@example.edu")


def link(student):
    return f"/signin/{student.secret}"


def token_of(browser):
    return browser.cookies[visitors.COOKIE].value


def person_of(browser):
    return Person.of(token_of(browser))


def browser_with(token):
    browser = Client()
    browser.cookies[visitors.COOKIE] = token
    return browser


def guest(*lessons):
    person, token = Person.new()
    for lesson in lessons:
        Run.objects.create(person=person, lesson=lesson)
    return browser_with(token)


def signed_in(student, browser=None, data=KEEP):
    browser = browser or Client()
    assert browser.post(link(student), data).url == f"/courses/{student.course_id}"
    student.refresh_from_db()
    return browser


def name_in(course, browser):
    """Return the name that a course knows a browser by, or None."""
    response = browser.get(f"/courses/{course.id}/data")
    return response.json()["student"]["name"] if response.status_code == 200 else None


def lessons_of(browser):
    return sorted(person_of(browser).runs.values_list("lesson", flat=True))


def checkbox(page):
    """Return whether the progress checkbox is checked, or None if there isn't one."""
    found = re.search(r'<input[^>]*name="keep_progress"[^>]*>', page.text)
    return found and " checked" in found[0]


def test_opening_a_link_changes_nothing(student):
    page = Client().get(link(student))

    assert "Continue as Student 01" in page.text
    assert checkbox(page) is None
    assert visitors.COOKIE not in page.cookies
    assert not Person.objects.exists()


def test_every_device_is_the_same_person_and_brings_its_progress(course, student):
    laptop, phone = signed_in(student, guest("a", "b")), guest("b", "c")
    lab = open_lab()
    visitors.record_owner(person_of(phone), lab)
    api_keys.create_key(lab, person_of(phone), False)
    Attempt.objects.create(person=person_of(phone), mode="practice")
    page = phone.get(link(student))
    assert "2 lessons, 1 lab, 1 practice session" in page.text
    assert checkbox(page) is False

    signed_in(student, phone)

    person = Person.objects.get()
    assert person_of(laptop) == person_of(phone) == student.person == person
    assert lessons_of(laptop) == ["a", "b", "c"]
    assert (person.labs.count(), person.api_keys.count(), person.attempts.count()) == (1, 1, 1)
    assert name_in(course, laptop) == name_in(course, phone) == "Student 01"
    assert phone.get(link(student)).url == f"/courses/{course.id}"


def test_progress_that_is_left_behind_is_untouched(student):
    browser = guest("a")
    earlier = browser_with(token_of(browser))

    signed_in(student, browser, {})

    assert (lessons_of(browser), lessons_of(earlier)) == ([], ["a"])


@pytest.mark.parametrize("has_signed_in_before", [False, True])
def test_a_copied_cookie_gains_nothing(course, student, has_signed_in_before):
    if has_signed_in_before:
        signed_in(student)
    browser = guest("a")
    copy = browser_with(token_of(browser))

    signed_in(student, browser)

    assert person_of(copy) is None
    assert name_in(course, copy) is None


def test_a_classmate_on_a_shared_computer_is_never_merged(course, student):
    classmate, browser = enroll(course, "Student 02")
    Run.objects.create(person=classmate.person, lesson="a")
    assert checkbox(browser.get(link(student))) is None

    signed_in(student, browser)

    assert name_in(course, browser) == "Student 01"
    assert lessons_of(browser) == []
    assert classmate.person.runs.count() == 1


def test_classmates_from_another_course_are_not_merged_either(student):
    other = new_course()
    own, own_browser = enroll(other)
    signed_in(student, own_browser)
    classmate, browser = enroll(other, "Student 02")

    signed_in(student, browser)

    assert person_of(browser) == own.person
    assert Student.objects.get(pk=classmate.pk).person == classmate.person
    assert name_in(other, browser) is None


@pytest.mark.parametrize("has_signed_in_before", [False, True])
def test_courses_share_a_person_but_not_a_sign_in(course, student, has_signed_in_before):
    if has_signed_in_before:
        signed_in(student)
    other = new_course()
    in_other, laptop = enroll(other)
    copy, phone = browser_with(token_of(laptop)), signed_in(in_other)
    assert checkbox(laptop.get(link(student)))

    signed_in(student, laptop)

    assert name_in(course, laptop) == name_in(other, laptop) == "Student 01"
    for browser in (copy, phone):
        assert person_of(browser) == student.person
        assert (name_in(course, browser), name_in(other, browser)) == (None, "Student 01")
    assert name_in(other, signed_in(student)) is None


def test_progress_under_another_name_stays_behind_by_default(student):
    _, browser = enroll(new_course(), "Student 02")

    assert checkbox(browser.get(link(student))) is False


def test_a_transfer_code_copies_the_sign_in(course, student):
    code, phone = visitors.create_transfer_code(token_of(signed_in(student))), Client()

    phone.post("/course/enter", {"code": code})

    assert name_in(course, phone) == "Student 01"


@pytest.mark.django_db(transaction=True)
def test_a_student_keeps_their_seat_and_votes_from_any_browser(student):
    asked = Asked(2)
    first, second = asked.learners
    assert asked.take(asked.answer(second, "a")) == [""]
    signed_in(student, first)
    signed_in(student, second)
    assert asked.votes() == ["a"]

    assert asked.take(asked.answer(first, "a"), asked.answer(second, "b")) == ["", ""]

    assert asked.votes() == ["b"]
    visitor = permissions.Visitor(token=token_of(second))
    assert permissions.find_member(asked.room.id, visitor) == asked.room.members.get()


def test_staff_cannot_become_students(course, student):
    browser = staff_client(course, ASSISTANT)

    for url in (link(student), f"/enroll/{course.join_secret}"):
        response = browser.post(url, {"name": "Student 02"})
        assert response.status_code == 403
        assert "private window" in response.text
    assert course.students.get().person is None


def test_a_new_link_locks_out_every_browser_and_restores_the_work(course):
    student, first = enroll(course)
    second, old_link = signed_in(student, guest("a")), link(student)
    api_keys.create_key(open_lab(), student.person, False)
    revoked = browser_with(token_of(second))

    revocation.reissue_links([student])

    assert Client().post(old_link).status_code == 404
    assert not ApiKey.objects.exists()
    for browser in (first, second):
        assert (person_of(browser), name_in(course, browser)) == (None, None)
    assert lessons_of(signed_in(student, second)) == ["a"]
    assert (person_of(revoked), name_in(course, revoked)) == (None, None)


@pytest.mark.parametrize("url", ["/courses/{}/sign-out", "/course/leave"])
def test_signing_out_revokes_only_that_browser(course, student, url):
    home, shared = signed_in(student), signed_in(student)
    copy = browser_with(token_of(shared))

    shared.post(url.format(course.id))

    assert token_of(shared) == ""
    assert (person_of(copy), name_in(course, copy)) == (None, None)
    assert name_in(course, home) == "Student 01"


def test_too_many_browsers_end_the_oldest_sign_in(course, student, monkeypatch):
    monkeypatch.setattr(limits, "BROWSERS_MAX", 2)

    browsers = [signed_in(student) for _ in range(3)]

    assert [name_in(course, each) for each in browsers] == [None, "Student 01", "Student 01"]


def test_only_wrong_links_count_toward_the_limit(student, monkeypatch):
    monkeypatch.setattr(limits, "WRONG_LINKS_PER_HOUR", 2)

    right = [Client().get(link(student)).status_code for _ in range(3)]
    wrong = [Client().get(url).status_code for url in ("/signin/a%00", "/enroll/b", "/signin/c")]

    assert (right, wrong) == ([200, 200, 200], [404, 404, 429])


def join(course, browser=None, **fields):
    fields = {"name": "Student 02"} | fields
    return (browser or Client()).post(f"/enroll/{course.join_secret}", fields)


def test_joining_signs_in_and_shows_the_personal_link(course):
    browser = guest("a")

    page = join(course, browser, name=" Student\x00  02 ", school_id="008", **KEEP)

    student = course.students.get(school_id="008", is_self_enrolled=True)
    assert link(student) in page.text
    assert (name_in(course, browser), lessons_of(browser)) == ("Student 02", ["a"])


def test_a_name_is_not_enough_to_become_someone(course, student):
    signed_in(student, guest("a"))
    browser = Client()

    join(course, browser, name=student.name, school_id="999", is_namesake="on")

    assert (course.students.count(), lessons_of(browser)) == (2, [])


@pytest.mark.parametrize(
    ("field", "value", "error"),
    [
        ("school_id", "00\u200b7", "student ID is already on the roster"),
        ("email", "S01@example.edu", "email address is already on the roster"),
        ("email", "s01", "Enter a full email address"),
        ("name", " ", "Enter the name that your instructor"),
        ("name", "x" * 201, "up to 200 characters"),
    ],
)
def test_the_join_form_explains_a_refusal(course, student, field, value, error):
    page = join(course, **{field: value})

    assert page.status_code == 400
    assert error in page.text
    assert f'value="{value}"' in page.text
    assert course.students.get() == student
    assert visitors.COOKIE not in page.cookies


def test_a_double_click_joins_once_but_cannot_be_replayed_later(course, clock):
    form = Client().get(f"/enroll/{course.join_secret}")
    nonce, browser = re.search(r'name="nonce" value="(.+?)"', form.text)[1], Client()
    join(course, nonce=nonce, school_id="008")

    page = join(course, browser, nonce=nonce, school_id="008")

    assert link(course.students.get()) in page.text
    clock.sleep(limits.JOIN_REPEAT_S + 1)
    assert join(course, nonce=nonce, school_id="008").status_code == 400
    assert join(course, browser, nonce=nonce, school_id="008").status_code == 200


def test_a_full_busy_or_closed_course_takes_nobody(course, student, monkeypatch):
    monkeypatch.setattr(limits, "STUDENTS_MAX", 1)
    monkeypatch.setattr(limits, "JOINS_PER_HOUR", 1)

    assert "This course is full" in join(course).text
    assert join(course).status_code == 429
    course.is_open = False
    course.save()
    assert join(course).status_code == 403
    assert course.students.get() == student


def test_a_link_in_the_code_box_opens_on_this_site():
    path = f"/signin/{enroll(new_course())[0].secret}"
    for pasted in (f" http://testserver{path}\n", f"https://other.example{path}?from=mail"):
        assert Client().post(reverse("course-enter"), {"code": pasted}).url == path


def test_signing_out_comes_with_a_reminder_to_save_the_link():
    student, browser = enroll(new_course())
    for url in ("/learned", f"/courses/{student.course_id}"):
        reminder = browser.get(url).text.partition("Save your personal sign-in link first")[2]
        assert student.secret in reminder.partition("Sign out</button>")[0]


def test_a_new_link_shuts_out_someone_who_joined_another_course_with_the_old_one(course, student):
    own_course, open_course = new_course("Networks"), new_course("Open")
    owner, stranger = signed_in(student, guest("a")), signed_in(student)
    join(own_course, owner, name=student.name, **KEEP)
    join(open_course, stranger, **KEEP)

    staff_client(course).post(f"{course.url}/people/{student.pk}/reissue")

    assert (name_in(course, owner), name_in(own_course, owner)) == (None, "Student 01")
    for url in ("/", f"/courses/{course.id}", "/lab/old?k=link"):
        assert "replaced your sign-in link" in owner.get(url).text
    student.refresh_from_db()
    assert lessons_of(signed_in(student, owner)) == ["a"]
    assert name_in(course, owner) == name_in(own_course, owner) == "Student 01"
    assert "replaced your sign-in link" not in owner.get("/").text
    assert lessons_of(stranger) == lessons_of(signed_in(open_course.students.get())) == []
