"""Instructor accounts: first-run setup, expired forms and password resets."""

import io
import re
from typing import Any
from urllib.parse import urlsplit

import pytest
from channels.testing import HttpCommunicator
from django.contrib.auth import get_user_model
from django.core import mail
from django.core.management import call_command
from django.test import Client

from clusterlab.accounts import first_account
from clusterlab.asgi import application
from tests.support.server.classroom import a_browser, an_instructor
from tests.support.server.compose_file import Composed
from tests.support.server.running import PATIENCE_S

pytestmark = pytest.mark.django_db(transaction=True)
NEW = "quite another one"
ACCOUNT = {"username": "kim", "password1": NEW, "password2": NEW}


def test_only_a_user_at_the_server_can_create_the_first_account() -> None:
    here, elsewhere = a_browser(), a_browser()
    fields = {"username": "kim", "password1": NEW, "password2": NEW}
    away = {"REMOTE_ADDR": "192.0.2.7"}
    assert elsewhere.get("/teach/enter", **away).status_code == 200
    assert elsewhere.post("/teach/first", fields, **away).url == "/teach/enter"
    assert here.get("/teach/enter").url == "/teach/first"

    assert here.post("/teach/first", fields).url == "/teach"

    assert here.get("/teach").status_code == 200
    assert elsewhere.post("/teach/first", fields | {"username": "lee"}).url == "/teach/enter"
    assert get_user_model().objects.count() == 1


def test_a_mistake_in_the_first_account_is_explained_at_the_focused_field() -> None:
    fields = {"username": "kim", "password1": "short", "password2": "short"}

    page = a_browser("ko").post("/teach/first", fields).content.decode()

    assert "비밀번호는 8자 이상이어야 해요" in page
    assert [field for field in re.findall("<input[^>]*>", page) if "autofocus" in field] == [
        field for field in re.findall("<input[^>]*>", page) if 'name="password1"' in field
    ]


def setup_link(*args: str) -> str:
    """Return the link that `manage.py setup_link` prints, or an empty string."""
    out = io.StringIO()
    call_command("setup_link", *args, stdout=out)
    return "".join(re.findall(r"http\S+", out.getvalue()))


@pytest.mark.parametrize(
    "headers",
    [
        {"X-Real-IP": "192.0.2.7"},
        {"Forwarded": "for=192.0.2.7"},
        {"X-Forwarded-For": "192.0.2.7"},
        {"X-Forwarded-Proto": "https"},
        {"Via": "1.1 proxy"},
        {"Host": "lab.example:8443"},
    ],
    ids=lambda headers: next(iter(headers)),
)
def test_behind_a_local_proxy_only_the_setup_link_opens_the_form(
    headers: dict[str, str], settings: Any
) -> None:
    settings.ALLOWED_HOSTS = ["localhost", "lab.example"]
    browser, query = a_browser(), urlsplit(setup_link()).query

    assert "setup link" in browser.get("/teach/enter", headers=headers).content.decode()
    for path in ("/teach/first", "/teach/first?k=", f"/teach/first?k={'0' * 32}"):
        assert browser.post(path, ACCOUNT, headers=headers).url == "/teach/enter"
    assert browser.get(f"/teach/first?{query}", headers=headers).status_code == 200


@pytest.mark.parametrize(("version", "status"), [("1.0", 302), ("1.1", 200)])
async def test_a_proxy_without_headers_is_recognized_by_http_1_0(version: str, status: int) -> None:
    request = HttpCommunicator(
        application, "GET", "/teach/first", headers=[(b"host", b"localhost")]
    )
    request.scope |= {"http_version": version, "client": ("127.0.0.1", 9)}

    assert (await request.get_response(PATIENCE_S))["status"] == status
    await request.wait(PATIENCE_S)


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
    settings.EMAIL_HOST = "mail.school.example"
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
