"""What's true in a lab, read from the engine's state and from kubectl. Nothing here uses the projection."""

import json
from collections import Counter, defaultdict
from itertools import combinations, pairwise

from msgspec.structs import asdict

from simulation.kube.api.printing.pods import pod_status
from simulation.kube.network.metrics.server import current_cpu_usage
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import Deployment
from simulation.kube.rules.pods import get_condition, is_ready
from simulation.kube.rules.volumes import claim_names
from simulation.kube.scheduler.conversion import requests_of
from simulation.lab import commands
from simulation.scenarios.runner import Snapshot
from simulation.terminal.terminal import run_read_only

FUTURE_MS = 320_000
PROBES = ("liveness", "readiness", "startup")
OUTAGE_THRESHOLD = 500
_spare_voters = {}


def reality(lab):
    """Return what the machines and the traffic are doing."""
    world, members = lab.world, lab.world.control_plane()
    traffic = world.traffic.state
    return {
        "routes": [
            {
                "name": name,
                "service": each.service.rpartition("/")[2],
                "rps": each.rps,
                "slow": each.rates.slow / 1000,
                "failed": sum(each.rates.failed.values()) / 1000,
                "errors": list(each.rates.failed),
                "served": [pod for pod, rate in each.rates.pods if rate],
                "handled": {pod: rate / 1000 for pod, rate in each.rates.pods},
                "stops": [asdict(e) | {"rate": e.rate / 1000} for e in each.obstacles or ()],
            }
            for name, each in traffic.routes.items()
        ],
        "running": {
            each.owner_name: machine.name
            for machine in world.machines.values()
            if machine.is_on
            for each in machine.processes.values()
        },
        "machines": {
            name: {
                "power": each.power,
                "zone": each.zone,
                "stopped": sorted(each.stopped),
                "isHeard": name in world.heartbeats.state.leases
                and world.heartbeats.is_renewing(name),
                "isOnline": world.links.can_connect("internet", name),
            }
            for name, each in world.machines.items()
        },
        "cpuUsed": {
            key: current_cpu_usage(world, pod)
            for key in traffic.load
            if (pod := world.store.get(Pod, key))
        },
        "cables": [list(pair) for pair in world.links.faulty_pairs()],
        "rotation": [pod for pod, is_in in traffic.rotation.items() if is_in],
        "dependencies": sorted(
            {link.service.rpartition("/")[2] for e in traffic.callers.values() for link in e.links}
        ),
        "calls": sorted(
            {
                (each.pod, link.service.rpartition("/")[2], bool(link.error or link.cause))
                for each in traffic.callers.values()
                for link in each.links
            }
        ),
        "cannotCall": sorted({each.pod for each in traffic.callers.values() if each.errors}),
        "writes": world.has_quorum(),
        "voters": max(len(world.consensus.reachable_members(each)) for each in members),
        "etcdVoters": list(world.consensus.membership().voters),
        "spare": spare_voters(lab),
        "controller": world.consensus.is_in_quorum(world.controller_manager())
        and world.controller_manager()
        in world.consensus.reachable_members(world.consensus.leader()),
        "offices": {n: e.holder for n, e in world.leader_election.state.leases.items()},
        "ballots": {n: [e["term"], e["vote"]] for n, e in world.consensus.rows(world.now).items()},
    }


def spare_voters(lab):
    """Find out how many control plane nodes can be lost, by powering them off in copies of the lab."""
    world, members = lab.world, lab.world.control_plane()
    shape = str(
        [(world.api.can_write_from(e), world.consensus.reachable_members(e)) for e in members]
    )
    if shape not in _spare_voters:
        snapshot, spare = Snapshot.take_uncompressed(lab), 0
        up = [each for each in members if world.machines[each].is_on]
        while world.has_quorum() and all(
            _survives(snapshot, e) for e in combinations(up, spare + 1)
        ):
            spare += 1
        _spare_voters[shape] = spare
    return _spare_voters[shape]


def _survives(snapshot, lost):
    lab = snapshot.thaw()
    for name in lost:
        lab.submit(commands.parse({"do": "power-off", "node": name}), name, "visitor")
    return lab.world.has_quorum()


def _releases(world):
    """Return each release's revisions, oldest first, with the values that Helm prints for them."""

    def helm(*words):
        return json.loads(run_read_only(world, ["helm", *words, "-o", "json"]).stdout)

    revisions = defaultdict(list)
    for labels in (each.metadata.labels for each in world.store.list("Secret")):
        if labels.get("owner") == "helm" and world.has_quorum():
            words = ("get", "values", labels["name"], "--revision", labels["version"])
            revisions[labels["name"]].append({"given": helm(*words), "all": helm(*words, "--all")})
    return revisions


def records(world):
    """Return what the API has recorded."""
    services = [each for each in world.store.list(Service) if each.spec.selector]
    output = run_read_only(world, ["kubectl", "get", "deploy", "--no-headers"])
    lines = [] if output.exit_code or output.waits else output.stdout.splitlines()
    return {
        "deployments": {name: columns[:2] for name, *columns in map(str.split, lines)},
        "paused": [each.metadata.name for each in world.store.list(Deployment) if each.spec.paused],
        "releases": _releases(world),
        "templates": {
            each.metadata.name: {
                "image": each.spec.template.spec.containers[0].image,
                "replicas": each.spec.replicas,
                "release": each.metadata.annotations.get("meta.helm.sh/release-name"),
                "old": each.status.replicas - each.status.updated_replicas,
                "isStuck": any(
                    e.reason == "ProgressDeadlineExceeded" for e in each.status.conditions
                ),
            }
            for each in world.store.list(Deployment)
        },
        "services": [each.metadata.name for each in world.store.list(Service)],
        "autoscalerSpecs": {
            each.spec.scale_target_ref.name: {
                "min": each.spec.min_replicas,
                "max": each.spec.max_replicas,
                "target": each.spec.metrics[0]["resource"]["target"]["averageUtilization"],
            }
            for each in world.store.list("HorizontalPodAutoscaler")
        },
        "jobs": [key.rpartition("/")[2] for key in world.store.keys("Job")],
        "nodes": list(world.store.keys(Node)),
        "cordoned": [e.metadata.name for e in world.store.list(Node) if e.spec.unschedulable],
        "notReady": _not_ready(world),
        "pods": [
            {
                "key": f"{pod.metadata.namespace}/{pod.metadata.name}",
                "uid": pod.metadata.uid,
                "node": pod.spec.node_name,
                "ready": is_ready(pod),
                "deleted": pod.metadata.deletion_timestamp is not None,
                "phase": pod.status.phase,
                "status": pod_status(pod),
                "exits": [
                    ended.reason
                    for each in pod.status.container_statuses
                    if (ended := each.state.terminated or each.last_state.terminated)
                ],
                "image": pod.spec.containers[0].image,
                "requests": dict(requests_of(pod)),
                "cpuLimit": pod.spec.containers[0].resources.limits.cpu,
                "probes": [
                    kind for kind in PROBES if getattr(pod.spec.containers[0], f"{kind}_probe")
                ],
                "isOwned": bool(pod.metadata.owner_references),
                "hasClaim": bool(claim_names(pod)),
                "tolerates": _toleration_ms(pod),
                "services": [
                    each.metadata.name
                    for each in services
                    if each.spec.selector.items() <= pod.metadata.labels.items()
                ],
            }
            for pod in world.store.list(Pod)
            if not any(each.kind in ("DaemonSet", "Node") for each in pod.metadata.owner_references)
        ],
    }


def _toleration_ms(pod):
    """Return how long a pod stays on a silent node, or None if it stays forever."""
    for each in pod.spec.tolerations:
        if each.key in ("", "node.kubernetes.io/unreachable") and each.effect in ("", "NoExecute"):
            return None if each.toleration_seconds is None else 1000 * each.toleration_seconds
    return 0


def _not_ready(world):
    conditions = ((each, get_condition(each, "Ready")) for each in world.store.list(Node))
    return [node.metadata.name for node, ready in conditions if not ready or ready.status != "True"]


def failed_by_route(world):
    world.traffic.update_totals(world)
    routes = world.traffic.state.routes.items()
    return Counter({name: sum(each.failed.values()) / 1e6 for name, each in routes})


def failed_requests(world):
    return failed_by_route(world).total()


def everything(lab):
    return {"failed": failed_requests(lab.world)} | reality(lab) | records(lab.world)


class Stopwatch:
    """Times the failing requests and the recoveries, without the lab's outage log."""

    def __init__(self, world):
        self.world, self.rates, self.recoveries = world, [[world.now, 0]], []
        self.calm = [{"at": world.now, "failed": failed_requests(world), "failingMs": 0}]
        """The totals whenever requests stopped failing."""
        world.traffic_observers.append(self._note_traffic)
        world.observers.append(self._note_change)

    def failing_ms(self):
        spans = pairwise([*self.rates, [self.world.now, 0]])
        return sum(until - since for (since, rate), (until, _) in spans if rate)

    def _note_traffic(self):
        rates = [sum(e.rates.failed.values()) for e in self.world.traffic.state.routes.values()]
        rate, was_failing = sum(e for e in rates if e >= OUTAGE_THRESHOLD) / 1000, self.rates[-1][1]
        if rate != was_failing:
            self.rates.append([self.world.now, rate])
        if was_failing and not rate:
            totals = {"failed": failed_requests(self.world), "failingMs": self.failing_ms()}
            self.calm = [*self.calm, {"at": self.world.now, **totals}]

    def _note_change(self, change):
        is_removal = change.kind == "Pod" and change.new_or_old.metadata.deletion_timestamp
        if is_removal or change.kind in ("Deployment", "Node", "StatefulSet"):
            self.recoveries = sorted({*self.recoveries, self.world.now // 1000})


def watch_nodes(world, events):
    """Add each NotReady and each eviction to `events`, as the store commits it."""

    def note(change):
        old, new = change.old, change.new
        if old and new and change.kind == "Node":
            before, after = (get_condition(each, "Ready") for each in (old, new))
            if before and before.status == "True" != after.status:
                events.append(["notready", change.key, world.now])
        elif (
            old
            and change.kind == "Pod"
            and old.metadata.deletion_timestamp is None
            and (new is None or new.metadata.deletion_timestamp is not None)
        ):
            events.append(["evicted", old.spec.node_name, world.now])

    world.observers.append(note)


def future_events(lab):
    """Return the NotReadys and evictions that would come if the visitor did nothing more."""
    events = []
    if not all(each.renewing for each in lab.world.heartbeats.state.leases.values()):
        fork = Snapshot.take_uncompressed(lab).thaw()
        watch_nodes(fork.world, events)
        fork.advance(fork.now + FUTURE_MS)
    return events
