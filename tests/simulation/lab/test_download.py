"""Download as YAML."""

import pytest
import yaml

from simulation.kernel.reasons import Refused
from simulation.lab import queries
from tests.support.engine.journals import opened
from tests.support.engine.workload_buttons import BLOG, apply, run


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
