"""The claims of the machine's and the image's close-ups, against the engine's own state."""

import json
import subprocess

import msgspec
import pytest

from simulation.containers.docker_container import engine_of, process_of
from simulation.containers.images.profiles import parse_reference
from simulation.kube.objects.pod import Pod
from simulation.projection.frame import FrameFolder
from simulation.scenarios.runner import Runner
from tests.narration.record import TESTS
from tests.narration.visits import snapshot_of
from tools.vendor import find_node

OWN, WEB = "owner/shop:1", "shop.local/web:1.4"
VISITS = {
    "servers": [
        ("wait 1s", WEB),
        ("add-vm server-b shop.local/catalog", WEB),
        (f"docker build -t {OWN} .", OWN),
        (f"docker push {OWN}", OWN),
        (f"docker -c server-b run -d {OWN}", OWN),
        ("power-off server-b", OWN),
    ],
    "default": [
        ("wait 1s", WEB),
        ("kubectl scale deploy/cart --replicas=9", WEB),
        ("power-off worker-3", WEB),
    ],
}


def truth_of(world, subject):
    """Count what really runs, and find the disks that have an image."""
    name = parse_reference(subject).name
    is_docker = bool(world.servers())
    users = (
        set()
        if is_docker
        else {
            pod.metadata.uid for pod in world.store.list(Pod) if pod.metadata.namespace == "default"
        }
    )
    hosts = [each for each in world.machines.values() if each.role in ("server", "worker")]
    machines = {
        host.name: {
            "isOn": host.is_on,
            "vms": sum(e.host == host.name and e.is_on for e in world.machines.values()),
            "apps": sum(
                process_of(host, e) is not None for e in engine_of(host).containers.values()
            )
            if is_docker
            else len({each.owner for each in host.processes.values()} & users),
        }
        for host in hosts
    }
    # The server that builds an image has it without pulling it.
    pullers = [host for host in hosts if subject != OWN or host.name != "server-a"]
    return {
        "machines": machines,
        "subject": subject,
        "isInRegistry": subject != OWN or name in world.outside.pushed,
        "holders": sum(name in (engine_of(e).tags if is_docker else e.images) for e in pullers),
    }


@pytest.fixture(scope="module")
def screens():
    found = []
    for scenario, steps in VISITS.items():
        runner = Runner(snapshot_of(scenario).thaw())
        for line, subject in steps:
            runner.run([line, "wait 45s"])
            folder = FrameFolder(runner.lab)
            folder.subscribe(["pulled"] if scenario == "default" else [])
            found.append({"tables": folder.snapshot(), **truth_of(runner.lab.world, subject)})
    return msgspec.json.decode(msgspec.json.encode(found))


def judge(screens):
    node = [find_node() / "node", "--import", TESTS / "js/typescript.mjs"]
    text = json.dumps(screens)
    output = subprocess.check_output(
        [*node, TESTS / "narration/machines.mjs"], input=text, text=True
    )
    return json.loads(output)


def test_every_claim_about_a_machine_or_an_image_is_true(screens):
    verdicts = judge(screens)

    assert [key for key, holds in verdicts if not holds] == []
    # Six claims are about a machine, and three about an image.
    assert len({key for key, _ in verdicts}) == 9


@pytest.mark.parametrize(
    ("screen", "table", "claim"), [(1, "vm", "empty"), (4, "registry", "built")]
)
def test_a_table_that_loses_its_rows_breaks_a_law(screens, screen, table, claim):
    planted = screens[screen] | {"tables": screens[screen]["tables"] | {table: {}}}

    assert [claim, False] in judge([planted])
