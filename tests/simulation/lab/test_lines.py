"""A line of the page's terminal, and what the page is told to do about it."""

import re

import pytest

from simulation.lab import commands, queries
from simulation.lab.lab import Applied
from tests.support.engine.terminals import a_lab, typed


def ask(line: str, lab=None) -> dict:
    return queries.answer(lab or a_lab(), {"ask": "line", "line": line})


@pytest.mark.parametrize(
    ("line", "orders"),
    [
        ("power-off worker-3", [{"do": "power-off", "node": "worker-3"}]),
        ("cut cp-1 cp-2 --one-way", [{"do": "cut", "a": "cp-1", "b": "cp-2", "one_way": True}]),
        (
            "delay worker-1 200ms",
            [{"do": "delay", "a": "worker-1", "b": "", "ms": 200, "one_way": False}],
        ),
        (
            "slow worker-1 200ms",
            [{"do": "delay", "a": "worker-1", "b": "", "ms": 200, "one_way": False}],
        ),
        (
            "loss cp-1 cp-2 20%",
            [{"do": "loss", "a": "cp-1", "b": "cp-2", "percent": 20, "one_way": False}],
        ),
        ("slow-disk cp-1 3000ms", [{"do": "slow-disk", "node": "cp-1", "ms": 3000}]),
        ("provoke-split-vote", [{"do": "provoke-split-vote"}]),
        ("load 500/s http://shop.local/", [{"do": "load", "route": "shop.local/", "rps": 500}]),
        ("load shop.local/ 500", [{"do": "load", "route": "shop.local/", "rps": 500}]),
        (
            "load 900/s http://shop.local/ --wave 10m --keep",
            [
                {
                    "do": "load",
                    "route": "shop.local/",
                    "rps": 900,
                    "shape": "wave",
                    "over_s": 600,
                    "keeps": True,
                }
            ],
        ),
        (
            "load 900/s http://shop.local/?a=b --ramp=90s",
            [{"do": "load", "route": "shop.local/?a=b", "rps": 900, "shape": "ramp", "over_s": 90}],
        ),
        ("metric queue 1.5", [{"do": "metric", "name": "queue", "value": 1500}]),
        ("leak report 1Mi", [{"do": "leak", "pod": "default/report", "memory": 1 << 20}]),
        ("heal", []),
    ],
)
def test_a_fault_line_becomes_commands(line, orders):
    silent = {"stdout": "", "stderr": "", "messages": [], "status": 0, "waits": False}

    assert ask(line) == silent | {"orders": orders}


@pytest.mark.parametrize(
    ("line", "error"),
    [
        (
            "power-off",
            "power-off: wrong number of arguments. Usage: power-off NODE|zone/ZONE|pool/POOL",
        ),
        (
            "power-off worker-1 --one-way",
            "power-off: unexpected option --one-way. Usage: power-off NODE|zone/ZONE|pool/POOL",
        ),
        ("delay worker-1 soon", '"soon" is not a valid amount. Example: 200ms'),
        ("slow-disk cp-1 ²ms", '"²ms" is not a valid amount. Example: 3000ms'),
        (
            "load often http://shop.local/",
            '"often" is not a request rate. Example: load 500/s http://shop.local/',
        ),
        (
            "load 5/s http://shop.local/ --ramp soon",
            'error: invalid argument "soon" for "--ramp" flag: time: invalid duration "soon"',
        ),
        ("metric queue long", '"long" is not a number. Example: 90'),
        ("echo 'open", "bash: unexpected EOF while looking for matching `''"),
    ],
)
def test_a_malformed_line_is_reported(line, error):
    answer = ask(line)

    assert answer["stderr"] == f"{error}\n"
    assert answer["status"] != 0
    assert "orders" not in answer


def test_every_order_that_a_form_gives_can_be_sent_back():
    lab = a_lab()
    for line in ("cut cp-1 cp-2", "power-off worker-3", "heal"):
        for order in ask(line, lab)["orders"]:
            outcome = lab.submit(commands.parse(order), line, "tester")
            assert isinstance(outcome, Applied)


def test_a_line_describes_the_request_that_it_sent():
    lab = a_lab()

    answered = ask("kubectl exec deploy/web -- curl localhost:8080", lab)["request"]
    refused = ask("kubectl exec deploy/web -- curl localhost:9000", lab)["request"]
    outside = ask("curl 10.244.11.2:8080", lab)["request"]

    assert answered["sender"].startswith("default/web-") and answered["container"] == "web"
    assert (answered["receiver"], answered["code"]) == (answered["sender"], 200)
    assert (refused["port"], refused["receiver"], refused["trouble"]) == (9000, "", "refused")
    assert (outside["sender"], outside["code"]) == ("", 0)
    assert "request" not in ask("kubectl get pods", lab)


def test_help_leads_with_three_things_that_can_be_tried():
    lines = ask("help")["stdout"].splitlines()

    assert lines[0] == "Start with these three commands:"
    for line in lines[1:4]:
        tried = re.split(r"\s{2,}", line.strip())[0]
        assert not ask(tried)["stderr"], tried
    assert len(lines) <= 24


@pytest.mark.parametrize(
    ("line", "waits"),
    [
        ("kubectl get pods", False),
        ("kubectl scale deploy web --replicas=3", True),
        ("watch kubectl get pods", True),
    ],
)
def test_a_line_that_takes_time_becomes_a_session_of_the_parsed_words(line, waits):
    answer = ask(line)

    assert (answer["waits"], answer["argv"]) == (waits, line.split())
    assert bool(answer["stdout"]) != waits


@pytest.mark.parametrize(
    ("line", "edit"),
    [
        ("kubectl edit deployment web", {"kind": "Deployment", "key": "default/web"}),
        ("k edit deploy/web", {"kind": "Deployment", "key": "default/web"}),
        (
            "kubectl edit -n kube-system cm kubeadm-config",
            {"kind": "ConfigMap", "key": "kube-system/kubeadm-config"},
        ),
        ("kubectl edit node worker-1", {"kind": "Node", "key": "worker-1"}),
        ("k -n kube-system edit svc kube-dns", {"kind": "Service", "key": "kube-system/kube-dns"}),
    ],
)
def test_edit_opens_the_object_in_the_editor(line, edit):
    assert ask(line)["edit"] == edit


def test_a_warning_comes_before_the_action_that_it_warns_about():
    answer = ask("kubectl get componentstatuses")

    assert answer["before"].startswith("Warning: ") and answer["stderr"] == ""


def test_a_manifest_that_a_line_writes_is_opened_when_it_is_there():
    got = ask("kubectl get service web -o yaml > /tmp/web.yaml")

    assert (got["stdout"], got["waits"], got["opens"]) == ("", True, "/tmp/web.yaml")
    assert "opens" not in ask("kubectl get pods > pods.txt")


@pytest.mark.parametrize(
    ("line", "more"),
    [
        ("cat <<END | kubectl apply -f -", "line"),
        ("cat <<END | kubectl apply -f -\nkind: Pod\nEND", None),
        ("for i in 1 2; do", "line"),
        ("kubectl get pods |", "line"),
        ("kubectl get pods \\", "line"),
        ("kubectl patch deploy web -p '{", "'"),
        ("kubectl get pods", None),
    ],
)
def test_an_incomplete_line_continues_on_the_next(line, more):
    assert ask(line).get("more") == more


@pytest.mark.parametrize(
    ("line", "delimiter"),
    [
        ("cat <<-'END' | kubectl apply -f -", "END"),
        ("cat <<A <<B\nfirst", "A"),
        ("cat <<A <<B\nfirst\nA", "B"),
        ("for i in 1 2; do cat <<END\nEND", ""),
    ],
)
def test_an_open_here_document_names_its_delimiter(line, delimiter):
    assert ask(line)["delimiter"] == delimiter


def test_input_goes_to_an_entered_container_until_exit():
    lab = a_lab()

    entered = ask("kubectl exec -it report -- sh", lab)["enters"]
    line = {"ask": "line", "line": "cat /etc/hostname", "inside": entered["argv"]}

    assert entered["argv"] == ["kubectl", "exec", "-it", "report", "--", "sh", "-c"]
    assert queries.answer(lab, line)["stdout"] == "report\n"
    assert "enters" not in ask("kubectl exec -it nobody -- sh")
    assert "not found" in ask("kubectl exec -it nobody -- sh")["stderr"]


def test_a_line_can_read_the_previous_exit_status():
    lab = a_lab()

    def after(line: str, status: int) -> dict:
        return queries.answer(lab, {"ask": "line", "line": line, "status": status})

    assert after("echo $?", 3)["stdout"] == "3\n"
    assert after("[ $? -ne 0 ] && kubectl create ns later", 1)["waits"]
    assert after("echo $?", 0)["stdout"] == "0\n"


def test_help_in_an_exam_suggests_nothing_that_is_refused_or_could_cost_points():
    lab = a_lab()
    lab.sessions.state.is_exam = True

    text = ask("help", lab)["stdout"]

    assert "watch kubectl get pods" in text and "curl http://" in text
    assert not re.search(r"trace|, request|with request|power-off worker|scale deployment", text)


def test_help_suggests_only_what_this_lab_has():
    lab = a_lab()
    typed(lab, "kubectl delete deployment --all")
    assert "  kubectl create deploy web " in ask("help", lab)["stdout"]

    typed(lab, "kubectl create deployment api --image=nginx")
    assert "  kubectl scale deployment api --replicas=8 " in ask("help", lab)["stdout"]
