"""Following the chaos test's advice word for word leads to a pass, and an accepted outage isn't survival."""

from pathlib import Path

import pytest
import yaml

from simulation.chaos.annotations import ACCEPT
from simulation.chaos.text_report import format_report
from tests.simulation.chaos.learner import follow_advice
from tests.support.cases import sample_every
from tests.support.engine import weak_apps as apps
from tests.support.engine.weak_apps import UNKNOWN, database

pytestmark = pytest.mark.slow

BUNDLED = Path(__file__).parents[3] / "simulation/scenarios/examples"
REPLICATED = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")
RECREATE = {"type": "Recreate"}
NO_PROBE = {"readinessProbe": None}
BALANCER = apps.service(type="LoadBalancer")
PASSWORDS = {"env": [{"name": f"{e}_PASSWORD", "value": "x"} for e in ("POSTGRES", "MYSQL_ROOT")]}
SHARED = {"storageClassName": "nfs-csi", "accessModes": ["ReadWriteMany"]}
DISK = {"storageClassName": "zonal-disk"}


def bundled(pattern):
    return [
        e for path in sorted(BUNDLED.glob(pattern)) for e in yaml.safe_load_all(path.read_text())
    ]


def store(image="postgres:16", path="/var/lib/postgresql/data", accepts="", claim={}, **spec):
    workload, _ = database(image=image, path=path, container=PASSWORDS, **spec)
    workload["metadata"]["annotations"] = {ACCEPT: accepts}
    return [workload, apps.CLAIM | {"spec": apps.CLAIM["spec"] | claim}]


def behind_nginx(replicas=2, **container):
    """Return a sound proxy called `front`, and an unknown image with no probe behind it."""
    text = "server { listen 8080; location / { proxy_pass http://app; } }"
    config = {"apiVersion": "v1", "kind": "ConfigMap", "data": {"default.conf": text}}
    mounts = {"volumeMounts": [{"name": "conf", "mountPath": "/etc/nginx/conf.d"}]}
    pod = {"volumes": [{"name": "conf", "configMap": {"name": "front"}}]}
    front = config, apps.deployment(2, "nginx:1.27", mounts | apps.PRE_STOP, pod), BALANCER
    backend = apps.deployment(replicas, UNKNOWN, NO_PROBE | {"resources": {}} | container)
    return [*(apps.named(each, "front") for each in front), backend, apps.service()]


def changes(table, name="app"):
    return next(each["changes"] for each in table["fixes"] if each["name"] == name)


def values(table):
    return {each["field"].rpartition(".")[2]: each["value"] for each in changes(table)}


def reach_a_pass(run, objects, *kinds, may_pass_already=False, **options):
    """Follow the advice at most twice, and return the apps that ended up accepting an outage."""
    table = run(objects, *kinds, **options)
    if table["status"] == "survived":
        assert may_pass_already
        return set()
    for _ in range(2):
        objects = follow_advice(objects, table)
        table = run(objects, *kinds, **options)
        if table["status"] == "survived":
            found = (each["metadata"] for each in objects)
            return {each["name"] for each in found if each.get("annotations", {}).get(ACCEPT)}
    pytest.fail("\n".join(format_report(table)))


EXAMPLES = {
    "shop": (bundled("shop-v2.yaml"), {"db", "web"}),
    "guestbook": (bundled("application/guestbook/*"), {"redis-leader"}),
    "mysql on a host path": (bundled("application/mysql/*"), {"mysql"}),
    "redis in a bare pod": (bundled("pods/storage/redis.yaml"), {"redis"}),
    "database on a new disk": (store(claim=DISK), {"app"}),
    "database with a budget": ([*store(), apps.budget(minAvailable=1)], {"app"}),
    "databases on one claim": (
        store(replicas=2, strategy={"rollingUpdate": {"maxSurge": 1}}),
        {"app"},
    ),
    "one etcd member": ([apps.stateful_set(1, "example/etcd:3")], set()),
    "backend, and a proxy with its own hook": (bundled("service/access/*end-*"), set()),
    "wordpress with no volume": ([apps.deployment(1, "wordpress:6", NO_PROBE)], set()),
    "uploads": ([*store(UNKNOWN, "/uploads", strategy=RECREATE), BALANCER], set()),
    "replicas on one disk": (store(UNKNOWN, "/uploads", claim=DISK, replicas=2), set()),
    "tight limits": (
        [
            apps.deployment(1, UNKNOWN, pod={"terminationGracePeriodSeconds": 0} | apps.ONE_ZONE),
            *(BALANCER, apps.autoscaler(1), apps.budget(minAvailable=1)),
        ],
        set(),
    ),
    "named node": ([apps.deployment(1, pod={"nodeName": "worker-2"})], set()),
}


@pytest.mark.parametrize("name", sample_every(6, list(EXAMPLES)))
def test_the_advice_gets_an_app_through_every_failure_in_two_rounds(run, name):
    objects, accepting = EXAMPLES[name]
    assert reach_a_pass(run, objects) == accepting


def standalone_workloads():
    """Return the bundled files with a workload, apart from those that are one part of an app above."""
    covered = [each for objects, _ in EXAMPLES.values() for each in objects]
    names = sorted(str(path.relative_to(BUNDLED)) for path in BUNDLED.rglob("*.yaml"))
    return [
        name
        for name in names
        if any(e and e["kind"] in REPLICATED and e not in covered for e in bundled(name))
    ]


@pytest.mark.parametrize("name", sample_every(10, standalone_workloads()))
def test_the_advice_gets_a_bundled_workload_to_a_pass(run, name):
    # The guestbook's ReplicaSet is broken without its database.
    needed = bundled("application/guestbook/redis*") if name == "controllers/frontend.yaml" else []
    reach_a_pass(run, [*filter(None, bundled(name)), *needed], may_pass_already=True)


@pytest.mark.parametrize("name", apps.WEAKNESSES)
def test_the_advice_removes_each_weakness_in_two_rounds(run, name):
    kind, weak, _, load = apps.WEAKNESSES[name]
    assert bool(reach_a_pass(run, weak, kind, load=load)) == (name == "data-lost")


@pytest.mark.parametrize(
    ("old", "new"),
    [("drain, Node zone", "node,zone,drain,rollout"), ("1ms,data-loss", "rollout,1ms,data-loss")],
)
def test_recreate_comes_with_its_outage_and_what_was_already_accepted(run, old, new):
    assert values(run(store(accepts=old), "rollout")) == {"type": "Recreate", ACCEPT: new}


def test_accepted_outages_are_counted_separately(run):
    table = run(store(accepts="all", strategy=RECREATE), "rollout", "control-plane")
    assert table["counts"] == {
        "survived": 2,
        "accepted": 1,
        "cluster_outages": 0,
        "failed": 0,
        "not_tested": 0,
    }
    assert [row["accepted"] for row in table["failures"]] == [True, False, False]
    assert {each["status"] for each in (table, *table["failures"])} == {"survived"}
    *_, last = format_report(table)
    assert last == "Your apps survived 2 of 3 failures. You accepted outages in the other 1."


def test_a_row_in_which_another_app_fails_is_not_accepted(run):
    table = run([*store(accepts="all"), apps.named(apps.deployment(1), "other")], "drain")
    assert table["counts"] == {
        "survived": 0,
        "accepted": 0,
        "cluster_outages": 0,
        "failed": 1,
        "not_tested": 0,
    }


def test_the_advised_claim_lets_a_database_recover_on_another_node(run):
    objects = [apps.deployment(1, "postgres:16", NO_PROBE | PASSWORDS)]
    table = run(follow_advice(objects, run(objects, "zone")), "zone")
    [cell] = (e for row in table["failures"] for e in row["cells"].values() if e["accepted"])
    assert cell["recovery_ms"] and not cell["data_lost"]


def test_mysql_on_a_new_disk_is_told_to_use_a_sub_path(run):
    [app] = run(store("mysql:5.7", "/var/lib/mysql", claim=DISK), "rollout")["apps"]
    assert "Add `subPath: data`" in app["broken"]


def test_a_backend_gets_its_own_advice_and_warnings_in_one_round(run):
    table = run(behind_nginx(), "rollout")
    assert values(table) == {"readinessProbe": "tcpSocket: {port: 8080}", "seconds": "10"}
    assert any("no readiness probe" in each and "`app`" in each for each in table["warnings"])


def test_each_cause_keeps_its_own_sentence(run):
    objects = behind_nginx(1, resources={"limits": {"cpu": "130m"}})
    table = run(objects, "zone", "drain", "traffic", load="20/s http://203.0.113.100/")
    found = {each["cause"]["key"]: each["failures"] for each in changes(table, "front")}
    assert (found["no-autoscaler"], found["drain-only-pod"]) == (["traffic"], ["drain"])
    assert [each["key"] for each in changes(table)[0]["causes"]] == ["only-pod", "drain-only-pod"]
    assert "maxReplicas" in values(table)


def test_recreate_is_blamed_before_a_slow_start(run):
    table = run(apps.site(image=apps.SLOW_START, container=NO_PROBE, strategy=RECREATE), "rollout")
    assert apps.causes(table) == {"recreate"}
    assert {"type", "readinessProbe"} <= values(table).keys()


@pytest.mark.parametrize(
    ("objects", "is_tripled"),
    [
        (behind_nginx(1), True),
        (behind_nginx(2, resources={"limits": {"cpu": "30m"}}), True),
        (behind_nginx(1, resources={"limits": {"cpu": "10m"}}), False),
        (apps.site(**apps.SMALL), True),
        (apps.site(annotations={"nginx.ingress.kubernetes.io/limit-rps": "6"}), False),
    ],
)
def test_guessed_traffic_overloads_nothing(run, objects, is_tripled):
    table = run(objects, "traffic", "control-plane")
    assert table["status"] == "survived" and table["apps"][0]["routes"]
    assert (table["failures"][0]["id"] == "traffic") == is_tripled
    assert any("didn’t triple" in each for each in table["notes"]) != is_tripled


def test_guessed_traffic_does_not_use_up_what_real_traffic_needs(run):
    objects = [*apps.site(**apps.SMALL), apps.service(type="LoadBalancer")]
    assert run(objects, "traffic", load="3/s http://app.test/")["status"] == "survived"


@pytest.mark.parametrize(
    "objects",
    [
        store("nginx:1.27", "/srv", claim=SHARED),
        store(UNKNOWN, "/uploads", claim=SHARED),
        store("wordpress:6", "/var/www/html", claim=SHARED),
        [apps.deployment(1, "redis:7", NO_PROBE | {"args": ["--save", ""]})],
    ],
)
def test_shared_files_and_caches_only_need_a_second_replica(run, objects):
    assert values(run(objects, "zone")) == {"replicas": "2"}


def test_an_outage_of_the_cluster_is_not_counted_as_survival(run):
    # In "empty", one zone holds etcd's quorum, so nothing removes its dead pods from the Service.
    balancer = apps.service(type="LoadBalancer") | {"metadata": {"name": "direct"}}
    objects = apps.site(balancer, image=UNKNOWN, container=apps.PRE_STOP)
    table = run(objects, "zone", scenario="empty")
    assert table["counts"]["cluster_outages"] == 1
    *lines, last = format_report(table)
    assert last == "Your apps survived 1 of 2 failures. The cluster itself had an outage in 1."
    assert sum("DOWN" in each for each in lines) == 1
