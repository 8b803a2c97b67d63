"""Writing a task in the browser, and the same checks as the goal of a hand-out."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.console_lab import ConsoleLab
from tests.support.browser.course_pages import (
    FAR_AHEAD,
    LONG_AGO,
    cells,
    check_on_a_phone,
    create_course,
    follow,
    open_assignment,
    press,
    submit_roster,
)
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

TITLE = "Payments <b>are</b> down"


def take_exam(student: Visitor, link: str, line: str, output: str) -> None:
    page = student.page
    page.goto(link)
    page.get_by_role("button", name="Continue as").click()
    page.wait_for_url("**/courses/*")
    open_assignment(student, "Midterm")
    page.get_by_role("button", name="Start the exam").click()
    student.wait_for_prompt()
    expect(page.locator("#task")).to_contain_text(TITLE)
    student.enter_command(line)
    student.wait_for_output(output)
    press(page, "Submit exam")
    press(page, "Submit")
    page.wait_for_url(re.compile("/results|/courses/"))
    page.close()


@pytest.mark.running_labs
def test_a_task_from_a_lab_grades_a_right_and_a_wrong_answer_in_an_exam(visit: Visit) -> None:
    instructor = visit(bypass_csp=True)
    page = instructor.page
    course = create_course(instructor, "Operations")
    first, second, _ = submit_roster(instructor, course)

    page.goto(f"{course}/people")
    follow(page, "My tasks")
    check_on_a_phone(instructor)
    press(page, "Open a lab")
    instructor.wait_for_prompt()
    instructor.enter_command("kubectl set selector service pay app=billing")
    expect(page.get_by_label("Recorded commands")).to_contain_text("app=billing")
    press(page, "Mark the start")
    expect(page.get_by_role("button", name="I’ve solved it")).to_be_disabled()
    instructor.enter_command("kubectl set selector service pay app=pay")
    press(page, "I’ve solved it")
    expect(page.get_by_role("combobox", name="URL")).to_have_value("http://shop.local/pay")
    page.get_by_label("Title", exact=True).fill(TITLE)
    page.get_by_label("Instructions for students").fill("Customers can't pay. Fix `pay`.")
    press(page, "+ App is ready")
    press(page, "Save and check")
    expect(page.locator("[data-verdict]")).to_contain_text("already passes at the start")
    page.get_by_role("group", name="Check 2").get_by_label("Points").fill("0")
    # Text that is typed during a save stays in the draft.
    held = []
    page.route("**/lab/save", lambda route: held.append(route), times=1)
    press(page, "Save and check")
    instructor.wait_until(lambda: bool(held), lambda: held)
    page.get_by_label("Instructions for students").fill("Fix `pay`.")
    held[0].continue_()
    expect(page.get_by_text("Unsaved changes")).to_be_visible()
    page.reload()
    expect(page.get_by_label("Instructions for students")).to_have_value("Fix `pay`.")
    expect(page.get_by_role("checkbox", name="app=pay")).to_be_checked()
    press(page, "Save and check")
    expect(page.locator("[data-verdict]")).to_contain_text("Ready to assign")
    check_on_a_phone(instructor)

    follow(page, "Edit the files")
    expect(page.locator("[data-verdict]")).to_contain_text("Ready to assign")
    check_on_a_phone(instructor)
    assignment_form = page.get_by_role("link", name="Assign in Operations").evaluate("a => a.href")
    # A broken edit doesn't reach the exam.
    replace_text(page.locator(".cm-content"), "topic: [")
    page.route("**/result", lambda route: route.fulfill(status=202, json={"place": 3}))
    press(page, "Save and check")
    expect(page.locator("[data-verdict]")).to_contain_text("Number 3 in the queue")
    page.unroute("**/result")
    expect(page.locator("[data-verdict]")).to_contain_text(re.compile("task.yaml:.*revision 3"))
    follow(page, "← My tasks")

    page.goto(assignment_form)
    page.locator("[name=kind][value=exam]").check()
    for label, value in {
        "Title": "Midterm",
        "Opening date": LONG_AGO,
        "Due date": FAR_AHEAD,
    }.items():
        page.get_by_label(label, exact=True).fill(value)
    press(page, "Create assignment")
    expect(page.locator("main")).to_contain_text(TITLE)

    fix = """kubectl patch service pay -p '{"spec": {"selector": {"app": "pay"}}}'"""
    take_exam(visit(), first, fix, "patched")
    take_exam(visit(), second, "kubectl rollout restart deployment pay", "restarted")

    def totals() -> list[str]:
        page.goto(course)
        return [cells(page, name).last.inner_text() for name in ("학생 01", "학생 02")]

    instructor.wait_until(lambda: totals() == ["100%", "0%"], totals)


def test_a_demo_pauses_for_a_question_and_counts_who_finishes_a_hand_out(visit, site) -> None:
    room = Classroom(visit, site, what="demo:empty")
    page, student = room.page, room.enter("Sam", "en")
    lab = ConsoleLab(page)
    lab.run("kubectl run hello --image=nginx:nope", until="created")
    paused = page.locator("body.still")

    page.set_viewport_size({"width": 1366, "height": 650})
    room.press("New question")
    expect(page.locator("#confirm")).to_be_in_viewport(ratio=1)
    expect(paused).to_be_attached()
    room.press("Cancel")
    expect(paused).not_to_be_attached()
    room.press("New question")
    room.press("Yes or no")
    expect(student.page.locator("#column")).to_contain_text("you just heard")
    expect(paused).to_be_attached()
    room.press("Cancel question")
    expect(paused).not_to_be_attached()
    room.press("New question")
    page.locator("dialog [name=text]").fill("Will it start?")
    room.press("Yes or no")
    expect(student.page.locator("#column")).to_contain_text("Will it start?")
    expect(paused).to_be_attached()
    room.press("Cancel question")
    expect(paused).not_to_be_attached()
    expect(page.get_by_role("button", name="Cancel question")).to_be_hidden()

    room.press("Pause")
    expect(paused).to_be_attached()
    room.press("New question")
    room.press("Yes or no")
    room.press("Cancel question")
    expect(page.get_by_role("button", name="Cancel question")).to_be_hidden()
    lab.run("kubectl get nodes", until="control-plane")
    expect(paused).to_be_attached()
    room.press("Play")

    room.press("Hand out")
    page.get_by_role("combobox", name="Goal").select_option("ready")
    expect(page.get_by_role("combobox", name="App")).to_have_value("hello")
    page.get_by_label("Task (optional)").fill("Fix it")
    room.press("Start")
    expect(page.locator("#prompter")).to_contain_text("0 of 1 finished")
    student.page.wait_for_url("**/lab/**")
    expect(student.page.locator("#class-bar")).to_contain_text("Goal: hello")
    student.page.locator("[data-tab=terminal]").click()
    student.wait_for_prompt()
    student.enter_command("kubectl set image pod/hello hello=nginx:1.27")
    expect(page.locator("#prompter")).to_contain_text("1 of 1 finished")
    expect(student.page.locator("#class-bar")).to_contain_text("You reached the goal!")
