"""Pod index: groups similar pods, so that a check only has to look at one pod of each group.

A pod's groups depend on the Pod object alone, so only changed pods are reindexed.
"""

from typing import NamedTuple

from simulation.kernel.budget import allow_slice
from simulation.kernel.units import SECOND, Instant
from simulation.kube.objects.pod import ContainerStatus, Pod
from simulation.kube.rules.pods import (
    get_condition,
    is_active,
    is_ready,
    is_sidecar,
    is_terminating,
)
from simulation.kube.store.events import FOREVER
from simulation.kube.store.indexes import owner_uid
from simulation.kube.store.pod_counts import Labels, labels_of
from simulation.kube.store.store import Store
from simulation.lab.diagnosis.pods import IMAGE_ERRORS
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import CRASH_SHOWN_MAX, PROBLEM_SAMPLES_MAX

CRASH_MARGIN = 10 * SECOND
"""How much longer than its last run a container must run to count as recovered."""


class Cohort(NamedTuple):
    """Active pods that Services and NetworkPolicies treat alike."""

    namespace: str
    owner: str
    labels: Labels
    is_ready: bool


class Suspect(NamedTuple):
    """The key for a group of possibly unhealthy pods that have the same owner and state."""

    namespace: str
    owner: str
    state: str
    container: str = ""
    detail: str = ""
    """Separates pods that may get different diagnoses."""


class PodKeySet:
    """A set of pod keys, each with an expiration time."""

    __slots__ = ("_first", "members")

    def __init__(self) -> None:
        self.members: dict[str, Instant] = {}
        self._first = ""

    def add(self, key: str, until: Instant) -> None:
        """Add a pod."""
        self.members[key] = until
        self._first = min(self._first, key)

    def first_key(self, now: Instant) -> str:
        """Return the smallest unexpired key, or an empty string if there is none."""
        if self.members.get(self._first, 0) <= now:
            self.members = {key: until for key, until in self.members.items() if until > now}
            self._first = min(self.members, default="")
        return self._first


class PodIndex:
    """Indexes active pods by cohort, and possibly unhealthy pods by state."""

    def __init__(self) -> None:
        self.suspects: dict[Suspect, PodKeySet] = {}
        self.cohorts: dict[Cohort, PodKeySet] = {}
        self._by_label: dict[tuple[str, str, str], set[Cohort]] = {}
        self._selected: dict[tuple[str, Labels], list[str]] = {}
        self._memberships: dict[str, tuple[Cohort | None, dict[Suspect, Instant]]] = {}

    def update(self, store: Store, dirty: DirtySet) -> None:
        """Reindex the pods that have changed."""
        if dirty.is_all:
            keys = [*self._memberships, *store.keys(Pod)]
        else:
            keys = [each.key for each in dirty.changes if each.kind == "Pod"]
        for key in dict.fromkeys(keys):
            allow_slice(10)
            pod = store.get(Pod, key)
            cohort = _cohort_of(pod) if pod is not None else None
            suspects = _suspect_groups(pod) if pod is not None else {}
            old_cohort, old_suspects = self._memberships.pop(key, (None, {}))
            if pod is not None:
                self._memberships[key] = (cohort, suspects)
            if cohort != old_cohort:
                self._move(key, old_cohort, cohort)
            for suspect in old_suspects:
                if suspect in self.suspects:
                    self.suspects[suspect].members.pop(key, None)
            for suspect, until in suspects.items():
                self.suspects.setdefault(suspect, PodKeySet()).add(key, until)

    def _move(self, key: str, old: Cohort | None, new: Cohort | None) -> None:
        self._selected.clear()
        if old is not None:
            del self.cohorts[old].members[key]
            if not self.cohorts[old].members:
                del self.cohorts[old]
                for label in old.labels:
                    self._by_label[old.namespace, *label].remove(old)
                    if not self._by_label[old.namespace, *label]:
                        del self._by_label[old.namespace, *label]
        if new is not None:
            if new not in self.cohorts:
                self.cohorts[new] = PodKeySet()
                for label in new.labels:
                    self._by_label.setdefault((new.namespace, *label), set()).add(new)
            self.cohorts[new].add(key, FOREVER)

    def select(self, namespace: str, selector: dict[str, str]) -> list[str]:
        """Return one ready and one unready matching pod per owner, with the ready pods first."""
        query = (namespace, tuple(selector.items()))
        if query not in self._selected:
            sets = [self._by_label.get((namespace, *label), set()) for label in query[1]]
            found: dict[tuple[bool, str], str] = {}
            for cohort in set.intersection(*sets):
                key, owner = self.cohorts[cohort].first_key(0), (not cohort.is_ready, cohort.owner)
                found[owner] = min(key, found.get(owner, key))
            ranked = sorted((is_unready, key) for (is_unready, _), key in found.items())
            self._selected[query] = [key for _, key in ranked[:PROBLEM_SAMPLES_MAX]]
        return self._selected[query]

    def list_suspects(self, now: Instant) -> list[tuple[str, Suspect, Instant]]:
        """Return (first pod key, group, expiration time) for each group of suspect pods."""
        found = []
        for suspect, group in list(self.suspects.items()):
            key = group.first_key(now)
            if key:
                found.append((key, suspect, group.members[key]))
            else:
                del self.suspects[suspect]
        return sorted(found)


def _owner_of(pod: Pod) -> str:
    return owner_uid(pod) or pod.metadata.uid


def _cohort_of(pod: Pod) -> Cohort | None:
    if not is_active(pod):
        return None
    return Cohort(pod.metadata.namespace, _owner_of(pod), labels_of(pod), is_ready(pod))


def _suspect_groups(pod: Pod) -> dict[Suspect, Instant]:
    """Return the suspect groups that a pod belongs to, each with the time its membership expires."""
    status = pod.status
    group = (pod.metadata.namespace, _owner_of(pod))
    if is_terminating(pod):
        # Other controllers replace a pod without waiting for it to be gone.
        is_stateful = any(each.kind == "StatefulSet" for each in pod.metadata.owner_references)
        suspect = Suspect(*group, "terminating", detail=pod.spec.node_name)
        return {suspect: FOREVER} if is_stateful else {}
    if status.phase == "Succeeded":
        return {}
    if status.phase == "Failed":
        node = pod.spec.node_name if status.reason == "Evicted" else ""
        return {Suspect(*group, "failed", detail=f"{status.reason} {node}"): FOREVER}
    if not pod.spec.node_name:
        scheduled = get_condition(pod, "PodScheduled")
        return {
            Suspect(*group, "unscheduled", detail=scheduled.reason if scheduled else ""): FOREVER
        }
    suspects = {Suspect(*group, "starting"): FOREVER} if status.phase == "Pending" else {}
    init_steps = [each.name for each in pod.spec.init_containers if not is_sidecar(each)]
    for each in status.init_container_statuses + status.container_statuses:
        if each.ready and (not each.restart_count or each.name in init_steps):
            continue
        waiting = each.state.waiting.reason if each.state.waiting else ""
        if waiting in IMAGE_ERRORS:
            suspects[Suspect(*group, "image", each.name)] = FOREVER
        elif waiting == "CreateContainerConfigError":
            suspects[Suspect(*group, "config", each.name)] = FOREVER
        elif each.last_state.terminated is not None:
            detail, until = _crash_of(each)
            suspects[Suspect(*group, "crash", each.name, detail)] = until
        if each.state.running is not None and not each.ready:
            state = "waiting" if each.name in init_steps else "unready"
            suspects[Suspect(*group, state, each.name)] = FOREVER
    return suspects


def _crash_of(status: ContainerStatus) -> tuple[str, Instant]:
    """Return a summary of a container's last exit, and the time until which the container is a suspect.

    A crash-looping container runs between crashes, so it stays a suspect until it has run for longer
    than it did last time.
    """
    termination = status.state.terminated or status.last_state.terminated
    running = status.state.running
    assert termination is not None, f"{status.name} never exited"
    may_be_looping = running is None or status.restart_count > 1
    detail = f"{termination.reason} {termination.exit_code} {may_be_looping}"
    if running is None:
        return detail, FOREVER
    last_run_duration = (termination.finished_at or 0) - (termination.started_at or 0)
    recovery_time = min(last_run_duration + CRASH_MARGIN, CRASH_SHOWN_MAX)
    return detail, (running.started_at or 0) + recovery_time
