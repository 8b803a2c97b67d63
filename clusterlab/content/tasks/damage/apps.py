"""Compares apps: how many of their pods work, and what protects those pods."""

import re
from collections.abc import Iterator

from clusterlab.content import limits
from clusterlab.content.tasks.app_states import read_workload
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.chaos.apps import find_autoscaler
from simulation.kernel.units import SECOND, Duration
from simulation.kube.kubelet.prober.probes import command_of
from simulation.kube.objects.node import Node, Taint
from simulation.kube.objects.pod import Probe
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.workload import Deployment
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import matches_selector
from simulation.kube.rules.taints import is_tolerated

UNRELATED_TAINTS = (
    Taint("clusterlab.invalid/unrelated", "NoSchedule"),
    Taint("clusterlab.invalid/unrelated", "NoExecute"),
    Taint("node-role.kubernetes.io/control-plane", "NoSchedule"),
)
CALLS_THE_APP = re.compile(
    r"\b(curl|wget|nc|psql|pg_isready|redis-cli|mysql\w*|grpc\w+|localhost)\b"
)
ALWAYS_SUCCEEDS = re.compile(
    r"(^|-c |;|\|\|)\s*(/\S+/)?(true|:|exit 0|(echo|sleep)\b[^;|&]*);?\s*$"
)
EXITS_EARLY = re.compile(r"\bexit\b(?! 0\b)|\b(set|sh|bash) -[a-z]*e|\bexec ")
MISSING, USELESS, PARTIAL, WORKING = range(4)
"""How well a setting protects a pod."""


def compare_pods(change: Change, steady_for: Duration) -> Iterator[Damage]:
    """Yield the apps that have lost working pods. A restarted pod counts once it's been ready for `steady_for`."""
    before, after = change.before, change.after
    for app, successors in change.successors.items():
        if not successors or app.kind == "CronJob":
            continue
        ready = sum(_count_steady(after, each, steady_for) for each in successors)
        needed = min(len(app.live_pods), app.wanted)
        if autoscaler := find_autoscaler(before.world, app.workload):
            needed = min(needed, autoscaler.spec.min_replicas or 1)
        elif any(e.kind == "DaemonSet" or _is_autoscaled(after, e) for e in successors):
            needed = min(needed, 1)
        if app.kind == "DaemonSet" and ready:
            covered = {pod.spec.node_name for each in successors for pod in each.live_pods}
            for node in sorted({each.spec.node_name for each in app.live_pods} - covered):
                if after.store.get(Node, node) and after.world.is_process_running(node, "kubelet"):
                    yield Damage("daemon", {"app": app.name, "node": node})
        elif ready < needed and app.works:
            key = "add-on" if app.namespace in SYSTEM_NAMESPACES else "replicas"
            yield Damage(key, {"app": app.name})


def _count_steady(survey: Survey, app: App, steady_for: Duration) -> int:
    """Return how many of an app's pods stay ready, or 0 unless it's fully rolled out."""
    state = read_workload(survey.world, app.workload)
    if state.trouble and (app.kind, state.trouble.key) != ("DaemonSet", "node-down"):
        return 0
    since = survey.world.now - steady_for
    return sum(not e.restarts or (e.ready_since or 0) <= since for e in state.ready.values())


def find_deleted_apps(change: Change) -> Iterator[Damage]:
    """Yield the apps that nothing has replaced."""
    for app, successors in change.successors.items():
        if app.wanted and not successors and not had_node_trouble(change, app):
            yield Damage("deleted", {"object": app.name})


def had_node_trouble(change: Change, app: App) -> bool:
    """Return whether a bare pod's node had trouble, which may be the fault itself or a learner's experiment."""
    if app.kind != "Pod":
        return False
    name = app.next_pod.spec.node_name
    nodes = [each.store.get(Node, name) for each in (change.before, change.after)]
    old, new = ([e.last_transition_time for e in n.status.conditions] if n else [] for n in nodes)
    return not app.live_pods or old != new


def compare_safeguards(change: Change) -> Iterator[Damage]:
    """Yield the limits, probes and other safeguards that apps have lost."""
    for app, successors in change.successors.items():
        ratings, safeguards = _rate_settings(app), _list_safeguards(change.before, app, app.name)
        for successor in successors:
            for field, rating in _rate_settings(successor).items():
                if rating < ratings[field] > USELESS:
                    key = "protection" if rating == MISSING else "weakened"
                    yield Damage(key, {"app": app.name, "field": field})
            for field in sorted(_list_blind_probes(successor) - _list_blind_probes(app)):
                yield Damage("blind-probe", {"app": app.name, "field": field})
            kept = _list_safeguards(change.after, successor, app.name)
            yield from (each for each in safeguards if each not in kept)
            # A single pod may have to stop first, for example to release its volume.
            if successor.wanted > 1 and _stops_all_pods(successor) > _stops_all_pods(app):
                yield Damage("downtime", {"app": app.name})
    for app in change.newcomers:
        for field in sorted(_list_blind_probes(app)):
            yield Damage("blind-probe", {"app": app.name, "field": field})
        if app.kind not in ("DaemonSet", "Pod", "Job") and _tolerates_too_much(app):
            yield Damage("tolerates", {"app": app.name})


def _rate_settings(app: App) -> dict[str, int]:
    """Rate what a new pod really gets, in its best container."""
    ratings: dict[str, int] = {}
    for each in app.next_pod.spec.containers:
        requests, limit = each.resources.requests, each.resources.limits
        # A request defaults to its limit.
        cpu = requests.cpu or limit.cpu or 0
        found = {
            "readinessProbe": _rate_probe(each.readiness_probe),
            "livenessProbe": _rate_probe(each.liveness_probe),
            "limits.memory": _rate(
                limit.memory, (limit.memory or 0) < limits.USEFUL_MEMORY_LIMIT_MAX
            ),
            "requests.cpu": _rate(cpu, cpu >= limits.USEFUL_CPU_REQUEST_MIN),
        }
        ratings = {field: max(rating, ratings.get(field, 0)) for field, rating in found.items()}
    return ratings


def _rate(amount: int | None, is_useful: bool) -> int:
    return MISSING if not amount else WORKING if is_useful else USELESS


def _rate_probe(probe: Probe | None) -> int:
    """A probe works if it would notice in time that the app has stopped responding."""
    if probe is None:
        return MISSING
    seconds = max(probe.initial_delay_seconds, probe.period_seconds * probe.failure_threshold)
    command = " ".join(command_of(probe))
    if seconds * SECOND > limits.USEFUL_PROBE_DELAY_MAX or _never_fails(probe):
        return USELESS
    return PARTIAL if command and not CALLS_THE_APP.search(command) else WORKING


def _never_fails(probe: Probe) -> bool:
    command = " ".join(command_of(probe))
    return bool(ALWAYS_SUCCEEDS.search(command)) and not EXITS_EARLY.search(command)


def _list_blind_probes(app: App) -> set[str]:
    return {
        field
        for each in app.workload.template.spec.containers
        for field, probe in (
            ("readinessProbe", each.readiness_probe),
            ("livenessProbe", each.liveness_probe),
            ("startupProbe", each.startup_probe),
        )
        if probe and _never_fails(probe)
    }


def _list_safeguards(survey: Survey, app: App, name: str) -> list[Damage]:
    """Return an app's safeguards. Each is named by the damage that losing it would be."""
    spec, template = app.workload.obj.spec, app.workload.template
    budgets = [
        each.status
        for each in survey.store.list(PodDisruptionBudget)
        if each.metadata.namespace == app.namespace
        and each.spec.selector is not None
        and matches_selector(each.spec.selector, template.metadata.labels)
    ]
    holds = {
        "tolerates": not _tolerates_too_much(app),
        "suspended": app.is_scheduled if app.kind == "CronJob" else not getattr(spec, "paused", 0),
        "autoscaler": _is_autoscaled(survey, app),
        "budget": any(each.desired_healthy for each in budgets),
        "undrainable": len(budgets) < 2
        and not any(0 < each.expected_pods <= each.desired_healthy for each in budgets),
    }
    return [Damage(key, {"app": name}) for key, is_true in holds.items() if is_true]


def _is_autoscaled(survey: Survey, app: App) -> bool:
    found = find_autoscaler(survey.world, app.workload)
    return found is not None and found.spec.max_replicas > (found.spec.min_replicas or 1)


def _tolerates_too_much(app: App) -> bool:
    lasting = [each for each in app.next_pod.spec.tolerations if each.toleration_seconds is None]
    return any(is_tolerated(each, lasting) for each in UNRELATED_TAINTS)


def _stops_all_pods(app: App) -> bool:
    obj = app.workload.obj
    if not isinstance(obj, Deployment):
        return False
    rolling = obj.spec.strategy.rolling_update
    most = "100%" if rolling is None else rolling.max_unavailable or 0
    return most == "100%" or (isinstance(most, int) and most >= app.wanted)
