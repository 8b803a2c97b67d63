"""Records the requests that this checkout's forms send: `python -m tests.clusterlab.old_forms.record RELEASE`"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import django
from django.test import Client
from django.test.utils import setup_databases, setup_test_environment

from tests import bootstrap

django.setup()

from tests.clusterlab.old_forms import site  # noqa: E402
from tests.support.server.html_forms import Data, read_forms  # noqa: E402

COURSE = "/teach/courses/course"
COURSE_PAGES = (
    *("settings", "copy", "people", "people/add", "people/import", "classes", "assignments"),
    *("plan", "assignments/new", f"assignments/{site.EXAM}/live"),
    *(f"assignments/{each}" for each in (site.LESSON, site.HOMEWORK, site.EXAM)),
    *(f"people/{each}" for each in (site.EXAMINEE, site.DROPPED)),
    *(f"grades/{site.EXAMINEE}/{each}" for each in (site.HOMEWORK, site.EXAM)),
    f"people/{site.EXAMINEE}/merge?duplicate={site.STUDENT}",
)
PAGES = {
    "stranger": (
        *("/", "/gallery", "/lesson/a-node-dies", "/tasks", "/course/code", "/teach/enter"),
        *("/enroll/join", f"/signin/link{site.STUDENT}"),
    ),
    "student": (
        "/courses/course",
        *(f"/courses/course/assignments/{each}" for each in (site.HOMEWORK, site.EXAM)),
    ),
    "instructor": (
        *("/teach", "/teach/courses", "/teach/tasks", "/teach/account", "/teach/accounts"),
        *("/lti/platforms", "/lti/platforms/9001"),
        *("/teach/courses/empty/assignments", "/teach/courses/empty/plan"),
        *(f"{COURSE}/{each}" for each in COURSE_PAGES),
    ),
}
TYPED = {
    "title": "New title", "name": "New name", "school_id": "42", "time_zone": "Europe/Berlin",
    "points": "8", "note": "New note", "due_at": "2090-06-01T09:00", "first_day": "2091-01-05",
    "start": "2090-03-02", "minutes": "40", "room_code": "ROOM", "username": "admin",
    "password": "an old password", "text": "Name,Student ID\nAna,77", "confirmation": "Cloud",
    "old_password": "an old password", "new_password1": "a new secret",
    "new_password2": "a new secret", "since": "2090-01-02", f"{site.HOMEWORK}-points": "8",
}  # fmt: skip
"""What the visitor types into every form that has such a field."""
EDITS: tuple[Data, ...] = (
    {"kind": ["tasks"], "tasks": site.TASKS[:1]},
    {"due_day": ["2021-01-05"]},
    {"minutes": ["1"]},
    {"extra_time_percent": ["0"]},
    {"attempts_max": [""], "room_code": [""], "hides_solutions": []},
    {"checks_max": [""]},
    {f"{site.HOMEWORK}-due_at": ["2021-01-05T09:00"], f"{site.EXAM}-due_at": ["2021-01-05T09:00"]},
)
"""A form that has the first of these fields is also sent with them. Most harm started work or turn a rule off."""
UNREPEATABLE = ("secret", "person_id", "submission_id", "weights")
"""These depend on the secret key, the tests that ran before, or the tasks' points."""


def list_requests(browser: Client, page: str) -> Iterator[tuple[str, Data]]:
    """Yield what a visitor sends from a page."""
    with site.undone():
        response = browser.get(page)
    for url, shown in read_forms(response.content.decode(), page):
        data = shown | {name: [TYPED[name]] for name in shown if name in TYPED}
        yield url, data
        for edit in EDITS:
            if next(iter(edit)) in data:
                yield url, {name: values for name, values in (data | edit).items() if values}


def record_request(browser: Client, url: str, data: Data) -> dict[str, Any]:
    """Send a request twice, and leave out the values that differ, such as times and secrets."""
    with site.undone():
        response, first = site.send(browser, url, data)
    if response.status_code == 200 and b"Save anyway" in response.content:
        *_, answer = read_forms(response.content.decode(), url)
        return record_request(browser, *answer)
    with site.undone():
        second = site.send(browser, url, data)[1]
    changes = {
        key: {
            name: value if second[key][name] == value and name not in UNREPEATABLE else site.ANY
            for name, value in row.items()
        }
        for key, row in first.items()
    }
    # The sample plan follows the lessons and tasks of each release.
    kept = None if url.endswith("/plan/sample") else changes
    return {"url": url, "data": data, "status": response.status_code, "changes": kept}


def record(release: str) -> None:
    """Write one line for each request that the site accepts. Of a row of similar buttons, only the first counts."""
    bootstrap.start_valkey()
    setup_test_environment()
    setup_databases(verbosity=0, interactive=False)
    with site.undone():
        browsers, lines = site.build_site(), {}
        for visitor, pages in PAGES.items():
            for url, data in (e for page in pages for e in list_requests(browsers[visitor], page)):
                exact = repr((url, data))
                key = (
                    exact
                    if url.startswith("/teach/courses")
                    else repr((url.rpartition("/")[2], *data))
                )
                if key not in lines:
                    lines[key] = {"visitor": visitor} | record_request(browsers[visitor], url, data)
    accepted = (json.dumps(each) + "\n" for each in lines.values() if each["status"] < 400)
    Path(__file__).with_name(f"{release}.jsonl").write_text("".join(accepted))


if __name__ == "__main__":
    record(sys.argv[1])
