"""A wait notices when its outcome can't happen, and a learner can leave a step that the page can't show."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from tests.support.server.learner import Learner
from tests.support.server.lesson_steps import at_task, solve_until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

SERVICES = "one-name-for-many"
DELETE_POD = "kubectl delete pod -l app=tickets --wait=false"
CORDON_ALL = "kubectl cordon worker-1 worker-2 worker-3 worker-4"
STALL_ROLLOUT = """kubectl patch deployment web -p '{"spec":{"minReadySeconds":500}}'"""
CONNECT = "kubectl set env deployment/web --from=configmap/sale"


def start_wait(learner: Learner, *lines: str) -> None:
    for line in lines:
        learner.type(line)
        learner.serve(seconds=1)
    for _ in range(30):
        learner.act("next")
        if learner.state["phase"] == "run":
            break
        learner.serve(seconds=1)
    if learner.state["forecasting"]:
        learner.work()
    assert learner.state["phase"] == "run"


@pytest.mark.parametrize(
    ("lesson", "step", "mistake", "solution"),
    [
        (SERVICES, "replaced", [CORDON_ALL, DELETE_POD], DELETE_POD),
        ("change-a-configmap", "connect", [STALL_ROLLOUT, CONNECT], CONNECT),
        (
            "keep-data-in-a-volume",
            "back",
            ["kubectl delete pvc orders --wait=false", "power-on worker-2"],
            "power-on worker-2",
        ),
    ],
)
def test_an_impossible_wait_says_so_and_undo_leads_to_its_end(
    lesson: str, step: str, mistake: list[str], solution: str
) -> None:
    learner = at_task(lesson, step)
    for name in {"web-env.yaml"} & all_lessons()[lesson].files.keys():
        learner.command("save-file", name=name, text=all_lessons()[lesson].files[name])
        learner.act("saved", file=name, text="mine")
    files = learner.state["files"]

    start_wait(learner, *mistake)
    assert learner.state["dead_end"]

    learner.act("undo")
    assert (learner.state["at"], learner.state["files"]) == (f"{step}/do", files)

    start_wait(learner, solution)
    assert not learner.state["dead_end"]
    learner.wait()
    learner.act("next")
    assert learner.state["phase"] != "run"


@pytest.mark.parametrize("skips", [False, True])
def test_a_run_from_before_the_beta_pod_can_reset_its_service_and_get_past_it(skips: bool) -> None:
    learner = at_task(SERVICES, "write", edition=2)
    learner.type("kubectl delete deployment page --wait=false")
    learner.act("reset")

    if skips:
        solve_until(learner, "write/after")
    else:
        one_label = all_lessons()[SERVICES].files["page-right.yaml"]
        learner.command("save-file", name="mine.yaml", text=one_label)
        learner.type("kubectl apply -f mine.yaml")
        learner.wait()
        learner.act("next")

    assert learner.state["at"] == "write/after"


def test_a_command_during_a_wait_can_make_it_impossible() -> None:
    learner = at_task(SERVICES, "replaced")
    start_wait(learner, DELETE_POD)

    learner.type("kubectl delete service tickets")
    learner.act("poll")
    learner.work()

    assert learner.state["dead_end"]


def test_a_wait_without_a_forecast_still_offers_undo_at_its_limit(monkeypatch) -> None:
    learner = at_task(SERVICES, "replaced")
    monkeypatch.setattr(limits, "JOBS_PER_HOUR", 0)
    start_wait(learner, CORDON_ALL, DELETE_POD)
    assert not learner.state["dead_end"]

    learner.wait()
    learner.act("next")

    assert (learner.state["stop"], learner.state["dead_end"]) == ("late", True)


def test_escaping_a_task_leads_to_the_lab_that_the_next_step_expects() -> None:
    learner = at_task("keep-data-in-a-volume", "outage")

    learner.act("escape")

    assert learner.state["at"] == "back/do"
    assert not learner.hosted.universe.world.machines["worker-2"].is_on


def test_escaping_works_without_a_worker_but_not_past_a_class() -> None:
    learner = at_task(SERVICES, "replaced")
    learner.has_worker = False
    Run.objects.update(until="replaced/do")
    learner.act("escape")
    assert (learner.state["at"], learner.state["waits"]) == ("replaced/do", True)

    Run.objects.update(until="")
    learner.act("escape")
    learner.act("escape")

    assert learner.state["step"] == "ready"


def test_polling_during_a_wait_does_not_write_to_the_database() -> None:
    learner = at_task(SERVICES, "replaced")
    start_wait(learner, DELETE_POD)

    with CaptureQueriesContext(connection) as queries:
        learner.act("poll", serve=False)

    assert {each["sql"].split()[0] for each in queries} == {"SELECT"}
