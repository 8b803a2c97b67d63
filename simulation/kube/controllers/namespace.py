"""Namespace controller.

Empties a namespace that is being deleted: pods first, then everything else. The namespace is removed only
when nothing is left, and its conditions list whatever blocks that. Follows
pkg/controller/namespace/deletion.
"""

from collections import Counter

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.objects.config import Namespace, NamespaceStatus
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import Condition
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_finished, set_condition
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

SETTLES: Duration = 5 * SECOND
"""So long the API servers are given to learn that it takes nothing new (namespace_controller.go)."""
AT_ONCE: Duration = SECOND // 5
"""What nothing holds is gone before the controller looks whether anything is left."""
HELD: Duration = 15 * SECOND
"""What finalizers are expected to take; the controller looks again after half of it."""
FINALIZER = "kubernetes"
FINE = (
    Condition(
        "NamespaceDeletionDiscoveryFailure",
        "False",
        "ResourcesDiscovered",
        "All resources successfully discovered",
    ),
    Condition(
        "NamespaceDeletionGroupVersionParsingFailure",
        "False",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    Condition(
        "NamespaceDeletionContentFailure",
        "False",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
    Condition(
        "NamespaceContentRemaining", "False", "ContentRemoved", "All content successfully removed"
    ),
    Condition(
        "NamespaceFinalizersRemaining",
        "False",
        "ContentHasNoFinalizers",
        "All content-preserving finalizers finished",
    ),
)
"""What is said of a namespace that nothing holds up."""


class NamespaceController:
    """Deletes what a Terminating namespace holds."""

    name = "namespace"
    watches = {"Namespace": lambda change: (change.key,) if change.new is not None else ()}

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Delete everything inside; when it is empty take the finalizer away."""
        namespace = view.get(Namespace, key)
        if namespace is None or namespace.metadata.deletion_timestamp is None:
            return SyncResult()
        early = namespace.metadata.deletion_timestamp + SETTLES - now
        if early > 0:
            return SyncResult(again_in=early)
        because = Reason("namespace-emptied", {"namespace": key})
        inside = [
            obj
            for kind in sorted(name for name, info in KINDS.items() if info.namespaced)
            for obj in view.list(kind)
            if obj.metadata.namespace == key
        ]
        if not inside:
            return SyncResult(((_finalized(namespace, because),),))
        pods = [obj for obj in inside if isinstance(obj, Pod)]
        # As long as there are pods nothing else is looked at, not even for the conditions.
        inside = [*pods] or inside
        staying = [] if pods else [obj for obj in inside if _stays(obj)]
        status = NamespaceStatus("Terminating", _conditions(namespace, staying, now))
        writes: list[Write] = []
        if namespace.status != status:
            writes.append(Write("patch", replace(namespace, status=status), because, ("status",)))
        running = [obj for obj in inside if obj.metadata.deletion_timestamp is None]
        writes += [Write("delete", obj, because) for obj in running]
        wait = max(map(_grace, pods), default=HELD if staying else 0)
        return SyncResult((tuple(writes),), wait // 2 + SECOND if wait else AT_ONCE)


def _grace(pod: Pod) -> Duration:
    """Return how long a pod may take to stop."""
    runs = bool(pod.spec.node_name) and not is_finished(pod)
    return (pod.spec.termination_grace_period_seconds or 0) * SECOND if runs else 0


def _finalized(namespace: Namespace, because: Reason) -> Write:
    """Take the finalizer away; labs of earlier releases have it in the metadata."""
    meta, spec = namespace.metadata, namespace.spec
    carrier = replace(
        namespace,
        metadata=replace(
            meta, finalizers=tuple(each for each in meta.finalizers if each != FINALIZER)
        ),
        spec=replace(spec, finalizers=tuple(each for each in spec.finalizers if each != FINALIZER)),
    )
    return Write("patch", carrier, because, ("metadata.finalizers", "spec.finalizers"))


def _conditions(
    namespace: Namespace, staying: list[AnyObject], now: Instant
) -> tuple[Condition, ...]:
    """Return what a namespace says of what is left in it."""
    kinds = Counter(map(kind_of, staying))
    holding = Counter(name for each in staying for name in each.metadata.finalizers)
    left = sorted(
        f"{KINDS[kind].plural}.{KINDS[kind].group} has {count} resource instances"
        for kind, count in kinds.items()
    )
    held = sorted(f"{name} in {count} resource instances" for name, count in holding.items())
    found = {each.type: each for each in FINE}
    if left:
        text = f"Some resources are remaining: {', '.join(left)}"
        name = "NamespaceContentRemaining"
        found[name] = Condition(name, "True", "SomeResourcesRemain", text)
    if held:
        text = f"Some content in the namespace has finalizers remaining: {', '.join(held)}"
        name = "NamespaceFinalizersRemaining"
        found[name] = Condition(name, "True", "SomeFinalizersRemain", text)
    conditions = namespace.status.conditions
    for each in found.values():
        conditions = set_condition(conditions, each, now)
    return conditions


def _stays(obj: AnyObject) -> bool:
    """Tell whether an object is still there after it was deleted."""
    return bool(obj.metadata.finalizers)
