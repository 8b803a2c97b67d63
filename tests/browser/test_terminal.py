"""The terminal: editing, completion, pasting, copying, interrupting and keyboard focus."""

import json
import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser.browser_site import update_latest
from tests.support.browser.clipboard import paste
from tests.support.browser.visitor import PHONE, Visit, Visitor, open_terminal

pytestmark = pytest.mark.slow


def advance_until_prompt(learner: Visitor, prompt: str) -> None:
    """Run the lab until the terminal shows this prompt and an empty line."""
    learner.advance_until(lambda: learner.prompt() == prompt)


def press(page: Page, *keys: str) -> None:
    """Press keys one after the other."""
    for key in keys:
        page.keyboard.press(key)


def clear(learner: Visitor) -> None:
    """Empty the command line and the screen, so that a check can't match an earlier one's output."""
    learner.focus_terminal()
    press(learner.page, "End", "Control+u")
    advance_until_prompt(learner, "$")
    learner.enter_command("clear")
    expect(learner.page.get_by_role("log")).to_have_text("")
    learner.wait_for_prompt()


def swipe(page: Page, target: Locator, down: int) -> None:
    """Swipe down over an element."""
    box = target.bounding_box()
    assert box
    tool = page.context.new_cdp_session(page)
    at = {"x": box["x"] + 60, "y": box["y"] + box["height"] / 2}
    tool.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [at]})
    for step in range(1, 6):
        there = {**at, "y": at["y"] + down * step / 5}
        tool.send("Input.dispatchTouchEvent", {"type": "touchMove", "touchPoints": [there]})
    tool.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})


def check_opening_the_terminal_focuses_it(learner: Visitor) -> None:
    page = learner.page

    page.locator("[data-opens=terminal]").click()

    expect(page.locator("#terminal textarea")).to_be_focused()


def check_a_line_can_be_edited_and_recalled_from_history(learner: Visitor) -> None:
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
    learner.focus_terminal()
    learner.wait_for_prompt()
    press(page, "ArrowUp")

    learner.wait_for_prompt("kubectl get pods")


def check_tab_completes_a_word_or_lists_the_choices(learner: Visitor) -> None:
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


def check_pasted_lines_run_in_their_order_and_the_last_one_waits(learner: Visitor) -> None:
    paste(
        learner.page,
        "kubectl get deployment cart \\\n -o name\nkubectl get service pay -o name\nkubectl get \x1b[31mpods",
    )

    learner.wait_for_output(r"deployment.apps/cart\n[\s\S]*service/pay\n")
    # The escape character was removed.
    learner.wait_for_prompt("kubectl get [31mpods")


def check_a_manifest_is_pasted_written_changed_in_the_editor_and_applied(learner: Visitor) -> None:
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


def check_a_diff_colors_only_its_changed_lines(learner: Visitor) -> None:
    learner.enter_command(
        "printf '%s\\n' '- listed' '--- live' '+++ file' '@@ -1 +1 @@' -old +new ' same'"
    )
    log = learner.page.get_by_role("log")
    expect(log.get_by_text("+new", exact=True)).to_be_visible()

    old, new, *others = (
        log.get_by_text(text).last.evaluate("element => getComputedStyle(element).color")
        for text in ("-old", "+new", "- listed", "--- live", "same")
    )

    assert len(set(others)) == 1
    assert len({old, new, *others}) == 3


def check_the_prompt_shows_the_working_directory(learner: Visitor) -> None:
    page = learner.page

    learner.enter_command("mkdir -p demo/base && cd demo")
    advance_until_prompt(learner, "~/demo $")
    page.keyboard.type("cd ba")
    press(page, "Tab", "Enter")
    advance_until_prompt(learner, "~/demo/base $")
    learner.enter_command("nano new.yaml")
    expect(page.locator("#editor .head b")).to_have_text("demo/base/new.yaml")
    page.reload()
    expect(page.locator("#editor")).to_be_visible()
    learner.open_panel("terminal")
    advance_until_prompt(learner, "~/demo/base $")
    learner.enter_command("cd")
    advance_until_prompt(learner, "$")


def check_an_interactive_shell_runs_in_a_container_until_exit(learner: Visitor) -> None:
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


def check_kubectl_debug_opens_a_shell_in_an_ephemeral_container(learner: Visitor) -> None:
    learner.enter_command("kubectl debug report -it --image=busybox -c tools")
    advance_until_prompt(learner, "/ #")
    learner.enter_command("hostname")
    learner.advance_until_output(r"\nreport\n")
    learner.enter_command("exit")
    learner.advance_until_output("the ephemeral container will not be restarted")


def check_exit_leaves_a_chroot_before_the_node_shell(learner: Visitor) -> None:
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


def check_korean_can_be_composed_and_gets_a_hint_as_a_command(learner: Visitor) -> None:
    page = learner.page
    hint, ime = page.get_by_text("한/영"), page.context.new_cdp_session(page)
    for text in "ㅎ하한":
        ime.send("Input.imeSetComposition", {"text": text, "selectionStart": 1, "selectionEnd": 1})
    page.keyboard.insert_text("한")
    # Apple's keyboards send no composition events. They rewrite the last character instead.
    page.keyboard.insert_text("ㄱ")
    page.locator("#terminal textarea").evaluate("""(field) => {
      field.setRangeText("글", 1, 2, "end");
      field.dispatchEvent(new InputEvent("input", { inputType: "insertReplacementText", data: "글" }));
    }""")
    expect(hint).to_be_visible()

    press(page, "Home", *"echo ")
    expect(hint).to_be_hidden()
    press(page, "Enter")

    learner.wait_for_output(r"echo 한글\n한글\n")
    learner.enter_command("ㅏㅕㅠㄷㅊ시")
    learner.wait_for_output("command not found")
    learner.wait_for_prompt()
    expect(hint).to_be_visible()


def check_help_is_in_korean_on_a_korean_page(learner: Visitor) -> None:
    learner.enter_command("help")

    learner.wait_for_output("먼저 해 볼 만한 세 가지")


def check_a_wide_table_scrolls_sideways_and_other_lines_are_folded(learner: Visitor) -> None:
    page = learner.page
    screen = page.get_by_role("log")
    overflow = "(screen) => screen.scrollWidth - screen.clientWidth"
    assert screen.evaluate(overflow) <= 0

    learner.enter_command("kubectl get pods -o wide")
    learner.wait_for_output("NOMINATED NODE")
    learner.wait_until(lambda: screen.evaluate(overflow) > 200, lambda: screen.evaluate(overflow))
    learner.enter_command("clear")
    learner.enter_command(f"echo {'x' * 45} worker-3 {'y' * 80}")
    learner.wait_for_output(r"\nx+ worker-3")

    assert screen.evaluate(overflow) <= 0
    assert screen.get_by_text("worker-3").last.evaluate("word => word.getClientRects().length") == 1


def check_control_c_copies_the_selection_or_else_interrupts(learner: Visitor) -> None:
    page = learner.page
    learner.enter_command("echo kubectl")
    learner.wait_for_prompt()
    page.keyboard.type("kubectl")
    page.get_by_role("log").get_by_text("kubectl", exact=True).dblclick(position={"x": 9, "y": 9})

    press(page, "Control+c")
    learner.wait_until(
        lambda: page.evaluate("navigator.clipboard.readText()") == "kubectl",
        lambda: page.evaluate("navigator.clipboard.readText()"),
    )
    learner.wait_for_prompt("kubectl")
    expect(page.locator("#terminal textarea")).to_be_focused()
    press(page, "Control+c")

    learner.wait_for_prompt()
    learner.wait_for_output(r"\$ kubectl\^C")

    learner.enter_command("echo docker")
    page.get_by_role("log").get_by_text("docker", exact=True).dblclick(position={"x": 9, "y": 9})
    press(page, "Control+Shift+C")
    read = "navigator.clipboard.readText()"
    learner.wait_until(lambda: page.evaluate(read) == "docker", lambda: page.evaluate(read))


def check_the_stop_button_interrupts_a_running_command(learner: Visitor) -> None:
    learner.enter_command("kubectl get pods -w")
    learner.advance_until_output("Running")

    learner.page.locator("#terminal .waiting").click()

    learner.wait_for_output(r"\^C")
    learner.enter_command("kubectl get service pay -o name")
    learner.wait_for_output("service/pay")


def check_the_keyboard_leaves_the_terminal(learner: Visitor, keys: list[str]) -> None:
    area = learner.page.locator("#terminal textarea")
    expect(area).to_have_accessible_name(re.compile("Tab"))
    expect(area).to_be_focused()

    press(learner.page, *keys)

    expect(area).not_to_be_focused()


def check_on_a_phone_commands_are_tapped_together_and_output_is_swiped(learner: Visitor) -> None:
    page = learner.page
    terminal, log = page.locator("#terminal"), page.get_by_role("log")
    terminal.evaluate("box => box.style.cssText = 'flex: none; height: 150px'")

    def tap(*names: str) -> None:
        for name in names:
            terminal.get_by_role("button", name=name, exact=True).tap()

    tap("kubectl", "describe", "deployments", "pay", "Run")

    learner.wait_for_output("Replicas:")
    expect(terminal.locator("textarea")).to_be_focused()
    expect(terminal.locator("textarea")).to_have_css("font-size", "16px")
    assert log.evaluate("log => log.clientHeight") >= 3 * 18
    past_first_line = "log => log.scrollTop - log.lastChild.lastChild.offsetTop"
    assert log.evaluate(past_first_line) == 0

    tap("Previous command", "-")
    learner.wait_for_prompt("kubectl describe deployments pay-")
    swipe(page, log, -100)
    learner.wait_until(lambda: log.evaluate(past_first_line) > 40, lambda: "It didn't scroll")
    # A tap would only stop the scrolling.
    terminal.get_by_role("button", name="^C").click()
    page.keyboard.type("kubectl get networkp")
    terminal.get_by_role("button", name="Tab").click()
    learner.wait_for_prompt("kubectl get networkpolicies")


def test_typing_at_the_command_line(visit: Visit) -> None:
    learner = visit(panels="", permissions=["clipboard-read", "clipboard-write"]).open_lab()
    check_opening_the_terminal_focuses_it(learner)
    learner.wait_for_prompt()
    check_control_c_copies_the_selection_or_else_interrupts(learner)
    clear(learner)
    check_a_line_can_be_edited_and_recalled_from_history(learner)
    clear(learner)
    check_tab_completes_a_word_or_lists_the_choices(learner)
    clear(learner)
    check_pasted_lines_run_in_their_order_and_the_last_one_waits(learner)
    clear(learner)
    check_the_stop_button_interrupts_a_running_command(learner)
    for keys in (["Tab"], ["k", "Escape", "Tab"], ["k", "Shift+Tab"]):
        clear(learner)
        check_the_keyboard_leaves_the_terminal(learner, keys)


def test_working_with_files_and_shells(visit: Visit) -> None:
    learner = open_terminal(visit)
    check_a_manifest_is_pasted_written_changed_in_the_editor_and_applied(learner)
    clear(learner)
    check_an_interactive_shell_runs_in_a_container_until_exit(learner)
    clear(learner)
    check_kubectl_debug_opens_a_shell_in_an_ephemeral_container(learner)
    clear(learner)
    check_exit_leaves_a_chroot_before_the_node_shell(learner)
    clear(learner)
    check_a_diff_colors_only_its_changed_lines(learner)
    clear(learner)
    check_the_prompt_shows_the_working_directory(learner)


def test_a_line_that_is_too_long_is_refused_with_the_lines_after_it(visit: Visit) -> None:
    learner = open_terminal(visit)

    paste(learner.page, f"echo {'x' * 20_000} | wc -c\necho later\n")

    learner.wait_for_output("20,013 characters and the limit is 8,000")
    learner.enter_command("echo status $?")
    learner.wait_for_output("status 1")
    expect(learner.page.get_by_role("log")).not_to_contain_text("later")


def test_a_pasted_here_document_is_written_whole_or_not_at_all(visit: Visit) -> None:
    learner = open_terminal(visit)
    body = "".join(f"line {number}\n" for number in range(300))

    paste(learner.page, f"cat > long.txt <<END\n{body}not the END\nEND\nwc -l long.txt\n")
    learner.advance_until_output("301 long.txt")
    clear(learner)
    body = f"{'x' * 7_000}\n" * 3
    paste(learner.page, f"cat > huge.txt <<END\n{body}END\necho later\n")

    learner.wait_for_output(r"too large.*\s+The lines after it didn’t run")
    learner.enter_command("ls huge.txt")
    learner.advance_until_output("No such file")


def test_a_long_paste_is_not_laid_out_line_by_line(visit: Visit) -> None:
    learner = open_terminal(visit)
    devtools = learner.page.context.new_cdp_session(learner.page)
    devtools.send("Performance.enable")
    body = "".join(f"line {number}\n" for number in range(1_000))

    paste(learner.page, f"wc -l <<END\n{body}END\n")

    learner.wait_for_output(r"END\s+1000")
    metrics = devtools.send("Performance.getMetrics")["metrics"]
    assert next(each["value"] for each in metrics if each["name"] == "LayoutCount") < 500


def test_a_new_entry_does_not_restyle_the_earlier_ones(visit: Visit) -> None:
    learner = open_terminal(visit)
    page, lines = learner.page, 1_000
    paste(page, "# a comment\n" * lines + "echo $((6 * 7))\n")
    learner.wait_for_output("42")
    browser = page.context.browser
    assert browser is not None

    browser.start_tracing(page=page, categories=["devtools.timeline"])
    paste(page, "echo $((7 * 7))\n")
    learner.wait_for_output("49")
    events = json.loads(browser.stop_tracing())["traceEvents"]

    restyles = [each["args"] for each in events if each["name"] == "UpdateLayoutTree"]
    assert 0 < max(each.get("elementCount", 0) for each in restyles) < lines


def test_a_reloaded_page_returns_to_its_running_command(visit: Visit) -> None:
    learner = open_terminal(visit)
    page = learner.page
    learner.enter_command(
        "helm install shop clusterlab/shop --set image.tag=bad --wait --timeout 9h"
    )
    learner.advance_until(page.locator("#terminal .waiting").is_visible)

    page.reload()

    learner.wait_for_output("helm install shop")
    page.locator("#terminal .waiting").click()
    learner.advance_until_output("INSTALLATION FAILED")


def test_the_terminal_in_korean(visit: Visit) -> None:
    learner = open_terminal(visit, "ko")
    check_korean_can_be_composed_and_gets_a_hint_as_a_command(learner)
    check_help_is_in_korean_on_a_korean_page(learner)


def test_the_terminal_on_a_phone(visit: Visit) -> None:
    learner = open_terminal(visit, **PHONE)
    check_a_wide_table_scrolls_sideways_and_other_lines_are_folded(learner)
    clear(learner)
    check_on_a_phone_commands_are_tapped_together_and_output_is_swiped(learner)


def test_a_phone_shows_a_hidden_commands_error_and_offers_a_first_file(visit: Visit) -> None:
    learner = visit(**PHONE)
    page = learner.page
    # This edition's challenge has a slider with a hidden command, and no files.
    learner.submit("/lesson/a-node-dies/start", play="1")
    update_latest(learner.site, "lessons_run", "edition = 1")
    page.goto(learner.submit("/lesson/a-node-dies/start", challenge="1"))
    expect(page.get_by_role("button", name="Test my solution")).to_be_enabled()
    learner.from_menu("button:text-is('Terminal')").tap()
    learner.enter_command("kubectl delete deployment pay")
    learner.wait_for_output("deleted")
    page.locator("#fold").tap()

    page.get_by_role("slider", name="Toleration").fill("1")

    expect(page.locator("#column pre")).to_contain_text('"pay" not found')
    learner.from_menu("button:text-is('Terminal')").tap()
    expect(page.get_by_role("log")).not_to_contain_text("kubectl patch")
    page.get_by_role("tab", name="Editor").tap()
    page.get_by_role("button", name="New file").tap()
    expect(page.get_by_role("textbox", name="File name")).to_be_focused()
    page.keyboard.type("pay\n")
    expect(page.get_by_role("tab", name="pay.yaml")).to_have_attribute("aria-current", "true")
