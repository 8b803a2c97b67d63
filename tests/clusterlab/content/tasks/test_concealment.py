"""A task's lab doesn't reveal the commands that set it up."""

import contextlib
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.kernel.reasons import Refused
from simulation.lab import queries
from simulation.projection.frame import FrameFolder
from simulation.scenarios import catalogue
from simulation.scenarios.runner import Runner, Snapshot

pytestmark = pytest.mark.slow

SETUP = [
    "kubectl set selector svc cart app=basket",
    "kubectl set env deployment pay MODE=slow",
    "kubectl label deployment pay tier=slow --record",
    "kubectl create configmap notes --from-literal=a=b && echo the-cause",
    "kubectl delete svc the-cause || true",
    "ssh worker-2 sudo systemctl stop kubelet",
    "kubectl create configmap owned --from-literal=a=b --field-manager=team",
    "kubectl label configmap owned c=d",
    "power-off worker-3",
    "load 77/s http://shop.local/",
    "wait 60s",
    "kubectl port-forward deploy/web 8080:8080",
]
TRACES = [
    "kubectl set",
    "kubectl create",
    "the-cause",
    "port-forward",
    "written-as-asked",
    "process-killed",
    "machine-off",
    "load-set",
]


@pytest.fixture(scope="module")
def start() -> Snapshot:
    task = registry.all_tasks()["fix-a-service"]
    definition = replace(task.definition, setup=SETUP, shows="")
    scenario = catalogue.free_lab_content(catalogue.DEFAULT)
    return proof.open_task(replace(task, definition=definition, scenario=scenario))


@pytest.fixture
def runner(start: Snapshot) -> Runner:
    return open_sandbox(start, {})


def test_no_frame_query_or_command_shows_the_setup(runner: Runner) -> None:
    lab = runner.lab
    questions: list[dict[str, Any]] = [
        *({"ask": "why", "id": number} for number in lab.world.ledger.entries),
        *({"ask": "entry", "index": index} for index in range(lab.world.store.version)),
        *({"ask": "session", "session": f"line-{line}"} for line in range(len(SETUP))),
        {"ask": "object", "kind": "Service", "key": "default/cart"},
        {"ask": "object", "kind": "Deployment", "key": "default/pay"},
    ]
    shown: list[object] = [FrameFolder(lab).snapshot(), lab.sessions.state]
    for question in questions:
        with contextlib.suppress(Refused):
            shown.append(queries.answer(lab, question))
    shown += runner.run(["trace", "kubectl rollout history deploy/pay", "kubectl get all -o yaml"])

    text = msgspec.json.encode(shown).decode()
    assert [each for each in TRACES if each in text] == []


def test_a_lab_holds_no_solution_or_hint_for_its_socket_to_send() -> None:
    task = registry.all_tasks()["allow-only-the-frontend"]
    solved = replace(task, files=task.files | {"answer.yaml": "kind: NetworkPolicy"})
    definition = replace(task.definition, solution=[], also=[])
    unsolved = replace(task, definition=definition, texts={})

    assert proof.open_task(solved) == proof.open_task(unsolved)


def test_the_effects_of_the_setup_can_still_be_found(runner: Runner) -> None:
    commands = ["kubectl get svc cart -o wide", "ssh worker-2 sudo journalctl -u kubelet"]
    (_, service), (_, journal) = runner.run(commands)
    assert "app=basket" in service
    assert "Stopped kubelet.service" in journal


def test_managed_fields_name_the_setup_only_if_it_chose_a_manager(runner: Runner) -> None:
    query = "-o jsonpath={..managedFields[*].manager} --show-managed-fields"
    names = ("svc cart", "configmap notes", "configmap owned")
    found = runner.run([f"kubectl get {name} {query}" for name in names])
    managers = [sorted(text.partition("\n")[2].split()) for _, text in found]
    assert managers == [[], [], ["kubectl-label", "team"]]


def test_the_learners_own_commands_are_shown(runner: Runner) -> None:
    command = "kubectl label svc cart fixed=yes --record"
    _, (_, manifest) = runner.run([command, "kubectl get svc cart -o yaml"])
    why = queries.answer(runner.lab, {"ask": "why", "kind": "Service", "key": "default/cart"})
    assert why["chain"][-1]["reason"]["params"] == {"command": command}
    assert "change-cause: kubectl label" in manifest
