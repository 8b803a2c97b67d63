"""Container startup: creates and starts containers and sets up their probes.

See `kube/kubelet/termination.py` for termination and `kube/kubelet/restarts.py` for what follows an exit. Every step
ends by setting a timer tagged with the container's attempt number. Any intervening change increments that
number, so a stale timer does nothing.
"""

from msgspec import UNSET

from simulation.containers import runtime
from simulation.containers.behavior import START_ERROR_EXIT_CODE, Behavior
from simulation.kernel.units import SECOND
from simulation.kube.kubelet import entrypoint, history, hooks, image_pulls, pod_resize, termination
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
from simulation.kube.rules.pods import TERMINAL_PHASES, is_sidecar
from simulation.kube.store.events import Recurrence


def start_next_containers(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Start the next containers: init containers one at a time, then the app containers."""
    if run.stage != "started" or not _start_ephemeral_containers(cluster, kubelet, run):
        return
    for spec in run.pod.spec.init_containers:
        container = run.init_containers[spec.name]
        if container.stage == "waiting":
            _pull_and_start(cluster, kubelet, run, container)
            return
        if is_sidecar(spec):
            if not container.was_created or (
                container.is_starting and not _has_app_container_started(run)
            ):
                return
        elif (
            container.stage != "exited"
            or container.current_exit is None
            or container.current_exit.exit_code != 0
        ):
            return
    for spec in run.pod.spec.containers:
        container = run.containers[spec.name]
        if container.stage == "waiting":
            _pull_and_start(cluster, kubelet, run, container)
        if container.stage in ("pulling", "starting"):
            # The kubelet starts a pod's containers one at a time.
            return


def _has_app_container_started(run: PodRun) -> bool:
    return any(container.was_created for container in run.containers.values())


def _start_ephemeral_containers(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun
) -> bool:
    """Start waiting ephemeral containers, and return False while one is still pulling or starting.

    They go first so that users can debug a failing init container.
    """
    if run.ephemeral_containers and phase_of(run) not in TERMINAL_PHASES:
        for container in run.ephemeral_containers.values():
            if container.stage == "waiting":
                _pull_and_start(cluster, kubelet, run, container)
            if container.stage in ("pulling", "starting"):
                return False
    return True


def _pull_and_start(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    if image_pulls.ensure_image(cluster, kubelet, run, container):
        start_container(cluster, kubelet, run, container)
    sync_pod_status(cluster, kubelet, run)


def start_container(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Create and start a container whose image is present."""
    if setup_retry.block_on_config_error(cluster, kubelet, run, container):
        return
    container.attempt += 1
    container.stage = "starting"
    wait = random_duration(cluster, START_TIME, "container start", run, container.name)
    if "lifecycle" in spec_of(run, container.name).rest:
        # The container counts as being created until its hook ends.
        hook = hooks.run_hook(
            cluster, kubelet, run, container, hooks.POST_START, allow_side_effects=False
        )
        wait += hook.duration
    set_container_timer(cluster, kubelet, run, container, "kubelet/started", wait)


def on_container_started(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Handle the start of a container's process."""
    stop_event_series(cluster, run, container.name)
    # A new instance starts with an empty writable layer, an empty log and a fresh environment.
    container.written, container.result = {}, None
    container.app = container.script = container.listener = container.probe_due = UNSET
    container.wait = container.is_server = UNSET
    rotate_log(container)
    entrypoint.resolve_environment(cluster, kubelet, run, container)
    spec = effective_spec(run, container)
    behavior = infer_process(spec, cluster.images)
    if container.current_exit is not None:
        history.record_restart(container)
        container.previous_exit, container.current_exit = container.current_exit, None
        container.restarts += 1
    clear_start_failure(container)
    container.attempt += 1
    container.creations += 1
    container.stage, container.started, container.ready = "running", cluster.now, False
    container.image = container.image or spec_of(run, container.name).image
    record_event(cluster, run, "Normal", "Created", "Container created")
    # The runtime can still refuse to start the process.
    error = behavior.start_error or mount_errors.check_mounts(
        cluster, kubelet, run, container, spec
    )
    if not error and behavior.script and "volumeMounts" in spec.rest:
        program = behavior.script[0]
        error = entrypoint.check_mounted_executable(cluster, kubelet, run, container, program)
    if error:
        _fail_start(cluster, kubelet, run, container, error)
        return
    record_event(cluster, run, "Normal", "Started", "Container started")
    if "volumeMounts" in spec.rest:
        filesystem.format_new_disks(cluster, kubelet, run)
    config = runtime.ContainerConfig(
        owner=run.uid,
        owner_name=run.key,
        name=container.name,
        image=spec.image,
        ip=run.ip,
        memory_limit=memory_budget(run.pod, spec),
    )
    cpu = pod_resize.base_cpu_usage(spec, behavior)
    process = runtime.start(
        cluster.machines[kubelet.node], config, behavior, cluster.now, cluster.images, cpu
    )
    process.idle_cpu = min(process.idle_cpu, spec.resources.limits.cpu or process.idle_cpu)
    # Run the entrypoint and the postStart hook. A failed hook kills the container.
    entrypoint.run_entrypoint(cluster, kubelet, run, container, spec, behavior)
    hook = hooks.run_hook(cluster, kubelet, run, container, hooks.POST_START)
    if container.restarts:
        history.record_memory(cluster, run, container)
    _watch_process(cluster, kubelet, run, container, spec)
    if hook.has_failed and container.stage == "running":
        record_event(cluster, run, "Warning", "FailedPostStartHook", "PostStartHook failed")
        record_event(cluster, run, "Normal", "Killing", "FailedPostStartHook")
        grace = termination.grace_period_of(run)
        termination.terminate_container(cluster, kubelet, run, container, grace)
    start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def _watch_process(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    spec: Container,
) -> None:
    """Start a new process's timers and probes."""
    behavior = current_behavior(cluster.images, run, container)
    schedule_program_timers(cluster, kubelet, run, container, behavior)
    container.is_starting = spec.startup_probe is not None
    worker.start_probes(cluster, kubelet, run, container, spec, behavior)
    pod_resize.apply_allocation_on_start(cluster, run, container)
    cluster.on_usage_increased(kubelet.node, run.uid)
    cluster.on_container_started(kubelet.node, container.name)
    cluster.on_listening_changed(run.key)
    replace_if_outdated(cluster, kubelet, run, container)


def _fail_start(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun, error: str
) -> None:
    """Mark a container as exited because the runtime couldn't start its process."""
    record_event(cluster, run, "Warning", "Failed", f"Error: {error}")
    container.result = ProgramResult(
        "", START_ERROR_EXIT_CODE, 0, is_script=True, start_error=error
    )
    container.ended_at, container.ended_code = cluster.now, START_ERROR_EXIT_CODE
    data = (run.uid, container.name, container.attempt, container.ended_code, container.ended_at)
    cluster.timeline.at(cluster.now, "kubelet/exited", kubelet.node, data)


def on_startup_probe_succeeded(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Mark a container as started, and start any containers that were waiting for it as a sidecar."""
    if container.stage != "running":
        return
    container.is_starting = False
    container.ready = container.ready or spec_of(run, container.name).readiness_probe is None
    start_next_containers(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def schedule_program_timers(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    behavior: Behavior,
) -> None:
    """Set timers for the actions that a container's program takes on its own."""
    for action, wait in runtime.upcoming_events(behavior, container.started, cluster.now):
        set_container_timer(cluster, kubelet, run, container, f"kubelet/{action}", wait)


def on_memory_allocated(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Charge a container for all the memory that its program uses. The kernel enforces the limit."""
    program = current_behavior(cluster.images, run, container)
    history.record_memory(cluster, run, container)
    if runtime.allocate_memory(cluster.machines[kubelet.node], run.uid, container.name, program):
        history.record_memory(cluster, run, container)
        cluster.on_usage_increased(kubelet.node, run.uid)


def on_probe_failed(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    kind: str,
    failure_message: str = "",
) -> None:
    """Restart a container whose liveness or startup probe reached its failure threshold."""
    spec = spec_of(run, container.name)
    probe = spec.liveness_probe if kind == "Liveness" else spec.startup_probe
    if container.stage != "running" or probe is None:
        return
    if failure_message:
        # This probe's results couldn't be predicted, so record all of its failures now.
        period, earlier_failures = probe.period_seconds * SECOND, probe.failure_threshold - 1
        recurrence = Recurrence(
            max(container.started, cluster.now - earlier_failures * period), period
        )
        start_event_series(
            cluster, run, container.name, kind, recurrence, "Unhealthy", failure_message
        )
    text = f"Container {container.name} failed {kind.lower()} probe, will be restarted"
    record_event(cluster, run, "Normal", "Killing", text)
    history.record_probe_kill(container, kind)
    probe_grace = probe.rest.get("terminationGracePeriodSeconds")
    grace = (
        termination.grace_period_of(run)
        if probe_grace is None
        else termination.grace_period_from_seconds(int(probe_grace))
    )
    termination.terminate_container(cluster, kubelet, run, container, grace)


def end_process(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun, code: int
) -> None:
    """End a container's process immediately. The kubelet notices within a second."""
    if container.stage not in ("running", "stopping"):
        return
    scripts.stop_script(cluster, kubelet, run, container)
    history.record_memory(cluster, run, container)
    runtime.remove_process(cluster.machines[kubelet.node], run.uid, container.name)
    history.record_memory(cluster, run, container)
    cluster.on_listening_changed(run.key)
    worker.stop_probes(cluster, run, container)
    container.attempt += 1
    container.ended_at, container.ended_code = cluster.now, code
    cluster.on_container_exited(kubelet.node, container.name)
    schedule_exit_detection(cluster, kubelet, run, container)


def on_images_changed(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, before: Pod
) -> None:
    """Handle a pod update that changes the image of a running or waiting container."""
    old_images = {
        container.name: container.image
        for container in before.spec.init_containers + before.spec.containers
    }
    for container in run.all_containers():
        # Older checkpoints don't record a container's image.
        container.image = container.image or old_images.get(container.name, "")
        replace_if_outdated(cluster, kubelet, run, container)
    start_next_containers(cluster, kubelet, run)


def replace_if_outdated(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Replace a container whose image no longer matches the pod spec.

    A container that is being pulled or started is left alone. The kubelet checks it again afterward.
    """
    if container.image in ("", spec_of(run, container.name).image):
        return
    if container.stage == "running" and not container.has_unnoticed_exit:
        text = f"Container {container.name} definition changed, will be restarted"
        record_event(cluster, run, "Normal", "Killing", text)
        container.is_redefined = True
        termination.terminate_container(
            cluster, kubelet, run, container, termination.grace_period_of(run)
        )
    elif container.stage in FAILING_STAGES:
        container.attempt += 1
        container.stage, container.pull_failures = "waiting", 0
        container.crash_delay = 0


FAILING_STAGES = tuple(name for name, stage in CONTAINER_STAGES.items() if stage.waiting_reason)


def retry_container_config(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Retry starting a container whose environment couldn't be built."""
    if container.stage == "config-error":
        container.stage = "waiting"
        start_next_containers(cluster, kubelet, run)
        sync_pod_status(cluster, kubelet, run)
