"""Pod index: a summary of each pod, with running totals by owner and by namespace.

The totals let a row be rebuilt without a pass over its pods.
"""

from collections import Counter
from collections.abc import Hashable, Iterable
from typing import NamedTuple

from msgspec import UNSET

from simulation.kernel.budget import allow_slice
from simulation.kernel.units import Instant
from simulation.kube.api.printing.pods import pod_status
from simulation.kube.kubelet.assumptions import program_assumptions
from simulation.kube.kubelet.pod_state import PodRun
from simulation.kube.kubelet.volumes.references import has_config_env
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active, is_finished, is_ready
from simulation.kube.rules.references import Reference, list_references
from simulation.kube.store.indexes import owner_key
from simulation.kube.world import World
from simulation.lab.stale_config import CONFIG_KINDS, Staleness, StalenessChecker
from simulation.projection.dirty_set import DirtySet
from simulation.projection.tiles import UNHEALTHY_LETTERS, letter_of


class PodSummary(NamedTuple):
    """What the Apps view needs to know about a pod."""

    created: Instant
    name: str
    namespace: str
    owner: str
    node: str
    letter: str
    status: str
    is_unfinished: bool
    is_ready: bool
    restarts: int
    stale: frozenset[tuple[str, str]]
    is_assumed: bool
    """Whether any container's behavior is assumed because the lab can't simulate its program."""


class PodGroup:
    """A set of pods, with running totals."""

    def __init__(self, pods: Iterable[PodSummary] = ()) -> None:
        self.pods: dict[str, PodSummary] = {}
        self.unhealthy: dict[str, PodSummary] = {}
        self.assumed: set[str] = set()
        self.letters: Counter[str] = Counter()
        self.stale: Counter[tuple[str, str]] = Counter()
        self.unfinished = self.ready = self.restarts = 0
        for pod in pods:
            self.add(pod)

    def add(self, pod: PodSummary) -> None:
        """Add a pod that isn't in the group."""
        self.pods[pod.name] = pod
        if pod.letter in UNHEALTHY_LETTERS:
            self.unhealthy[pod.name] = pod
        if pod.is_assumed:
            self.assumed.add(pod.name)
        self._count(pod, 1)

    def remove(self, pod: PodSummary) -> None:
        """Remove a pod that is in the group."""
        del self.pods[pod.name]
        self.unhealthy.pop(pod.name, None)
        self.assumed.discard(pod.name)
        self._count(pod, -1)

    def _count(self, pod: PodSummary, step: int) -> None:
        self.letters[pod.letter] += step
        for each in pod.stale:
            self.stale[each] += step
        self.unfinished += step * pod.is_unfinished
        self.ready += step * pod.is_ready
        self.restarts += step * pod.restarts


class PodIndex:
    """The summaries of all pods, updated only for the pods that may have changed."""

    def __init__(self) -> None:
        self.summaries: dict[str, PodSummary] = {}
        self.by_owner: dict[tuple[str, str], PodGroup] = {}
        """Pod groups, keyed by (namespace, owner UID)."""
        self.by_namespace: dict[str, PodGroup] = {}
        self.sync_times: dict[str, Instant] = {}
        """For each pod with outdated files, when the kubelet will update them."""
        self._configs: dict[str, tuple[PodSpec, list[Reference]]] = {}
        """The pods that use a ConfigMap or a Secret."""
        self._consumers: dict[Hashable, set[str]] = {}
        """The keys in `_configs`, indexed by node and by the (kind, key) of each object that they use."""
        self._scripts: dict[str, tuple[PodRun, int]] = {}
        """Pods that run scripts, with their note counts. A count can change without an update to the Pod object."""

    def update(self, world: World, dirty: DirtySet) -> list[PodSummary]:
        """Apply the changes, and return the old and new summaries of the pods that differ."""
        keys = {*world.store.keys(Pod)} if dirty.is_all else {*dirty.pods}
        keys.update(key for key, at in self.sync_times.items() if at <= world.now)
        keys.update(key for key, (run, seen) in self._scripts.items() if _count_notes(run) != seen)
        configs = [(each.kind, each.key) for each in dirty.changes if each.kind in CONFIG_KINDS]
        for source in (*dirty.machines, *configs):
            keys.update(self._consumers.get(source, ()))
        checker, changed = StalenessChecker(world), []
        for key in keys:
            allow_slice(30)
            pod, old = world.store.get(Pod, key), self.summaries.get(key)
            references = self._track_configs(key, pod)
            staleness = checker.check(pod, references) if pod and references else Staleness()
            self.sync_times.pop(key, None)
            if staleness.sync_at is not None:
                self.sync_times[key] = staleness.sync_at
            run = _started_run(world, pod)
            self._scripts.pop(key, None)
            if run is not None and any(
                each.script is not UNSET for each in run.init_and_app_containers()
            ):
                self._scripts[key] = (run, _count_notes(run))
            new = None if pod is None else _summarize(world, pod, run, staleness)
            if new != old:
                self._replace(key, old, new)
                changed += [each for each in (old, new) if each is not None]
        return changed

    def _replace(self, key: str, old: PodSummary | None, new: PodSummary | None) -> None:
        if old is not None:
            del self.summaries[key]
            _remove_from_group(self.by_owner, (old.namespace, old.owner), old)
            _remove_from_group(self.by_namespace, old.namespace, old)
        if new is not None:
            self.summaries[key] = new
            _add_to_group(self.by_owner, (new.namespace, new.owner), new)
            _add_to_group(self.by_namespace, new.namespace, new)

    def _track_configs(self, key: str, pod: Pod | None) -> list[Reference]:
        """Return a pod's references to ConfigMaps and Secrets, and keep `_consumers` current."""
        if key in self._configs:
            spec, references = self._configs[key]
            if pod is not None and pod.spec is spec:
                return references
            del self._configs[key]
            for source in _sources(key, spec, references):
                self._consumers[source].remove(key)
                if not self._consumers[source]:
                    del self._consumers[source]
        if pod is None:
            return []
        has_volumes = "volumes" in pod.spec.rest
        if not has_volumes and not any(map(has_config_env, pod.spec.all_containers)):
            return []
        references = [
            each
            for each in list_references(pod.spec)
            if each.kind in CONFIG_KINDS and each.container
        ]
        if references:
            self._configs[key] = (pod.spec, references)
            for source in _sources(key, pod.spec, references):
                self._consumers.setdefault(source, set()).add(key)
        return references


def _add_to_group[Key](groups: dict[Key, PodGroup], key: Key, pod: PodSummary) -> None:
    if key not in groups:
        groups[key] = PodGroup()
    groups[key].add(pod)


def _remove_from_group[Key](groups: dict[Key, PodGroup], key: Key, pod: PodSummary) -> None:
    groups[key].remove(pod)
    if not groups[key].pods:
        del groups[key]


def _sources(key: str, spec: PodSpec, references: list[Reference]) -> set[Hashable]:
    namespace = key.partition("/")[0]
    return {spec.node_name, *((each.kind, f"{namespace}/{each.name}") for each in references)}


def _started_run(world: World, pod: Pod | None) -> PodRun | None:
    """Return the kubelet's state of a user's pod that has started."""
    if pod is None or pod.metadata.namespace in SYSTEM_NAMESPACES or pod.status.phase == "Pending":
        return None
    return world.kubelets.run_of(pod)


def _count_notes(run: PodRun) -> int:
    return sum(len(each.script.notes) for each in run.init_and_app_containers() if each.script)


def _summarize(world: World, pod: Pod, run: PodRun | None, staleness: Staleness) -> PodSummary:
    meta, status = pod.metadata, pod.status
    containers = status.init_container_statuses + status.container_statuses
    return PodSummary(
        meta.creation_timestamp or 0,
        meta.name,
        meta.namespace,
        owner_key(pod),
        pod.spec.node_name,
        letter_of(world, pod),
        pod_status(pod),
        not is_finished(pod),
        is_ready(pod) and not is_finished(pod),
        sum(each.restart_count for each in containers) if is_active(pod) else 0,
        staleness.objects,
        run is not None
        and any(program_assumptions(world, run, each) for each in run.init_and_app_containers()),
    )
