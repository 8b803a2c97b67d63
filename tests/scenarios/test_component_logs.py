"""The logs of the cluster's own components."""

import json
import re

import pytest

from simulation.kube.kubelet import component_logs
from simulation.kube.rules.corefile import DEFAULT_COREFILE
from simulation.lab.lab import Lab
from simulation.terminal.terminal import run_read_only
from tests.support.engine.scripts import Console

INGRESS = "kubectl logs -n ingress-nginx -l app.kubernetes.io/name=ingress-nginx --tail=-1"
SYSTEM = "kubectl logs -n kube-system --tail=-1"
DNS = f"{SYSTEM} -l k8s-app=kube-dns"
NO_ENDPOINTS = 'Service "default/pay" does not have any active Endpoint.'


@pytest.fixture
def run() -> Console:
    return Console()


def leader(run: Console, component: str) -> str:
    return f"{component}-{run.lab.world.leader_election.state.leases[component].holder}"


def test_the_ingress_log_keeps_an_outage_after_it_ends(run: Console) -> None:
    assert "pay" not in run(INGRESS)

    run("kubectl scale deploy pay --replicas=0", "wait 30s", "curl shop.local/pay?mine")
    log = run("kubectl scale deploy pay --replicas=1", "wait 30s", INGRESS)

    assert log.count(NO_ENDPOINTS) == 2
    assert log.count('"GET /pay?mine HTTP/1.1" 503 [default-pay-') == 1
    assert re.search(r'24/Nov/2025:00:02:\S+ \+0000] "GET /pay HTTP/1.1" 503', log)


def test_a_node_failure_appears_in_the_logs_of_a_lab_and_of_its_copy(run: Console) -> None:
    address = run("kubectl get pod -l app=pay -o jsonpath='{.items[0].status.podIP}'")
    run("power-off worker-3", "wait 10s")
    copy = Console(Lab.thaw(run.lab.genesis, run.lab.freeze()))

    assert run("wait 7m", INGRESS) == copy("wait 7m", INGRESS)
    assert re.search(f"upstream timed out.*{address}", run(INGRESS))
    manager = run(f"{SYSTEM} {leader(run, 'kube-controller-manager')}")
    assert 'status="NodeNotReady" node="worker-3"' in manager
    assert re.search('"Deleting pod".*default/report', manager)


def test_only_the_leading_scheduler_logs_decisions(
    run: Console, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(component_logs, "COMPONENT_LOG_LINES_MAX", 1)

    run("kubectl set resources deploy pay --requests=cpu=9 --limits=cpu=9", "wait 5s")

    log = run(f"{SYSTEM} -l component=kube-scheduler")
    assert log.count("attempting to acquire") == 3
    assert log.count("Insufficient cpu") == 1
    assert "Successfully bound" not in log


def test_a_lost_quorum_appears_in_the_logs_of_the_surviving_node(run: Console) -> None:
    scheduler = leader(run, "kube-scheduler")
    node = scheduler.removeprefix("kube-scheduler-")
    others = [each for each in run.lab.world.control_plane() if each != node]
    assert run(f"{SYSTEM} etcd-{node}").count("elected leader") == 1

    run(*(f"power-off {each}" for each in others), "wait 40s", f"power-on {others[0]}", "wait 2m")

    log = run(f"{SYSTEM} etcd-{node}")
    assert re.search(
        "inactive.*inactive.*lost leader.*became active.*elected leader", log, re.DOTALL
    )
    assert re.findall(r"elected leader (\w+)", log)[-1] in run("etcdctl member list")
    assert "leaderelection lost" in run(f"{SYSTEM} {scheduler} --previous")
    assert "[ERROR] plugin/kubernetes" in run(DNS)


def test_coredns_logs_queries_once_the_plugin_is_on(run: Console) -> None:
    corefile = DEFAULT_COREFILE.replace("errors", "log\nerrors").replace(
        "/etc/resolv.conf", "192.0.2.99"
    )
    patch = json.dumps({"data": {"Corefile": corefile}})
    lookup = "kubectl exec box -- nslookup"
    run("kubectl run box --image=busybox -- sleep 999", "wait 20s", f"{lookup} cart")

    run(
        f"kubectl patch cm coredns -n kube-system -p '{patch}'",
        f"{lookup} web",
        f"{lookup} example.com",
    )

    log = run(DNS)
    assert log.count("CoreDNS-1.") == log.count("Reloading complete") == 2
    assert '"A IN web.default.svc.cluster.local. udp" NOERROR' in log
    assert "plugin/errors: 2 example.com. A: read udp 192.0.2.99" in log
    assert "cart" not in log


def test_logging_does_not_repeat_a_request_that_failed_by_chance(run: Console) -> None:
    tries = "nginx.ingress.kubernetes.io/proxy-next-upstream-tries=1"
    run(f"kubectl annotate ingress --all {tries}", "power-off worker-3", "wait 5s")

    outputs = [run_read_only(run.lab.world, "curl shop.local/cart") for _ in range(12)]

    assert any("504" in each.stdout for each in outputs)
    assert not any(each.records for each in outputs)
