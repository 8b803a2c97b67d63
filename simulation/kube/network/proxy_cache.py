"""Proxy cache: the Services and endpoints that a machine's proxies last saw.

While the machine's watch is connected, the data comes from its view. When the watch breaks, the data is
frozen: kube-proxy's rules, nginx's upstreams and CoreDNS's records all stay as they were.
"""

from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.ingress.tables import (
    IngressTables,
    build_ingress_tables,
    source_versions,
)
from simulation.kube.network.services import ServiceMap, build_service_map
from simulation.kube.network.stale_endpoints import ProxyView
from simulation.kube.network.state import SharedProxyCache
from simulation.kube.store.view import View


def get_ingress_tables(cluster: NetworkCluster, machine: str) -> IngressTables:
    """Return the routing tables that an ingress controller on a machine has now."""
    frozen = cluster.traffic.state.frozen.get(machine)
    if frozen is not None:
        return frozen.tables
    view, known = _view(cluster, machine), cluster.traffic.tables
    if machine in known:
        sources, tables = known[machine]
        if sources is not None and sources == source_versions(view, tables):
            return tables
    common = _common(cluster, view)
    tables = common.tables = common.tables or build_ingress_tables(view)
    known[machine] = source_versions(view, tables), tables
    return tables


def get_service_map(cluster: NetworkCluster, machine: str) -> ServiceMap:
    """Return the Services that kube-proxy and CoreDNS on a machine know now."""
    frozen = cluster.traffic.state.frozen.get(machine)
    if frozen is not None:
        return frozen.services
    view = _view(cluster, machine)
    common = _common(cluster, view)
    if common.services is not None:
        return common.services
    services = build_service_map(view, machine, common.fronts)
    if len(services.fronts) == len(common.fronts):
        common.services = services
    return services


def _common(cluster: NetworkCluster, view: View) -> SharedProxyCache:
    """Return the data already derived from this view for other machines. Hundreds can lose their watch together."""
    versions = view.version, cluster.store.version
    if cluster.traffic.common.versions != versions:
        cluster.traffic.common = SharedProxyCache(versions)
    return cluster.traffic.common


def _view(cluster: NetworkCluster, machine: str) -> View:
    is_known = machine in cluster.watches.state.watches
    view = cluster.watches.view(cluster, machine) if is_known else View(cluster.store)
    stale = cluster.traffic.state.stale
    return ProxyView(cluster.store, view.version, stale) if stale else view
