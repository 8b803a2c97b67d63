"""Lessons and classes in which someone changes a lab with a real client."""

import itertools
from typing import Any

import pytest

from clusterlab import clock
from clusterlab.classroom.live import lab_files
from clusterlab.runtime.labs import lookback
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.messaging.api_protocol import Envelope, request_message
from clusterlab.runtime.messaging.status_reports import Reporter
from simulation.lab import commands
from simulation.lab.commands.api import ApiCall
from tests.support.engine.api_client import build_request
from tests.support.server.classroom import Hall
from tests.support.server.learner import Learner
from tests.support.server.saved_demos import NOTE, press, save

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
CORE = "/api/v1/namespaces/default"
IDS = itertools.count()


def send(person: Learner | Hall, method: str, url: str, body: Any = None) -> None:
    envelope = Envelope(build_request(method, url, body), "key", clock.time() + 30)
    message = request_message(f"api-{next(IDS)}", "link:me", "web", envelope)
    mailbox.post(person.hosted.id, message)
    person.serve()
    person.serve()


def test_a_request_from_outside_reaches_a_lessons_goal() -> None:
    learner = Learner("you-only-say-how-many")
    learner.begin()
    pods = [key for key in learner.hosted.universe.world.store.keys("Pod") if "/cart-" in key]

    for pod in pods:
        send(learner, "DELETE", f"{CORE}/pods/{pod.removeprefix('default/')}")
    for _ in range(3):
        learner.serve(seconds=1.9)
    learner.act("next")

    assert learner.state["at"] == "whack/run"
    past = lookback.frame_at(learner.hosted.id, learner.hosted.universe.now)
    assert "client-deleted" in {row["reason"]["key"] for row in past["state"]["story"].values()}


def test_outside_changes_are_noted_in_a_saved_demo_and_do_not_hide_the_latest_file(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(lab_files, "SEARCHED_COMMANDS", 1)
    hall = Hall()
    press(hall, {"do": "apply", "files": {"note.yaml": NOTE}}, seconds=1)
    assert "outside the lab" not in save(hall)

    send(hall, "POST", f"{CORE}/configmaps", {"metadata": {"name": "mine"}})

    text = save(hall)
    assert text.startswith("# Changes from outside the lab")
    assert "kubectl apply -f note.yaml" in text and "mine" not in text
    assert lab_files.latest_file(hall.room.link.lab) == {"name": "note.yaml", "text": NOTE}


def test_the_dashboard_names_a_students_client_and_ignores_heartbeats() -> None:
    reporter = Reporter("lab")
    lease = "/apis/coordination.k8s.io/v1/namespaces/default/leases/lock"
    for url, client in ((f"{CORE}/services/web", "helm"), (lease, "python")):
        command = ApiCall(build_request("PUT", url, {}, client=client))
        reporter.acted(commands.to_json(command), is_refused=False)

    reporter.has_news(0, failing=0, near={})

    assert reporter.row["last"] == {"client": "helm", "n": 1}
