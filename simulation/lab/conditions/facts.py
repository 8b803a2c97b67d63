"""Cluster facts that conditions can read, named with Kubernetes terms.

`machine` is the actual state. `node`, `pod`, `deployment`, `service` and `ingress` are what the API reports.
Each is a small map in which only the fields that the condition names are computed (all of them, if it names
none). A missing object has `exists` false, zero counts and empty strings. A name is either in the default
namespace or written as "namespace/name".

Nothing here changes the lab. Time-dependent values are computed for the instant `at`, which may be ahead of
the lab's clock as long as no event is due before it.
"""

from collections.abc import Callable
from typing import Any

from simulation.containers.runtime import SIGKILL_EXIT_CODE
from simulation.kernel.units import SECOND, Instant
from simulation.kube.api.printing.pods import pod_status
from simulation.kube.controllers.deployment.revisions import INTEGER_PATTERN, REVISION
from simulation.kube.kubelet.status import node_status
from simulation.kube.network.envoy.diagnosis import find_gateway
from simulation.kube.network.metrics.server import current_cpu_usage
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Ingress, Service
from simulation.kube.objects.workload import Deployment
from simulation.kube.rules import pods as rules
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_sidecar
from simulation.kube.rules.serving_container import server_of
from simulation.kube.scheduler.conversion import requests_of
from simulation.kube.store.indexes import PODS_BY_NAMESPACE, PODS_BY_NODE, SLICES_BY_SERVICE
from simulation.lab.conditions import totals
from simulation.lab.conditions.fields import Fact, Facts, Field
from simulation.lab.conditions.scaling_facts import AUTOSCALER
from simulation.machines.links import INTERNET
from simulation.machines.machine import BOOTING, Machine, processes_of
from simulation.shell.command_line import plain_words
from simulation.shell.coreutils.dd import size_of
from simulation.terminal.programs import curl as client
from simulation.terminal.programs.curl_options import parse_curl_options


def key_of(name: str) -> str:
    """Return the key of a namespaced object."""
    return name if "/" in name else f"default/{name}"


# --- actual state


def _is_cut(facts: Facts, machine: Machine) -> bool:
    world = facts.world
    others = [name for name in world.control_plane() if name != machine.name]
    return bool(others) and not any(world.links.can_connect(machine.name, name) for name in others)


def _restarted_processes(facts: Facts, machine: Machine) -> list[str]:
    reasons = (each.reason for each in facts.world.ledger.entries.values())
    return [
        str(each.params["process"])
        for each in reasons
        if each.key == "process-started" and each.params["node"] == machine.name
    ]


def _disk_filled_percent(facts: Facts, machine: Machine) -> int:
    return (
        (machine.filler_bytes + sum(map(size_of, machine.written.values()))) * 100 // machine.disk
    )


MACHINE: dict[str, Field] = {
    "name": ("", lambda facts, machine: machine.name),
    "exists": (False, lambda facts, machine: True),
    "role": ("", lambda facts, machine: machine.role),
    "on": (False, lambda facts, machine: machine.is_on),
    "booting": (False, lambda facts, machine: machine.power == BOOTING),
    "cut": (False, _is_cut),
    "stopped": ([], lambda facts, machine: sorted(machine.stopped)),
    "restarted": ([], _restarted_processes),
    "filled": (0, _disk_filled_percent),
}
"""cut: the machine has no working link to the control plane.
stopped: its processes that aren't running.
restarted: its processes that someone recently started again.
filled: the percentage of its disk that is used by files other than images.
"""


def machine(facts: Facts, name: str) -> Fact:
    """Return a machine."""
    return facts.read_fields(MACHINE, facts.world.machines.get(name), name)


def machines_of(facts: Facts, role: str) -> list[Fact]:
    """Return the machines with a role, which is "worker" or "control-plane"."""
    sorted_machines = sorted(facts.world.machines.items())
    return [facts.read_fields(MACHINE, each) for _, each in sorted_machines if each.role == role]


def reaches(facts: Facts, a: str, b: str) -> bool:
    """Return whether two machines can reach each other. The name "internet" stands for the users."""
    world = facts.world
    both_exist = all(name in world.machines or name == INTERNET for name in (a, b))
    return both_exist and world.is_up(a) and world.is_up(b) and world.links.can_connect(a, b)


# --- API state


def _count_pods(facts: Facts, node: Node) -> int:
    pods = facts.world.store.by(PODS_BY_NODE, node.metadata.name)
    return sum(pod.metadata.namespace not in SYSTEM_NAMESPACES for _, pod in pods)


def _pressure(facts: Facts, node: Node) -> list[str]:
    conditions = (each for each in node.status.conditions if each.type.endswith("Pressure"))
    return sorted(each.type for each in conditions if each.status == "True")


NODE: dict[str, Field] = {
    "name": ("", lambda facts, node: node.metadata.name),
    "exists": (False, lambda facts, node: True),
    "status": ("", lambda facts, node: "Ready" if node_status.is_ready(node) else "NotReady"),
    "cordoned": (False, lambda facts, node: node.spec.unschedulable),
    "pods": (0, _count_pods),
    "pressure": ([], _pressure),
}
"""pressure: the node's active pressure conditions, such as DiskPressure."""


def node(facts: Facts, name: str) -> Fact:
    """Return a node."""
    return facts.read_fields(NODE, facts.world.store.get(Node, name), name)


def nodes(facts: Facts) -> list[Fact]:
    """Return all nodes."""
    return [facts.read_fields(NODE, each) for each in facts.world.store.list(Node)]


def _created_at(pod: Pod) -> Instant:
    return pod.metadata.creation_timestamp or 0


def _is_running(facts: Facts, pod: Pod) -> bool:
    host = facts.world.machines.get(pod.spec.node_name)
    return host is not None and bool(processes_of(host, pod.metadata.uid))


def _cpu_utilization(facts: Facts, pod: Pod) -> int:
    return current_cpu_usage(facts.world, pod) * 100 // max(requests_of(pod).get("cpu", 0), 1)


def _last_exit(pod: Pod) -> tuple[str, int]:
    """Return the reason and the exit code of the container that ended last."""
    states = (
        each for status in pod.status.all_containers for each in (status.state, status.last_state)
    )
    exits = (each.terminated for each in states if each.terminated is not None)
    last = max(exits, key=lambda each: each.finished_at or 0, default=None)
    return (last.reason, last.exit_code) if last is not None else ("", 0)


POD: dict[str, Field] = {
    "name": ("", lambda facts, pod: pod.metadata.name),
    "exists": (False, lambda facts, pod: True),
    "node": ("", lambda facts, pod: pod.spec.node_name),
    "status": ("", lambda facts, pod: pod_status(pod)),
    "ready": (False, lambda facts, pod: rules.is_ready(pod)),
    "restarts": (0, lambda facts, pod: rules.max_container_restarts(pod)),
    "ip": ("", lambda facts, pod: pod.status.pod_ip),
    "image": ("", lambda facts, pod: pod.spec.containers[0].image),
    "running": (False, _is_running),
    "age": (0, lambda facts, pod: (facts.at - _created_at(pod)) // SECOND),
    "reserved": (0, lambda facts, pod: requests_of(pod).get("cpu", 0)),
    "limit": (0, lambda facts, pod: server_of(pod).resources.limits.cpu or 0),
    "used": (0, _cpu_utilization),
    "lastReason": ("", lambda facts, pod: _last_exit(pod)[0]),
    "lastExitCode": (0, lambda facts, pod: _last_exit(pod)[1]),
}
"""status: the STATUS column of `kubectl get pods`.
running: whether the pod really has a process, regardless of what the API reports.
age: in seconds.
reserved: the CPU request, in millicores.
limit: the CPU limit of the container that serves its requests, in millicores, or 0.
used: current CPU usage, as a percentage of the request.
lastReason, lastExitCode: the most recent container exit, such as "OOMKilled" and 137.
"""


def pod(facts: Facts, name: str) -> Fact:
    """Return a pod by its own name."""
    return facts.read_fields(POD, facts.world.store.get(Pod, key_of(name)), name)


def pods_of(facts: Facts, app: str) -> list[Pod]:
    """Return the API objects behind `pods`."""
    namespace, _, name = key_of(app).partition("/")
    matching_pods = (
        each
        for _, each in facts.world.store.by(PODS_BY_NAMESPACE, namespace)
        if name in totals.app_names(each)
    )
    return sorted(matching_pods, key=lambda each: (_created_at(each), each.metadata.name))


def pods(facts: Facts, app: str) -> list[Fact]:
    """Return the pods that match a workload's name or an `app` label, oldest first."""
    return [facts.read_fields(POD, each) for each in pods_of(facts, app)]


def shutdowns(facts: Facts, app: str) -> list[Fact]:
    """Return the completed shutdowns of the pods with an `app` label, newest first.

    hook, grace, took: the durations of the preStop hook, the grace period and the shutdown, in seconds.
    refused: the app stopped listening while it was still an endpoint.
    killed: the app got SIGKILL.
    age: the seconds since the shutdown began.
    """
    log = facts.world.traffic.state.shutdowns
    return [
        {
            "hook": (stop.term_at - stop.began_at) // SECOND,
            "grace": (stop.kill_at - stop.began_at) // SECOND,
            "took": (stop.exits_at - stop.began_at) // SECOND,
            "refused": stop.closes_at < removed_at,
            "killed": stop.exit_code == SIGKILL_EXIT_CODE,
            "age": (facts.at - stop.began_at) // SECOND,
        }
        for stop, removed_at in reversed(log.entries() if log else [])
        if stop.app == app and max(stop.exits_at, removed_at) <= facts.at
    ]


def _is_stuck(facts: Facts, deployment: Deployment) -> bool:
    progressing = rules.get_condition(deployment, "Progressing")
    return progressing is not None and progressing.status == "False"


def _revision(facts: Facts, deployment: Deployment) -> int:
    text = deployment.metadata.annotations.get(REVISION, "")
    return int(text) if INTEGER_PATTERN.fullmatch(text) else 0


def _images(facts: Facts, deployment: Deployment) -> list[str]:
    spec = deployment.spec.template.spec
    sidecars = (each for each in spec.init_containers if is_sidecar(each))
    return [each.image for each in (*spec.containers, *sidecars)]


DEPLOYMENT: dict[str, Field] = {
    "name": ("", lambda facts, obj: obj.metadata.name),
    "exists": (False, lambda facts, obj: True),
    "replicas": (0, lambda facts, obj: obj.spec.replicas),
    "ready": (0, lambda facts, obj: obj.status.ready_replicas),
    "available": (0, lambda facts, obj: obj.status.available_replicas),
    "updated": (0, lambda facts, obj: obj.status.updated_replicas),
    "image": ("", lambda facts, obj: _images(facts, obj)[0]),
    "images": ([], _images),
    "stuck": (False, _is_stuck),
    "revision": (0, _revision),
}
"""replicas: the desired count.
images: the containers' images, followed by those of native sidecars.
stuck: the rollout has exceeded its progress deadline.
"""


def deployment(facts: Facts, name: str) -> Fact:
    """Return a Deployment."""
    return facts.read_fields(DEPLOYMENT, facts.world.store.get(Deployment, key_of(name)), name)


def _count_ready_endpoints(facts: Facts, service: Service) -> int:
    key = f"{service.metadata.namespace}/{service.metadata.name}"
    slices = facts.world.store.by(SLICES_BY_SERVICE, key)
    return sum(bool(each.conditions.ready) for _, slice in slices for each in slice.endpoints)


SERVICE: dict[str, Field] = {
    "name": ("", lambda facts, service: service.metadata.name),
    "exists": (False, lambda facts, service: True),
    "endpoints": (0, _count_ready_endpoints),
    "type": ("", lambda facts, service: service.spec.type),
    "selector": ({}, lambda facts, service: dict(service.spec.selector or {})),
}
"""endpoints: the number of ready endpoints."""


def service(facts: Facts, name: str) -> Fact:
    """Return a Service."""
    return facts.read_fields(SERVICE, facts.world.store.get(Service, key_of(name)), name)


def _paths(facts: Facts, ingress: Ingress) -> dict[str, str]:
    return {
        f"{rule.host}{each.path}": each.backend.service.name if each.backend.service else ""
        for rule in ingress.spec.rules
        for each in (rule.http.paths if rule.http is not None else ())
    }


INGRESS: dict[str, Field] = {
    "name": ("", lambda facts, ingress: ingress.metadata.name),
    "exists": (False, lambda facts, ingress: True),
    "paths": ({}, _paths),
}
"""paths: maps each host and path, such as "shop.local/pay", to its backend Service."""


def ingress(facts: Facts, name: str) -> Fact:
    """Return an Ingress."""
    return facts.read_fields(INGRESS, facts.world.store.get(Ingress, key_of(name)), name)


def autoscaler(facts: Facts, name: str) -> Fact:
    """Return a HorizontalPodAutoscaler."""
    hpa = facts.world.store.get(HorizontalPodAutoscaler, key_of(name))
    return facts.read_fields(AUTOSCALER, hpa, name)


# --- the control plane


def curl(facts: Facts, sender: str, url: str) -> list[str]:
    """Return the pod that responds to each request of `curl URL`, or "" for a request that no pod serves.

    `sender` is a workload, whose oldest running pod sends the requests, or "" for a user outside the cluster.
    """
    from_pod = next((each for each in pods_of(facts, sender) if _is_running(facts, each)), None)
    if sender and from_pod is None:
        return []
    options = parse_curl_options(plain_words(url) or [url])
    return client.responding_pods(facts.world, options, from_pod)


def writes(facts: Facts) -> bool:
    """Return whether etcd has a quorum, so that the API accepts writes."""
    return facts.world.has_quorum()


def leader(facts: Facts) -> str:
    """Return etcd's leader, or an empty string if there is none."""
    return facts.world.consensus.leader()


def members(facts: Facts) -> list[Fact]:
    """Return the members of etcd."""
    world, leader_name = facts.world, leader(facts)
    membership = world.consensus.membership()
    return [
        {
            "name": name,
            "up": world.consensus.is_running(name),
            "voter": membership.is_voter(name),
            "leader": name == leader_name,
        }
        for name in membership.all_members()
    ]


def lease_holder(facts: Facts, name: str) -> str:
    """Return the node that holds the leader lease of "scheduler" or "controller-manager"."""
    leases = facts.world.leader_election.state.leases
    lease = leases.get(name) or leases.get(f"kube-{name}")
    return lease.holder if lease is not None else ""


# --- traffic and time


def answers(facts: Facts, target: str) -> bool:
    """Return whether a route or Service has traffic, and none of it is failing."""
    rates = [each.rates for each in totals.matching_routes(facts.world, facts.marks, target)]
    return any(each.total() for each in rates) and not any(each.failed for each in rates)


def entrance(facts: Facts, host: str) -> str:
    """Return the name of the Gateway that receives a host's traffic, or an empty string."""
    return find_gateway(facts.world, host).removeprefix("default/")


def asked(facts: Facts, target: str) -> int:
    """Return how many requests per second users send to a route or Service."""
    return sum(each.rps for each in totals.matching_routes(facts.world, facts.marks, target))


def _received_rate(facts: Facts, app: str, target: str) -> int:
    keys = {f"{each.metadata.namespace}/{each.metadata.name}" for each in pods_of(facts, app)}
    routes = totals.matching_routes(facts.world, facts.marks, target)
    return sum(rate for each in routes for key, rate in each.rates.pods if key in keys)


def received(facts: Facts, app: str, target: str) -> int:
    """Return how many requests per second an app's pods get from a route or Service."""
    return (_received_rate(facts, app, target) + 500) // 1_000


def share(facts: Facts, app: str, target: str) -> int:
    """Return how many of every 10,000 requests to a route or Service an app's pods get."""
    return (_received_rate(facts, app, target) * 20 // max(asked(facts, target), 1) + 1) // 2


def failing(facts: Facts, target: str) -> int:
    """Return how many requests per second are failing, rounded up."""
    rates = [each.rates for each in totals.matching_routes(facts.world, facts.marks, target)]
    total = sum(sum(each.failed.values()) for each in rates)
    return (total + 999) // 1_000


def latency(facts: Facts, target: str) -> int:
    """Return how many milliseconds a request takes. For a Service, that's on its slowest route."""
    routes = totals.matching_routes(facts.world, facts.marks, target)
    return max((each.rates.latency_ms for each in routes), default=0)


def answered(facts: Facts, target: str, mark: str = "") -> int:
    """Return how many requests succeeded since a mark, including slow ones."""
    return totals.requests_since(facts.world, facts.marks, target, mark, facts.at).answered


def slow(facts: Facts, target: str, mark: str = "") -> int:
    """Return how many requests got a slow response since a mark."""
    return totals.requests_since(facts.world, facts.marks, target, mark, facts.at).slow


def failed(facts: Facts, target: str, mark: str = "") -> int:
    """Return how many requests failed since a mark."""
    return totals.requests_since(facts.world, facts.marks, target, mark, facts.at).failed


def seconds(facts: Facts, mark: str = "") -> int:
    """Return the seconds of lab time since a mark, or 0 if the mark isn't set yet."""
    snapshot = facts.marks.get(mark)
    return (facts.at - snapshot.at) // SECOND if snapshot is not None else 0


def recovered(facts: Facts, app: str, mark: str = "") -> bool:
    """Return whether a workload has at least as many ready pods as it had at a mark."""
    snapshot = facts.marks.get(mark)
    ready = totals.ready_pods(facts.world).get(key_of(app), 0)
    return snapshot is not None and ready >= snapshot.ready.get(key_of(app), 0)


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "answered": answered,
    "answers": answers,
    "asked": asked,
    "autoscaler": autoscaler,
    "curl": curl,
    "deployment": deployment,
    "entrance": entrance,
    "failed": failed,
    "failing": failing,
    "ingress": ingress,
    "latency": latency,
    "leader": leader,
    "machine": machine,
    "machines": machines_of,
    "members": members,
    "node": node,
    "nodes": nodes,
    "office": lease_holder,
    "pod": pod,
    "pods": pods,
    "reaches": reaches,
    "received": received,
    "recovered": recovered,
    "seconds": seconds,
    "service": service,
    "share": share,
    "shutdowns": shutdowns,
    "slow": slow,
    "writes": writes,
}
"""The functions that conditions can call, by their names in CEL."""

MEMBER = ("leader", "name", "up", "voter")
SHUTDOWN = ("age", "grace", "hook", "killed", "refused", "took")
FIELDS = frozenset(
    {*MACHINE, *NODE, *POD, *DEPLOYMENT, *SERVICE, *INGRESS, *AUTOSCALER, *MEMBER, *SHUTDOWN}
)
