"""A verdict is about the solution: experiments and slow starts don't fail it, and a broken route does."""

import json
from functools import cache

import msgspec
import pytest
from msgspec.structs import replace

from clusterlab.content.challenges.loader import load_challenge
from clusterlab.content.challenges.results import Meter
from clusterlab.content.lessons.registry import COURSE_DIR, course_lessons, find_edition
from clusterlab.content.tasks.causes import code_of, keep_symptoms
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import open_task, try_commands
from clusterlab.content.tasks.registry import find_task
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import SCHOOL, Task
from clusterlab.content.texts import to_plain_text
from simulation.scenarios.runner import Snapshot

pytestmark = pytest.mark.slow
READ_ONLY = {"readOnlyRootFilesystem": True}
DELETE_WEB = "kubectl delete deploy web"


@cache
def challenge(number: int) -> tuple[Task, Snapshot]:
    task = load_task(next(COURSE_DIR.glob(f"{number:02}-*/challenge")), 1)
    return task, open_task(task)


def failures(task: Task, start: Snapshot, *lines: str) -> list[str]:
    """Return what the failed checks say after the solution and some more commands."""
    filled = [each.replace("{app}", task.variables.get("app", "")) for each in lines]
    grade, errors = try_commands(task, start, [*task.definition.solution, *filled])
    assert errors == []
    checks = describe_checks(task, grade, "en")
    return [to_plain_text(each["found"]) for each in checks if not each["passed"]]


def patch(app: str, path: str, value: object) -> str:
    change = json.dumps([{"op": "add", "path": f"/spec/{path}", "value": value}])
    return f"kubectl patch deploy {app} --type=json -p '{change}'"


@pytest.mark.parametrize(
    ("number", "lines"),
    [
        (7, ["wait 1m", "power-off pod/pay", "wait 6m"]),
        (7, ["wait 1m", "cut worker-1", "kill-process worker-2 kubelet", "power-off cp-1"]),
        (7, ["load 3000/s http://shop.local/pay"]),
        (19, ["wait 1m", "power-off pod/db", "wait 7m"]),
        (18, ["wait 40s", "leak search 637Mi", "wait 10m"]),
        (18, ["wait 40s", "leak feed 300Mi"]),
    ],
)
def test_trying_out_a_solution_does_not_fail_it(number, lines):
    assert failures(*challenge(number), *lines) == []


def test_a_worker_that_was_left_off_does_not_fail_a_chaos_check():
    task = find_task("survive-any-node", 1)

    assert failures(task, open_task(task), "wait 1m", "power-off worker-1", "wait 20s") == []


def test_a_fault_that_the_task_caused_is_not_repaired():
    task, start = challenge(5)

    assert not try_commands(task, start, [])[0].checks["reports"].passed


def test_powering_off_a_pods_node_skips_a_node_that_is_already_off():
    task, start = challenge(7)
    sandbox = open_sandbox(start, task.files)
    sandbox.run(["power-off pod/pay", "wait 7m", "power-off pod/pay"])

    assert sum(not each.is_on for each in sandbox.lab.world.machines.values()) == 2


@pytest.mark.parametrize(
    ("number", "lines"),
    [
        (28, [patch("{app}", "minReadySeconds", 15), "wait 10m"]),
        (15, [patch("web", "minReadySeconds", 30)]),
        (9, [patch("raffle", "minReadySeconds", 70)]),
        (
            23,
            [patch("{app}", "template/spec/containers/0/readinessProbe/initialDelaySeconds", 120)],
        ),
    ],
)
def test_a_slower_answer_passes(number, lines):
    assert failures(*challenge(number), *lines) == []


def verdicts(task: Task, start: Snapshot, *lines: str, language: str = "en") -> dict[str, dict]:
    grade, errors = try_commands(task, start, list(lines))
    assert errors == []
    return {each["id"]: each for each in describe_checks(task, grade, language)}


def test_customers_who_reach_the_wrong_app_count_as_lost():
    task, start = challenge(33)
    listener, port, *rules, apply, move = task.definition.solution
    sandbox = open_sandbox(start, task.files)

    # With both links repaired, the proxy itself fails no request.
    sandbox.run([listener, port, apply, move, "wait 15s", *rules, apply])

    assert (
        Meter(task, Snapshot.take_uncompressed(sandbox.lab)).measure(task.definition.tradeoff) >= 15
    )


def ticket_site() -> tuple[Task, Snapshot]:
    """Return an archived challenge whose check replaces pods that have a preStop hook."""
    task = load_challenge(find_edition(course_lessons()["from-ingress-to-gateway"], 1), 1)
    return task, open_task(task)


def pause_before_stopping(seconds: int) -> list[str]:
    hook = "template/spec/containers/0/lifecycle/preStop/sleep/seconds"
    grace = "template/spec/terminationGracePeriodSeconds"
    return [patch("sales", grace, seconds + 15), patch("sales", hook, seconds)]


def test_a_check_waits_for_a_long_pre_stop_hook():
    task, start = ticket_site()
    *fixes, settle, move = task.definition.solution

    checks = verdicts(task, start, *fixes, *pause_before_stopping(45), settle, move)

    assert all(each["passed"] for each in checks.values())


def test_a_check_that_can_not_wait_long_enough_says_so_and_blames_nothing():
    task, start = ticket_site()
    *fixes, settle, move = task.definition.solution

    check = verdicts(task, start, *fixes, *pause_before_stopping(3000), settle, move)["release"]

    assert (check["passed"], check["is_unmeasured"]) == (False, True)
    assert "still starting or stopping after 20 minutes" in to_plain_text(check["found"])


@pytest.mark.parametrize(
    ("language", "expected"), [("en", "couldn’t be tested"), ("ko", "못했어요")]
)
def test_a_fault_that_could_not_be_injected_is_not_blamed_on_a_probe(language, expected):
    task, start = challenge(17)
    context = patch("cart", "template/spec/containers/0/securityContext", READ_ONLY)

    check = verdicts(task, start, *task.definition.solution, context, language=language)["restarts"]

    assert check["is_unmeasured"]
    assert expected in to_plain_text(check["found"])
    assert "Read-only file system" in to_plain_text(check["found"])


def test_a_check_that_never_started_is_unmeasured_in_graded_work_and_for_instructors():
    task = find_task("build-an-image", 1)
    grade, _ = try_commands(task, open_task(task), [])

    checks = describe_checks(task, keep_symptoms(task, grade), "en")

    assert [each["id"] for each in checks if each.get("is_unmeasured")] == ["user"]
    assert code_of("user", grade.checks["user"]) == "unmeasured"


@pytest.mark.parametrize(("weight", "finding"), [(0, None), (4, "close")])
def test_a_canary_is_judged_by_the_traffic_that_arrives(weight, finding):
    task, start = challenge(26)
    web, good = {"name": "web", "port": 80}, {"name": task.variables["good"], "port": 80}
    split = [
        web | {"weight": int(task.variables["rest"]) + weight},
        good | {"weight": int(task.variables["percent"])},
    ]
    rules = [
        {"backendRefs": split},
        {"matches": [{"path": {"value": "/orders"}}], "backendRefs": [web]},
    ]
    route = {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "HTTPRoute",
        "metadata": {"name": "canary"},
        "spec": {"parentRefs": [{"name": "public"}], "hostnames": ["shop.local"], "rules": rules},
    }
    lines = [f"echo '{json.dumps(route)}' | kubectl apply -f -", "kubectl delete httproute shop"]

    grade, _ = try_commands(task, start, lines)

    assert [each.found for each in grade.checks.values() if not each.passed] == [finding] * bool(
        finding
    )


def test_a_native_sidecar_passes():
    move = [
        {"op": "add", "path": "/spec/template/spec/containers/1/restartPolicy", "value": "Always"},
        {"op": "add", "path": "/spec/template/spec/initContainers", "value": []},
        {
            "op": "move",
            "from": "/spec/template/spec/containers/1",
            "path": "/spec/template/spec/initContainers/0",
        },
    ]
    line = f"kubectl patch deploy raffle --type=json -p '{json.dumps(move)}'"
    task, start = challenge(9)

    # The new pod has a new address, which the solution's last lines choose again.
    assert failures(task, start, line, *task.definition.solution[-3:]) == []


@pytest.mark.parametrize(
    ("number", "line", "finding"),
    [
        (7, DELETE_WEB, "Deployment/web was deleted."),
        (15, "kubectl delete sts db", "StatefulSet/db was deleted."),
        (5, "kubectl scale deploy cart --replicas=1", "are failing."),
        (
            18,
            patch("feed", "template/spec/containers/0/command", ["sleep", "infinity"]),
            "its server isn’t listening",
        ),
    ],
)
def test_a_broken_shop_does_not_pass(number, line, finding):
    [found] = failures(*challenge(number), line)

    assert finding in found


def test_a_challenge_can_exempt_a_route():
    task, start = challenge(7)
    retired = dict.fromkeys(["shop.local/", "deleted web"], "It's being retired.")
    definition = replace(task.definition, may_break=retired)

    assert failures(replace(task, definition=definition), start, DELETE_WEB) == []


def test_earlier_attempts_and_a_schools_tasks_keep_their_rules():
    task, _ = challenge(7)
    fields = msgspec.to_builtins(task)
    del fields["notes_opening"]
    stored = msgspec.convert(fields, Task)
    earlier_lab = open_task(stored)

    # A lesson's attempt only stores its seed, so it gets today's definition with its earlier lab.
    assert failures(task, earlier_lab, DELETE_WEB) == []
    assert failures(stored, earlier_lab, DELETE_WEB) == []
    assert not load_task(next(COURSE_DIR.glob("07-*/challenge")), 1, SCHOOL).notes_opening
