"""Piles: running totals of failed user requests, by the place where they failed.

The solver only knows where requests are failing now. A pile adds that up, and includes the requests that a pod
dropped when it stopped. Nothing in the cluster reads the piles.
"""

from msgspec import UNSET

from simulation.kernel.units import SECOND, Duration
from simulation.kube.limits import PILES_MAX
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import MilliRate
from simulation.kube.network.obstacles import POD, RETRIED, SERVICE
from simulation.kube.network.state import Pile
from simulation.kube.objects.pod import Pod

PILE_LIFETIME: Duration = 30 * SECOND
"""How long a pile lasts after its last failure. A later failure at the same place starts a new pile."""


def update_rates(cluster: NetworkCluster) -> None:
    """Let each pile grow at the rate of the obstacles at its place."""
    _remove_expired(cluster)
    state = cluster.traffic.state
    rates: dict[str, MilliRate] = {}
    for _, route in sorted(state.routes.items()):
        for obstacle in route.obstacles or ():
            if obstacle.cause == RETRIED or not obstacle.rate:
                continue
            pods = obstacle.pods if obstacle.at == POD else ("",)
            share, remainder = divmod(obstacle.rate, len(pods))
            for index, pod in enumerate(pods):
                key = _open_pile(cluster, obstacle.at, obstacle.service, pod)
                rates[key] = rates.get(key, 0) + share + (index < remainder)
    for key, pile in (state.piles or {}).items():
        if pile.rate != rates.get(key, 0):
            _settle(cluster, pile)
            pile.rate = rates.get(key, 0)


def add_dropped(cluster: NetworkCluster, service: str, pod: str, amount: int) -> None:
    """Add the requests that a pod was handling when it stopped, in millionths."""
    if amount:
        _remove_expired(cluster)
        key = _open_pile(cluster, POD, service, pod)
        pile = (cluster.traffic.state.piles or {})[key]
        _settle(cluster, pile)
        pile.failed += amount


def _settle(cluster: NetworkCluster, pile: Pile) -> None:
    pile.failed += pile.rate * (cluster.now - pile.since)
    pile.since = cluster.now


def _remove_expired(cluster: NetworkCluster) -> None:
    state = cluster.traffic.state
    if state.piles:
        oldest = cluster.now - PILE_LIFETIME
        kept = {key: each for key, each in state.piles.items() if each.rate or each.since > oldest}
        state.piles = kept or UNSET


def _open_pile(cluster: NetworkCluster, at: str, service: str, pod: str) -> str:
    """Return the key of a place's pile, which is created if there is none."""
    state = cluster.traffic.state
    piles = state.piles = state.piles or {}
    key = " ".join(filter(None, (at, service, pod)))
    if key in piles:
        return key
    if at == POD and (not pod or len(piles) >= PILES_MAX):
        return _open_pile(cluster, SERVICE, service, "")
    piles[key] = pile = Pile(at, cluster.now, service, pod)
    if isinstance(found := cluster.store.get(Pod, pod), Pod):
        pile.node, pile.created = found.spec.node_name, found.metadata.creation_timestamp or 0
    elif pod:
        pile.node = _node_of_stale_endpoint(cluster, service, pod)
    return key


def _node_of_stale_endpoint(cluster: NetworkCluster, service: str, pod: str) -> str:
    for stale in (cluster.traffic.state.stale or {}).get(service, ()):
        for endpoint in stale.slice.endpoints:
            target = endpoint.target_ref
            if target is not None and f"{target.namespace}/{target.name}" == pod:
                return endpoint.node_name or ""
    return ""
