"""Describes a Service's endpoints, diagnoses missing endpoints, and suggests a test request."""

from simulation.kernel.budget import charge_each
from simulation.kernel.records import Json
from simulation.kube.api.printing.common import format_label_map
from simulation.kube.network.policy_rules import TCP
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service, ServicePort
from simulation.kube.rules.hostnames import CLUSTER_DOMAIN
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_finished, selects
from simulation.kube.store.indexes import PODS_BY_NAMESPACE, SLICES_BY_SERVICE
from simulation.kube.world import World
from simulation.lab.diagnosis.services import diagnose_pods, diagnose_selector, match_ports
from simulation.lab.inspect.network.routes import list_rules
from simulation.lab.inspect.network.senders import can_send
from simulation.lab.limits import NETWORK_ITEMS_MAX
from simulation.lab.workloads import LabelIndex, list_workloads
from simulation.machines.machine import WORKER


def describe_service(world: World, service: Service) -> Json:
    """Return a Service's DNS name, its endpoints and a sample request."""
    ready: list[Json] = []
    not_ready: list[Json] = []
    for _, endpoint_slice in world.store.by(SLICES_BY_SERVICE, key_of(service)):
        for each in charge_each(endpoint_slice.endpoints, 2):
            group = not_ready if each.conditions.ready is False else ready
            group.append({"pod": each.pod_key, "address": each.addresses[0]})
    meta, ports = service.metadata, service.spec.ports
    lacks_endpoints = not ready and not service.spec.external_name
    return {
        "dns": f"{meta.name}.{meta.namespace}.svc.{CLUSTER_DOMAIN}",
        "ready": _first_endpoints(ready),
        "not_ready": _first_endpoints(not_ready),
        "empty": explain_no_endpoints(world, service, next(iter(ports), None))
        if lacks_endpoints
        else None,
        "request": suggest_request(world, service),
        "node_address": node_address(world),
    }


def _first_endpoints(endpoints: list[Json]) -> Json:
    endpoints.sort(key=lambda each: (each["pod"], each["address"]))
    return {"count": len(endpoints), "first": endpoints[:NETWORK_ITEMS_MAX]}


def find_port(service: Service, port: str) -> ServicePort | None:
    """Return a Service's TCP port by number or name, or its first one if `port` is empty."""
    return next(iter(match_ports(service, port, TCP)), None)


def explain_no_endpoints(world: World, service: Service, port: ServicePort | None) -> Json:
    """Explain why a Service port has no ready endpoints, including the expected and actual values."""
    selector = service.spec.selector
    if not selector:
        return {"reason": "no-selector"}
    pods = [each for each in _pods(world, service.metadata.namespace) if not is_finished(each)]
    if selected := [each for each in pods if selects(service, each)]:
        cause = diagnose_pods(world, selected, port)
    else:
        namespace = service.metadata.namespace
        workloads = (each for each in list_workloads(world.store) if each.namespace == namespace)
        cause = diagnose_selector(LabelIndex(workloads), service)
    return {"reason": cause.reason, "selector": format_label_map(selector), **cause.facts}


def node_address(world: World) -> str:
    """Return the IP address of a running node, preferably a worker, or an empty string."""
    running_machines = (each for each in world.machines.values() if each.is_on)
    best = min(running_machines, key=lambda each: (each.role != WORKER, each.address), default=None)
    return best.address if best is not None else ""


def external_urls(service: Service) -> list[str]:
    """Return a URL for each TCP port of a Service's load balancer."""
    return [
        f"http://{address.ip}/" if each.port == 80 else f"http://{address.ip}:{each.port}/"
        for address in service.status.load_balancer.ingress[:1]
        for each in service.spec.ports
        if address.ip and each.protocol == TCP
    ]


def suggest_request(world: World, service: Service) -> Json:
    """Return a typical request for a Service: through a rule or node port if it has one, or from a pod."""
    key = key_of(service)
    for _, _, rule in list_rules(world):
        if any(each["key"] == key for each in rule["backends"]):
            return {"url": rule["url"], "from": ""}
    if urls := external_urls(service):
        return {"url": urls[0], "from": ""}
    port = find_port(service, "")
    node = node_address(world)
    if port is not None and port.node_port and node:
        return {"url": f"http://{node}:{port.node_port}/", "from": ""}
    namespace = service.metadata.namespace
    sender = min(
        (each for each in charge_each(world.store.list(Pod), 3) if can_send(world, each)),
        key=lambda each: (
            each.metadata.namespace in SYSTEM_NAMESPACES,
            selects(service, each),
            each.metadata.namespace != namespace,
        ),
        default=None,
    )
    if sender is None:
        return {"url": service_url(service, ""), "from": ""}
    return {"url": service_url(service, sender.metadata.namespace), "from": key_of(sender)}


def suggest_url(world: World, sender: Pod | None) -> str:
    """Return a URL that a sender would plausibly call, or an empty string if the lab has none."""
    services = [
        each
        for each in charge_each(world.store.list(Service), 3)
        if each.spec.selector and each.metadata.namespace not in SYSTEM_NAMESPACES
    ]
    if sender is not None and services:
        namespace = sender.metadata.namespace
        best = min(services, key=lambda e: (e.metadata.namespace != namespace, selects(e, sender)))
        return service_url(best, namespace)
    for _, _, rule in list_rules(world):
        return str(rule["url"])
    node_port_services = (
        each for each in services if any(port.node_port for port in each.spec.ports)
    )
    return next((suggest_request(world, each)["url"] for each in node_port_services), "")


def service_url(service: Service, namespace: str) -> str:
    """Return the shortest URL that reaches a Service from a namespace."""
    meta, port = service.metadata, find_port(service, "")
    host = meta.name if meta.namespace == namespace else f"{meta.name}.{meta.namespace}"
    if port is None or port.port == 80:
        return f"http://{host}/"
    if port.port == 443:
        return f"https://{host}/"
    return f"http://{host}:{port.port}/"


def _pods(world: World, namespace: str) -> list[Pod]:
    return [pod for _, pod in charge_each(world.store.by(PODS_BY_NAMESPACE, namespace), 5)]
