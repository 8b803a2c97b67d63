"""In-place pod resize: changes the CPU and memory of running containers.

The kubelet first checks whether the node can fit the new requests. A resize that can never fit is Infeasible.
One that doesn't fit next to the other pods is Deferred, and is retried when a pod leaves or after three
minutes. An accepted resize is applied in place, or by a restart if the container's resizePolicy requires one.
Follows pkg/kubelet/allocation/allocation_manager.go and pkg/kubelet/kuberuntime/kuberuntime_manager.go.
"""

import json

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers.behavior import Behavior
from simulation.kernel.records import Json
from simulation.kernel.timeline import Event
from simulation.kernel.units import MILLISECOND, MINUTE, SECOND, Duration, MilliCpu
from simulation.kube.api.serialization.codec import format_resources
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    effective_spec,
    phase_of,
    spec_of,
)
from simulation.kube.kubelet.resize_state import Resize, ResourcesByContainer
from simulation.kube.kubelet.status.status_manager import record_event, sync_pod_status
from simulation.kube.kubelet.termination import grace_period_of, terminate_container
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Container, Pod, ResourceRequirements
from simulation.kube.rules.container_process import infer_process
from simulation.kube.rules.pod_resources import RESIZABLE, with_container_resources
from simulation.kube.rules.pods import TERMINAL_PHASES, is_sidecar
from simulation.kube.rules.resource_list import resizable_requests
from simulation.machines.machine import process_key, processes_of

DEFERRED, INFEASIBLE = "Deferred", "Infeasible"
ACTUATION_TIME = (100 * MILLISECOND, SECOND)
"""The delay from accepting a resize until the cgroup is updated and the kubelet has seen the change."""
DEFERRED_RETRY: Duration = 3 * MINUTE
"""How often a deferred resize is retried (retryDelay in the allocation manager)."""
ERROR_RETRY: Duration = MINUTE
"""--sync-frequency: how often a resize that failed to apply is retried."""


def on_resources_changed(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, before: Pod
) -> None:
    """Record and handle a change to a pod's desired resources."""
    previous = _desired_resources(before)
    if run.is_static or previous == _desired_resources(run.pod):
        return
    if run.resize is UNSET:
        run.resize = Resize(previous, previous)
    if cluster.kubelets.can_manage_containers(cluster, kubelet.node):
        sync_resize(cluster, kubelet, run)


def _desired_resources(pod: Pod) -> ResourcesByContainer:
    """Return the desired resources of a pod's resizable containers."""
    sidecars = (container for container in pod.spec.init_containers if is_sidecar(container))
    return {container.name: container.resources for container in (*sidecars, *pod.spec.containers)}


def sync_resize(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Decide whether a pod's resize fits, and apply the resources that are already allocated."""
    resize, desired = run.resize, _desired_resources(run.pod)
    if resize is UNSET:
        return
    generation = run.pod.metadata.generation
    reason, message = ("", "") if desired == resize.allocated else _check_fit(cluster, kubelet, run)
    if reason:
        already_reported = (resize.pending, resize.message, resize.pending_generation)
        if (reason, message, generation) != already_reported:
            text = f"Pod resize {reason}: {_format_resize(run.pod, generation, message)}"
            record_event(cluster, run, "Warning", f"Resize{reason}", text)
        run.resize = replace(resize, pending=reason, message=message, pending_generation=generation)
        if reason == DEFERRED:
            _schedule_resize(cluster, kubelet, run, DEFERRED_RETRY)
    elif desired != resize.allocated:
        run.resize = Resize(desired, resize.actual, active_generation=generation)
        text = f"Pod resize started: {_format_resize(run.pod, generation)}"
        record_event(cluster, run, "Normal", "ResizeStarted", text)
    else:
        run.resize = replace(resize, pending="", message="", pending_generation=0)
    if run.resize.allocated != run.resize.actual:
        wait = cluster.dice.between(*ACTUATION_TIME, "pod resize", run.uid, generation)
        _schedule_resize(cluster, kubelet, run, wait)
    _finish_if_actuated(cluster, run)


def _schedule_resize(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, wait: Duration
) -> None:
    cluster.timeline.at(cluster.now + wait, "kubelet/resize", kubelet.node, (run.uid,))


def _check_fit(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> tuple[str, str]:
    """Return (reason, message) if a resize doesn't fit on the node, or two empty strings if it does."""
    node = cluster.watches.view(cluster, kubelet.node).get(Node, kubelet.node)
    if not isinstance(node, Node):
        return "", ""
    allocatable = node.status.allocatable
    capacity = {"cpu": allocatable.cpu or 0, "memory": allocatable.memory or 0}
    requests = resizable_requests(run.pod)
    for name in ("memory", "cpu"):
        if requests[name] > capacity[name]:
            text = f"{name}, requested: {requests[name]}, capacity: {capacity[name]}"
            return INFEASIBLE, f"Node didn't have enough capacity: {text}"
    other_requests = [
        resizable_requests(_allocated_pod(other))
        for other in kubelet.pods.values()
        if _competes_with(other, run)
    ]
    for name in RESIZABLE:
        used = sum(other[name] for other in other_requests)
        if requests[name] > capacity[name] - used:
            text = f"{name}, requested: {requests[name]}, used: {used}, capacity: {capacity[name]}"
            return DEFERRED, f"Node didn't have enough resource: {text}"
    return "", ""


def _competes_with(other: PodRun, run: PodRun) -> bool:
    """Return whether `other` holds node resources that `run` can't use."""
    is_active = (
        other.stage not in ("stopped", "removing") and phase_of(other) not in TERMINAL_PHASES
    )
    return other is not run and is_active


def _allocated_pod(run: PodRun) -> Pod:
    return (
        run.pod if run.resize is UNSET else with_container_resources(run.pod, run.resize.allocated)
    )


def _on_resize_timer(cluster: KubeletCluster, event: Event) -> None:
    """Continue a pod's unfinished resize."""
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    run = kubelet.pods.get(str(event.data[0])) if kubelet is not None else None
    if kubelet is None or run is None or run.resize is UNSET or run.stage != "started":
        return
    if not cluster.kubelets.can_manage_containers(cluster, kubelet.node):
        # `outages.py` syncs the resize when the kubelet and its runtime are back.
        return
    if run.resize.allocated != run.resize.actual:
        _actuate_resize(cluster, kubelet, run, run.resize)
    elif run.resize.pending == DEFERRED:
        sync_resize(cluster, kubelet, run)
    sync_pod_status(cluster, kubelet, run)


def retry_pending_resizes(cluster: KubeletCluster, kubelet: KubeletState) -> None:
    """Retry deferred resizes after resources were freed on a node."""
    for run in list(kubelet.pods.values()):
        if run.resize is not UNSET and run.resize.pending == DEFERRED and run.stage == "started":
            sync_resize(cluster, kubelet, run)
            sync_pod_status(cluster, kubelet, run)


def _actuate_resize(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, resize: Resize
) -> None:
    """Apply a pod's allocated resources to its containers."""
    error = _validate_memory_resize(cluster, kubelet, run, resize)
    if error:
        if error != resize.error:
            text = f"Pod resize error: {_format_resize(_allocated_pod(run), resize.active_generation, error)}"
            record_event(cluster, run, "Warning", "ResizeError", text)
        run.resize = replace(resize, error=error)
        _schedule_resize(cluster, kubelet, run, ERROR_RETRY)
        return
    run.resize = replace(resize, error="")
    for name, new in resize.allocated.items():
        container, old = run.container(name), resize.actual[name]
        if (
            container is None
            or old == new
            or container.stage == "stopping"
            or container.has_unnoticed_exit
        ):
            # A stopping container gets the new resources when it restarts.
            continue
        if container.stage == "running" and _needs_restart(spec_of(run, name), old, new):
            record_event(
                cluster, run, "Normal", "Killing", f"Container {name} resize requires restart"
            )
            container.is_redefined = True
            terminate_container(cluster, kubelet, run, container, grace_period_of(run))
            continue
        _mark_actuated(run, name)
        process = cluster.machines[kubelet.node].processes.get(process_key(run.uid, name))
        spec = effective_spec(run, container)
        cpu = base_cpu_usage(spec, infer_process(spec, cluster.images))
        if process is not None and cpu:
            process.idle_cpu = cpu
            cluster.traffic_changed()
    cluster.on_usage_increased(kubelet.node, run.uid)
    _finish_if_actuated(cluster, run)


def _validate_memory_resize(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, resize: Resize
) -> str:
    """Return an error if a new memory limit is at or below the usage of a container that keeps running."""
    machine = cluster.machines[kubelet.node]
    usage = sum(process.memory for process in processes_of(machine, run.uid))
    errors = []
    for name, new in resize.allocated.items():
        process = machine.processes.get(process_key(run.uid, name))
        old, limit = resize.actual[name], new.limits.memory
        is_decrease = limit is not None and (old.limits.memory is None or limit < old.limits.memory)
        if process is None or not is_decrease or _needs_restart(spec_of(run, name), old, new):
            continue
        if limit is not None and process.memory >= limit:
            text = f'attempting to set container "{name}" memory limit ({limit}) below'
            errors.append(f"{text} current usage ({usage})")
    error_list = errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"
    return f"cannot decrease memory limits: {error_list}" if errors else ""


def _needs_restart(
    container: Container, old: ResourceRequirements, new: ResourceRequirements
) -> bool:
    """Return whether a container's resizePolicy requires a restart to apply new resources."""
    return any(
        getattr(old.requests, name) != getattr(new.requests, name)
        or getattr(old.limits, name) != getattr(new.limits, name)
        for policy in container.rest.get("resizePolicy") or ()
        if policy.get("restartPolicy") == "RestartContainer"
        for name in RESIZABLE
        if name == policy.get("resourceName")
    )


def apply_allocation_on_start(
    cluster: KubeletCluster, run: PodRun, container: ContainerRun
) -> None:
    """Give a starting container its allocated resources."""
    if run.resize is not UNSET and container.name in run.resize.allocated:
        _mark_actuated(run, container.name)
        _finish_if_actuated(cluster, run)


def _mark_actuated(run: PodRun, name: str) -> None:
    assert run.resize is not UNSET, f"{run.key} has no resize"
    actual = {**run.resize.actual, name: run.resize.allocated[name]}
    run.resize = replace(run.resize, actual=actual)


def _finish_if_actuated(cluster: KubeletCluster, run: PodRun) -> None:
    """Record that a resize has completed, and drop its state unless another one is pending."""
    resize = run.resize
    if resize is UNSET or resize.actual != resize.allocated:
        return
    if resize.active_generation:
        text = (
            f"Pod resize completed: {_format_resize(_allocated_pod(run), resize.active_generation)}"
        )
        record_event(cluster, run, "Normal", "ResizeCompleted", text)
    is_done = resize.allocated == _desired_resources(run.pod)
    run.resize = UNSET if is_done else replace(resize, active_generation=0, error="")


def _format_resize(pod: Pod, generation: int, error: str = "") -> str:
    """Return a pod's resources in the JSON format of resize events (pkg/kubelet/events/resize.go)."""
    sidecars = [container for container in pod.spec.init_containers if is_sidecar(container)]
    summary: Json = {}
    if sidecars:
        summary["initContainers"] = [_container_summary(container) for container in sidecars]
    summary["containers"] = [_container_summary(container) for container in pod.spec.containers]
    summary["generation"] = generation
    if error:
        summary["error"] = error
    return json.dumps(summary, separators=(",", ":"), ensure_ascii=False)


def _container_summary(container: Container) -> Json:
    amounts = {
        field: format_resources(getattr(container.resources, field))
        for field in ("limits", "requests")
    }
    return {
        "name": container.name,
        "resources": {key: values for key, values in amounts.items() if values},
    }


def base_cpu_usage(container: Container, behavior: Behavior) -> MilliCpu:
    """Return the CPU that a program uses on its own, capped at its limit."""
    return min(behavior.cpu, container.resources.limits.cpu or behavior.cpu)


HANDLERS = {"kubelet/resize": _on_resize_timer}
