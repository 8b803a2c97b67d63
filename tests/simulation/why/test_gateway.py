"""Why?, the rematch and the chaos test behind a Gateway."""

import json

import pytest

from simulation.chaos.planning import plan_test
from simulation.chaos.report import Rules
from simulation.chaos.trial import run_failure
from simulation.chaos.wording import ReportFormatter
from simulation.kernel.records import Json
from simulation.kube.faults.repeats import list_repeatable_actions
from simulation.kube.rules.envoy_gateway import NAMESPACE, proxy_key
from simulation.rematch.match import WON, judge_attempt, set_up_match
from simulation.rematch.report import describe_match
from simulation.scenarios.runner import Snapshot
from simulation.why.story import write_sentences
from tests.narration.stories import JournaledLab

pytestmark = pytest.mark.slow
PROXY = proxy_key("default/shop").partition("/")[2]
SCALE = f"kubectl scale -n {NAMESPACE} deployment"
STOP_CONTROLLER = f"{SCALE} envoy-gateway --replicas=0; wait 30"
ROLL_OUT = "kubectl rollout restart deploy/cart; wait 60"
# It replaces web, because it serves / but has no page at /cart.
STOPS_ABRUPTLY = {
    "name": "web",
    "image": "shop.local/v2/booking:2.0",
    "readinessProbe": {"httpGet": None, "tcpSocket": {"port": 8080}},
}


def play(script: str) -> JournaledLab:
    return JournaledLab("gateway").play(script)


def told(lab: JournaledLab) -> str:
    """Return the keys of a story's sentences. A bar separates the steps."""
    steps = (" ".join(e.key for e in step.sentences) for step in lab.story("outage"))
    return " | ".join(steps).replace("why-", "")


def run_chaos_test(script: str, *kinds: str) -> Json:
    start, plan = plan_test(Snapshot.take_uncompressed(play(script).lab), Rules(kinds))
    return ReportFormatter().table(
        plan, [run_failure(start, plan.apps, each) for each in plan.failures]
    )


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (
            "power-off worker-2; wait 420",
            "machine-off only-proxy | listed-ready grace | waited might-return | replaced | cost no-second-proxy",
        ),
        (
            f"{STOP_CONTROLLER}; {ROLL_OUT}; {SCALE} envoy-gateway --replicas=1; wait 40",
            "command | proxies-frozen | then pod-scheduled | harm-no-controller service-failed"
            " | helped controller-back | cost needs-controller",
        ),
        (
            f"{STOP_CONTROLLER}; kubectl delete pod -n {NAMESPACE} --all; wait 40",
            "harm-unconfigured requests-failed | still-failing problem-readiness-unconfigured",
        ),
        (
            "power-off worker-4; wait 100",
            "proxies-frozen only-controller | listed-ready grace | harm-no-controller service-failed"
            " | waited might-return | still-failing needs-controller",
        ),
        (
            "kubectl delete gateway shop; wait 20",
            "command | proxy-deleted | harm-no-listener requests-failed | still-failing problem-gateway-missing",
        ),
        (
            "point-dns shop.local 203.0.113.10; wait 20; point-dns shop.local shop; wait 30",
            "host-pointed | harm-not-found requests-failed | host-pointed | cost not-the-app",
        ),
    ],
)
def test_why_tells_how_a_gateway_failed(script: str, expected: str) -> None:
    assert told(play(script)).endswith(expected)


def test_why_blames_a_rollout_s_errors_on_the_missing_retries() -> None:
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [STOPS_ABRUPTLY]}}}})
    restart = "kubectl rollout restart deploy/web; wait 60"
    lab = play(f"kubectl patch deploy web -p '{patch}'; wait 120; {restart}")

    assert "harm-stopping no-retry" in told(lab)
    assert write_sentences(lab.story("outage")[-1], str)[1] == (
        "The weak spot: web pods stop before requests stop coming."
    )


def test_the_rematch_s_hint_wins_after_the_proxy_s_node_is_lost() -> None:
    world = play("power-off worker-2; wait 60").lab.world
    before = Snapshot.take_uncompressed(play("").lab)
    match = set_up_match(before, list_repeatable_actions(world.outages.outages[-1], world.machines))
    command = describe_match(match, str)["hint"]["advice"].split("`")[1]

    assert [each.name for each in match.weak_apps] == [PROXY]
    assert judge_attempt(match, before).outcome != WON
    assert judge_attempt(match, Snapshot.take_uncompressed(play(command).lab)).outcome == WON


def test_the_chaos_test_names_the_proxy_and_the_controller_and_its_advice_works() -> None:
    shop = "kubectl delete pod report; kubectl scale deploy pay --replicas=2; wait 40"
    table = run_chaos_test(shop, "node")
    causes = {each["id"]: each["cells"]["default/Deployment/web"] for each in table["failures"]}
    advice = [
        f"{SCALE} {fix['name']} --replicas={change['value']}"
        for fix in table["fixes"]
        for change in fix["changes"]
        if change["field"] == "spec.replicas"
    ]

    assert causes["node/worker-2"]["cause"]["text"].startswith(f"The only `{PROXY}` pod")
    assert causes["node/worker-4"]["cause"]["text"].startswith("The only `envoy-gateway` pod")
    assert len(advice) == 2
    assert run_chaos_test("; ".join([shop, *advice]), "node")["status"] == "survived"


def test_the_chaos_test_sends_traffic_through_an_idle_gateway() -> None:
    idle = "; ".join(f"load 0/s http://shop.local/{each}" for each in ("", "cart", "pay"))
    hosts = """kubectl patch httproute shop --type=merge -p '{"spec":{"hostnames":["new.test"]}}'"""
    _, plan = plan_test(Snapshot.take_uncompressed(play(f"{idle}; {hosts}").lab), Rules(("node",)))

    assert "point-dns new.test default/shop" in plan.setup
    assert {each.name: each.routes for each in plan.apps if each.routes and not each.broken} == {
        "cart": ("new.test/cart",),
        "pay": ("new.test/pay",),
        "web": ("new.test/",),
    }
