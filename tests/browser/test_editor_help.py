"""Completion, explanations and live errors in the manifest editor, and the gaps that learners fill."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n"


def check_the_editor_completes_explains_and_fixes_a_field(learner: Visitor) -> None:
    page = learner.page
    area = learner.open_editor()
    bar = page.locator("#editor .help-bar")
    errors = page.locator("#editor .cm-lintRange-error")

    replace_text(area, f"{POD}  contaners: []\n  ")
    expect(errors).to_have_text("contaners")
    area.press_sequentially("restartP")
    page.get_by_role("option", name="restartPolicy").click()
    page.get_by_role("option", name="Never").click()
    expect(area).to_contain_text("restartPolicy: Never")
    expect(bar).to_contain_text("종료된 컨테이너를 언제 재시작할지 정해요.")

    area.press("F8")
    bar.get_by_role("button", name="고치기").click()
    expect(area).to_contain_text("containers: []")
    expect(errors).to_have_count(0)

    replace_text(area, "")
    expect(bar.get_by_text("입력하면 자동 완성이 나오고")).to_be_visible()


def check_enter_indents_even_while_the_manifest_is_invalid(learner: Visitor) -> None:
    area = learner.open_editor()
    replace_text(area, "a:\n  - name: x\n    # Here.\n  - name: y")
    area.press("ArrowUp")
    area.press("End")

    for line in ("b:", "- c: 1", "d:", "- e", "- f"):
        area.press("Enter")
        learner.page.keyboard.insert_text(line)
        area.press("Escape")

    typed = area.locator(".cm-line").all_text_contents()[3:8]
    assert [len(line) - len(line.lstrip()) for line in typed] == [4, 6, 8, 10, 10]


def check_the_cursor_stays_visible_when_the_editor_shrinks(learner: Visitor) -> None:
    area = learner.open_editor()
    replace_text(area, "# comment\n" * 30 + "name: ___")
    area.press("Control+End")
    gap = area.get_by_text("___")
    expect(gap).to_be_in_viewport()

    learner.page.locator("#editor .cm-editor").evaluate("each => each.style.maxHeight = '80px'")
    learner.wait_for_redraw()

    expect(gap).to_be_in_viewport()


def test_a_lessons_gap_must_be_filled_and_takes_what_the_learner_types(visit: Visit) -> None:
    player = CoursePlayer(visit("en", bypass_csp=True), "debug-a-pod", at="sidecar")
    assert "sidecar/do" in player.positions()
    editor = player.page.locator("#editor")
    line = editor.locator(".cm-activeLine")
    expect(line).to_contain_text("___")

    player.continue_button.click()
    expect(editor.locator(".said")).to_contain_text("Fill in the ___ on line")
    player.column.locator(".sentence").focus()
    player.page.keyboard.type("Always")

    expect(line).to_have_text("restartPolicy: Always")
    expect(editor.locator(".said.bad")).to_have_count(0)
    player.continue_button.click()
    expect(player.column).to_have_attribute("data-at", "sidecar/after")


def check_a_tap_in_a_gap_selects_all_of_it(learner: Visitor) -> None:
    area = learner.open_editor()
    replace_text(area, "name: ___")
    area.press("Home")

    area.get_by_text("___").tap()
    learner.page.wait_for_function("() => String(getSelection()) === '___'")
    learner.page.keyboard.type("Always")

    expect(area).to_have_text("name: Always")


def test_a_commands_gap_must_be_filled_and_takes_what_the_learner_types(visit: Visit) -> None:
    player = CoursePlayer(visit("en", bypass_csp=True), "debug-a-pod", at="cpu")
    assert "cpu/do" in player.positions()
    terminal = player.page.locator("#terminal")

    expect(terminal).to_contain_text("=cpu=___")
    player.visitor.focus_terminal()
    player.page.keyboard.press("Control+u")
    player.page.keyboard.type("kubectl get deployments\n")
    expect(terminal).to_contain_text(re.compile("UP-TO-DATE.*=cpu=___", re.DOTALL))
    player.page.keyboard.press("Enter")
    expect(terminal).to_contain_text("Type your answer to replace ___")
    player.column.locator(".sentence").focus()
    player.page.keyboard.type("9")
    expect(terminal).to_contain_text(re.compile(r"=cpu=9(?!9)"))
    player.page.keyboard.press("Backspace")
    player.page.keyboard.type("700m\n")

    player.visitor.wait_until(lambda: player.position != "cpu/do", lambda: "stuck at cpu/do")
    expect(terminal).to_contain_text("resource requirements updated")


def test_the_editor_helps_with_a_manifest(visit: Visit) -> None:
    learner = visit("ko", has_touch=True).open_lab()
    check_the_editor_completes_explains_and_fixes_a_field(learner)
    check_a_tap_in_a_gap_selects_all_of_it(learner)
    check_enter_indents_even_while_the_manifest_is_invalid(learner)
    check_the_cursor_stays_visible_when_the_editor_shrinks(learner)
