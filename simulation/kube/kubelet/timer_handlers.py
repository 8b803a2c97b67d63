"""Kubelet timer handlers: drop stale timers and dispatch the rest."""

from collections.abc import Callable

from msgspec import UNSET

from simulation.kernel.timeline import Event
from simulation.kube.kubelet import (
    active_deadline,
    app_events,
    containers,
    eviction,
    image_pulls,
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

Step = Callable[[KubeletCluster, KubeletState, PodRun, ContainerRun], None]
Found = tuple[KubeletState, PodRun, ContainerRun]


def _of_container(step: Step, is_reality: bool = False) -> Callable[[KubeletCluster, Event], None]:
    """Return a handler that ignores timers of an earlier attempt.

    is_reality: it happens on the machine itself, whether or not a kubelet is there to see it.
    """

    def handle(cluster: KubeletCluster, happened: Event) -> None:
        found = _attempt(cluster, happened) if is_reality else _current(cluster, happened)
        if found is not None:
            step(cluster, *found)

    return handle


def _current(cluster: KubeletCluster, happened: Event) -> Found | None:
    """Return whom a timer is about, if there is a kubelet that can act upon it."""
    return (
        _attempt(cluster, happened) if cluster.kubelets.works(cluster, happened.subject) else None
    )


def _attempt(cluster: KubeletCluster, happened: Event) -> Found | None:
    kubelet = cluster.kubelets.state.kubelets.get(happened.subject)
    run = kubelet.pods.get(str(happened.data[0])) if kubelet is not None else None
    each = run.container(str(happened.data[1])) if run is not None else None
    if kubelet is None or run is None or each is None or each.attempt != happened.data[2]:
        return None
    return kubelet, run, each


def _current_pod(cluster: KubeletCluster, happened: Event) -> tuple[KubeletState, PodRun] | None:
    kubelet = cluster.kubelets.state.kubelets.get(happened.subject)
    run = kubelet.pods.get(str(happened.data[0])) if kubelet is not None else None
    if kubelet is None or run is None or run.attempt != happened.data[2]:
        return None
    if not cluster.kubelets.works(cluster, happened.subject):
        return None
    return kubelet, run


def _sandbox_made(cluster: KubeletCluster, happened: Event) -> None:
    found = _current_pod(cluster, happened)
    if found is None:
        return
    kubelet, run = found
    machine = cluster.machines[kubelet.node]
    run.stage = "started"
    run.sandboxes += 1
    run.ip = machine.address if run.pod.spec.host_network else next_pod_ip(machine)
    containers.start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _mount_again(cluster: KubeletCluster, happened: Event) -> None:
    found = _current_pod(cluster, happened)
    if found is not None:
        retry_mounts(cluster, *found)


def _cleaned_up(cluster: KubeletCluster, happened: Event) -> None:
    found = _current_pod(cluster, happened)
    if found is not None:
        clean_up_pod(cluster, *found)


def _report_again(cluster: KubeletCluster, happened: Event) -> None:
    kubelet = cluster.kubelets.state.kubelets.get(happened.subject)
    run = kubelet.pods.get(str(happened.data[0])) if kubelet is not None else None
    if not cluster.kubelets.is_alive(cluster, happened.subject):
        return
    if kubelet is not None and run is not None and run.asked == happened.data[1]:
        retry_pod_status(cluster, kubelet, run)


def _pulled(cluster: KubeletCluster, happened: Event) -> None:
    kubelet = cluster.kubelets.state.kubelets.get(happened.subject)
    found = (
        image_pulls.finish_pull(cluster, kubelet, str(happened.data[0]))
        if kubelet is not None
        else None
    )
    if kubelet is None or found is None or not cluster.kubelets.works(cluster, kubelet.node):
        return
    run, each, is_there = found
    if is_there:
        containers.start_container(cluster, kubelet, run, each)
        if each.stage == "starting":
            # To others it waits as before.
            return
    else:
        containers.replace_if_outdated(cluster, kubelet, run, each)
        containers.start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _process_ends(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    behavior = current_behavior(cluster.images, run, each)
    code = behavior.exit_code
    if script_events.lacks_script(cluster, run, each):
        # A stored lab knows when this script ends, but not with which code.
        host = ExecHost(cluster, kubelet, run, each, is_real=False)
        code = execute(host, behavior.script, cluster.now - each.started).exit_code or 0
    containers.end_process(cluster, kubelet, run, each, code)


def _process_killed(cluster: KubeletCluster, happened: Event) -> None:
    found = _attempt(cluster, happened)
    if found is not None:
        containers.end_process(cluster, *found, int(happened.data[3]))


def _exited(cluster: KubeletCluster, happened: Event) -> None:
    found = _current(cluster, happened)
    if found is not None:
        restarts.on_container_exited(cluster, *found, int(happened.data[3]), int(happened.data[4]))


def _probe_failed(cluster: KubeletCluster, happened: Event) -> None:
    found = _current(cluster, happened)
    if found is not None:
        containers.on_probe_failed(cluster, *found, str(happened.data[3]))


def _serves(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    cluster.on_listening_changed(run.key)
    for other in run.runs():
        if other.probe_due is not UNSET:
            script_events.check_probes(cluster, kubelet, run, other)


HANDLERS: dict[str, Callable[[KubeletCluster, Event], None]] = {
    "kubelet/list": outages.on_first_list,
    "kubelet/sandbox-made": _sandbox_made,
    "kubelet/mount-again": _mount_again,
    "kubelet/configure-again": _of_container(containers.retry_container_config),
    "kubelet/pulled": _pulled,
    "kubelet/pull-backs-off": _of_container(image_pulls.enter_pull_backoff),
    "kubelet/pull-again": _of_container(image_pulls.retry_pull),
    "kubelet/started": _of_container(containers.on_container_started),
    "kubelet/has-started": _of_container(containers.on_startup_probe_succeeded),
    "kubelet/serves": _of_container(_serves, is_reality=True),
    "kubelet/takes-memory": _of_container(containers.on_memory_allocated, is_reality=True),
    "kubelet/ready": _of_container(worker.mark_ready),
    "kubelet/unready": _of_container(worker.mark_not_ready),
    "kubelet/probe-failed": _probe_failed,
    "kubelet/process-ends": _of_container(_process_ends, is_reality=True),
    "kubelet/ports-close": _of_container(termination.close_ports, is_reality=True),
    "kubelet/process-killed": _process_killed,
    "kubelet/exited": _exited,
    "kubelet/backing-off": _of_container(restarts.enter_crash_backoff),
    "kubelet/restart": _of_container(restarts.restart_container),
    "kubelet/cleaned-up": _cleaned_up,
    "kubelet/report": _report_again,
    **app_events.HANDLERS,
    **script_events.HANDLERS,
    **node_status.HANDLERS,
    **active_deadline.HANDLERS,
    **file_source.HANDLERS,
    **eviction.HANDLERS,
    **pod_resize.HANDLERS,
    **node_shutdown.HANDLERS,
}
