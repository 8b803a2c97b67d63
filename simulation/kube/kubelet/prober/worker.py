"""Probe worker: schedules the probe results of a running container and acts on them.

Individual probes aren't simulated. `probes` computes when a threshold is reached, and a timer is set for that
instant. The timer is tagged with the container's attempt number, so any intervening change makes it stale.

Follows doProbe in pkg/kubelet/prober/worker.go, which runs every probe once per period.
"""

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers.apps.protocol import AppRequest
from simulation.containers.behavior import Behavior
from simulation.kernel.records import Record
from simulation.kernel.units import FOREVER, SECOND, Instant
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import set_container_timer
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    ProbeSchedule,
    image_of,
    spec_of,
)
from simulation.kube.kubelet.prober import probes, results
from simulation.kube.kubelet.prober.targets import find_target
from simulation.kube.kubelet.programs import guesses
from simulation.kube.kubelet.programs.apps import serve_from_container
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.programs.script_hosts import ExecHost, execute
from simulation.kube.kubelet.repeated_logs import PROBE, start_repeating, stop_repeating
from simulation.kube.kubelet.status.status_manager import (
    start_event_series,
    stop_event_series,
    sync_pod_status,
)
from simulation.kube.objects.pod import Container, Probe
from simulation.kube.rules.probe_hosts import is_loopback
from simulation.machines.machine import OTHER_PORTS, listens_on, process_key

PROBE_OUTPUT_CHARACTERS = 1024
HTTP_FAILURE_MIN = 400
"""The lowest HTTP status code that fails a probe (pkg/probe/http/http.go)."""


class ProbePrediction(Record):
    """A probe's predicted results, with the messages for its failures."""

    window: probes.SuccessWindow
    early_failure_message: str
    """The failure message before the success window."""
    late_failure_message: str
    """The failure message after the success window."""
    is_error: bool = False
    """Whether the probe couldn't be run at all. The only effect is an event."""
    is_assumed: bool = False
    """Whether the lab only assumes that it passes."""
    uses_network: bool = False
    """Whether it's a command whose result depends on the network."""
    log: tuple[str, ...] = ()
    """What the app logs for each probe."""


def start_probes(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    spec: Container,
    behavior: Behavior,
    since: Instant | None = None,
) -> None:
    """Compute the probe results of a running container, and set a timer for each.

    `since` is when probing first started, and defaults to now.
    """
    now = starts_at = cluster.now
    probing_since = now if since is None else since
    has_started = since is not None and not container.is_starting
    results.record_probing_started(run, container, ProbeSchedule(probing_since, now, has_started))
    for kind, probe in (("Startup", spec.startup_probe), ("Liveness", spec.liveness_probe)):
        if probe is None or (kind == "Startup" and has_started):
            continue
        prediction = _run_probe(cluster, kubelet, run, container, kind, probe, behavior)
        fails_at = probes.failure_threshold_at(probe, probing_since, starts_at, prediction.window)
        if prediction.is_error:
            fails_at = None
        _record_failure_events(
            cluster, run, container, kind, probe, (probing_since, starts_at), prediction
        )
        _repeat_log(cluster, container, kind, probe, (probing_since, starts_at), prediction)
        if kind == "Startup":
            # Liveness and readiness probes wait until the startup probe has succeeded.
            starts_at = probes.ready_at(
                probe, probing_since, max(starts_at, prediction.window.since)
            )
            if starts_at >= prediction.window.until:
                starts_at = probes.NEVER
            fails_before_success = starts_at >= probes.NEVER or (fails_at and fails_at < starts_at)
            if not fails_before_success:
                fails_at = None
            if container.is_starting and starts_at < probes.NEVER:
                set_container_timer(
                    cluster, kubelet, run, container, "kubelet/has-started", starts_at - now
                )
        if fails_at is not None:
            data = (run.uid, container.name, container.attempt, kind)
            cluster.timeline.at(fails_at, "kubelet/probe-failed", kubelet.node, data)
    if spec.readiness_probe is None:
        container.ready = not container.is_starting
        return
    probe = spec.readiness_probe
    prediction = _run_probe(cluster, kubelet, run, container, "Readiness", probe, behavior)
    _record_failure_events(
        cluster, run, container, "Readiness", probe, (probing_since, starts_at), prediction
    )
    _repeat_log(cluster, container, "Readiness", probe, (probing_since, starts_at), prediction)
    _schedule_readiness(
        cluster, kubelet, run, container, probe, (probing_since, starts_at), prediction.window
    )


def stop_probes(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> None:
    """Stop probing a container: save its probe results and end its repeating warnings and log lines."""
    results.record_probing_stopped(cluster, run, container)
    stop_event_series(cluster, run, container.name)
    stop_repeating(container, cluster.now, lambda topic: topic == PROBE)


def predict_probe(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    kind: str,
    probe: Probe,
    behavior: Behavior,
) -> ProbePrediction:
    """Predict a probe's results. The prediction holds until something changes."""
    spec, now = spec_of(run, container.name), cluster.now
    profile = cluster.images.profile(image_of(run, container))
    error = probes.probe_error(spec, probe, run.uid, profile)
    is_installed = f"/usr/bin/{''.join(probes.command_of(probe)[:1])}" in container.written
    if error and not is_installed:
        text = f"{kind} probe errored and resulted in unknown state: {error}"
        return ProbePrediction(probes.SuccessWindow(), text, text, is_error=True)
    if probes.command_of(probe):
        return _predict_command(
            ExecHost(cluster, kubelet, run, container, allow_side_effects=False), kind, probe
        )
    host, port = probes.host_of(probe), probes.probe_port(spec, probe)
    refused_message = probes.format_probe_failure(kind, spec, probe, run.ip)
    if (target := find_target(cluster, run, host, port)) != "pod":
        window = probes.SuccessWindow(container.started if target == "other" else probes.NEVER)
        return ProbePrediction(
            window, refused_message, refused_message, is_assumed=target == "other"
        )
    process = cluster.machines[kubelet.node].processes.get(process_key(run.uid, container.name))
    if process is not None and process.opened_ports:
        behavior = replace(behavior, ports=process.ports)
    if process is not None and is_loopback(host) and port in (process.loopback_ports or ()):
        behavior = replace(behavior, ports=(port,))
    window = probes.success_window(spec, probe, behavior, container.started)
    http_get = probe.http_get
    is_assumed = listens_on(behavior.ports, OTHER_PORTS) or profile.is_assumed
    log: tuple[str, ...] = ()
    if http_get is not None and window.since < probes.NEVER:
        headers = probes.headers_of(http_get, f"{host or run.ip}:{port}")
        scheme = (http_get.scheme or "HTTP").lower()
        path, client = probes.path_of(probe), cluster.machines[kubelet.node].address
        request = AppRequest(port, path, headers=headers, client=client, scheme=scheme)
        response = serve_from_container(
            cluster, kubelet, run, container, request, cluster.connect_from(run.pod)
        )
        is_assumed = response is None or (http_get.scheme == "HTTPS" and not response.certificate)
        # A line that counts requests would differ every time.
        log = () if response is None or response.changes.state else response.changes.log
        if response is not None and (response.error or response.code >= HTTP_FAILURE_MIN):
            text = (
                probes.format_no_response(kind, spec, probe, run.ip, response.error)
                if response.error
                else probes.format_http_failure(kind, response.code)
            )
            # Until the app listens, the connection is refused.
            window = probes.SuccessWindow(window.since, max(now, window.since))
            return ProbePrediction(window, refused_message, text, log=log)
    failure_message = (
        probes.format_http_failure(kind) if behavior.fails_after is not None else refused_message
    )
    return ProbePrediction(
        window,
        refused_message,
        failure_message,
        is_assumed=is_assumed and window.since < probes.NEVER,
        log=log,
    )


def _predict_command(host: ExecHost, kind: str, probe: Probe) -> ProbePrediction:
    words = probes.command_of(probe)
    timeout = max(probe.timeout_seconds, 1)
    result = execute(host, words, timeout * SECOND)
    started = host.container_run.started
    output = result.output[:PROBE_OUTPUT_CHARACTERS]
    if result.exit_code is None:
        output = f'command timed out: "{" ".join(words)}" timed out after {timeout}s'
    is_guess = bool(result.notes) or (
        result.exit_code != 0 and guesses.is_failure_uncertain(host, result)
    )
    passes = result.exit_code == 0 or is_guess
    window = probes.SuccessWindow(started, probes.NEVER if passes else host.cluster.now)
    text = f"{kind} probe failed: {output}"
    is_assumed = passes and (is_guess or result.reads_clock)
    return ProbePrediction(
        window, text, text, is_assumed=is_assumed, uses_network=result.uses_network
    )


def _run_probe(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    kind: str,
    probe: Probe,
    behavior: Behavior,
) -> ProbePrediction:
    prediction = predict_probe(cluster, kubelet, run, container, kind, probe, behavior)
    if prediction.uses_network and container.probe_due is UNSET:
        watch_network(cluster, kubelet, run, container)
    return prediction


def watch_network(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Register a container so that its exec probes run again after the next network change."""
    container.probe_due = -1
    cluster.kubelets.network_users.add((kubelet.node, run.uid, container.name))


def has_result_changed(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> bool:
    """Return whether a probe that was predicted to pass now fails, or the other way around."""
    behavior = current_behavior(cluster.images, run, container)
    for kind, probe in results.probes_of(spec_of(run, container.name)).items():
        # The startup probe runs only while the container is starting, and the others only afterward.
        is_startup_probe = kind == "Startup"
        if is_startup_probe != container.is_starting:
            continue
        prediction = _run_probe(cluster, kubelet, run, container, kind, probe, behavior)
        _, late_failures = results.failure_series(cluster, run, container, kind)
        will_fail = prediction.window.until < probes.NEVER
        was_predicted_to_fail = late_failures is not None
        if will_fail != was_predicted_to_fail:
            return True
    return False


ProbeStartTimes = tuple[Instant, Instant]
"""(when probing started, when the probe's results start to count)"""


def _record_failure_events(
    cluster: KubeletCluster,
    run: PodRun,
    container: ContainerRun,
    kind: str,
    probe: Probe,
    span: ProbeStartTimes,
    prediction: ProbePrediction,
) -> None:
    """Record a probe's failures as Event series, so that they don't need a timer each."""
    early_failures, late_failures = probes.failure_series(probe, *span, prediction.window)
    for series, recurrence, text in (
        (kind, early_failures, prediction.early_failure_message),
        (f"{kind} later", late_failures, prediction.late_failure_message),
    ):
        if recurrence is not None and recurrence.first < probes.NEVER:
            start_event_series(cluster, run, container.name, series, recurrence, "Unhealthy", text)


def _repeat_log(
    cluster: KubeletCluster,
    container: ContainerRun,
    kind: str,
    probe: Probe,
    span: ProbeStartTimes,
    prediction: ProbePrediction,
) -> None:
    """Let the app log each probe that reaches it. A startup probe stops at its first success."""
    (probing_since, starts_at), window = span, prediction.window
    if not prediction.log or starts_at >= probes.NEVER:
        return
    first = probes.threshold_reached_at(probe, probing_since, max(starts_at, window.since), 1)
    until = first + 1 if kind == "Startup" and first < window.until else FOREVER
    every = max(probe.period_seconds, 1) * SECOND
    start_repeating(container, PROBE, prediction.log, cluster.now, first, every, until)


def _schedule_readiness(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    probe: Probe,
    span: ProbeStartTimes,
    window: probes.SuccessWindow,
) -> None:
    now = cluster.now
    probing_since, starts_at = span
    ready_at = probes.ready_at(probe, probing_since, max(starts_at, window.since))
    if ready_at < min(window.until, probes.NEVER):
        set_container_timer(
            cluster, kubelet, run, container, "kubelet/ready", max(starts_at, ready_at) - now
        )
    unready_at = probes.threshold_reached_at(
        probe, probing_since, max(starts_at, window.until), probe.failure_threshold
    )
    if unready_at < probes.NEVER:
        set_container_timer(cluster, kubelet, run, container, "kubelet/unready", unready_at - now)


def mark_ready(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Handle a readiness probe reaching its success threshold."""
    if container.stage == "running" and not container.ready:
        container.ready = True
        sync_pod_status(cluster, kubelet, run)


def mark_not_ready(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Handle a readiness probe reaching its failure threshold."""
    if container.stage == "running":
        container.ready = False
        sync_pod_status(cluster, kubelet, run)
