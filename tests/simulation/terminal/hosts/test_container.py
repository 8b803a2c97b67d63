"""kubectl exec prints a real error only for what is known to be absent, and applies requests' side effects."""

import re

import pytest

from simulation.kernel.units import MINUTE
from simulation.lab import queries
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: site, labels: {app: site}}
spec:
  containers:
  - {name: nginx, image: "nginx:1.27"}
  - name: hidden
    image: nginx:1.27
    command: [sleep, "3600"]
    volumeMounts: [{name: empty, mountPath: /etc/nginx}]
  - {name: busybox, image: "busybox:1.36", command: [sleep, "3600"]}
  - {name: unknown, image: "ghcr.io/acme/tool:1"}
  - {name: redis, image: "redis:7"}
  volumes: [{name: empty, emptyDir: {}}]
"""


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = a_lab()
    typed(lab, "kubectl apply -f pods.yaml", {"pods.yaml": PODS})
    typed(lab, "kubectl run other --image=nginx:1.27 -l app=site")
    typed(lab, "kubectl run edited --image=nginx:1.27")
    typed(lab, "kubectl expose pod site --name=both --port=80")
    lab.advance(lab.now + MINUTE)
    return lab


def run(lab: Lab, container: str, command: str) -> str:
    return typed(lab, f"kubectl exec site -c {container} -- {command}").text


@pytest.mark.parametrize(
    ("container", "command", "error"),
    [
        ("busybox", "redis-cli ping", "executable file not found in $PATH"),
        ("busybox", "/bin/bash", "stat /bin/bash: no such file or directory"),
        ("busybox", "sh -c bash", "sh: bash: not found"),
        ("busybox", "sh -c psql", "sh: psql: not found"),
        ("busybox", "cat /etc/hosts /nope", "cat: can't open '/nope': No such file or directory"),
        ("busybox", "sh -c 'echo > /usr/share/nginx/html/a'", "nonexistent directory"),
        ("nginx", "grep a /etc/nginx/nope", "No such file or directory"),
        ("hidden", "cat /etc/nginx/mime.types", "No such file or directory"),
        ("unknown", "cat /tmp/nope", "No such file or directory"),
    ],
)
def test_what_is_known_to_be_absent_gets_the_real_error(lab, container, command, error):
    output = run(lab, container, command)

    assert error in output
    assert "ClusterLab" not in output


@pytest.mark.parametrize(
    ("container", "command"),
    [
        ("busybox", "ifconfig"),
        ("busybox", "head /etc/shadow"),
        ("unknown", "migrate"),
        ("unknown", "cat /app/config.json"),
        ("unknown", "ls /app"),
        ("unknown", "ls /etc"),
        ("unknown", "sh -c 'cd /app'"),
        ("unknown", "test -d /app"),
        ("unknown", "sh -c 'echo > /app/a'"),
        ("unknown", "sh -c 'wc < /app/a'"),
        ("unknown", "which migrate"),
    ],
)
def test_what_may_exist_gets_a_note(lab, container, command):
    output = run(lab, container, command)

    assert "ClusterLab" in output
    assert not any(error in output for error in ("No such", "not found", "nonexistent"))


def test_env_and_nested_shells_run_their_commands(lab):
    command = """env A=1 ash -euc '/bin/sh -lc "printenv A"; echo "echo 2" > /tmp/s; /tmp/s'"""

    assert run(lab, "busybox", command) == "1\n2\n"


def test_an_image_path_exists_until_it_is_removed(lab):
    script = "cd /usr/share/nginx && test -d html && rm -r html && echo removed; ls html"

    assert run(lab, "hidden", f"sh -c '{script}'").startswith("removed\nls: cannot access")
    assert "No such file" in run(lab, "hidden", "ls /usr/share/nginx/html")


def test_a_program_may_exist_once_a_package_is_installed(lab):
    assert "not found" in run(lab, "redis", "sh -c vim")

    run(lab, "redis", "sh -c 'apt-get update && apt-get install -y vim'")

    assert "ClusterLab" in run(lab, "redis", "vim")


def test_a_database_client_reads_stdin_and_needs_a_session_to_write(lab):
    line = "kubectl exec site -c redis -- redis-cli incr visits"
    assert queries.answer(lab, {"ask": "line", "line": line})["waits"]

    piped = typed(lab, "echo 'incr visits' | kubectl exec -i site -c redis -- redis-cli")

    assert piped.stdout == "1\n"
    assert run(lab, "redis", "redis-cli get visits") == "1\n"


def test_nginx_serves_a_new_configuration_once_it_is_reloaded(lab):
    write = "echo 'server { return 418 tea; }' > /etc/nginx/conf.d/default.conf"
    script = f"{write}; nginx -t; curl -I localhost; nginx -s reload; curl -I localhost"

    output = typed(lab, f'kubectl exec edited -- sh -c "{script}"')

    assert "test is successful" in output.stderr
    assert re.findall(r"HTTP/1.1 (\d+)", output.stdout) == ["200", "418"]


def test_a_read_only_request_is_answered_and_leaves_no_log_line(lab):
    line = "kubectl exec site -c busybox -- curl -s localhost/looked"

    answer = queries.answer(lab, {"ask": "line", "line": line})

    assert "404 Not Found" in answer["stdout"]
    assert answer["records"] and not answer["waits"]
    assert "/looked" not in typed(lab, "kubectl logs site -c nginx").stdout


@pytest.mark.parametrize(
    ("line", "method", "agent"),
    [
        ("kubectl exec site -c busybox -- wget -qO- --post-data a=1 localhost/one", "POST", "Wget"),
        (
            "kubectl exec site -c busybox -- sh -c 'curl localhost/two; touch /tmp/a'",
            "GET",
            "curl/",
        ),
        ("true && kubectl exec site -c busybox -- curl -A me localhost/three | wc -l", "GET", "me"),
    ],
)
def test_a_session_sends_each_request_once(lab, line, method, agent):
    typed(lab, line)

    path = "/" + line.partition("localhost/")[2].split()[0].rstrip(";")
    [logged] = [
        each
        for each in typed(lab, "kubectl logs site -c nginx").stdout.splitlines()
        if f"{path} " in each and "[error]" not in each
    ]
    assert f'"{method} {path} ' in logged and f'"{agent}' in logged


def test_a_line_that_is_repeated_in_a_paused_lab_reaches_different_pods(lab):
    for _ in range(10):
        run(lab, "busybox", "curl both/again")

    for source in ("site -c nginx", "other"):
        assert "/again" in typed(lab, f"kubectl logs {source}").stdout
