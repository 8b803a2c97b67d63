"""No log contains a secret."""

import logging
import subprocess
import sys

import pytest
from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.accounts.administration import reset_path
from clusterlab.courses import dates
from clusterlab.logs import redact
from tests.support.server.courses import enroll, new_course
from tests.support.server.running import ROOT

SECRET = "q3Zk-Vb8_xT1mWc7LrA0yHe5"


@pytest.mark.parametrize(
    "text",
    [
        "Not Found: /signin/{}",
        "Forbidden (Referer checking failed - https://a.example/enroll/{} does not match): /",
        "GET /teach/invite/{}/",
        "GET /teach/reset/MQ/{}",
        "GET /join/{}",
        "GET /lab/abc?picture=apps&k={}",
        "GET /teach/enter?next=%2Fteach%2Finvite%2F{}",
        "GET /lti/login?iss=x&lti_message_hint={}",
        "GET /k/0a1b2c3d4e.{}/api/v1/pods",
        "Authorization: Bearer {}",
        "Cannot connect to redis://:{}@valkey:6379/0",
    ],
)
def test_a_secret_is_recognized_by_its_place(text: str) -> None:
    assert "short1" not in redact(text.format("short1"))


@pytest.mark.parametrize(
    "secret", [SECRET, "0f" * 16, "x7" * 16, pytest.param(settings.SECRET_KEY, id="SECRET_KEY")]
)
def test_a_secret_is_recognized_anywhere(secret: str) -> None:
    assert redact(f"Key (secret)=({secret}) exists") == "Key (secret)=([redacted]) exists"


def test_ids_and_names_stay_readable() -> None:
    text = (
        "Lab Zk-Vb8_xT1mWc7Lr: SynchronousOnlyOperation in _print_uncaught_in_thread, "
        "DATA_UPLOAD_MAX_NUMBER_FIELDS at /teach/reset/done and redis://valkey:6379/0"
    )
    assert redact(text) == text


@pytest.mark.django_db
def test_refused_requests_are_logged_without_their_links(caplog: pytest.LogCaptureFixture) -> None:
    course = new_course()
    student, _ = enroll(course)
    course.all_students.update(dropped_at=dates.now())
    reset = reset_path(User.objects.create_user("prof", password="a passphrase"))
    browser = Client(enforce_csrf_checks=True)

    browser.get(f"/signin/{student.secret}")
    browser.post(f"/enroll/{course.join_secret}")
    browser.post(reset)

    assert [each.name for each in caplog.records] == [
        "django.request",
        *["django.security.csrf"] * 2,
    ]
    for secret in (student.secret, course.join_secret, reset.rpartition("/")[2]):
        assert secret not in caplog.text


def test_a_traceback_is_logged_without_secrets(caplog: pytest.LogCaptureFixture) -> None:
    error = ValueError("no link")
    error.__cause__ = KeyError(SECRET)
    logging.getLogger("celery.task").error("Failed", exc_info=error)
    assert "KeyError: '[redacted]'" in caplog.text


SERVER = """
import sys, threading, daphne.access, django
django.setup()
log = daphne.access.AccessLogGenerator(sys.stderr)
log("websocket", "connected", {"client": "a", "path": "/ws/lab/a?k=" + sys.argv[1]})
thread = threading.Thread(target=int, args=sys.argv[1:])
thread.start()
thread.join()
int(sys.argv[1])
"""


@pytest.mark.slow
def test_the_access_log_and_uncaught_errors_have_no_secrets(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    command = [sys.executable, "-c", SERVER, SECRET]
    output = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stderr
    assert (output.count("[redacted]"), output.count(SECRET)) == (3, 0), output
