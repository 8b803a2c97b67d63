"""A scenario's `placement` chooses the nodes of a new lab's pods."""

import yaml

from simulation.kube.objects.pod import Pod
from simulation.scenarios.catalogue import content_of
from tests.support.engine.terminals import lab

STATEFUL_SET = """
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: order-db}
spec:
  replicas: 2
  serviceName: order-db
  selector: {matchLabels: {app: order-db}}
  template:
    metadata: {labels: {app: order-db}}
    spec: {containers: [{name: redis, image: redis}]}
"""


def test_a_stateful_set_is_placed_by_its_full_name() -> None:
    manifests = yaml.safe_load(content_of("default"))["manifests"] + STATEFUL_SET
    placed = lab(manifests=manifests, placement={"default/order-db": ["worker-2", "worker-2"]})

    pods = [each for each in placed.world.store.list(Pod) if "order-db" in each.metadata.name]

    assert [each.spec.node_name for each in pods] == ["worker-2", "worker-2"]
