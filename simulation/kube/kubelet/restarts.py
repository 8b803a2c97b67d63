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
    is_sidecar,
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


def on_container_exited(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    code: int,
    finished: int,
) -> None:
    """Handle an exited container: restart it now, restart it later or leave it stopped."""
    each.attempt += 1
    each.ended_at = -1
    each.ready = False
    reason = _reason(each, code)
    each.is_out_of_memory = False
    started, words = each.started, get_termination_message(cluster, run, each, code)
    if reason == START_ERROR:
        # Nobody ever wrote down when it was started.
        started = cluster.calendar.instant_of("1970-01-01T00:00:00Z")
    each.ended = ContainerExit(code, reason, started, finished, container_id(run, each), words)
    each.stage = "exited"
    if run.shown is not UNSET:
        refresh.refresh_volumes(run.shown, cluster.now)
    if run.stage == "stopping":
        sync_pod_status(cluster, kubelet, run)
        if not any(other.stage in ("running", "stopping") for other in run.runs()):
            termination.finish_termination(cluster, kubelet, run)
        return
    if each.is_redefined:
        # The back-off belongs to the old definition, and so does the restart policy.
        each.is_redefined, each.crash_delay = False, 0
        restart_container(cluster, kubelet, run, each)
        return
    if should_restart_container(run, each, code):
        schedule_restart(cluster, kubelet, run, each, finished)
    else:
        start_next_containers(cluster, kubelet, run)
    if is_pod_finished(run):
        _stop_the_others(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _reason(each: ContainerRun, code: int) -> str:
    if code == 0:
        return "Completed"
    if each.is_out_of_memory:
        return "OOMKilled"
    if each.answer is not None and each.answer.trouble is not UNSET:
        return START_ERROR
    return "Error"


def should_restart_container(run: PodRun, each: ContainerRun, code: int) -> bool:
    """Return whether an exited container is restarted. A sidecar is restarted as long as other containers run."""
    container = spec_of(run, each.name)
    if is_sidecar(container) and is_pod_finished(run):
        return False
    is_init = each.name in run.init_containers and not is_sidecar(container)
    return should_restart(_policy(run, container, is_init), code)


def _stop_the_others(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Stop sidecars and ephemeral containers of a pod that is done, or it would never end."""
    for other in (*run.init_containers.values(), *run.ephemeral_containers.values()):
        if other.stage == "running" and other.ended_at < 0:
            record_event(cluster, run, "Normal", "Killing", f"Stopping container {other.name}")
            termination.terminate_container(
                cluster, kubelet, run, other, termination.grace_period_of(run)
            )
        elif other.stage == "crash-backoff":
            other.attempt += 1
            other.stage = "exited"
            clear_start_failure(other)


def _policy(run: PodRun, container: Container, is_init: bool) -> str:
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
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun, finished: int
) -> None:
    """Restart a container when its back-off expires."""
    delay = crash_delay(each, finished)
    if delay == 0:
        restart_container(cluster, kubelet, run, each)
        return
    pod = f"{run.pod.metadata.name}_{run.pod.metadata.namespace}({run.uid})"
    each.message = f"back-off {clock(delay)} restarting failed container={each.name} pod={pod}"
    text = f"Back-off restarting failed container {each.name} in pod {pod}"
    record_event(cluster, run, "Warning", "BackOff", text)
    if delay == CRASH_BACKOFF.first:
        cluster.story(
            "container-crashes", f"Pod/{run.key}", run.causes,
            pod=run.key, container=each.name, owner=owner_of(run), seconds=delay // SECOND,
        )  # fmt: skip
    # The state Terminated is seen for the moment between two looks of the kubelet.
    set_container_timer(cluster, kubelet, run, each, "kubelet/backing-off", SECOND)
    set_container_timer(
        cluster, kubelet, run, each, "kubelet/restart", max(finished + delay - cluster.now, SECOND)
    )


def clock(duration: Duration) -> str:
    """Return a duration as Go prints it: 40s, 2m40s, 5m0s."""
    minutes, seconds = divmod(duration // SECOND, 60)
    return f"{minutes}m{seconds}s" if minutes else f"{seconds}s"


def enter_crash_backoff(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Move an exited container to CrashLoopBackOff."""
    if each.stage == "exited":
        record_start_failure(each, "crash-backoff", each.message)
        sync_pod_status(cluster, kubelet, run)


def restart_container(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Restart a container, checking its image first."""
    finished = each.ended.finished if each.ended else cluster.now
    increase_crash_backoff(each, finished, cluster.now)
    each.stage = "waiting"
    if image_pulls.ensure_image(cluster, kubelet, run, each):
        start_container(cluster, kubelet, run, each)
    sync_pod_status(cluster, kubelet, run)
