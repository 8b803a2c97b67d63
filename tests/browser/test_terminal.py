"""The terminal under a learner's fingers: editing, completing, pasting, copying, interrupting, leaving."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import Visit, Visitor


def at_the_prompt(visit: Visit, lang: str = "en", **more: object) -> Visitor:
    """Bring a learner whose cursor is in the terminal."""
    learner = visit(lang, **more).open_lab()
    if more.get("is_mobile"):
        learner.page.locator(".parts [data-opens=terminal]").tap()
    learner.page.locator("#terminal").scroll_into_view_if_needed()
    expect(learner.page.locator("#terminal textarea")).to_be_attached()
    learner.page.locator("#terminal textarea").focus()
    learner.until_prompt("")
    return learner


def press(page: Page, *keys: str) -> None:
    """Press keys one after the other."""
    for key in keys:
        page.keyboard.press(key)


def paste(page: Page, text: str) -> None:
    """Paste a text as the clipboard of any machine would."""
    page.locator("#terminal textarea").evaluate(
        """(target, text) => {
          const clipboardData = new DataTransfer();
          clipboardData.setData("text/plain", text);
          target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        }""",
        text,
    )


def swipe(page: Page, target: Locator, down: int) -> None:
    """Move a finger down over something."""
    box = target.bounding_box()
    assert box
    tool = page.context.new_cdp_session(page)
    at = {"x": box["x"] + 60, "y": box["y"] + 60}
    tool.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [at]})
    for step in range(1, 6):
        there = {**at, "y": at["y"] + down * step / 5}
        tool.send("Input.dispatchTouchEvent", {"type": "touchMove", "touchPoints": [there]})
    tool.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})


def test_who_opens_the_terminal_types_into_it(visit: Visit) -> None:
    page = visit(beside="").open_lab().page

    page.locator("[data-tab=terminal]").click()

    expect(page.locator("#terminal textarea")).to_be_focused()


def test_a_line_is_edited_in_its_middle_and_found_again(visit: Visit) -> None:
    learner = at_the_prompt(visit)
    page = learner.page
    page.keyboard.type("get nodesX")
    press(page, "Backspace", "Home")
    page.keyboard.type("kubectl ")
    learner.until_prompt("kubectl get nodes")
    press(page, "End", "Control+ArrowLeft", "Control+k")
    page.keyboard.type("pods")
    learner.until_prompt("kubectl get pods")
    press(page, "Enter")
    learner.until_terminal(r"1/1\s+Running")

    page.keyboard.type("half")
    press(page, "ArrowUp")
    learner.until_prompt("kubectl get pods")
    press(page, "ArrowDown")
    learner.until_prompt("half")
    press(page, "Control+u")
    page.reload()
    learner.arrived()
    page.locator("#terminal textarea").focus()
    learner.until_prompt("")
    press(page, "ArrowUp")

    learner.until_prompt("kubectl get pods")


def test_tab_completes_what_the_page_knows_and_says_which_ways_there_are(visit: Visit) -> None:
    learner = at_the_prompt(visit)
    page = learner.page

    page.keyboard.type("kubectl desc")
    press(page, "Tab")
    page.keyboard.type("deploym")
    press(page, "Tab")
    page.keyboard.type("ca")
    press(page, "Tab")
    learner.until_prompt("kubectl describe deployments cart")
    press(page, "Control+u")
    page.keyboard.type("power-off worker")
    press(page, "Tab")
    learner.until_prompt("power-off worker-")
    press(page, "Tab")

    learner.until_terminal("worker-1  worker-2  worker-3  worker-4")
    learner.until_prompt("power-off worker-")


def test_pasted_lines_run_in_their_order_and_the_last_one_waits(visit: Visit) -> None:
    learner = at_the_prompt(visit)

    paste(
        learner.page,
        "kubectl get deployment cart \\\n -o name\nkubectl get service pay -o name\nkubectl get \x1b[31mpods",
    )

    learner.until_terminal(r"deployment.apps/cart\n[\s\S]*service/pay\n")
    # What a terminal would obey has been taken out.
    learner.until_prompt("kubectl get [31mpods")


def test_a_manifest_is_pasted_written_changed_in_the_editor_and_applied(visit: Visit) -> None:
    learner = at_the_prompt(visit)
    page = learner.page
    manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: greeting}\ndata:\n  a: before\n"

    paste(page, f"cat > greeting.yaml <<END\n{manifest}END\n")
    learner.until_terminal(r"> kind: ConfigMap\n")
    expect(page.locator("#editor .head b")).to_have_text("greeting.yaml")
    page.locator("#editor .cm-line", has_text="a: before").click()
    press(page, "End", *["Backspace"] * 6, *"after")
    page.locator("#editor .apply").click()
    expect(page.locator("#editor .said")).to_have_text("configmap/greeting created")

    page.locator("[data-tab=terminal]").click()
    learner.type("kubectl get cm greeting -o yaml | grep after; grep -c after greeting.yaml")
    learner.until_terminal(r"a: after\n[^$]*\n1\n")


def test_the_prompt_says_in_which_folder_the_terminal_stands(visit: Visit) -> None:
    learner = at_the_prompt(visit)
    page = learner.page

    learner.type("mkdir -p demo/base && cd demo")
    learner.until(lambda: learner.prompt() == "~/demo $", learner.prompt)
    page.keyboard.type("cd ba")
    press(page, "Tab", "Enter")
    learner.until(lambda: learner.prompt() == "~/demo/base $", learner.prompt)
    learner.type("nano new.yaml")
    expect(page.locator("#editor .head b")).to_have_text("demo/base/new.yaml")
    page.reload()
    page.locator("#terminal textarea").focus()
    learner.until(lambda: learner.prompt() == "~/demo/base $", learner.prompt)
    learner.type("cd")
    learner.until(lambda: learner.prompt() == "$", learner.prompt)


def test_lines_are_typed_into_a_container_until_exit(visit: Visit) -> None:
    learner = at_the_prompt(visit)

    learner.type("kubectl run tmp -it --rm --restart=Never --image=busybox -- sh")
    learner.until_terminal("press")
    learner.until(lambda: learner.prompt() == "/ #", learner.prompt)
    learner.type("cd /etc")
    learner.until(lambda: learner.prompt() == "/etc #", learner.prompt)
    learner.type("ls hosts; hostname")
    learner.until_terminal(r"\nhosts\ntmp\n")
    learner.type("exit")
    learner.until_terminal(r'pod "tmp" deleted from default namespace')
    learner.type("kubectl get service pay -o name")
    learner.until_terminal("service/pay")


def test_a_container_is_added_to_a_pod_to_type_into(visit: Visit) -> None:
    learner = at_the_prompt(visit)

    learner.type("kubectl debug report -it --image=busybox -c tools")
    learner.until(lambda: learner.prompt() == "/ #", learner.prompt)
    learner.type("hostname")
    learner.until_terminal(r"\nreport\n")
    learner.type("exit")
    learner.until_terminal("the ephemeral container will not be restarted")


def test_a_shell_within_a_nodes_files_leads_back_to_the_one_around_it(visit: Visit) -> None:
    learner = at_the_prompt(visit)

    learner.type("kubectl debug node/worker-1 -it --image=busybox")
    learner.until(lambda: learner.prompt() == "/ #", learner.prompt)
    learner.type("chroot /host")
    learner.type("cd /etc/kubernetes")
    learner.until(lambda: learner.prompt() == "/etc/kubernetes #", learner.prompt)
    learner.type("exit")
    learner.until(lambda: learner.prompt() == "/ #", learner.prompt)
    learner.type("cat /host/etc/hostname")
    learner.until_terminal(r"\nworker-1\n")
    learner.type("exit")
    learner.until(lambda: learner.prompt() == "$", learner.prompt)


CURSOR = """() => {
  const cursor = document.querySelector("#terminal .xterm-cursor")?.getBoundingClientRect();
  const screen = document.querySelector("#terminal .xterm-screen").getBoundingClientRect();
  return cursor ? (cursor.left - screen.left) / 7.2 : -1;
}"""


def test_korean_takes_two_cells_and_the_cursor_knows_it(visit: Visit) -> None:
    learner = at_the_prompt(visit, "ko")
    page = learner.page
    page.keyboard.insert_text("파드 목록")
    press(page, "ArrowLeft", "Backspace", "Home")
    page.keyboard.type("# ")
    learner.until_prompt("# 파드 록")

    def cells() -> float:
        return float(page.evaluate(CURSOR))

    learner.until(lambda: cells() == pytest.approx(4, abs=0.3), cells)


def test_korean_is_not_torn_apart(visit: Visit) -> None:
    learner = at_the_prompt(visit, "ko")
    page = learner.page
    page.keyboard.insert_text("파드")
    learner.until_prompt("파드")

    # A letter is nearly as wide as its two cells, whatever fonts the machine has.
    gap = """() => {
      const row = [...document.querySelectorAll("#terminal .xterm-rows span")].find((each) => each.textContent.includes("파"));
      return parseFloat(getComputedStyle(row).letterSpacing) || 0;
    }"""
    learner.until(lambda: abs(page.evaluate(gap)) < 3, lambda: page.evaluate(gap))


def test_a_korean_page_is_helped_in_korean(visit: Visit) -> None:
    learner = at_the_prompt(visit, "ko")

    learner.type("help")

    learner.until_terminal("먼저 해 볼 만한 세 가지")


def test_a_wide_table_scrolls_sideways_and_other_lines_are_folded(visit: Visit) -> None:
    learner = at_the_prompt(visit, width=390, height=844, has_touch=True, is_mobile=True)
    page = learner.page
    screen = page.locator("#terminal .screen")
    overflow = "(screen) => screen.scrollWidth - screen.clientWidth"
    assert screen.evaluate(overflow) <= 0

    learner.type("kubectl get pods -o wide")
    learner.until_terminal("NOMINATED NODE")
    learner.until(lambda: screen.evaluate(overflow) > 200, lambda: screen.evaluate(overflow))
    learner.type("power-off a-machine-that-nobody-knows-and-whose-name-is-long")
    learner.until_terminal("There is no machine")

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

    learner.until(is_folded, row.bounding_box)


def test_control_c_copies_what_is_marked_and_else_interrupts(visit: Visit) -> None:
    learner = at_the_prompt(visit, permissions=["clipboard-read", "clipboard-write"])
    page = learner.page
    page.keyboard.type("kubectl")
    learner.until_prompt("kubectl")
    row = page.locator("#terminal .xterm-rows > *").filter(has_text="kubectl").last.bounding_box()
    assert row
    page.mouse.dblclick(row["x"] + 7.2 * 5, row["y"] + row["height"] / 2)

    press(page, "Control+c")
    learner.until(
        lambda: page.evaluate("navigator.clipboard.readText()") == "kubectl",
        lambda: page.evaluate("navigator.clipboard.readText()"),
    )
    learner.until_prompt("kubectl")
    press(page, "Control+c")

    learner.until_prompt("")
    learner.until_terminal(r"\$ kubectl\^C")


def test_a_command_that_goes_on_is_ended_by_its_button(visit: Visit) -> None:
    learner = at_the_prompt(visit)
    learner.type("kubectl get pods -w")
    learner.until_terminal("Running")

    learner.page.locator("#terminal .waiting").click()

    learner.until_terminal(r"\^C")
    learner.type("kubectl get service pay -o name")
    learner.until_terminal("service/pay")


@pytest.mark.parametrize("keys", [["Tab"], ["k", "Escape", "Tab"], ["k", "Shift+Tab"]])
def test_the_keyboard_leaves_the_terminal(visit: Visit, keys: list[str]) -> None:
    learner = at_the_prompt(visit)
    area = learner.page.locator("#terminal textarea")
    expect(area).to_have_accessible_name(re.compile("Tab"))
    expect(area).to_be_focused()

    press(learner.page, *keys)

    expect(area).not_to_be_focused()


def test_a_viewer_s_command_is_refused_in_the_terminal(visit: Visit) -> None:
    learner = visit().open_lab()
    learner.page.locator("#share summary").click()
    address = learner.page.get_by_label("View only", exact=True)
    viewer = visit()
    viewer.page.goto(address.input_value())
    viewer.arrived()

    viewer.type("power-off worker-1")

    viewer.until_terminal("only")
    viewer.until_prompt("")


def test_a_thumb_opens_the_keyboard_and_nothing_is_too_wide(visit: Visit) -> None:
    learner = visit(width=390, height=844, has_touch=True, is_mobile=True).open_lab()
    page = learner.page
    page.locator(".parts [data-opens=terminal]").tap()
    expect(page.locator("#terminal textarea")).to_be_attached()

    page.locator("#terminal").tap()

    expect(page.locator("#terminal textarea")).to_be_focused()
    learner.type("kubectl get pods -o wide")
    learner.until_terminal("NOMINATED NODE")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    learner.type("help")
    learner.until_terminal("start-process")
    # It is shown from its beginning: the rest does not fit on a phone.
    expect(page.locator("#terminal .xterm-rows > *").first).to_have_text("$ help")
    first = page.locator("#terminal .xterm-rows > *").first
    before = first.inner_text()
    swipe(page, page.locator("#terminal"), 150)
    expect(first).not_to_have_text(before)
