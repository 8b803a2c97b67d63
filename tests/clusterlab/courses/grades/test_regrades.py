"""Regrading an assignment from the browser."""

import pytest
from msgspec.structs import replace

from clusterlab.authoring.models import AuthoredTask
from clusterlab.courses.models import EXAM, Change
from clusterlab.jobs.models import Job
from clusterlab.practice.kinds import KINDS, Kind
from tests.support.server.assignments import Learner
from tests.support.server.author import DEFINITION, TEXT, Author
from tests.support.server.candidate import TASK, run_jobs
from tests.support.server.courses import assign, enroll, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def hand_in(task, line):
    learner = Learner(items=[task.name]).start(task.name).open()
    learner.run(line)
    learner.act("submit")
    run_jobs("tasks")
    return learner


def regrade(learner):
    """Press Regrade twice, and return the change log."""
    course = learner.student.course
    staff, url = staff_client(course), f"{course.url}/assignments/{learner.assignment.pk}"
    pages = [staff.post(f"{url}/regrade", follow=True) for _ in range(2)]
    run_jobs("tasks")
    return pages[0].text + staff.get(f"{course.url}/log").text


def test_a_regrade_uses_the_corrected_checks_in_one_assignment_only():
    author = Author()
    author.upload()
    mine, other = (hand_in(author.task, "kubectl create configmap coffee") for _ in range(2))
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    assert mine.grade.points == 0
    assert regrade(mine).count("“Homework” from 0 to 10") == 1
    assert (mine.grade.points, other.grade.points) == (10, 0)


class HalfCredit(Kind):
    name = "half-credit"

    def claims(self, task):
        return True

    def grade(self, row, start, final, pause):
        grade = super().grade(row, start, final, pause)
        return replace(grade, points=grade.points // 2)

    def keep_pass(self, final):
        return {"won_shop": "kept"}


def test_a_regrade_gives_what_the_kind_of_exercise_gives_new_work(monkeypatch):
    monkeypatch.setitem(KINDS, HalfCredit.name, HalfCredit())
    author = Author()
    author.upload()
    early = hand_in(author.task, "kubectl create configmap coffee")
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    late = hand_in(author.task, "kubectl create configmap coffee")

    regrade(early)

    assert 0 < early.grade.points == late.grade.points < 10
    assert early.row.won_shop == late.row.won_shop == "kept"


def test_a_regrade_takes_the_keys_that_a_kind_grades_by(monkeypatch):
    monkeypatch.setitem(KINDS, HalfCredit.name, HalfCredit())
    monkeypatch.setattr(HalfCredit, "grading_keys", ("checks", "solution"))
    author = Author()
    author.upload()
    learner = hand_in(author.task, "kubectl create configmap tea")
    author.edit({"task.yaml": DEFINITION.replace("create configmap", "create cm")})

    regrade(learner)

    assert "create cm" in str(learner.row.task.definition.solution)


def test_an_open_attempt_gets_the_new_requirements_and_a_note():
    author, text = Author(), TEXT.replace("## hints", "\n- Name it tea.\n\n## hints")
    author.upload({"task.yaml": DEFINITION, "en.md": text})
    learner = Learner(items=[author.task.name]).start(author.task.name).open()
    learner.run("kubectl create configmap tea")
    learner.act("check")
    run_jobs("tasks")
    regrade(learner)
    assert "regraded" not in learner.state()["credit"] + learner.read(learner.page)

    author.edit(
        {"task.yaml": DEFINITION.replace("tea", "milk"), "en.md": text.replace("tea.", "milk.")}
    )
    regrade(learner)

    assert "Name it milk." in str(learner.state()["requirements"])
    assert "Name it tea." not in learner.read(f"{learner.url}/1")
    assert "regraded" in learner.state()["credit"]
    assert "regraded" in learner.read(learner.page)


def test_a_regrade_names_the_assignments_that_still_have_the_old_checks():
    author = Author()
    author.upload()
    learner = hand_in(author.task, "kubectl create configmap tea")
    first, course = learner.assignment, learner.student.course
    learner.assignment = second = assign(course, items=[author.task.name])
    assert "old checks" not in regrade(learner)
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    assert f"old checks: “{first.title}”." in regrade(learner)
    learner.assignment = first
    assert "old checks" not in regrade(learner)
    learner.assignment = second
    assert "old checks" not in regrade(learner)


@pytest.mark.parametrize("stage", ["working", "moved on", "submitted"])
def test_a_regrade_reaches_an_exam_that_has_no_grade_yet(clock, stage):
    author = Author()
    author.upload()
    name = author.task.name
    learner = Learner(kind=EXAM, items=[name, TASK], minutes=30).start().open()
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    learner.run("kubectl create configmap coffee")
    if stage == "moved on":
        learner.open(2)
        run_jobs("tasks")
    if stage == "submitted":
        learner.act("submit")
        # The regrade comes before the first grade.
        Job.objects.all().delete()

    regrade(learner)
    learner.act("submit")
    run_jobs("tasks")

    assert learner.grade.points == 5


def test_an_exam_keeps_its_revision_until_it_is_regraded(clock):
    author = Author()
    author.upload()
    learner = Learner(kind=EXAM, items=[author.task.name], minutes=30).start()
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})

    def start_as(name):
        learner.client = enroll(learner.student.course, name)[1]
        return str(learner.start().row.task.definition.checks)

    assert "coffee" not in start_as("Second")
    regrade(learner)
    assert "coffee" in start_as("Third")


def test_work_that_cannot_be_regraded_keeps_its_score():
    author = Author()
    author.upload()
    learner = hand_in(author.task, "kubectl create configmap tea")
    AuthoredTask.objects.update(published=None)
    assert "couldn’t be regraded" in regrade(learner)
    assert learner.grade.points == 10


def test_an_assignment_without_work_has_nothing_to_regrade():
    assert "no graded work" in regrade(Learner())
    assert not Change.objects.exists()
