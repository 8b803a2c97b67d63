"""Download as YAML."""

import pytest
import yaml

from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab import commands, queries
from tests.support.engine.journals import opened

BLOG = """
{apiVersion: v1, kind: Namespace, metadata: {name: blog}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: front, namespace: blog}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: blog}, stringData: {password: hunter2}}
---
apiVersion: v1
kind: Secret
metadata: {name: pull, namespace: blog}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths": {"hunter2": {}}}'}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: blog}, data: {THEME: dark}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: unused, namespace: blog}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: blog}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front, namespace: blog}
spec:
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      serviceAccountName: front
      imagePullSecrets: [{name: pull}]
      containers:
      - name: app
        image: nginx:1.27
        envFrom: [{configMapRef: {name: settings}}]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
        volumeMounts: [{name: uploads, mountPath: /uploads}]
      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
---
apiVersion: v1
kind: Service
metadata: {name: front, namespace: blog}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: front}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: front, namespace: blog}
spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: front, namespace: blog}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: front}, maxReplicas: 3}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: blog}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: blog}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: redis, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: blog}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: "nginx:1.27"}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: blog}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "busybox:1.36"}]}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup, namespace: blog}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: backup, image: "busybox:1.36"}]}}}
"""


def run(lab, command, seconds=30):
    """Run a button's command or a kubectl line, and check that it worked."""
    if isinstance(command, str):
        command = {"do": "kubectl", "argv": command.split()}
    session = f"at {lab.now}"
    lab.submit(commands.parse(command), session, "somebody")
    lab.advance(lab.now + seconds * SECOND)
    result = queries.answer(lab, {"ask": "session", "session": session})
    assert (result["done"], result["exit_code"]) == (True, 0), result["lines"]


def apply(lab, text):
    run(lab, {"do": "apply", "files": {"app.yaml": text}})
    return lab


def download(lab, **target):
    return queries.answer(lab, {"ask": "download", **target})["yaml"]


def names(text):
    return [f"{each['kind']}/{each['metadata']['name']}" for each in yaml.safe_load_all(text)]


def ready_apps(lab):
    pods = lab.world.store.list("Pod")
    return sorted((each.metadata.labels.get("app", ""), each.status.phase) for each in pods)


@pytest.fixture(scope="module")
def blog():
    return apply(opened(1), BLOG)


def test_a_workload_comes_with_what_belongs_to_it_in_an_order_that_applies(blog):
    assert names(download(blog, kind="Deployment", key="blog/front")) == [
        "Namespace/blog",
        "ServiceAccount/front",
        "Secret/db",
        "Secret/pull",
        "ConfigMap/settings",
        "PersistentVolumeClaim/uploads",
        "Service/front",
        "Deployment/front",
        "HorizontalPodAutoscaler/front",
        "Ingress/front",
    ]


def test_the_whole_lab_leaves_out_what_the_cluster_creates():
    assert names(download(opened(1))) == [
        *("Service/cart", "Service/pay", "Service/web"),
        *("Deployment/cart", "Deployment/pay", "Deployment/web", "Pod/report", "Ingress/shop"),
    ]


@pytest.mark.parametrize(
    "generated",
    [
        *("status:", "uid", "resourceVersion", "creationTimestamp", "ownerReferences"),
        *("finalizers", "annotations", "10.96.", "healthCheckNodePort", "volumeName", "pvc-"),
        *("data-db-0", "nodeName", "kube-api-access", "tolerations", "priority", "job-name"),
        *("hunter2", "aHVudGVyMg"),
    ],
)
def test_generated_fields_and_secret_values_are_left_out(blog, generated):
    assert generated not in download(blog)


def test_comments_say_what_to_change(blog):
    text = download(blog)

    assert "# The image 'shop.local/web:1.4' exists only in ClusterLab." in text
    assert "nginx:1.27' exists only" not in text
    assert "# This Secret's values are left out." in text
    assert 'password: ""' in text
    assert "clusterIP: None" in text


@pytest.mark.slow
def test_a_download_gives_the_same_apps_in_another_lab(blog):
    other = opened(2)
    run(other, "kubectl delete deployment,service,pod -l app", seconds=60)
    run(other, "kubectl delete ingress shop")

    apply(other, download(blog))

    assert download(other) == download(blog)
    assert ready_apps(other) == ready_apps(blog)


def test_a_controllers_pod_becomes_a_bare_pod_with_its_own_labels(blog):
    documents = list(yaml.safe_load_all(download(blog, kind="Pod", key="blog/db-0")))

    assert documents[-1]["metadata"] == {
        "name": "db-0",
        "namespace": "blog",
        "labels": {"app": "db"},
    }
    assert "data-db-0" in [each["metadata"]["name"] for each in documents]


def test_downloading_changes_nothing():
    lab = apply(opened(1), BLOG)
    before = lab.freeze()

    download(lab)

    assert lab.freeze() == before


def test_a_missing_object_is_refused(blog):
    with pytest.raises(Refused):
        download(blog, kind="Deployment", key="blog/gone")


def test_a_download_that_could_not_be_applied_again_is_refused():
    lab = opened(1)
    for name in "ab":
        data = "x" * 300_000
        manifest = (
            f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {name}}}, data: {{x: {data}}}}}"
        )
        argv = ["kubectl", "create", "-f", "map.yaml"]
        run(lab, {"do": "kubectl", "argv": argv, "files": {"map.yaml": manifest}}, seconds=1)

    with pytest.raises(Refused) as refused:
        download(lab)

    assert refused.value.reason.key == "download-too-large"
    assert names(download(lab, kind="ConfigMap", key="default/a")) == ["ConfigMap/a"]
