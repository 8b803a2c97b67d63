"""The stage shows where requests go and why a pod doesn't fit, plays each change, and makes room as the cluster grows."""

import re

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.known_variant import use_selector_fault
from tests.support.browser.learner import Learner
from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow

COUNTDOWN = re.compile(r"\d:\d\d")
HUNGRY_POD = """
apiVersion: v1
kind: Pod
metadata: {name: hungry}
spec:
  containers: [{name: app, image: nginx, resources: {requests: {cpu: 1900m}}}]
"""
WATCH_MOTION = """{
  globalThis.motion = new Set();
  globalThis.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      motion.add("worker");
    }
  };
  const { animate } = Element.prototype;
  Element.prototype.animate = function (...args) {
    if (this.closest("[data-stage]")) motion.add("flight");
    return animate.apply(this, args);
  };
  for (const type of ["animationstart", "transitionrun"]) {
    addEventListener(type, ({ target }) => target.closest("[data-stage]") && motion.add("css"));
  }
}"""
# A teacher's lesson may only have `shows` and a task's `control`.
WITHOUT_FIGURES = """{
  const parse = JSON.parse;
  const shows = ["users", "services", "members", "resources", "addresses"];
  const plain = (step) => ({ ...step, figures: [], shows, do: step.do && { ...step.do, control: "power worker-3" } });
  JSON.parse = (text) => parse(text, (key, value) => value?.figures ? plain(value) : value);
}"""
READ_MAP = """(stage) => {
  const boxOf = (selector) => stage.querySelector(selector).getBoundingClientRect();
  const parts = ["[data-card=customers]", "[data-kind=Service]", "[data-part=workers]", "[data-part=plane]"].map(boxOf);
  const workers = [...stage.querySelectorAll("[data-part=workers] [data-node]")].map((each) => each.getBoundingClientRect());
  return {
    inOrder: parts.slice(1).every((part, i) => part.left > parts[i].left),
    inRows: workers.slice(1).every((worker, i) => worker.top >= workers[i].bottom),
    wired: new Set([...stage.querySelectorAll("path[data-service]")].map((wire) => wire.dataset.to)).size,
    fits: stage.offsetHeight <= stage.closest(".cluster-viewport").offsetHeight,
  };
}"""


def read_all(elements: Locator, expression: str) -> list:
    return elements.evaluate_all(f"all => all.map((each) => {expression})")


def check_selecting_a_service_marks_its_endpoints(learner: Visitor) -> None:
    marked = learner.page.locator("[data-marks~=related]")
    expect(marked).to_have_count(0)

    learner.select("Service", "default/cart")

    expect(marked).to_contain_text(["cart"] * 4)
    expect(marked).to_have_count(4)
    learner.close_inspector()
    expect(marked).to_have_count(0)


def check_pods_are_as_wide_as_their_requests_only_while_one_does_not_fit(learner: Visitor) -> None:
    page = learner.page
    pods = page.locator("#scene [data-node=worker-3] [data-kind=Pod]")

    def widths() -> dict[str, int]:
        return dict(read_all(pods, "[each.dataset.key.match(/\\/([a-z]+)/)[1], each.offsetWidth]"))

    equal = widths()
    assert equal["pay"] == equal["web"]

    learner.kubectl("apply -f app.yaml", HUNGRY_POD)
    expect(page.locator("[data-queue] [data-key='default/hungry']")).to_be_visible()
    expect(page.locator("[data-wanted]")).to_have_count(4)
    assert widths()["web"] == pytest.approx(widths()["pay"] * 400 / 250, abs=3)
    learner.kubectl("delete pod hungry")
    expect(page.locator("[data-wanted]")).to_have_count(0)
    learner.wait_for_value(widths, equal)


def check_the_picture_is_one_tab_stop(learner: Visitor) -> None:
    page = learner.page
    stop = page.locator("#scene button:not([tabindex='-1'])")
    expect(stop).to_have_accessible_name("Power off worker-1")

    stop.focus()
    page.keyboard.press("ArrowLeft")

    expect(stop).to_be_focused()
    expect(page.locator("[data-node=worker-1] [data-kind]:focus")).to_have_count(1)
    page.keyboard.press("Tab")
    expect(page.locator("#scene :focus")).to_have_count(0)


def check_requests_reach_a_pod_stop_at_its_dead_node_and_find_its_replacement(
    learner: Visitor,
) -> None:
    page = learner.page
    wires = page.locator("path[data-service='default/pay']")
    outcome = "[each.dataset.to, each.dataset.wire]"
    learner.wait_for_value(lambda: read_all(wires, outcome), [["worker-3", "served"]])

    page.get_by_role("button", name="Power off worker-3").click()
    learner.advance(5)
    learner.wait_for_value(lambda: read_all(wires, outcome), [["worker-3", "failed"]])
    expect(page.locator("[data-caption]")).to_contain_text("worker-3")
    expect(page.locator("[data-pile]")).to_have_attribute("data-pile", "machine worker-3")
    expect(page.locator("[data-speech]")).to_contain_text("I still list it as Ready")
    expect(page.locator("[data-node=worker-3] [data-countdown]")).to_contain_text(COUNTDOWN)

    learner.advance(420)
    host = page.locator("[data-node]:has([data-phase=ok][data-key^='default/pay-'])")
    learner.wait_for_value(
        lambda: read_all(wires, outcome), [[host.get_attribute("data-node"), "served"]]
    )


def check_the_plain_picture_is_remembered_and_keeps_the_routes(learner: Visitor) -> None:
    page = learner.page
    routes = page.locator("path[data-to-pod]")
    pods = sorted(read_all(routes, "each.dataset.toPod"))
    expect(page.locator("#scene[data-shop] [data-dots]")).to_have_count(0)

    for name in ("Menu", "Accessibility", "Plain diagram"):
        page.get_by_role("button", name=name, exact=True).click()
    expect(page.locator("#scene:not([data-shop]) [data-dots]")).to_have_count(1)
    page.reload()
    learner.wait_for_lab()

    expect(page.locator("#scene:not([data-shop]) [data-dots]")).to_have_count(1)
    learner.wait_for_value(lambda: sorted(read_all(routes, "each.dataset.toPod")), pods)
    assert len(pods) == 11


def check_a_small_laptop_fits_a_new_node_and_many_more_pods(learner: Visitor) -> None:
    page = learner.page

    page.locator("#add summary").click()
    page.locator("#add").get_by_role("button", name="Add a node").click()
    page.keyboard.press("Escape")
    learner.advance_until(learner.node("worker-5"), step_s=30)
    learner.kubectl("create deployment many --image=nginx --replicas=41")
    learner.advance(60)

    expect(page.locator("#scene [data-kind=Pod]")).to_have_count(52)
    for worker in page.locator("#scene [data-node]").all():
        expect(worker).to_be_in_viewport(ratio=0.99)


def test_a_lesson_without_figures_has_its_control_on_the_stage(visit: Visit) -> None:
    visitor = visit()
    visitor.page.add_init_script(WITHOUT_FIGURES)
    learner = Learner(visitor)
    learner.wait_for_task()
    scene = learner.page.locator("#place [data-stage]")
    expect(scene.locator(".lit")).to_have_attribute("data-node", "worker-3")
    expect(scene.locator(".lit")).to_have_css("outline-style", "solid")
    expect(scene.locator("[data-node=worker-1]")).to_have_css("outline-style", "none")
    expect(scene.locator("[data-kind=Pod]").first).to_contain_text("10.244.")
    expect(scene.locator("[data-kind=Ingress]")).to_have_count(0)

    scene.locator(".lit [data-power]").click()

    expect(scene.locator("[data-node=worker-3]")).to_have_attribute("data-look", "off")


def test_a_cluster_is_explored_loses_a_node_and_then_grows(visit: Visit) -> None:
    learner = visit("en", 1280, 630, panels="", bypass_csp=True).open_lab()
    check_the_picture_is_one_tab_stop(learner)
    check_selecting_a_service_marks_its_endpoints(learner)
    check_pods_are_as_wide_as_their_requests_only_while_one_does_not_fit(learner)
    check_requests_reach_a_pod_stop_at_its_dead_node_and_find_its_replacement(learner)
    learner.page.get_by_role("button", name="Power on worker-3").click()
    learner.advance(120)
    check_the_plain_picture_is_remembered_and_keeps_the_routes(learner)
    check_a_small_laptop_fits_a_new_node_and_many_more_pods(learner)


def test_a_panel_shrinks_a_laptops_picture_but_never_rearranges_it(visit: Visit) -> None:
    visitor = visit()
    page = visitor.open_challenge("nobody-left-to-decide")
    stage = page.locator("#scene")

    for opener, panel in (
        (page.get_by_role("tab", name="Terminal"), "#terminal"),
        (visitor.node("worker-1"), "#inspector"),
    ):
        opener.click()
        expect(page.locator(panel)).to_be_visible()
        for size in ((1280, 720), (1366, 650), (1440, 900), (1920, 950)):
            visitor.resize(*size)
            visitor.wait_for_value(
                lambda: stage.evaluate(READ_MAP),
                {"inOrder": True, "inRows": True, "wired": 4, "fits": True},
            )


def test_six_workers_stay_in_rows_whichever_tool_a_lesson_has_open(visit: Visit) -> None:
    visitor = visit(width=1366, height=650)
    page = visitor.open_challenge("nobody-left-to-decide")
    visitor.wait_for_prompt()
    for _ in range(2):
        visitor.enter_command("add-worker")
    expect(visitor.node("worker-6")).to_be_visible()
    stage = page.locator("[data-stage]")

    for opener in (
        *(page.get_by_role("tab", name=each) for each in ("Terminal", "Editor")),
        visitor.node("worker-1"),
    ):
        opener.click()
        visitor.wait_for_value(
            lambda: stage.evaluate(READ_MAP),
            {"inOrder": True, "inRows": True, "wired": 4, "fits": True},
        )


def test_a_task_gets_neither_a_caption_nor_a_countdown(visit: Visit) -> None:
    visitor = visit()
    page = visitor.page
    use_selector_fault(visitor.site)
    page.goto(visitor.submit("/tasks/start", mode="practice", task="fix-a-service"))
    page.get_by_role("tab", name="Cluster").click()
    worker = page.locator("[data-node=worker-1]")

    worker.get_by_role("button", name="Power off").click()
    expect(worker).to_have_attribute("data-look", "off")
    visitor.advance(20)

    expect(worker).to_contain_text("Ready")
    expect(worker).not_to_contain_text(COUNTDOWN)
    expect(page.locator("[data-caption]", has_text="worker-1")).to_have_count(0)


@pytest.mark.parametrize("is_animated", [True, False])
def test_nothing_moves_with_reduced_motion(visit: Visit, is_animated: bool) -> None:
    learner = visit(animated=is_animated, beats=True, panels="")
    page = learner.page
    page.add_init_script(WATCH_MOTION)
    learner.open_lab()

    page.locator("#play").click()
    learner.wait_until(lambda: learner.lab_seconds() > 0, learner.lab_seconds)
    page.get_by_role("button", name="Scale pay up").click()
    expect(page.locator("[data-node] [data-key^='default/pay-']")).to_have_count(2)
    page.get_by_role("button", name="Power off worker-3").click()
    expect(page.locator("[data-node=worker-3]")).to_have_attribute("data-look", "off")
    learner.advance(1)

    def motion() -> list[str]:
        return page.evaluate("[...motion].sort()")

    # A busy page skips beats, so only the traffic is certain to move.
    learner.wait_until(lambda: "worker" in motion() if is_animated else motion() == [], motion)


def test_pods_are_scheduled_while_the_picture_is_hidden(visit: Visit) -> None:
    learner = visit(animated=True, panels="").open_lab()
    page = learner.page
    page.locator("#play").click()
    page.add_style_tag(content="[data-shape] { display: none !important }")

    page.locator("[aria-label='Scale pay up']").dispatch_event("click")

    expect(page.locator("[data-node] [data-key^='default/pay-']")).to_have_count(2)
    assert learner.errors == []
