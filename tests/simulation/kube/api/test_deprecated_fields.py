"""Deprecated spellings that the API server still honors."""

from tests.support.engine.terminals import a_lab, typed

ACCOUNTS = """
apiVersion: v1
kind: Pod
metadata: {name: alias}
spec: {serviceAccount: robot, containers: [{name: main, image: nginx}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: alias}
spec:
  template:
    spec: {serviceAccount: robot, restartPolicy: Never, containers: [{name: main, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: both}
spec: {serviceAccount: other, serviceAccountName: robot, containers: [{name: main, image: nginx}]}
"""
STORAGE = """
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk, annotations: {volume.beta.kubernetes.io/storage-class: slow}}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes, annotations: {volume.beta.kubernetes.io/storage-class: slow}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


def test_service_account_is_an_alias_for_service_account_name():
    lab = a_lab()
    typed(lab, "kubectl create serviceaccount robot")

    found = typed(
        lab,
        "kubectl create -f old.yaml -o jsonpath='{..serviceAccountName} {..serviceAccount} '",
        {"old.yaml": ACCOUNTS},
    )

    assert found.stdout.split() == ["robot"] * 6


def test_the_beta_annotation_names_a_storage_class():
    lab = a_lab()
    typed(lab, "kubectl create -f old.yaml", {"old.yaml": STORAGE})
    lab.advance(lab.now + 20_000)

    row = typed(lab, "kubectl get pvc notes --no-headers").stdout.split()

    assert row[:6] == ["notes", "Bound", "disk", "1Gi", "RWO", "slow"]
    assert " slow " in typed(lab, "kubectl get pv disk").stdout
    assert "StorageClass:  slow" in typed(lab, "kubectl describe pvc notes").stdout
