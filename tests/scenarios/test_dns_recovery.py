"""Apps recover from the time in which a dead CoreDNS pod is still an endpoint."""

from simulation.scenarios.player import genesis_of
from simulation.scenarios.script import parse_script
from tests.support.engine.scripts import Console, open_lab


def test_pods_become_ready_again_after_intermittent_dns_failures() -> None:
    console = Console(open_lab(genesis_of(parse_script("# scenario: shop-v2"))))

    console("wait 15s", "power-off worker-4", "wait 7m")

    assert "3/3" in console("kubectl get deploy web")
