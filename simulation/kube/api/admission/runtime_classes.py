"""RuntimeClass admission plugin.

Follows plugin/pkg/admission/runtimeclass: a new pod gets its class's overhead, and is restricted to the nodes
that have the runtime.
"""

from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kube.objects.pod import Pod, Toleration
from simulation.kube.objects.runtime_class import RuntimeClass

if TYPE_CHECKING:
    from simulation.kube.objects.kinds import AnyObject
    from simulation.kube.store.store import Store


def check_runtime_class(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod conflicts with its RuntimeClass, or an empty string."""
    reason = _rejection_reason(obj, store) if isinstance(obj, Pod) else ""
    # Upstream runs this plugin before generating a name, so the message only has the prefix.
    name = obj.metadata.generate_name or obj.metadata.name
    return f'pods "{name}" is forbidden: {reason}' if reason else ""


def _rejection_reason(pod: Pod, store: Store) -> str:
    name, runtime_class = _class_name(pod), _get_class(pod, store)
    if name and runtime_class is None:
        return f'pod rejected: RuntimeClass "{name}" not found'
    if runtime_class is None:
        return ""
    pod_overhead = pod.spec.overhead
    if pod_overhead is not None and runtime_class.overhead is None:
        return "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
    if (
        pod_overhead is not None
        and runtime_class.overhead is not None
        and pod_overhead != runtime_class.overhead.pod_fixed
    ):
        return "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
    return _node_selector_conflict(pod, runtime_class)


def _node_selector_conflict(pod: Pod, runtime_class: RuntimeClass) -> str:
    selector = (
        runtime_class.scheduling.node_selector if runtime_class.scheduling is not None else {}
    )
    for key, value in selector.items():
        pod_value = pod.spec.node_selector.get(key, value)
        if pod_value != value:
            return (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                f"pod.spec.nodeSelector[{key}] = {pod_value}"
            )
    return ""


def with_runtime_class(pod: Pod, store: Store) -> Pod:
    """Return a pod with its RuntimeClass's overhead, node selector and tolerations."""
    runtime_class, spec = _get_class(pod, store), pod.spec
    if runtime_class is None:
        return pod
    if runtime_class.overhead is not None:
        spec = replace(spec, overhead=runtime_class.overhead.pod_fixed)
    if runtime_class.scheduling is not None:
        spec = replace(
            spec,
            node_selector={**spec.node_selector, **runtime_class.scheduling.node_selector},
            tolerations=_merge_tolerations(spec.tolerations + runtime_class.scheduling.tolerations),
        )
    return replace(pod, spec=spec)


def _class_name(pod: Pod) -> str:
    return str(pod.spec.rest.get("runtimeClassName") or "")


def _get_class(pod: Pod, store: Store) -> RuntimeClass | None:
    return store.get(RuntimeClass, _class_name(pod))


def _merge_tolerations(tolerations: tuple[Toleration, ...]) -> tuple[Toleration, ...]:
    """Drop duplicate tolerations and those that a broader one covers (pkg/util/tolerations)."""
    unique = tuple(dict.fromkeys(tolerations))
    return tuple(
        each
        for each in unique
        if not any(other != each and _is_superset(other, each) for other in unique)
    )


def _is_superset(superset: Toleration, subset: Toleration) -> bool:
    matches_any_key = not superset.key and superset.operator == "Exists"
    if superset.key != subset.key and not matches_any_key:
        return False
    if superset.effect not in ("", subset.effect):
        return False
    if superset.effect == "NoExecute" and superset.toleration_seconds is not None:
        seconds = subset.toleration_seconds
        if seconds is None or seconds > superset.toleration_seconds:
            return False
    if superset.operator == "Exists":
        return True
    return subset.operator == "Equal" and subset.value == superset.value
