"""What's true of each pod's ports, protections and failed requests. Nothing here uses the projection."""

import re
from collections import Counter

from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import EndpointSlice, Service
from simulation.kube.rules.pods import get_condition
from simulation.lab.autoscaler_preview import latest_decision
from simulation.machines.machine import OTHER_PORTS

PILE_MS = 30_000
COUNTS_KEPT = 20
REFUSAL = re.compile(r'evicting pods/"(.*?)" -n "(.*?)".*disruption budget')
KEPT_APART = re.compile("didn't match pod (topology spread constraints|anti-affinity rules)")


def reality(world):
    """Return what the processes, the drains and the autoscalers are doing."""
    sessions = [each for each in world.sessions.state.sessions.values() if each.exit_code is None]
    refusals = (REFUSAL.search(line.text) for each in sessions for line in each.lines)
    return {
        "ports": _open_ports(world),
        "stopping": sorted({each.owner for each in _processes(world) if each.stopping}),
        "refused": sorted({f"{each[2]}/{each[1]}" for each in refusals if each}),
        "autoscalers": {
            each.spec.scale_target_ref.name: {"max": each.spec.max_replicas}
            | {
                name: getattr(latest_decision(world, each), name, None)
                for name in ("current", "desired", "recommended", "stabilized")
            }
            for each in world.store.list(HorizontalPodAutoscaler)
        },
    }


def _processes(world):
    return (
        e
        for machine in world.machines.values()
        if machine.is_on
        for e in machine.processes.values()
    )


def _open_ports(world):
    """Return the ports that each pod listens on, by its UID."""
    ports = {}
    for each in _processes(world):
        if each.serves_from <= world.now:
            own = ["any"] if each.ports is None or OTHER_PORTS in each.ports else each.ports
            ports.setdefault(each.owner, []).extend(own)
    return ports


def records(world):
    """Return what the API says about the Services and about the protections of the user's pods."""
    slices, budgets = world.store.list(EndpointSlice), world.store.list(PodDisruptionBudget)
    return {
        "lists": {
            each.metadata.name: _describe_service(each, slices)
            for each in world.store.list(Service)
        },
        "protections": {
            f"default/{each.metadata.name}": _describe_protections(each, budgets)
            for each in world.store.list(Pod)
            if each.metadata.namespace == "default"
        },
    }


def _describe_service(service, slices):
    name = service.metadata.name
    own = [e for e in slices if e.metadata.labels.get("kubernetes.io/service-name") == name]
    endpoints = [e for each in own for e in each.endpoints if e.target_ref and e.conditions.ready]
    return {
        "selector": ",".join(map("=".join, (service.spec.selector or {}).items())),
        "ports": sorted({port.port for each in own for port in each.ports}),
        "pods": [f"{each.target_ref.namespace}/{each.target_ref.name}" for each in endpoints],
    }


def _describe_protections(pod, budgets):
    spec, labels = pod.spec, pod.metadata.labels.items()
    scheduled, disruption = (get_condition(pod, e) for e in ("PodScheduled", "DisruptionTarget"))
    has = {
        "probe": any(each.readiness_probe for each in spec.containers),
        "pre-stop": any("preStop" in each.rest.get("lifecycle", {}) for each in spec.containers),
        "spread": spec.topology_spread_constraints or "podAntiAffinity" in (spec.affinity or {}),
        "budget": any(each.spec.selector.match_labels.items() <= labels for each in budgets),
        "high-priority": (spec.priority or 0) > 0,
        "low-priority": (spec.priority or 0) < 0,
    }
    return {
        "has": [kind for kind, is_there in has.items() if is_there],
        "failsProbe": any(e.state.running and not e.ready for e in pod.status.container_statuses),
        "isKeptApart": bool(scheduled and KEPT_APART.search(scheduled.message)),
        "isInPreemption": bool(pod.status.nominated_node_name and not spec.node_name)
        or bool(disruption and disruption.reason == "PreemptionByScheduler"),
    }


class Tally:
    """Counts the failed requests at each place and each ReplicaSet's pods, without the lab's piles or its ledger."""

    def __init__(self, world):
        self.world, self.piles, self.homes, self.counts = world, {}, {}, {}
        self.handled, self.dropped = self._handled_rates(), self._count_dropped()
        for pod in world.store.list(Pod):
            self._note_pod(None, pod)
        world.traffic_observers.append(self._note_traffic)
        world.observers.append(lambda e: e.kind == "Pod" and self._note_pod(e.old, e.new))

    def read(self):
        """Return the piles, each pod's latest node, and the latest sizes of each ReplicaSet."""
        piles = [
            dict(zip(("at", "service", "pod", "node"), place, strict=True)) | pile
            for place, pile in self.piles.items()
        ]
        return {"piles": piles, "homes": dict(self.homes), "replicaSets": dict(self.counts)}

    def _note_pod(self, old, new):
        if new and new.spec.node_name:
            self.homes[f"{new.metadata.namespace}/{new.metadata.name}"] = new.spec.node_name
        before, after = map(_counted_by, (old, new))
        for owner, change in ((before, -1), (after, 1)) if before != after else ():
            if owner:
                counts = self.counts.get(owner, [0])
                self.counts[owner] = [*counts[-COUNTS_KEPT:], counts[-1] + change]

    def _note_traffic(self):
        rates, drops = Counter(), Counter()
        routes, dropped = self.world.traffic.state.routes, self._count_dropped()
        for name, route in routes.items():
            for each in route.obstacles or ():
                pods = each.pods if each.at == "pod" else ("",)
                handled = dict(route.rates.pods) if each.cause.startswith("app-") else {}
                weights = {pod: handled.get(pod, 1) for pod in pods}
                unit = each.rate / 1000 / sum(weights.values())
                for pod in pods if each.cause != "retried" else ():
                    rates[self._place(each.at, each.service, pod)] += unit * weights[pod]
            if amount := dropped[name] - self.dropped.get(name, 0):
                closed = self.handled[name].keys() - dict(route.rates.pods).keys()
                for pod in closed:
                    drops[self._place("pod", route.service, pod)] += amount / len(closed)
        self.handled, self.dropped = self._handled_rates(), dropped
        for place in [*self.piles, *(e for e in rates | drops if e not in self.piles)]:
            self._update_pile(place, rates[place], drops[place])

    def _update_pile(self, place, rate, dropped):
        now = self.world.now
        pile = self.piles.get(place)
        if pile is None or (not pile["rate"] and now - pile["since"] >= PILE_MS):
            pile = {"count": 0, "rate": 0, "since": now}
        if dropped or rate != pile["rate"]:
            count = pile["count"] + pile["rate"] * (now - pile["since"]) / 1000 + dropped
            self.piles[place] = {"count": count, "rate": rate, "since": now}

    def _place(self, at, service, pod):
        return at, service, pod, self.homes.get(pod, "")

    def _handled_rates(self):
        return {name: dict(e.rates.pods) for name, e in self.world.traffic.state.routes.items()}

    def _count_dropped(self):
        return {
            n: e.failed.get("reset", 0) / 1e6 for n, e in self.world.traffic.state.routes.items()
        }


def _counted_by(pod):
    """Return the name of the ReplicaSet that counts a pod."""
    if (
        pod is None
        or pod.metadata.deletion_timestamp
        or pod.status.phase in ("Succeeded", "Failed")
    ):
        return None
    return next((e.name for e in pod.metadata.owner_references if e.kind == "ReplicaSet"), None)
