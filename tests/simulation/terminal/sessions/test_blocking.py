"""A lab reports which commands a page shouldn't wait for."""

import pytest

from simulation.lab import commands, queries
from simulation.lab.genesis import Genesis
from simulation.lab.terminal_input import handle_line
from simulation.scenarios.catalogue import content_of
from tests.support.engine.terminals import CREATED_AT, a_lab, open_lab

SLEEPER = "kubectl run nap --image=busybox -- sleep 3600"


def run(lab, line: str) -> bool:
    """Run a line for 20 seconds, and return whether it was ever reported as blocked."""
    parsed, was_blocked = handle_line(lab, line), False
    for order in parsed.get("orders") or [{"do": "kubectl", "argv": parsed["argv"]}]:
        lab.submit(commands.parse(order), line, "tester")
    for step in (0, 1, 9, *[50] * 10, *[1000] * 20):
        lab.advance(lab.now + step)
        if "orders" not in parsed:
            was_blocked |= queries.answer(lab, {"ask": "session", "session": line})["blocked"]
    return was_blocked


@pytest.mark.parametrize(
    ("lines", "is_blocked"),
    [
        (["kubectl scale deployment web --replicas=3"], False),
        (["kubectl cordon worker-1 && kubectl uncordon worker-1"], False),
        (["kubectl delete deployment web"], False),
        (["kubectl delete pod -l app=pay"], False),
        (["docker run -d nginx"], False),
        (["docker run nginx"], True),
        (["kubectl get pods -w"], True),
        (["echo start; kubectl drain worker-3 --ignore-daemonsets --force"], True),
        (["sleep 10"], True),
        (["while true; do echo again; done"], True),
        ([SLEEPER, "kubectl delete pod nap"], True),
        (["power-off worker-3", "kubectl delete pod -l app=pay"], True),
        (["cut worker-3", "kubectl delete pod -l app=pay"], True),
        (["power-off cp-1", "power-off cp-2", "kubectl scale deployment web --replicas=3"], True),
    ],
    ids=str,
)
def test_only_a_command_that_may_take_long_is_blocked(lines, is_blocked):
    servers = Genesis(7, "servers", content_of("servers"), CREATED_AT)
    lab = open_lab(servers) if lines[0].startswith("docker") else a_lab()

    *_, last = (run(lab, line) for line in lines)

    assert last == is_blocked
