"""The `startup` table: the startup stage that each pod has reached, and what its events and logs say."""

import re
from collections.abc import Iterator

from simulation.kernel.units import Instant
from simulation.kube.kubelet.logs import generate_log_lines
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Container, ContainerStatus, Pod
from simulation.kube.rules.pods import is_ready, is_sidecar
from simulation.kube.store.events import EventRow
from simulation.kube.world import World
from simulation.projection.deltas import Row, Rows
from simulation.projection.subjects.parts import shorten, truncate_list, user_objects

LOG_LINES = 2
NOTE = "ClusterLab note"
STARTING = ("PodInitializing", "ContainerCreating")
"""Reasons for waiting that aren't failures."""
PULL_FAILURES = ("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName")
REDUNDANT_EVENT_PREFIXES = (
    "Error: Err",
    "Error: Image",
    "Error: InvalidImageName",
    "Back-off pulling",
)
"""Events that only repeat the pod's status."""


def read(world: World) -> Rows:
    """Return a row for each pod, by namespace and name."""
    events: dict[str, list[EventRow]] = {}
    for event in world.events.rows(world.now):
        events.setdefault(event.uid, []).append(event)
    return {
        key_of(pod): _row(world, pod, events.get(pod.metadata.uid, []))
        for pod in user_objects(world.store.list(Pod))
    }


def _row(world: World, pod: Pod, events: list[EventRow]) -> Row:
    statuses = {each.name: each for each in pod.status.all_containers}
    ready = {name for name, status in statuses.items() if status.ready}
    app = min(pod.spec.containers, key=lambda each: each.name in ready)
    stages = list(_stages(pod, app, statuses))
    current = next((each for each in stages if not each["is_done"]), stages[-1])
    name = current["detail"] if current["stage"] in ("init", "sidecar") else app.name
    status = statuses.get(name)
    termination = (status.state.terminated or status.last_state.terminated) if status else None
    return {
        "stages": stages,
        "is_stuck": _is_failing(status) if status else _is_unschedulable(pod),
        "event": _main_event(events, current["is_done"]),
        "init_container": "" if name == app.name else name,
        "restarts": status.restart_count if status else 0,
        "exit_code": termination.exit_code if termination else None,
        **_logs(world, pod, status),
    }


def _stages(pod: Pod, app: Container, statuses: dict[str, ContainerStatus]) -> Iterator[Row]:
    """Yield the stages in the kubelet's order. It pulls the app's image after the init containers."""
    yield _stage("node", pod.spec.node_name, bool(pod.spec.node_name))
    for each in truncate_list(pod.spec.init_containers):
        status = statuses.get(each.name)
        if is_sidecar(each):
            yield _stage("sidecar", each.name, bool(status and status.started))
        else:
            yield _stage("init", each.name, _has_succeeded(status))
    status = statuses.get(app.name)
    has_image = status is not None and _waiting_reason(status) not in (*STARTING, *PULL_FAILURES)
    yield _stage("image", app.image.rpartition("/")[2], has_image)
    has_started = bool(status and status.state.running) or _has_succeeded(status)
    yield _stage("start", "", has_started)
    long_running = [
        *pod.spec.containers,
        *(e for e in pod.spec.init_containers if e.restart_policy),
    ]
    ready = sum(each.name in statuses and statuses[each.name].ready for each in long_running)
    yield _stage("ready", f"{ready}/{len(long_running)}", is_ready(pod))


def _stage(stage: str, detail: str, is_done: bool) -> Row:
    return {"stage": stage, "detail": shorten(detail), "is_done": is_done}


def _waiting_reason(status: ContainerStatus) -> str:
    return status.state.waiting.reason if status.state.waiting else ""


def _has_succeeded(status: ContainerStatus | None) -> bool:
    return bool(status and status.state.terminated and not status.state.terminated.exit_code)


def _is_failing(status: ContainerStatus) -> bool:
    if status.state.terminated:
        return not _has_succeeded(status)
    return _waiting_reason(status) not in ("", *STARTING)


def _is_unschedulable(pod: Pod) -> bool:
    return any(each.reason == "Unschedulable" for each in pod.status.conditions)


def _main_event(events: list[EventRow], is_healthy: bool) -> str:
    """Return the first sentence of the latest event. For an unhealthy pod, prefer the latest warning."""
    informative_events = [
        each for each in events if not each.message.startswith(REDUNDANT_EVENT_PREFIXES)
    ] or events
    if not informative_events:
        return ""
    warnings = [each for each in informative_events if each.type == "Warning" and not is_healthy]
    return _summarize_error((warnings or informative_events)[-1].message)


def _summarize_error(message: str) -> str:
    """Shorten a chain of wrapped errors to its start (what failed) and its end (the cause)."""
    sentence = re.split(r"\. | in pod ", message)[0]
    return shorten(re.sub(r": .+: ", ": … ", sentence))


def _logs(world: World, pod: Pod, status: ContainerStatus | None) -> Row:
    """Return the end of `kubectl logs`, with and without --previous. A log is None if no container wrote it."""
    if status is None:
        return {"log": None, "previous_log": None}

    def tail(started: Instant | None, has_ended: bool) -> list[str]:
        lines = generate_log_lines(world, pod, status.name, started or 0, has_ended)
        return [shorten(each.text) for each in lines if NOTE not in each.text][-LOG_LINES:]

    last = status.last_state.terminated
    latest = status.state.running or status.state.terminated or last
    return {
        "log": tail(latest.started_at, not status.state.running) if latest else None,
        "previous_log": tail(last.started_at, True) if last else None,
    }
