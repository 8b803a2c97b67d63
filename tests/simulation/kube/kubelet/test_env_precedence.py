"""Which value a variable gets when a container defines it twice."""

from simulation.kernel.units import SECOND
from tests.support.engine.terminals import a_lab, typed

POD = """
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
    - name: app
      image: nginx
      envFrom: [{configMapRef: {name: settings}}]
      env:
        - {name: A, value: own}
        - {name: B, value: $(B)-longer}
        - {name: C, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
"""


def test_env_overrides_env_from():
    lab = a_lab()
    keys = " ".join(f"--from-literal={name}=shared" for name in "ABCD")
    typed(lab, f"kubectl create configmap settings {keys}")
    typed(lab, "kubectl apply -f pod.yaml", {"pod.yaml": POD})
    lab.advance(lab.now + 30 * SECOND)

    values = typed(lab, "kubectl exec reader -- printenv A B C D").stdout.split()
    assert values == ["own", "shared-longer", "reader", "shared"]
