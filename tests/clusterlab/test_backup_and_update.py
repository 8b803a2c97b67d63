"""Backing up, updating and going back, by the commands of docs/backups.md and docs/updating.md."""

import os
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from clusterlab.runtime.site.supervisor import die_with_parent
from tests.support.server.author import FILES
from tests.support.server.running import (
    NO_BACKGROUND_WORKERS,
    PATIENCE_S,
    ROOT,
    TEST_SETTINGS,
    House,
    Viewer,
    Visitor,
)
from tests.support.server.update_guide import commands

pytestmark = pytest.mark.slow
LESSON = "lessons/07-a-node-dies"
"""One is enough, and each new release parses all of its lessons again."""
PARTS = ("manage.py", "clusterlab", "simulation", LESSON, "week", "static", "templates", "locale")
SETTINGS = Path("tests/support/server/settings.py")
AS_ANYBODY = ("-c", "user.name=a", "-c", "user.email=a@example.org")
CREATE_COURSE = """
from django.contrib.auth.models import User
from clusterlab.courses.models import Adjustment, Course, Staff, Submission
course = Course.objects.create(id="cloud", title="Cloud Computing")
Staff.objects.create(course=course, user=User.objects.create_user("instructor", password="secret"))
first = course.students.create(name="Student 01", school_id="00123", secret="first-link")
second = course.students.create(name="Student 02", school_id="00456")
work = course.assignments.create(title="Homework", kind="tasks", items=["fix-a-service"], points=10)
scores = {"fix-a-service": [[0.5, 0]]}
Submission.objects.create(student=first, assignment=work, scores=scores, is_finished=True)
Adjustment.objects.create(student=second, assignment=work, points=7, note="Shown in class")
"""
CREATE_TASK = f"""
from clusterlab.authoring import storage
task = User.objects.get(username="instructor").tasks.create(id="mine")
storage.publish(storage.add_revision(task, {FILES!r}))
"""
GRADES = [
    "ID number,Email address,Full name,Homework",
    "00123,(none),Student 01,5",
    "00456,(none),Student 02,7",
]


class Checkout(House):
    """Somebody's clone of ClusterLab, with its state in the folder where it is by default."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder / ".run", "")
        self.folder = folder
        ours = ("REDIS_URL", "DATABASE_URL", "CLUSTERLAB_STATE")
        environ = {name: value for name, value in os.environ.items() if name not in ours}
        self.environ = {**environ, "PORT": str(self.port), "TMPDIR": str(folder.parent)}
        self.environ |= {**TEST_SETTINGS, **NO_BACKGROUND_WORKERS, "HOST_WORKERS": "1"}
        self.server: subprocess.Popen[bytes] | None = None

    def type(self, lines: list[str]) -> None:
        """Run lines in a shell; `make run` without what it installs and builds first."""
        for line in lines:
            if line.endswith(start := " && HOST=0.0.0.0 make run"):
                self.type([line.removesuffix(start)])
                self.run()
                continue
            result = subprocess.run(
                ["sh", "-c", line],
                cwd=self.folder,
                env=self.environ,
                capture_output=True,
                text=True,
            )
            assert result.returncode == 0, f"{line}\n{result.stdout}{result.stderr}"

    def shell(self, code: str) -> None:
        """Run Python code with the site's database."""
        self.type([f".venv/bin/python manage.py shell -c {shlex.quote(code)}"])

    def run(self) -> None:
        """Start it and wait until it says its address."""
        log = self.folder.parent / "log"
        self.server = subprocess.Popen(
            [".venv/bin/python", "manage.py", "up"],
            cwd=self.folder,
            env=self.environ,
            preexec_fn=die_with_parent,
            stdout=log.open("wb"),
            stderr=subprocess.STDOUT,
        )
        deadline = time.monotonic() + PATIENCE_S
        while "ClusterLab is running" not in log.read_text():
            assert self.server.poll() is None and time.monotonic() < deadline, log.read_text()
            time.sleep(0.1)

    def stop(self) -> None:
        """Press Ctrl-C."""
        if self.server is not None:
            self.server.send_signal(signal.SIGINT)
            self.server.wait(PATIENCE_S)
            self.server = None


def git(folder: Path, *argv: str) -> None:
    """Let the project's own repository move on."""
    subprocess.run(["git", *AS_ANYBODY, *argv], cwd=folder, check=True, capture_output=True)


@pytest.fixture
def checkout(short_tmp_path: Path) -> Iterator[Checkout]:
    """A clone of this release."""
    project, folder = short_tmp_path / "project", short_tmp_path / "clusterlab"
    project.mkdir()
    for name in PARTS:
        if (ROOT / name).is_file():
            shutil.copy(ROOT / name, project)
        else:
            shutil.copytree(
                ROOT / name, project / name, ignore=shutil.ignore_patterns("__pycache__")
            )
    (project / SETTINGS.parent).mkdir(parents=True)
    for path in (SETTINGS, SETTINGS.with_name("site_seed.py")):
        shutil.copy(ROOT / path, project / path)
    git(project, "init", "-q", "-b", "main")
    # Packing in the background would delete objects while they are being cloned.
    git(project, "config", "maintenance.auto", "false")
    git(project, "-c", "core.compression=0", "add", "-f", ".")
    git(project, "commit", "-q", "-m", "this release")
    git(short_tmp_path, "clone", "-q", str(project), str(folder))
    (folder / ".venv").symlink_to(sys.prefix)
    for name in ("clusterlab", "simulation"):
        # With bytecode and the modification times that it's valid for, nothing has to be compiled.
        being_written = shutil.ignore_patterns("*.pyc.*")
        shutil.copytree(ROOT / name, folder / name, ignore=being_written, dirs_exist_ok=True)
    running = Checkout(folder)
    try:
        yield running
    finally:
        running.stop()


def release_a_later_one(project: Path) -> None:
    """Publish a release with new rules."""
    numbers = project / "simulation" / "lab" / "genesis.py"
    text = numbers.read_text()
    assert "\nENGINE = " in text
    numbers.write_text(text.replace("\nENGINE = ", "\nENGINE = 1 + "))
    git(project, "commit", "-q", "-a", "-m", "a later release")


def seen(checkout: Checkout, lab: Viewer) -> tuple[list[str], bool]:
    """Return which machines of a lab are off, and whether it says that its rules are new."""
    viewer = Viewer(checkout, lab.lab, lab.secret)
    viewer.until(lambda message: message["t"] == "snapshot")
    off = [name for name, row in viewer.state["machine"].items() if row["power"] == "off"]
    story = [row["reason"]["key"] for row in viewer.state.get("story", {}).values()]
    return off, "lab-updated" in story


def signed_in_instructor(checkout: Checkout) -> Visitor:
    instructor = Visitor(f"http://127.0.0.1:{checkout.port}")
    # Teach itself lists the chapter's scenes, whose lessons this checkout lacks.
    form = instructor.opener.open(f"{instructor.site}/teach/courses/cloud/grades.csv").geturl()
    instructor.post(form.removeprefix(instructor.site), username="instructor", password="secret")
    return instructor


def exported_grades(instructor: Visitor) -> list[str]:
    url = f"{instructor.site}/teach/courses/cloud/grades.csv?format=moodle"
    return list(instructor.opener.open(url).read().decode().splitlines())


def test_a_running_site_is_backed_up_updated_and_rolled_back(checkout: Checkout) -> None:
    checkout.run()
    lab = checkout.open_lab()
    assert lab.ask({"do": "power-off", "node": "worker-3"})["t"] == "applied"
    checkout.shell(CREATE_COURSE + CREATE_TASK)
    instructor = signed_in_instructor(checkout)

    with pytest.raises(AssertionError, match="SECRET_KEY has another value"):
        checkout.type([f"SECRET_KEY=other {line}" for line in commands("backups.md", "Back up")])
    checkout.type(commands("backups.md", "Back up"))
    assert lab.ask({"do": "power-off", "node": "worker-1"})["t"] == "applied"
    checkout.stop()
    release_a_later_one(checkout.folder.parent / "project")
    checkout.type(commands("updating.md", "With `make run`"))
    checkout.shell(
        'Student.objects.get(name="Student 01").delete(); AuthoredTask.objects.get().delete()'
    )
    later, later_grades = seen(checkout, lab), exported_grades(instructor)
    checkout.stop()
    checkout.type(["git checkout HEAD~"])
    with pytest.raises(AssertionError, match="The data comes from a newer release"):
        checkout.run()
    checkout.type(["git switch -", *commands("updating.md", "Go back with `make run`")])
    back = seen(checkout, lab)

    assert later == (["worker-1", "worker-3"], True), "all that was stored is there"
    assert back == (["worker-1", "worker-3"], False), "it is as it was before the update"
    assert later_grades == [GRADES[0], GRADES[2]]
    assert exported_grades(instructor) == GRADES
    form = instructor.opener.open(f"{instructor.site}/teach/courses/cloud/assignments/new")
    assert "Secret recipe" in form.read().decode(), "the private task can be assigned again"
    students_page = Visitor(instructor.site).post("/signin/first-link").read().decode()
    assert "<b>Student 01</b> · Student ID: <b>00123</b>" in students_page
    assert "5 / 10" in students_page
