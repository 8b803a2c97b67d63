"""Rows say what the API says: whom a pod belongs to is its own ownerReference."""

import pytest

from simulation.kernel.units import SECOND
from simulation.kube.objects.pod import Pod
from simulation.lab import commands
from simulation.projection.rows import pod_row, service_rows
from tests.support.engine.pods import TWO
from tests.support.engine.terminals import a_lab, lab, typed


@pytest.mark.slow
def test_the_owner_of_a_pod_is_its_replica_set_and_the_workload_the_deployment_above() -> None:
    world = lab().world
    keys = [key for key in world.store.keys(Pod) if key.startswith("default/")]
    rows = {key: pod_row(world, key, world.store.get(Pod, key), 0, []) for key in keys}

    web = next(row for row in rows.values() if row["workload"] == "default/Deployment/web")

    assert web["owner"] == f"ReplicaSet/{web['name'].rpartition('-')[0]}"
    assert (rows["default/report"]["owner"], rows["default/report"]["workload"]) == ("", "")


def test_a_pod_shows_its_own_labels_and_if_it_has_several_its_containers() -> None:
    world = lab().world
    key = next(key for key in world.store.keys(Pod) if key.startswith("default/web-"))

    row = pod_row(world, key, world.store.get(Pod, key), 0, [])

    assert (row["labels"], row["containers"]) == ({"app": "web"}, [])


def test_of_two_containers_the_one_that_was_killed_has_a_restart() -> None:
    the_lab = a_lab()
    typed(the_lab, "kubectl apply -f two.yaml", {"two.yaml": TWO})
    typed(the_lab, "kubectl wait --for=condition=Ready pod/two")
    kill = {"do": "kill-container", "pod": "default/two", "container": "second"}
    the_lab.submit(commands.parse(kill), "1", "test")
    the_lab.advance(the_lab.now + 10 * SECOND)

    two = the_lab.world.store.get(Pod, "default/two")
    row = pod_row(the_lab.world, "default/two", two, 0, [])

    first_started, second_started = (each.pop("started") for each in row["containers"])
    assert first_started < second_started
    assert row["containers"] == [
        {"name": "first", "ready": True, "restarts": 0},
        {"name": "second", "ready": True, "restarts": 1},
    ]


def test_services_keep_their_colours_when_others_come_and_go() -> None:
    the_lab = a_lab()
    before = {key: row["lane"] for key, row in service_rows(the_lab.world).items()}
    typed(the_lab, "kubectl expose deployment pay --name=buy --port=80")
    typed(the_lab, "kubectl delete service cart")
    the_lab.advance(the_lab.now + 2_000)
    typed(the_lab, "kubectl expose deployment pay --name=gift --port=80")

    after = {key: row["lane"] for key, row in service_rows(the_lab.world).items()}

    del before["default/cart"]
    assert after.items() > before.items()
    assert len({after[f"default/{name}"] for name in ("web", "pay", "buy", "gift")}) == 4


def test_a_service_has_the_same_color_whichever_others_exist() -> None:
    the_lab = a_lab()
    before = service_rows(the_lab.world)["default/pay"]["lane"]
    typed(the_lab, "kubectl delete service cart pay")
    typed(the_lab, "kubectl expose deployment pay --port=80")

    assert service_rows(the_lab.world)["default/pay"]["lane"] == before


def test_a_crashed_pod_stays_down_if_its_kubelet_starts_without_a_control_plane() -> None:
    the_lab = a_lab()
    key = next(key for key in the_lab.world.store.keys(Pod) if key.startswith("default/pay-"))
    kubelet = {"node": "worker-3", "process": "kubelet"}
    faults = [{"do": "power-off", "node": f"cp-{n}"} for n in (1, 2, 3)]
    faults += [{"do": "kill-process", **kubelet}, {"do": "kill-container", "pod": key}]

    for number, each in enumerate([*faults, {"do": "start-process", **kubelet}]):
        the_lab.submit(commands.parse(each), str(number), "test")
        the_lab.advance(the_lab.now + 10 * SECOND)

    row = pod_row(the_lab.world, key, the_lab.world.store.get(Pod, key), 0, [])
    assert row["reality"] == "stopped"
