"""Whole journeys: a node dies, a Korean lesson on a phone, a class vote and a graded task."""

import re

import pytest
from playwright.sync_api import expect

from clusterlab.accounts.visitors import HANGUL_TO_LATIN
from tests.support.browser.classroom import Classroom
from tests.support.browser.known_variant import use_selector_fault
from tests.support.browser.learner import Learner
from tests.support.browser.visitor import ALL_PANELS, PHONE, Visit
from tests.support.server.running import Site

GRACE_S = 50
OFF = {"ko": "전원이 꺼졌어요", "en": "was powered off"}
HANGUL = {latin: hangul for hangul, latin in HANGUL_TO_LATIN.items()}


@pytest.mark.parametrize("lang", ["ko", pytest.param("en", marks=pytest.mark.soak)])
def test_the_story_follows_a_dead_worker_from_outage_to_recovery(visit: Visit, lang: str) -> None:
    learner = visit(lang, panels=ALL_PANELS).open_lab()
    name = "worker-3"
    assert learner.error_percent() == 0

    learner.power_off(name)

    # Users notice immediately. The control plane notices after the grace period.
    learner.advance(1)
    learner.wait_until(lambda: learner.error_percent() > 0, learner.error_percent)
    expect(learner.not_ready_mark(name)).to_have_count(0)
    learner.advance_until_not_ready(name)
    expect(learner.story("[data-question] summary")).to_contain_text(re.compile(r"\d"))
    at = learner.story_seconds(name, OFF[lang])
    assert GRACE_S - 12 <= learner.story_seconds(name, "NotReady") - at <= GRACE_S + 12

    # The pods are evicted after their toleration and replaced on other nodes.
    learner.advance_until_calm()
    assert learner.lab_seconds() - at > GRACE_S + 300
    learner.wait_until(lambda: learner.error_percent() == 0, learner.error_percent)
    learner.enter_command("kubectl get pods -o wide")
    learner.wait_for_output(rf"Terminating.*{name}")
    running = re.findall(r"1/1\s+Running.*(worker-\d)", learner.terminal_text())
    # The shop has eleven pods. The bare pod never comes back.
    assert len([each for each in running if each != name]) == 11

    # The page explains the outcome before and after the node returns.
    questions = learner.story("[data-question]")
    expect(questions).to_have_count(2)
    learner.from_fault_menu(name).click()
    learner.advance(120)
    empty = {"ko": "비어", "en": "still empty"}[lang]
    expect(questions.filter(has_text=empty)).to_be_visible()


@pytest.mark.slow
def test_a_korean_lesson_can_be_played_on_a_phone(visit: Visit) -> None:
    visitor = visit("ko", scheme="dark", beats=True, bypass_csp=True, **PHONE)
    learner = Learner(visitor, "why-three-not-four")
    page, column = learner.page, learner.column

    learner.wait_for_phase("do")
    page.get_by_role("button", name="cp-3 전원 끄기").tap()
    expect(column).to_contain_text("한 대가 꺼져도")
    page.get_by_role("button", name="cp-4 전원 끄기").tap()
    expect(column).to_have_attribute("data-at", "limit/after")
    learner.tap_continue()
    expect(column).to_have_attribute("data-at", "revive/do")
    # The second tap of a double tap lands on the new step's buttons, and must do nothing.
    page.get_by_role("button", name="힌트", exact=True).dispatch_event("click", {"detail": 2})
    page.get_by_role("button", name="힌트", exact=True).tap()
    expect(column).to_contain_text("힌트 1 / 3")
    assert learner.visitor.axe_violations() == []
    for button in ("next", "next", "solve"):
        column.locator(f"[data-help={button}]").tap()
    learner.wait_for_phase("after")
    learner.tap_continue()
    learner.wait_for_phase("predict")
    learner.tap_answer("c")
    page.locator("#diagram").get_by_role("button", name="케이블").tap()
    learner.fast_forward("cable")
    learner.wait_for_phase("after")


@pytest.mark.slow
def test_a_class_joins_votes_and_sees_the_answer(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, start='[data-teach][value="sheet:a-node-dies"]')
    projector = room.project("ko")
    expect(projector.locator("#poster [data-code]")).to_contain_text(room.code[:3])
    hangul = "".join(HANGUL.get(each, each) for each in room.code)
    phone = {"width": 390, "height": 844}
    tern = room.type_code("gold tern", "en", **phone)
    hare = room.type_code("회색 토끼", "ko", typed=hangul, bypass_csp=True, **phone)
    newt = room.join("white newt", "en")
    expect(room.page.locator("#students")).to_contain_text("회색 토끼")

    # Learners get a question in their own language, and the answers stay hidden.
    room.next("Start class")
    tern.page.get_by_role("link", name="Explore the lab").click()
    expect(tern.page.locator("#class-bar")).to_contain_text("gold tern")
    expect(tern.page.locator("body.lab:not(.loading)")).to_be_attached()
    tern.page.get_by_role("link", name="Back to class").click()
    room.next("Ask")
    for learner, letter in ((tern, "a"), (hare, "b"), (newt, "?")):
        learner.page.locator(f'input[value="{letter}"]').check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("3")
    expect(hare.page.locator("#column")).to_contain_text("모르겠어요")
    room.page.locator("#show-students").click()
    # A raised hand is listed first even after the learner has answered.
    tern.page.get_by_role("button", name="Raise hand").click()
    expect(tern.page.get_by_label("What’s your question?")).to_be_focused()
    expect(room.page.locator("#students [data-need=hand]")).to_contain_text("gold tern")
    assert hare.axe_violations() == [] and room.instructor.axe_violations() == []
    room.next("Close question")
    expect(room.page.locator("[data-group=a]").first).to_contain_text("gold tern")
    expect(room.page.locator("#students [data-need=hand]")).to_contain_text("gold tern")
    expect(projector.locator("[data-poll] b")).to_have_count(0)
    room.next("Show answers")
    expect(projector.locator("[data-poll] b")).to_have_count(4)

    # The shared lab shows which answer is right.
    room.next("Run it")
    expect(tern.page.locator(".answer[data-result=correct]")).to_contain_text("Nothing")
    expect(projector.locator("[data-poll] [data-result=correct]")).to_be_visible()


def check_the_score_leads_to_the_checks_without_covering_them(visitor):
    page, failure = visitor.page, "The request got no response."
    score, checks = page.locator("#task-score"), page.get_by_role("list", name="Checks")
    visitor.resize(1366, 650)
    expect(score).to_be_in_viewport(ratio=0.9)
    expect(score).to_contain_text(failure)

    score.get_by_role("button", name="Checks").click()

    expect(checks).to_be_in_viewport(ratio=0.99)
    expect(checks).to_contain_text(failure)
    expect(score).not_to_contain_text(failure)
    box = score.bounding_box()
    assert box["y"] + box["height"] <= checks.bounding_box()["y"]
    visitor.resize(1440, 900)


@pytest.mark.slow
@pytest.mark.running_labs
def test_a_learner_solves_a_task_with_a_hint_and_live_checks(visit: Visit) -> None:
    visitor = visit(bypass_csp=True)
    page = visitor.page
    use_selector_fault(visitor.site)
    page.goto(visitor.submit("/tasks/start", mode="practice", task="fix-a-service"))
    task = page.get_by_role("region", name="Fix a Service")
    expect(task.locator("#task-text > p code")).to_have_count(4)
    namespace, _, url, app = task.locator("#task-text > p code").all_inner_texts()
    port = url.rpartition(":")[2]

    task.get_by_role("button", name="Show a hint (6 left)").click()
    expect(task.get_by_label("Hints").locator("li")).to_have_text(
        [re.compile("have any endpoints")]
    )
    expect(page.locator(f'.apps-place [data-key="{namespace}/{app}"]').first).to_be_visible()

    visitor.wait_for_prompt()
    visitor.enter_command(f"kubectl -n {namespace} set selector service {app} app={app}")
    expect(task.locator("b[data-announce]")).to_have_text("2 of 4 points so far")
    check_the_score_leads_to_the_checks_without_covering_them(visitor)
    assert visitor.axe_violations() == []

    manifest = f"""apiVersion: v1
kind: Service
metadata: {{name: {app}, namespace: {namespace}}}
spec: {{ports: [{{port: {port}, targetPort: 80}}], selector: {{app: {app}}}}}"""
    visitor.open_editor().press("ControlOrMeta+a")
    page.keyboard.insert_text(manifest)
    page.reload()
    expect(page.locator("#editor .cm-content")).to_contain_text("targetPort: 80")
    page.get_by_role("button", name="Apply Ctrl+Enter").click()
    expect(task.locator("b[data-announce]")).to_have_text("Solved! All checks pass.")
    expect(task.get_by_role("img", name="Check passed")).to_have_count(3)

    page.get_by_role("tab", name="Terminal").click()
    visitor.enter_command(f"kubectl edit service {app} -n {namespace}")
    page.locator("#editor .cm-line", has_text=re.compile("^metadata:$")).click()
    page.keyboard.press("End")
    page.keyboard.insert_text("\n  finalizers: [example.com/keep]")
    page.locator("#editor .apply").click()
    expect(page.locator("#editor .said")).to_contain_text("edited")

    # On a phone, the terminal starts closed. It still has the output from before the reloads.
    page.get_by_role("tab", name="Terminal").click()
    page.set_viewport_size({"width": 390, "height": 844})
    page.reload()
    opener = page.get_by_role("tab", name="Terminal")
    expect(opener).to_be_visible()
    expect(page.locator("#terminal")).to_be_hidden()
    opener.click()
    visitor.wait_for_output(f"service/{app} selector updated")
    visitor.focus_terminal()
    visitor.resize(390, 360)
    expect(page.locator(f'[data-app$="/{app}"] [data-kind=Pod]').first).to_be_in_viewport(ratio=0.9)
    visitor.resize(390, 844)
    # This command is still running when the attempt ends.
    visitor.wait_for_prompt()
    visitor.enter_command("kubectl create configmap late && kubectl get pods --watch")
    visitor.wait_for_output("configmap/late created")
    page.get_by_role("tab", name="Task").click()
    expect(page.locator("#terminal")).to_be_hidden()

    task.get_by_role("button", name="Finish").click()
    expect(page).to_have_url(re.compile("/results$"))
    expect(page.locator("main")).to_contain_text("kubectl apply -f example.yaml")
    expect(page.locator("main").get_by_text("kubectl edit")).to_have_count(1)
    expect(page.locator("main")).to_contain_text("kubectl create configmap late")
