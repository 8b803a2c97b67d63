"""Grading: what counts, and what happens when hosts and workers fail."""

import io
import json
import shutil

import pytest
from django.core.management import CommandError, call_command

from clusterlab.accounts.ownership import erase
from clusterlab.content import limits as content_limits
from clusterlab.content.tasks import grader
from clusterlab.content.tasks.registry import TASKS_DIR
from clusterlab.jobs import lease, worker
from clusterlab.jobs import limits as job_limits
from clusterlab.jobs.models import INTERACTIVE, Job
from clusterlab.practice import upkeep
from clusterlab.practice.models import FAILED, GRADED, NOT_GRADED, PENDING, UNOPENED
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab, Link
from simulation.lab.lab import Lab as Universe
from tests.support.server.candidate import (
    DELETE,
    PORT,
    SELECTOR,
    TASK,
    Candidate,
    run_jobs,
    stay_up,
)

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def task_copies(tmp_path, monkeypatch):
    """Replace the bundled tasks with three copies of one, which the test can edit."""
    for name in (TASK, "second", "third"):
        shutil.copytree(TASKS_DIR / TASK, tmp_path / name)
    monkeypatch.setattr("clusterlab.content.tasks.registry.TASKS_DIR", tmp_path)
    return tmp_path


def edit(path, old: str, new: str) -> None:
    assert old in path.read_text()
    path.write_text(path.read_text().replace(old, new))


def test_a_check_reports_what_it_found_and_a_reset_starts_again() -> None:
    learner = Candidate().open()
    learner.run(SELECTOR)

    assert learner.act("check")["is_checking"]
    run_jobs("tasks")

    state = learner.state()
    assert (state["points"], state["max_points"], state["is_checking"]) == (2, 4, False)
    assert [each["passed"] for each in state["checks"]] == [True, False, True]
    found = "".join(piece[1] for piece in state["checks"][0]["found"])
    assert found == f"Ready endpoints: {learner.row.task.variables['replicas']}."
    after = learner.act("reset")
    assert [lab.id for lab in Lab.objects.all()] == [after["lab"]["id"]] != [state["lab"]["id"]]
    assert after["points"] is None
    learner.act("check")
    run_jobs("tasks")
    assert learner.state()["points"] == 0


def test_a_command_in_the_inbox_of_a_dead_host_counts_and_a_late_one_does_not() -> None:
    learner = Candidate().open()
    learner.run(SELECTOR)
    learner.send(PORT)

    learner.act("submit")
    learner.run(DELETE)
    run_jobs("tasks")

    assert Lab.objects.get().head == 3
    assert (learner.row.status, learner.row.points) == (GRADED, 4)
    journal = json.loads(bytes(learner.row.work.journal))
    assert [each["command"]["argv"][3] for each in journal] == ["set", "patch"]


def test_an_exam_grades_tasks_as_they_are_left_and_ends_on_time(
    task_copies, settings, clock
) -> None:
    settings.EXAM_MINUTES = 1
    learner = Candidate("exam").open()
    learner.run(SELECTOR)
    learner.open(2)
    run_jobs("tasks")
    learner.run(SELECTOR, PORT)
    state = learner.open(1).state()
    assert learner.row.points == 2
    assert (state["points"], state["checks"], state["hints_left"]) == (None, [], 0)
    assert [link.role for link in Link.objects.all()] == [Link.EXAMINEE] * 2

    stay_up(clock, 60)
    run_jobs("tasks")

    assert list(learner.attempt.tasks.values_list("status", "points", "tries")) == [
        (GRADED, 2, 1),
        (GRADED, 4, 1),
        (UNOPENED, 0, 0),
    ]
    assert (learner.attempt.used_s, Lab.objects.count(), Link.objects.count()) == (60, 2, 0)
    assert learner.state()["lab"] is None
    erase(learner.attempt.person)
    assert not Lab.objects.exists()


def test_waiting_in_a_lab_counts_as_a_change() -> None:
    learner = Candidate().open()
    learner.act("check")
    run_jobs("tasks")
    host, lab = Host("host"), learner.row.lab
    host._take(lab.id)
    learner.act("fast-forward")
    host._serve([host.labs[lab.id]])
    while host.labs[lab.id].pace.stepping:
        host._serve([host.labs[lab.id]])

    learner.act("submit")
    run_jobs("tasks")

    assert learner.row.work.final_at >= lab.begins_at + 60_000


def test_a_killed_workers_task_is_graded_after_its_lease_ends(clock) -> None:
    learner = Candidate().open()
    learner.act("submit")
    assert lease.claim(INTERACTIVE)

    upkeep.sweep()
    run_jobs("tasks")
    assert (learner.row.status, learner.row.points) == (PENDING, None)
    stay_up(clock, job_limits.LEASE_S + 1)
    run_jobs("tasks")

    assert learner.row.status == GRADED


def test_a_slow_worker_does_not_overwrite_a_newer_grade() -> None:
    learner = Candidate().open()
    learner.act("check")
    stale = lease.claim(INTERACTIVE)
    learner.run(SELECTOR)
    learner.act("check")
    run_jobs("tasks")

    worker.run(stale)

    assert learner.row.points == 2
    assert len(json.loads(bytes(learner.row.work.journal))) == 1


def test_a_failed_grade_is_not_a_zero_and_is_retried_without_the_lab(clock, monkeypatch) -> None:
    learner = Candidate().open()
    learner.run(SELECTOR)
    with monkeypatch.context() as patch:
        patch.setattr(grader, "grade", lambda *_: 1 / 0)
        learner.act("check")
        run_jobs("tasks")
    assert (learner.row.status, learner.row.points) == (FAILED, None)
    assert learner.state()["check_error"]
    Lab.objects.all().delete()

    upkeep.sweep()
    assert run_jobs("tasks") == 0
    stay_up(clock, job_limits.RETRY_FIRST_S + 1)
    run_jobs("tasks")

    assert (learner.row.status, learner.row.points) == (GRADED, 2)


def test_too_much_work_is_not_graded_until_the_work_changes(clock, monkeypatch) -> None:
    learner = Candidate().open()
    with monkeypatch.context() as patch:
        patch.setattr(content_limits, "SANDBOX_EVENTS_MAX", 1)
        learner.run(SELECTOR)
        learner.act("check")
        run_jobs("tasks")
    stay_up(clock, job_limits.RETRY_FIRST_S + 1)
    run_jobs("tasks")
    assert (learner.row.status, learner.row.points) == (NOT_GRADED, None)
    assert "Remove pods" in learner.state()["check_error"]

    learner.run(PORT)
    learner.act("check")
    run_jobs("tasks")

    assert (learner.row.status, learner.row.points) == (GRADED, 4)


def test_a_practice_check_does_not_wait_behind_exams(task_copies) -> None:
    examinee, learner = Candidate("exam").open(), Candidate().open()
    examinee.act("submit")
    learner.act("check")

    worker.run_next(INTERACTIVE)

    assert (learner.row.status, examinee.row.status) == (GRADED, PENDING)


def test_a_waiting_task_that_has_no_job_gets_one() -> None:
    learner = Candidate().open()
    learner.act("submit")
    Job.objects.all().delete()

    upkeep.sweep()
    run_jobs("tasks")

    assert learner.row.status == GRADED


def test_a_broken_setup_is_reported_and_is_not_a_zero(task_copies) -> None:
    edit(task_copies / TASK / "task.yaml", "setup:\n", "setup:\n  - kubectl get pod missing\n")
    learner = Candidate().open()

    assert "couldn't set up" in learner.state()["lab_error"]
    learner.act("submit")
    assert (learner.row.status, learner.row.points) == (FAILED, None)


def test_a_finished_task_can_be_reopened_and_regraded_without_its_lab(task_copies) -> None:
    learner = Candidate().open()
    learner.run(SELECTOR)
    learner.act("submit")
    assert learner.client.post(f"{learner.url}/1/reopen").status_code == 409
    run_jobs("tasks")
    Lab.objects.all().delete()
    edit(task_copies / TASK / "task.yaml", "endpoints:\n    points: 2", "endpoints:\n    points: 3")
    edit(task_copies / TASK / "en.md", "# Fix a Service", "# A new title")
    edit(task_copies / TASK / "en.md", "Ready endpoints", "Endpoints")

    call_command("regrade", TASK, stdout=(output := io.StringIO()))
    page = learner.client.post(f"{learner.url}/1/reopen")["Location"]

    row = learner.row
    assert (row.points, row.max_points, row.task.texts["en"].title) == (3, 5, "Fix a Service")
    assert learner.state()["checks"][0]["found"][0] == ["text", "Endpoints: "]
    assert "2/4 -> 3/5" in output.getvalue()
    with pytest.raises(CommandError, match="no valid task"):
        call_command("regrade", "missing")
    host, lab = Host("host"), Lab.objects.get()
    host._take(lab.id)
    assert host.labs[lab.id].universe.digest() == Universe.thaw(*row.work.final_snapshot).digest()
    assert page.endswith("&picture=apps")
    assert page.partition("&")[0] in learner.client.get("/").text
