"""An app only passes the chaos test if it was tested, and really kept working."""

import pytest

from simulation.chaos.annotations import ACCEPT, QUORUM
from simulation.chaos.planning import plan_test
from simulation.chaos.report import Rules
from simulation.chaos.trial import run_failure
from simulation.chaos.wording import ReportFormatter
from tests.support.engine import weak_apps as apps
from tests.support.engine.snapshots import lab
from tests.support.engine.weak_apps import UNKNOWN, causes, database

pytestmark = pytest.mark.slow

SLOW = {"image": apps.SLOW_START, "container": {"readinessProbe": None}}


@pytest.mark.parametrize(
    ("image", "container", "annotations"),
    [
        ("docker.io/bitnami/zookeeper:3.9", {}, {}),
        ("hashicorp/vault:1.17", {"env": [{"name": "VAULT_RAFT_NODE_ID", "value": "a"}]}, {}),
        (UNKNOWN, {}, {QUORUM: "Majority"}),
    ],
)
def test_two_members_lose_their_quorum_and_three_do_not(run, image, container, annotations):
    def members(count):
        accepted = annotations | {ACCEPT: "data-loss"}
        return [apps.stateful_set(count, image, container, annotations=accepted)]

    two = run(members(2), "rollout")
    assert causes(two) == {"quorum-small"}
    assert two["fixes"][0]["changes"][0]["text"] == "Set `spec.replicas: 3`."
    assert run(members(3), "rollout")["status"] == "survived"


def test_three_members_need_three_zones(run):
    zones = {"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["eu-1a", "eu-1b"]}
    required = {"nodeSelectorTerms": [{"matchExpressions": [zones]}]}
    pod = {
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}
    }
    assert causes(
        run([apps.stateful_set(3, UNKNOWN, pod=pod, annotations={QUORUM: "2"})], "zone")
    ) == {"quorum-zone"}


def test_a_system_that_only_votes_in_some_modes_needs_no_quorum_in_the_others(run):
    assert run([apps.stateful_set(2, "hashicorp/vault:1.17")], "rollout")["status"] == "survived"


def test_a_claim_is_followed_to_a_host_path(run):
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "manual"}
    volume = spec | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/srv"}}
    claim = apps.manifest("v1", "PersistentVolumeClaim", apps.CLAIM["spec"] | spec)
    objects = apps.redis({"persistentVolumeClaim": {"claimName": "app"}}, claim)
    objects.append(apps.manifest("v1", "PersistentVolume", volume))
    assert causes(run(objects, "node")) == {"data-left-behind"}


@pytest.mark.parametrize(
    ("image", "container", "expected"),
    [
        (UNKNOWN, {"volumeMounts": [{"name": "d", "mountPath": "/var/lib/mysql"}]}, {"data-lost"}),
        (UNKNOWN, {"volumeMounts": [{"name": "d", "mountPath": "/tmp"}]}, set()),
        ("example/orders-db:1", {"ports": [{"containerPort": 27017}]}, {"data-lost"}),
        ("example/pgbouncer:1", {"ports": [{"containerPort": 5432}]}, set()),
        ("mirror.example.com/library/rabbitmq:3", {}, {"data-lost"}),
        ("example/postgres:1", {"command": ["sleep", "1d"], "ports": []}, set()),
        (
            "redis:7",
            {"command": ["sh", "-c", "while :; do redis-cli -h x ping; sleep 99; done"]},
            set(),
        ),
        ("vaultwarden/server:1", {}, {"data-lost"}),
        (
            "minio/minio",
            {"command": ["sh", "-c", "minio server /data"], "ports": []},
            {"data-lost"},
        ),
        ("redis:7", {"args": ["--save", ""]}, set()),
        ("redis:7", {"args": ["--save", "", "--appendonly", "yes"]}, {"data-lost"}),
    ],
)
def test_databases_lose_their_data_but_caches_and_proxies_do_not(run, image, container, expected):
    pod = {"volumes": [{"name": "d", "emptyDir": {}}]}
    workload = apps.deployment(1, image, container | {"readinessProbe": None}, pod)
    assert causes(run([workload], "rollout")) == expected


BACKEND = {"backendRefs": [{"name": "app", "port": 80}]}
ENTRANCES = {
    "node port": [apps.service(type="NodePort")],
    "class annotation": apps.site(annotations={"kubernetes.io/ingress.class": "traefik"})[1:],
    "shared gateway": [
        apps.service(),
        apps.manifest(
            "gateway.networking.k8s.io/v1",
            "HTTPRoute",
            {"parentRefs": [{"name": "edge", "namespace": "infra"}], "rules": [BACKEND]},
        ),
    ],
    "custom route": [
        apps.service(),
        apps.manifest("route.openshift.io/v1", "Route", {"to": {"kind": "Service", "name": "app"}}),
    ],
}


@pytest.mark.parametrize("name", ENTRANCES)
def test_every_exposed_service_gets_traffic(run, name):
    assert causes(run([apps.deployment(**SLOW), *ENTRANCES[name]], "rollout")) == {"starting"}


@pytest.mark.parametrize("kind", ["NodePort", "LoadBalancer"])
def test_an_exposed_server_that_does_not_speak_http_is_not_called_broken(run, kind):
    container = {"readinessProbe": None, "args": ["--save", ""]} | apps.PRE_STOP
    service = apps.service(type=kind, ports=[{"port": 6379}])
    [app] = run([apps.deployment(2, "redis:7", container), service], "rollout")["apps"]
    assert app["broken"] is None


def caller(name, **variables):
    env = [{"name": key, "value": value} for key, value in variables.items()]
    return [
        apps.named(e, name) for e in (apps.deployment(3, UNKNOWN, {"env": env}), apps.service())
    ]


def test_callers_get_a_warning_while_a_service_that_they_name_is_down(run):
    objects = [apps.deployment(1, strategy={"type": "Recreate"}), apps.service()]
    objects += caller("api", DSN="postgres://me:x@app.default.svc.cluster.local/orders")
    objects += caller("front", API_HOST="api") + caller("other", DB_NAME="app")
    row = next(e for e in run(objects, "rollout")["failures"] if e["id"].endswith("/app"))
    summaries = {key.rpartition("/")[2]: cell["summary"] for key, cell in row["cells"].items()}
    assert [summaries[e] for e in ("api", "front", "other")] == [["needs app"], ["needs api"], []]


def test_a_budget_that_selects_nothing_gets_a_warning(run):
    typo = apps.budget(selector={"matchLabels": {"app": "apq"}}, maxUnavailable=1)
    assert "selects no pods" in run(apps.site(typo), "rollout")["warnings"][0]
    assert run(apps.site(apps.budget(maxUnavailable=1)), "rollout")["warnings"] == []


def test_an_app_that_fails_with_no_failure_is_already_broken(run):
    probe = {"httpGet": {"path": "/nope", "port": 80}, "initialDelaySeconds": 200}
    container = {"readinessProbe": None, "livenessProbe": probe}
    table = run([apps.deployment(3, "nginx:1.27", container)], "rollout")
    assert (table["status"], table["failures"]) == ("broken", [])
    assert "livenessProbe" in table["apps"][0]["broken"]


@pytest.mark.parametrize(
    "left_out",
    [
        apps.manifest("argoproj.io/v1alpha1", "Rollout", apps.deployment()["spec"]),
        apps.manifest("postgresql.cnpg.io/v1", "Cluster", {"instances": 1}),
        apps.named(apps.deployment(paused=True), "paused"),
    ],
    ids=lambda each: each["kind"],
)
def test_a_workload_that_was_left_out_is_not_tested_unless_it_accepts_that(run, left_out):
    table = run([apps.deployment(), left_out], "rollout")
    assert table["status"] != "survived"
    accepted = left_out | {"metadata": left_out["metadata"] | {"annotations": {ACCEPT: "all"}}}
    if not left_out["spec"].get("paused"):
        assert len(table["not_tested"]) == 1
        assert run([apps.deployment(), accepted], "rollout")["status"] == "survived"


def test_a_workload_with_zero_replicas_is_mentioned_and_passes(run):
    table = run([apps.deployment(), apps.named(apps.deployment(0), "idle")], "rollout")
    assert (table["status"], table["not_tested"]) == ("survived", [])
    assert any("`Deployment/idle` runs no pods" in each for each in table["notes"])


@pytest.mark.parametrize(
    ("value", "status"),
    [
        ("all", "failed"),
        ("all, data-loss", "survived"),
        ("Rollout data-loss", "survived"),
        ("node,data-loss", "failed"),
        ("5m,data-loss", "survived"),
        ("1ms,data-loss", "failed"),
    ],
)
def test_an_annotation_accepts_only_what_it_names(run, value, status):
    table = run([apps.stateful_set(1, "redis:7", annotations={ACCEPT: value})], "rollout")
    assert table["status"] == status
    if status == "survived":
        assert table["failures"][0]["cells"]["default/StatefulSet/app"]["summary"][0] == "accepted"


@pytest.mark.parametrize(("is_graded", "status"), [(False, "survived"), (True, "failed")])
def test_a_grade_ignores_annotations_and_suggests_no_fixes(is_graded, status):
    annotated = lab(f"kubectl annotate deployment pay {ACCEPT}=all")
    start, plan = plan_test(annotated, Rules(("node",), is_graded=is_graded))
    result = run_failure(start, plan.apps, plan.failures[2])
    assert result.cells["default/Deployment/pay"].status == status
    assert bool(ReportFormatter().table(plan, [result])["fixes"]) != is_graded


def test_a_port_that_an_unknown_image_does_not_declare_gets_a_warning(run):
    objects = [apps.deployment(image=UNKNOWN), apps.service(ports=[{"port": 80}])]
    assert "Service’s `targetPort`" in run(objects, "rollout")["warnings"][0]


def test_two_database_pods_cannot_share_a_directory(run):
    assert "only one database process" in run(database(2), "rollout")["apps"][0]["broken"]
    rolled = run(database(), "rollout")
    assert rolled["fixes"][0]["changes"][0]["text"].startswith("Set `spec.strategy.type: Recreate`")
    recreated = run(database(strategy={"type": "Recreate"}), "rollout")
    assert recreated["fixes"][0]["changes"][0]["value"] == "rollout"


@pytest.mark.parametrize(
    ("image", "path", "container"),
    [
        ("example/etcd:3", "/var/lib/etcd", {"args": ["--data-dir=/run/etcd"]}),
        (
            "postgres:16",
            "/var/lib/postgresql",
            {"env": [{"name": "POSTGRES_PASSWORD", "value": "x"}]},
        ),
    ],
)
def test_a_claim_that_misses_the_data_directory_does_not_protect_it(run, image, path, container):
    assert causes(run(database(1, image, path, container), "rollout")) == {"data-lost"}


def test_pods_on_one_disk_are_not_told_to_spread_out(run):
    [fix] = run(database(2, UNKNOWN, "/files"), "node")["fixes"]
    assert [each["field"] for each in fix["changes"]] == ["volumeClaimTemplates"]


def policy(kind):
    spec = {"podSelector": {}, "policyTypes": [kind]}
    return [apps.manifest("networking.k8s.io/v1", "NetworkPolicy", spec)]


@pytest.mark.parametrize(
    ("url", "more", "warning"),
    [
        ("http://app:8080/v1", [], "has no such port"),
        ("http://apq", [], "no such Service"),
        ("http://app", policy("Ingress"), "blocks its calls"),
        ("http://app", policy("Egress"), "blocks DNS"),
        ("http://app", [], "no `preStop` sleep"),
        ("http://app-0.app", [], "only the pod `app-0`"),
        ("http://app-{0...3}.example.com", [], None),
        ("https://example.com:8443", [], None),
    ],
)
def test_a_call_that_cannot_work_gets_a_warning(run, url, more, warning):
    table = run([apps.deployment(), apps.service(), *caller("front", API=url), *more], "traffic")
    assert warning in " ".join(table["warnings"]) if warning else table["warnings"] == []


def test_the_callers_of_a_broken_app_get_a_warning(run):
    objects = [
        apps.deployment(image="nginx:0.0"),
        apps.service(),
        *caller("front", API="http://app"),
    ]
    assert causes(run(objects, "rollout"), "survived") == {"assumed-dependency"}


def test_an_autoscaler_is_given_time_to_reach_its_minimum(run):
    [fix] = run(apps.site(apps.autoscaler(5), replicas=2), "node")["fixes"]
    assert [(each["field"], each["value"]) for each in fix["changes"]] == [
        ("spec.minReplicas", "2")
    ]


PORT = {"name": "a", "port": 80, "targetPort": 8080}
WEBHOOK = {
    "apiVersion": "admissionregistration.k8s.io/v1",
    "kind": "ValidatingWebhookConfiguration",
    "metadata": {"name": "policy"},
    "webhooks": [
        {
            "name": "policy.example.com",
            "clientConfig": {"service": {"name": "app", "namespace": "default"}},
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
        }
    ],
}


@pytest.mark.parametrize(
    ("objects", "warning"),
    [
        ([apps.deployment(), WEBHOOK], "doesn’t call the webhooks"),
        (
            [apps.deployment(container=apps.PRE_STOP, pod={"terminationGracePeriodSeconds": 5})],
            "time to stop",
        ),
        (database(1, UNKNOWN, "/files"), "`Recreate` strategy"),
        (database(1, UNKNOWN, container={"volumeMounts": []}), "nothing is saved there"),
        ([apps.stateful_set(3, "example/etcd:3")], "headless Service"),
        ([apps.stateful_set(3, "example/etcd:3"), *policy("Ingress")], "between the members"),
        (
            [
                apps.deployment(image=UNKNOWN),
                apps.service(ports=[PORT, PORT | {"name": "b", "port": 81, "targetPort": 81}]),
            ],
            "port 81",
        ),
        (
            [
                apps.deployment(),
                apps.service(ports=[PORT, PORT | {"name": "b", "port": 81, "targetPort": "web"}]),
            ],
            "the name `web`",
        ),
        ([apps.deployment(1, "grafana/grafana:11.1.0")], "/var/lib/grafana"),
        (
            apps.site(image=UNKNOWN, container={"args": ["--host", "127.0.0.1"]}),
            "only on localhost",
        ),
    ],
)
def test_a_weakness_that_the_lab_cannot_show_gets_a_warning(run, objects, warning):
    assert warning in " ".join(run(objects, "control-plane")["warnings"])


def test_a_pass_that_depends_on_luck_gets_a_note(run):
    notes = " ".join(run(apps.site(), "control-plane")["notes"])
    assert "No rule spreads" in notes
    assert "no PodDisruptionBudget" in notes


def test_losing_a_databases_first_pod_is_a_warning_for_it_and_its_callers(run):
    members = apps.stateful_set(
        2, "example/mysql:8", {"volumeMounts": [{"name": "d", "mountPath": "/var/lib/mysql"}]}
    )
    members["spec"]["volumeClaimTemplates"] = [
        {"metadata": {"name": "d"}, "spec": apps.CLAIM["spec"]}
    ]
    objects = [members, apps.service(clusterIP="None"), *caller("front", DB_HOST="app-0.app")]
    assert causes(run(objects, "rollout"), "survived") == {"first-pod", "assumed-dependency"}


def test_a_quorum_setting_is_found_in_a_file_that_an_init_container_copies(run):
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "app"}}
    pod = {"volumes": [{"name": "config", "configMap": {"name": "app"}}]}
    objects = [
        apps.stateful_set(2, "example/rabbitmq:4", pod=pod),
        config | {"data": {"a": "x = pause_minority"}},
    ]
    assert "app (2/2)" in " ".join(run(objects, "control-plane")["notes"])


def test_a_memory_limit_in_the_wrong_unit_is_named(run):
    workload = apps.deployment(container={"resources": {"limits": {"memory": "512m"}}})
    assert "Check its unit" in run([workload], "rollout")["apps"][0]["broken"]
