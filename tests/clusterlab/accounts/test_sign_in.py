"""Instructor accounts: first-run setup, expired forms and password resets."""

import io
import re
from typing import Any

import pytest
from django.contrib.auth import get_user_model
from django.core import mail
from django.core.management import call_command
from django.test import Client

from clusterlab.accounts import first_account
from tests.support.server.classroom import a_browser, an_instructor
from tests.support.server.compose_file import Composed

pytestmark = pytest.mark.django_db(transaction=True)
NEW = "quite another one"
ACCOUNT = {"username": "kim", "password1": NEW, "password2": NEW}


def test_even_a_browser_on_the_server_needs_the_setup_link() -> None:
    browser = a_browser()
    assert "setup link" in browser.get("/teach/enter").text
    for query in ("", "?k=", f"?k={'0' * 32}", "?k=열쇠"):
        assert browser.post(f"/teach/first{query}", ACCOUNT).url == "/teach/enter"
    assert not get_user_model().objects.exists()

    assert browser.post(first_account.link_path(), ACCOUNT).url == "/teach"

    assert browser.get("/teach").status_code == 200


def test_a_mistake_in_the_first_account_is_explained_at_the_focused_field() -> None:
    fields = {"username": "kim", "password1": "short", "password2": "short"}

    page = a_browser("ko").post(first_account.link_path(), fields).content.decode()

    assert "비밀번호는 8자 이상이어야 해요" in page
    assert [field for field in re.findall("<input[^>]*>", page) if "autofocus" in field] == [
        field for field in re.findall("<input[^>]*>", page) if 'name="password1"' in field
    ]


def setup_link(*args: str) -> str:
    """Return the link that `manage.py setup_link` prints, or an empty string."""
    out = io.StringIO()
    call_command("setup_link", *args, stdout=out)
    return "".join(re.findall(r"http\S+", out.getvalue()))


def test_the_setup_link_works_once_behind_the_documented_proxies(settings: Any) -> None:
    settings.ALLOWED_HOSTS, settings.BEHIND_TLS, settings.TRUSTED_PROXIES = ["lab.example"], True, 1
    headers = {"Host": "lab.example", "X-Forwarded-For": "192.0.2.7"}
    link = setup_link()
    assert link.startswith("https://lab.example/teach/first?k=")

    assert a_browser().post(link, ACCOUNT, headers=headers).url == "/teach"

    assert a_browser().get(link, headers=headers).url == "/teach/enter"
    assert setup_link() == ""


def test_compose_prints_the_setup_link_with_the_published_port(
    settings: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    composed = Composed(SECRET_KEY="s", DB_PASSWORD="p", PORT="9000")
    monkeypatch.setenv("HOST", composed.environment["HOST"])
    settings.ALLOWED_HOSTS = [composed.environment["ALLOWED_HOSTS"]]
    (args,) = re.findall(r"manage\.py setup_link (.*?) &&", composed.commands["web"][-1])

    assert setup_link(*args.split()).startswith("http://localhost:9000/teach/first?k=")


def test_the_loser_of_a_race_for_the_first_account_is_not_saved() -> None:
    users = [get_user_model()(username=name) for name in ("kim", "lee")]

    assert [first_account.save_first_account(user) for user in users] == [True, False]
    assert get_user_model().objects.get().username == "kim"


@pytest.mark.parametrize(
    ("referer", "back"),
    [("http://localhost/join", "http://localhost/join"), ("http://other.example/", "/")],
)
def test_an_expired_form_links_back_to_its_page_on_this_site(referer: str, back: str) -> None:
    browser = Client(enforce_csrf_checks=True, headers={"host": "localhost", "referer": referer})

    response = browser.post("/join", {"code": "K7M2QF"})

    assert response.status_code == 403
    assert f'href="{back}">Reload the page' in response.content.decode()


def test_a_password_can_be_reset_by_email_if_a_mail_server_is_set(
    settings: Any,
) -> None:
    user, _ = an_instructor()
    get_user_model().objects.update(email="kim@school.example")
    browser = a_browser()
    assert browser.get("/teach/reset").status_code == 404
    settings.MAIL_SERVER = settings.MAIL_SERVER | {"host": "mail.school.example"}
    assert "/teach/reset" in browser.get("/teach/enter").content.decode()

    assert browser.post("/teach/reset", {"email": "kim@school.example"}).url == "/teach/reset/sent"
    assert browser.get("/teach/reset/sent").status_code == 200
    link = re.search(r"http://localhost(/\S+)", mail.outbox[0].body)
    assert link is not None, mail.outbox[0].body
    form = browser.get(link[1], follow=True)
    address = form.redirect_chain[-1][0]
    assert browser.post(address, {"new_password1": NEW, "new_password2": NEW}).status_code == 302

    assert browser.get("/teach/reset/done").status_code == 200
    assert "already been used" in a_browser().get(link[1], follow=True).content.decode()
    user.refresh_from_db()
    assert user.check_password(NEW)
