"""The world outside: whether a pod gets there, as people try it."""

from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

ONLY_INSIDE = """\
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: inside}
spec:
  podSelector: {matchLabels: {app: web}}
  policyTypes: [Egress]
  egress: [{to: [{namespaceSelector: {}}]}]
"""


def asked(lab: Lab, line: str) -> int | None:
    """Return the status of a command in a pod."""
    return typed(lab, f"kubectl exec deploy/web -- {line}").status


def test_a_pod_reaches_a_well_known_site_until_a_policy_forbids_it() -> None:
    lab = a_lab()
    lines = ("curl -m 2 https://www.google.com", "ping -c 1 8.8.8.8", "nc -zv -w 2 example.com 80")

    assert [asked(lab, line) for line in lines] == [0, 0, 0]
    assert asked(lab, "curl no-such-site.com") == 6

    assert typed(lab, "kubectl apply -f inside.yaml", {"inside.yaml": ONLY_INSIDE}).status == 0
    assert 0 not in [asked(lab, line) for line in lines]
    assert asked(lab, "curl -m 2 cart") == 0
