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


def check_runtime_class(obj: "AnyObject", store: "Store") -> str:
    """Return the error message if a pod conflicts with its RuntimeClass, or an empty string."""
    why = _objection(obj, store) if isinstance(obj, Pod) else ""
    # The plugin runs before a name is generated, so it can only tell the beginning.
    name = obj.metadata.generate_name or obj.metadata.name
    return f'pods "{name}" is forbidden: {why}' if why else ""


def _objection(pod: Pod, store: "Store") -> str:
    name, found = _name(pod), _class(pod, store)
    if name and found is None:
        return f'pod rejected: RuntimeClass "{name}" not found'
    if found is None:
        return ""
    given = pod.spec.overhead
    if given is not None and found.overhead is None:
        return "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
    if given is not None and found.overhead is not None and given != found.overhead.pod_fixed:
        return "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
    return _conflict(pod, found)


def _conflict(pod: Pod, found: RuntimeClass) -> str:
    wanted = found.scheduling.node_selector if found.scheduling is not None else {}
    for key, value in wanted.items():
        own = pod.spec.node_selector.get(key, value)
        if own != value:
            return (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                f"pod.spec.nodeSelector[{key}] = {own}"
            )
    return ""


def with_runtime_class(pod: Pod, store: "Store") -> Pod:
    """Return a pod with what its RuntimeClass adds."""
    found, spec = _class(pod, store), pod.spec
    if found is None:
        return pod
    if found.overhead is not None:
        spec = replace(spec, overhead=found.overhead.pod_fixed)
    if found.scheduling is not None:
        spec = replace(
            spec,
            node_selector={**spec.node_selector, **found.scheduling.node_selector},
            tolerations=_merged(spec.tolerations + found.scheduling.tolerations),
        )
    return replace(pod, spec=spec)


def _name(pod: Pod) -> str:
    return str(pod.spec.rest.get("runtimeClassName") or "")


def _class(pod: Pod, store: "Store") -> RuntimeClass | None:
    return store.get(RuntimeClass, _name(pod))


def _merged(tolerations: tuple[Toleration, ...]) -> tuple[Toleration, ...]:
    """Leave out what another toleration covers (pkg/util/tolerations); of equal ones the first stays."""
    unique = tuple(dict.fromkeys(tolerations))
    return tuple(
        each
        for each in unique
        if not any(other != each and _covers(other, each) for other in unique)
    )


def _covers(wide: Toleration, narrow: Toleration) -> bool:
    is_for_all = not wide.key and wide.operator == "Exists"
    if (wide.key != narrow.key and not is_for_all) or wide.effect not in ("", narrow.effect):
        return False
    if wide.effect == "NoExecute" and wide.toleration_seconds is not None:
        seconds = narrow.toleration_seconds
        if seconds is None or seconds > wide.toleration_seconds:
            return False
    if wide.operator == "Exists":
        return True
    return narrow.operator == "Equal" and narrow.value == wide.value
