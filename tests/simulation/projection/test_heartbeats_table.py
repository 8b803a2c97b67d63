"""The table behind the `heartbeats` figure."""

from simulation.kernel.units import SECOND
from simulation.projection.subjects import heartbeats
from tests.support.engine.blog import run
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import a_lab

IMPATIENT = """
apiVersion: v1
kind: Pod
metadata: {name: impatient}
spec:
  nodeName: worker-3
  tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}]
  containers: [{name: nginx, image: nginx}]
"""


def test_each_pod_on_a_dead_node_has_its_own_timer():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", IMPATIENT)
    play(lab, [{"do": "power-off", "node": "worker-3"}, 80])
    rows = heartbeats.read(lab.world)
    short, usual = rows["default/impatient"], rows["default/report"]
    assert (short["toleration_s"], usual["toleration_s"]) == (60, 300)
    assert usual["evicts_at"] - short["evicts_at"] == 240 * SECOND
