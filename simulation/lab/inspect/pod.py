"""Describes a pod's containers, their recent history and its volumes for the inspector.

The data comes from the pod's node, so it can be newer than the pod's status in the API, or contradict
it. Exit messages are omitted, because they may contain a Secret's value.
"""

import msgspec

from simulation.kernel.budget import BudgetExceeded, charge_each, use_budget
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Instant
from simulation.kube.api.health import API_SERVER
from simulation.kube.api.printing.pods import pod_status
from simulation.kube.kubelet import history
from simulation.kube.kubelet.assumptions import assumptions_of
from simulation.kube.kubelet.pod_state import (
    ContainerExit,
    ContainerRun,
    PodRun,
    actual_resources,
)
from simulation.kube.kubelet.prober.probes import host_of, path_of, probe_port
from simulation.kube.kubelet.prober.results import failure_series, probe_streaks, probes_of
from simulation.kube.kubelet.restarts import should_restart_container
from simulation.kube.network.metrics.server import ContainerUsage, current_pod_metrics
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.pod import Container, ContainerStatus, Pod, Probe
from simulation.kube.rules.pods import MIRROR_ANNOTATION, is_sidecar
from simulation.kube.world import World
from simulation.lab.inspect.pod_config import describe_env, describe_mounts, describe_volumes
from simulation.lab.inspect.pod_progress import describe_progress
from simulation.lab.limits import PROBE_RESULTS_MAX, VALUE_CHARACTERS_MAX
from simulation.lab.stale_config import StalenessChecker

RETRY_TIMERS = ("kubelet/restart", "kubelet/pull-again", "kubelet/configure-again")


def inspect_pod(world: World, pod: Pod) -> Json | None:
    """Return the data for the pod panel, or None if computing it exceeds the work budget."""
    try:
        with use_budget():
            return _describe(world, pod)
    except BudgetExceeded:
        return None


def _describe(world: World, pod: Pod) -> Json:
    """Return the inspector's view of a pod.

    The IP address comes from the kubelet, which may be ahead of the status.
    """
    run = world.kubelets.run_of(pod)
    usage = current_pod_metrics(world, pod)
    usage_by_container = usage.containers if usage is not None else {}
    retries = _retry_times(world, run) if run is not None else {}
    statuses = {each.name: each for each in pod.status.all_containers}
    containers = [
        _container(
            world, pod, run, each, statuses.get(each.name), usage_by_container.get(each.name)
        )
        | {"role": role, "retry_at": retries.get(each.name)}
        for role, each in charge_each(_with_roles(pod))
    ]
    return {
        "at": world.now,
        "key": key_of(pod),
        "node": pod.spec.node_name,
        "status": pod_status(pod),
        "ip": run.ip if run is not None else pod.status.pod_ip,
        "host_network": pod.spec.host_network,
        "is_static": MIRROR_ANNOTATION in pod.metadata.annotations,
        "service_account": pod.spec.service_account_name,
        "owners": _owners(world, pod),
        "containers": containers,
        "volumes": describe_volumes(world, pod),
        "progress": describe_progress(world, pod, run, containers),
    }


def _with_roles(pod: Pod) -> list[tuple[str, Container]]:
    """Return a pod's containers in the order in which they start."""
    return [
        *(("sidecar" if is_sidecar(each) else "init", each) for each in pod.spec.init_containers),
        *(("app", each) for each in pod.spec.containers),
        *(("ephemeral", each) for each in pod.spec.ephemeral),
    ]


def _owners(world: World, pod: Pod) -> list[Json]:
    """Return a pod's controller, and then that object's controller if it has one."""
    owners: list[Json] = []
    obj: AnyObject | None = pod
    while obj is not None and len(owners) < 2:
        owner = next((each for each in obj.metadata.owner_references if each.controller), None)
        if owner is None:
            break
        key = owner.name if owner.kind == "Node" else f"{pod.metadata.namespace}/{owner.name}"
        owners.append({"kind": owner.kind, "key": key})
        obj = world.store.get(owner.kind, key) if owner.kind in ("ReplicaSet", "Job") else None
    return owners


def _retry_times(world: World, run: PodRun) -> dict[str, Instant]:
    """Return when the kubelet next tries to start each container that has failed."""
    failed_containers = [
        each for each in run.all_containers() if each.waiting_reason or each.stage == "exited"
    ]
    if not failed_containers or not world.kubelets.can_manage_containers(
        world, run.pod.spec.node_name
    ):
        return {}
    current_attempts = {(run.uid, each.name, each.attempt) for each in failed_containers}
    retry_times = {}
    for event in charge_each(world.timeline.events()):
        if event.purpose in RETRY_TIMERS and event.data in current_attempts:
            _pod_uid, container_name, _attempt = event.data
            retry_times[str(container_name)] = event.due
    for each in failed_containers:
        # While a container's configuration is broken, every retry fails the same way. The kubelet then
        # sets no timer and records a repeating event, whose next occurrence is the next retry.
        if series := world.events.state.series.get(f"{run.uid}/{each.name}/config"):
            retry_times[each.name] = series.recurrence.next_after(world.now)
    return retry_times


def _container(
    world: World,
    pod: Pod,
    run: PodRun | None,
    spec: Container,
    status: ContainerStatus | None,
    usage: ContainerUsage | None,
) -> Json:
    """Describe a container from its kubelet's state, or from the pod's status if the kubelet doesn't have it."""
    container = run.container(spec.name) if run is not None else None
    if container is None:
        run, container = None, _from_status(spec.name, status)
    resources = actual_resources(run, spec.name) if run is not None else spec.resources
    exits = history.exits_of(container)
    is_running = usage is not None
    live_run = run if is_running else None
    checker = StalenessChecker(world)
    return {
        "name": spec.name,
        "image": container.image or spec.image,
        "ports": [port.container_port for port in spec.ports],
        "assumptions": msgspec.to_builtins(assumptions_of(world, run, container)) if run else [],
        "state": _state(run, container),
        "reason": container.waiting_reason,
        "message": container.message,
        "ready": container.ready and is_running,
        "awaits_startup_probe": container.is_starting and is_running,
        "has_run": container.was_created,
        "started": container.started,
        "restarts": container.restarts,
        "exits": [_exit(container, termination) for termination in exits],
        "has_previous_logs": status is not None and status.last_state.terminated is not None,
        "cpu": {
            "used": usage.cpu if usage is not None else None,
            "request": resources.requests.cpu,
            "limit": resources.limits.cpu,
        },
        "memory": {
            "used": usage.memory if usage is not None else None,
            "request": resources.requests.memory,
            "limit": resources.limits.memory,
            "samples": history.memory_samples(world, run, container) if run is not None else (),
        },
        "probes": [
            describe_probe(spec, kind, probe) | _probe_results(world, run, container, kind, probe)
            for kind, probe in probes_of(spec).items()
        ],
        "env": describe_env(
            world, pod, spec, checker.changed_variables(live_run, container) if live_run else set()
        ),
        "mounts": describe_mounts(checker, pod, spec, live_run),
    }


def _from_status(name: str, status: ContainerStatus | None) -> ContainerRun:
    """Reconstruct a container's state from its API status, for when no kubelet is tracking it."""
    if status is None:
        return ContainerRun(name)
    container = ContainerRun(name, restarts=status.restart_count)
    if (termination := status.state.terminated) is not None:
        container.stage, container.creations = "exited", 1
        times = (termination.started_at or 0, termination.finished_at or 0)
        container.current_exit = ContainerExit(
            termination.exit_code, termination.reason, *times, ""
        )
    elif status.state.running is not None:
        # Its machine is gone, and so is its process.
        container.creations, container.ended_at = 1, 0
    return container


def _state(run: PodRun | None, container: ContainerRun) -> str:
    """Return waiting, pulling, starting, running, stopping, exited, restarting, blocked, done or failed."""
    if run is not None and run.interrupted and run.pod.status.phase not in ("Succeeded", "Failed"):
        if container.current_exit is not None and container.current_exit.exit_code == 0:
            return "done"
        return "exited" if container.was_created else "waiting"
    if container.has_unnoticed_exit:
        # Its process is gone, and the kubelet hasn't noticed yet.
        return "exited"
    if container.stage in ("exited", "crash-backoff") and container.current_exit is not None:
        code = container.current_exit.exit_code
        if (
            run is not None
            and run.stage == "started"
            and should_restart_container(run, container, code)
        ):
            return "restarting"
        return "failed" if code else "done"
    if container.stage in ("waiting", "pulling", "starting", "running", "stopping"):
        return container.stage
    return "blocked" if container.waiting_reason else "waiting"


def _exit(container: ContainerRun, termination: ContainerExit) -> Json:
    return {
        "code": termination.exit_code,
        "reason": termination.reason,
        "started": termination.started,
        "finished": termination.finished,
        "probe": history.fatal_probe(container, termination),
    }


def describe_probe(container: Container, kind: str, probe: Probe) -> Json:
    """Return what a probe checks, and how often."""
    port = probe_port(container, probe) or "?"
    if probe.http_get is not None:
        action = f"GET {host_of(probe)}:{port}{path_of(probe)}"
    elif "exec" in probe.rest:
        action = " ".join(map(str, (probe.rest["exec"] or {}).get("command") or ()))
    else:
        action = f"{'gRPC' if 'grpc' in probe.rest else 'TCP'} {host_of(probe)}:{port}"
    return {
        "kind": kind,
        "action": action[:VALUE_CHARACTERS_MAX],
        "period_s": probe.period_seconds,
        "failure_threshold": probe.failure_threshold,
    }


def _probe_results(
    world: World, run: PodRun | None, container: ContainerRun, kind: str, probe: Probe
) -> Json:
    """Return a probe's latest results, or None if they're unknown, and the message if it's failing."""
    if run is None:
        return {"results": [], "failure": ""}
    if run.is_static and container.name == API_SERVER:
        # An API server's probes depend on etcd. The lab simulates only the failure that restarts the
        # container, so it has no individual results to show.
        return {"results": None, "failure": ""}
    period = max(probe.period_seconds, 1) * SECOND
    results = []
    for streak in probe_streaks(world, run, container):
        if streak.kind == kind:
            # A streak is a run of probes with the same outcome, one period apart.
            for index in range(streak.count)[-PROBE_RESULTS_MAX:]:
                results.append((streak.first + index * period, streak.outcome))
    results = results[-PROBE_RESULTS_MAX:]
    failure = ""
    for series in failure_series(world, run, container, kind):
        if (
            series
            and results
            and series.recurrence.first <= results[-1][0] < series.recurrence.until
        ):
            failure = series.row.message
    return {"results": results, "failure": failure}
