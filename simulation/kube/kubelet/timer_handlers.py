"""Kubelet timer handlers: drop stale timers and dispatch the rest."""

from collections.abc import Callable

from msgspec import UNSET

from simulation.kernel.timeline import Event
from simulation.kube.kubelet import (
    active_deadline,
    app_events,
    containers,
    descriptions,
    eviction,
    image_pulls,
    load_memory,
    node_shutdown,
    outages,
    pod_resize,
    restarts,
    script_events,
    termination,
)
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.kubelet import clean_up_pod, retry_mounts
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun
from simulation.kube.kubelet.prober import worker
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.programs.script_hosts import ExecHost, execute
from simulation.kube.kubelet.static_pods import file_source
from simulation.kube.kubelet.status import node_status
from simulation.kube.kubelet.status.status_manager import retry_pod_status, sync_pod_status
from simulation.machines.machine import next_pod_ip

ContainerHandler = Callable[[KubeletCluster, KubeletState, PodRun, ContainerRun], None]
ContainerRef = tuple[KubeletState, PodRun, ContainerRun]


def _container_handler(
    step: ContainerHandler, is_reality: bool = False
) -> Callable[[KubeletCluster, Event], None]:
    """Return a handler that ignores timers from an earlier attempt.

    With `is_reality`, the step happens on the machine itself, even while the kubelet is down.
    """

    def handle(cluster: KubeletCluster, event: Event) -> None:
        timer_target = (
            _find_container(cluster, event)
            if is_reality
            else _find_managed_container(cluster, event)
        )
        if timer_target is not None:
            step(cluster, *timer_target)

    return handle


def _find_managed_container(cluster: KubeletCluster, event: Event) -> ContainerRef | None:
    """Return a timer's container, unless the timer is stale or the kubelet can't act on it."""
    if not cluster.kubelets.can_manage_containers(cluster, event.subject):
        return None
    return _find_container(cluster, event)


def _find_container(cluster: KubeletCluster, event: Event) -> ContainerRef | None:
    """Return a timer's container, unless the timer is stale. Its data starts with (pod UID, name, attempt)."""
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    run = kubelet.pods.get(str(event.data[0])) if kubelet is not None else None
    container = run.container(str(event.data[1])) if run is not None else None
    if kubelet is None or run is None or container is None or container.attempt != event.data[2]:
        return None
    return kubelet, run, container


def _find_managed_pod(cluster: KubeletCluster, event: Event) -> tuple[KubeletState, PodRun] | None:
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    run = kubelet.pods.get(str(event.data[0])) if kubelet is not None else None
    if kubelet is None or run is None or run.attempt != event.data[2]:
        return None
    if not cluster.kubelets.can_manage_containers(cluster, event.subject):
        return None
    return kubelet, run


def _on_sandbox_created(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_managed_pod(cluster, event)
    if timer_target is None:
        return
    kubelet, run = timer_target
    machine = cluster.machines[kubelet.node]
    run.stage = "started"
    run.sandboxes += 1
    run.ip = machine.address if run.pod.spec.host_network else next_pod_ip(machine)
    containers.start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _on_mount_retry(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_managed_pod(cluster, event)
    if timer_target is not None:
        retry_mounts(cluster, *timer_target)


def _on_cleaned_up(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_managed_pod(cluster, event)
    if timer_target is not None:
        clean_up_pod(cluster, *timer_target)


def _on_status_retry(cluster: KubeletCluster, event: Event) -> None:
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    run = kubelet.pods.get(str(event.data[0])) if kubelet is not None else None
    if not cluster.kubelets.is_alive(cluster, event.subject):
        return
    if kubelet is not None and run is not None and run.status_seq == event.data[1]:
        retry_pod_status(cluster, kubelet, run)


def _on_pull_finished(cluster: KubeletCluster, event: Event) -> None:
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    if kubelet is None:
        return
    timer_target = image_pulls.finish_pull(cluster, kubelet, str(event.data[0]))
    if timer_target is None or not cluster.kubelets.can_manage_containers(cluster, kubelet.node):
        return
    run, container, has_image = timer_target
    if has_image:
        containers.start_container(cluster, kubelet, run, container)
        if container.stage == "starting":
            # The container's status is still Waiting, so there is nothing to report.
            return
    else:
        containers.replace_if_outdated(cluster, kubelet, run, container)
        containers.start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _on_process_exit(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    behavior = current_behavior(cluster.images, run, container)
    code = behavior.exit_code
    if script_events.lacks_script(cluster, run, container):
        # Labs saved by older releases record when this script ends, but not its exit code.
        host = ExecHost(cluster, kubelet, run, container, allow_side_effects=False)
        code = execute(host, behavior.script, cluster.now - container.started).exit_code or 0
    containers.end_process(cluster, kubelet, run, container, code)


def _on_process_killed(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_container(cluster, event)
    if timer_target is not None:
        exit_code = int(event.data[3])
        containers.end_process(cluster, *timer_target, exit_code)


def _on_exit_detected(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_managed_container(cluster, event)
    if timer_target is not None:
        exit_code, finished = int(event.data[3]), int(event.data[4])
        restarts.on_container_exited(cluster, *timer_target, exit_code, finished)


def _on_probe_failed(cluster: KubeletCluster, event: Event) -> None:
    timer_target = _find_managed_container(cluster, event)
    if timer_target is not None:
        probe_kind = str(event.data[3])
        containers.on_probe_failed(cluster, *timer_target, probe_kind)


def _on_serving(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    cluster.on_listening_changed(run.key)
    for other in run.all_containers():
        if other.probe_due is not UNSET:
            script_events.check_probes(cluster, kubelet, run, other)


HANDLERS: dict[str, Callable[[KubeletCluster, Event], None]] = {
    "kubelet/list": outages.on_first_list,
    "kubelet/sandbox-made": _on_sandbox_created,
    "kubelet/mount-again": _on_mount_retry,
    "kubelet/configure-again": _container_handler(containers.retry_container_config),
    "kubelet/pulled": _on_pull_finished,
    "kubelet/pull-backs-off": _container_handler(image_pulls.enter_pull_backoff),
    "kubelet/pull-again": _container_handler(image_pulls.retry_pull),
    "kubelet/started": _container_handler(containers.on_container_started),
    "kubelet/has-started": _container_handler(containers.on_startup_probe_succeeded),
    "kubelet/serves": _container_handler(_on_serving, is_reality=True),
    "kubelet/takes-memory": _container_handler(containers.on_memory_allocated, is_reality=True),
    "kubelet/ready": _container_handler(worker.mark_ready),
    "kubelet/unready": _container_handler(worker.mark_not_ready),
    "kubelet/probe-failed": _on_probe_failed,
    "kubelet/process-ends": _container_handler(_on_process_exit, is_reality=True),
    "kubelet/ports-close": _container_handler(termination.close_ports, is_reality=True),
    "kubelet/process-killed": _on_process_killed,
    "kubelet/exited": _on_exit_detected,
    "kubelet/backing-off": _container_handler(restarts.enter_crash_backoff),
    "kubelet/restart": _container_handler(restarts.restart_container),
    "kubelet/cleaned-up": _on_cleaned_up,
    "kubelet/report": _on_status_retry,
    **app_events.HANDLERS,
    **descriptions.HANDLERS,
    **script_events.HANDLERS,
    **node_status.HANDLERS,
    **active_deadline.HANDLERS,
    **file_source.HANDLERS,
    **eviction.HANDLERS,
    **load_memory.HANDLERS,
    **pod_resize.HANDLERS,
    **node_shutdown.HANDLERS,
}
