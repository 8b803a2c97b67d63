"""Container restarts: applies the restart policy and crash back-off after a container exits."""

from msgspec import UNSET

from simulation.kernel.units import SECOND, Duration
from simulation.kube.kubelet import image_pulls, termination
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import set_container_timer
from simulation.kube.kubelet.containers import start_container, start_next_containers
from simulation.kube.kubelet.pod_state import (
    CRASH_BACKOFF,
    ContainerExit,
    ContainerRun,
    KubeletState,
    PodRun,
    clear_start_failure,
    crash_delay,
    increase_crash_backoff,
    is_pod_finished,
    owner_of,
    record_start_failure,
    should_restart,
    spec_of,
)
from simulation.kube.kubelet.status.pod_status import START_ERROR, container_id
from simulation.kube.kubelet.status.status_manager import record_event, sync_pod_status
from simulation.kube.kubelet.termination_message import get_termination_message
from simulation.kube.kubelet.volumes import refresh
from simulation.kube.objects.pod import Container
from simulation.kube.rules.pods import is_sidecar


def on_container_exited(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    code: int,
    finished: int,
) -> None:
    """Handle an exited container: restart it now, restart it later or leave it stopped."""
    container.attempt += 1
    container.ended_at = -1
    container.ready = False
    reason = _exit_reason(container, code)
    container.is_out_of_memory = False
    started = container.started
    message = get_termination_message(cluster, run, container, code)
    if reason == START_ERROR:
        # The process never started, so its start time is the Unix epoch.
        started = cluster.calendar.instant_of("1970-01-01T00:00:00Z")
    container.current_exit = ContainerExit(
        exit_code=code,
        reason=reason,
        started=started,
        finished=finished,
        container_id=container_id(run, container),
        message=message,
    )
    container.stage = "exited"
    if run.stale_volume_data is not UNSET:
        refresh.refresh_volumes(run.stale_volume_data, cluster.now)
    if run.stage == "stopping":
        sync_pod_status(cluster, kubelet, run)
        if not any(other.stage in ("running", "stopping") for other in run.all_containers()):
            termination.finish_termination(cluster, kubelet, run)
        return
    if container.is_redefined:
        # The back-off belongs to the old definition, and so does the restart policy.
        container.is_redefined, container.crash_delay = False, 0
        restart_container(cluster, kubelet, run, container)
        return
    if should_restart_container(run, container, code):
        schedule_restart(cluster, kubelet, run, container, finished)
    else:
        start_next_containers(cluster, kubelet, run)
    if is_pod_finished(run):
        _stop_remaining_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _exit_reason(container: ContainerRun, code: int) -> str:
    if code == 0:
        return "Completed"
    if container.is_out_of_memory:
        return "OOMKilled"
    if container.result is not None and container.result.start_error is not UNSET:
        return START_ERROR
    return "Error"


def should_restart_container(run: PodRun, container: ContainerRun, code: int) -> bool:
    """Return whether an exited container is restarted. A sidecar is restarted as long as other containers run."""
    spec = spec_of(run, container.name)
    if is_sidecar(spec) and is_pod_finished(run):
        return False
    is_init = container.name in run.init_containers and not is_sidecar(spec)
    return should_restart(_restart_policy(run, spec, is_init), code)


def _stop_remaining_containers(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Stop the sidecars and ephemeral containers of a finished pod, so that it can terminate."""
    for other in (*run.init_containers.values(), *run.ephemeral_containers.values()):
        if other.stage == "running" and not other.has_unnoticed_exit:
            record_event(cluster, run, "Normal", "Killing", f"Stopping container {other.name}")
            termination.terminate_container(
                cluster, kubelet, run, other, termination.grace_period_of(run)
            )
        elif other.stage == "crash-backoff":
            other.attempt += 1
            other.stage = "exited"
            clear_start_failure(other)


def _restart_policy(run: PodRun, container: Container, is_init: bool) -> str:
    if is_sidecar(container):
        return "Always"
    if container.name in run.ephemeral_containers:
        return "Never"
    policy = run.pod.spec.restart_policy
    if is_init and policy in ("", "Always"):
        # An init container that succeeded is done.
        return "OnFailure"
    return policy


def schedule_restart(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    finished: int,
) -> None:
    """Restart a container when its back-off expires."""
    delay = crash_delay(container, finished)
    if delay == 0:
        restart_container(cluster, kubelet, run, container)
        return
    pod = f"{run.pod.metadata.name}_{run.pod.metadata.namespace}({run.uid})"
    container.message = f"back-off {format_go_duration(delay)} restarting failed container={container.name} pod={pod}"
    text = f"Back-off restarting failed container {container.name} in pod {pod}"
    record_event(cluster, run, "Warning", "BackOff", text)
    if delay == CRASH_BACKOFF.initial:
        cluster.add_to_ledger(
            "container-crashes", f"Pod/{run.key}", run.causes,
            pod=run.key, container=container.name, owner=owner_of(run), seconds=delay // SECOND,
        )  # fmt: skip
    # The status shows Terminated until the next pod sync changes it to CrashLoopBackOff.
    set_container_timer(cluster, kubelet, run, container, "kubelet/backing-off", SECOND)
    set_container_timer(
        cluster,
        kubelet,
        run,
        container,
        "kubelet/restart",
        max(finished + delay - cluster.now, SECOND),
    )


def format_go_duration(duration: Duration) -> str:
    """Return a duration as Go prints it: 40s, 2m40s, 5m0s."""
    minutes, seconds = divmod(duration // SECOND, 60)
    return f"{minutes}m{seconds}s" if minutes else f"{seconds}s"


def enter_crash_backoff(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Move an exited container to CrashLoopBackOff."""
    if container.stage == "exited":
        record_start_failure(container, "crash-backoff", container.message)
        sync_pod_status(cluster, kubelet, run)


def restart_container(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Restart a container, checking its image first."""
    finished = container.current_exit.finished if container.current_exit else cluster.now
    increase_crash_backoff(container, finished, cluster.now)
    container.stage = "waiting"
    if image_pulls.ensure_image(cluster, kubelet, run, container):
        start_container(cluster, kubelet, run, container)
    sync_pod_status(cluster, kubelet, run)
