"""Handles events in a running app's container: served requests, failed calls and timers."""

from collections.abc import Iterator

from msgspec import UNSET

from simulation.containers.apps.protocol import Call, Changes, Connect, FailureLog, describe_error
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration
from simulation.kube.kubelet import containers, history, recovery
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.log_buffer import append_log
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun
from simulation.kube.kubelet.programs import apps
from simulation.kube.kubelet.repeated_logs import (
    PROBE,
    open_topics,
    start_repeating,
    stop_repeating,
)
from simulation.kube.kubelet.volumes import ephemeral_storage, filesystem
from simulation.kube.objects.pod import Pod
from simulation.machines.limits import LOG_SERIES_MAX
from simulation.machines.machine import process_key
from simulation.shell.coreutils.dd import Zeros, size_of

FAILURE_LOG_PERIOD: Duration = 5 * SECOND
"""How often a log samples a request that keeps failing."""
LEAK_PERIOD: Duration = 5 * SECOND
WRITE_PERIOD: Duration = ephemeral_storage.LAYER_STATS_PERIOD
"""A file grows as often as the runtime measures it."""

ContainerRef = tuple[KubeletState, PodRun, ContainerRun]


def on_app_started(cluster: KubeletCluster, pod: Pod, name: str) -> None:
    """Set the timers for an app's scheduled behavior changes, memory leak and growing file."""
    for kubelet, run, container in _find_running(
        cluster, pod.spec.node_name, pod.metadata.uid, name
    ):
        if container.app is UNSET:
            continue
        if container.app.startup.changes_after is not None:
            _set_timer(
                cluster,
                (kubelet, run, container),
                "kubelet/app-changes",
                container.app.startup.changes_after,
            )
        if container.app.startup.leak_per_second:
            _set_timer(cluster, (kubelet, run, container), "kubelet/app-leaks", LEAK_PERIOD)
        if container.app.startup.growing_file:
            _set_timer(cluster, (kubelet, run, container), "kubelet/app-writes", WRITE_PERIOD)


def on_request_served(cluster: KubeletCluster, pod: Pod, port: int, changes: Changes) -> None:
    """Apply the side effects of a request."""
    listener = apps.find_listener(cluster, pod, port)
    if listener is None:
        return
    apps.apply_changes(cluster, *listener, changes)
    if changes.written or changes.state:
        recovery.on_files_written(cluster, *listener, changes.written)


def list_dependencies(cluster: KubeletCluster, pod: Pod, name: str) -> list[Call]:
    """Return the recurring calls that a container's app makes to its dependencies."""
    running_containers = _find_running(cluster, pod.spec.node_name, pod.metadata.uid, name)
    return [
        dependency.call
        for container_ref in running_containers
        for dependency in apps.dependencies_of(cluster, *container_ref)
    ]


def check_dependencies(cluster: KubeletCluster, pod: Pod, name: str, connect: Connect) -> None:
    """Call an app's dependencies. If a result has changed, log it and probe the app again, or let it exit."""
    for kubelet, run, container in _find_running(
        cluster, pod.spec.node_name, pod.metadata.uid, name
    ):
        server = apps.server_of(cluster, run, container)
        app = apps.PodApp(cluster, kubelet, run, container)
        previous_errors = app.app_run.failing
        errors: dict[str, str] = {}
        for dependency in server.dependencies(app) if server is not None else ():
            call = dependency.call
            reply = connect(call)
            if not reply.is_ok:
                errors[call.name] = describe_error(call, reply)
            if server is not None and errors.get(call.name) != previous_errors.get(call.name):
                append_log(container, cluster.now, server.log_dependency(app, call, reply))
                if call.request.login and reply.response is not None and not reply.is_ok:
                    # The database logs why it rejected the login, too.
                    cluster.connect_from(pod, allow_side_effects=True)(call)
            if not reply.is_ok and dependency.exit_code is not None:
                containers.end_process(cluster, kubelet, run, container, dependency.exit_code)
                break
        if errors != previous_errors:
            container.app = app.app_run
            container.app.failing = errors
        if errors.keys() != previous_errors.keys():
            recovery.probe_again(cluster, kubelet, run, container)


def log_failures(cluster: KubeletCluster, pod: Pod, name: str, failures: list[FailureLog]) -> None:
    """Let an app keep logging these requests of its steady traffic, and stop logging any others."""
    run = cluster.kubelets.run_of(pod)
    container = run.container(name) if run is not None else None
    if container is None or (not failures and container.repeats is UNSET):
        return
    listeners = {each.port: apps.find_listener(cluster, pod, each.port) for each in failures}
    ports = [port for port, found in listeners.items() if found and found[2] is container]
    own = [each for each in failures if each.port in ports][: LOG_SERIES_MAX // 2]
    topics, now = {each.topic for each in own}, cluster.now
    stop_repeating(container, now, lambda topic: topic != PROBE and topic not in topics)
    for each in own:
        if each.topic not in open_topics(container):
            # A failure that passes in a moment, as in a rollout, may never meet a request.
            first = now + max(SECOND, each.every)
            every = max(FAILURE_LOG_PERIOD, each.every)
            start_repeating(container, each.topic, each.lines, now, first, every)


def open_ports(cluster: KubeletCluster, pod: Pod, name: str, ports: tuple[int, ...]) -> None:
    """Replace the ports that an app opened for its previous configuration, and probe it again."""
    for kubelet, run, container in _find_running(
        cluster, pod.spec.node_name, pod.metadata.uid, name
    ):
        process = cluster.machines[kubelet.node].processes[process_key(run.uid, name)]
        default_ports = [
            port for port in process.ports or () if port not in (process.opened_ports or ())
        ]
        process.ports, process.opened_ports = (*default_ports, *ports), ports
        recovery.probe_again(cluster, kubelet, run, container)


def _find_running(
    cluster: KubeletCluster, node: str, uid: str, name: str
) -> Iterator[ContainerRef]:
    kubelet = cluster.kubelets.state.kubelets.get(node)
    run = kubelet.pods.get(uid) if kubelet is not None else None
    container = run.container(name) if run is not None else None
    if kubelet and run and container and process_key(uid, name) in cluster.machines[node].processes:
        yield kubelet, run, container


def _set_timer(cluster: KubeletCluster, found: ContainerRef, purpose: str, wait: Duration) -> None:
    # The attempt number changes whenever probes are recomputed, but these timers last as long as the process.
    kubelet, run, container = found
    data = (run.uid, container.name, container.creations)
    cluster.timeline.at(cluster.now + wait, purpose, kubelet.node, data, Phase.REALITY)


def _find_timer_target(cluster: KubeletCluster, event: Event) -> Iterator[ContainerRef]:
    uid, name, creations = event.data
    running_containers = _find_running(cluster, event.subject, str(uid), str(name))
    return (
        (kubelet, run, container)
        for kubelet, run, container in running_containers
        if container.creations == creations
    )


def _on_behavior_change(cluster: KubeletCluster, event: Event) -> None:
    for found in _find_timer_target(cluster, event):
        recovery.probe_again(cluster, *found)
        cluster.traffic_changed()


def _on_leak(cluster: KubeletCluster, event: Event) -> None:
    for kubelet, run, container in _find_timer_target(cluster, event):
        machine = cluster.machines[kubelet.node]
        process = machine.processes[process_key(run.uid, container.name)]
        rate = container.app.startup.leak_per_second if container.app is not UNSET else 0
        process.memory = min(process.memory + rate * LEAK_PERIOD // SECOND, machine.memory)
        history.record_memory(cluster, run, container)
        _set_timer(cluster, (kubelet, run, container), "kubelet/app-leaks", LEAK_PERIOD)
        cluster.on_usage_increased(kubelet.node, run.uid)


def _on_write(cluster: KubeletCluster, event: Event) -> None:
    for found in _find_timer_target(cluster, event):
        kubelet, _, container = found
        file = container.app.startup.growing_file if container.app is not UNSET else UNSET
        if file is UNSET or filesystem.check_write(cluster, *found, file.path, ""):
            continue
        machine, mounts = cluster.machines[kubelet.node], filesystem.list_mounts(cluster, *found)
        room = ephemeral_storage.free_disk(
            machine, ephemeral_storage.node_disk_usage(kubelet, machine)
        )
        size = size_of(filesystem.read_written_file(mounts, container, file.path) or "")
        size += min(file.bytes_per_second * WRITE_PERIOD // SECOND, room)
        _set_timer(cluster, found, "kubelet/app-writes", WRITE_PERIOD)
        filesystem.write_files(cluster, *found, {file.path: Zeros(size)})


HANDLERS = {
    "kubelet/app-changes": _on_behavior_change,
    "kubelet/app-leaks": _on_leak,
    "kubelet/app-writes": _on_write,
}
