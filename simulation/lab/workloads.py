"""Lists top-level workloads and their pods, and finds workloads by label selector.

A workload is top-level if no other workload controls it. Its key, "namespace/Kind/name", identifies its
row in the `app` table.
"""

from collections.abc import Iterable
from functools import cached_property
from typing import cast

from simulation.kernel.budget import charge, charge_each
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.meta import Labels
from simulation.kube.objects.pod import Pod, PodTemplateSpec
from simulation.kube.objects.replication_controller import ReplicationController
from simulation.kube.objects.workload import (
    CronJob,
    DaemonSet,
    Deployment,
    Job,
    ReplicaSet,
    StatefulSet,
)
from simulation.kube.rules.names import HASH_LABEL
from simulation.kube.store.indexes import JOBS_BY_OWNER, PODS_BY_OWNER, REPLICA_SETS_BY_OWNER
from simulation.kube.store.owners import CONTROLLER_KINDS, controller_of, top_level_of
from simulation.kube.store.store import Store

WorkloadObject = (
    CronJob | DaemonSet | Deployment | Job | Pod | ReplicaSet | ReplicationController | StatefulSet
)
LabelMatches = list[tuple[str, str, str]]
"""Labels as a namespace, a key and a value."""


def object_row_key(obj: AnyObject) -> str:
    """Return "namespace/Kind/name"."""
    return f"{obj.metadata.namespace}/{kind_of(obj)}/{obj.metadata.name}"


def row_key(store: Store, obj: AnyObject) -> str:
    """Return the key of the top-level workload that a pod, or any other workload, belongs to."""
    return object_row_key(top_level_of(store, obj))


def is_top_level(store: Store, obj: AnyObject) -> bool:
    """Return whether a workload has its own row. The terminating pods of a deleted workload don't."""
    is_leftover = obj.metadata.deletion_timestamp is not None and any(
        each.controller and each.kind in CONTROLLER_KINDS[kind_of(obj)]
        for each in obj.metadata.owner_references
    )
    return not is_leftover and controller_of(store, obj) is None


def template_of(obj: WorkloadObject) -> PodTemplateSpec:
    """Return the template of a workload's pods. A bare pod is its own template."""
    if isinstance(obj, Pod):
        return PodTemplateSpec(obj.metadata, obj.spec)
    if isinstance(obj, CronJob):
        return obj.spec.job_template.spec.template
    return obj.spec.template


class Workload:
    """A top-level workload as the store has it now. Don't keep it after the workload or its pods change."""

    def __init__(self, store: Store, obj: WorkloadObject) -> None:
        self._store = store
        self.obj = obj
        self.kind, self.namespace = kind_of(obj), obj.metadata.namespace
        self.name = obj.metadata.name
        self.key = object_row_key(obj)

    @property
    def template(self) -> PodTemplateSpec:
        """The template of its pods."""
        return template_of(self.obj)

    @cached_property
    def pod_owners(self) -> list[WorkloadObject]:
        """A Deployment's ReplicaSets, a CronJob's Jobs, or else the workload itself."""
        if not isinstance(self.obj, CronJob | Deployment):
            return [self.obj]
        index = JOBS_BY_OWNER if isinstance(self.obj, CronJob) else REPLICA_SETS_BY_OWNER
        owned = (each for _, each in self._store.by(index.name, self.obj.metadata.uid))
        # Anyone can write an owner reference, even with a UID from another namespace.
        return [cast(WorkloadObject, e) for e in owned if controller_of(self._store, e) is not None]

    @cached_property
    def pods(self) -> list[Pod]:
        """All of its pods. There can be thousands."""
        if isinstance(self.obj, Pod):
            return [self.obj]
        uids = (each.metadata.uid for each in self.pod_owners)
        return [pod for uid in uids for _, pod in self._store.by(PODS_BY_OWNER, uid)]

    @cached_property
    def label_sets(self) -> list[Labels]:
        """The template's labels, then each distinct set that its pods have. It doesn't scan the pods."""
        census = self._store.pod_counts
        label_sets = {
            labels
            for owner in self.pod_owners
            for labels, *_ in census.for_owner(owner.metadata.uid)
        }
        return [self.template.metadata.labels, *map(dict, sorted(label_sets))]


def list_workloads(store: Store) -> list[Workload]:
    """Return all top-level workloads. It reads only the pods that no workload owns."""
    objects = [each for kind in CONTROLLER_KINDS if kind != "Pod" for each in store.list(kind)]
    managed_uids = {
        each.metadata.uid for each in objects if kind_of(each) in CONTROLLER_KINDS["Pod"]
    }
    for owner in store.pod_counts.owners():
        if owner not in managed_uids:
            objects += [pod for _, pod in store.by(PODS_BY_OWNER, owner)]
    return [Workload(store, cast(WorkloadObject, e)) for e in objects if is_top_level(store, e)]


class LabelIndex:
    """Finds workloads by the labels of their templates and pods."""

    def __init__(self, workloads: Iterable[Workload]) -> None:
        self._by_namespace: dict[str, list[Workload]] = {}
        self._by_name: dict[tuple[str, str], list[Workload]] = {}
        self._by_label: dict[tuple[str, str, str], dict[str, Workload]] = {}
        for workload in workloads:
            self._by_namespace.setdefault(workload.namespace, []).append(workload)
            self._by_name.setdefault((workload.namespace, workload.name), []).append(workload)
            for labels in workload.label_sets:
                charge(10 + len(labels))
                for label in labels.items():
                    entry = self._by_label.setdefault((workload.namespace, *label), {})
                    entry[workload.key] = workload

    def select(self, namespace: str, selector: Labels) -> list[Workload]:
        """Return the workloads that have all of these labels. Without labels, that's the whole namespace."""
        if not selector:
            return self._by_namespace.get(namespace, [])
        smallest_set = min(
            (self._by_label.get((namespace, *each), {}) for each in selector.items()), key=len
        )
        charge(2 * len(smallest_set))
        return [
            each
            for each in smallest_set.values()
            if any(selector.items() <= labels.items() for labels in each.label_sets)
        ]

    def select_templates(self, namespace: str, selector: Labels) -> list[Workload]:
        """Return the workloads whose next pod will have all of these labels."""
        matches = self.select(namespace, selector)
        return [e for e in matches if selector.items() <= e.template.metadata.labels.items()]

    def find_labels(
        self, namespace: str | None, key: str | None, value: str | None
    ) -> LabelMatches:
        """Return the template labels that match a pattern. Exactly one argument must be None (a wildcard)."""
        return self._by_pattern.get((namespace, key, value), [])

    @cached_property
    def _by_pattern(self) -> dict[tuple[str | None, ...], LabelMatches]:
        by_pattern: dict[tuple[str | None, ...], LabelMatches] = {}
        for namespace, workloads in self._by_namespace.items():
            labels = (
                label for each in workloads for label in each.template.metadata.labels.items()
            )
            for key, value in dict.fromkeys(charge_each(labels)):
                for pattern in (
                    (None, key, value),
                    (namespace, None, value),
                    (namespace, key, None),
                ):
                    by_pattern.setdefault(pattern, []).append((namespace, key, value))
        return by_pattern

    def closest_match(self, namespace: str, name: str, selector: Labels) -> Workload | None:
        """Return the workload that the Service `name` was clearly meant to select, if it selects none.

        All labels but one have to match. If several workloads are equally close, none is returned.
        """
        matches: dict[str, Workload] = {}
        for workload in charge_each(self._candidates(namespace, name, selector), 5):
            labels = workload.template.metadata.labels
            missing = [key for key, value in selector.items() if labels.get(key) != value]
            if len(missing) == 1 and workload.name == name:
                return workload
            if len(missing) == 1 and _is_near_miss(workload, selector, missing[0]):
                matches[workload.key] = workload
        return next(iter(matches.values())) if len(matches) == 1 else None

    def _candidates(self, namespace: str, name: str, selector: Labels) -> list[Workload]:
        """Return the workloads that may be a close match, so that a search doesn't compare them all."""
        matches = [
            e
            for text in (name, *selector.values())
            for e in self._by_name.get((namespace, text), ())
        ]
        for key in _NAME_LABELS:
            if key in selector:
                matches += self.select(namespace, {key: selector[key]})
        # Any other match resembles every value in the selector, including the rarest.
        similar = [
            [self._by_variant.get((namespace, variant), []) for variant in _variants(value)]
            for value in selector.values()
        ]
        for workloads in min(similar, key=lambda each: sum(map(len, each)), default=[]):
            matches += workloads
        return list(dict.fromkeys(matches))

    @cached_property
    def _by_variant(self) -> dict[tuple[str, str], list[Workload]]:
        by_variant: dict[tuple[str, str], list[Workload]] = {}
        for (namespace, key, value), workloads in self._by_label.items():
            charge(len(value))
            for variant in _variants(value) if key != HASH_LABEL else ():
                by_variant.setdefault((namespace, variant), []).extend(workloads.values())
        return by_variant


def _variants(text: str) -> list[str]:
    """Return a word and each way to drop one character. Words that differ by a typo share a variant."""
    text = text.lower()
    return [text[:at] + text[at + 1 :] for at in range(len(text) + 1)]


def _is_near_miss(workload: Workload, selector: Labels, key: str) -> bool:
    """Return whether the one selector label that a workload lacks looks like a mistake."""
    labels, value = workload.template.metadata.labels, selector[key]
    is_identified = any(
        each in _NAME_LABELS or text == workload.name
        for each, text in selector.items()
        if each != key
    )
    if key in labels:
        return _is_typo(value, labels[key], digits_count=is_identified and key in _VERSION_LABELS)
    if is_identified and key not in _NAME_LABELS:
        return True
    return any(
        text == value and (value == workload.name or _is_typo(key, each))
        for each, text in labels.items()
    )


_NAME_LABELS = ("app", "app.kubernetes.io/name", "k8s-app", "name", "run")
"""Labels that identify an app. A selector never has one of these by mistake, so it can't be the extra label."""
_VERSION_LABELS = ("version", "app.kubernetes.io/version")


def _is_typo(first: str, second: str, digits_count: bool = False) -> bool:
    """Return whether two words differ by case, by one character or by a swap of two neighbors."""
    if abs(len(first) - len(second)) > 1 or (max(len(first), len(second)) < 3 and not digits_count):
        return False
    first, second = first.lower(), second.lower()
    while first and second and first[0] == second[0]:
        first, second = first[1:], second[1:]
    while first and second and first[-1] == second[-1]:
        first, second = first[:-1], second[:-1]
    if (first + second).isdigit() and not digits_count:
        # shop-1 and shop-2 are two apps.
        return False
    return max(len(first), len(second)) <= 1 or (len(first) == 2 and first == second[::-1])
