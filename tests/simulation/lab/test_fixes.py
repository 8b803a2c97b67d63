"""What the editor needs to fix a problem: the field at fault, a replacement manifest and a policy rule."""

import textwrap

import pytest

from simulation.kernel.reasons import Refused
from simulation.lab import queries
from simulation.lab.problem_reasons import PROBLEMS
from simulation.projection.problems.fields import FIELDS
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import a_lab, typed

CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: demo}
spec: {storageClassName: nfs-csi, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
DENY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {matchLabels: {app: pay}}}
"""


def test_each_field_belongs_to_a_reason():
    for key in FIELDS:
        assert any(f"{each}-".startswith(f"problem-{key}-") for each in PROBLEMS), key


@pytest.mark.parametrize(
    ("kind", "create", "old", "new", "shown"),
    [
        ("PersistentVolumeClaim", CLAIM, "- ReadWriteOnce", "- ReadWriteMany", "RWX"),
        ("Job", "kubectl create job demo --image=busybox -- sleep 99", '"99"', '"1"', "Complete"),
        ("Pod", "kubectl run demo --image=busybox -- sleep 99", '"99"', '"98"', "Running"),
    ],
)
def test_a_replacement_is_not_tied_to_the_old_object(kind, create, old, new, shown):
    lab = a_lab()
    play(lab, [create, 10])
    text = queries.answer(lab, {"ask": "yaml", "kind": kind, "key": "default/demo"})["yaml"]
    digest = lab.digest()

    answer = queries.answer(lab, {"ask": "replacement", "text": text.replace(old, new)})

    assert lab.digest() == digest
    assert answer["error"] == ""
    replaced = typed(lab, "kubectl replace --force -f demo.yaml", {"demo.yaml": answer["yaml"]})
    assert replaced.status == 0, replaced.text
    play(lab, [15])
    assert shown in typed(lab, f"kubectl get {kind.lower()} demo").text


def test_an_invalid_replacement_is_reported_before_anything_is_deleted():
    lab = a_lab()
    text = queries.answer(lab, {"ask": "yaml", "kind": "Deployment", "key": "default/web"})["yaml"]
    text = text.replace("matchLabels:\n      app: web", "matchLabels:\n      app: x")

    answer = queries.answer(lab, {"ask": "replacement", "text": text})

    assert "does not match template" in answer["error"]


@pytest.mark.parametrize("text", ["", "a: [", "- 1", "kind: Nothing", "kind: [1]"])
def test_text_that_is_not_an_object_is_refused(text):
    with pytest.raises(Refused):
        queries.answer(a_lab(), {"ask": "replacement", "text": text})


@pytest.mark.parametrize(
    ("url", "sender"), [("http://shop.local/pay", ""), ("http://pay", "default/report")]
)
def test_the_suggested_rule_lets_the_request_through(url, sender):
    lab, question = a_lab(), {"ask": "request", "url": url, "from": sender}
    play(lab, [DENY, 1])
    [rule] = [hop["rule"] for hop in queries.answer(lab, question)["hops"] if hop.get("rule")]

    allowing = DENY.replace("deny", "allow").replace("spec: {", "spec:\n  ").replace("}}}", "}}")
    play(lab, [f"{allowing}  ingress:\n{textwrap.indent(rule['yaml'], '  ')}", 1])

    assert "pod-template-hash" not in rule["yaml"]
    assert queries.answer(lab, question)["result"]["code"] == 200
