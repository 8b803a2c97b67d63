"""The inside of a pod, as the inspector's query describes it."""

import json
from typing import Any

import pytest
from msgspec import UNSET

from simulation.kernel.units import MIB, SECOND
from simulation.kube.objects.pod import Pod
from simulation.lab import commands, queries
from simulation.lab.lab import Lab
from simulation.lab.limits import VARIABLES_SHOWN_MAX
from tests.support.engine.journals import opened

NGINX = {"name": "app", "image": "nginx:1.27"}
SETTINGS = {"kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"A": "1", "B": "2"}}
SECRET = {"kind": "Secret", "metadata": {"name": "db"}, "stringData": {"password": "hunter2"}}
PASSWORD = {"name": "PASS", "valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}}
HOG = {
    "name": "app",
    "image": "polinux/stress",
    "command": ["stress", "--vm", "1", "--vm-bytes", "250M"],
    "resources": {"limits": {"memory": "128Mi"}},
}


def shell(script: str, name: str = "app", **fields: Any) -> dict[str, Any]:
    return {"name": name, "image": "busybox:1.36", "command": ["sh", "-c", script], **fields}


def file_probe(**fields: int) -> dict[str, Any]:
    return {"exec": {"command": ["cat", "/tmp/ok"]}, "periodSeconds": 5, **fields}


def do(lab: Lab, seconds: float, **command: Any) -> None:
    lab.submit(commands.parse(command), f"{lab.now} {command}"[:60], "somebody")
    wait(lab, seconds)


def wait(lab: Lab, seconds: float) -> None:
    lab.advance(lab.now + round(seconds * SECOND))


def apply(lab: Lab, seconds: float, *objects: dict[str, Any]) -> None:
    text = "\n---\n".join(json.dumps({"apiVersion": "v1", **each}) for each in objects)
    do(
        lab,
        seconds,
        do="kubectl",
        argv=["kubectl", "apply", "-f", "a.yaml"],
        files={"a.yaml": text},
    )


def lab_with(seconds: float, *containers: Any, others: Any = (), **spec: Any) -> Lab:
    lab = opened(1)
    spec = {"nodeName": "worker-1", "containers": containers, **spec}
    apply(lab, seconds, *others, {"kind": "Pod", "metadata": {"name": "p"}, "spec": spec})
    return lab


def inside(lab: Lab, key: str = "default/p") -> dict[str, Any]:
    return queries.answer(lab, {"ask": "object", "kind": "Pod", "key": key})["inside"]


def app(lab: Lab) -> dict[str, Any]:
    return inside(lab)["containers"][-1]


def progress(lab: Lab) -> tuple[str, str, bool]:
    found = inside(lab)["progress"]
    return found["step"], found["cause"], found["is_stuck"]


def outcomes(lab: Lab, number: int = 0) -> str:
    return "".join(outcome[0] for _, outcome in app(lab)["probes"][number]["results"])


@pytest.mark.parametrize(
    ("container", "spec", "expected"),
    [
        (NGINX, {}, ("", "ready", False)),
        (NGINX, {"nodeName": "", "nodeSelector": {"a": "b"}}, ("scheduled", "unschedulable", True)),
        (NGINX, {"nodeName": "", "schedulingGates": [{"name": "g"}]}, ("scheduled", "gated", True)),
        (NGINX, {"volumes": [{"name": "v", "secret": {"secretName": "no"}}]}, ("volumes", "mount-failed", True)),
        (NGINX, {"resources": {"limits": {"memory": "256m"}}}, ("volumes", "sandbox-failed", True)),
        (NGINX, {"initContainers": [shell("sleep 999", "i")]}, ("init", "init-running", False)),
        (NGINX, {"initContainers": [shell("exit 1", "i")]}, ("init", "restarting", True)),
        (NGINX | {"image": "ngnix"}, {}, ("image", "pull-failed", True)),
        (NGINX | {"env": [PASSWORD]}, {}, ("started", "config-error", True)),
        (NGINX | {"readinessProbe": {"tcpSocket": {"port": 81}, "periodSeconds": 2}}, {}, ("ready", "unready", True)),
        (NGINX | {"readinessProbe": {"tcpSocket": {"port": 80}, "initialDelaySeconds": 99}}, {}, ("ready", "awaits-readiness", False)),
        (NGINX, {"readinessGates": [{"conditionType": "a.b/c"}]}, ("ready", "readiness-gate", True)),
        (shell("true"), {"restartPolicy": "Never"}, ("", "succeeded", False)),
        (shell("exit 3"), {"restartPolicy": "Never"}, ("ready", "failed", True)),
        (NGINX, {"activeDeadlineSeconds": 15}, ("ready", "ended-by-kubelet", True)),
    ],
)  # fmt: skip
def test_progress_names_the_step_and_the_cause(container, spec, expected) -> None:
    assert progress(lab_with(30, container, **spec)) == expected


def test_containers_are_listed_in_the_order_that_they_start() -> None:
    init = [shell("sleep 999", "proxy", restartPolicy="Always"), shell("sleep 2", "setup")]

    found = inside(lab_with(30, NGINX, initContainers=init))["containers"]

    assert [(each["name"], each["role"], each["state"]) for each in found] == [
        ("proxy", "sidecar", "running"),
        ("setup", "init", "done"),
        ("app", "app", "running"),
    ]


def test_memory_reaches_the_limit_before_every_oom_kill() -> None:
    found = app(lab_with(120, HOG))

    peaks = [at for at, amount in found["memory"]["samples"] if amount >= 128 * MIB]
    assert len(found["exits"]) == found["restarts"] + 1 > 3
    assert peaks == [each["finished"] for each in found["exits"]]
    assert max(amount for _, amount in found["memory"]["samples"]) == 128 * MIB
    assert {(each["reason"], each["code"]) for each in found["exits"]} == {("OOMKilled", 137)}


@pytest.mark.parametrize("container", [HOG, NGINX | {"image": "ngnix"}])
def test_the_next_try_happens_when_it_was_announced(container) -> None:
    lab = lab_with(60, container)
    due = app(lab)["retry_at"]

    lab.advance(due - 1)
    assert app(lab)["state"] in ("restarting", "blocked")
    lab.advance(due)
    assert app(lab)["state"] in ("starting", "pulling")


def test_probe_failures_match_the_unhealthy_events_across_a_restart() -> None:
    script = "touch /tmp/ok; sleep 12; rm /tmp/ok; sleep 999"
    lab = lab_with(40, shell(script, livenessProbe=file_probe()), terminationGracePeriodSeconds=2)

    events = lab.world.events.for_name("Pod", "default", "p", lab.now)
    (unhealthy,) = (each for each in events if each.reason == "Unhealthy")
    failed = [at for at, outcome in app(lab)["probes"][0]["results"] if outcome == "failed"]
    assert outcomes(lab).startswith("pppfffp")
    assert (len(failed), failed[0], failed[-1]) == (
        unhealthy.count,
        unhealthy.first,
        unhealthy.last,
    )
    assert [each["probe"] for each in app(lab)["exits"]] == ["Liveness"]


def test_other_probes_wait_for_the_startup_probe_which_stops_after_one_success() -> None:
    probes = {"startupProbe": file_probe(failureThreshold=9), "readinessProbe": file_probe()}
    lab = lab_with(40, shell("sleep 12; touch /tmp/ok; sleep 999", **probes))

    startup, readiness = app(lab)["probes"]
    assert outcomes(lab) == "fffp"
    assert set(outcomes(lab, 1)) == {"p"}
    assert readiness["results"][0][0] > startup["results"][-1][0]


def test_deleting_a_probed_file_leaves_the_earlier_results_alone() -> None:
    lab = lab_with(20, shell("touch /tmp/ok; sleep 999", readinessProbe=file_probe()))
    before = outcomes(lab)

    do(lab, 15, do="kubectl", argv=["kubectl", "exec", "p", "--", "rm", "/tmp/ok"])

    assert set(before) == {"p"}
    assert outcomes(lab) == f"{before}fff"
    assert "No such file" in app(lab)["probes"][0]["failure"]


def test_nothing_is_probed_while_the_kubelet_is_down() -> None:
    lab = lab_with(20, shell("touch /tmp/ok; sleep 999", readinessProbe=file_probe()))
    before = app(lab)["probes"][0]["results"]

    do(lab, 30, do="kill-process", node="worker-1", process="kubelet")
    assert (app(lab)["probes"][0]["results"], progress(lab)[1]) == (before, "kubelet-down")
    back = lab.now
    do(lab, 12, do="start-process", node="worker-1", process="kubelet")

    later = app(lab)["probes"][0]["results"][len(before) :]
    assert later[0][0] >= back


def test_a_container_on_a_machine_that_is_off_is_not_running() -> None:
    lab = lab_with(20, NGINX)
    used, off = app(lab)["memory"]["used"], lab.now

    do(lab, 5, do="power-off", node="worker-1")

    found = app(lab)
    assert (inside(lab)["status"], progress(lab)[1]) == ("Running", "machine-off")
    assert (found["state"], found["ready"], found["cpu"]["used"]) == ("exited", False, None)
    assert list(found["memory"]["samples"]) == [(found["started"], used), (off, 0)]


def test_init_containers_run_again_after_a_power_loss() -> None:
    lab = lab_with(90, NGINX, initContainers=[shell("sleep 60", "setup")])

    do(lab, 1, do="power-off", node="worker-1")
    do(lab, 50, do="power-on", node="worker-1")

    assert progress(lab) == ("init", "init-running", False)


def test_variables_are_marked_as_old_and_never_reveal_a_secret() -> None:
    container = NGINX | {"envFrom": [{"configMapRef": {"name": "settings"}}], "env": [PASSWORD]}
    lab = lab_with(20, container, others=(SETTINGS, SECRET))

    def stale() -> set[str]:
        every = (one for group in app(lab)["env"] for one in group["variables"])
        return {one["name"] for one in every if one["is_stale"]}

    assert stale() == set()
    apply(lab, 1, SETTINGS | {"data": {"A": "1"}}, SECRET | {"stringData": {"password": "hunter3"}})
    assert stale() == {"B", "PASS"}
    assert "hunter" not in json.dumps(inside(lab))
    do(lab, 5, do="kill-container", pod="default/p")
    assert (app(lab)["state"], stale()) == ("running", set())


@pytest.mark.parametrize("key", ["A", "logo", "typo"])
def test_a_key_is_marked_as_missing_only_if_it_blocks_the_container(key: str) -> None:
    variable = {"name": "V", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": key}}}
    settings = SETTINGS | {"binaryData": {"logo": "AAAA"}}

    container = app(lab_with(20, NGINX | {"env": [variable]}, others=(settings,)))

    (shown,) = container["env"][0]["variables"]
    is_blocked = container["reason"] == "CreateContainerConfigError"
    assert shown["missing_key"] == (key if is_blocked else "")
    assert is_blocked or key != "typo"


def test_a_secret_in_a_command_that_cannot_start_stays_hidden() -> None:
    lab = lab_with(30, shell("", env=[PASSWORD]) | {"command": ["$(PASS)"]}, others=(SECRET,))

    assert app(lab)["exits"]
    assert "hunter2" not in json.dumps(inside(lab))


def test_mounted_files_catch_up_unless_they_use_a_sub_path() -> None:
    mounts = [{"name": "v", "mountPath": "/a"}, {"name": "v", "mountPath": "/b", "subPath": "A"}]
    volumes = [{"name": "v", "configMap": {"name": "settings"}}]
    lab = lab_with(20, NGINX | {"volumeMounts": mounts}, others=(SETTINGS,), volumes=volumes)

    apply(lab, 1, SETTINGS | {"data": {"A": "9"}})
    assert [each["is_stale"] for each in app(lab)["mounts"]] == [True, True]
    wait(lab, 100)
    assert [each["is_stale"] for each in app(lab)["mounts"]] == [False, True]


def test_a_sub_path_stays_current_when_another_key_changes() -> None:
    mounts = [{"name": "v", "mountPath": "/a"}, {"name": "v", "mountPath": "/b", "subPath": "A"}]
    volumes = [{"name": "v", "configMap": {"name": "settings"}}]
    lab = lab_with(20, NGINX | {"volumeMounts": mounts}, others=(SETTINGS,), volumes=volumes)

    apply(lab, 1, SETTINGS | {"data": SETTINGS["data"] | {"OTHER": "9"}})

    assert [each["is_stale"] for each in app(lab)["mounts"]] == [True, False]


def test_a_long_list_of_variables_is_counted_but_cut_short() -> None:
    env = [{"name": f"V{number}", "value": "x"} for number in range(200)]

    (group,) = app(lab_with(1, NGINX | {"env": env}))["env"]

    assert (group["count"], len(group["variables"])) == (200, VARIABLES_SHOWN_MAX)


def test_looking_at_healthy_pods_stores_nothing() -> None:
    lab = opened(1)
    wait(lab, 60)
    before = lab.freeze()

    causes = {inside(lab, key)["progress"]["cause"] for key in lab.world.store.keys(Pod)}

    assert causes == {"ready"}
    assert lab.freeze() == before
    kubelets = lab.world.kubelets.state.kubelets.values()
    runs = [each for one in kubelets for run in one.pods.values() for each in run.all_containers()]
    # Only the apps that serve customers have a history, because their memory follows their load.
    histories = [(each.name, each.history) for each in runs if each.history is not UNSET]
    assert {name for name, _ in histories} == {"web", "cart", "pay"}
    assert all(len(each.memory) > 1 and not each.streaks for _, each in histories)


def test_history_survives_a_checkpoint() -> None:
    lab = lab_with(120, HOG, shell("sleep 999", "other", livenessProbe=file_probe()))

    assert inside(Lab.thaw(lab.genesis, lab.freeze())) == inside(lab)
