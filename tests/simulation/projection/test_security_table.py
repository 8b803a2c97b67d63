"""The table behind the `security` figure."""

from simulation.projection.subjects import security
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab, typed

POD = """
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  securityContext: {runAsUser: 7}
  volumes: [{name: a, emptyDir: {}}, {name: b, hostPath: {path: /}}]
  containers:
    - name: c
      image: busybox
      securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: a, mountPath: /tmp}, {name: b, mountPath: /host, readOnly: true}]
"""


def test_a_pods_row_combines_its_settings_with_its_containers():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", POD)

    assert security.read(lab.world)["Pod/default/p"] == {
        "user": 7,
        "privileged": False,
        "host_path": True,
        "escalates": True,
        "net_raw": False,
        "read_only": True,
        "writable": ["/tmp"],
    }


def test_a_deployment_has_the_violations_that_kubectl_warns_about():
    lab = a_lab()
    assert security.read(lab.world)["Deployment/default/web"]["violations"] == []
    run(lab, "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted")

    output = typed(lab, "kubectl create deployment new --image=nginx").text

    violations = security.read(lab.world)["Deployment/default/new"]["violations"]
    assert 'would violate PodSecurity "restricted:latest"' in output
    assert len(violations) == 4
    assert all(each in output for each in violations)
