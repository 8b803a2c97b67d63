"""The shared health check withholds a pass from an app that doesn't keep working, and says why."""

import json
from pathlib import Path

import pytest
from django.conf import settings
from msgspec.structs import replace

from clusterlab.content.lessons.registry import COURSE_DIR
from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.harms import list_harms
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.schema import STAYS_HEALTHY, Check, Task
from clusterlab.content.texts import to_plain_text
from simulation.scenarios.runner import Snapshot

IMAGE = "shop.local/v2/cart:2.0"


def create(kind: str) -> str:
    labels = {"app": kind.lower()}
    container = {"name": "app", "image": IMAGE, "resources": {"limits": {"memory": "256Mi"}}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    manifest = {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": kind.lower()}}
    return f"echo '{json.dumps(manifest | {'spec': spec})}' | kubectl create -f -"


def lenient(task: Task, apps: list[str] | None, **changes: object) -> Task:
    """Return a task whose only check always passes."""
    checks = {next(iter(task.definition.checks)): Check(points=4, expect="true")}
    return replace(
        task, definition=replace(task.definition, checks=checks, healthy=apps, **changes)
    )


@pytest.fixture(scope="module")
def task() -> Task:
    setup = [
        *map(create, ("Deployment", "StatefulSet", "DaemonSet")),
        f"kubectl run pod --image={IMAGE}",
        "kubectl expose deployment deployment --port=80 --target-port=8080",
        "kubectl create ingress shop --class=nginx --rule='shop.local/*=deployment:80'",
        "load 10/s http://shop.local/",
    ]
    apps = ["deployment", "statefulset", "daemonset", "pod", "spare?"]
    return lenient(registry.find_task("deploy-an-app", 1), apps, setup=setup)


@pytest.fixture(scope="module")
def start(task: Task) -> Snapshot:
    return proof.open_task(task)


def finding(task: Task, start: Snapshot, *lines: str) -> str:
    result, errors = proof.try_commands(task, start, list(lines))
    assert errors == []
    return "" if result.has_passed else result.checks[STAYS_HEALTHY].found


@pytest.mark.parametrize(
    ("app", "harm", "expected"),
    [
        ("deployment", "a liveness probe on a wrong port", "probe"),
        ("deployment", "a missing image", "not-started"),
        ("deployment", "a paused rollout", "paused"),
        ("deployment", "an unschedulable template", "unscheduled"),
        ("deployment", "a sidecar that exits after a while", "restarts"),
        ("statefulset", "a crashing command", "restarts"),
        ("statefulset", "scaling to zero", "gone"),
        ("daemonset", "a readiness probe on a wrong port", "unready"),
        ("pod", "deleting it", "gone"),
    ],
)
def test_a_generated_harm_is_named(task, start, app, harm, expected):
    assert finding(task, start, list_harms(start.thaw().world, app)[harm]) == expected


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kubectl set env deployment/deployment LEAK_PER_SECOND=800Ki", "memory"),
        ("kubectl set selector service deployment app=other", "silent"),
        ("kubectl create deployment spare --image=shop.local/missing:0", "not-started"),
        ("kubectl run scratch --image=busybox -l app=deployment -- false", ""),
        ("kill-container pod", ""),
        ("kubectl rollout restart statefulset/statefulset", ""),
        ("load 10/s http://nowhere.local/", ""),
    ],
)
def test_only_lasting_trouble_with_a_listed_app_counts(task, start, line, expected):
    assert finding(task, start, line) == expected


def test_an_autoscaler_may_remove_pods(task, start):
    lines = (
        "kubectl set resources deployment/deployment --requests=cpu=200m",
        "kubectl scale deployment/deployment --replicas=4",
        "kubectl autoscale deployment/deployment --cpu=80% --min=1 --max=4",
    )

    assert finding(task, start, *lines) == ""


@pytest.mark.parametrize(("policy", "expected"), [("always", "restarts"), ("no", "interrupted")])
def test_a_docker_container_has_to_keep_running(policy, expected):
    task = lenient(load_task(COURSE_DIR / "03-who-repairs-it-at-night/challenge", 1), ["busybox"])
    lines = [f"docker -c server-a run -d --restart {policy} busybox sleep {n}" for n in (100, 9000)]

    assert finding(task, proof.open_task(task), *lines) == expected


def test_the_check_costs_one_point_and_only_appears_when_it_fails(task, start):
    harm = ["kubectl delete pod pod"]
    healthy, broken = (proof.try_commands(task, start, lines)[0] for lines in ([], harm))

    assert (healthy.points, len(describe_checks(task, healthy, "en"))) == (4, 1)
    assert broken.points == 3
    assert "pod isn’t running" in to_plain_text(describe_checks(task, broken, "en")[1]["found"])
    assert finding(lenient(task, None), start, *harm) == ""


def test_the_prover_reports_a_harm_that_passes(task, monkeypatch):
    monkeypatch.setattr("clusterlab.content.tasks.grader.find_trouble", lambda *_: None)
    monkeypatch.setattr("clusterlab.content.tasks.harm_proof.find_trouble", lambda *_: None)

    assert "still passes" in next(proof.try_harms(lenient(task, ["pod"], solution=[], also=[])))


def test_the_prover_reports_feedback_that_the_harm_did_not_cause(task):
    guess = Check(4, do=["wait 1s"], expect='pod("pod").ready', near={"guess": "true"})
    guessing = lenient(task, ["pod"], solution=[], also=[])
    guessing = replace(guessing, definition=replace(guessing.definition, checks={"ready": guess}))

    assert 'ready blames "guess"' in next(proof.try_harms(guessing))


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kubectl delete pod pod", "pod isn’t running. It was removed, stopped or scaled to zero."),
        ("kubectl rollout pause deploy/deployment", "deployment was left paused or suspended."),
    ],
)
def test_a_check_that_fails_on_a_broken_app_says_so(task, start, line, expected):
    name = next(iter(task.definition.checks))
    checks = {name: Check(4, expect='pod("other").ready', within=1)}
    strict = replace(task, definition=replace(task.definition, checks=checks))

    result, _ = proof.try_commands(strict, start, [line])

    found = to_plain_text(describe_checks(strict, result, "en")[0]["found"])
    assert found == expected


def test_bundled_work_lists_its_apps_or_has_a_documented_exemption():
    manual = (Path(settings.BASE_DIR) / "docs/task-files.md").read_text()

    for folder in (*COURSE_DIR.glob("*/challenge"), *registry.task_folders(registry.TASKS_DIR)):
        apps = read_definition(folder)[1].healthy
        name = folder.parent.name if folder.name == "challenge" else folder.name
        assert apps or (apps == [] and f"`{name}`" in manual), name
