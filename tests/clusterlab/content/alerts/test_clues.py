"""A clue is earned in whatever format it was shown, and never from a neighbor or a harmless value."""

from functools import cache

import pytest

from clusterlab.content.alerts.clues import find_clues
from clusterlab.content.alerts.proof import Trial
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.alerts.subjects import Printout
from clusterlab.on_call.limits import SENT_OUTPUT_CHARACTERS_MAX
from simulation.lab import queries

pytestmark = pytest.mark.slow
PORT, ZERO = "cant-pay/wrong-port", "cant-pay/too-much-access"
ORDERS, DISK = "missing-orders/wrong-database", "unhealthy-node/full-disk"
COUNT = "psql -U shop -c 'SELECT count(*) FROM orders'"
VALUES = (("port", "9000"), ("node", "worker-3"))


@cache
def open_trial(name: str) -> Trial:
    return Trial(load_case(*name.split("/"), 1, VALUES))


def quote(trial: Trial, printout: Printout) -> dict[str, str]:
    found = find_clues(trial.case, trial.opened, printout)
    return {name: " ".join(printout.output[a:b].split()) for name, (a, b) in found.items()}


@pytest.mark.parametrize("has_shown", [True, False], ids=["with shown", "without shown"])
@pytest.mark.parametrize(
    ("cause", "line", "expected"),
    [
        (PORT, "kubectl describe svc | grep Target", {"target": "TargetPort: 9000/TCP"}),
        (PORT, "kubectl get svc -o yaml | grep -i port", {"target": "targetPort: 9000"}),
        (PORT, "kubectl get svc pay -o jsonpath={..targetPort}", {"target": "9000"}),
        (PORT, "kubectl get svc pay -o json | jq .spec.ports", {"target": 'targetPort": 9000'}),
        (
            PORT,
            "kubectl get svc -o custom-columns=:.metadata.name,:..targetPort",
            {"target": "9000"},
        ),
        (PORT, "kubectl logs deploy/pay", {"listening": "listening on :8080"}),
        (PORT, "kubectl get pods -l app=pay -o yaml", {"listening": "containerPort: 8080"}),
        (PORT, "kubectl logs deploy/cart", {}),
        (PORT, "kubectl describe pods -l app=web", {}),
        (PORT, "kubectl get deploy web -o json | grep Port", {}),
        (PORT, "kubectl get svc pay -o yaml | grep selector", {}),
        (ZERO, "kubectl get deployments", {"replicas": "pay 0/0"}),
        (ZERO, "kubectl get events", {}),
        (ZERO, "kubectl get replicasets -l app=cart -o yaml", {}),
        (ORDERS, f"kubectl exec db-1 -- {COUNT}", {"orders": "count ------- 2"}),
        (ORDERS, f"kubectl exec db-0 -- {COUNT}", {}),
        (DISK, "ssh worker-3 du -sh /var/log", {"logs": "37G /var/log"}),
        (DISK, "ssh worker-2 df -h", {}),
        ("no-effect/no-scheduler", "kubectl get pods -n kube-system | grep controller", {}),
    ],
)
def test_a_line_earns_what_it_showed(
    cause: str, line: str, expected: dict[str, str], has_shown: bool
) -> None:
    trial = open_trial(cause)
    response = queries.answer(trial.opened.thaw(), {"ask": "line", "line": line})
    [output], _ = trial.run([line])

    assert output
    assert quote(trial, Printout(line, output, response.get("shown", []) * has_shown)) == expected


def test_a_repaired_field_is_no_clue() -> None:
    trial, look = open_trial(PORT), "kubectl get svc pay -o yaml"

    outputs, _ = trial.run([*trial.case.repair, look])

    assert quote(trial, Printout(look, outputs[-1])) == {}


@pytest.mark.parametrize("noise", ["targetPort: ", "pay ", " - ", "Name: x\n", "9"])
def test_a_clue_is_found_at_the_end_of_the_longest_output(noise: str) -> None:
    output = (
        noise * (SENT_OUTPUT_CHARACTERS_MAX // len(noise)) + "\nName: pay\nTargetPort: 9000/TCP"
    )

    assert list(quote(open_trial(PORT), Printout("", output))) == ["target"]
