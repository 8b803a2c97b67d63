"""The `forwarding` table, which shows how a call to a Service's name reaches a pod.

Each worker has a row with its stopped components and its kernel's Service rules. Each Service with a
cluster IP has a row with the pods in its EndpointSlices.

Each app's oldest pod sends a test request to the other Services in its namespace. The random seed
changes every second, so a rule with one dead address fails only some of the requests.
"""

from collections.abc import Iterator

from simulation.kernel.units import SECOND
from simulation.kube.faults.processes import KUBE_PROXY, SERVICES
from simulation.kube.network.dns.resolver import DNS_SERVICE
from simulation.kube.network.hops import UNRESOLVED_HOST, Request
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.services import HEADLESS, ServiceInfo, build_service_map
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.machines.machine import WORKER, Machine, processes_of
from simulation.projection.deltas import Row, Rows
from simulation.projection.rows import owner_of
from simulation.projection.subjects.parts import truncate_list, user_objects


def read(world: World) -> Rows:
    """Return the rows. A call's key is the app's name, a space and the Service's key."""
    user_services = user_objects(world.store.list(Service))
    services = truncate_list(
        each for each in user_services if each.spec.cluster_ip not in ("", HEADLESS)
    )
    keys = [key_of(each) for each in services]
    workers = (each for each in world.machines.values() if each.role == WORKER)
    rows = {each.name: _worker_row(world, each, keys) for each in truncate_list(workers)}
    rows |= {key: {"pods": _listed_pods(world, key)} for key in (*keys, DNS_SERVICE)}
    for app, pod, service in truncate_list(_calls(world, services)):
        rows[f"{app} {key_of(service)}"] = _call_row(world, pod, service)
    return rows


def _worker_row(world: World, machine: Machine, services: list[str]) -> Row:
    installed_rules = get_service_map(world, machine.name).services
    desired_rules = build_service_map(View(world.store), machine.name).services
    stopped = set(machine.stopped) if machine.is_on else set(SERVICES)
    if all(each.container != KUBE_PROXY for each in machine.processes.values()):
        stopped.add(KUBE_PROXY)
    return {
        "stopped": [name for name in SERVICES if name in stopped],
        "rules": {
            key: _rule(installed_rules[key], desired_rules.get(key))
            for key in services
            if key in installed_rules
        },
    }


def _rule(installed: ServiceInfo, desired: ServiceInfo | None) -> Row:
    """Return the rule for a Service's first port, compared with what kube-proxy would write now."""
    targets = _targets(installed)
    desired_targets = _targets(desired) if desired else {}
    return {
        "address": installed.cluster_ip,
        "targets": truncate_list(
            {"ip": ip, "pod": pod, "is_stale": desired_targets.get(ip) != pod}
            for ip, pod in targets.items()
        ),
        "is_stale": targets != desired_targets,
    }


def _targets(service: ServiceInfo) -> dict[str, str]:
    return {each.ip: each.pod for port in service.ports[:1] for each in port.backends}


def _listed_pods(world: World, service: str) -> list[str]:
    """Return the pods in a Service's EndpointSlices, which also list those that aren't ready."""
    slices = View(world.store).by(SLICES_BY_SERVICE, service)
    keys = (endpoint.pod_key for each in slices for endpoint in each.endpoints)
    return truncate_list(filter(None, keys))


def _calls(world: World, services: list[Service]) -> Iterator[tuple[str, Pod, Service]]:
    callers: dict[tuple[str, str], Pod] = {}
    for pod in user_objects(world.store.list(Pod)):
        machine = world.machines.get(pod.spec.node_name)
        if machine and processes_of(machine, pod.metadata.uid):
            app = owner_of(world, pod).rpartition("/")[2] or pod.metadata.name
            callers.setdefault((pod.metadata.namespace, app), pod)
    for service in services:
        selector = service.spec.selector
        for (namespace, app), pod in callers.items():
            selects_other_app = selector and not selector.items() <= pod.metadata.labels.items()
            if namespace == service.metadata.namespace and selects_other_app:
                yield app, pod, service


def _call_row(world: World, pod: Pod, service: Service) -> Row:
    seed = world.now // SECOND
    trace = trace_from_pod(world, pod, Request(service.metadata.name, seed=seed))
    row: Row = {"pod": key_of(pod), "address": trace.address, "code": trace.code}
    if trace.code:
        return row
    if trace.error == UNRESOLVED_HOST:
        direct_trace = trace_from_pod(world, pod, Request(service.spec.cluster_ip, seed=seed))
        row["code_by_address"] = direct_trace.code
    return row | {"trouble": trace.error}
