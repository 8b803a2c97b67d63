"""The editor, the terminal and the grader share one copy of each file."""

import json
import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from clusterlab.content.tasks.registry import find_task
from tests.support.browser.exam import Exam
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

WITHOUT_AUTOSAVE = """
const schedule = setTimeout;
window.setTimeout = (callback, ...rest) => /\\.save\\(\\)/.test(callback) ? 0 : schedule(callback, ...rest);
for (const type of ["blur", "visibilitychange", "pagehide"]) {
  addEventListener(type, (event) => event.target instanceof Element || event.stopImmediatePropagation(), true);
}
"""
"""Turns off the saves that depend on time or on events that phones skip, so that a test decides when edits are saved."""


def new_visitor(visit):
    visitor = visit(panels="terminal", bypass_csp=True)
    visitor.page.context.add_init_script(WITHOUT_AUTOSAVE)
    return visitor


def run(visitor, line):
    visitor.page.locator("[data-tab=terminal]").click()
    visitor.wait_for_prompt()
    visitor.enter_command(line)


def open_file(visitor, name):
    run(visitor, f"nano ~/{name}")
    editor = visitor.page.locator("#editor .cm-content")
    expect(editor).to_be_focused()
    expect(visitor.page.locator("#editor .head b")).to_have_text(name)
    return editor


def status(visitor):
    return visitor.page.locator("#editor .save-status")


def test_commands_in_a_paused_lab_see_edits_and_only_changes_are_sent(visit):
    learner, sent = new_visitor(visit), []
    learner.page.on("websocket", lambda socket: socket.on("framesent", lambda it: sent.append(it)))
    learner.open_lab()

    open_file(learner, "a.yaml").press_sequentially("# first")
    expect(status(learner)).to_have_text("Not saved")
    replace_text(open_file(learner, "b.txt"), "둘째")
    learner.page.keyboard.press("Control+s")
    expect(status(learner)).to_have_text("Saved")
    learner.page.keyboard.press("Control+s")
    editor = open_file(learner, "a.yaml")
    expect(editor).to_have_text("# first")
    run(learner, "cat *")
    learner.wait_for_output("# first둘째\n?$")
    assert [json.loads(each)["name"] for each in sent if "save-file" in each] == ["a.yaml", "b.txt"]

    run(learner, "sed -i s/first/changed/ a.yaml")
    expect(learner.open_editor()).to_have_text("# changed")
    expect(learner.page.locator("#editor .said")).to_contain_text("changed outside the editor")
    open_file(learner, "b.txt")
    open_file(learner, "a.yaml").press("Control+z")
    expect(editor).to_have_text("# first")


def test_edits_survive_a_discarded_tab_and_a_conflict_keeps_both_versions(visit):
    laptop = new_visitor(visit).open_lab()
    phone = visit(panels="terminal").open_lab(laptop.share_link("operator"))
    editor = open_file(laptop, "notes.txt")
    replace_text(editor, "laptop 1\n")
    expect(status(laptop)).to_have_text("Not saved")
    laptop.page.evaluate("sessionStorage.clear()")
    laptop.page.reload()
    expect(laptop.wait_for_lab().open_editor()).to_have_text("laptop 1")

    # The phone saves by itself after a pause.
    on_phone = open_file(phone, "notes.txt")
    replace_text(on_phone, "phone 1\n")
    expect(laptop.page.locator("#editor").locator("p[data-announce]")).to_contain_text(
        "Choose a version"
    )
    assert laptop.axe_violations() == []
    run(laptop, "cat notes.txt")
    laptop.wait_for_output(r"Your edits to notes.txt aren’t saved.*\nphone 1")
    laptop.open_editor()
    laptop.page.get_by_role("button", name="Keep my edits").click()
    expect(on_phone).to_have_text("laptop 1")

    replace_text(editor, "laptop 2\n")
    run(phone, "echo phone 2 > notes.txt")
    laptop.page.get_by_role("button", name="Use the other version").click()
    expect(editor).to_have_text("phone 2")
    run(laptop, "cat notes.txt.bak notes.txt-2.bak")
    laptop.wait_for_output(r"phone 1\nlaptop 2")


def check_an_open_tab_finds_the_edits_that_a_closed_tab_left(first: Visitor) -> None:
    second = Visitor(first.site, first.page.context.new_page()).open_lab(first.page.url)
    replace_text(open_file(second, "z.txt"), "left behind")
    first.page.wait_for_function("() => JSON.stringify(localStorage).includes('left behind')")
    second.page.close()

    expect(open_file(first, "z.txt")).to_have_text("left behind")


def check_an_edit_that_does_not_fit_is_saved_once_there_is_room(learner: Visitor) -> None:
    run(learner, "touch $(seq 100)")
    replace_text(open_file(learner, "extra.txt"), "kept")
    learner.page.keyboard.press("Control+s")
    expect(learner.page.locator("#editor").locator("p[data-announce]")).to_contain_text("100 files")

    run(learner, "rm 1 && echo $((6 * 7))")
    learner.wait_for_output("42")
    learner.sync()
    run(learner, "cat extra.txt")

    learner.wait_for_output("kept")


def check_a_rejected_edit_leaves_a_file_that_replaces_the_pod(learner: Visitor) -> None:
    page = learner.page
    learner.kubectl("run p1 --image=nginx")
    run(learner, "kubectl edit pod p1")
    page.locator("#editor .cm-line", has_text="- image: nginx").click()
    page.keyboard.press("End")
    page.keyboard.insert_text("\n    workingDir: /srv")
    expect(status(learner)).to_have_text("Not applied")
    page.locator("#editor .apply").click()
    learner.advance_until(page.locator("#editor .problems", has_text="A copy of your changes"))

    run(learner, "kubectl replace --force -f /tmp/kubectl-edit-p1.yaml && k get pod p1 -o yaml")

    learner.advance_until_output("workingDir: /srv")


@pytest.mark.running_labs
def test_an_exam_gives_no_help_with_a_file_and_grades_the_latest_edits(visit):
    visitor, requests = new_visitor(visit), []
    page = visitor.page
    page.on("request", lambda request: requests.append(request.url))
    tasks = [find_task("update-an-old-manifest", seed) for seed in (1, 2)]
    Exam(visitor, tasks)
    page.goto(f"{visitor.site.url}/tasks")
    page.locator("#full-exam").click()

    for number, task in enumerate(tasks, 1):
        page.wait_for_url(f"**/{number}")
        visitor.wait_for_prompt()
        (fixed,) = re.findall(r"(?s)<<EOF\n(.*)EOF", "\n".join(task.definition.solution))
        replace_text(open_file(visitor, "app.yaml"), fixed.replace('"30 ', '"31 '))
        run(visitor, "k apply -f app.yaml")
        visitor.wait_for_output("reindex created")
        # Only leaving the task or submitting the exam saves the right schedule.
        replace_text(visitor.open_editor(), fixed)
        expect(status(visitor)).to_have_text("Not saved")
        if number == 1:
            page.get_by_role("link", name="Next task").click()
    page.get_by_role("button", name="Submit").first.click()
    page.get_by_role("dialog").get_by_role("button", name="Submit").click()

    expect(page.locator("main")).to_contain_text("12 of 12")
    assert [url for url in requests if "/schema/" in url] == []


def check_vim_keys_write_discard_and_return_to_the_shells_history(learner: Visitor) -> None:
    page = learner.page
    editor, terminal = page.locator("#editor .cm-content"), page.locator("#terminal textarea")

    run(learner, "vim list.txt")
    expect(editor).to_be_focused()
    expect(page.locator(".vim-bar")).to_be_visible()
    page.keyboard.type("ione")
    expect(page.locator(".vim-bar")).to_contain_text("INSERT")
    page.keyboard.press("Escape")
    page.keyboard.type("yyp:wq\n")
    expect(terminal).to_be_focused()
    page.keyboard.type("!!\n")
    expect(editor).to_be_focused()
    page.keyboard.type("dd:q\n")
    expect(page.locator("#editor .said")).to_contain_text("No write since last change")
    assert learner.axe_violations() == []
    page.keyboard.type(":q!\n")
    expect(terminal).to_be_focused()
    page.keyboard.type("cat ")
    page.keyboard.press("Alt+Period")
    page.keyboard.press("Enter")
    learner.wait_for_output("one\none")

    page.keyboard.press("Control+r")
    page.keyboard.type("vi\n")
    page.get_by_role("button", name="Turn off Vim keys").click()
    expect(page.locator(".vim-bar")).to_be_hidden()
    expect(editor).to_be_focused()
    page.keyboard.type("dd")
    expect(editor).to_contain_text("ddone")

    # `:q!` doesn't take back edits that a command has already used.
    run(learner, "echo three >> list.txt && vim list.txt")
    expect(editor).to_be_focused()
    expect(editor.locator(".cm-line")).to_have_text(["ddone", "one", "three", ""])
    page.reload()
    learner.wait_for_lab().open_editor()
    expect(page.locator(".vim-bar")).to_be_visible()
    editor.press_sequentially(":set ts=2 sw=2 et\n")
    expect(page.locator("#editor .said")).to_contain_text("two spaces")
    editor.press("x")
    run(learner, "head -1 list.txt")
    learner.wait_for_output("\ndone")
    learner.open_editor().press_sequentially("x:q!\n")
    expect(terminal).to_be_focused()
    expect(editor).to_have_text("doneonethree")


def check_a_dropped_folder_is_listed_and_replaces_nothing_without_a_backup(
    learner: Visitor, tmp_path: Path
) -> None:
    files = {"app.yaml": b"# mine\r\n", "src/a.py": b"pass", ".git/HEAD": b"x", "logo.png": b"\0"}
    for name, content in files.items():
        (tmp_path / "shop" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "shop" / name).write_bytes(content)
    page = learner.page
    editor = open_file(learner, "shop/app.yaml")
    replace_text(editor, "# earlier")

    box, devtools = editor.bounding_box(), page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(tmp_path / "shop")], "dragOperationsMask": 1}
    for event in ("dragEnter", "dragOver", "drop"):
        place = {"x": box["x"] + 5, "y": box["y"] + 5}
        devtools.send("Input.dispatchDragEvent", {"type": event, "data": data, **place})

    expect(page.locator("#editor .problems")).to_contain_text("shop/logo.png: Only text files")
    learner.errors[:] = [each for each in learner.errors if "/editor/decode" not in each]
    listed = page.locator(".file-list button.mono")
    expect(listed).to_have_text(["shop/app.yaml", "shop/app.yaml.bak", "shop/src/a.py"])
    assert learner.axe_violations() == []
    for index, text in ((1, "# earlier"), (0, "# mine")):
        listed.nth(index).click()
        expect(editor).to_have_text(text)


def check_a_new_file_needs_a_valid_name(learner: Visitor) -> None:
    editor = learner.page.locator("#editor")
    editor.get_by_role("button", name="New file").click()
    name = editor.get_by_role("textbox", name="File name")
    for typed, problem in (("../a b", "Use a name like"), ("shop", "shop is a directory")):
        name.fill(typed)
        name.press("Enter")
        expect(editor.locator(".said")).to_contain_text(problem)

    name.fill("shop/new.yaml")
    name.press("Enter")

    expect(editor.locator(".head b")).to_have_text("shop/new.yaml")
    expect(editor.locator(".cm-content")).to_be_focused()
    expect(status(learner)).to_have_text("Saved")


def test_edits_are_not_lost(visit: Visit) -> None:
    learner = new_visitor(visit).open_lab()
    check_an_edit_that_does_not_fit_is_saved_once_there_is_room(learner)
    run(learner, "rm *")
    check_a_rejected_edit_leaves_a_file_that_replaces_the_pod(learner)
    check_an_open_tab_finds_the_edits_that_a_closed_tab_left(learner)


def test_bringing_your_own_files_and_habits(visit: Visit, tmp_path: Path) -> None:
    learner = new_visitor(visit).open_lab()
    check_a_dropped_folder_is_listed_and_replaces_nothing_without_a_backup(learner, tmp_path)
    check_a_new_file_needs_a_valid_name(learner)
    check_vim_keys_write_discard_and_return_to_the_shells_history(learner)
