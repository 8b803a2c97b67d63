"""The limit on wrong passwords, join codes and transfer codes."""

import re
from typing import Any

import pytest
from django.core import mail
from django.db import connection
from django.test import RequestFactory
from django.test.utils import CaptureQueriesContext

from clusterlab.accounts import limits as account_limits
from clusterlab.accounts import rate_limits, visitors
from clusterlab.accounts.models import Person
from clusterlab.classroom import limits
from clusterlab.classroom.models import Classroom
from tests.support.server.classroom import DEMO, a_browser, an_instructor
from tests.support.server.fake_clock import FakeClock

pytestmark = pytest.mark.django_db
PASSWORD = "a long enough one"
MESSAGE = "Too many attempts. Try again in 20 minutes."


@pytest.fixture(autouse=True)
def low_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Allow two failures of each kind. The clock starts at 40 minutes past the hour."""
    monkeypatch.setattr(account_limits, "LOGINS_PER_HOUR", 2)
    monkeypatch.setattr(limits, "CODES_PER_HOUR", 2)
    monkeypatch.setattr(account_limits, "CODES_PER_HOUR", 2)


def sign_in(password: str, language: str = "en", **more: str) -> Any:
    form = {"username": "kim", "password": password}
    return a_browser(language).post("/teach/enter", form, **more)


def visible(response: Any, code: str = "") -> tuple[int, str]:
    """Return a response without its random tokens and the code that it echoes."""
    page = re.sub(r'(nonce|csrfmiddlewaretoken" value)="[^"]*"', "", response.content.decode())
    return response.status_code, page.replace(code, "")


def test_past_the_limit_a_password_is_not_checked() -> None:
    an_instructor()
    assert [sign_in("wrong").status_code for _ in range(2)] == [200, 200]

    with CaptureQueriesContext(connection) as queries:
        right, wrong = visible(sign_in(PASSWORD)), visible(sign_in("wrong"))

    assert right == wrong
    assert right[0] == 429 and MESSAGE in right[1]
    assert not [query for query in queries if "password" in query["sql"]]
    assert "20분 뒤에" in sign_in("wrong", "ko").content.decode()


def test_only_failures_count_and_only_for_their_own_address_and_hour(clock: FakeClock) -> None:
    an_instructor()
    passwords = [PASSWORD] * 3 + ["wrong", PASSWORD, "wrong", PASSWORD]

    statuses = [sign_in(password).status_code for password in passwords]

    assert statuses == [302, 302, 302, 200, 302, 200, 429]
    assert sign_in(PASSWORD, REMOTE_ADDR="192.0.2.7").status_code == 302
    clock.advance(20 * 60 - 1)
    assert "Try again in 1 minute." in sign_in(PASSWORD).content.decode()
    clock.advance(1)
    assert sign_in(PASSWORD).status_code == 302


def test_guesses_that_are_still_being_checked_count_toward_the_limit() -> None:
    request, checked = RequestFactory().post("/"), []

    def guess_again_before_returning() -> None:
        checked.append(True)
        rate_limits.attempt(request, "enter", 2, guess_again_before_returning)

    with pytest.raises(rate_limits.TooManyAttempts):
        rate_limits.attempt(request, "enter", 2, guess_again_before_returning)

    assert len(checked) == 2


def test_a_class_joins_from_one_address_until_too_many_codes_are_wrong() -> None:
    owner, browser = an_instructor()[0], a_browser()
    Classroom.objects.create(owner=owner, sheet=DEMO, code="K7M2QF")
    Classroom.objects.create(owner=owner, sheet=DEMO, ended_code="EEEEEE")
    assert {a_browser().post("/join/K7M2QF", {"name": n}).status_code for n in "abcde"} == {302}
    assert MESSAGE not in visible(browser.get("/join/222222"))[1]
    assert MESSAGE not in visible(browser.post("/join", {"code": "222222"}))[1]

    for send in (
        lambda code: browser.get(f"/join/{code}"),
        lambda code: browser.post("/join", {"code": code}),
    ):
        ((status, page),) = {visible(send(code), code) for code in ("K7M2QF", "222222", "EEEEEE")}
        assert status == 404 and MESSAGE in page


def test_past_the_limit_a_transfer_code_is_neither_checked_nor_used_up(clock: FakeClock) -> None:
    def enter(code: str) -> tuple[int, str]:
        return visible(a_browser().post("/course/enter", {"code": code}), code)

    clock.advance(19 * 60)
    *codes, last = (visitors.create_transfer_code(Person.new()[1]) for _ in range(4))
    assert [enter(code)[0] for code in (*codes, "22222222", "22222222")] == [302] * 3 + [404] * 2

    assert enter(last) == enter("22222222")

    assert enter(last)[0] == 404 and "Try again in 1 minute." in enter(last)[1]
    clock.advance(60)
    assert enter(last)[0] == 302


def test_password_reset_requests_are_limited_without_blocking_sign_in(settings: Any) -> None:
    settings.MAIL_SERVER = settings.MAIL_SERVER | {"host": "mail.school.example"}
    user = an_instructor()[0]
    user.email = "kim@school.example"
    user.save()

    responses = [a_browser().post("/teach/reset", {"email": user.email}) for _ in range(3)]

    assert [response.status_code for response in responses] == [302, 302, 429]
    assert MESSAGE in responses[-1].content.decode()
    assert len(mail.outbox) == 2
    assert sign_in(PASSWORD).status_code == 302
