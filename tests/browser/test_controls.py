"""The lab's controls: scaling, rollouts, power, playback and the manifest editor."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

BROKEN = (
    "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: nginx\nspec:\n  replicas: many\n"
)
VALID = """apiVersion: apps/v1
kind: Deployment
metadata: {name: nginx}
spec:
  replicas: 2
  selector: {matchLabels: {app: nginx}}
  template:
    metadata: {labels: {app: nginx}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: 10m}}}]
"""


def check_scaling_by_mouse_and_by_keyboard(learner: Visitor) -> None:
    page = learner.page
    cart = page.locator("#inspector [data-replicas=cart]")

    cart.locator("button[data-do=scale]").last.click()
    learner.advance(60)
    expect(cart.locator("[data-scaler] b")).to_have_text("5 / 5")
    cart.locator("button[data-do=scale]").first.focus()
    page.keyboard.press("Enter")
    learner.advance(60)
    expect(cart.locator("[data-scaler] b")).to_have_text("4 / 4")


def check_a_bad_rollout_is_undone(learner: Visitor) -> None:
    page = learner.page

    learner.enter_command("kubectl set image deployment/web *=registry.example/web:oops")
    learner.advance_until_output("image updated")
    learner.open_panel("inspector")
    page.locator("#inspector [data-replicas=web] > button").click()
    expect(page.locator("#inspector")).to_contain_text("oops")
    learner.enter_command("kubectl get pods -l app=web -w")
    learner.advance_until_output("ErrImagePull|ImagePullBackOff")
    page.keyboard.press("Control+c")

    learner.open_panel("inspector")
    page.get_by_role("button", name="Roll back").click()
    learner.advance(120)

    expect(page.locator("#inspector [data-fold=image]")).not_to_contain_text("oops")
    expect(page.locator("#inspector [data-scaler] b")).to_have_text("6 / 6")


def check_without_a_quorum_writes_wait_and_traffic_flows(learner: Visitor) -> None:
    page = learner.page
    learner.power_off("cp-1")
    learner.power_off("cp-2")
    learner.advance(10)
    control = page.locator("#scene").get_by_role("group", name="Control plane")
    expect(control).to_have_attribute("data-blocked", "true")
    expect(control).to_contain_text("No quorum")

    learner.select("Pod", "default/report")
    expect(page.locator("#inspector [data-part=status] > b")).to_have_text("Ready")
    learner.close_inspector()

    learner.enter_command("kubectl scale deployment/web --replicas=5")

    waits = page.locator("#terminal .waiting")
    expect(waits).to_be_visible()
    learner.advance(1)
    expect(waits).to_have_text(re.compile(r"quorum.*\ss · Ctrl-C"))
    learner.advance_until_output("Error from server|error:")
    assert learner.error_percent() < 1
    learner.power_on("cp-1")
    learner.power_on("cp-2")
    learner.advance(120)
    expect(control).not_to_have_attribute("data-blocked", "true")
    learner.enter_command("kubectl scale deployment/web --replicas=5")
    learner.advance_until_output("deployment.apps/web scaled")
    learner.advance(60)
    learner.open_panel("inspector")
    web = page.locator("#inspector [data-replicas=web]")
    expect(web.locator("[data-scaler] b")).to_have_text("5 / 5")


def check_the_editor_marks_an_invalid_line_and_applies_a_valid_manifest(learner: Visitor) -> None:
    page = learner.page
    area = learner.open_editor()

    replace_text(area, BROKEN)
    area.press("Control+Enter")
    problem = page.locator("#editor .problems")
    learner.advance_until(problem.filter(has_text="replicas"))
    expect(problem).to_contain_text("replicas must be a number 6:3  json: cannot unmarshal")
    expect(page.locator("#editor .cm-line:has(.cm-lintRange-error)")).to_have_text(
        "  replicas: many"
    )
    problem.get_by_role("button").click()
    expect(area).to_be_focused()
    expect(page.locator("#editor .help-bar b")).to_have_text("replicas")
    expect(page.locator("#editor .save-status")).to_be_hidden()
    replace_text(area, VALID)
    area.press("Control+Enter")

    learner.open_panel("inspector")
    learner.advance_until(page.locator("#inspector [data-replicas=nginx]"))


TWO_ERRORS = """apiVersion: apps/v1
kind: Deployment
metadata:
  name: late
spec:
  replicas: many
  selector:
    matchLabels: {app: late}
  template:
    metadata:
      labels: {app: late}
    spec:
      containers:
      - name: one
        image: nginx:1.27
        ports:
        - containerPort: http
"""


@pytest.mark.parametrize("lang", ["ko", pytest.param("en", marks=pytest.mark.soak)])
def test_the_editor_scrolls_to_the_first_error(visit: Visit, lang: str) -> None:
    learner = visit(lang).open_lab()
    page = learner.page
    area = learner.open_editor()
    replace_text(area, TWO_ERRORS)

    area.press("Control+Enter")

    problems = page.locator("#editor .problems li")
    learner.advance_until(problems)
    expect(problems).to_have_count(2)
    plain = {"ko": "replicas 값은 숫자여야 해요", "en": "replicas must be a number"}[lang]
    expect(problems.first.locator("b")).to_have_text(plain)
    wrong = page.locator("#editor .cm-line:has(.cm-lintRange-error)").first
    expect(wrong).to_have_text("  replicas: many")
    learner.wait_for_redraw()
    expect(wrong).to_be_in_viewport(ratio=0.99)


def check_the_keyboard_indents_in_the_editor_and_leaves_it(learner: Visitor) -> None:
    area = learner.open_editor()
    replace_text(area, "kind: Pod")

    area.click()
    area.press("Home")
    area.press("Tab")
    expect(area.locator(".cm-line")).to_have_text("  kind: Pod")
    area.press("Escape")
    area.press("Tab")

    expect(area).not_to_be_focused()
    expect(area.locator(".cm-line")).to_have_text("  kind: Pod")


def check_tab_moves_through_the_editor_without_indenting(learner: Visitor) -> None:
    page = learner.page
    area = learner.open_editor()
    expect(area).to_be_visible()
    before = area.inner_text()
    page.locator("#editor .apply").focus()

    page.keyboard.press("Tab")
    expect(area).to_be_focused()
    expect(page.locator("#leave-editor")).to_be_visible()
    page.keyboard.press("Tab")

    expect(area).not_to_be_focused()
    assert area.inner_text() == before


def check_the_terminal_and_the_editor_keep_their_contents_when_switching_tabs(
    learner: Visitor,
) -> None:
    page = learner.page
    area = learner.open_editor()
    replace_text(area, "kind: Pod")
    page.locator("[data-tab=editor]").focus()

    page.keyboard.press("ArrowLeft")

    expect(page.locator("[data-tab=terminal]")).to_be_focused()
    learner.enter_command("kubectl get pods -o name")
    learner.wait_for_output("pod/web")
    page.locator("[data-tab=editor]").click()
    expect(area).to_have_text("kind: Pod")
    page.locator("[data-tab=terminal]").click()
    assert "pod/web" in learner.terminal_text()


def check_a_double_click_powers_a_machine_off_once(learner: Visitor) -> None:
    row = learner.machine_row("worker-2")

    # The lab responds between the two clicks, so the second one lands on the Power on button.
    with learner.frozen_clocks():
        learner.power_off("worker-2")
        learner.finish_double_click()
    learner.sync()

    expect(learner.page.locator("#inspector [data-machine] [data-level]")).to_have_text(["off"])
    expect(row).to_contain_text("off")
    events = learner.story("li").filter(has_text="worker-2 was powered off")
    expect(events).to_have_count(1)


def check_the_toolbar_plays_speeds_up_and_pauses_the_lab(learner: Visitor) -> None:
    page, speed = learner.page, learner.page.locator("#pace")
    expect(speed).to_have_text("Paused")

    page.locator("#play").click()
    learner.wait_until(lambda: learner.lab_seconds() > 0, learner.lab_seconds)
    for faster in ("2×", "4×"):
        learner.choose_speed(faster)
        expect(page.locator("#speed summary")).to_have_text(f"Lab speed {faster}")
        expect(speed).to_have_text(f"Lab speed {faster}")
    page.locator("#play").click()

    expect(speed).to_have_text("Paused")
    assert learner.sync() == learner.sync()


def check_a_disconnected_worker_becomes_not_ready_and_recovers(learner: Visitor) -> None:
    page = learner.page
    learner.select("Node", "worker-2")

    page.locator("#inspector button[data-do=cut]").first.click()
    learner.advance_until_not_ready("worker-2")
    page.locator("#inspector button[data-do=heal]").first.click()
    learner.advance(30)

    expect(learner.not_ready_mark("worker-2")).to_have_count(0)


def test_everything_works_without_a_mouse(visit: Visit) -> None:
    learner = visit()
    page = learner.page
    page.goto(learner.site.url)
    button = page.get_by_role("button", name="Lab", exact=True)
    for _ in range(20):
        page.keyboard.press("Tab")
        if button.evaluate("node => node === document.activeElement"):
            break
    page.keyboard.press("Enter")
    page.wait_for_url("**/lab/**", wait_until="commit")
    learner.wait_for_lab()

    found = "document.activeElement.closest('[data-kind]')?.dataset.key ?? ''"
    for _ in range(80):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.matches('#scene *')"):
            break
    page.keyboard.press("ArrowRight")
    name = page.evaluate(found)
    assert name.startswith("worker-"), "the keys never came to a worker of the picture"
    page.keyboard.press("Enter")
    expect(page.locator("#inspector header")).to_contain_text(name)
    for _ in range(5):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.dataset.do ?? ''") == "power-off":
            break
    page.keyboard.press("Enter")

    expect(page.locator("[data-caption]")).to_contain_text("lost power")
    expect(page.locator("#inspector button[data-do=power-on]").first).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("#inspector header")).to_have_count(0)
    assert page.evaluate(found) == name, "the focus is back where it came from"


def check_pods_keep_serving_when_their_kubelet_is_killed(learner: Visitor) -> None:
    page = learner.page
    learner.select("Node", "worker-2")
    learner.unfold("processes")

    page.locator("#inspector button[data-do=kill-process]").filter(has_text="kubelet").click()
    expect(page.locator("[data-caption]")).to_contain_text("kubelet stopped")
    learner.advance_until_not_ready("worker-2")
    assert learner.error_percent() == 0
    page.locator("#inspector button[data-do=start-process]").click()
    learner.advance(30)

    expect(learner.not_ready_mark("worker-2")).to_have_count(0)


def check_a_fourth_control_plane_node_raises_the_quorum_but_not_the_fault_tolerance(
    learner: Visitor,
) -> None:
    page = learner.page
    count = page.locator("[data-card=plane]")
    learner.toggle_details()
    expect(count).to_contain_text("3 of 3 up, can lose 1")

    page.locator("#inspector button[data-do=add-control-plane]").click()
    learner.advance(180)
    expect(count).to_contain_text("4 of 4 up, can lose 1")
    learner.select("Node", "cp-4")
    learner.unfold("processes")
    page.locator("#inspector button[data-do=remove-control-plane]").click()
    learner.advance(60)

    expect(count).to_contain_text("3 of 3 up, can lose 1")


def test_changing_workloads(visit: Visit) -> None:
    learner = visit(panels="charts machines").open_lab()
    check_scaling_by_mouse_and_by_keyboard(learner)
    check_a_bad_rollout_is_undone(learner)
    learner.close_inspector()
    learner.enter_command("clear")
    check_without_a_quorum_writes_wait_and_traffic_flows(learner)


def test_editing_a_manifest(visit: Visit) -> None:
    learner = visit().open_lab()
    check_tab_moves_through_the_editor_without_indenting(learner)
    check_the_keyboard_indents_in_the_editor_and_leaves_it(learner)
    check_the_terminal_and_the_editor_keep_their_contents_when_switching_tabs(learner)
    check_the_editor_marks_an_invalid_line_and_applies_a_valid_manifest(learner)


def test_breaking_and_adding_machines(visit: Visit) -> None:
    learner = visit(panels="charts machines").open_lab()
    check_pods_keep_serving_when_their_kubelet_is_killed(learner)
    learner.close_inspector()
    check_a_disconnected_worker_becomes_not_ready_and_recovers(learner)
    learner.close_inspector()
    check_a_fourth_control_plane_node_raises_the_quorum_but_not_the_fault_tolerance(learner)


def test_controlling_time_and_power(visit: Visit) -> None:
    learner = visit(animated=True).open_lab()
    check_the_toolbar_plays_speeds_up_and_pauses_the_lab(learner)
    check_a_double_click_powers_a_machine_off_once(learner)
