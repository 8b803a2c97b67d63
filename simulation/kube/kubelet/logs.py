"""Container logs, as served by the kubelet.

A log combines stored lines, repeated lines, the output of fast-forwarded script loops, and the fixed output of
the image's default program. Lines never change once they have appeared, but the oldest ones are dropped.
"""

from collections.abc import Iterator

from simulation.containers.apps import echo
from simulation.containers.images.profiles import Profile
from simulation.containers.logs import ScheduledLogLine, generate_log
from simulation.containers.scripts.runner import SKIPPED_NOTE
from simulation.kernel.messages import message, phrase, record
from simulation.kernel.units import FOREVER, SECOND, Duration, Instant
from simulation.kube.kubelet.assumptions import program_assumptions
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.component_logs import startup_lines
from simulation.kube.kubelet.connectivity import logs_error
from simulation.kube.kubelet.log_buffer import stored_lines
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, effective_spec, find_exit
from simulation.kube.kubelet.programs import old_scripts, scripts
from simulation.kube.kubelet.repeated_logs import repeated_lines
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import ContainerStatus, Pod
from simulation.kube.rules.container_process import infer_process
from simulation.kube.rules.log_formats import with_date
from simulation.kube.store.writes import Refused
from simulation.machines.engine_state import LogLine
from simulation.machines.machine import process_key

TRAFFIC_REPORT_PERIOD: Duration = 10 * SECOND
WAITING_MESSAGES = {
    "ErrImagePull": "image can't be pulled",
    "ImagePullBackOff": "trying and failing to pull image",
}
"""The kubelet's wording for waiting reasons. Other reasons are printed unchanged."""


def get_container_logs(
    cluster: KubeletCluster,
    server: str,
    pod: Pod,
    name: str,
    previous: bool = False,
    since: Instant = 0,
) -> list[LogLine] | Refused:
    """Return the container log that an API server requests, or the reason why there is none.

    With `previous`, return the log from before the latest restart.
    Lines before `since` may be left out.
    """
    if not pod.spec.node_name:
        # There is no kubelet to ask, so the API server returns an empty log (LogLocation in pod/strategy.go).
        return []
    status = _find_status(pod, name)
    container_label = f'container "{name}" in pod "{pod.metadata.name}"'
    if status is None or (status.restart_count == 0 and _is_waiting(status)):
        reason = status.state.waiting.reason if status and status.state.waiting else ""
        if reason:
            return _bad_request(
                f"{container_label} is waiting to start: {WAITING_MESSAGES.get(reason, reason)}"
            )
        return _bad_request(f"{container_label} is not available")
    # Logs are stored on the node, so the request goes to its kubelet, which may be unreachable.
    error = logs_error(cluster, server, pod.spec.node_name, key_of(pod), name)
    if error:
        return Refused(500, "", error)
    running_state = None if previous else status.state.running
    if running_state is not None:
        return generate_log_lines(cluster, pod, name, running_state.started_at or 0, since=since)
    last_exit = status.last_state.terminated
    exit_state = last_exit if previous else status.state.terminated or last_exit
    if exit_state is None:
        assert previous, f"{container_label} neither runs nor has ended"
        return _bad_request(f"previous terminated {container_label} not found")
    return generate_log_lines(cluster, pod, name, exit_state.started_at or 0, has_ended=True)


def list_stored_logs(cluster: KubeletCluster, pod: Pod) -> Iterator[tuple[str, int, list[LogLine]]]:
    """Yield the logs stored on a pod's node as (container, run number, lines)."""
    for status in pod.status.all_containers:
        name, number = status.name, status.restart_count
        running_state, exit_state = status.state.running, status.state.terminated
        if running_state is not None:
            yield (
                name,
                number,
                generate_log_lines(cluster, pod, name, running_state.started_at or 0),
            )
        for run, run_number in ((exit_state, number), (status.last_state.terminated, number - 1)):
            if run is not None:
                lines = generate_log_lines(cluster, pod, name, run.started_at or 0, has_ended=True)
                yield name, max(0, run_number), lines


def _bad_request(message: str) -> Refused:
    return Refused(400, "BadRequest", message)


def _find_status(pod: Pod, name: str) -> ContainerStatus | None:
    return next(
        (container for container in pod.status.all_containers if container.name == name), None
    )


def _is_waiting(status: ContainerStatus) -> bool:
    return status.state.waiting is not None and status.last_state.terminated is None


def generate_log_lines(
    cluster: KubeletCluster,
    pod: Pod,
    name: str,
    started_at: Instant,
    has_ended: bool = False,
    since: Instant = 0,
) -> list[LogLine]:
    """Return the log of the container instance that started at an instant, as the API reports it."""
    run = cluster.kubelets.run_of(pod)
    container = run.container(name) if run is not None else None
    if run is None or container is None:
        return []
    # The API reports times in whole seconds, and a container can restart within one.
    is_previous = started_at < container.started - container.started % SECOND or (
        has_ended
        and container.current_exit is None
        and container.previous_exit is not None
        and started_at <= container.previous_exit.started
    )
    if not is_previous:
        return current_log(cluster, run, container, since)
    started = container.previous_exit.started if container.previous_exit is not None else started_at
    ended = container.previous_exit.finished if container.previous_exit else container.started
    repeated = repeated_lines(cluster.calendar, container.previous_repeats or [], 0, ended)
    lines = [*repeated, *stored_lines(container, True)]
    return _add_program_output(cluster, run, container, started, FOREVER, lines)


def current_log(
    cluster: KubeletCluster, run: PodRun, container: ContainerRun, since: Instant = 0
) -> list[LogLine]:
    """Return the log of a container's latest instance, starting at `since`."""
    kubelet = cluster.kubelets.get(run.pod.spec.node_name)
    lines = stored_lines(container, False) + scripts.pending_lines(
        cluster, kubelet, run, container, since
    )
    repeated = repeated_lines(cluster.calendar, container.repeats or [], since, cluster.now)
    lines = [*_traffic_lines(cluster, run, container), *lines, *repeated]
    lines = _add_program_output(cluster, run, container, container.started, cluster.now, lines)
    return [line for line in lines if line.at >= since]


def _traffic_lines(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> list[LogLine]:
    """Return log lines that summarize a server's ongoing traffic, whose requests aren't simulated individually."""
    process = cluster.machines[run.pod.spec.node_name].processes.get(
        process_key(run.uid, container.name)
    )
    if process is None or process.ports == () or process.serves_from >= cluster.now:
        return []
    if _is_shop_v1(cluster, process.image):
        at = max(cluster.now - cluster.now % TRAFFIC_REPORT_PERIOD, process.serves_from + 1)
        rates = cluster.requests_served(run.key)
        return [LogLine(at, f"serving {route}: {rate} requests/s") for route, rate in rates]
    # The note comes first, so that it doesn't hide the app's own last line.
    note = LogLine(container.started, message("traffic-not-logged"))
    return [note] if cluster.has_traffic(run.key) else []


def _has_log(profile: Profile) -> bool:
    if profile.server in ("declared", "tomcat", *echo.SERVERS):
        return bool(profile.entry.log)
    return bool(profile.server)


def _is_shop_v1(cluster: KubeletCluster, image: str) -> bool:
    if not image.startswith("shop.local/"):
        return False
    return cluster.images.profile(image).server in ("", "shop-v1")


def _add_program_output(
    cluster: KubeletCluster,
    run: PodRun,
    container: ContainerRun,
    started: Instant,
    until: Instant,
    lines: list[LogLine],
) -> list[LogLine]:
    """Add the fixed output of a container's program to its other lines."""
    spec, notes = effective_spec(run, container), program_assumptions(cluster, run, container)
    behavior = infer_process(spec, cluster.images)
    profile = cluster.images.profile(spec.image)
    scheduled_lines = behavior.log_schedule
    if behavior.script and old_scripts.lacks_log(container):
        lines = lines + old_scripts.recover_log(cluster, run, container, behavior.script, started)
    elif container.result is not None:
        texts = container.result.text.splitlines()
        scheduled_lines = tuple(
            map(
                ScheduledLogLine,
                container.result.line_delays or [0] * len(texts),
                texts,
                strict=False,
            )
        )
    elif _is_shop_v1(cluster, spec.image) and not (
        behavior.script or (scheduled_lines and profile.is_built)
    ):
        ports = ", ".join(f":{port}" for port in behavior.ports or ())
        messages = [
            (0, f"starting {container.name} ({spec.image})"),
            (behavior.ready_after, f"listening on {ports}" if ports else "ready"),
        ]
        container_exit = find_exit(container, started)
        if container_exit is not None:
            messages = [
                (after, text)
                for after, text in messages
                if started + after <= container_exit.finished
            ]
            messages.append(
                (container_exit.finished - started, f"exited with code {container_exit.exit_code}")
            )
        scheduled_lines = tuple(
            ScheduledLogLine(after, f"{cluster.calendar.date_of(started + after):%H:%M:%S} {text}")
            for after, text in messages
        )
    elif not behavior.script and (startup := startup_lines(spec.image)):
        lines = [LogLine(started, text) for text in startup] + lines
        lines = [
            LogLine(line.at, with_date(cluster.calendar, line.at, line.text)) for line in lines
        ]
    elif not (scheduled_lines or behavior.script or behavior.is_shell or _has_log(profile)):
        notes = notes or [phrase("image-log-not-simulated", image=spec.image)]
        scheduled_lines = (ScheduledLogLine(0, notes[0].text),)
    lines = sorted(
        [*generate_log(scheduled_lines, started, until), *lines], key=lambda line: line.at
    )
    logged_texts = {line.text for line in lines}
    for note in (*notes, SKIPPED_NOTE):
        if note.text in logged_texts:
            record(note)
    return lines
