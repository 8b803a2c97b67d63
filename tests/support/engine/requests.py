"""Follows a request through a lab with the inspector's queries."""

import json

from simulation.kernel.units import SECOND
from simulation.lab import queries
from tests.support.engine.terminals import typed


def run(lab, *lines):
    for line in lines:
        done = typed(lab, line)
        assert done.status == 0, done.text
    lab.advance(lab.now + SECOND)


def apply(lab, version, kind, name, spec):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}
    done = typed(lab, "kubectl apply -f it.yaml", {"it.yaml": json.dumps(manifest)})
    assert done.status == 0, done.text
    lab.advance(lab.now + SECOND)


def follow(lab, url="", sender="", attempt=0):
    answer = queries.answer(lab, {"ask": "request", "url": url, "from": sender, "attempt": attempt})
    return json.loads(json.dumps(answer))


def describe(lab, kind, key):
    return queries.answer(lab, {"ask": "object", "kind": kind, "key": key})["network"]


def failure(answer):
    [hop] = [each for each in answer["hops"] if each["state"] == "failed"]
    return hop
