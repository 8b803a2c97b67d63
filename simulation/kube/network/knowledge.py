"""Proxy cache: the Services and endpoints that a machine's proxies last saw.

While the machine's watch is connected, the data comes from its view. When the watch breaks, the data is
frozen: kube-proxy's rules, nginx's upstreams and CoreDNS's records all stay as they were.
"""

from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.services import Services, services_of
from simulation.kube.network.state import Common
from simulation.kube.network.tables import Tables, sources_of, tables_of
from simulation.kube.store.view import View


def tables_known(cluster: NetworkCluster, machine: str) -> Tables:
    """Return the routing tables that an ingress controller on a machine has now."""
    frozen = cluster.traffic.state.frozen.get(machine)
    if frozen is not None:
        return frozen.tables
    view, known = _view(cluster, machine), cluster.traffic.tables
    if machine in known:
        sources, tables = known[machine]
        if sources is not None and sources == sources_of(view, tables):
            return tables
    common = _common(cluster, view)
    tables = common.tables = common.tables or tables_of(view)
    known[machine] = sources_of(view, tables), tables
    return tables


def services_known(cluster: NetworkCluster, machine: str) -> Services:
    """Return the Services that kube-proxy and CoreDNS on a machine know now."""
    frozen = cluster.traffic.state.frozen.get(machine)
    if frozen is not None:
        return frozen.services
    view = _view(cluster, machine)
    return services_of(view, machine, _common(cluster, view).fronts)


def _common(cluster: NetworkCluster, view: View) -> Common:
    """Return the data already derived from this view for other machines. Hundreds can lose their watch together."""
    versions = view.version, cluster.store.version
    if cluster.traffic.common.versions != versions:
        cluster.traffic.common = Common(versions)
    return cluster.traffic.common


def _view(cluster: NetworkCluster, machine: str) -> View:
    is_known = machine in cluster.watches.state.watches
    return cluster.watches.view(cluster, machine) if is_known else View(cluster.store)
