"""A survival level's stage: the opening disaster, tries and Why?, through the view and the real queue."""

import gzip
import json
import secrets

import msgspec
import pytest
from django.test import Client

from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import cost_of
from clusterlab.content.tasks.registry import listed_tasks
from clusterlab.courses import dates
from clusterlab.courses.models import FOR_GRADE
from clusterlab.jobs import worker
from clusterlab.jobs.models import GRADING, HEAVY, INTERACTIVE, TRIES, Job
from clusterlab.labs import limits
from clusterlab.practice import selection
from clusterlab.practice.models import GRADED, AttemptTask
from clusterlab.practice.survival import tries
from clusterlab.runtime.models import JournalEntry
from simulation.projection.frame import CAUSE_TABLES
from tests.support.server.assignments import Learner
from tests.support.server.candidate import Candidate, run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FIRST, SECOND = "survive-any-node", "survive-the-lunch-rush"


def scale(**apps):
    return [f"kubectl scale deployment {app} --replicas={count}" for app, count in apps.items()]


def post(learner, **move):
    return learner.client.post(f"{learner.url}/1/play", {"id": "1"} | move, "application/json")


def play(learner, do, **move):
    move |= {"do": do, "id": secrets.token_hex(4)}
    assert post(learner, **move).status_code == 202
    run_jobs("tasks")
    return json.loads(gzip.decompress(post(learner, **move).content))


def ask_why(learner, report):
    [played] = [each["id"] for each in report["trials"] if each["is_played"]]
    return play(learner, "why", moment=report.get("moment"), failure=played)["steps"]


def tables_at_the_verdict(report):
    tables, frames = {}, report["recording"]["frames"]
    for at, delta in frames:
        for table, key, _, row in delta if at <= frames[0][0] + report["decisive_ms"] else ():
            tables.setdefault(table, {})[key] = row
    return {name: {key: row for key, row in rows.items() if row} for name, rows in tables.items()}


def test_a_level_opens_with_its_worst_failure_and_leaves_the_lab_alone():
    learner = Candidate(task=FIRST).open()

    opening = play(learner, "opening")

    results = {each["name"]: (each["is_survived"], each["is_played"]) for each in opening["trials"]}
    assert results == {
        "worker-1": (True, False),
        "worker-2": (False, True),
        "worker-3": (True, False),
    }
    assert opening["headline"].startswith("worker-2 loses power")
    assert tables_at_the_verdict(opening)["machine"]["worker-2"]["power"] == "off"
    assert "pay" in " ".join(ask_why(learner, opening)[0]["sentences"])
    assert play(learner, "why", failure="node/worker-9")["steps"] == []
    assert not JournalEntry.objects.exists()


def test_learners_who_start_on_different_days_share_one_opening_and_its_story(clock):
    first = Candidate(task="survive-a-release").open()
    opening = play(first, "opening")
    clock.advance(100_000)
    second = Candidate(task="survive-a-release").open()

    shared = [post(each, do="opening", id="reload") for each in (first, second)]

    assert [each.status_code for each in shared] == [200, 200]
    assert json.loads(gzip.decompress(shared[1].content)) == opening
    assert ask_why(second, opening) == ask_why(first, opening)


def test_no_bundled_level_starts_differently_on_another_day(clock):
    levels = [name for name, task in listed_tasks().items() if task.definition.survival]

    def identify_openings():
        rows = [Candidate(task=each).open().row for each in levels]
        return [tries._identify_opening(each, False) for each in rows]

    today = identify_openings()
    clock.advance(100_000)

    assert identify_openings() == today != []


def test_an_opening_isnt_shared_across_levels_languages_engines_or_protection(monkeypatch):
    learner = Candidate(task=FIRST).open()
    play(learner, "opening")

    assert post(Candidate(task=SECOND).open(), do="opening").status_code == 202
    korean = Candidate(task=FIRST, client=Client(headers={"accept-language": "ko"})).open()
    assert post(korean, do="opening").status_code == 202
    with monkeypatch.context() as patch:
        patch.setattr(tries, "ENGINE", tries.ENGINE + 1)
        assert post(learner, do="opening").status_code == 202
    assert post(learner, do="opening").status_code == 200
    Learner(purpose=FOR_GRADE, graded_since=dates.now(), items=[FIRST])
    assert post(learner, do="opening").status_code == 202


def test_only_the_latest_openings_are_kept(monkeypatch):
    monkeypatch.setattr(limits, "OPENINGS_KEPT_MAX", 1)
    learners = [Candidate(task=task).open() for task in (FIRST, SECOND)]

    for each in learners:
        play(each, "opening")

    assert [post(each, do="opening").status_code for each in learners] == [202, 200]


def test_an_opening_survives_the_deletion_of_the_attempt_that_asked_first():
    first, second = (Candidate(task=FIRST).open() for _ in range(2))
    for each in (first, second):
        post(each, do="opening")
    assert Job.objects.filter(task=tries.work.name).count() == 1

    AttemptTask.objects.filter(attempt=first.id).delete()
    run_jobs("tasks")

    assert play(second, "opening")["outcome"] == "lost"


def test_a_try_needs_neither_the_lessons_workers_nor_the_chaos_tests():
    learner = Candidate(task=FIRST).open()
    # Opening the level woke the grading workers for the other queues, which had no workers yet.
    run_jobs(GRADING)
    worker.pulse({INTERACTIVE, HEAVY})

    post(learner, do="try")
    run_jobs(GRADING)

    assert post(learner, do="try").status_code == 200


def test_an_exam_is_graded_before_the_tries_that_came_first():
    learner, exam = Candidate(task=FIRST).open(), Candidate("exam").open()
    run_jobs(GRADING)
    worker.pulse({TRIES})
    for number in range(3):
        post(learner, do="try", id=str(number))
    exam.send("get pods")

    exam.act("submit")
    run_jobs(GRADING)

    assert exam.row.status == GRADED
    assert list(Job.objects.values_list("queue", "tries")) == [(TRIES, 0)] * 3
    run_jobs(TRIES, until=lambda: Job.objects.count() < 3)
    assert post(learner, do="try", id="0").status_code == 200


def test_a_verdict_is_about_the_pods_that_the_trial_moved():
    learner = Candidate(task=SECOND).open()
    disaster = play(learner, "opening")["disaster"]
    learner.run(*scale(web=4))

    report = play(learner, "try", disaster=disaster)

    tables = tables_at_the_verdict(report)
    [lost] = [name for name, row in tables["machine"].items() if row["power"] == "off"]
    assert lost in [row["node"] for key, row in tables["pod"].items() if "/cart-" in key]
    assert report["headline"] == "Better, but cart still lost requests."
    assert report["demand"] == "cart got 100 requests a second, and each pod can serve 65."
    assert "kubectl delete pods -l app" in [line for _, line in report["setup"]["commands"]]
    learner.run(*scale(cart=3))
    assert lost in ask_why(learner, report)[0]["sentences"][0]


@pytest.mark.parametrize(
    ("lines", "outcome", "expected"),
    [
        (scale(pay=2), "over-budget", "over budget"),
        (
            [*scale(web=2, pay=2), "kubectl delete node worker-3"],
            "disallowed",
            "You removed worker-3",
        ),
        (scale(web=2, pay=0), "disallowed", "pay"),
    ],
)
def test_a_verdict_says_when_the_budget_or_a_rule_decided(lines, outcome, expected):
    learner = Candidate(task=FIRST).open()
    learner.run(*lines)

    report = play(learner, "try")

    assert report["outcome"] == outcome and expected in report["headline"] + report["detail"]


def test_a_verdict_gives_credit_for_the_opening_disaster_when_another_one_decides():
    learner = Candidate(task="survive-a-flash-sale").open()
    disaster = play(learner, "opening")["disaster"]
    learner.run("kubectl autoscale deployment web --cpu=90% --min=1 --max=10")

    assert "You prevented the first" in play(learner, "try", disaster=disaster)["headline"]


def test_why_blames_a_drain_that_did_not_wait_rather_than_the_number_of_pods():
    steps = play(Candidate(task="survive-maintenance-night").open(), "why", failure="drain")[
        "steps"
    ]

    assert "nothing made the drain wait" in steps[-1]["sentences"][1]


def test_why_has_the_bars_count_when_the_cluster_loses_requests_too():
    learner = Candidate(task="survive-a-zone-outage").open()
    opening = play(learner, "opening")

    [lost] = [each["lost"] for each in opening["trials"] if each["is_played"]]
    assert f"lost {lost:,} requests" in ask_why(learner, opening)[-1]["sentences"][0]


def test_a_paused_rollout_is_named_as_the_reason_why_nothing_was_played():
    learner = Candidate(task="survive-a-release").open()
    learner.run("kubectl rollout pause deployment checkout")

    assert "checkout is paused" in play(learner, "try")["detail"]


def test_the_cheapest_win_is_saved_while_the_attempt_stays_open():
    learner = Candidate(task=FIRST).open()

    for web, cost in ((3, 1250), (2, 1000), (3, 1250)):
        learner.run(*scale(web=web, pay=2))
        report = play(learner, "try")
        assert (report["outcome"], report["cost"]) == ("won", cost)
    learner.act("reset")

    page = learner.client.get("/tasks")
    assert "Best: 1000m CPU" in page.text and not page.context["running"]
    assert (
        cost_of(learner.row.task.definition, msgspec.convert(learner.row.best_win, Grade)) == 1000
    )
    assert not learner.state()["is_finished"]


def test_homework_keeps_its_own_page_and_hides_the_causes_in_practice():
    practice = Candidate(task=SECOND).open()
    student = Learner(purpose=FOR_GRADE, graded_since=dates.now(), items=[SECOND])
    homework = student.start(SECOND).open()

    reports = [play(practice, do) for do in ("opening", "try")]

    assert post(homework, do="try").status_code == post(practice, do="why").status_code == 403
    assert "level" not in homework.client.get(f"{homework.url}/1").context["page"]
    for report in reports:
        assert (report["outcome"], report["detail"], report["demand"]) == ("lost", "", "")
        assert set(CAUSE_TABLES).isdisjoint(tables_at_the_verdict(report))


def test_an_exam_closes_the_stage(monkeypatch):
    monkeypatch.setattr(selection, "pick_exam", lambda person: [FIRST])
    practice = Candidate(task=FIRST).open()
    exam = Candidate("exam", client=practice.client).open()

    assert [post(each, do="opening").status_code for each in (practice, exam)] == [403, 403]


def test_a_stranger_and_a_malformed_move_are_refused():
    learner, stranger = Candidate(task=FIRST).open(), Candidate(task=FIRST)
    stranger.url = learner.url

    assert post(stranger, do="try").status_code == 404
    assert "$.moment" in post(learner, do="why", moment=[-1, 0]).json()["error"]
    assert post(learner, do="try", disaster={"app": "x" * 5_000}).status_code == 400
