"""The problem table names each root cause while it lasts, and nothing in a healthy lab."""

import json
import re
from fnmatch import fnmatchcase
from pathlib import Path

import pytest
import yaml

from simulation.lab.catalogs import REASONS
from simulation.lab.genesis import Genesis
from simulation.projection.frame import FrameFolder
from simulation.projection.limits import PROBLEMS_MAX
from simulation.projection.problems import pod_index
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT, Player
from simulation.scenarios.script import parse_script
from tests.support.engine import problem_cases as cases
from tests.support.engine.problem_cases import CASES, deployment, manifest, play, script
from tests.support.engine.problem_viewer import Viewer, say
from tests.support.engine.terminals import a_lab, open_lab, typed


def case_param(name):
    seconds = sum(step for step in CASES[name].breaks + CASES[name].fixes if isinstance(step, int))
    return pytest.param(name, marks=[pytest.mark.slow] if seconds > 40 else [])


@pytest.mark.parametrize("name", [case_param(name) for name in CASES])
def test_a_problem_appears_alone_and_disappears_when_fixed(name):
    case, viewer = CASES[name], Viewer()

    viewer.play(*case.breaks)

    assert len(viewer.problems) == 1, viewer.sentences()
    [row] = viewer.problems.values()
    assert fnmatchcase(say(row["reason"]), case.says), say(row["reason"])
    assert fnmatchcase("{kind} {key}".format_map(row["object"]), case.object)
    assert (row["level"], row["at"], row["app"]) == (case.level, case.at, case.app)
    assert (row["service"], say(row["symptom"])) == (case.service, case.symptom)
    assert row["fix"] is None or viewer.lab.world.store.get(row["fix"]["kind"], row["fix"]["key"])
    assert "hunter2" not in json.dumps(row)
    assert typed(viewer.lab, row["command"]).status == 0, row["command"]

    viewer.play(*case.fixes)

    assert viewer.sentences() == []


@pytest.mark.parametrize("name", ["quota", "liveness path", "too large", "policy dns"])
def test_looking_for_problems_does_not_change_the_lab(name):
    viewer, unseen = Viewer(), a_lab()

    viewer.play(*CASES[name].breaks)
    play(unseen, CASES[name].breaks, FrameFolder(unseen).delta)

    assert viewer.problems
    assert viewer.lab.digest() == unseen.digest()


HEALTHY = {
    "startup": [
        deployment(readinessProbe=cases.http_probe(80)),
        "kubectl expose deployment demo --port=80",
        20,
    ],
    "rollout": ["kubectl set image deployment/web web=shop.local/web:1.5", 60],
    "scaling": [
        "kubectl scale deployment web --replicas=8",
        15,
        "kubectl scale deployment web --replicas=2",
        10,
    ],
    "scaled to zero": [deployment(replicas=0), "kubectl expose deployment demo --port=80", 2],
    "one killed container": [
        {"do": "kill-container", "pod": "default/report", "container": ""},
        15,
    ],
    "a new node": [{"do": "add-worker"}, 70],
    "a power cut that nobody has noticed": [{"do": "power-off", "node": "worker-3"}, 20],
    "a policy that keeps strangers out": [cases.policy("report"), 2],
    "a claim without a consumer": [cases.claim(), 2, cases.WITH_CLAIM, 15],
    "an optional reference": [
        deployment(envFrom=[{"secretRef": {"name": "x", "optional": True}}]),
        10,
    ],
    "a Job": [manifest("batch/v1", "Job", "demo", spec=cases.job_spec("sleep 2")), 15],
    "a new autoscaler": [
        deployment(**cases.requests(cpu="50m")),
        "kubectl autoscale deployment demo --max=3",
        60,
    ],
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HEALTHY)
def test_normal_operations_raise_no_problem(name):
    viewer = Viewer()

    viewer.play(*HEALTHY[name])

    assert [say(row["reason"]) for rows in viewer.seen for row in rows.values()] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["crash", "out of memory", "liveness", "liveness path", "init container", "image tag"]
)
def test_a_failure_that_repeats_does_not_flicker(name):
    viewer = Viewer()
    viewer.play(*CASES[name].breaks)
    [(id, first)] = viewer.problems.items()

    viewer.play(200)

    assert all(list(rows) == [id] and rows[id]["reason"] == first["reason"] for rows in viewer.seen)


def test_a_crash_loop_behind_a_service_is_the_only_error():
    viewer = Viewer()

    viewer.play(
        deployment(**script("sleep 3; exit 1")),
        "kubectl expose deployment demo --port=80 --type=NodePort",
        40,
    )

    errors = {id for rows in viewer.seen for id, row in rows.items() if row["level"] == "bad"}
    assert errors == {"crash/app/default/Deployment/demo"} == viewer.problems.keys()


def test_a_namespace_has_no_problems_while_it_is_being_deleted():
    viewer = Viewer()
    viewer.play(
        "kubectl create namespace old",
        "kubectl -n old create ingress old --rule=old.local/=gone:80",
        1,
    )
    assert viewer.problems

    viewer.play("kubectl delete namespace old --wait=false")

    assert viewer.lab.world.store.get("Ingress", "old/old")
    assert viewer.sentences() == []


def test_every_sentence_is_in_the_catalog_and_formats_its_code():
    source = "".join(path.read_text() for path in Path(pod_index.__file__).parent.glob("*.py"))
    named = set(re.findall(r'problem_reason\(\s*"([a-z-]+)"[,)]', source))

    assert len(named) > 50
    assert {f"problem-{key}" for key in named} <= REASONS.keys()
    assert all(REASONS[f"problem-{key}"].count("`") % 2 == 0 for key in named)


def test_a_crash_loop_tells_when_the_next_try_is():
    viewer = Viewer()
    viewer.play(deployment(replicas=1, **script("exit 1")), 25)
    [row] = viewer.problems.values()
    pod = row["object"]["key"]

    def restarts_at(instant):
        viewer.lab.advance(instant)
        return viewer.lab.world.store.get("Pod", pod).status.container_statuses[0].restart_count

    assert restarts_at(row["retry_at"] - 1) + 1 == restarts_at(row["retry_at"] + 2000)


@pytest.mark.slow
def test_a_crash_loop_ends_once_the_container_keeps_running():
    viewer = Viewer()
    text = "wget -q -O- http://later || exit 1; sleep 3600"
    viewer.play(deployment(replicas=1, **script(text)), 20)
    assert viewer.problems

    viewer.play("kubectl expose deployment pay --name=later --port=80 --target-port=8080", 60)

    assert viewer.sentences() == []


def test_a_raised_quota_says_when_the_controller_tries_again():
    viewer = Viewer()
    viewer.play(*CASES["quota"].breaks, 20, "kubectl delete quota compute")
    [row] = viewer.problems.values()

    assert (row["level"], row["reason"]["key"]) == ("warn", "problem-create-retry")
    viewer.play((row["retry_at"] - viewer.lab.now) // 1000 + 2)
    assert viewer.sentences() == []


FAULTS = yaml.safe_load(Path(__file__).with_name("faults.yaml").read_text())


@pytest.mark.slow
@pytest.mark.parametrize("name", FAULTS)
def test_a_fault_yields_its_cause_first_and_its_repair_clears_it(name):
    viewer = Viewer()

    def run(lines, wait):
        text = "".join(f"$ {line}\n" for line in [*lines, f"wait {wait}"])
        Player(parse_script(text), lambda _: None, lambda _: None, lab=viewer.lab).play()
        viewer.play(1)

    run(FAULTS[name]["breaks"], "2m")
    keys = [
        row["reason"]["key"]
        for row in Viewer(viewer.lab).problems.values()
        if row["level"] == "bad"
    ]
    assert keys[:1] == [f"problem-{name}"], viewer.sentences()
    assert len(keys) == 1 or name == "node-disk", viewer.sentences()

    run(FAULTS[name]["repair"], "7m")
    assert [row for row in viewer.problems.values() if row["app"] != "default/Pod/report"] == []


@pytest.mark.slow
def test_a_large_lab_reads_only_changed_pods_and_counts_its_dead_nodes(monkeypatch):
    viewer = Viewer(open_lab(Genesis(7, "large", content_of("large"), CREATED_AT)))
    assert viewer.problems == {}
    read, suspicions = set(), pod_index._suspect_groups
    monkeypatch.setattr(
        pod_index, "_suspect_groups", lambda pod: read.add(pod.metadata.name) or suspicions(pod)
    )

    play(viewer.lab, ["kubectl scale deployment pay --replicas=102", 10], viewer.look)
    assert len(read) == 2

    viewer.play(*({"do": "power-off", "node": f"worker-{n}"} for n in range(1, 6)), 60)
    assert viewer.sentences() == [
        "5 nodes have the status NotReady: `worker-1, worker-2, worker-3, …`"
    ]


def test_pending_pods_beyond_the_limit_get_the_schedulers_own_message(monkeypatch):
    monkeypatch.setattr("simulation.projection.problems.scheduling.PROBLEM_NODE_CHECKS_MAX", 1)
    viewer = Viewer()

    viewer.play(*(deployment(name, **cases.requests(cpu="3")) for name in "ab"), 2)

    assert viewer.sentences() == [
        CASES["too large"].says,
        "No node fits the pod: `0/7 nodes are available: 3 node(s) had untolerated taint(s), 4 Insufficient cpu`.",
    ]


def test_the_list_is_limited_and_errors_come_first():
    lone = {"selector": {"tier": "x"}, "ports": [{"port": 80}]}
    services = [manifest("v1", "Service", f"a{n}", spec=lone) for n in range(PROBLEMS_MAX)]
    viewer = Viewer()

    viewer.play("\n---\n".join(services), *CASES["selector"].breaks)

    assert len(viewer.problems) == PROBLEMS_MAX
    assert CASES["selector"].says in viewer.sentences()
