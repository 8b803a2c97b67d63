"""The table `guess`: the unknown apps that may be failing, or that the customers' results rest on."""

from collections.abc import Iterator
from itertools import islice

from msgspec import to_builtins

from simulation.kernel.reasons import Reason
from simulation.kube import doubts
from simulation.kube.controllers.endpointslice.controller import find_target_port
from simulation.kube.network.ingress.tables import RULE_KINDS
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service, ServicePort
from simulation.kube.rules.app_description import find_unknown_app
from simulation.kube.rules.limits import DOUBTED_APPS_MAX
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active, is_ready, selects
from simulation.kube.store.descriptions import description_of
from simulation.kube.store.indexes import PODS_BY_OWNER
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.lab.workloads import Workload, list_workloads
from simulation.projection.deltas import Row, Rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import PROBLEM_NAMES_MAX
from simulation.projection.problems.problem import app_ref
from simulation.projection.problems.routes import check_routing
from simulation.projection.problems.table import changes_workloads


class GuessTable:
    """The table, cached between reads. A lab without unknown images does no work for it."""

    def __init__(self) -> None:
        self._apps: list[str] = []
        self._routed_ports: dict[str, list[ServicePort]] | None = None
        self._inputs: tuple[object, ...] = ()
        self._rows: Rows = {}

    def read(self, world: World, dirty: DirtySet, links: Rows) -> Rows:
        """Return the table, checking again only if something has changed."""
        if dirty.is_all or any(changes_workloads(world.store, each) for each in dirty.changes):
            self._apps = sorted(_list_unknown_apps(world))[:DOUBTED_APPS_MAX]
        if dirty.affects_kinds(*RULE_KINDS):
            self._routed_ports = None
        if not self._apps:
            return {}
        if self._routed_ports is None:
            self._routed_ports = check_routing(View(world.store)).ports
        busy = _list_busy_services(world)
        inputs = (world.store.version, world.marks.count, links, busy)
        if inputs != self._inputs:
            self._inputs = inputs
            rows = ((each, _row(world, each, busy, self._routed_ports)) for each in self._apps)
            self._rows = {key: row for key, row in rows if row}
        return self._rows


def _list_unknown_apps(world: World) -> Iterator[str]:
    for each in list_workloads(world.store):
        spec = each.template.spec
        is_app = each.namespace not in SYSTEM_NAMESPACES and spec.restart_policy in ("", "Always")
        if is_app and find_unknown_app(spec, world.images):
            yield each.key


def _list_busy_services(world: World) -> list[str]:
    """Return the Services that customers' requests reach, directly or through an app that the lab runs."""
    state = world.traffic.state
    routed = (key for e in state.routes.values() if e.rps for key in (e.service, e.canary))
    links = (link for each in state.callers.values() for link in each.links)
    return sorted({*routed, *(each.service for each in links if each.rates.total())})


def _sample_pods(world: World, app: str) -> Iterator[Pod]:
    """Yield a serving pod of each revision, because a release may change the settings."""
    obj = world.store.get(*app_ref(app))
    for owner in Workload(world.store, obj).pod_owners if obj else ():  # type: ignore[arg-type]
        owned = (pod for _, pod in world.store.by(PODS_BY_OWNER, owner.metadata.uid))
        pods = [owner] if isinstance(owner, Pod) else owned
        serving = (
            e for e in pods if is_active(e) and is_ready(e) and world.is_up(e.spec.node_name)
        )
        yield from islice(serving, 1)


def _row(world: World, app: str, busy: list[str], routed: dict[str, list[ServicePort]]) -> Row:
    """Return an app's row, which is empty if there's nothing to say about it."""
    found: dict[str, Reason] = {}
    row: Row = {}
    for pod in _sample_pods(world, app):
        fronts = (world.store.get(Service, key) for key in sorted({*busy, *routed}))
        services = [each for each in fronts if each and selects(each, pod)]
        ports = [e for each in services for e in _list_used_ports(world, pod, each, routed)]
        found |= {repr(each): each for each in doubts.find_doubts(world, pod, ports)}
        if find_unknown_app(pod.spec, world.images):
            row = {
                "services": [key for key in map(key_of, services) if key in busy],
                "is_described": None not in description_of(world.store, pod),
                "guessed_rps": doubts.guessed_rps(world, pod),
            }
    if not (found or (row and row["services"])):
        return {}
    reasons = islice(found.values(), PROBLEM_NAMES_MAX)
    return row | {"doubts": [to_builtins(each) for each in reasons]}


def _list_used_ports(
    world: World, pod: Pod, service: Service, routed: dict[str, list[ServicePort]]
) -> list[int | None]:
    """Return the pod's ports that get requests. Without a routing rule, any of the Service's may be the one."""
    if key_of(service) in routed:
        return [find_target_port(each, pod) for each in routed[key_of(service)]]
    ports = [find_target_port(each, pod) for each in service.spec.ports]
    return ports if set(ports).isdisjoint(doubts.declared_ports(world, pod)) else []
