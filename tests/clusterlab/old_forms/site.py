"""The site on which requests are recorded and replayed.

Recordings depend on these IDs and values. Give new columns a value here, and leave the rest alone.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime
from typing import Any

from django.apps import apps
from django.contrib.auth.models import User
from django.db import transaction
from django.test import Client

from clusterlab.courses import dates
from clusterlab.courses.models import AssignedAttempt, Assignment, Course, Staff, Student
from clusterlab.lti.models import Platform
from clusterlab.practice.models import Attempt
from clusterlab.runtime import keys
from tests.support.server.courses import enroll
from tests.support.server.html_forms import Data

LESSON, HOMEWORK, EXAM, DELETED, EXAMINEE, STUDENT, DROPPED = range(9001, 9008)
"""High enough that no other test's rows have these IDs."""
PAST, DUE, EXTENDED = (datetime(year, 1, 5, 14, 59, tzinfo=UTC) for year in (2020, 2090, 2091))
TASKS = ["deploy-an-app", "fix-a-service"]
WATCHED = (
    *("auth.User", "lti.Platform", "courses.Course", "courses.Staff", "courses.Invitation"),
    *("courses.Student", "courses.Assignment", "courses.Adjustment", "courses.AssignedAttempt"),
)
ANY = "*"
"""In a recording, a value that differs each time."""
Rows = dict[str, dict[str, Any]]


def build_site() -> dict[str, Client]:
    """Create a course with every setting in use and an exam in progress. Return its visitors' browsers."""
    course = Course.objects.create(
        id="course", title="Cloud", time_zone="Asia/Seoul", join_secret="join",
        needs_class_code=True, has_exposed_links=True, starts_on=date(2090, 1, 2),
        category_weights={"quiz": 40, "exam": 60},
    )  # fmt: skip
    Course.objects.create(id="deleted", title="Cloud", is_open=False, deleted_at=dates.now())
    Course.objects.create(id="empty", title="Cloud")
    admin = User.objects.create_superuser("admin", password="an old password", id=9001)
    for user in (admin, User.objects.create_user("colleague", id=9002)):
        Staff.objects.create(id=user.pk, course=course, user=user)
    Staff.objects.create(id=9003, course_id="deleted", user=admin)
    Staff.objects.create(id=9004, course_id="empty", user=admin)
    urls = dict.fromkeys(("issuer", "auth_url", "token_url", "jwks_url"), "https://lms.example")
    Platform.objects.create(
        id=9001, name="LMS", client_id="1", deployment_ids="1", sites="https://a.example", **urls
    )
    _add_assignments(course)
    browsers = {"instructor": Client(), "stranger": Client(), "student": _add_students(course)}
    browsers["instructor"].force_login(admin)
    return browsers


def _add_assignments(course: Course) -> None:
    shared = {"points": 10, "opens_at": PAST, "due_at": DUE, "hides_solutions": True}
    tasks = {"items": TASKS, "weights": dict.fromkeys(TASKS, 5)}
    lesson = {"items": ["a-node-dies"], "challenges": ["a-node-dies"], "late_penalty_percent": 10}
    exam = {"minutes": 30, "room_code": "ROOM", "is_roster_only": True, "is_single_device": True}
    graded = tasks | {"purpose": "graded", "graded_since": PAST}
    for id, kind, values in (
        (LESSON, "lessons", lesson),
        (HOMEWORK, "tasks", graded | {"attempts_max": 2, "checks_max": 2, "category": "quiz"}),
        (EXAM, "exam", tasks | exam | {"accepts_late": False, "closes_lessons": True}),
        (DELETED, "exam", tasks | {"is_released": True, "deleted_at": dates.now()}),
    ):
        Assignment.objects.create(id=id, course=course, title="Cloud", kind=kind, **shared | values)


def _add_students(course: Course) -> Client:
    browsers = {}
    for id, values in (
        (EXAMINEE, {"extra_time_percent": 50, "email": "a@example.edu", "lms_columns": {"ID": "1"}}),
        (STUDENT, {"is_self_enrolled": True}),
        (DROPPED, {"dropped_at": PAST}),
    ):  # fmt: skip
        student, browsers[id] = enroll(course, f"Student {id}", str(id))
        student.sign_ins.update(student=id)
        Student.objects.filter(pk=student.pk).update(id=id, secret=f"link{id}", **values)
    examinee = Student.objects.get(pk=EXAMINEE)
    examinee.submissions.create(assignment_id=HOMEWORK, scores={TASKS[1]: [[1, 0]]})
    examinee.adjustments.create(id=9001, assignment_id=EXAM, due_at=EXTENDED, points=3, note="Ill")
    examinee.adjustments.create(id=9002, assignment_id=HOMEWORK, is_excused=True)
    attempt = Attempt.objects.create(person=examinee.person, mode="exam", limit_s=50 * 60)
    submission = examinee.submissions.create(assignment_id=EXAM, is_grading=True)
    AssignedAttempt.objects.create(id=9001, attempt=attempt, submission=submission, added_minutes=5)
    return browsers[STUDENT]


@contextmanager
def undone() -> Iterator[None]:
    """Roll back what a block writes, as pytest-django does for a whole test."""
    keys.connection().flushdb()
    block = transaction.atomic()
    block._from_testcase = True
    with block:
        yield
        transaction.set_rollback(True)


def send(browser: Client, url: str, data: Data) -> tuple[Any, Rows]:
    """POST with a copy of a browser. Return the response, and the columns that changed in each row."""
    copy = Client()
    copy.cookies.load({name: each.value for name, each in browser.cookies.items()})
    before = _read_rows()
    response = copy.post(url, data)
    after = _read_rows()
    changes: Rows = {key: {"erased": True} for key in before.keys() - after.keys()}
    for number, key in enumerate((key for key in after if key not in before), 1):
        # The IDs of new rows depend on which tests ran before.
        row = {name: value for name, value in after[key].items() if name != "id"}
        changes[f"new {key.split()[0]} {number}"] = row
    for key in before.keys() & after.keys():
        if row := {name: value for name, value in after[key].items() if value != before[key][name]}:
            changes[key] = row
    return response, dict(sorted(changes.items()))


def _read_rows() -> Rows:
    rows = {
        f"{model.__name__} {row['id']}": {n: v for n, v in row.items() if n != "active_at"}
        for model in map(apps.get_model, WATCHED)
        for row in model._base_manager.order_by("pk").values()
    }
    return dict(json.loads(json.dumps(rows, default=str)))
