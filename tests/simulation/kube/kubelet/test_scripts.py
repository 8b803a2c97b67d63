"""Scripts, exec probes and hooks in pods. All cases share one lab."""

import pytest

from simulation.kernel.units import HOUR, MINUTE, SECOND
from simulation.kube.kubelet.assumptions import assumptions_of
from simulation.kube.objects.pod import Pod
from simulation.lab import commands
from simulation.lab.lab import Lab
from tests.support.engine.pods import EMPTY_DIR, SHARED, apply, pod, probe, sh, status
from tests.support.engine.terminals import a_lab, typed

pytestmark = pytest.mark.slow

TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token"
COUNTER = "i=0; while true; do echo $i >> /v/count; i=$((i+1)); sleep 1; done"
HEALTHY_FOR_A_WHILE = "touch /tmp/ok; sleep 30; rm /tmp/ok; sleep 1d"
HOOK = ["sh", "-c", "echo hooked > /proc/1/fd/1"]
HTTPS = {"httpGet": {"port": 80, "scheme": "HTTPS"}}
LABELS = [
    {
        "name": "v",
        "downwardAPI": {
            "items": [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]
        },
    }
]


def mounted_script(name, **source):
    container = {"name": "c", "image": "busybox", "command": ["/v/run.sh"], **SHARED}
    volumes = [{"name": "v", "configMap": {"name": "tools", **source}}]
    return pod(name, container, volumes=volumes, restartPolicy="Never")


def a_lab_with_scripts():
    lab = a_lab()
    tools = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "tools"}}
    redis = "sleep 3; exec docker-entrypoint.sh redis-server --port 7000"
    api = (
        f'curl -sk -H "Authorization: Bearer $(cat {TOKEN})" https://kubernetes.default/api/v1/pods'
    )
    apply(
        lab,
        {**tools, "data": {"run.sh": "#!/bin/sh -e\necho ran\nfalse\necho unreachable\n"}},
        mounted_script("no-mode"),
        mounted_script("executable", defaultMode=0o755),
        pod("absent", sh("ls /srv/absent"), restartPolicy="Never"),
        pod("curl", {"name": "c", "image": "curlimages/curl", "args": ["sleep", "1d"]}),
        pod("token", sh(api, "curlimages/curl"), restartPolicy="Never"),
        pod("flag", {"name": "c", "image": "nginx:1.27", **probe("test", "-f", "/etc/ready")}),
        pod("redis", sh(redis, "redis:7", **probe("redis-cli", "-p", "7000", "ping"))),
        pod("idle", sh("sleep 1d", "redis:7", **probe("redis-cli", "ping"))),
        pod("unknown", sh("./migrate; ./serve", "acme/app:1", **probe("./check"))),
        pod("trap", sh("trap 'echo bye; exit 0' TERM; while :; do sleep 1 & wait $!; done")),
        pod("unready", sh(HEALTHY_FOR_A_WHILE, **probe("cat", "/tmp/ok"))),
        pod(
            "dying",
            sh(HEALTHY_FOR_A_WHILE, livenessProbe=probe("cat", "/tmp/ok")["readinessProbe"]),
            terminationGracePeriodSeconds=1,
            restartPolicy="Never",
        ),
        pod(
            "import",
            sh("python -c 'import os, psycopg2'", "python:3.12-slim"),
            restartPolicy="Never",
        ),
        pod(
            "clone",
            sh(
                "git clone URL /v; git clone URL /src; cat /v/a; cat /src/a", "alpine/git", **SHARED
            ),
            volumes=EMPTY_DIR,
            restartPolicy="Never",
        ),
        pod("dash", sh("[[ a ]]", "nginx:1.27"), restartPolicy="Never"),
        pod("burn", sh("dd if=/dev/zero of=/dev/null", resources={"limits": {"cpu": "300m"}})),
        pod("hook", sh("sleep 1d", lifecycle={"postStart": {"exec": {"command": HOOK}}})),
        pod("tls", sh("service nginx start; sleep 1d", "nginx:1.27", readinessProbe=HTTPS)),
        pod("labels", sh("while :; do cat /v/labels; sleep 5; done", **SHARED), volumes=LABELS),
        pod(
            "pair",
            sh(COUNTER, **SHARED),
            sh("tail -n+1 -F /v/count", name="tail", **SHARED),
            volumes=EMPTY_DIR,
        ),
        wait=60,
    )
    return lab


@pytest.fixture(scope="module")
def lab():
    return a_lab_with_scripts()


@pytest.mark.parametrize(
    ("name", "shown", "logged"),
    [
        ("no-mode", "0/1 StartError", ""),
        ("executable", "0/1 Error", "ran\n"),
        ("absent", "0/1 Error", "ls: /srv/absent: No such file or directory\n"),
        ("curl", "1/1 Running", ""),
        ("idle", "0/1 Running", ""),
        ("dash", "0/1 Error", "sh: [[: not found\n"),
        ("hook", "1/1 Running", "hooked\n"),
    ],
)
def test_a_command_ends_and_logs_as_it_would_in_its_image(lab, name, shown, logged):
    assert (status(lab, name), typed(lab, f"kubectl logs {name}").stdout) == (shown, logged)


def test_probes_fail_once_a_script_removes_their_file(lab):
    assert status(lab, "unready") == "0/1 Running"
    assert status(lab, "dying") == "0/1 Error"
    assert (
        "Liveness probe failed: cat: can't open" in typed(lab, "kubectl describe pod dying").stdout
    )


def test_files_that_an_unsimulated_program_may_have_written_are_not_missing(lab):
    log = typed(lab, "kubectl logs clone").stdout
    assert "No such file" not in log
    assert "`cat /v/a" in log


def test_python_fails_to_import_a_package_that_its_image_lacks(lab):
    assert "No module named 'psycopg2'" in typed(lab, "kubectl logs import").stdout


def test_a_script_calls_the_api_as_its_service_account(lab):
    assert "system:serviceaccount:default:default" in typed(lab, "kubectl logs token").stdout


def test_a_probe_passes_once_a_script_has_started_the_server(lab):
    assert status(lab, "redis") == "1/1 Running"


def test_an_exec_probe_follows_the_files(lab):
    assert status(lab, "flag") == "0/1 Running"
    typed(lab, "kubectl exec flag -- touch /etc/ready")
    lab.advance(lab.now + 5 * SECOND)
    assert status(lab, "flag") == "1/1 Running"


def test_an_https_probe_fails_on_a_plain_http_port(lab):
    assert "gave HTTP response to HTTPS client" in typed(lab, "kubectl describe pod tls").stdout


def test_an_endless_computation_uses_all_the_cpu_that_it_may(lab):
    assert "300m" in typed(lab, "kubectl top pod burn").stdout


def test_a_steady_loop_sees_a_new_label_in_its_downward_api_volume(lab):
    typed(lab, "kubectl label pod labels tier=front; sleep 12")
    assert 'tier="front"' in typed(lab, "kubectl logs labels --tail=1").stdout


def test_assumptions_are_listed_and_logged(lab):
    run = lab.world.kubelets.run_of(lab.world.store.get(Pod, "default/unknown"))
    found = assumptions_of(lab.world, run, run.containers["c"])[-3:]

    keys = ["script-assumed-success", "script-assumed-running", "probe-assumed-success"]
    assert [each.key for each in found] == keys
    assert typed(lab, "kubectl logs unknown").stdout.splitlines() == [e.text for e in found[:2]]


def test_a_trap_lets_a_pod_stop_before_its_grace_period_ends(lab):
    typed(lab, "kubectl delete pod trap --wait=false")
    lab.advance(lab.now + 5 * SECOND)
    assert "not found" in typed(lab, "kubectl get pod trap").stderr


def test_a_steady_loop_keeps_its_file_and_its_follower_up_to_date(lab):
    def numbers(line):
        return [int(each) for each in typed(lab, line).stdout.split() if each.isdecimal()]

    followed = numbers("kubectl logs pair -c tail")
    assert len(followed) > 40
    assert (
        followed == numbers("kubectl exec pair -c tail -- cat /v/count") == [*range(len(followed))]
    )

    typed(lab, "kubectl exec pair -c tail -- sh -c 'echo 9999 >> /v/count'")
    lab.advance(lab.now + 9 * SECOND)
    later = numbers("kubectl logs pair -c tail")
    assert later == numbers("kubectl exec pair -c tail -- cat /v/count")
    assert [each for each in later if each != 9999] == [*range(len(later) - 1)]

    assert lab.advance(lab.now + HOUR).events < 200
    assert numbers("kubectl logs pair -c tail --tail=1") == [later[-1] + 3600]


def test_scripts_continue_in_the_same_way_after_a_checkpoint(lab):
    apply(lab, pod("waits", sh("until nslookup later; do sleep 0.5; done; echo found; sleep 1d")))
    thawed = Lab.thaw(lab.genesis, lab.freeze())
    assert thawed.world.kubelets.state.scripts_paid_at == lab.world.kubelets.state.scripts_paid_at
    for each in (lab, thawed):
        each.submit(commands.parse({"do": "reboot", "node": "worker-2"}), "reboot", "tester")
        each.advance(each.now + 2 * MINUTE)
    assert thawed.freeze() == lab.freeze()
