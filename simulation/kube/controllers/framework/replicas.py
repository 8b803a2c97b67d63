"""Shared replica controller for ReplicaSets and ReplicationControllers.

Watches the owners and the pods they own or could adopt, and writes only pods and the owner's status. It
releases pods whose labels no longer match and adopts matching orphans. Level-triggered: it decides from
current state, never from the event that woke it, so running it twice, late or after a restart is safe.
Follows pkg/controller/replicaset.
"""

import re
from collections.abc import Callable, Iterable

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.controllers.framework import controller_ref, pod_ranking
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.objects.kinds import Replicated, kind_of
from simulation.kube.objects.meta import Condition, ObjectMeta, as_selector
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import (
    DELETION_COST,
    REPLICA_FAILURE,
    is_active,
    is_available,
    is_ready,
    is_terminating,
    matches_selector,
    max_container_restarts,
    max_sidecar_restarts,
    ready_since,
    set_condition,
)
from simulation.kube.store.indexes import (
    BY_SELECTOR,
    PODS_BY_OWNER,
    REPLICA_SETS_BY_OWNER,
    orphans_key,
)
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

BURST_REPLICAS = 500
"""Pods created or deleted in one visit, as in kube-controller-manager."""


COST = re.compile(r"-?[0-9]{1,10}")
"""controller.kubernetes.io/pod-deletion-cost, an int32; anything else counts as 0."""


class ReplicaController:
    """Creates missing pods and deletes superfluous ones."""

    def __init__(self, kind: type[Replicated]) -> None:
        self.kind = kind
        self.name = kind.__name__.lower()
        self.watches: dict[str, Callable[[Change], Iterable[str]]] = {
            kind.__name__: lambda change: (change.key,),
            "Pod": controller_ref.make_owner_key_func(kind.__name__),
        }

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Compare the pods there are with the number that is asked for."""
        if key.startswith(controller_ref.ORPHAN_KEY_PREFIX):
            return SyncResult(
                also=controller_ref.find_adopters(key, view, Pod, BY_SELECTOR[self.kind.__name__])
            )
        owner = view.get(self.kind, key)
        if owner is None:
            return SyncResult()
        if owner.metadata.deletion_timestamp is not None:
            return _last_words(owner, view, now)
        if not owner.spec.template.spec.containers:
            # Stored before its kind was checked: the API server would take no such pod.
            return SyncResult()
        patches: tuple[Write, ...] = ()
        active: list[Pod] = []
        counts = _census(owner, view)
        if counts is None or counts["replicas"] > owner.spec.replicas:
            owned, patches = controller_ref.claim_dependents(owner, view, PODS_BY_OWNER, is_active)
            active = [pod for pod in owned if is_active(pod)]
            counts = _counts(owner, owned, active, now)
        missing = owner.spec.replicas - counts["replicas"]
        conditions = _failing(owner, missing, tools.refused, now)
        counted = _counted(owner, counts, conditions)
        batches: tuple[tuple[Write, ...], ...] = ()
        if missing > 0:
            batches = _creations(owner, counts["replicas"], min(missing, BURST_REPLICAS))
        elif missing < 0:
            batches = (_deletions(owner, active, view, min(-missing, BURST_REPLICAS), now),)
        if counted.status != owner.status:
            batches = (_status_write(counted), *batches)
        if patches:
            batches = (patches, *batches)
        return SyncResult(batches, _soonest_available(owner, active, now))


def _last_words(owner: Replicated, view: View, now: Instant) -> SyncResult:
    """Report of an owner that is being deleted how many pods it still has."""
    owned = list(view.by(PODS_BY_OWNER, owner.metadata.uid))
    counts = _counts(owner, owned, [pod for pod in owned if is_active(pod)], now)
    counted = _counted(owner, counts, owner.status.conditions)
    return SyncResult((_status_write(counted),) if counted.status != owner.status else ())


def _because(owner: Replicated, what: str, **counts: int) -> Reason:
    """Return why something is written, in the words of the owner's kind: "replicaset-creates"."""
    kind = kind_of(owner).lower()
    params: dict[str, str | int] = {kind: owner.metadata.name, "wanted": owner.spec.replicas}
    return Reason(f"{kind}-{what}", {**params, **counts})


def _creations(owner: Replicated, have: int, count: int) -> tuple[tuple[Write, ...], ...]:
    because = _because(owner, "creates", have=have)
    pod = new_pod(owner)
    return tuple(
        tuple(Write("create", pod, because) for _ in range(size))
        for size in pod_ranking.slow_start_batches(count)
    )


def new_pod(owner: Replicated) -> Pod:
    """Return a pod made from an owner's template; the API server completes its name."""
    template = owner.spec.template
    meta = ObjectMeta(
        generate_name=f"{owner.metadata.name[:58]}-",
        namespace=owner.metadata.namespace,
        labels=template.metadata.labels,
        annotations=template.metadata.annotations,
        owner_references=(controller_ref.new_controller_ref(owner),),
    )
    return Pod(metadata=meta, spec=template.spec)


def _deletions(
    owner: Replicated, active: list[Pod], view: View, count: int, now: Instant
) -> tuple[Write, ...]:
    because = _because(owner, "deletes", have=len(active))
    by_name = {pod.metadata.name: pod for pod in active}
    those = [to_ranked_pod(pod, now) for pod in active]
    related = [to_ranked_pod(pod, now) for pod in _related(owner, view)]
    doomed = pod_ranking.select_pods_to_delete(those, related, count)
    return tuple(Write("delete", by_name[pod.name], because, require_uid=pod.uid) for pod in doomed)


def _related(owner: Replicated, view: View) -> list[Pod]:
    """Return the active pods of all ReplicaSets that share this one's owner."""
    deployment = next((o.uid for o in owner.metadata.owner_references if o.controller), "")
    siblings: list[Replicated] = (
        [*view.by(REPLICA_SETS_BY_OWNER, deployment)] if deployment else [owner]
    )
    pods = [pod for each in siblings for pod in view.by(PODS_BY_OWNER, each.metadata.uid)]
    return [pod for pod in pods if is_active(pod)]


def to_ranked_pod(pod: Pod, now: Instant) -> pod_ranking.RankedPod:
    """Return the fields of a pod that determine its deletion order."""
    since, created = ready_since(pod), pod.metadata.creation_timestamp
    cost = pod.metadata.annotations.get(DELETION_COST, "0")
    return pod_ranking.RankedPod(
        pod.metadata.name,
        pod.spec.node_name,
        pod.status.phase,
        is_ready(pod),
        None if since is None else now - since,
        None if created is None else now - created,
        max_container_restarts(pod),
        max_sidecar_restarts(pod),
        deletion_cost=int(cost) if COST.fullmatch(cost) else 0,
        uid=pod.metadata.uid,
    )


def _census(owner: Replicated, view: View) -> dict[str, int] | None:
    """Return the numbers of a status without a look at any pod.

    None if pods matter one by one: to be adopted or released, or ready for too short a time.
    """
    selector, meta = as_selector(owner.spec.selector), owner.metadata
    orphans = view.by(PODS_BY_OWNER, orphans_key(meta.namespace))
    if owner.spec.min_ready_seconds or any(
        matches_selector(selector, e.metadata.labels) for e in orphans
    ):
        return None
    labels = owner.spec.template.metadata.labels.items()
    replicas = full = ready = terminating = 0
    for (of_pods, active, is_up, is_going), count in view.count_pods(meta.uid).items():
        has = dict(of_pods)
        if not matches_selector(selector, has):
            return None
        terminating += count * is_going
        replicas += count * active
        ready += count * (active and is_up)
        full += count * (active and labels <= has.items())
    return _named(owner, replicas, full, ready, ready, terminating)


def _counts(owner: Replicated, owned: list[Pod], active: list[Pod], now: Instant) -> dict[str, int]:
    """Return the numbers of a status from the pods."""
    labels = owner.spec.template.metadata.labels.items()
    wait = owner.spec.min_ready_seconds
    return _named(
        owner,
        len(active),
        sum(labels <= pod.metadata.labels.items() for pod in active),
        sum(map(is_ready, active)),
        sum(is_available(pod, wait, now) for pod in active),
        sum(map(is_terminating, owned)),
    )


def _named(
    owner: Replicated, replicas: int, full: int, ready: int, available: int, terminating: int
) -> dict[str, int]:
    return {
        "replicas": replicas,
        "fully_labeled_replicas": full,
        "ready_replicas": ready,
        "available_replicas": available,
        "terminating_replicas": terminating,
        "observed_generation": owner.metadata.generation,
    }


def _counted(
    owner: Replicated, counts: dict[str, int], conditions: tuple[Condition, ...]
) -> Replicated:
    """Return the owner with the numbers that its kind has in its status."""
    known = {name: counts[name] for name in owner.status.__struct_fields__ if name in counts}
    return replace(owner, status=replace(owner.status, **known, conditions=conditions))


def _failing(owner: Replicated, missing: int, refused: str, now: Instant) -> tuple[Condition, ...]:
    """Set the condition when a pod is refused first; take it back when none is (replica_set_utils.go)."""
    conditions = owner.status.conditions
    if not refused:
        return tuple(each for each in conditions if each.type != REPLICA_FAILURE)
    if any(each.type == REPLICA_FAILURE for each in conditions):
        return conditions
    reason = "FailedCreate" if missing > 0 else "FailedDelete"
    return set_condition(conditions, Condition(REPLICA_FAILURE, "True", reason, refused), now)


def _status_write(counted: Replicated) -> tuple[Write, ...]:
    because = _because(counted, "counted", ready=counted.status.ready_replicas)
    return (Write("patch", counted, because, ("status",), require_uid=counted.metadata.uid),)


def _soonest_available(owner: Replicated, active: list[Pod], now: Instant) -> Duration | None:
    """Return when the next ready pod has been ready for minReadySeconds."""
    wait = owner.spec.min_ready_seconds * SECOND
    if not wait:
        return None
    ready = [since for since in map(ready_since, active) if since is not None]
    waiting = [since + wait - now for since in ready if since + wait > now]
    return min(waiting) if waiting else None
