"""The node autoscaler follows Cluster Autoscaler's rules and timings."""

import pytest

from simulation.kernel.units import MINUTE
from simulation.kube.autoscaler import simulator
from simulation.kube.autoscaler.groups import discover_groups
from simulation.kube.autoscaler.options import ANNOTATION_PREFIX
from simulation.kube.autoscaler.state import NodeGroup
from simulation.kube.limits import EMPTY_NODE_GROUPS_MAX
from tests.support.engine.capacity import Cluster

pytestmark = pytest.mark.slow
SPIKE = "kubectl scale deployment/web --replicas=18"
BUDGET = "kubectl create pdb app --selector=app=app --max-unavailable="
SCRATCH = {"volumes": [{"name": "tmp", "emptyDir": {}}]}


def turn_on(cluster: Cluster, *options: str) -> str:
    flags = " ".join(f"--from-literal={each}" for each in options)
    return cluster.run(f"kubectl -n kube-system create configmap cluster-autoscaler {flags}")


def deploy(cluster: Cluster, replicas: int, cpu: str, probe: int = 0, **spec: object) -> None:
    labels, ready = {"app": "app"}, {"tcpSocket": {"port": 80}, "initialDelaySeconds": probe}
    app = {
        "name": "c",
        "image": "nginx",
        "resources": {"requests": {"cpu": cpu}},
        "readinessProbe": ready,
    }
    template = {"metadata": {"labels": labels}, "spec": {"containers": [app], **spec}}
    cluster.apply(
        "apps/v1",
        "Deployment",
        "app",
        spec={"replicas": replicas, "selector": {"matchLabels": labels}, "template": template},
    )


def workers(cluster: Cluster) -> list[str]:
    return cluster.lab.world.workers()


def with_app_on_worker_3(cpu: str = "100m", probe: int = 0, **spec: object) -> Cluster:
    cluster = Cluster("empty")
    cluster.run("kubectl cordon worker-1 worker-2 worker-4")
    deploy(cluster, 2, cpu, probe, **spec)
    cluster.run("wait 6m", "kubectl uncordon worker-1 worker-2 worker-4")
    cluster.run(f"kubectl annotate node worker-1 {ANNOTATION_PREFIX}scale-down-disabled=true")
    return cluster


def test_nodes_boot_for_a_spike_and_go_ten_minutes_after_it():
    shop = Cluster("node-autoscaler")
    shop.run(SPIKE, "wait 2m50s")
    assert [shop.table("machine")[e]["power"] for e in workers(shop)[4:]] == ["booting"] * 2
    assert shop.why("Pod", shop.pods("Pending")[0])[:2] == ["nodes-awaited", "nodes-scale-up"]

    shop.run("wait 2m")
    assert not shop.pods("Pending") and len(workers(shop)) == 6
    chain = shop.why("Node", "worker-5")
    assert [*chain[1:3], chain[-1]] == ["nodes-scale-up", "pod-unschedulable", "asked"]

    shop.run("kubectl scale deployment/web --replicas=6", "wait 9m55s")
    chain = shop.why("Node", "worker-5")
    assert (chain[0], chain[-1]) == ("nodes-unneeded", "asked")
    assert shop.lab.upcoming_countdown().reason.key == "waiting-for-node-removal"
    shop.run("wait 1m")
    assert len(workers(shop)) == 4 and "users-fail" not in shop.story()
    shop.run("wait 5m")
    assert shop.lab.next_due() is None


def test_checkpoints_change_nothing():
    one, other = Cluster("node-autoscaler"), Cluster("node-autoscaler")
    for line in (SPIKE, "wait 1m", "wait 4m", "kubectl delete deploy web", "wait 615s", "wait 5m"):
        one.run(line)
        other.run(line)
        other.restore()

    assert one.lab.digest() == other.lab.digest()


@pytest.mark.parametrize(
    ("cpu", "spec", "count", "event"),
    [
        ("3", {}, 4, "2 Insufficient cpu"),
        ("1950m", {}, 4, "2 Insufficient cpu"),  # DaemonSets take their share first.
        ("1", {"nodeSelector": {"gpu": "yes"}}, 4, "didn't match Pod's node affinity"),
        ("1", {}, 5, "max total nodes"),
    ],
)
def test_a_pod_that_gets_no_node_has_an_event(cpu, spec, count, event):
    cluster = Cluster("empty")
    turn_on(cluster, "max-nodes=5")
    deploy(cluster, 7, cpu, **spec)

    assert event in cluster.run("wait 1m", "kubectl get events | grep NotTriggerScaleUp")
    assert len(workers(cluster)) == count


@pytest.mark.parametrize(("priority", "count"), [(-10, 5), (-11, 4)])
def test_expendable_pods_get_no_node(priority, count):
    cluster = Cluster("empty")
    turn_on(cluster)
    cluster.apply("scheduling.k8s.io/v1", "PriorityClass", "low", value=priority)
    deploy(cluster, 5, "1", priorityClassName="low")
    cluster.run("wait 1m")

    assert len(workers(cluster)) == count


def test_anti_affinity_gets_one_node_per_pod_after_the_delay():
    cluster = Cluster("empty")
    turn_on(cluster, "new-pod-scale-up-delay=2m")
    term = {
        "topologyKey": "kubernetes.io/hostname",
        "labelSelector": {"matchLabels": {"app": "app"}},
    }
    deploy(
        cluster,
        7,
        "10m",
        affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}},
    )
    cluster.run("wait 110s")
    assert len(workers(cluster)) == 4

    cluster.run("wait 40m")

    assert len(workers(cluster)) == len(cluster.pods("Running")) == 7


def test_a_tainted_pool_grows_from_zero():
    cluster = Cluster("empty")
    cluster.run(
        "kubectl label node worker-3 pool=gpu", "kubectl taint node worker-3 gpu:NoSchedule"
    )
    turn_on(cluster)
    cluster.run("wait 15m")
    assert workers(cluster) == ["worker-2", "worker-4"], "CoreDNS keeps its nodes"

    deploy(cluster, 1, "1", nodeSelector={"pool": "gpu"}, tolerations=[{"key": "gpu"}])
    cluster.run("wait 5m")

    assert cluster.pods("Running") and cluster.table("node")["worker-5"]["taints"] == [
        "gpu:NoSchedule"
    ]


def test_the_new_node_is_in_the_zone_of_the_disk():
    wiki = Cluster("zonal-disk")
    turn_on(wiki)
    wiki.run("kubectl drain worker-1 worker-3 --ignore-daemonsets", "wait 5m")

    assert [each["node"] for each in wiki.table("disk").values()] == ["worker-5"]


@pytest.mark.parametrize(
    ("spec", "line", "kept"),
    [
        ({}, f"{BUDGET}1", ""),
        ({}, f"{BUDGET}0", "budget"),
        ({"cpu": "450m"}, "", "busy"),
        ({"nodeSelector": {"kubernetes.io/hostname": "worker-3"}}, "", "no-room"),
        ({}, f"kubectl annotate pods --all {ANNOTATION_PREFIX}safe-to-evict=false", "annotation"),
        (
            {},
            f"kubectl annotate node worker-3 {ANNOTATION_PREFIX}scale-down-disabled=true",
            "disabled",
        ),
        ({}, "kubectl label pods --all app-", "bare-pod"),
        (SCRATCH, "", "local-storage"),
        (SCRATCH, f"kubectl annotate pods --all {ANNOTATION_PREFIX}safe-to-evict=true", ""),
        (
            SCRATCH,
            f"kubectl annotate pods --all {ANNOTATION_PREFIX}safe-to-evict-local-volumes=tmp",
            "",
        ),
    ],
)
def test_what_keeps_a_node(spec, line, kept):
    cluster = with_app_on_worker_3(**spec)
    turn_on(cluster)
    cluster.run(line, "wait 25m")

    if kept:
        assert cluster.table("scaling")["worker-3"]["reason"]["key"] == f"nodes-kept-{kept}"
    else:
        assert "worker-3" not in workers(cluster) and len(cluster.pods("Running")) == 2
    # The last timer ends the protection of the system pods.
    cluster.run("wait 70m")
    assert cluster.lab.next_due() is None


def test_a_drain_that_a_budget_blocks_is_undone():
    cluster = with_app_on_worker_3(probe=300)
    turn_on(cluster)
    cluster.run(f"{BUDGET}1", "wait 13m")

    assert "nodes-drain-failed" in cluster.story()
    assert cluster.table("node")["worker-3"]["taints"] == []


def test_a_dead_node_goes_after_twenty_minutes():
    cluster = with_app_on_worker_3()
    turn_on(cluster)
    cluster.run("power-off worker-3", "wait 19m")
    assert "worker-3" in workers(cluster)

    cluster.run("wait 2m")

    assert "worker-3" not in workers(cluster)


def test_a_scale_up_postpones_removals():
    cluster = Cluster("empty")
    turn_on(cluster)
    cluster.run("wait 8m")
    deploy(cluster, 3, "1", nodeSelector={"topology.kubernetes.io/zone": "b"})
    cluster.run("wait 9m")
    assert "worker-3" in workers(cluster)

    cluster.run("wait 2m")

    assert "worker-3" not in workers(cluster)


def test_a_node_that_never_joins_is_replaced():
    shop = Cluster("node-autoscaler")
    shop.run(SPIKE, "wait 1m", "power-off worker-5", "wait 20m")

    assert workers(shop)[4:] == ["worker-6", "worker-7"] and not shop.pods("Pending")


@pytest.mark.parametrize(
    "down", [("cp-1", "cp-2"), ("worker-1", "worker-2", "worker-3", "worker-4")]
)
def test_it_waits_while_the_cluster_is_unhealthy(down):
    cluster = Cluster("empty")
    turn_on(cluster)
    cluster.run("wait 1m", *(f"power-off {each}" for each in down), "wait 11m")
    assert len(workers(cluster)) == 4

    cluster.run(*(f"power-on {each}" for each in down), "wait 15m")

    assert "nodes-removed" in cluster.story()


def test_turning_it_off_removes_its_taints():
    cluster = Cluster("empty")
    turn_on(cluster)
    assert "DeletionCandidate" in cluster.run("wait 1m", "kubectl describe node worker-3")

    cluster.run("kubectl -n kube-system delete configmap cluster-autoscaler", "wait 20m")

    assert cluster.table("node")["worker-3"]["taints"] == []
    assert cluster.lab.world.autoscaler is None


@pytest.mark.parametrize(
    "option", ["nodes=3", "max-nodes=x", "min-nodes=11", "scale-down-unneeded-time=5"]
)
def test_a_bad_option_is_named_and_nothing_scales(option):
    cluster = Cluster("empty")

    assert f"until you fix {option.split('=')[0]} " in turn_on(cluster, option)
    cluster.run("wait 20m")
    assert len(workers(cluster)) == 4


def test_pods_beyond_one_scans_limit_get_their_nodes_later(monkeypatch):
    monkeypatch.setattr(simulator, "AUTOSCALER_CHECKS_MAX", 30)
    shop = Cluster("node-autoscaler")
    shop.run(SPIKE, "wait 1m")
    assert len(workers(shop)) == 5

    shop.run("wait 9m")

    assert not shop.pods("Pending")


def test_only_the_latest_empty_groups_are_remembered():
    known = {str(n): NodeGroup(str(n), 1, 1, (), ()) for n in range(EMPTY_NODE_GROUPS_MAX + 1)}

    assert list(discover_groups(known, {}, {})) == list(known)[1:]


def with_app_in_dark_zone() -> Cluster:
    cluster = Cluster("three-zones")
    turn_on(cluster, "scale-down-unneeded-time=24h")
    cluster.run("power-off zone/a", "wait 2m")
    deploy(cluster, 1, "100m", nodeSelector={"topology.kubernetes.io/zone": "a"})
    return cluster


def zones_with_power(cluster: Cluster) -> set[str]:
    return {each.zone for each in cluster.lab.world.machines.values() if each.power != "off"}


def test_no_node_boots_in_a_zone_without_power_and_the_retries_slow_down():
    cluster = with_app_in_dark_zone()
    cluster.run("wait 6m")
    cluster.restore()
    assert "a" not in zones_with_power(cluster)

    cluster.run("wait 11m")
    assert "1 in backoff after failed scale-up" in cluster.run("kubectl describe pod -l app=app")
    cluster.run("wait 30m")
    entries = cluster.lab.world.ledger.entries.values()
    first, second, third = (e.at for e in entries if e.reason.key == "nodes-scale-up")
    assert ((second - first) // MINUTE, (third - second) // MINUTE) == (20, 25)

    cluster.run("power-on zone/a", "wait 2m")
    assert "Running" in cluster.run("kubectl get pods -l app=app")


def test_a_zone_can_be_powered_on_after_all_its_nodes_were_removed():
    cluster = with_app_in_dark_zone()
    cluster.run("wait 16m")
    for name, machine in list(cluster.lab.world.machines.items()):
        if machine.zone == "a":
            cluster.run(
                f"remove-{'worker' if name in workers(cluster) else 'control-plane'} {name}"
            )
            cluster.run("wait 20s")

    cluster.run("power-on zone/a", "wait 10m")

    assert "Running" in cluster.run("kubectl get pods -l app=app")


def test_workers_that_are_added_by_hand_avoid_a_zone_without_power():
    cluster = Cluster("three-zones")

    cluster.run("power-off zone/a", *["add-worker"] * 3, "wait 1m")

    assert zones_with_power(cluster) == {"b", "c"}
    assert all(cluster.lab.world.machines[name].is_on for name in workers(cluster)[-3:])


def test_a_system_pod_keeps_its_node_for_an_hour():
    cluster = Cluster("empty")
    turn_on(cluster)

    cluster.run("wait 50m")
    assert len(workers(cluster)) == 2
    cluster.run("wait 25m")
    assert len(workers(cluster)) == 1
