"""The chaos test catches each weakness for the right reason, and doesn't blame apps for the cluster."""

import pytest

from simulation.chaos.command import try_manifests
from simulation.chaos.report import KINDS
from tests.support.engine import weak_apps as apps
from tests.support.engine.weak_apps import causes

pytestmark = pytest.mark.slow


def weaknesses(table):
    return {each["key"] for row in table["failures"] for each in row["cluster_weaknesses"]}


@pytest.mark.parametrize("name", apps.WEAKNESSES)
def test_a_weakness_is_caught_and_its_fix_passes(run, name):
    kind, weak, fixed, load = apps.WEAKNESSES[name]
    before = run(weak, kind, load=load)
    assert causes(before) == {name}
    assert before["fixes"][0]["changes"][0]["field"]
    after = run(fixed, kind, load=load)
    assert (causes(after), after["status"]) == (set(), "survived")


@pytest.mark.parametrize("scenario", [None, "empty"])
def test_a_sound_app_survives_everything_although_the_cluster_loses_requests(run, scenario):
    balancer = apps.service(type="LoadBalancer") | {"metadata": {"name": "direct"}}
    options = {"image": "harbor.internal:5000/team/unknown:1", "container": apps.PRE_STOP}
    table = run(apps.site(apps.budget(maxUnavailable=1), balancer, **options), scenario=scenario)
    assert (causes(table), table["status"]) == (set(), "survived")
    assert {row["kind"] for row in table["failures"]} == set(KINDS)
    assert len(table["apps"][0]["routes"]) == 2
    # The zones of "empty" are those of the default lab, where one holds the quorum.
    quorum = {"cluster-quorum"} if scenario else set()
    assert weaknesses(table) == {"cluster-ingress", "cluster-detection", *quorum}
    assert any("harbor.internal:5000/team/unknown:1" in each for each in table["assumptions"])


def test_an_app_is_still_blamed_for_a_single_pod_next_to_an_ingress_controller(run):
    pinned = {"nodeSelector": {"kubernetes.io/hostname": "worker-1"}}
    [cell] = run(apps.site(replicas=1, pod=pinned), "node")["failures"][0]["cells"].values()
    assert (cell["lost"], cell["lost_to_cluster"], cell["recovery_ms"]) == (6_000, 20, None)
    assert "`worker-1`, but that node is NotReady" in cell["cause"]["text"]


def test_a_pod_that_cannot_be_replaced_is_only_a_warning_while_the_others_serve(run):
    table = run(apps.site(replicas=6, pod=apps.ONE_PER_NODE), "zone")
    assert (table["status"], causes(table, "survived")) == ("survived", {"fewer-pods"})


@pytest.mark.parametrize(
    "options",
    [
        {"path": "/api/v1.0/x"},
        {"container": {"readinessProbe": None, "resources": {"requests": {"cpu": "1m"}}}},
        {
            "ingress": {
                "ingressClassName": "alb",
                "tls": [{"hosts": ["app.test"], "secretName": "x"}],
            }
        },
    ],
)
def test_an_unusual_route_still_gets_traffic(run, options):
    options = {"image": apps.SLOW_START, "container": {"readinessProbe": None}} | options
    assert causes(run(apps.site(**options), "rollout")) == {"starting"}


def test_the_cause_names_the_canary_that_shares_a_service(run):
    canary = apps.deployment(1, apps.SLOW_START, {"readinessProbe": None})
    objects = apps.site(canary | {"metadata": {"name": "canary"}}, annotations=apps.NO_RETRIES)
    cells = run(objects, "rollout")["failures"][1]["cells"]
    assert cells["default/Deployment/app"]["cause"]["text"].startswith("New `canary` pods")


def test_a_slow_or_paused_rollout_is_not_called_stuck(run):
    probe = {"readinessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 280}}
    strategy = {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}
    slow = apps.deployment(13, container=probe, strategy=strategy)
    assert run([slow], "rollout")["status"] == "not-tested"
    paused = run([apps.deployment(), apps.deployment(paused=True)], "rollout")
    assert not causes(paused)


def test_a_users_workload_in_a_system_namespace_is_tested(run):
    addon = apps.deployment(1) | {"metadata": {"name": "app", "namespace": "kube-system"}}
    assert causes(run([addon], "node")) == {"only-pod"}


def test_a_claim_for_backups_does_not_protect_the_data_beside_it(run):
    objects = apps.redis({"persistentVolumeClaim": {"claimName": "app"}}, apps.CLAIM)
    [container] = objects[0]["spec"]["template"]["spec"]["containers"]
    container["volumeMounts"][0]["mountPath"] = "/data/backup"
    assert causes(run(objects, "rollout")) == {"data-lost"}


@pytest.mark.parametrize(("replicas", "warns"), [(1, False), (3, True)])
def test_scaling_a_database_gets_a_warning(run, replicas, warns):
    database = apps.deployment(replicas, "redis:7", {"readinessProbe": None})
    assert ("set up replication" in " ".join(run([database], "traffic")["notes"])) == warns


def test_what_light_traffic_cannot_show_gets_a_note(run):
    container = {"readinessProbe": None, "resources": {}}
    table = run(apps.site(apps.autoscaler(5), container=container), "traffic")
    assert "no readiness probe" in " ".join(table["warnings"])
    assert "has no `cpu` request" in " ".join(table["notes"])


def test_a_drain_that_a_broken_app_blocks_is_not_tested(run):
    broken = [apps.deployment(1, container={"command": ["false"]}), apps.budget(minAvailable=1)]
    [row] = run(broken, "drain", scenario="zonal-disk")["failures"]
    assert row["why_not_tested"].startswith("`app` is already broken and blocks the drain")


def test_data_on_a_host_path_stays_behind(run):
    assert causes(run(apps.redis({"hostPath": {"path": "/srv"}}), "node")) == {"data-left-behind"}


def test_a_caller_names_the_dependency_that_failed_but_is_not_blamed_for_dns():
    rows = {row["id"]: row for row in try_manifests([], "shop-v2", ("zone", "node"))["failures"]}
    web = {name: row["cells"]["default/Deployment/web"] for name, row in rows.items()}
    assert web["node/worker-3"]["cause"]["text"].startswith("The only `pay` pod was on `worker-3`")
    assert web["zone/b"]["status"] == "survived"
    assert web["zone/b"]["cluster_cause"]["key"] == "cluster-dns"


@pytest.mark.parametrize(
    ("objects", "explanation"),
    [
        (apps.site(replicas=0), "scaled to 0"),
        (apps.site(image="shop.local/web:9.9"), "no tag `9.9`"),
        (apps.site(apps.service(selector={"app": "apq"})), "The Service selects `app=apq`"),
        (
            apps.site(container={"resources": {"requests": {"cpu": 500}}}),
            "The pod requests 500 CPU",
        ),
    ],
)
def test_an_app_that_is_already_broken_is_reported_as_such(run, objects, explanation):
    table = run(objects)
    assert (table["status"], table["failures"]) == ("broken", [])
    assert explanation in table["apps"][0]["broken"]
