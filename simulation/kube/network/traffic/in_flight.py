"""In-flight requests: counts the ones that an app drops when it stops abruptly.

By Little's law, a pod is handling its request rate times its response time.
"""

from msgspec.structs import replace

from simulation.kube.network import load_balancers
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.endpoints import ingress_pods, is_serving
from simulation.kube.network.envoy.proxy import find_proxy
from simulation.kube.network.flows import RESPONDS, MilliRate, solve_flow
from simulation.kube.network.ingress.tables import backends_of
from simulation.kube.network.proxy_backends import resolve_upstream_targets
from simulation.kube.network.proxy_cache import get_ingress_tables
from simulation.kube.network.routes import balancer_address
from simulation.kube.network.state import Client, Route
from simulation.kube.network.traffic import piles
from simulation.kube.network.traffic.browser import build_retry_policy
from simulation.kube.network.traffic.destinations import find_destination
from simulation.kube.network.traffic.ingress_flow import IngressController, destination_of
from simulation.kube.objects.pod import Pod

RESET = "reset"


def drop_requests(cluster: NetworkCluster, pod: str) -> None:
    """Fail the requests that a pod was handling on the ports it just closed, unless a retry saves them."""
    state = cluster.traffic.state
    for name, route in state.routes.items():
        if rate := dict(route.rates.pods).get(pod):
            lost = _fail(cluster, route, _lost_after_retries(cluster, name, pod, rate))
            piles.add_dropped(cluster, route.service, pod, lost)
    for client in state.clients.values():
        rate, sender = dict(client.rates.pods).get(pod), cluster.store.get(Pod, client.pod)
        if rate and sender is not None:
            request = client.request
            destination = find_destination(
                cluster, sender, request.host, request.port, request.path
            )
            if destination.error or any(
                target.pod == pod and target.state != RESPONDS for target in destination.targets
            ):
                _fail(cluster, client, rate)


def _lost_after_retries(cluster: NetworkCluster, name: str, pod: str, rate: MilliRate) -> MilliRate:
    address = balancer_address(cluster, name)
    stopping_pod = cluster.store.get(Pod, pod)
    if address and (service := load_balancers.find_service(cluster, address[0])):
        nodes = load_balancers.backends_by_node(cluster, service, address[1])
        backends = [each for group in nodes.values() for each in group]
        ports = [each.port for each in backends if each.pod == pod]
        for service_backend in backends:
            proxy = find_proxy(cluster, service_backend.pod, service_backend.port)
            if not proxy:
                continue
            peers = proxy.config.tables.upstreams.values()
            ports += [each.port for group in peers for each in group if each.pod == pod]
        if ports:
            return 0 if stopping_pod and is_serving(cluster, stopping_pod, ports[0]) else rate
    rotation = cluster.traffic.state.rotation
    controller = next((each for key, each in ingress_pods(cluster) if rotation.get(key)), None)
    if controller is None:
        return rate
    tables = get_ingress_tables(cluster, controller.spec.node_name)
    rule = destination_of(cluster, IngressController(controller, True, tables), name).rule
    if rule is None:
        return rate
    policy = build_retry_policy(cluster, rule.options, 0)
    for backend in backends_of(rule):
        targets = resolve_upstream_targets(cluster, controller, tables, backend)
        if any(target.pod == pod and target.state != RESPONDS for target in targets):
            other_targets = [replace(each, capacity=0) for each in targets if each.pod != pod]
            retry_rates = solve_flow(rate, other_targets, replace(policy, tries=policy.tries - 1))
            return sum(retry_rates.failed.values())
    return 0


def _fail(cluster: NetworkCluster, sender: Route | Client, rate: MilliRate) -> int:
    """Reclassify in-flight requests, which were counted as served on arrival, as failed. Return how many."""
    cluster.traffic.update_totals(cluster)
    lost = min(rate * sender.rates.latency_ms, sender.ok + sender.slow)
    if lost:
        served = max(sender.rates.ok + sender.rates.slow, 1)
        slow = max(min(lost * sender.rates.slow // served, sender.slow), lost - sender.ok)
        sender.ok -= lost - slow
        sender.slow -= slow
        sender.failed[RESET] = sender.failed.get(RESET, 0) + lost
    return lost
