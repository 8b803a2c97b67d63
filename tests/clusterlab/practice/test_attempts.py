"""Attempts: starting them, their clock, and what a learner may do."""

from collections import Counter
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.accounts.models import Person
from clusterlab.accounts.retention import delete_stale_persons
from clusterlab.content.tasks.registry import TASKS_DIR, all_tasks
from clusterlab.content.tasks.schema import TOPICS
from clusterlab.jobs.models import Job
from clusterlab.practice import attempts, limits, selection, timing, upkeep
from clusterlab.practice.models import FAILED, GRADED, Attempt
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab, Link
from simulation.kernel.units import MINUTE, SECOND
from tests.support.server.candidate import TASK, Candidate, host_all_labs, run_jobs, stay_up
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def catalog(tmp_path_factory, monkeypatch) -> None:
    """Replace the bundled tasks with four for each topic."""
    folder = tmp_path_factory.getbasetemp() / "four-tasks-per-topic"
    for name, topic in [(TASK, "cluster"), *((f"{t}-{n}", t) for t in TOPICS for n in "abcd")]:
        if not (folder / name).exists():
            (folder / name).mkdir(parents=True)
            for file in (TASKS_DIR / TASK).iterdir():
                text = file.read_text().replace("topic: networking", f"topic: {topic}")
                (folder / name / file.name).write_text(text)
    monkeypatch.setattr("clusterlab.content.tasks.registry.TASKS_DIR", folder)


@pytest.fixture
def short_exam(settings) -> Candidate:
    settings.EXAM_TASKS, settings.EXAM_MINUTES = 2, 2
    return Candidate("exam")


def test_an_exam_follows_the_curriculum_and_costs_no_labs() -> None:
    learner = Candidate("exam")

    topics = Counter(learner.attempt.tasks.values_list("topic", flat=True))
    assert topics == selection.EXAM_WEIGHTS
    assert learner.state()["left_s"] == 7_200
    learner.act("submit")
    assert {row.points for row in learner.attempt.tasks.all()} == {0}
    assert (run_jobs("tasks"), Lab.objects.count()) == (0, 0)


def test_new_attempts_prefer_weak_topics_and_unseen_tasks() -> None:
    person, tasks = Person.new()[0], all_tasks()
    earlier = attempts.start_attempt(
        person, "practice", [tasks["networking-a"], tasks["workloads-a"]]
    )
    attempts.finish(earlier)
    earlier.tasks.update(status=GRADED, opened_at=1)
    earlier.tasks.filter(topic="workloads").update(points=4)

    short = selection.pick_short_exam(person)

    assert len(short) == 5
    assert {tasks[name].definition.topic for name in short[:2]} == {"networking"}
    assert not any(name.startswith("workloads") for name in short)
    assert not {"networking-a", "workloads-a"} & {*short, *selection.pick_exam(person)}
    assert selection.pick_missed(earlier) == ["networking-a"]


def test_the_short_practice_exam_has_five_tasks_in_half_an_hour() -> None:
    attempt = Candidate("exam", short="").attempt

    assert (attempt.mode, attempt.tasks.count(), attempt.limit_s) == ("exam", 5, 1800)


def test_a_stored_drill_goes_on_as_a_short_exam() -> None:
    learner = Candidate("exam", short="").open()
    Attempt.objects.update(mode="drill")
    Link.objects.update(role=Link.OWNER)

    migrate_again("practice", "0012_short_exams")

    assert (learner.state()["mode"], learner.row.link.role) == ("exam", Link.EXAMINEE)
    learner.act("submit")
    assert "Practice exam" in learner.client.get(f"{learner.url}/results").text


def test_starting_again_resumes_at_the_same_task(short_exam) -> None:
    attempts.open_task(short_exam.attempt, 2)

    again = short_exam.client.post("/tasks/start", {"mode": "exam"})
    double_click = attempts.start_attempt(short_exam.attempt.person, "exam", [], 60)

    assert again["Location"] == short_exam.client.get(short_exam.url)["Location"]
    assert again["Location"] == f"{short_exam.url}/2"
    assert double_click == Attempt.objects.get()


def test_an_outage_does_not_count_even_on_the_first_request_after_it(short_exam, clock) -> None:
    stay_up(clock, 50)
    assert short_exam.state()["left_s"] == 70

    clock.advance(3_600)
    assert short_exam.state()["left_s"] == 70
    clock.advance(3_600)
    stay_up(clock, 1)
    stay_up(clock, 65)
    assert short_exam.state()["left_s"] == 5

    clock.advance(6)
    host_all_labs()
    assert short_exam.act("flag", 409)["error"] == "This attempt has ended."
    assert short_exam.attempt.used_s == 120
    assert short_exam.client.get(short_exam.url)["Location"].endswith("/results")


def test_the_clock_stops_while_only_the_web_server_is_down(short_exam, clock) -> None:
    timing.announce_web_server()

    stay_up(clock, 600)
    timing.announce_web_server()
    stay_up(clock, 1)

    assert short_exam.state()["left_s"] == 120


def test_an_exam_closes_every_source_of_help(settings) -> None:
    settings.EXAM_TASKS = 1
    practice = Candidate()
    assert len(practice.act("hint")["hints"]) == 1
    exam = Candidate("exam", practice.client)

    for learner in (exam, practice):
        learner.act("hint", 403)
        learner.act("check", 403)
        assert learner.state()["hints"] == learner.state()["checks"] == []
        assert learner.state()["is_closed_by_exam"] == (learner is practice)
    assert exam.client.post("/tasks/start", {"mode": "practice", "task": TASK}).status_code == 403

    exam.act("submit")
    assert len(practice.act("hint")["hints"]) == 2
    Candidate("exam", exam.client, **{"from": exam.id}).act("hint", 403)


def test_a_lost_preparation_is_queued_again_once(clock) -> None:
    learner = Candidate()
    attempts.open_task(learner.attempt, 1)
    Job.objects.all().delete()
    learner.act("check", 409)

    for _ in range(3):
        stay_up(clock, limits.LAB_WAIT_S + 1)

    assert Job.objects.count() == 1
    run_jobs("tasks")
    assert learner.state()["lab"]["id"] == Lab.objects.get().id
    assert b"/lab/" + Lab.objects.get().id.encode() not in learner.client.get("/").content


def test_a_task_whose_lab_never_started_is_not_a_zero(short_exam, clock) -> None:
    attempts.open_task(short_exam.attempt, 1)

    stay_up(clock, 120)
    assert short_exam.state()["left_s"] == 120
    short_exam.act("submit")
    run_jobs("tasks")

    assert (short_exam.row.status, short_exam.row.points, Lab.objects.count()) == (FAILED, None, 0)


def test_fast_forward_runs_a_minute_and_then_continues_in_real_time(short_exam, clock) -> None:
    host, lab = Host("host"), short_exam.open().row.lab
    host._take(lab.id)
    hosted = host.labs[lab.id]

    short_exam.act("fast-forward")
    host._serve([hosted])
    while hosted.pace.stepping:
        host._serve([hosted])
    clock.advance(0.5)
    host._serve([hosted])

    assert hosted.universe.now - lab.begins_at == pytest.approx(MINUTE + SECOND / 2, abs=5)


def test_recorded_commands_and_checks_are_limited(monkeypatch, settings) -> None:
    monkeypatch.setattr(limits, "RECORDED_CHARACTERS_MAX", 12)
    monkeypatch.setattr(limits, "CHECKS_PER_HOUR", 1)
    settings.LABS_PER_HOUR = 1
    learner = Candidate().open()

    learner.act("command", line="oldest")
    learner.act("command", line="ap\0ply", file="a: 1")
    learner.act("check")

    assert learner.row.commands == [{"at": 0, "line": "apply", "file": "a: 1"}]
    assert "too many checks" in learner.act("check", 429)["error"]
    assert "too many labs" in learner.act("reset", 429)["error"]
    assert learner.client.post("/tasks/start", {"mode": "exam"}).status_code == 429


def test_a_command_that_is_sent_again_is_recorded_once() -> None:
    learner = Candidate().open()

    for id in ("a", "a", "b", "", ""):
        learner.act("command", line="ls", id=id)

    assert len(learner.row.commands) == 4


def test_bad_requests_get_clear_errors() -> None:
    learner, stranger = Candidate(), Client()

    assert learner.act("flag")["tasks"][0]["is_flagged"]
    assert learner.act("explode", 400)["error"] == learner.act("flag", 400, on="yes")["error"]
    assert stranger.get(f"{learner.url}/1/state").status_code == 404
    for url in (f"{learner.url}/2/state", f"{learner.url}/{10**30}/state", "/tasks/attempts/%00"):
        assert learner.client.get(url).status_code == 404
    assert stranger.post("/tasks/start", {"mode": "quiz"}).status_code == 400
    assert stranger.post("/tasks/start", {"mode": "practice", "task": "../x"}).status_code == 404
    assert stranger.post("/tasks/start", {"mode": "exam", "from": learner.id}).status_code == 404
    assert Person.objects.count() == 1


def test_attempts_keep_their_person_for_a_year() -> None:
    Candidate().open()
    next_week = timezone.now() + timedelta(days=7)

    upkeep.forget_attempts()
    assert delete_stale_persons(next_week) == 0
    Attempt.objects.update(started_at=timezone.now() - timedelta(days=366))
    upkeep.forget_attempts()

    assert (delete_stale_persons(next_week), Lab.objects.count()) == (1, 0)
