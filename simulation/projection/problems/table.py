"""Runs the problem checks, and reports only the root causes.

The rows depend only on the lab's state and time. Pods and nodes are indexed incrementally, so the cost
of a scan grows with the number of Services, workloads and suspect pod groups, not the number of pods.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from simulation.kernel.units import Instant
from simulation.kube.network.ingress.tables import RULE_KINDS
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.service import Service
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.store.owners import CONTROLLER_KINDS, controller_of
from simulation.kube.store.store import Change, Store
from simulation.kube.world import World
from simulation.lab.workloads import LabelIndex, Workload, list_workloads
from simulation.projection.deltas import Rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import PROBLEMS_MAX
from simulation.projection.problems import workloads
from simulation.projection.problems.admission import find_admission_problems, list_retries
from simulation.projection.problems.calls import blame_dependency, find_call_problems, list_links
from simulation.projection.problems.cluster import NodeHealth, find_addon_problems
from simulation.projection.problems.connections import find_connection_problems
from simulation.projection.problems.pod_index import PodIndex
from simulation.projection.problems.pods import find_pod_problems
from simulation.projection.problems.problem import BAD, Problem, symptom
from simulation.projection.problems.references import find_unused_claim_problems
from simulation.projection.problems.routes import Routing, check_routing
from simulation.projection.problems.scan import Scan
from simulation.projection.problems.scheduling import NodeCapacity
from simulation.projection.problems.selectors import find_idle_policies
from simulation.projection.problems.services import find_service_problems, list_busy_services
from simulation.projection.problems.tolerations import (
    blame_toleration,
    find_toleration_problems,
    list_workloads_with_tolerations,
)


class ProblemTable:
    """The table of problems, cached between reads."""

    def __init__(self) -> None:
        self.refresh_at: Instant = 0
        """The time at which the rows may change, even if the lab's state doesn't."""
        self._rows: Rows = {}
        self._inputs: tuple[object, ...] = ()
        self._pods, self._nodes, self._capacity = PodIndex(), NodeHealth(), NodeCapacity()
        self._routing = Routing({}, [], set())
        self._workloads = LabelIndex(())
        self._tolerating: list[Workload] = []
        self._template_problems: list[Problem] = []

    def read(self, world: World, dirty: DirtySet) -> Rows:
        """Return the table, searching again only if something that it depends on has changed."""
        self._capacity.update(dirty)
        inputs = _list_inputs(world)
        if not dirty.is_all and inputs == self._inputs and world.now < self.refresh_at:
            return self._rows
        self._pods.update(world.store, dirty)
        self._nodes.update(world.store, dirty)
        scan = Scan(world, self._pods)
        if dirty.affects_kinds(*RULE_KINDS):
            self._routing = check_routing(scan.view)
        if dirty.affects_kinds("ConfigMap", "Secret") or any(
            changes_workloads(world.store, each) for each in dirty.changes
        ):
            all_workloads = list_workloads(world.store)
            self._workloads = LabelIndex(all_workloads)
            self._tolerating = list_workloads_with_tolerations(all_workloads)
            self._template_problems = list(workloads.find_template_problems(scan, all_workloads))
        found = _deduplicate(each for each in self._search(scan) if _is_relevant(world.store, each))
        rows = {each.id: _with_app(scan, each).as_row() for each in found}
        self._inputs, self.refresh_at = inputs, scan.refresh_at
        if rows != self._rows:
            self._rows = rows
        return self._rows

    def _search(self, scan: Scan) -> Iterator[Problem]:
        """Yield every problem in the cluster, leaving out symptoms that an app's own problem already explains."""
        yield from self._nodes.find_problems()
        yield from find_addon_problems(scan, self._routing)
        tolerations = {
            e.id: e for e in find_toleration_problems(self._tolerating, self._nodes.taints)
        }
        causes = [
            *find_admission_problems(scan),
            *find_pod_problems(scan, self._capacity),
            *workloads.find_job_problems(scan),
        ]
        yield from (blame_toleration(tolerations, blame_dependency(scan, each)) for each in causes)
        yield from tolerations.values()
        # A workload's own problem explains its stuck rollout and its Service's lack of endpoints.
        diagnosed_apps = {each.app for each in causes}
        yield from (e for e in workloads.find_rollout_problems(scan) if e.app not in diagnosed_apps)
        yield from self._routing.problems
        yield from find_service_problems(scan, self._workloads, self._routing, diagnosed_apps)
        yield from find_connection_problems(scan, self._routing)
        yield from find_call_problems(scan)
        yield from find_idle_policies(scan, self._workloads)
        yield from self._template_problems
        yield from workloads.find_autoscaler_problems(scan)
        yield from find_unused_claim_problems(scan)


def _list_inputs(world: World) -> tuple[object, ...]:
    """Return a value that changes whenever anything that the checks read has changed."""
    return (
        world.store.version,
        world.marks.count,
        len(world.events.state.series),
        world.scheduler.state.holder,
        world.controller_manager(),
        list_retries(world),
        list_busy_services(world),
        list_links(world),
    )


def changes_workloads(store: Store, change: Change) -> bool:
    """Return whether a change may affect which top-level workloads there are, or their templates."""
    old, new = change.old, change.new
    if change.kind not in CONTROLLER_KINDS:
        return False
    if old is not None and new is not None and change.kind != "Job":
        old_fields, new_fields = (
            (meta.generation, meta.labels, meta.owner_references, meta.deletion_timestamp)
            for meta in (old.metadata, new.metadata)
        )
        if old_fields == new_fields:
            return False
    return any(each is not None and controller_of(store, each) is None for each in (old, new))


def _is_relevant(store: Store, problem: Problem) -> bool:
    """Return False for a namespace that's being deleted, and for warnings about the cluster's own workloads."""
    name = problem.object[1].rpartition("/")[0]
    namespace = store.get(Namespace, name)
    if namespace is not None and namespace.metadata.deletion_timestamp is not None:
        return False
    return problem.level == BAD or name not in SYSTEM_NAMESPACES


def _deduplicate(problems: Iterable[Problem]) -> list[Problem]:
    """Return one problem for each ID, up to the limit. Errors come before warnings."""
    found: dict[str, Problem] = {}
    for each in sorted(problems, key=lambda each: each.level != BAD):
        found.setdefault(each.id, each)
    return list(found.values())[:PROBLEMS_MAX]


def _with_app(scan: Scan, problem: Problem) -> Problem:
    """Attribute a routing problem to the workload behind the affected Service."""
    if problem.symptom == symptom("no-grant"):
        # The route never reaches that workload, which belongs to another namespace.
        return problem
    service = scan.store.get(Service, problem.service) if not problem.app else None
    pods = scan.service_pods(service) if service is not None else []
    return replace(problem, app=scan.app_of(pods[0])) if pods else problem
