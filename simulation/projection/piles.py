"""The `pile` table: how many user requests have recently failed at each place."""

from simulation.kube.network.envoy.controller import NAMESPACE_PREFIX
from simulation.kube.network.obstacles import INGRESS
from simulation.kube.network.traffic.piles import PILE_LIFETIME
from simulation.kube.world import World
from simulation.projection.deltas import Rows


def pile_rows(world: World) -> Rows:
    """Return the piles. The page extrapolates from `failed` at `since`, and hides a pile from `until`."""
    return {
        key: {
            # The diagram shows a Gateway's proxies as an entry point, not as a Service.
            "at": INGRESS if pile.service.startswith(NAMESPACE_PREFIX) else pile.at,
            "service": pile.service,
            "pod": pile.pod,
            "node": pile.node,
            "created": pile.created,
            "failed": pile.failed // 1000,
            "rate": pile.rate,
            "since": pile.since,
            "until": None if pile.rate else pile.since + PILE_LIFETIME,
        }
        for key, pile in sorted((world.traffic.state.piles or {}).items())
    }
