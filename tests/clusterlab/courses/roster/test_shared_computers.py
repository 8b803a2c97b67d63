"""Signing in on a shared computer, and getting a lost link back by email."""

import pytest
from django.test import Client
from django.urls import reverse

from clusterlab.accounts import visitors
from clusterlab.courses import dates, limits
from clusterlab.courses.models import Student
from clusterlab.lti.models import Context, Platform
from tests.support.server.candidate import Candidate
from tests.support.server.courses import enroll, new_course

pytestmark = pytest.mark.django_db


@pytest.fixture
def student():
    return Student.objects.create(course=new_course(), name="Student 01", email="One@example.edu")


@pytest.fixture
def mail(settings, mailoutbox, clock):
    settings.MAIL_SERVER = settings.MAIL_SERVER | {"host": "mail.test"}
    return mailoutbox


def request_link(email="one@example.edu"):
    return Client().post("/signin", {"email": email})


@pytest.mark.parametrize("stays", [True, False])
def test_a_sign_in_ends_with_the_browser_and_hides_the_link_unless_it_stays(client, student, stays):
    client.post(f"/signin/{student.secret}", {"stay": "on"} if stays else {})
    # Starting a task sets the cookie again.
    Candidate(client=client)

    assert bool(client.cookies[visitors.COOKIE]["max-age"]) == stays
    for path in ("/learned", f"/courses/{student.course_id}"):
        page = client.get(path).text
        assert "Student 01" in page and (student.secret in page) == stays


def test_a_transfer_code_can_sign_a_shared_computer_in_for_one_session(client):
    student, phone = enroll(new_course())
    elsewhere = Student.objects.create(course=new_course(), person=student.person)
    code, page = phone.post(reverse("course-code")).context["code"], f"/courses/{student.course_id}"

    client.post(reverse("course-enter"), {"code": code})

    assert not client.cookies[visitors.COOKIE]["max-age"]
    assert student.name in client.get(page).text and student.secret not in client.get(page).text
    assert client.get(f"/courses/{elsewhere.course_id}").status_code == 404
    client.post(reverse("course-leave"))
    assert (client.get(page).status_code, phone.get(page).status_code) == (404, 200)


def test_a_transfer_code_from_a_short_sign_in_can_stay(client, student):
    library = Client()
    library.post(f"/signin/{student.secret}")
    code = library.post(reverse("course-code")).context["code"]

    client.post(reverse("course-enter"), {"code": code, "stay": "on"})

    assert client.cookies[visitors.COOKIE]["max-age"]
    assert student.name in client.get(f"/courses/{student.course_id}").text


def test_a_guests_progress_lasts_a_year_on_each_device(client):
    phone = Client()
    Candidate(client=phone)

    client.post(
        reverse("course-enter"), {"code": phone.post(reverse("course-code")).context["code"]}
    )

    for each in (phone, client):
        assert each.cookies[visitors.COOKIE]["max-age"] == visitors.COOKIE_MAX_AGE_S


def test_a_pasted_link_keeps_the_choice_to_stay(client, student):
    form = {"code": f"/signin/{student.secret}", "stay": "on"}
    assert " checked" in client.post(reverse("course-enter"), form, follow=True).text


def test_joining_shows_the_link_although_the_sign_in_ends_with_the_browser(client):
    course, form = new_course(), {"name": "Student 02", "school_id": "2"}
    page = client.post(reverse("course-join", args=[course.join_secret]), form).text
    assert course.students.get().secret in page
    assert not client.cookies[visitors.COOKIE]["max-age"]
    assert "Student 02" in page and "Sign out</button>" in page


def test_anonymous_progress_is_offered_but_not_checked(client, student):
    Candidate(client=client)
    page = client.get(f"/signin/{student.secret}").text
    assert "Keep my progress" in page and " checked" not in page


def test_a_student_gets_their_link_without_revealing_who_is_enrolled(client, student, mail):
    assert "Email me my link" in client.get(f"/courses/{student.course_id}").text
    assert request_link().url == request_link("nobody@example.edu").url
    assert request_link("one\0").status_code == 400

    (message,) = mail
    assert message.to == [student.email] and f"/signin/{student.secret}" in message.body


def test_a_dropped_student_gets_no_link(student, mail):
    Student.objects.create(course=new_course(), email=student.email, dropped_at=dates.now())
    platform = Platform.objects.create(name="LMS", issuer="https://lms.test", client_id="1")
    context = Context.objects.create(platform=platform, context_id="1", course=student.course)
    context.members.create(sub="1", student=student, is_active=False)
    request_link()
    assert mail == []


def test_requests_for_links_are_limited(student, mail, monkeypatch):
    monkeypatch.setattr(limits, "LINK_EMAILS_PER_HOUR", 1)
    monkeypatch.setattr(limits, "LINK_REQUESTS_PER_HOUR", 2)
    assert [request_link().status_code for _ in range(3)] == [302, 302, 429]
    assert len(mail) == 1
