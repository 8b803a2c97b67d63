"""Recovery of running containers after a kubelet outage or a change to their files."""

from collections.abc import Mapping

from simulation.kernel.units import Instant
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import schedule_exit_detection, set_process_timer
from simulation.kube.kubelet.containers import (
    FAILING_STAGES,
    replace_if_outdated,
    schedule_program_timers,
    start_next_containers,
)
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    effective_spec,
    spec_of,
)
from simulation.kube.kubelet.prober import worker
from simulation.kube.kubelet.prober.results import probes_of
from simulation.kube.kubelet.programs import apps, scripts
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.restarts import schedule_restart, should_restart_container
from simulation.kube.kubelet.status.status_manager import sync_pod_status


def resume_containers(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Resume managing a pod's containers after a kubelet outage.

    Running containers keep running and are probed from now on. Exits during the outage are handled now, and
    interrupted operations start over.
    """
    for container in run.all_containers():
        if container.has_unnoticed_exit:
            container.attempt += 1
            schedule_exit_detection(cluster, kubelet, run, container)
        elif container.stage == "running":
            _reset_timers(cluster, kubelet, run, container)
            replace_if_outdated(cluster, kubelet, run, container)
        elif container.stage in STARTUP_STAGES:
            container.attempt += 1
            container.stage = "waiting"
        elif (
            container.stage in ("exited", "crash-backoff")
            and container.current_exit is not None
            and should_restart_container(run, container, container.current_exit.exit_code)
        ):
            container.attempt += 1
            schedule_restart(cluster, kubelet, run, container, container.current_exit.finished)
    start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


STARTUP_STAGES = (
    "pulling",
    "starting",
    *(stage for stage in FAILING_STAGES if stage != "crash-backoff"),
)


def on_files_written(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    writer: ContainerRun,
    written: Mapping[str, str | None],
) -> None:
    """Notify scripts, probes and traffic that files were written in a container."""
    scripts.on_files_changed(cluster, kubelet, run, writer, written)
    for container in run.all_containers():
        probes = probes_of(spec_of(run, container.name)).values()
        is_server = apps.server_of(cluster, run, container) is not None
        if any("exec" in probe.rest or (is_server and probe.http_get) for probe in probes):
            set_process_timer(cluster, kubelet, run, container, "kubelet/check-probes", cluster.now)
        if is_server:
            cluster.traffic_changed()


def probe_again(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Recompute a running container's probe results, because its app's responses may have changed."""
    if container.stage == "running" and not container.has_unnoticed_exit:
        worker.stop_probes(cluster, run, container)
        _reset_timers(cluster, kubelet, run, container, container.started)


def _reset_timers(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    probed_since: Instant | None = None,
) -> None:
    """Reset a running container's timers and probes, counting from its start time."""
    spec = effective_spec(run, container)
    behavior = current_behavior(cluster.images, run, container)
    container.attempt += 1
    schedule_program_timers(cluster, kubelet, run, container, behavior)
    worker.start_probes(cluster, kubelet, run, container, spec, behavior, probed_since)
