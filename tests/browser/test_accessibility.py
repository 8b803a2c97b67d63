"""Using ClusterLab by ear, by keyboard, in a zoomed window and in forced colors."""

import re

import pytest
from playwright.sync_api import Page, expect

from clusterlab.content.tasks.registry import find_task
from tests.support.browser.browser_site import update_latest
from tests.support.browser.classroom import Classroom
from tests.support.browser.exam import Exam
from tests.support.browser.learner import Learner
from tests.support.browser.listener import Listener
from tests.support.browser.reach import zoom_problems
from tests.support.browser.visitor import Visit, replace_text
from tests.support.server.lesson_steps import BAKERY
from tests.support.server.on_call import link_to
from tests.support.server.running import Site

pytestmark = pytest.mark.slow


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).press("Enter")


def test_a_lab_announces_results_once_and_offers_why(visit: Visit) -> None:
    visitor = visit(panels="terminal")
    page, listener = visitor.page, Listener(visitor.page)
    visitor.open_lab()

    visitor.enter_command("kubectl get pods")
    received = listener.hear("status Running")
    assert received.count("pay-") == 1
    assert ", ready 1/1, status Running, restarts 0, age " in received
    tree = page.context.new_cdp_session(page).send("Accessibility.getFullAXTree")["nodes"]
    lines = {each.get("name", {}).get("value", "") for each in tree if not each["ignored"]}
    (row,) = (each for each in lines if each.startswith("pay-") and "status Running" in each)
    assert row in received
    assert "ready 1/1" not in visitor.terminal_text()

    visitor.power_off("worker-3")
    visitor.advance_until(page.get_by_role("button", name="Why?", exact=True).first)
    assert "pay-" not in listener.hear("worker-3 lost power.*Button: Why?")
    assert page.locator("[data-caption] button").first.evaluate("each => each.tabIndex") == 0
    press(page, "Play")
    listener.hear("The lab is running")
    assert zoom_problems(page) == []


def test_the_page_and_a_modal_dialog_each_keep_an_ordinary_live_region(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    visitor.open_lab()
    page_region = page.locator("body > [aria-live=polite]")
    expect(page_region).to_have_count(1)

    visitor.from_menu("").get_by_role("button", name="Connect kubectl").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Download kubeconfig").click()
    dialog.get_by_text("Manage kubeconfigs (1)").click()
    dialog.get_by_role("button", name="Revoke").click()
    listener.hear("Revoked")
    expect(dialog.locator("[aria-live=polite]")).to_have_count(1)
    expect(page_region).to_have_count(1)

    page.keyboard.press("Escape")
    press(page, "Play")
    listener.hear("The lab is running")


def test_a_lessons_step_is_read_from_its_start_and_its_answer_shows_in_forced_colors(
    visit: Visit,
) -> None:
    visitor = visit(forced_colors="active")
    page, listener = visitor.page, Listener(visitor.page)
    learner = Learner(visitor, at="plug/predict")
    listener.hear("about to lose power.*with kubectl run.*how many")

    learner.press("b", "Tab")
    borders = page.locator(".answer").evaluate_all(
        "all => all.map(each => getComputedStyle(each).borderStyle)"
    )
    assert borders == ["solid", "double", "solid", "solid", "solid"]
    learner.press("Enter")
    listener.hear("Power off worker-3")
    expect(page.locator("#step-start")).to_be_focused()


def test_tab_leads_from_the_terminal_to_continue_once_the_task_is_done(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    learner = Learner(visitor, at="ask/do")
    field = page.locator("#terminal textarea")

    visitor.enter_command("kubectl get pods")
    assert listener.hear("Button: Continue").count("Button: Continue") == 1
    expect(field).to_be_focused()
    learner.press("Tab")
    expect(learner.continue_button).to_be_focused()
    # The shortcut mustn't become a loop.
    learner.tab_to("#terminal textarea")
    learner.press("Tab")
    expect(page.get_by_role("separator")).to_be_focused()


def test_a_saved_file_leads_on_to_the_terminal(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    learner = Learner(visitor, at="reboot")
    learner.answer("predict", "b")
    area = page.locator("#editor .cm-content")
    expect(area.locator(".cm-activeLine")).to_contain_text("___")

    replace_text(area, "tolerationSeconds: 90")
    learner.press("Control+s")
    listener.hear("Button: Open the terminal")
    learner.press("Tab", "Enter")
    expect(page.locator("#terminal textarea")).to_be_focused()


def test_an_error_is_not_repeated_while_it_is_being_fixed(visit: Visit) -> None:
    visitor = visit()
    page = visitor.page
    learner = Learner(visitor, "you-only-say-how-many", at="number/do")
    area, note = page.locator("#editor .cm-content"), page.locator("[data-line-note]")
    expect(area).to_contain_text("replicas: 4")
    pod = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    %s: nginx\n"
    replace_text(area, pod % "imag")
    area.press("Control+Enter")
    expect(note).to_contain_text(re.compile("Line 8: .*Check its spelling.*What kubectl said"))

    first = note.element_handle()
    area.press("Control+Home")
    learner.press("End", "Space")
    assert first.evaluate("note => note.isConnected")

    replace_text(area, pod % "image")
    # The file is on its way until this script has returned.
    advice = area.evaluate(
        """async (area) => {
          area.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", ctrlKey: true }));
          await new Promise(requestAnimationFrame);
          return document.querySelector("#coach")?.textContent ?? "";
        }"""
    )
    assert "imag" not in advice
    expect(page.locator("#editor .said")).to_contain_text("created")


def test_the_focus_stays_near_a_deleted_pod(visit: Visit) -> None:
    visitor = visit()
    page = visitor.page
    visitor.open_lab()
    pods = page.locator("#scene button[data-kind=Pod]:visible")

    for opens_inspector in (False, True):
        key = str(pods.first.get_attribute("data-key"))
        pod = page.locator(f'#scene button[data-key="{key}"]')
        visitor.show_tab("terminal")
        visitor.enter_command(f"kubectl delete pod {key.split('/')[1]} --wait=false")
        pod.focus()
        if opens_inspector:
            page.keyboard.press("Enter")
            expect(page.locator("#inspector [data-close]")).to_be_focused()
        visitor.advance(60)
        expect(pod).to_have_count(0)
        if opens_inspector:
            page.keyboard.press("Escape")
        expect(page.locator("#scene [data-kind=Pod]:focus")).to_be_visible()


def test_no_tab_stop_beside_an_endings_rule_is_silent(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    learner = Learner(visitor, "build-once-run-anywhere")
    finished = f"step = '', phase = '', done_at = begun_at, shop_source = '{BAKERY}'"
    update_latest(visitor.site, "lessons_run", finished)
    page.reload()
    expect(page.locator(".ending-shop iframe")).to_be_visible()

    learner.tab_to(".recap-rule [data-term=layer]")
    listener.hear("[Ll]ayer: ")
    learner.press("Tab")
    expect(page.get_by_role("button", name="Take the challenge")).to_be_focused()


def test_the_editor_says_its_indentation_and_tab_leaves_it(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    area = visitor.open_lab().open_editor()
    replace_text(area, "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a")
    listener.hear("Indent 2")
    area.press("ArrowUp")
    expect(page.locator(".help-bar b")).to_have_text("metadata")
    assert "metadata" not in listener.hear("Indent 0")
    area.press("F1")
    listener.hear("metadata: ")
    before = area.inner_text()

    area.press("Tab")
    expect(area).not_to_be_focused()
    area.click()
    area.press("Escape")
    page.evaluate("() => { const later = Date.now() + 60_000; Date.now = () => later; }")
    area.press("Tab")
    expect(area).not_to_be_focused()
    assert area.inner_text() == before


def test_a_button_is_explained_only_once(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    visitor.open_lab()
    page.keyboard.press("Tab")
    page.locator("#scene [data-power=worker-1]").focus()
    listener.hear("Stops the machine")

    page.locator("#scene [data-power=worker-2]").focus()
    expect(page.locator("#tip")).to_contain_text("power-off worker-2")
    expect(page.locator("#scene [data-power=worker-2]")).to_have_accessible_description("")
    page.keyboard.press("Enter")
    assert "Stops the machine" not in listener.hear("worker-2")


def test_shortcuts_and_animations_can_be_turned_off(visit: Visit) -> None:
    visitor = visit(animated=True).open_lab()
    page = visitor.page
    for name in ("Menu", "Accessibility", "Single-key shortcuts", "Animations"):
        press(page, name)
    page.reload()
    visitor.wait_for_lab()

    page.keyboard.press("x")
    visitor.wait_for_redraw()
    expect(page.locator("#terminal")).to_be_hidden()
    assert page.evaluate("document.getAnimations().length") == 0
    # A crowd that stands still is drawn once, without a worker.
    expect(page.locator("[data-travelers]")).to_have_attribute("width", re.compile(r"\d+"))
    assert page.workers == []
    visitor.show_tab("terminal")
    page.locator("#terminal textarea").press("x")
    visitor.wait_for_prompt("x")


@pytest.mark.running_labs
def test_a_survival_level_by_ear_in_a_zoomed_window(visit: Visit) -> None:
    visitor = visit(width=683, height=325)
    page, listener = visitor.page, Listener(visitor.page)
    page.goto(f"{visitor.site.url}/tasks")
    page.get_by_role("button", name="Survive any one node").click()
    listener.hear("requests to pay fail.*Button: Why?")
    assert zoom_problems(page) == []

    press(page, "Why?")
    listener.hear("worker-2 lost power")
    assert zoom_problems(page) == []
    page.locator("#loop [data-step]").last.dispatch_event("click")
    listener.hear("The button now says “Try to prevent it”")
    press(page, "Close")
    with visitor.frozen_clocks():
        press(page, "Scale pay up")
        listener.hear("Ready pay pods: . of 2. The pods are on worker-. and worker-")
    assert zoom_problems(page) == []

    press(page, "Break it again")
    assert "Over budget: " in listener.hear("It survived, but it’s over budget")
    assert zoom_problems(page) == []


def test_an_alert_by_ear_in_a_zoomed_window(visit: Visit) -> None:
    visitor = visit(width=683, height=325)
    page, listener = visitor.page, Listener(visitor.page)
    page.goto(visitor.submit(link_to("cant-pay", "selector-typo")))
    listener.hear("Click the dark")
    assert zoom_problems(page) == []

    page.locator("[data-kind=Dark][data-key=services]").press("Enter")
    listener.hear("The Services are cart, pay, and web")
    expect(page.locator("#scene :focus")).to_have_count(1)
    page.locator("#result").press("Enter")
    page.locator("#terminal textarea").click()
    expect(page.locator("body[data-typing]")).to_have_count(0)
    assert zoom_problems(page) == []

    press(page, "Hint")
    listener.hear("There are three hints")
    press(page, "Stop and see the review")
    assert zoom_problems(page) == []
    press(page, "I don’t know")
    listener.hear("Not restored")
    expect(page.locator("#review > h2")).to_be_focused()
    expect(page.locator("#picture [data-kind=Node]").first).to_be_attached()
    assert zoom_problems(page) == []


@pytest.mark.running_labs
def test_a_repaired_alert_names_its_next_button(visit: Visit) -> None:
    visitor = visit()
    page, listener = visitor.page, Listener(visitor.page)
    page.goto(visitor.submit(link_to("cant-pay", "selector-typo")))
    listener.hear("Click the dark")

    visitor.enter_command("kubectl set selector service pay app=pay")
    listener.hear("served again.*Button: Explain it")


def test_a_task_and_an_exam_in_a_zoomed_window(visit: Visit) -> None:
    visitor = visit()
    page = visitor.page
    page.goto(visitor.submit("/tasks/start", mode="practice", task="fix-a-service"))
    visitor.wait_for_prompt()
    assert zoom_problems(page) == []

    exam = Exam(visitor, [find_task("fix-a-service", seed) for seed in (1, 2)])
    page.goto(f"{visitor.site.url}/tasks")
    page.locator("#full-exam").press("Enter")
    expect(page.get_by_role("timer")).to_be_visible()
    # A request that is intercepted as the page closes would fail the next test.
    page.unroute_all(behavior="wait")
    page.remove_listener("response", exam.on_response)
    expect(page.get_by_role("link", name="Next task")).to_be_visible()
    assert zoom_problems(page) == []


def test_a_student_hears_a_question_in_a_zoomed_window(visit: Visit, site: Site) -> None:
    room, student = Classroom(visit, site), visit()
    page, listener = student.page, Listener(student.page)
    page.goto(student.submit(f"/join/{room.code}", name="gold tern"))
    listener.hear("gold tern")

    room.page.locator("#next").click()
    room.next("Ask")
    expect(page.get_by_role("radio").first).to_be_attached()

    listener.hear(r"\?")
    assert zoom_problems(page) == []
