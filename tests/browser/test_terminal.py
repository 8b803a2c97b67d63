"""The terminal: editing, completion, pasting, copying, interrupting and keyboard focus."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.visitor import PHONE, Visit, Visitor


def open_terminal(visit: Visit, lang: str = "en", **more: object) -> Visitor:
    """Open a lab and focus its terminal."""
    learner = visit(lang, panels="terminal", **more).open_lab()
    if more.get("is_mobile"):
        learner.page.locator("[data-tab=terminal]").tap()
    learner.page.locator("#terminal").scroll_into_view_if_needed()
    expect(learner.page.locator("#terminal textarea")).to_be_attached()
    learner.page.locator("#terminal textarea").focus()
    learner.wait_for_prompt()
    return learner


def advance_until_prompt(learner: Visitor, prompt: str) -> None:
    """Run the lab until the terminal shows this prompt and an empty line."""
    learner.advance_until(lambda: learner.prompt() == prompt)


def press(page: Page, *keys: str) -> None:
    """Press keys one after the other."""
    for key in keys:
        page.keyboard.press(key)


def paste(page: Page, text: str) -> None:
    """Paste text without using the system clipboard."""
    page.locator("#terminal textarea").evaluate(
        """(target, text) => {
          const clipboardData = new DataTransfer();
          clipboardData.setData("text/plain", text);
          target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        }""",
        text,
    )


def swipe(page: Page, target: Locator, down: int) -> None:
    """Swipe down over an element."""
    box = target.bounding_box()
    assert box
    tool = page.context.new_cdp_session(page)
    at = {"x": box["x"] + 60, "y": box["y"] + 60}
    tool.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [at]})
    for step in range(1, 6):
        there = {**at, "y": at["y"] + down * step / 5}
        tool.send("Input.dispatchTouchEvent", {"type": "touchMove", "touchPoints": [there]})
    tool.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})


def test_opening_the_terminal_focuses_it(visit: Visit) -> None:
    page = visit(panels="").open_lab().page

    page.locator("[data-tab=terminal]").click()

    expect(page.locator("#terminal textarea")).to_be_focused()


def test_a_line_can_be_edited_and_recalled_from_history(visit: Visit) -> None:
    learner = open_terminal(visit)
    page = learner.page
    page.keyboard.type("get nodesX")
    press(page, "Backspace", "Home")
    page.keyboard.type("kubectl ")
    learner.wait_for_prompt("kubectl get nodes")
    press(page, "End", "Control+ArrowLeft", "Control+k")
    page.keyboard.type("pods")
    learner.wait_for_prompt("kubectl get pods")
    press(page, "Enter")
    learner.wait_for_output(r"1/1\s+Running")

    page.keyboard.type("half")
    press(page, "ArrowUp")
    learner.wait_for_prompt("kubectl get pods")
    press(page, "ArrowDown")
    learner.wait_for_prompt("half")
    press(page, "Control+u")
    page.reload()
    learner.wait_for_lab()
    page.locator("#terminal textarea").focus()
    learner.wait_for_prompt()
    press(page, "ArrowUp")

    learner.wait_for_prompt("kubectl get pods")


def test_tab_completes_a_word_or_lists_the_choices(visit: Visit) -> None:
    learner = open_terminal(visit)
    page = learner.page

    page.keyboard.type("kubectl desc")
    press(page, "Tab")
    page.keyboard.type("deploym")
    press(page, "Tab")
    page.keyboard.type("ca")
    press(page, "Tab")
    learner.wait_for_prompt("kubectl describe deployments cart")
    press(page, "Control+u")
    page.keyboard.type("power-off worker")
    press(page, "Tab")
    learner.wait_for_prompt("power-off worker-")
    press(page, "Tab")

    learner.wait_for_output("worker-1  worker-2  worker-3  worker-4")
    learner.wait_for_prompt("power-off worker-")


def test_pasted_lines_run_in_their_order_and_the_last_one_waits(visit: Visit) -> None:
    learner = open_terminal(visit)

    paste(
        learner.page,
        "kubectl get deployment cart \\\n -o name\nkubectl get service pay -o name\nkubectl get \x1b[31mpods",
    )

    learner.wait_for_output(r"deployment.apps/cart\n[\s\S]*service/pay\n")
    # The escape character was removed.
    learner.wait_for_prompt("kubectl get [31mpods")


def test_a_manifest_is_pasted_written_changed_in_the_editor_and_applied(visit: Visit) -> None:
    learner = open_terminal(visit)
    page = learner.page
    manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: greeting}\ndata:\n  a: before\n"

    paste(page, f"cat > greeting.yaml <<END\n{manifest}END\n")
    learner.wait_for_output(r"> kind: ConfigMap\n")
    learner.advance_until(lambda: page.locator("#editor .head b").text_content() == "greeting.yaml")
    expect(page.locator("#terminal textarea")).to_be_focused()
    page.locator("[data-tab=editor]").click()
    page.locator("#editor .cm-line", has_text="a: before").click()
    press(page, "End", *["Backspace"] * 6, *"after")
    page.locator("#editor .apply").click()
    learner.advance_until(page.locator("#editor .said", has_text="configmap/greeting created"))

    page.locator("[data-tab=terminal]").click()
    learner.enter_command(
        "kubectl get cm greeting -o yaml | grep after; grep -c after greeting.yaml"
    )
    learner.advance_until_output(r"a: after\n[^$]*\n1\n")


def test_the_prompt_shows_the_working_directory(visit: Visit) -> None:
    learner = open_terminal(visit)
    page = learner.page

    learner.enter_command("mkdir -p demo/base && cd demo")
    advance_until_prompt(learner, "~/demo $")
    page.keyboard.type("cd ba")
    press(page, "Tab", "Enter")
    advance_until_prompt(learner, "~/demo/base $")
    learner.enter_command("nano new.yaml")
    expect(page.locator("#editor .head b")).to_have_text("demo/base/new.yaml")
    page.reload()
    page.locator("#terminal textarea").focus()
    advance_until_prompt(learner, "~/demo/base $")
    learner.enter_command("cd")
    advance_until_prompt(learner, "$")


def test_an_interactive_shell_runs_in_a_container_until_exit(visit: Visit) -> None:
    learner = open_terminal(visit)

    learner.enter_command("kubectl run tmp -it --rm --restart=Never --image=busybox -- sh")
    learner.advance_until_output("press")
    advance_until_prompt(learner, "/ #")
    learner.enter_command("cd /etc")
    advance_until_prompt(learner, "/etc #")
    learner.enter_command("ls hosts; hostname")
    learner.advance_until_output(r"\nhosts\ntmp\n")
    learner.enter_command("exit")
    learner.advance_until_output(r'pod "tmp" deleted from default namespace')
    learner.enter_command("kubectl get service pay -o name")
    learner.advance_until_output("service/pay")


def test_kubectl_debug_opens_a_shell_in_an_ephemeral_container(visit: Visit) -> None:
    learner = open_terminal(visit)

    learner.enter_command("kubectl debug report -it --image=busybox -c tools")
    advance_until_prompt(learner, "/ #")
    learner.enter_command("hostname")
    learner.advance_until_output(r"\nreport\n")
    learner.enter_command("exit")
    learner.advance_until_output("the ephemeral container will not be restarted")


def test_exit_leaves_a_chroot_before_the_node_shell(visit: Visit) -> None:
    learner = open_terminal(visit)

    learner.enter_command("kubectl debug node/worker-1 -it --image=busybox")
    advance_until_prompt(learner, "/ #")
    learner.enter_command("chroot /host")
    learner.enter_command("cd /etc/kubernetes")
    advance_until_prompt(learner, "/etc/kubernetes #")
    learner.enter_command("exit")
    advance_until_prompt(learner, "/ #")
    learner.enter_command("cat /host/etc/hostname")
    learner.advance_until_output(r"\nworker-1\n")
    learner.enter_command("exit")
    advance_until_prompt(learner, "$")


CURSOR = """() => {
  const cursor = document.querySelector("#terminal .xterm-cursor")?.getBoundingClientRect();
  const screen = document.querySelector("#terminal .xterm-screen").getBoundingClientRect();
  return cursor ? (cursor.left - screen.left) / 7.2 : -1;
}"""


def test_korean_takes_two_cells_and_the_cursor_knows_it(visit: Visit) -> None:
    learner = open_terminal(visit, "ko")
    page = learner.page
    page.keyboard.insert_text("파드 목록")
    press(page, "ArrowLeft", "Backspace", "Home")
    page.keyboard.type("# ")
    learner.wait_for_prompt("# 파드 록")

    def cells() -> float:
        return float(page.evaluate(CURSOR))

    learner.wait_until(lambda: cells() == pytest.approx(4, abs=0.3), cells)


def test_korean_characters_have_no_gaps_between_them(visit: Visit) -> None:
    learner = open_terminal(visit, "ko")
    page = learner.page
    page.keyboard.insert_text("파드")
    learner.wait_for_prompt("파드")

    # A character nearly fills its two cells, whichever fonts are installed.
    gap = """() => {
      const row = [...document.querySelectorAll("#terminal .xterm-rows span")].find((each) => each.textContent.includes("파"));
      return parseFloat(getComputedStyle(row).letterSpacing) || 0;
    }"""
    learner.wait_until(lambda: abs(page.evaluate(gap)) < 3, lambda: page.evaluate(gap))


def test_help_is_in_korean_on_a_korean_page(visit: Visit) -> None:
    learner = open_terminal(visit, "ko")

    learner.enter_command("help")

    learner.wait_for_output("먼저 해 볼 만한 세 가지")


def test_a_wide_table_scrolls_sideways_and_other_lines_are_folded(visit: Visit) -> None:
    learner = open_terminal(visit, **PHONE)
    page = learner.page
    screen = page.locator("#terminal .screen")
    overflow = "(screen) => screen.scrollWidth - screen.clientWidth"
    assert screen.evaluate(overflow) <= 0

    learner.enter_command("kubectl get pods -o wide")
    learner.wait_for_output("NOMINATED NODE")
    learner.wait_until(lambda: screen.evaluate(overflow) > 200, lambda: screen.evaluate(overflow))
    learner.enter_command("power-off a-machine-that-nobody-knows-and-whose-name-is-long")
    learner.wait_for_output("There is no machine")

    edge = screen.evaluate("(screen) => screen.getBoundingClientRect().right")
    row = (
        page.locator("#terminal .xterm-rows > *")
        .filter(has_text="There is no")
        .locator("span")
        .last
    )

    def is_folded() -> bool:
        box = row.bounding_box()
        return bool(box and box["x"] + box["width"] <= edge + 1)

    learner.wait_until(is_folded, row.bounding_box)


def test_control_c_copies_the_selection_or_else_interrupts(visit: Visit) -> None:
    learner = open_terminal(visit, permissions=["clipboard-read", "clipboard-write"])
    page = learner.page
    page.keyboard.type("kubectl")
    learner.wait_for_prompt("kubectl")
    row = page.locator("#terminal .xterm-rows > *").filter(has_text="kubectl").last.bounding_box()
    assert row
    page.mouse.dblclick(row["x"] + 7.2 * 5, row["y"] + row["height"] / 2)

    press(page, "Control+c")
    learner.wait_until(
        lambda: page.evaluate("navigator.clipboard.readText()") == "kubectl",
        lambda: page.evaluate("navigator.clipboard.readText()"),
    )
    learner.wait_for_prompt("kubectl")
    press(page, "Control+c")

    learner.wait_for_prompt()
    learner.wait_for_output(r"\$ kubectl\^C")


def test_the_stop_button_interrupts_a_running_command(visit: Visit) -> None:
    learner = open_terminal(visit)
    learner.enter_command("kubectl get pods -w")
    learner.advance_until_output("Running")

    learner.page.locator("#terminal .waiting").click()

    learner.wait_for_output(r"\^C")
    learner.enter_command("kubectl get service pay -o name")
    learner.wait_for_output("service/pay")


@pytest.mark.parametrize("keys", [["Tab"], ["k", "Escape", "Tab"], ["k", "Shift+Tab"]])
def test_the_keyboard_leaves_the_terminal(visit: Visit, keys: list[str]) -> None:
    learner = open_terminal(visit)
    area = learner.page.locator("#terminal textarea")
    expect(area).to_have_accessible_name(re.compile("Tab"))
    expect(area).to_be_focused()

    press(learner.page, *keys)

    expect(area).not_to_be_focused()


def test_a_viewers_command_is_refused_in_the_terminal(visit: Visit) -> None:
    viewer = visit(panels="terminal").open_lab(visit(panels="").open_lab().share_link("viewer"))

    viewer.enter_command("power-off worker-1")

    viewer.wait_for_output("only")
    viewer.wait_for_prompt()


def test_on_a_phone_the_terminal_takes_focus_fits_the_screen_and_scrolls(visit: Visit) -> None:
    learner = visit(**PHONE).open_lab()
    page = learner.page
    page.locator("[data-tab=terminal]").tap()
    expect(page.locator("#terminal textarea")).to_be_attached()

    page.locator("#terminal").tap()

    expect(page.locator("#terminal textarea")).to_be_focused()
    learner.enter_command("kubectl get pods -o wide")
    learner.wait_for_output("NOMINATED NODE")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    learner.enter_command("help")
    learner.wait_for_output("start-process")
    # Output that doesn't fit is shown from its first line.
    expect(page.locator("#terminal .xterm-rows > *").first).to_have_text("$ help")
    first = page.locator("#terminal .xterm-rows > *").first
    before = first.inner_text()
    swipe(page, page.locator("#terminal"), 150)
    expect(first).not_to_have_text(before)
