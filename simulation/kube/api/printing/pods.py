"""Table rows for pods and nodes, including their STATUS columns."""

from simulation.kernel.units import Instant
from simulation.kube.api.printing.common import NONE, UNKNOWN, Cells, age_cell
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import (
    Container,
    ContainerStateTerminated,
    ContainerStatus,
    Pod,
)
from simulation.kube.rules.ages import format_age_since
from simulation.kube.rules.pods import is_finished, is_sidecar

ROLE_PREFIX = "node-role.kubernetes.io/"


def pod_status(pod: Pod) -> str:
    """Return a pod's STATUS cell, following printPod in pkg/printers/internalversion."""
    reason = pod.status.reason or pod.status.phase
    for each in pod.status.conditions:
        if each.type == "PodScheduled" and each.reason == "SchedulingGated":
            reason = "SchedulingGated"
    _, init_reason = _init_progress(pod)
    reason = init_reason or reason
    if _is_past_init(pod):
        reason = _container_status(pod, reason)
    if pod.metadata.deletion_timestamp is not None:
        if pod.status.reason == "NodeLost":
            return "Unknown"
        if not is_finished(pod):
            return "Terminating"
    return reason


def _is_past_init(pod: Pod) -> bool:
    _, init_reason = _init_progress(pod)
    if not init_reason:
        return True
    return any(
        each.type == "Initialized" and each.status == "True" for each in pod.status.conditions
    )


def _sidecars(pod: Pod) -> dict[str, Container]:
    return {each.name: each for each in pod.spec.init_containers if is_sidecar(each)}


def _init_progress(pod: Pod) -> tuple[int, str]:
    """Return the number of finished init containers, and the status of the first unfinished one."""
    if not pod.status.init_container_statuses:
        return 0, ""
    total = len(pod.spec.init_containers)
    sidecars = _sidecars(pod)
    for index, status in enumerate(pod.status.init_container_statuses):
        terminated, waiting = status.state.terminated, status.state.waiting
        if terminated is not None and terminated.exit_code == 0:
            continue
        if status.name in sidecars and status.started:
            continue
        if terminated is not None:
            return index, f"Init:{_termination_reason(terminated)}"
        if waiting is not None and waiting.reason and waiting.reason != "PodInitializing":
            return index, f"Init:{waiting.reason}"
        return index, f"Init:{index}/{total}"
    return len(pod.status.init_container_statuses), ""


def _termination_reason(terminated: ContainerStateTerminated) -> str:
    if terminated.reason:
        return terminated.reason
    return (
        f"Signal:{terminated.signal}" if terminated.signal else f"ExitCode:{terminated.exit_code}"
    )


def _container_status(pod: Pod, reason: str) -> str:
    has_running = False
    error = ""
    for status in reversed(pod.status.container_statuses):
        state = status.state
        if state.waiting is not None and state.waiting.reason:
            reason = state.waiting.reason
        elif state.terminated is not None:
            reason = _termination_reason(state.terminated)
            if state.terminated.exit_code:
                error = reason
        elif status.ready and state.running is not None:
            has_running = True
    if reason != "Completed":
        return reason
    is_ready = any(each.type == "Ready" and each.status == "True" for each in pod.status.conditions)
    if has_running and is_ready:
        return "Running"
    # A failed container's reason takes precedence over "Completed".
    return error or ("NotReady" if has_running else reason)


def pod_row(pod: Pod, now: Instant) -> Cells:
    """Return the cells of a pod."""
    total = len(pod.spec.containers) + len(_sidecars(pod))
    gates = [each.condition_type for each in pod.spec.readiness_gates]
    true_conditions = {each.type for each in pod.status.conditions if each.status == "True"}
    ip = pod.status.pod_ips[0].ip if pod.status.pod_ips else pod.status.pod_ip
    return [
        pod.metadata.name,
        f"{_count_ready(pod)}/{total}",
        pod_status(pod),
        _format_restarts(_statuses_for_restarts(pod), now),
        age_cell(pod, now),
        ip or NONE,
        pod.spec.node_name or NONE,
        pod.status.nominated_node_name or NONE,
        f"{sum(gate in true_conditions for gate in gates)}/{len(gates)}" if gates else NONE,
    ]


def _count_ready(pod: Pod) -> int:
    """Count the ready containers, ignoring those after an unfinished init container."""
    finished_count, _ = _init_progress(pod)
    finished_init_statuses = pod.status.init_container_statuses[:finished_count]
    sidecars = sum(
        each.ready and each.name in _sidecars(pod)
        for each in finished_init_statuses
        if _has_not_succeeded(each)
    )
    if not _is_past_init(pod):
        return sidecars
    statuses = pod.status.container_statuses
    return sidecars + sum(each.ready and each.state.running is not None for each in statuses)


def _has_not_succeeded(status: ContainerStatus) -> bool:
    return status.state.terminated is None or status.state.terminated.exit_code != 0


def _statuses_for_restarts(pod: Pod) -> list[ContainerStatus]:
    """Return the statuses whose restarts count. During initialization, only init containers do."""
    finished_count, _ = _init_progress(pod)
    init_statuses = pod.status.init_container_statuses[: finished_count + 1]
    if not _is_past_init(pod):
        return list(init_statuses)
    sidecars = _sidecars(pod)
    return [
        *(each for each in init_statuses if each.name in sidecars),
        *pod.status.container_statuses,
    ]


def _format_restarts(statuses: list[ContainerStatus], now: Instant) -> str:
    count = sum(each.restart_count for each in statuses)
    finish_times = [
        each.last_state.terminated.finished_at
        for each in statuses
        if each.last_state.terminated is not None
        and each.last_state.terminated.finished_at is not None
    ]
    if count and finish_times:
        return f"{count} ({format_age_since(max(finish_times), now)} ago)"
    return str(count)


# --- nodes


def node_row(node: Node, now: Instant) -> Cells:
    """Return the cells of a node."""
    info = node.status.node_info
    addresses: dict[str, str] = {}
    for each in node.status.addresses:
        addresses.setdefault(each.type, each.address)
    return [
        node.metadata.name,
        node_status(node),
        ",".join(node_roles(node)) or NONE,
        age_cell(node, now),
        info.kubelet_version,
        addresses.get("InternalIP", NONE),
        addresses.get("ExternalIP", NONE),
        info.os_image or UNKNOWN,
        _kernel(info.kernel_version or UNKNOWN, info.architecture),
        info.container_runtime_version or UNKNOWN,
    ]


def _kernel(version: str, architecture: str) -> str:
    return f"{version} ({architecture})" if architecture else version


def node_status(node: Node) -> str:
    """Return the STATUS of a node."""
    ready = next((each for each in node.status.conditions if each.type == "Ready"), None)
    if ready is None:
        status = "Unknown"
    else:
        status = "Ready" if ready.status == "True" else "NotReady"
    return f"{status},SchedulingDisabled" if node.spec.unschedulable else status


def node_roles(node: Node) -> list[str]:
    """Return the roles that a node's labels give it."""
    roles = []
    for key, value in node.metadata.labels.items():
        if key.startswith(ROLE_PREFIX) and len(key) > len(ROLE_PREFIX):
            roles.append(key.removeprefix(ROLE_PREFIX))
        elif key == "kubernetes.io/role" and value:
            roles.append(value)
    return sorted(set(roles))
