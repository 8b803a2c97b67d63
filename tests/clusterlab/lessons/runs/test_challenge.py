"""A lesson's challenge, from opening its lab to the ending."""

import gzip
import json
import shutil
from importlib import import_module

import pytest
from django.apps import apps
from msgspec.structs import replace

from clusterlab import clock as server_clock
from clusterlab.content import limits as content_limits
from clusterlab.content.challenges.loader import load_challenge
from clusterlab.content.lessons import registry
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.jobs import queues
from clusterlab.jobs.kinds import AGAIN
from clusterlab.jobs.models import WORKER_LOST, Job
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, jobs, task_outcomes
from clusterlab.runtime import keys
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.models import Lab
from simulation.projection.deltas import apply
from tests.support.server.learner import LESSON, Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def learner(monkeypatch) -> Learner:
    seeds = iter(range(1, 100))
    monkeypatch.setattr(challenge, "new_seed", lambda: next(seeds))
    learner = Learner()
    learner.begin(challenge="1")
    return learner


def type_solution(learner: Learner) -> None:
    for line in challenge.get_task(Run.objects.get(), all_lessons()[LESSON]).definition.solution:
        learner.type(line)
        learner.serve(seconds=1)


def solve(learner: Learner) -> None:
    type_solution(learner)
    learner.act("test")


def failed_checks(learner: Learner) -> list[str]:
    return [each["id"] for each in learner.state["challenge"]["checks"] if each["passed"] is False]


def test_only_a_passed_challenge_leads_to_the_ending_and_the_optional_part(learner):
    assert (learner.state["challenge"]["hints"], learner.state["challenge"]["solution"]) == (
        [],
        None,
    )
    learner.act("test")
    learner.act("next")
    assert failed_checks(learner) == ["serving", "replaced"]
    assert learner.state["challenge"]["is_unchanged"]

    solve(learner)
    assert not learner.state["challenge"]["is_unchanged"]
    learner.act("next")
    assert learner.state["recap"]["challenge"] == "unaided"

    learner.act("optional")
    assert learner.state["at"] == "other/predict"
    assert Run.objects.get().done_at is not None


def test_a_pass_counts_from_its_last_command_however_late_it_is_tested(clock, learner):
    type_solution(learner)
    due_at = server_clock.time() + 3
    clock.advance(10)

    learner.act("test")

    assert task_outcomes.passed_at(Run.objects.get()) < due_at


def test_an_unhealthy_app_withholds_the_pass_and_can_be_watched(learner):
    solve(learner)
    scene = learner.state["challenge"]["final_scene"]
    assert learner.client.get(f"{learner.lesson}/recording/{scene}").status_code == 200
    assert not learner.state["challenge"]["is_retest"]
    learner.act("improve")
    for _ in range(30):
        learner.serve(seconds=1.9)
    learner.type("kubectl rollout pause deployment/pay && kubectl set env deployment/pay A=b")
    learner.serve(seconds=1)

    learner.act("test")

    assert failed_checks(learner) == ["stays-healthy"]
    assert learner.state["challenge"]["is_retest"]
    assert learner.client.get(f"{learner.lesson}/recording/stays-healthy").status_code == 200


def test_a_pass_completes_the_lesson_without_another_click(learner):
    learner.act("test")
    assert Run.objects.get().done_at is None

    solve(learner)

    assert Run.objects.get().done_at is not None


@pytest.mark.parametrize("is_request_lost", [False, True])
def test_a_test_waits_for_a_host_that_is_late(learner, is_request_lost):
    learner.act("test", serve=False)
    run = Run.objects.get()
    if is_request_lost:
        keys.connection().delete(keys.inbox(run.link.lab_id))

    assert jobs.work(run.pk, run.awaited["id"]) is AGAIN
    learner.serve()

    assert failed_checks(learner) == ["serving", "replaced"]


def test_a_test_fails_if_no_host_ever_saves_its_lab(learner):
    learner.act("test", serve=False)
    run = Run.objects.get()

    results = [jobs.work(run.pk, run.awaited["id"]) for _ in range(limits.PIN_WAITS_MAX)]

    assert (results[-1], Run.objects.get().awaited["error"]) == (None, "failed")


def test_a_pass_after_the_solution_only_counts_with_a_new_variant(learner):
    learner.act("solution")
    revealed = learner.state["challenge"]["solution"]
    learner.act("reset")
    solve(learner)
    learner.act("next")
    assert learner.state["recap"]["challenge"] == "solution"

    learner.begin(challenge="1")
    solve(learner)
    assert learner.state["challenge"]["solution"] != revealed
    learner.act("next")
    assert learner.state["recap"]["challenge"] == "solved"


def test_a_test_is_recorded_up_to_its_first_failure(learner):
    learner.type("kubectl scale deployment pay --replicas=2")

    learner.act("test")

    checks = [each["id"] for each in learner.state["challenge"]["checks"]]
    found = [learner.client.get(f"{learner.lesson}/recording/{id}").status_code for id in checks]
    assert learner.state["challenge"]["played"] == ["serving", "replaced"]
    assert found == [200, 200, 404, 404]


def test_a_failed_check_is_replayed_without_storing_a_lab(learner):
    learner.act("test")
    labs, url = Lab.objects.count(), f"{learner.lesson}/recording/serving"
    key = keys.recording(challenge.recording_name(Run.objects.get().challenge["tested"], "serving"))
    keys.connection().delete(key)
    # The replay shows what was tested, and not what the learner did afterward.
    learner.type("kubectl scale deployment pay --replicas=3")

    learner.act("watch", check="serving")

    recording, tables = json.loads(gzip.decompress(learner.client.get(url).content)), {}
    for _, delta in recording["frames"]:
        tables = apply(tables, delta)
    assert [line for _, line in recording["commands"]] == ["power-off pod/pay"]
    assert tables["machine"]["worker-3"]["power"] == "off"
    assert [pod["node"] for pod in tables["pod"].values() if pod["app"] == "pay"] == ["worker-3"]
    assert Lab.objects.count() == labs
    assert 0 < keys.connection().ttl(key) <= runtime_limits.RECORDING_KEPT_S
    assert Learner().client.get(url).status_code == 404


def test_going_back_to_reread_a_step_keeps_the_work(learner):
    lab = learner.state["lab"]

    learner.act("back", step="weak-spot")
    assert learner.state["lab"] != lab
    learner.act("back", step="your-turn")

    assert learner.state["lab"] == lab


def test_jumping_to_the_challenge_and_giving_up_completes_nothing(learner):
    learner.act("skip")

    assert learner.state["number"] == 1
    assert Run.objects.get().done_at is None


def test_a_job_that_the_workers_gave_up_on_is_reported(learner):
    learner.has_worker = False
    learner.act("test")

    queues.end(Job.objects.all(), error=WORKER_LOST)

    learner.act("poll", serve=False)
    assert learner.state["job_error"] == "failed"


def test_a_missing_job_is_queued_again_and_an_outdated_one_is_dropped(learner):
    learner.has_worker = False
    learner.act("test")
    run = Run.objects.get()
    Job.objects.all().delete()
    for _ in range(2):
        learner.act("poll", serve=False)
    assert [each.id for each in Job.objects.all()] == [run.awaited["id"]]

    learner.act("reset", serve=False)
    jobs.work(run.pk, run.awaited["id"])
    learner.act("poll", serve=False)
    assert failed_checks(learner) == []


def test_tests_are_limited_in_size_and_number(learner, monkeypatch):
    monkeypatch.setattr(content_limits, "SANDBOX_EVENTS_MAX", 10)
    # Jumping to the challenge was the first job.
    monkeypatch.setattr(limits, "JOBS_PER_HOUR", 2)

    learner.act("test")

    assert (learner.state["job_error"], learner.state["challenge"]["passed"]) == ("too-busy", False)
    assert learner.act("test").status_code == 429


def test_starting_the_lab_over_does_not_undo_the_challenges_setup(learner):
    link = Run.objects.get().link

    learner.client.post(f"/lab/{link.lab_id}/start-over?k={link.secret}")

    assert Run.objects.get().link.lab_id == link.lab_id


def test_a_run_from_before_the_rewrite_keeps_its_steps_and_can_take_the_challenge():
    learner = Learner()
    learner.begin_edition(0)

    assert (learner.state["at"], learner.state["number"], learner.state["of"]) == (
        "friday/say",
        1,
        10,
    )

    learner.begin(challenge="1")
    assert learner.state["challenge"]["is_open"]


def test_a_broken_school_challenge_says_where_and_can_be_left(tmp_path, settings, monkeypatch):
    settings.LESSONS_DIR = shutil.copytree(all_lessons()[LESSON].folder, tmp_path / "ours")
    (settings.LESSONS_DIR / "challenge" / "task.yaml").write_text("checks: [")
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    learner = Learner("ours")

    learner.begin(challenge="1")
    assert learner.state["challenge"]["text"] == [[["code", "challenge/task.yaml:1"]]]

    learner.act("skip")
    assert learner.state["number"] == 1


def test_another_try_keeps_the_pass_and_the_best_cost(learner):
    learner.act("improve")
    assert not learner.state["challenge"]["is_improving"]
    solve(learner)
    result, first = (learner.state["challenge"][key] for key in ("result", "tradeoff"))
    assert result["before"] > 100 * result["after"]
    assert first["own_best"] == first["latest"] > first["best"]
    outcomes = Run.objects.get().task_outcomes

    learner.act("improve")
    wait = int(challenge.get_task(Run.objects.get(), all_lessons()[LESSON]).variables["toleration"])
    learner.type(f"sed s/{wait}/{wait + 15}/ pay.yaml | kubectl apply -f -")
    learner.serve(seconds=1)
    learner.act("test")
    second = learner.state["challenge"]["tradeoff"]
    assert second["latest"] > second["own_best"] == first["latest"]

    learner.act("improve")
    learner.type("kubectl scale deployment pay --replicas=1")
    learner.act("test")
    assert "serving" in failed_checks(learner)
    learner.act("next")
    assert learner.state["recap"]["challenge"] == "unaided"
    assert Run.objects.get().task_outcomes == outcomes


def test_a_check_can_be_played_while_the_next_one_is_graded(learner, monkeypatch):
    seen = {}

    def look(meter, check, sandbox):
        url = f"{learner.lesson}/recording/serving"
        codes = [learner.client.get(url + query).status_code for query in ("?running", "")]
        seen[check] = Run.objects.get().awaited.get("graded"), codes

    monkeypatch.setattr(jobs.Meter, "read", look)

    learner.act("test")

    assert seen["serving"] == (None, [404, 404])
    assert seen["replaced"] == ([{"id": "serving", "passed": False, "is_played": True}], [200, 404])


def test_migrated_bests_stay_with_their_variants_when_the_best_known_cost_changes(learner):
    lesson = all_lessons()[LESSON]
    Run.objects.update(challenge={"hints": 1, "bests": {"205": 211, "285": 299}})

    migration = import_module("clusterlab.lessons.migrations.0014_bests_by_variant")
    migration.key_bests_by_variant(apps, None)

    attempt, found = challenge.get_attempt(Run.objects.get()), {}
    for task in (load_challenge(lesson, seed) for seed in range(1, 12)):
        definition = replace(task.definition, tradeoff=replace(task.definition.tradeoff, best="1"))
        retuned = replace(task, definition=definition)
        found[task.variables["glitch"]] = challenge.own_best(attempt, lesson, retuned, 500)
    assert found == {"180": 211, "220": 500, "260": 299}
    assert attempt.hints == 1
    assert set(migration.OLD_KEYS) <= set(all_lessons())


def test_a_best_that_no_migration_reached_is_still_found():
    lesson = all_lessons()[LESSON]
    task = load_challenge(lesson, 1)
    attempt = challenge.Attempt(bests={task.definition.tradeoff.best: 300})

    assert challenge.own_best(attempt, lesson, task, 500) == 300


def test_a_test_explains_the_lost_vm_first_and_is_outdated_by_an_undo_or_a_change():
    name = "container-or-virtual-machine"
    learner = Learner(name)
    learner.begin(challenge="1")
    variables = challenge.get_task(Run.objects.get(), all_lessons()[name]).variables
    learner.type(f"remove-vm {variables['keep']}")
    learner.serve(seconds=1)
    learner.act("test")
    assert failed_checks(learner) == ["isolated", "capacity"]
    assert not learner.state["is_test_outdated"]

    learner.act("undo")
    assert learner.state["is_test_outdated"]

    learner.act("test")
    learner.type("docker ps")
    learner.look()
    assert not learner.state["is_test_outdated"]

    learner.type(f"remove-vm {variables['spare']}")
    learner.look()
    assert learner.state["is_test_outdated"]
