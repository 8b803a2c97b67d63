"""The lab invents neither a success nor an outage for an app that it doesn't know."""

import json
from functools import cache
from pathlib import Path

import pytest

from simulation.kube.objects.pod import Pod
from simulation.kube.rules.app_addresses import list_addresses
from simulation.lab import queries
from simulation.projection.frame import FrameFolder
from simulation.scenarios.runner import Runner, Snapshot
from tests.support.engine.terminals import lab as new_lab
from tests.support.engine.terminals import typed

pytestmark = pytest.mark.slow
MANIFESTS = (Path(__file__).parent / "own_app.yaml").read_text()
URL, API = "invoices.example.org/", "billing/Deployment/api"
WRONG_PORT = """kubectl -n billing patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'"""
WRONG_HOST = "kubectl -n billing set env deploy/api DB_HOST=postgress"
DENY_ALL = """echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},
"spec":{"podSelector":{}}}' | kubectl apply -f -""".replace("\n", "")


@cache
def start():
    lab = new_lab()
    assert not typed(lab, "kubectl apply -f app.yaml", {"app.yaml": MANIFESTS}).status
    Runner(lab).run(["wait 2m", f"load 50/s {URL}", "wait 5s"])
    return Snapshot.take(lab)


class Story:
    def __init__(self, *lines):
        self.lab = start().thaw()
        self.folder = FrameFolder(self.lab)
        self.folder.snapshot()
        self.run(*lines)

    def run(self, *lines):
        assert not any(code for code, _ in Runner(self.lab).run(list(lines)))

    def doubts(self, app=API):
        rows = self.folder.snapshot().get("guess", {})
        assert rows == FrameFolder(self.lab).snapshot().get("guess", {})
        return [each["key"] for each in rows.get(app, {}).get("doubts", ())]

    def failed(self):
        rates = self.lab.world.traffic.state.routes[URL].rates
        return 100 * sum(rates.failed.values()) // rates.total()

    def request(self):
        result = typed(self.lab, f"request {URL}")
        return result.stdout + result.stderr

    def statuses(self, app="api"):
        pods = (e for e in self.lab.world.store.list(Pod) if e.metadata.labels.get("app") == app)
        return [each.status.container_statuses[0] for each in pods]

    def card(self, name="api"):
        query = {"ask": "object", "kind": "Deployment", "key": f"billing/{name}"}
        return queries.answer(self.lab, query)["facts"]["guesses"]


def annotate(*fields, app="api"):
    return f"kubectl -n billing annotate --overwrite deploy/{app} " + " ".join(
        f"'clusterlab/{each}'" for each in fields
    )


def confirm():
    return annotate(*(f"{e['name']}={e['guess']}" for e in Story().card()["fields"]))


@pytest.mark.parametrize(
    ("env", "expected"),
    [
        ({"DATABASE_URL": "postgres://user:p@ss@db:5433/app?sslmode=disable"}, "db:5433"),
        ({"DATABASE_URL": "postgresql+asyncpg://user@db.data/app"}, "db.data:5432"),
        ({"SPRING_DATASOURCE_URL": "jdbc:mysql://db/app"}, "db:3306"),
        ({"DSN": "user:pw@tcp(db:3306)/app"}, "db:3306"),
        ({"DSN": "host=db port=6432 user=app"}, "db:6432"),
        ({"ConnectionStrings__Main": "Host=db;Port=5432;Username=app"}, "db:5432"),
        ({"PGHOST": "db", "PGPORT": "5432"}, "db:5432"),
        (
            {"KAFKA_BROKERS": "kafka-0.kafka:9092,kafka-1.kafka:9092"},
            "kafka-0.kafka:9092 kafka-1.kafka:9092",
        ),
        ({"AUTH": "http://auth/verify?next=a@b"}, "http://auth:80"),
        ({"HOST": "api", "BUCKET": "s3://files", "MAIL_FROM": "me@shop"}, ""),
        ({"DB_HOST": "127.0.0.1", "REDIS_URL": "redis://localhost"}, "localhost localhost:6379"),
        ({"DB_URL": "sqlite:///data/app.db", "USE_HOST": "true", "DB_HOST": "10.0.0.5"}, ""),
    ],
)
def test_settings_name_hosts(env, expected):
    assert " ".join(each.text for each in list_addresses(env, ()) if each.is_host) == expected


def test_arguments_name_hosts():
    found = list_addresses({}, ("serve", "--db-host", "db", "--broker=amqp://mq", "--host", "api"))

    assert [each.text for each in found if each.is_host] == ["db", "mq:5672"]


def test_a_working_app_raises_no_alarm_even_during_a_release():
    story = Story("kubectl -n billing set image deploy/api api=ghcr.io/acme/invoices:1.9.0")
    for _ in range(12):
        story.run("wait 3s")
        assert not story.doubts() and not story.doubts("billing/Deployment/worker")

    assert "note" not in story.request()
    assert not story.folder.snapshot()["guess"][API]["is_described"]


def test_the_inspector_lists_the_guesses():
    card = Story().card()

    guesses = [each["guess"] for each in card["fields"]]
    assert guesses == ["8000", "DB_HOST, QUEUE_URL", "500ms", "24Mi", "200"]
    assert card["hosts"] == ["postgres:5432", "redis.default:6379"]


FAULTS = [
    (["power-off worker-2", "wait 10s"], "call-down"),
    (["power-off worker-2", "wait 7m"], "call-down"),
    (["kubectl scale deploy/redis --replicas=0", "wait 10s"], "call-down"),
    ([WRONG_PORT, "wait 10s"], "undeclared-port"),
    ([WRONG_HOST, "wait 1m"], "call-missing"),
    (
        ["kubectl -n billing set env deploy/api QUEUE_URL=redis://redis.default:6380", "wait 1m"],
        "call-port",
    ),
    ([DENY_ALL, "wait 10s"], "call-blocked"),
    (["kubectl -n billing set env deploy/api DB_HOST=localhost", "wait 1m"], "call-local"),
    (["kubectl -n billing set env deploy/api DB_HOST=postgres.biling", "wait 1m"], "call-missing"),
]


@pytest.mark.parametrize(("lines", "doubt"), FAULTS)
def test_a_fault_is_a_doubt_until_the_guesses_are_confirmed(lines, doubt):
    story = Story(*lines)
    assert (story.doubts(), story.failed()) == ([doubt], 0)
    assert "a real request may fail" in story.request()

    story.run(confirm(), "wait 10s")
    assert story.failed() == 100
    assert "may fail" not in story.request()


@pytest.mark.parametrize("lines", [lines for lines, _ in FAULTS])
def test_a_confirmed_app_fails_without_restarting(lines):
    story = Story(confirm(), "wait 5s")
    assert story.failed() == 0 and story.folder.snapshot()["guess"][API]["is_described"]

    story.run(*lines, "wait 2m")
    assert story.failed() == 100
    assert all(each.ready and not each.restart_count for each in story.statuses())


def test_a_corrected_guess_ends_the_doubt_and_a_removed_annotation_brings_it_back():
    story = Story(
        "kubectl scale deploy/redis --replicas=0", annotate("needs=DB_HOST, SMTP_HOST"), "wait 10s"
    )
    assert (story.doubts(), story.failed()) == ([], 0)

    story.run(annotate("needs=redis.default"), "wait 5s")
    assert story.failed() == 100

    story.run(annotate("needs-"), "wait 5s")
    assert (story.doubts(), story.failed()) == (["call-down"], 0)


def test_a_typo_is_still_a_doubt_if_the_annotation_names_the_service():
    assert Story(annotate("needs=postgres"), WRONG_HOST, "wait 1m").doubts() == ["call-missing"]


@pytest.mark.parametrize(
    "change",
    [
        "set env deploy/api DB_HOST=postgres.acme.io FRONTEND_URL=https://localhost:3000",
        "set env deploy/api DB_HOST=postgres.kr API_HOST=localhost API_PORT=8000",
        """patch deploy/api -p '{"spec":{"template":{"spec":{"containers":[{"name":"proxy","image":"acme/sql-proxy:2"},"""
        """{"name":"api","env":[{"name":"DB_HOST","value":"localhost"}]}]}}}}'""",
    ],
)
def test_an_address_that_could_work_raises_no_alarm(change):
    story = Story(confirm(), f"kubectl -n billing {change}", "wait 1m")

    assert (story.doubts(), story.failed()) == ([], 0)


def test_a_rollback_keeps_the_description():
    story = Story(WRONG_HOST, "wait 1m", confirm(), "kubectl -n billing rollout undo deploy/api")
    story.run("wait 1m", "kubectl scale deploy/redis --replicas=0", "wait 10s")

    assert story.failed() == 100


def test_a_changed_configmap_only_counts_after_a_restart():
    story = Story(
        """kubectl -n billing patch cm settings -p '{"data":{"DB_HOST":"gone"}}'""", "wait 2m"
    )
    assert not story.doubts()

    story.run("kubectl -n billing rollout restart deploy/api", "wait 1m")
    assert story.doubts() == ["call-missing"]


def test_a_worker_that_a_script_starts_logs_its_failing_dependency():
    story = Story(
        annotate("needs=QUEUE_URL", app="worker"),
        "kubectl -n billing rollout restart deploy/worker",
    )
    story.run("wait 1m", "kubectl scale deploy/redis --replicas=0", "wait 10s")

    assert story.doubts("billing/Deployment/worker") == ["call-down"]
    assert "cannot reach redis" in typed(story.lab, "kubectl -n billing logs deploy/worker").stdout


def test_an_app_takes_its_described_time_to_start():
    story = Story(
        annotate("startup-time=40s"), "kubectl -n billing scale deploy/api --replicas=3", "wait 35s"
    )
    assert sum(each.ready for each in story.statuses()) == 2

    story.run("wait 20s")
    assert sum(each.ready for each in story.statuses()) == 3


def test_requests_per_core_set_the_capacity():
    story = Story(f"load 400/s {URL}", "wait 5s")
    assert story.failed() > 0

    story.run(annotate("requests-per-core=1000"), "wait 5s")
    assert story.failed() == 0


def test_an_app_that_needs_more_than_its_memory_limit_is_killed():
    story = Story(annotate("memory=300Mi"), "wait 1m")
    assert {each.last_state.terminated.reason for each in story.statuses()} == {"OOMKilled"}

    story.run(annotate("memory=200Mi"), "wait 6m")
    assert story.failed() == 0


@pytest.mark.parametrize(
    "field",
    ["port=http", "port=0", "needs=!", "startup-time=5", "memory=1e999", "requests-per-core=-1"],
)
def test_an_invalid_annotation_is_reported_and_changes_nothing(field):
    story = Story(annotate(field), "wait 5s")

    assert (story.doubts(), story.failed()) == (["bad-description"], 0)


def test_annotations_dont_change_an_image_that_the_lab_knows():
    story = Story(
        "kubectl annotate deploy/redis clusterlab/port=1 clusterlab/memory=64Gi", "wait 10s"
    )

    assert not story.doubts()


@pytest.mark.parametrize("command", ["curl -si", "request"])
def test_a_single_request_meets_the_same_overload_as_the_traffic(command):
    def send(rate):
        story = Story(annotate("requests-per-core=20"), f"load {rate}/s {URL}", "wait 5s")
        results = [typed(story.lab, f"{command} {URL}") for _ in range(40)]
        return story.failed(), ["502" in each.stdout + each.stderr for each in results]

    percent, failures = send(150)
    assert 30 < percent < 95
    assert abs(100 * sum(failures) // len(failures) - percent) < 20
    assert send(150)[1] == failures
    assert not any(send(1)[1])


def test_a_wrong_port_of_a_headless_service_is_not_an_outage():
    story = Story("kubectl -n billing set env deploy/api DB_HOST=postgres:5433", "wait 1m")
    assert story.doubts() == ["call-port"]


def test_a_workload_that_something_else_controls_keeps_its_own_annotations():
    story = Story(
        "kubectl -n billing create deploy operator --image=nginx --replicas=0",
        "kubectl -n billing set image sts/postgres postgres=ghcr.io/acme/db:1.0",
        "kubectl -n billing annotate sts/postgres clusterlab/port=http",
    )
    uid = story.lab.world.store.get("Deployment", "billing/operator").metadata.uid
    owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "operator", "uid": uid}
    patch = json.dumps({"metadata": {"ownerReferences": [owner | {"controller": True}]}})
    story.run(f"kubectl -n billing patch sts/postgres -p '{patch}'", "wait 2m")

    assert story.doubts("billing/StatefulSet/postgres") == ["bad-description"]


def test_an_unknown_sidecar_doesnt_make_a_known_servers_capacity_a_guess():
    nginx = {"name": "api", "image": "nginx", "readinessProbe": None, "livenessProbe": None}
    sidecar = {"name": "agent", "image": "ghcr.io/acme/agent:1.0"}
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [nginx, sidecar]}}}})
    story = Story(f"kubectl -n billing patch deploy/api -p '{patch}'", "wait 2m")

    assert story.folder.snapshot()["guess"][API]["guessed_rps"] == 0
    # Confirming the inspector's figure leaves nginx's capacity as it is.
    assert story.card()["fields"][-1]["guess"] == "10000"
