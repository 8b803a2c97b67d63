"""On call, the terminal and the frames say only what a real cluster would. Each test has an ordinary lab as its control."""

import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import queries
from simulation.lab.commands import FAULTS
from simulation.projection.frame import CAUSE_TABLES, FrameFolder
from tests.support.engine.on_call import look, on_call, submit
from tests.support.engine.terminals import a_lab, read_session, start_session

POWER_BUTTONS = {"power-off", "power-on"}
DENY_ALL = """kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: lockdown}
spec: {podSelector: {matchLabels: {app: pay}}, policyTypes: [Ingress]}
END"""
ANNOTATE = "kubectl annotate ingress shop nginx.ingress.kubernetes.io"
SCHEDULER = """kubectl patch deploy pay -p '{"spec":{"template":{"spec":{"schedulerName":"x"}}}}'"""


@pytest.mark.parametrize(
    ("change", "line", "giveaway"),
    [
        (DENY_ALL, "curl -v http://shop.local/pay", "lockdown"),
        (DENY_ALL, "kubectl exec deploy/web -- curl -v http://pay", "lockdown"),
        ("kubectl delete svc pay", "kubectl get svc pay", "was deleted"),
        (f"{ANNOTATE}/rewrite-targte=/", "kubectl describe ingress shop", "Note:"),
        (f"{ANNOTATE}/ssl-redirect=maybe", "kubectl describe ingress shop", "Note:"),
        (SCHEDULER, "kubectl describe deploy pay", "Note:"),
        ("true", "pkill web", "kill-container"),
    ],
)
def test_no_command_gives_a_cause_away(change: str, line: str, giveaway: str) -> None:
    lab = a_lab()
    look(lab, f"{change}\nsleep 5")

    assert giveaway in look(lab, line).text
    assert giveaway not in look(on_call(lab), line).text


def test_verbose_curl_says_how_far_it_got() -> None:
    lab = on_call()
    reached = look(lab, "kubectl exec deploy/web -- curl -v http://pay").text
    look(lab, f"{DENY_ALL}\nsleep 5")
    dropped = look(lab, "kubectl exec deploy/web -- curl -v http://pay").text

    address = lab.world.store.get("Service", "default/pay").spec.cluster_ip
    assert f"*   Trying {address}:80...\n* Connected to pay ({address}) port 80\n" in reached
    assert f"*   Trying {address}:80...\ncurl: (28)" in dropped


def test_notes_about_what_is_not_simulated_stay() -> None:
    looked = look(on_call(), f"{ANNOTATE}/backend-protocol=GRPC")

    assert "ClusterLab does not simulate" in looked.text


@pytest.mark.parametrize("form", ["{}", "true && {}", "help {}"])
def test_only_the_power_buttons_are_left_of_the_lab_commands(form: str) -> None:
    lab = on_call()

    def is_refused(verb: str) -> bool:
        response = queries.answer(lab, {"ask": "line", "line": form.format(f"{verb} worker-1")})
        return [each["key"] for each in response["messages"]] == ["not-on-call"]

    # `cut` is also a real program.
    assert {verb for verb in FAULTS.keys() - {"cut"} if not is_refused(verb)} == POWER_BUTTONS
    assert "orders" not in queries.answer(lab, {"ask": "line", "line": "cut worker-1"})


@pytest.mark.parametrize("line", ["trace", "request http://shop.local/", "echo $(trace)"])
def test_request_and_trace_are_refused(line: str) -> None:
    assert "not available on call" in look(on_call(), line).text


def test_help_and_completion_offer_nothing_that_is_refused() -> None:
    lab = on_call()
    text = look(lab, "help").text

    assert set(text.replace(",", " ").split()) & {*FAULTS, "trace"} == POWER_BUTTONS
    assert set(queries.answer(lab, {"ask": "faults"})) == POWER_BUTTONS


def test_the_picture_is_not_told_where_a_request_went() -> None:
    question = {"ask": "line", "line": "curl http://shop.local/"}

    assert "request" in queries.answer(a_lab(), question)
    assert "request" not in queries.answer(on_call(), question)


@pytest.mark.parametrize("line", ["kubectl get pods", "kubectl scale deploy web --replicas=1"])
def test_a_hanging_command_does_not_say_why(line: str) -> None:
    lab = a_lab()
    for node in ("cp-1", "cp-2"):
        submit(lab, {"do": "power-off", "node": node})
    lab.advance(lab.now + 3 * SECOND)
    session = start_session(lab, line)

    assert read_session(lab, session)["waiting"]["key"] == "waiting-for-quorum"
    status = read_session(on_call(lab), session)
    assert status["waiting"]["key"] == "waiting-for-response" and status["blocked"]


def test_frames_have_no_causes() -> None:
    lab = a_lab()
    submit(lab, {"do": "power-off", "node": "worker-1"})
    lab.advance(lab.now + MINUTE)

    assert FrameFolder(lab).snapshot().keys() & CAUSE_TABLES
    assert not FrameFolder(on_call(lab)).snapshot().keys() & CAUSE_TABLES


@pytest.mark.parametrize(
    ("line", "kind", "known", "unknown"),
    [
        ("kubectl get pods -l app=pay", "Pod", {"status", "ready"}, {"node", "labels", "ip"}),
        ("kubectl get pods -l app=pay -o wide", "Pod", {"node", "ip"}, {"labels", "containers"}),
        ("kubectl get pods -l app=pay -o json", "Pod", {"labels", "containers", "ports"}, set()),
        ("kubectl get pods -l app=pay -o name", "Pod", {"workload"}, {"status", "ready"}),
        ("kubectl get service pay", "Service", {"ip"}, {"labels", "endpoints", "ports"}),
        ("kubectl describe service pay", "Service", {"labels", "endpoints", "ports"}, set()),
        ("kubectl describe service pay | grep Sel", "Service", {"labels"}, {"endpoints"}),
        ("kubectl get deployments,services", "Deployment", {"ready", "wanted"}, {"containers"}),
        ("kubectl describe ingress", "Ingress", {"rules"}, set()),
        ("kubectl get nodes", "Node", {"status", "is_cordoned"}, {"is_disk_full"}),
        ("ssh worker-1 systemctl status kubelet", "Machine", {"stopped"}, set()),
    ],
)
def test_a_line_s_facts_are_those_that_it_printed(line, kind, known, unknown):
    found = look(on_call(), line).facts

    facts = next(each for id, each in found.items() if id.startswith(f"{kind}/"))

    assert known <= facts.keys()
    assert not unknown & facts.keys()
