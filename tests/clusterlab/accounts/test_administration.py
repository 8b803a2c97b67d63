"""Changing and resetting passwords, and disabling accounts."""

import io
from urllib.parse import urlsplit

import pytest
from django.contrib.auth.hashers import make_password
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client

from clusterlab.accounts import api_keys, limits
from clusterlab.accounts.administration import reset_path
from clusterlab.accounts.models import ApiKey, Person
from clusterlab.classroom.models import Classroom
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Link
from tests.support.server.courses import enroll, new_course, staff_client

pytestmark = pytest.mark.django_db
OLD, NEW = "the old passphrase", "the new passphrase"
NEW_TWICE = {"new_password1": NEW, "new_password2": NEW}


@pytest.fixture(autouse=True)
def account():
    return User.objects.create_user("prof", password=OLD)


def command(action, username="prof"):
    return call_command("account", action, username, stdout=io.StringIO())


@pytest.fixture(params=["page", "command"])
def administer(request, admin_client):
    def page(action):
        form = {"action": action, "username": "prof"}
        return admin_client.post("/teach/accounts", form).context["link"]

    return page if request.param == "page" else command


def sign_in(password=OLD, **more):
    browser = Client()
    browser.post("/teach/enter", {"username": "prof", "password": password, **more})
    return browser


def works(browser):
    return browser.get("/teach/courses").status_code == 200


def test_changing_the_password_signs_the_other_browsers_out():
    here, elsewhere = sign_in(), sign_in()
    assert "incorrectly" in here.post("/teach/account", NEW_TWICE | {"old_password": "x"}).text

    page = here.post("/teach/account", NEW_TWICE | {"old_password": OLD}, follow=True)

    assert "has been changed" in page.text
    assert works(sign_in(NEW)) and not works(elsewhere)


@pytest.mark.parametrize("way", ["reset link", "account page", "changepassword"])
def test_a_new_password_revokes_links_and_kubeconfigs(account, client, monkeypatch, way):
    demo, task_lab, free_lab = (lifecycle.open_lab() for _ in range(3))
    room = Classroom.objects.create(owner=account, link=demo)
    account.tasks.create(link=task_lab)
    api_keys.create_key(free_lab, Person.new()[0], False, account.pk)
    course = new_course()
    course.staff.create(user=account)
    enroll(course)

    if way == "reset link":
        client.post(client.get(reset_path(account)).url, NEW_TWICE)
    elif way == "account page":
        sign_in().post("/teach/account", NEW_TWICE | {"old_password": OLD})
    else:
        monkeypatch.setattr("getpass.getpass", lambda prompt: NEW)
        call_command("changepassword", "prof", stdout=io.StringIO())

    assert not Link.objects.filter(pk__in=[demo.pk, task_lab.pk]).exists()
    assert not ApiKey.objects.exists()
    assert Classroom.objects.get().secret != room.secret


def test_a_sign_in_that_upgrades_the_password_hash_revokes_nothing(account):
    outdated = make_password(OLD, salt="short")
    User.objects.update(password=outdated)
    api_keys.create_key(lifecycle.open_lab(), Person.new()[0], False, account.pk)
    assert works(sign_in())
    assert User.objects.get().password != outdated
    assert ApiKey.objects.exists()


def test_guesses_at_the_old_password_are_limited(monkeypatch, clock):
    monkeypatch.setattr(limits, "LOGINS_PER_HOUR", 1)
    browser = sign_in()
    for guess, status in (("x", 200), (OLD, 429)):
        assert (
            browser.post("/teach/account", NEW_TWICE | {"old_password": guess}).status_code
            == status
        )


def test_a_reset_link_works_once_without_email(administer, client):
    path = urlsplit(administer("reset-link")).path
    assert "has been changed" in client.post(client.get(path).url, NEW_TWICE, follow=True).text
    assert "has expired" in Client().get(path).text
    assert works(sign_in(NEW))


def test_a_disabled_account_stays_out_until_it_is_enabled(administer):
    first, second = sign_in(), sign_in()
    administer("disable")
    assert not works(first) and not works(sign_in())
    administer("enable")
    assert works(sign_in()) and not works(second)


@pytest.mark.parametrize("has_signed_in", [True, False])
def test_disabling_an_account_cancels_its_reset_links(client, admin_client, has_signed_in):
    if has_signed_in:
        sign_in()
    path = urlsplit(command("reset-link")).path
    for action in ("disable", "enable"):
        command(action)
        assert "has expired" in client.get(path).text
    assert ("Never signed in" in admin_client.get("/teach/accounts").text) != has_signed_in


def test_a_stolen_account_gets_a_new_password_before_it_is_enabled(client):
    command("disable")
    form = client.get(reset_path(User.objects.get(username="prof"))).url
    client.post(form, dict.fromkeys(("new_password1", "new_password2"), "a brand new phrase"))

    user = User.objects.get(username="prof")
    assert (user.check_password("a brand new phrase"), user.is_active) == (True, False)


def test_impossible_changes_are_explained(admin_client):
    User.objects.create_user("lms-1")
    command("disable")
    for action, username, reason in (
        ("disable", "admin", "only administrator"),
        ("disable", "nobody", "no account named"),
        ("reset-link", "lms-1", "no password"),
    ):
        with pytest.raises(CommandError, match=reason):
            command(action, username)
        form = {"action": action, "username": username}
        assert admin_client.post("/teach/accounts", form).status_code == 400


@pytest.mark.parametrize("form", [{}, {"stay": "on"}])
def test_a_sign_in_ends_with_the_browser_unless_it_asks_to_stay(form):
    browser = sign_in(**form)
    assert works(browser)
    assert bool(browser.cookies["sessionid"]["max-age"]) == bool(form)


def test_removing_an_assistant_is_logged_and_explained(account):
    course = new_course()
    staff, role = staff_client(course), course.staff.create(user=account, role="assistant")
    staff.post(f"{course.url}/staff/{role.pk}/remove")
    assert "removed prof from the staff" in staff.get(f"{course.url}/log").text
    for url in (course.url, "/teach/courses/unknown"):
        page = sign_in().get(url)
        assert page.status_code == 404 and "isn’t on its staff" in page.text
