"""A site is backed up while it saves commands and grades, and restored in another folder."""

import csv
import io
import os
import sqlite3
import time
from contextlib import ExitStack, closing
from itertools import cycle
from pathlib import Path

import pytest

from clusterlab.runtime import keys
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.running import (
    NO_BACKGROUND_WORKERS,
    PATIENCE_S,
    House,
    Site,
    Viewer,
    Visitor,
    house_for_tests,
    manage,
    run,
    start,
    wait_until,
)

KEEP_GRADING = """
import itertools, os, time
from django.db import connection, transaction
connection.cursor().execute("PRAGMA busy_timeout = 300000")
course = Course.objects.create(id="cloud", title="Cloud")
Staff.objects.create(course=course, user=User.objects.create_user("ada", password="secret"))
work = course.assignments.create(title="Homework", kind="tasks", items=["fix-a-service"], points=10)
for number in itertools.count():
    with transaction.atomic():
        student = course.students.create(name="Student", school_id=str(number))
        Adjustment.objects.create(student=student, assignment=work, points=number % 10)
    with open(os.environ["TALLY"], "a") as tally:
        tally.write(".")
    time.sleep(0.02)
"""


def apply(lab: Viewer, action: str, node: str) -> str:
    reply = lab.ask({"do": action, "node": node})
    assert reply["t"] == "applied", reply
    return reply["id"]


def exported_grades(site: Site) -> dict[int, str]:
    instructor = Visitor(site.url)
    form = instructor.opener.open(f"{site.url}/teach").geturl()
    instructor.post(form.removeprefix(site.url), username="ada", password="secret")
    export = instructor.opener.open(f"{site.url}/teach/courses/cloud/grades.csv?format=moodle")
    rows = csv.DictReader(io.StringIO(export.read().decode()))
    return {int(row["ID number"]): row["Homework"] for row in rows}


def back_up_under_load(house: House, labs: list[Viewer], file: Path) -> tuple[set[str], int]:
    """Return the IDs of the commands, and the number of grades, that were saved before the backup began."""
    tally = file.with_name("tally")
    tally.touch()
    argv = ["manage.py", "shell", "-c", KEEP_GRADING]
    grader = start(argv, house.environ | {"TALLY": str(tally)})
    try:
        wait_until(lambda: len(tally.read_text()) >= 20 or grader.poll() is not None)
        saved = {apply(lab, "power-off", "worker-3") for lab in labs}, len(tally.read_text())
        backup = start(["-m", "clusterlab", "backup", str(file)], house.environ)
        actions = cycle(("power-off", "power-on"))
        while backup.poll() is None:
            action = next(actions)
            for lab in labs:
                lab.ask({"do": action, "node": "worker-2"})
            # This stays under a socket's rate limit.
            time.sleep(0.2)
        assert backup.wait(PATIENCE_S) == 0 and grader.poll() is None
        return saved
    finally:
        grader.kill()
        grader.wait()


@pytest.mark.slow
def test_everything_saved_before_a_backup_is_found_elsewhere(tmp_path: Path) -> None:
    first, second, file = tmp_path / "first", tmp_path / "second", tmp_path / "backup.tar.gz"
    copy_migrated_database(first / FILE_NAME)
    with house_for_tests(first, DATABASE_URL="") as house:
        house.start_worker()
        house.start_web()
        wait_until(house.is_ready)
        labs = [house.open_lab() for _ in range(3)]
        commands, grade_count = back_up_under_load(house, labs, file)
        house.close_viewers()

    # The new site shares the first one's Redis, which has moved on since the backup.
    keys.connection().set(keys.lab_time("later"), "newer than the backup")
    environ = house.environ | NO_BACKGROUND_WORKERS | {"CLUSTERLAB_STATE": str(second)}
    manage(environ, "restore", str(file))
    with closing(sqlite3.connect(second / FILE_NAME)) as database:
        journal = {id for (id,) in database.execute("SELECT command_id FROM runtime_journalentry")}
    assert commands <= journal

    with ExitStack() as cleanup:
        site = Site(second, HOST_WORKERS="1", **environ)
        cleanup.callback(site.end)
        cleanup.callback(house.close_viewers)
        house.port = site.port
        for lab in labs:
            snapshot = Viewer(house, lab.lab, lab.secret).until(
                lambda each: each["t"] == "snapshot"
            )
            assert snapshot["state"]["machine"]["worker-3"]["power"] == "off"
        grades = exported_grades(site)
        assert len(grades) >= grade_count
        assert grades == {number: str(number % 10) for number in range(len(grades))}
        assert not keys.connection().exists(keys.lab_time("later"))
        code, output = run(["-m", "clusterlab", "restore", str(file)], os.environ | environ)
        assert code == 1 and f"is running ({site.url}/)" in output
