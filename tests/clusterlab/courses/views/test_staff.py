"""Staff invitations and roles."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.courses import limits
from clusterlab.courses.models import ASSISTANT, INSTRUCTOR
from clusterlab.courses.views import invitations
from tests.support.server.courses import new_course, staff_client

pytestmark = pytest.mark.django_db
PASSWORD = "three nodes agree"
ACCOUNT = {"username": "colleague", "password1": PASSWORD, "password2": PASSWORD}


@pytest.fixture
def course():
    return new_course()


@pytest.fixture
def instructor(course):
    return staff_client(course)


def invite(client, course, role=ASSISTANT):
    client.post(f"{course.url}/staff/invite", {"role": role})
    return f"/teach/invite/{course.invitations.latest('id').secret}"


def roles(course):
    return list(course.staff.order_by("id").values_list("role", flat=True))


def test_an_invitation_creates_one_ordinary_account(course, instructor, client):
    link = invite(instructor, course)
    assert client.get(link).status_code == 200
    assert client.post(link, ACCOUNT | {"password2": "typo"}).status_code == 400
    assert client.post(link, ACCOUNT).url == course.url
    assert client.get(f"{course.url}/assignments").status_code == 200
    assert Client().post(link, ACCOUNT | {"username": "second"}).status_code == 404
    assert roles(course) == [INSTRUCTOR, ASSISTANT]
    user = User.objects.latest("id")
    assert (user.username, user.is_staff, user.is_superuser) == ("colleague", False, False)


def test_an_existing_account_signs_in_and_then_accepts(course, instructor, client):
    User.objects.create_user("colleague", password=PASSWORD)
    link = invite(instructor, course, INSTRUCTOR)
    fields = {"username": "colleague", "password": PASSWORD}
    page = client.post(f"/teach/enter?next={link}", fields, follow=True)
    assert "Accept invitation" in page.text and roles(course) == [INSTRUCTOR]
    client.post(link)
    assert roles(course) == [INSTRUCTOR, INSTRUCTOR]


def test_only_one_of_two_racing_requests_wins(course, instructor):
    invite(instructor, course)
    first, second = course.invitations.get(), course.invitations.get()
    assert invitations.accept(first, User(username="first"))
    assert not invitations.accept(second, User(username="second"))
    assert not User.objects.filter(username="second").exists()


def test_an_invitation_promotes_but_never_demotes(course, instructor):
    assert "already on" in instructor.post(invite(instructor, course)).text
    staff_client(course, ASSISTANT).post(invite(instructor, course, INSTRUCTOR))
    assert roles(course) == [INSTRUCTOR, INSTRUCTOR]
    assert course.invitations.get().role == ASSISTANT


def test_invitations_expire_and_can_be_revoked(course, instructor, client, clock):
    kept, revoked = invite(instructor, course), invite(instructor, course)
    instructor.post(f"{course.url}/staff/invitations/{course.invitations.latest('id').pk}/revoke")
    clock.advance(7 * 86_400 - 1)
    assert [client.get(link).status_code for link in (kept, revoked)] == [200, 404]
    clock.advance(1)
    assert client.post(kept, ACCOUNT).status_code == 404


def test_sign_ups_and_invitations_are_limited(course, instructor, client, monkeypatch):
    monkeypatch.setattr(limits, "INVITED_ACCOUNTS_PER_HOUR", 1)
    monkeypatch.setattr(limits, "OPEN_INVITATIONS_MAX", 1)
    link = invite(instructor, course)
    assert invite(instructor, course) == link
    assert [client.post(link, each).status_code for each in ({}, ACCOUNT)] == [400, 429]


def test_only_instructors_see_invitation_links(course, instructor):
    link, people = invite(instructor, course, INSTRUCTOR), f"{course.url}/people"
    assert link in instructor.get(people).text
    page = staff_client(course, ASSISTANT).get(people).text
    assert "Leave this course" in page and link not in page


def test_the_last_instructor_stays(course, instructor):
    me = f"{course.url}/staff/{course.staff.get().pk}"
    assistant = staff_client(course, ASSISTANT)
    for url in (f"{me}/role", f"{me}/remove", f"{course.url}/staff/leave"):
        instructor.post(url, {"role": ASSISTANT})
    assert roles(course) == [INSTRUCTOR, ASSISTANT]
    assert assistant.post(f"{me}/remove").status_code == 403
    assistant.post(f"{course.url}/staff/leave")
    assert roles(course) == [INSTRUCTOR]


@pytest.mark.parametrize(("action", "remaining"), [("role", [ASSISTANT]), ("remove", [])])
def test_losing_an_instructor_revokes_open_invitations(course, instructor, action, remaining):
    colleague = staff_client(course)
    link, member = invite(colleague, course, INSTRUCTOR), course.staff.latest("id")
    instructor.post(f"{course.url}/staff/{member.pk}/{action}", {"role": ASSISTANT})
    assert colleague.post(link).status_code == 404
    assert roles(course) == [INSTRUCTOR, *remaining]


def test_another_courses_staff_is_out_of_reach(course, instructor):
    other = new_course()
    invite(staff_client(other), other), staff_client(other, ASSISTANT)
    instructor.post(f"{course.url}/staff/{other.staff.latest('id').pk}/remove")
    instructor.post(f"{course.url}/staff/invitations/{other.invitations.get().pk}/revoke")
    assert (other.staff.count(), other.invitations.count()) == (2, 1)


def test_the_log_shows_how_long_someone_had_which_role(course, instructor, client):
    client.post(invite(instructor, course), ACCOUNT)
    member = course.staff.get(role=ASSISTANT)
    for _ in range(2):
        instructor.post(f"{course.url}/staff/{member.pk}/role", {"role": INSTRUCTOR})

    log = instructor.get(f"{course.url}/log").text

    assert "created an invitation with the role Teaching assistant" in log
    assert "colleague joined the staff with the role Teaching assistant" in log
    assert log.count("changed colleague’s role to Instructor") == 1
