"""Cause lookup: finds the ledger entry that explains why an object exists or is in its current state.

This module only picks where to start. The explanation itself is that entry's chain of recorded causes.
"""

from collections.abc import Callable
from typing import Any

from simulation.kube.kubelet.status.node_status import is_ready
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_finished, ready_since
from simulation.kube.store.ledger import Entry
from simulation.kube.world import World
from simulation.lab.diagnosis.services import is_node_ready
from simulation.lab.disk_waits import find_disk_holder
from simulation.lab.limits import OWNER_DEPTH_MAX
from simulation.lab.setup.initial_world import OPENS_AT

ROUTINE_REASONS = frozenset(
    {
        "autoscaler-looked",
        "client-bound",
        "cronjob-noted",
        "daemonset-counted",
        "deployment-counted",
        "ingress-addressed",
        "job-counted",
        "job-lets-go",
        "kubelet-pod-finished",
        "kubelet-pod-ready",
        "kubelet-pod-unready",
        "kubelet-reports",
        "kubelet-starts",
        "node-found-silent",
        "node-reports-volumes",
        "node-tainted-no-execute",
        "node-untainted",
        "nodes-taints",
        "pod-scheduled",
        "replicaset-counted",
        "replicationcontroller-counted",
        "rollout-revision",
        "statefulset-counted",
    }
)
"""Keys of routine follow-up writes. They are skipped, because the change that triggered them explains more."""


def _is_unready(pod: Pod) -> bool:
    return ready_since(pod) is None and not is_finished(pod)


def _is_pulling(pod: Pod) -> bool:
    statuses = (*pod.status.init_container_statuses, *pod.status.container_statuses)
    return _is_unready(pod) and any(not each.image_id for each in statuses)


def _is_seen_by_autoscaler(world: World, pod: Pod) -> bool:
    state = world.autoscaler
    return not pod.spec.node_name and state is not None and pod.metadata.uid in state.pod_reasons


ONGOING_PROBLEM_CHECKS: dict[str, Callable[[World, Any], bool]] = {
    "container-crashes": lambda world, pod: _is_unready(pod),
    "disk-multi-attach": lambda world, pod: find_disk_holder(world, pod) is not None,
    "image-pull-failed": lambda world, pod: _is_pulling(pod),
    "lease-not-renewed": lambda world, node: not world.heartbeats.is_renewing(node.metadata.name),
    "node-not-ready": lambda world, node: not is_ready(node),
    "node-reports-trouble": lambda world, node: not is_ready(node),
    "node-tainted": lambda world, node: node.spec.unschedulable and is_ready(node),
    "nodes-at-maximum": _is_seen_by_autoscaler,
    "nodes-awaited": _is_seen_by_autoscaler,
    "nodes-backing-off": _is_seen_by_autoscaler,
    "nodes-would-not-help": _is_seen_by_autoscaler,
    "pod-not-ready-with-node": lambda world, pod: (
        not is_node_ready(world.store, pod.spec.node_name)
    ),
    "pod-unschedulable": lambda world, pod: (
        not pod.spec.node_name and not _is_seen_by_autoscaler(world, pod)
    ),
}
"""Maps the key of each problem entry to a predicate that checks whether the problem persists."""


def entries_about(world: World, obj: AnyObject) -> list[Entry]:
    """Return an object's ledger entries, oldest first, without those of earlier objects with its name."""
    subjects = {f"{kind_of(obj)}/{key_of(obj)}"}
    if isinstance(obj, Node):
        subjects.add(f"Machine/{key_of(obj)}")
    created = obj.metadata.creation_timestamp or 0
    entries = world.ledger.entries.values()
    return [each for each in entries if each.subject in subjects and each.at >= created]


def find_creation_entry(entries: list[Entry], obj: AnyObject) -> Entry | None:
    """Return the entry that created an object, if the ledger still has it."""
    return entries[0] if entries and entries[0].at == obj.metadata.creation_timestamp else None


def find_explaining_entry(world: World, obj: AnyObject) -> tuple[Entry | None, AnyObject]:
    """Return the ledger entry that best explains an object's state, and the object that the entry refers to.

    Prefer an ongoing problem with the object or its pods, then the latest significant change, then the
    object's creation.
    """
    entries = entries_about(world, obj)
    if obj.metadata.deletion_timestamp is None:
        for entry in reversed(entries):
            if entry.reason.key in ONGOING_PROBLEM_CHECKS and ONGOING_PROBLEM_CHECKS[
                entry.reason.key
            ](world, obj):
                return entry, obj
        if pod_problem := _find_pod_problem(world, obj):
            return pod_problem
    for entry in reversed(entries):
        key = entry.reason.key
        if (
            entry.at >= OPENS_AT
            and key not in ROUTINE_REASONS
            and key not in ONGOING_PROBLEM_CHECKS
        ):
            return entry, obj
    return find_creation_entry(entries, obj), obj


def _find_pod_problem(world: World, owner: AnyObject) -> tuple[Entry, Pod] | None:
    for entry in reversed(world.ledger.entries.values()):
        kind, _, key = entry.subject.partition("/")
        if kind != "Pod" or entry.reason.key not in ONGOING_PROBLEM_CHECKS:
            continue
        pod = world.store.get(Pod, key)
        if (
            pod is not None
            and pod.metadata.deletion_timestamp is None
            and entry.at >= (pod.metadata.creation_timestamp or 0)
            and _is_owned_by(world, pod, owner)
            and ONGOING_PROBLEM_CHECKS[entry.reason.key](world, pod)
        ):
            return entry, pod
    return None


def _is_owned_by(world: World, obj: AnyObject, owner: AnyObject) -> bool:
    meta = obj.metadata
    for _ in range(OWNER_DEPTH_MAX):
        reference = next((each for each in meta.owner_references if each.controller), None)
        if reference is None or reference.kind == "Node":
            break
        if reference.uid == owner.metadata.uid:
            return True
        parent = world.store.get(reference.kind, f"{meta.namespace}/{reference.name}")
        if parent is None:
            break
        meta = parent.metadata
    return False
