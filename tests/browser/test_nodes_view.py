"""The Nodes view shows where requests go, and makes room as the cluster grows."""

from playwright.sync_api import expect

from tests.browser.learner import Learner
from tests.browser.visitor import Visit, Visitor

WIRED_PODS = """() => {
  const ends = [...document.querySelectorAll("[data-service='default/pay'] circle")]
    .map((end) => end.getBoundingClientRect());
  return [...document.querySelectorAll("#scene [data-kind=Pod]")].filter((pod) => {
    const { left, right, top, bottom } = pod.getBoundingClientRect();
    return ends.some((end) => end.right > left && end.left < right && end.bottom > top && end.top < bottom);
  }).map((pod) => [pod.querySelector("b").textContent, pod.dataset.phase]);
}"""
# A teacher's lesson may only have `shows` and a task's `control`.
WITHOUT_FIGURES = """{
  const parse = JSON.parse;
  const shows = ["users", "services", "members", "resources", "addresses"];
  const plain = (step) => ({ ...step, figures: [], shows, do: step.do && { ...step.do, control: "power worker-3" } });
  JSON.parse = (text) => parse(text, (key, value) => key === "controls" && Array.isArray(value) ? [] : value?.figures ? plain(value) : value);
}"""


def check_requests_reach_a_pod_stop_at_its_dead_node_and_find_its_replacement(
    learner: Visitor,
) -> None:
    page = learner.page
    broken = page.locator("[data-service='default/pay'] [data-wire=broken]")
    assert page.evaluate(WIRED_PODS) == [["pay", "ok"]]

    page.get_by_role("button", name="Power off worker-3").click()
    learner.advance(5)
    expect(broken).to_have_count(1)
    assert page.evaluate(WIRED_PODS) == []

    learner.advance(420)
    expect(broken).to_have_count(0)
    assert page.evaluate(WIRED_PODS) == [["pay", "ok"]]


def check_a_small_laptop_fits_a_new_node_and_many_more_pods(learner: Visitor) -> None:
    page = learner.page

    page.get_by_role("button", name="Add a node").click()
    learner.advance_until(learner.node("worker-5"), step_s=30)
    learner.kubectl("create deployment many --image=nginx --replicas=41")
    learner.advance(60)

    expect(page.locator("#scene [data-kind=Pod]")).to_have_count(52)
    for worker in page.locator("#scene [data-node]").all():
        expect(worker).to_be_in_viewport(ratio=0.99)


def test_a_lesson_without_figures_has_its_control_in_the_nodes_view(visit: Visit) -> None:
    visitor = visit()
    visitor.page.add_init_script(WITHOUT_FIGURES)
    learner = Learner(visitor)
    learner.wait_for_task()
    scene = learner.page.locator("#scene")
    expect(scene.locator(".lit")).to_have_attribute("data-node", "worker-3")
    expect(scene.locator(".lit")).to_have_css("filter", "none")
    expect(scene.locator("[data-node=worker-1]")).not_to_have_css("filter", "none")
    expect(scene.locator("[data-kind=Pod]").first).to_contain_text("10.244.")
    expect(scene.locator("[data-kind=Ingress], [data-power]")).to_have_count(0)

    learner.page.locator("#control [data-do=power-off]").click()

    expect(scene.locator("[data-node=worker-3]")).to_contain_text("powered off")


def test_a_cluster_loses_a_node_and_then_grows(visit: Visit) -> None:
    learner = visit("en", 1280, 630, panels="").open_lab()
    check_requests_reach_a_pod_stop_at_its_dead_node_and_find_its_replacement(learner)
    learner.page.get_by_role("button", name="Power on worker-3").click()
    learner.advance(120)
    check_a_small_laptop_fits_a_new_node_and_many_more_pods(learner)


def test_a_phone_shows_the_whole_warning_about_a_missing_ingress_controller(visit: Visit) -> None:
    learner = visit("en", 1280, 630, panels="").open_lab()
    learner.kubectl("scale deployment --all -n ingress-nginx --replicas=0")
    learner.advance(60)

    learner.page.set_viewport_size({"width": 390, "height": 664})

    expect(learner.page.locator("[data-stacked] [data-term=failed]").first).to_be_visible()
    warning = learner.page.locator("[data-stacked] [data-term=no-controller]")
    assert warning.evaluate("(label) => label.scrollWidth - label.clientWidth") == 0
