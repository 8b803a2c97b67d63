"""The command line supplies what manifests expect from their own cluster, and says so."""

import pytest

from simulation.chaos import limits
from simulation.chaos.manifests.cluster_size import size_cluster
from tests.support.engine import weak_apps as apps
from tests.support.engine.weak_apps import causes

pytestmark = pytest.mark.slow


def with_claim(**spec):
    claim = apps.manifest("v1", "PersistentVolumeClaim", apps.CLAIM["spec"] | spec)
    pod = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "app"}}]}
    return [apps.deployment(2, pod=pod), claim]


def with_secret(name):
    source = {"secretKeyRef": {"name": name, "key": "token"}}
    return apps.deployment(container={"env": [{"name": "TOKEN", "valueFrom": source}]})


def secret(name, **data):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}


NEEDS = {
    "efs": with_claim(storageClassName="efs", accessModes=["ReadWriteMany"]),
    "default-shared": with_claim(accessModes=["ReadWriteMany"]),
    "pool=spot": [apps.deployment(pod={"nodeSelector": {"pool": "spot"}})],
    "nvidia.com/gpu": [apps.deployment(container={"resources": {"limits": {"nvidia.com/gpu": 1}}})],
    "urgent": [apps.deployment(pod={"priorityClassName": "urgent"})],
    "api-token": [with_secret("api-token")],
    "filled-later": [with_secret("filled-later"), secret("filled-later")],
    "workers with": [apps.deployment(container={"resources": {"limits": {"memory": "12Gi"}}})],
    "12 workers": [apps.deployment(9, pod=apps.ONE_PER_NODE)],
    "storefront:dev": [
        apps.deployment(image="storefront:dev", container={"imagePullPolicy": "Never"})
    ],
    "nginx:1.27-unusual": [
        apps.deployment(image="nginx:1.27-unusual", container={"readinessProbe": None})
    ],
}


@pytest.mark.parametrize("name", NEEDS)
def test_what_a_real_cluster_has_is_assumed_and_listed(run, name):
    table = run(NEEDS[name], "rollout")
    assert table["status"] == "survived", table["apps"]
    assert any(name in each for each in table["assumptions"])


@pytest.mark.parametrize(
    "objects",
    [
        [with_secret("api-tokn"), secret("api-token", token="x")],
        [with_secret("api-token"), secret("api-token", other="x")],
        [apps.deployment(image="ngnix:1.27")],
    ],
)
def test_a_typo_is_not_assumed_away(run, objects):
    assert run(objects, "rollout")["status"] == "broken"


def test_an_app_that_rejects_a_made_up_secret_is_not_tested(run):
    workload = with_secret("api-token")
    [container] = workload["spec"]["template"]["spec"]["containers"]
    container |= {
        "image": "busybox:1.36",
        "command": ["sh", "-c", '[ "$TOKEN" = real ] && sleep 1d'],
    }
    table = run([workload], "rollout")
    assert (table["status"], table["apps"], len(table["not_tested"])) == ("not-tested", [], 1)


def test_pods_that_are_pinned_to_one_real_node_stay_on_one_node(run):
    pinned = apps.deployment(pod={"nodeSelector": {"kubernetes.io/hostname": "nuc-7"}})
    assert causes(run([pinned], "node")) == {"one-node"}


def test_an_app_that_takes_long_to_start_is_waited_for(run):
    probe = {"readinessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 400}}
    assert run([apps.deployment(container=probe)], "rollout")["status"] == "survived"


def test_the_cluster_only_grows_up_to_its_limits():
    fields = size_cluster([apps.deployment(10**9, pod=apps.ONE_PER_NODE)], [])
    assert len(fields["workers"]) == limits.CHAOS_WORKERS_MAX
    assert limits.CHAOS_PODS_MAX < fields["quota"]["default"] < 2 * limits.CHAOS_PODS_MAX


def test_a_database_does_not_fail_on_the_file_system_of_an_assumed_disk(run):
    workload, claim = with_claim(storageClassName="fast")
    container = {
        "name": "db",
        "image": "postgres:17",
        "env": [{"name": "POSTGRES_PASSWORD", "value": "x"}],
        "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}],
    }
    workload["spec"]["replicas"] = 1
    workload["spec"]["template"]["spec"]["containers"] = [container]
    assert run([workload, claim], "traffic")["apps"][0]["broken"] is None


@pytest.mark.parametrize(
    ("image", "script"),
    [
        ("python:3.12", "exec nice -n 5 celery worker"),
        ("ghcr.io/example/own:1", "/app/server; echo stopped"),
        ("ghcr.io/example/own:1", "/app/server & wait"),
    ],
)
def test_a_server_that_is_not_a_scripts_last_program_keeps_running(run, image, script):
    workload = apps.deployment(2, image, {"command": ["sh", "-c", script]})
    assert run([workload], "rollout")["status"] == "survived"


def test_made_up_traffic_does_not_overload_an_unknown_image(run):
    small = {"resources": {"limits": {"cpu": "20m"}}}
    objects = apps.site(replicas=2, image="ghcr.io/example/own:1", container=small)
    assert run(objects, "traffic")["status"] == "survived"


def test_two_versions_behind_one_service_cover_for_each_other(run):
    canary = apps.deployment(1, pod=apps.ONE_PER_NODE) | {"metadata": {"name": "canary"}}
    assert run([apps.deployment(1), canary, apps.service()], "node")["status"] == "survived"


@pytest.mark.parametrize(
    "claim",
    [{"storageClassName": "fsat"}, {"storageClassName": "fast", "accessModes": ["ReadWriteMany"]}],
)
def test_a_claim_that_the_given_class_cannot_serve_is_broken(run, claim):
    given = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": "fast"},
    }
    objects = [*with_claim(**claim), given | {"provisioner": "ebs.csi.aws.com"}]
    assert run(objects, "rollout")["status"] == "broken"
