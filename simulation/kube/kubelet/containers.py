"""Container startup: creates and starts containers and sets up their probes.

See `kube/kubelet/termination.py` for termination and `kube/kubelet/restarts.py` for what follows an exit. Every step
ends by setting a timer tagged with the container's attempt number. Any intervening change increments that
number, so a stale timer does nothing.
"""

from msgspec import UNSET

from simulation.containers import runtime
from simulation.containers.behavior import START_ERROR_EXIT_CODE, Behavior
from simulation.kernel.units import SECOND
from simulation.kube.kubelet import (
    entrypoint,
    history,
    hooks,
    image_pulls,
    pod_resize,
    termination,
)
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import (
    random_duration,
    schedule_exit_detection,
    set_container_timer,
)
from simulation.kube.kubelet.log_buffer import rotate_log
from simulation.kube.kubelet.pod_state import (
    CONTAINER_STAGES,
    START_TIME,
    ContainerRun,
    KubeletState,
    PodRun,
    ProgramResult,
    clear_start_failure,
    effective_spec,
    is_sidecar,
    phase_of,
    spec_of,
)
from simulation.kube.kubelet.prober import worker
from simulation.kube.kubelet.programs import scripts
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.status.status_manager import (
    record_event,
    start_event_series,
    stop_event_series,
    sync_pod_status,
)
from simulation.kube.kubelet.volumes import filesystem, mount_errors, setup_retry
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.container_process import infer_process, memory_budget
from simulation.kube.rules.pods import TERMINAL_PHASES
from simulation.kube.store.events import Recurrence


def start_next_containers(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Start the next containers: init containers one at a time, then the app containers."""
    if run.stage != "started" or not _added_are_begun(cluster, kubelet, run):
        return
    for container in run.pod.spec.init_containers:
        each = run.init_containers[container.name]
        if each.stage == "waiting":
            _begin(cluster, kubelet, run, each)
            return
        if is_sidecar(container):
            if each.creations == 0 or (each.is_starting and not _has_begun(run)):
                return
        elif each.stage != "exited" or each.ended is None or each.ended.exit_code != 0:
            return
    for container in run.pod.spec.containers:
        each = run.containers[container.name]
        if each.stage == "waiting":
            _begin(cluster, kubelet, run, each)
        if each.stage in ("pulling", "starting"):
            # The kubelet goes through the containers of a pod one by one.
            return


def _has_begun(run: PodRun) -> bool:
    return any(each.creations for each in run.containers.values())


def _added_are_begun(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> bool:
    """Start ephemeral containers, before all others: they help where an init container fails."""
    if run.ephemeral_containers and phase_of(run) not in TERMINAL_PHASES:
        for each in run.ephemeral_containers.values():
            if each.stage == "waiting":
                _begin(cluster, kubelet, run, each)
            if each.stage in ("pulling", "starting"):
                return False
    return True


def _begin(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun) -> None:
    if image_pulls.ensure_image(cluster, kubelet, run, each):
        start_container(cluster, kubelet, run, each)
    sync_pod_status(cluster, kubelet, run)


def start_container(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Create and start a container whose image is present."""
    if setup_retry.block_on_config_error(cluster, kubelet, run, each):
        return
    each.attempt += 1
    each.stage = "starting"
    wait = random_duration(cluster, START_TIME, "container start", run, each.name)
    if "lifecycle" in spec_of(run, each.name).rest:
        # The container counts as being created until its hook ends.
        wait += hooks.run_hook(cluster, kubelet, run, each, hooks.POST_START, is_real=False).took
    set_container_timer(cluster, kubelet, run, each, "kubelet/started", wait)


def on_container_started(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Handle the start of a container's process."""
    stop_event_series(cluster, run, each.name)
    each.written, each.answer = {}, None
    each.app = each.script = each.listener = each.probe_due = UNSET
    each.wait = each.is_server = UNSET
    rotate_log(each)
    entrypoint.resolve_environment(cluster, kubelet, run, each)
    container = effective_spec(run, each)
    behavior = infer_process(container, cluster.images)
    if each.ended is not None:
        history.record_restart(each)
        each.last, each.ended = each.ended, None
        each.restarts += 1
    clear_start_failure(each)
    each.attempt += 1
    each.creations += 1
    each.stage, each.started, each.ready = "running", cluster.now, False
    each.image = each.image or spec_of(run, each.name).image
    record_event(cluster, run, "Normal", "Created", "Container created")
    trouble = behavior.trouble or mount_errors.check_mounts(cluster, kubelet, run, each, container)
    if not trouble and behavior.script and "volumeMounts" in container.rest:
        program = behavior.script[0]
        trouble = entrypoint.check_mounted_executable(cluster, kubelet, run, each, program)
    if trouble:
        _never_ran(cluster, kubelet, run, each, trouble)
        return
    record_event(cluster, run, "Normal", "Started", "Container started")
    if "volumeMounts" in container.rest:
        filesystem.format_new_disks(cluster, kubelet, run)
    wanted = runtime.ContainerConfig(
        run.uid, run.key, each.name, container.image, run.ip, memory_budget(run.pod, container)
    )
    cpu = pod_resize.base_cpu_usage(container, behavior)
    runtime.start(
        cluster.machines[kubelet.node], wanted, behavior, cluster.now, cluster.images, cpu
    )
    entrypoint.run_entrypoint(cluster, kubelet, run, each, container, behavior)
    hook = hooks.run_hook(cluster, kubelet, run, each, hooks.POST_START)
    if each.restarts:
        history.record_memory(cluster, run, each)
    _watch_process(cluster, kubelet, run, each, container)
    if hook.has_failed and each.stage == "running":
        record_event(cluster, run, "Warning", "FailedPostStartHook", "PostStartHook failed")
        record_event(cluster, run, "Normal", "Killing", "FailedPostStartHook")
        grace = termination.grace_period_of(run)
        termination.terminate_container(cluster, kubelet, run, each, grace)
    start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _watch_process(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    container: Container,
) -> None:
    """Start a new process's timers and probes."""
    behavior = current_behavior(cluster.images, run, each)
    schedule_program_timers(cluster, kubelet, run, each, behavior)
    each.is_starting = container.startup_probe is not None
    worker.start_probes(cluster, kubelet, run, each, container, behavior)
    pod_resize.apply_allocation_on_start(cluster, run, each)
    cluster.on_usage_increased(kubelet.node, run.uid)
    cluster.on_container_started(kubelet.node, each.name)
    cluster.on_listening_changed(run.key)
    replace_if_outdated(cluster, kubelet, run, each)


def _never_ran(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun, trouble: str
) -> None:
    """Mark a container as exited because the runtime couldn't start its process."""
    record_event(cluster, run, "Warning", "Failed", f"Error: {trouble}")
    each.answer = ProgramResult("", START_ERROR_EXIT_CODE, 0, is_script=True, trouble=trouble)
    each.ended_at, each.ended_code = cluster.now, START_ERROR_EXIT_CODE
    data = (run.uid, each.name, each.attempt, each.ended_code, each.ended_at)
    cluster.timeline.at(cluster.now, "kubelet/exited", kubelet.node, data)


def on_startup_probe_succeeded(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Mark a container as started, and start any containers that were waiting for it as a sidecar."""
    if each.stage != "running":
        return
    each.is_starting = False
    each.ready = each.ready or spec_of(run, each.name).readiness_probe is None
    start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def schedule_program_timers(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    behavior: Behavior,
) -> None:
    """Set timers for the actions that a container's program takes on its own."""
    for what, wait in runtime.upcoming_events(behavior, each.started, cluster.now):
        set_container_timer(cluster, kubelet, run, each, f"kubelet/{what}", wait)


def on_memory_allocated(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Charge a container for all the memory that its program uses. The kernel enforces the limit."""
    program = current_behavior(cluster.images, run, each)
    history.record_memory(cluster, run, each)
    if runtime.allocate_memory(cluster.machines[kubelet.node], run.uid, each.name, program):
        history.record_memory(cluster, run, each)
        cluster.on_usage_increased(kubelet.node, run.uid)


def on_probe_failed(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    kind: str,
    said: str = "",
) -> None:
    """Restart a container whose liveness or startup probe reached its failure threshold."""
    container = spec_of(run, each.name)
    probe = container.liveness_probe if kind == "Liveness" else container.startup_probe
    if each.stage != "running" or probe is None:
        return
    if said:
        # The answers of this program are not known beforehand: all its failures are told now.
        period, before = probe.period_seconds * SECOND, probe.failure_threshold - 1
        rhythm = Recurrence(max(each.started, cluster.now - before * period), period)
        start_event_series(cluster, run, each.name, kind, rhythm, "Unhealthy", said)
    text = f"Container {each.name} failed {kind.lower()} probe, will be restarted"
    record_event(cluster, run, "Normal", "Killing", text)
    history.record_probe_kill(each, kind)
    own = probe.rest.get("terminationGracePeriodSeconds")
    grace = (
        termination.grace_period_of(run)
        if own is None
        else termination.grace_period_from_seconds(int(own))
    )
    termination.terminate_container(cluster, kubelet, run, each, grace)


def end_process(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun, code: int
) -> None:
    """End a container's process immediately. The kubelet notices within a second."""
    if each.stage not in ("running", "stopping"):
        return
    scripts.stop_script(cluster, kubelet, run, each)
    history.record_memory(cluster, run, each)
    runtime.remove_process(cluster.machines[kubelet.node], run.uid, each.name)
    history.record_memory(cluster, run, each)
    cluster.on_listening_changed(run.key)
    worker.stop_probes(cluster, run, each)
    each.attempt += 1
    each.ended_at, each.ended_code = cluster.now, code
    cluster.on_container_exited(kubelet.node, each.name)
    schedule_exit_detection(cluster, kubelet, run, each)


def on_images_changed(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, before: Pod
) -> None:
    """Handle a pod update that changes the image of a running or waiting container."""
    known = {each.name: each.image for each in before.spec.init_containers + before.spec.containers}
    for each in run.runs():
        # Checkpoints of earlier releases do not say what a container is made of.
        each.image = each.image or known.get(each.name, "")
        replace_if_outdated(cluster, kubelet, run, each)
    start_next_containers(cluster, kubelet, run)


def replace_if_outdated(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Replace a container whose image no longer matches the pod spec.

    A container that is being pulled or started is left alone. The kubelet checks it again afterward.
    """
    if each.image in ("", spec_of(run, each.name).image):
        return
    if each.stage == "running" and each.ended_at < 0:
        text = f"Container {each.name} definition changed, will be restarted"
        record_event(cluster, run, "Normal", "Killing", text)
        each.is_redefined = True
        termination.terminate_container(
            cluster, kubelet, run, each, termination.grace_period_of(run)
        )
    elif each.stage in FAILING_STAGES:
        each.attempt += 1
        each.stage, each.pull_failures = "waiting", 0
        each.crash_delay = 0


FAILING_STAGES = tuple(name for name, stage in CONTAINER_STAGES.items() if stage.failing)


def retry_container_config(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Retry starting a container whose environment couldn't be built."""
    if each.stage == "config-error":
        each.stage = "waiting"
        start_next_containers(cluster, kubelet, run)
        sync_pod_status(cluster, kubelet, run)
