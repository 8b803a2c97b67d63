"""Generates a pod's API status from the kubelet's state.

Follows generateAPIPodStatus in pkg/kubelet/kubelet_pods.go.
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from hashlib import sha256
from typing import Any

import msgspec
from msgspec import UNSET

from simulation.containers.images.profiles import parse_reference
from simulation.kernel.units import SECOND, Instant
from simulation.kube.kubelet.pod_state import (
    ContainerExit,
    ContainerRun,
    PodRun,
    image_of,
    phase_of,
    spec_of,
)
from simulation.kube.kubelet.resize_state import CONDITIONS, Resize, resize_conditions
from simulation.kube.objects.meta import Condition
from simulation.kube.objects.pod import (
    Container,
    ContainerState,
    ContainerStateRunning,
    ContainerStateTerminated,
    ContainerStateWaiting,
    ContainerStatus,
    HostIP,
    PodIP,
    PodStatus,
)
from simulation.kube.rules.pods import BUILT_IN_CONDITIONS, is_sidecar, qos_class, set_condition
from simulation.machines.limits import IMAGE_NAMES_CACHED_MAX

KUBELET_CONDITIONS = (*BUILT_IN_CONDITIONS, *CONDITIONS)
"""Conditions that no other client writes."""

START_ERROR = "StartError"
"""containerd's termination reason for a container whose process couldn't start."""
_NO_STATE = ContainerState()

CONDITION_TRUE = ("True", "", "")
"""The status, reason and message of a condition that is simply true."""


def generate_pod_status(run: PodRun, address: str, now: Instant) -> PodStatus:
    """Return the status that the kubelet would report for a pod now."""
    previous = last_known_status(run)
    phase = phase_of(run)
    ip = run.ip
    # A rejected pod has a reason but no container statuses (rejectPod).
    is_rejected = run.failure is not None and run.grace < 0
    containers = () if is_rejected else _sort_by_name(run.pod.spec.containers)
    init_containers = () if is_rejected else run.pod.spec.init_containers
    ephemeral = () if is_rejected else _sort_by_name(run.pod.spec.ephemeral)
    return msgspec.structs.replace(
        previous,
        phase=phase,
        conditions=_conditions(run, previous.conditions, phase, now),
        container_statuses=_container_statuses(run, containers, run.containers),
        init_container_statuses=_container_statuses(run, init_containers, run.init_containers),
        ephemeral_container_statuses=_container_statuses(run, ephemeral, run.ephemeral_containers)
        or UNSET,
        pod_ip=ip,
        pod_ips=(PodIP(ip),) if ip else (),
        host_ip=address,
        host_ips=(HostIP(address),),
        start_time=run.admitted,
        qos_class=previous.qos_class or qos_class(run.pod),
        observed_generation=run.pod.metadata.generation,
        reason=run.failure.reason if run.failure else previous.reason,
        message=run.failure.message if run.failure else previous.message,
    )


def _sort_by_name(containers: Sequence[Container]) -> Sequence[Container]:
    # Fast path: most pods have a single container.
    return containers if len(containers) < 2 else sorted(containers, key=lambda each: each.name)


def status_inputs(run: PodRun) -> tuple[object, ...]:
    """Return the inputs of a pod's status, except for the previous status and the transition time."""
    return (
        run.pod.spec,
        run.pod.metadata.generation,
        run.failure,
        run.resize,
        (run.stage, run.ip, run.admitted, run.grace, run.gone),
        *map(msgspec.structs.astuple, run.all_containers()),
    )


def last_known_status(run: PodRun) -> PodStatus:
    """Return the newest status that the kubelet knows, from its own last update or from the watch."""
    if run.posted is not None and run.posted_version > run.pod.metadata.resource_version:
        return run.posted
    return run.pod.status


def _conditions(
    run: PodRun, old_conditions: tuple[Condition, ...], phase: str, now: Instant
) -> tuple[Condition, ...]:
    """Return the kubelet's conditions, and keep those that others set.

    A transition time only moves with the status.
    """
    previous = {condition.type: condition for condition in old_conditions}
    conditions = [] if run.resize is UNSET else _resize_conditions(run.resize, previous, now)
    for type_, (status, reason, message) in _generate_conditions(run, phase).items():
        old_condition = previous.get(type_)
        since: Instant | None = now
        if old_condition is not None and old_condition.status == status:
            since = old_condition.last_transition_time
        conditions.append(Condition(type_, status, reason, message, since))
    # Keep the scheduler's condition. A static pod has none, because it was never scheduled.
    scheduled_condition = previous.get("PodScheduled")
    conditions.append(
        scheduled_condition or Condition("PodScheduled", "True", last_transition_time=run.admitted)
    )
    other_conditions = tuple(
        [each for each in old_conditions if each.type not in KUBELET_CONDITIONS]
    )
    if run.failure is not None and run.failure.is_disruption and run.grace >= 0:
        target = Condition("DisruptionTarget", "True", "TerminationByKubelet", run.failure.message)
        other_conditions = set_condition(other_conditions, target, now)
    return (*conditions, *other_conditions)


def _resize_conditions(
    resize: Resize, previous: dict[str, Condition], now: Instant
) -> list[Condition]:
    return [
        _with_transition_time(
            Condition(
                type=type_,
                status="True",
                reason=reason,
                message=text,
                last_transition_time=None,
                observed_generation=generation,
            ),
            previous,
            now,
        )
        for type_, reason, text, generation in resize_conditions(resize)
    ]


def _with_transition_time(
    condition: Condition, previous: dict[str, Condition], now: Instant
) -> Condition:
    old_condition = previous.get(condition.type)
    since = old_condition.last_transition_time if old_condition is not None else now
    return msgspec.structs.replace(condition, last_transition_time=since)


def _generate_conditions(run: PodRun, phase: str) -> dict[str, tuple[str, str, str]]:
    unready_names = [container.name for container in run.containers.values() if not container.ready]
    initialized = CONDITION_TRUE
    if run.init_containers:
        init_specs = run.pod.spec.init_containers
        sidecars = [
            run.init_containers[container.name] for container in init_specs if is_sidecar(container)
        ]
        unready_names = [
            *(container.name for container in sidecars if not container.ready),
            *unready_names,
        ]
        initialized = _initialized_condition(run)
    network = "True" if run.ip and run.stage not in ("stopped", "removing") else "False"
    if phase == "Succeeded":
        ready, initialized = ("False", "PodCompleted", ""), ("True", "PodCompleted", "")
    elif phase == "Failed":
        ready = ("False", "PodFailed", "")
    elif unready_names or (run.stage == "stopping" and run.gone):
        text = f"containers with unready status: [{' '.join(unready_names)}]"
        ready = ("False", "ContainersNotReady", text)
    else:
        ready = CONDITION_TRUE
    unmet_gates = _unmet_gates(run) if run.pod.spec.readiness_gates else []
    pod_ready = ready
    if unmet_gates and ready[0] == "True":
        pod_ready = ("False", "ReadinessGatesNotReady", ", ".join(unmet_gates))
    return {
        "PodReadyToStartContainers": (network, "", ""),
        "Initialized": initialized,
        "Ready": pod_ready,
        "ContainersReady": ready,
    }


def _initialized_condition(run: PodRun) -> tuple[str, str, str]:
    """Return the status, reason and message of the Initialized condition."""
    if any(container.was_created for container in run.containers.values()):
        # Once an app container has run, the pod stays initialized regardless of its sidecars.
        return CONDITION_TRUE
    incomplete_names = [
        container.name
        for container in run.pod.spec.init_containers
        if not _is_initialized(container, run.init_containers[container.name])
    ]
    text = f"containers with incomplete status: [{' '.join(incomplete_names)}]"
    return ("False", "ContainersNotInitialized", text) if incomplete_names else CONDITION_TRUE


def _unmet_gates(run: PodRun) -> list[str]:
    """Return a message for each readiness gate whose condition isn't True."""
    statuses = {each.type: each.status for each in last_known_status(run).conditions}
    gates = (readiness_gate.condition_type for readiness_gate in run.pod.spec.readiness_gates)
    return [
        f'the status of pod readiness gate "{gate}" is not "True", but {statuses[gate]}'
        if gate in statuses
        else f'corresponding condition of pod readiness gate "{gate}" does not exist.'
        for gate in gates
        if statuses.get(gate) != "True"
    ]


def _is_initialized(container: Container, run: ContainerRun) -> bool:
    if is_sidecar(container):
        return run.was_created and not run.is_starting
    return (
        run.stage == "exited" and run.current_exit is not None and run.current_exit.exit_code == 0
    )


def _container_statuses(
    run: PodRun, containers: Iterable[Container], runs: dict[str, ContainerRun]
) -> tuple[ContainerStatus, ...]:
    return tuple([_container_status(run, runs[container.name]) for container in containers])


def _container_status(run: PodRun, container: ContainerRun) -> ContainerStatus:
    image, digest = _reported_image(run, container)
    state = _container_state(run, container)
    last = container.previous_exit
    if state.waiting is not None and container.current_exit:
        last = container.current_exit
    started = None
    if container.name not in run.ephemeral_containers:
        started = container.stage in ("running", "stopping") and not container.is_starting
    return ContainerStatus(
        name=container.name,
        state=state,
        last_state=_NO_STATE if last is None else ContainerState(terminated=_terminated(last)),
        ready=_is_ready(run, container),
        restart_count=container.restarts,
        image=image,
        image_id=digest,
        container_id=container_id(run, container) if container.was_created else "",
        started=started,
        **_resource_fields(run, container),
    )


def _resource_fields(run: PodRun, container: ContainerRun) -> dict[str, Any]:
    """Return a container's actual and allocated resources, if they differ from the pod spec."""
    resize = run.resize
    if resize is UNSET or not container.was_created or container.name not in resize.actual:
        return {}
    actual, allocated = resize.actual[container.name], resize.allocated[container.name]
    if actual == allocated == spec_of(run, container.name).resources:
        return {}
    return {"resources": actual, "allocated_resources": allocated.requests}


def _reported_image(run: PodRun, container: ContainerRun) -> tuple[str, str]:
    """Return the image and digest of the latest instance, even while a new image fails to start."""
    if not container.was_created:
        return spec_of(run, container.name).image, ""
    if container.stage not in ("running", "stopping"):
        for previous in last_known_status(run).all_containers:
            if previous.container_id == container_id(run, container):
                return previous.image, previous.image_id
    image = image_of(run, container)
    return _full_name(container.image or image), image_id(image)


def _is_ready(run: PodRun, container: ContainerRun) -> bool:
    if container.name in run.ephemeral_containers:
        # Ephemeral containers have no probes and get no traffic.
        return False
    if container.name in run.init_containers and not is_sidecar(spec_of(run, container.name)):
        return (
            container.stage == "exited"
            and container.current_exit is not None
            and container.current_exit.exit_code == 0
        )
    return container.ready


def _container_state(run: PodRun, container: ContainerRun) -> ContainerState:
    if container.stage in ("running", "stopping"):
        return ContainerState(running=ContainerStateRunning(container.started // SECOND * SECOND))
    if container.stage != "exited" and container.waiting_reason:
        return ContainerState(
            waiting=ContainerStateWaiting(container.waiting_reason, container.message)
        )
    if (
        container.current_exit is not None
        and container.current_exit.reason == START_ERROR
        and _will_retry(run, container)
    ):
        return ContainerState(
            waiting=ContainerStateWaiting("RunContainerError", container.current_exit.message)
        )
    if container.current_exit is not None:
        return ContainerState(terminated=_terminated(container.current_exit))
    waiting_reason = "PodInitializing" if run.init_containers else "ContainerCreating"
    return ContainerState(waiting=ContainerStateWaiting(waiting_reason))


def _will_retry(run: PodRun, container: ContainerRun) -> bool:
    return container.name not in run.ephemeral_containers and run.pod.spec.restart_policy != "Never"


def _terminated(ended: ContainerExit | None) -> ContainerStateTerminated | None:
    if ended is None:
        return None
    return ContainerStateTerminated(
        exit_code=ended.exit_code,
        reason=ended.reason,
        message=ended.message,
        started_at=ended.started // SECOND * SECOND,
        finished_at=ended.finished // SECOND * SECOND,
        container_id=ended.container_id,
    )


def _full_name(image: str) -> str:
    reference = parse_reference(image)
    return reference.name if reference else image


@lru_cache(maxsize=IMAGE_NAMES_CACHED_MAX)
def image_id(image: str) -> str:
    """Return an image's digest. Unless the name includes one, it's derived from the name."""
    reference = parse_reference(image)
    if reference is not None and reference.digest:
        return reference.name
    name = reference.name if reference else image
    repository = name.rpartition(":")[0] if ":" in name.rpartition("/")[2] else name
    return f"{repository}@sha256:{sha256(name.encode()).hexdigest()}"


def container_id(run: PodRun, container: ContainerRun) -> str:
    """Return the runtime's ID for a container's current instance."""
    text = f"{run.uid}/{container.name}/{container.creations}"
    return f"containerd://{sha256(text.encode()).hexdigest()}"
