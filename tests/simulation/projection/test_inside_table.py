"""The table behind a pod's close-up."""

import json

from simulation.kernel.units import MINUTE
from simulation.lab import commands
from simulation.projection.subjects import inside
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab

MOUNT = [{"name": "files", "mountPath": "/data"}]
WITH_LOGS = {
    "containers": [
        {"name": "pay"},
        {"name": "logs", "image": "shop.local/v2/logs:2.0", "volumeMounts": MOUNT},
    ],
    "volumes": [{"name": "files", "emptyDir": {}}],
}


def pay_pods(lab):
    return [row for key, row in inside.read(lab.world).items() if key.startswith("default/pay-")]


def test_each_pod_of_a_rollout_has_its_own_containers_and_volumes():
    lab = a_lab()
    patch = json.dumps({"spec": {"minReadySeconds": 300, "template": {"spec": WITH_LOGS}}})
    run(lab, f"kubectl patch deployment pay -p '{patch}'")
    lab.advance(lab.now + MINUTE)

    old, new = pay_pods(lab)
    assert ([each["name"] for each in old["containers"]], old["volumes"]) == (["pay"], [])
    assert [each["name"] for each in new["containers"] if each["started"]] == ["pay", "logs"]
    assert new["volumes"] == [{"name": "files", "type": "emptyDir", "mounts": {"logs": "/data"}}]


def test_no_container_runs_on_a_machine_that_is_off():
    lab = a_lab()
    lab.submit(commands.parse({"do": "power-off", "node": "worker-3"}), "off", "visitor")

    assert [each["started"] for each in pay_pods(lab)[0]["containers"]] == [None]


def test_an_unknown_image_has_only_the_ports_that_it_declares():
    lab = a_lab()
    run(lab, "kubectl run api --image=ghcr.io/acme/invoices:1.8.2 --port=8000")
    lab.advance(lab.now + MINUTE)

    (container,) = inside.read(lab.world)["default/api"]["containers"]
    assert container["started"] and container["ports"] == [8000]
