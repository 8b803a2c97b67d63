"""Browser test of a small term, from importing the roster to exporting the grades."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.challenges import pass_challenge
from tests.support.browser.classroom import choose
from tests.support.browser.course_pages import (
    FAR_AHEAD,
    LESSON,
    LONG_AGO,
    TASK,
    assign,
    cells,
    check_on_a_phone,
    download,
    follow,
    import_roster,
    open_assignment,
    press,
    sign_in,
)
from tests.support.browser.known_variant import use_selector_fault
from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow

FIX_PORT = (
    """--type=json -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 80}]'"""
)


def hold_a_class(instructor: Visitor, student: Visitor) -> None:
    page = instructor.page
    follow(page, "Start a class")
    choose(page, '[data-teach][value="sheet:a-node-dies"]')
    page.wait_for_url("**/console")
    student.page.goto(student.site.url)
    follow(student.page, "Join the class")
    code = json.loads(page.locator("#class").text_content() or "")["state"]["code"]
    student.page.get_by_label("Enter your class code").fill(code)
    student.page.wait_for_url("**/class/*")
    expect(page.locator("#students li")).to_have_count(1)
    press(page, "Start class")
    expect(page.locator("#next")).to_have_text("Ask")
    page.locator("#more > summary").click()
    press(page, "End class")
    page.locator("#confirm").click()
    page.wait_for_url("**/results")
    expect(student.page.locator("#column")).to_contain_text("The class has ended")


def read_variant(student: Visitor) -> tuple[str, str]:
    """Wait for the task's workspace, and return its namespace and Service."""
    student.wait_for_prompt()
    namespace, _, _, app = student.page.locator("#task-text > p code").all_inner_texts()
    return namespace, app


def fix_selector(student: Visitor, namespace: str, app: str) -> str:
    """Earn half of the task's points, and return the command that did it."""
    line = f"kubectl -n {namespace} set selector service {app} app={app}"
    with student.page.expect_response("**/act"):
        student.enter_command(line)
    student.wait_for_output("selector updated")
    return line


@pytest.mark.running_labs
def test_a_term_from_the_roster_to_the_exported_grades(visit: Visit) -> None:
    instructor = visit(scheme="light", bypass_csp=True)
    laptop, desktop = visit(bypass_csp=True), visit(bypass_csp=True)
    page = instructor.page
    use_selector_fault(instructor.site)
    instructor.sign_in_to_teach()
    page.locator(".account-name").click()
    check_on_a_phone(instructor)
    follow(page, "Manage accounts")
    check_on_a_phone(instructor)
    follow(page, "Teach")
    follow(page, "Your courses")
    page.get_by_label("Course title").fill("Cloud Computing")
    page.get_by_label("Time zone").select_option("Asia/Seoul")
    check_on_a_phone(instructor)
    press(page, "Create course")
    course = page.url.removesuffix("/people")
    link, *_ = import_roster(instructor)

    sign_in(laptop, link)
    hold_a_class(instructor, laptop)
    page.goto(course)
    follow(page, "Classes")
    page.get_by_role("rowheader").get_by_role("link").click()
    expect(page.locator("main")).to_contain_text("1 of 3 attended")
    check_on_a_phone(instructor)

    # The homework task is overdue from the start, so all work on it is late.
    reading = {"Title": "Reading", "Due date": FAR_AHEAD}
    homework = {"Title": "Homework", "Due date": LONG_AGO, "Late penalty (percent)": "25"}
    exam = {"Title": "Final", "Opening date": LONG_AGO, "Due date": FAR_AHEAD, "Total points": "20"}
    follow(page, "New assignment")
    check_on_a_phone(instructor)
    assign(page, "lessons", LESSON, reading)
    follow(page, "New assignment")
    assign(page, "tasks", TASK, homework)
    follow(page, "New assignment")
    page.locator("[name=kind][value=exam]").check()
    offer = page.get_by_role("link", name="Make a private copy")
    expect(offer).to_have_count(0)
    page.locator(f"[value={TASK}]").check()
    expect(offer).to_have_attribute("href", f"/teach/tasks?copy={TASK}")
    check_on_a_phone(instructor)
    assign(
        page, "exam", TASK, exam | {"Time limit in minutes": "60", "Room code (optional)": "oak"}
    )
    check_on_a_phone(instructor)
    follow(page, "People")
    follow(page, "학생 01")
    page.get_by_label("Extra exam time").fill("50")
    check_on_a_phone(instructor)
    press(page, "Save")

    # The student finishes the lesson and half of the task on one device.
    open_assignment(laptop, "Reading")
    expect(laptop.page.get_by_role("link", name="Start")).to_have_attribute(
        "href", f"/lesson/{LESSON}"
    )
    expect(laptop.page.locator(".work-list")).to_contain_text("pass the challenge yourself")
    laptop.page.get_by_role("link", name="Start").click()
    press(laptop.page, "Take the challenge")
    pass_challenge(laptop)
    expect(laptop.page.locator(".credit")).to_contain_text("This lesson counts toward “Reading”")
    open_assignment(laptop, "Homework")
    check_on_a_phone(laptop)
    laptop.page.get_by_role("button", name="Start").click()
    namespace, app = read_variant(laptop)
    # The Inspector's diagnosis is a hint, and checks wait until the student asks for one.
    laptop.page.locator(f'[data-kind=Service][data-key="{namespace}/{app}"]').first.click()
    expect(laptop.page.locator("#inspector [data-part=cause]")).to_have_text(
        "Requests to this Service fail."
    )
    expect(laptop.page.get_by_text("Download as YAML")).to_have_count(0)
    laptop.page.get_by_role("tab", name="Task", exact=True).click()
    fix_selector(laptop, namespace, app)
    press(laptop.page, "Check now (5 left)")
    expect(laptop.page.locator("#task-score")).to_contain_text("Last check: 2 of 4 points.")
    laptop.page.close()

    # Another device continues in the same cluster, so one more command solves the task.
    sign_in(desktop, link)
    open_assignment(desktop, "Homework")
    desktop.page.get_by_role("button", name="Continue").click()
    assert read_variant(desktop) == (namespace, app)
    desktop.enter_command(f"kubectl -n {namespace} patch service {app} {FIX_PORT}")
    desktop.wait_for_output("patched")
    press(desktop.page, "Check now (4 left)")
    expect(desktop.page.locator("#task-score")).to_contain_text("Solved! All checks pass.")
    press(desktop.page, "Finish")
    desktop.page.wait_for_url("**/results")

    open_assignment(desktop, "Final")
    expect(desktop.page.locator("main")).to_contain_text("90 min. This includes your extra time.")
    check_on_a_phone(desktop)
    desktop.page.get_by_label("Room code").fill("OAK")
    press(desktop.page, "Start the exam as 학생 01")
    namespace, app = read_variant(desktop)
    # More than the usual 60 minutes are left.
    expect(desktop.page.get_by_role("timer")).to_contain_text(re.compile(r"\b1:[1-3]\d:\d\d"))
    typed_in_exam = fix_selector(desktop, namespace, app)

    # The exam moves to a spare computer, while the instructor watches and adds time.
    follow(page, "Assignments")
    follow(page, "Monitor the exam Final")
    page.get_by_role("button", name="Add 5 min").click()
    expect(page.locator("#seats")).to_contain_text("5 min added")
    expect(page.get_by_text("stopped updating")).to_be_hidden()
    broken, desktop = desktop, visit(bypass_csp=True)
    sign_in(desktop, link)
    follow(desktop.page, "Final")
    desktop.page.get_by_label("Room code").fill("oak")
    press(desktop.page, "Continue here as 학생 01")
    assert read_variant(desktop) == (namespace, app)
    expect(broken.page.locator("main")).to_contain_text("Your exam is open on another device.")
    broken.errors = [each for each in broken.errors if "status of 409" not in each]
    check_on_a_phone(broken)
    expect(page.locator("#seats")).to_contain_text("Device changes: 1")
    check_on_a_phone(instructor)
    press(desktop.page, "Submit exam")
    press(desktop.page, "Submit")
    expect(desktop.page.get_by_role("heading", level=1)).to_have_text("10 of 20 points")

    # The instructor reviews the exam, down to the cluster that the student left behind.
    follow(page, "Grades")
    expect(cells(page, "학생 01")).to_have_text(
        ["3 late", "✓", "1", "10 · +50% time · changed device", "56%"]
    )
    expect(cells(page, "학생 02")).to_have_text(["missing", "absent", "–", "–", "0%"])
    check_on_a_phone(instructor)
    page.get_by_role("link", name="+50% time").click()
    expect(page.locator("ol.listing code")).to_have_text([typed_in_exam])
    check_on_a_phone(instructor)
    press(page, "Open their cluster")
    page.locator("[data-tab=terminal]").click()
    instructor.wait_for_prompt()
    instructor.enter_command(f"kubectl -n {namespace} get service {app} -o wide")
    instructor.wait_for_output(rf"/TCP .* app={app}(?![\w,-])")

    page.goto(course)
    cells(page, "학생 02").get_by_role("link", name="missing").click()
    page.get_by_label("Points (out of 4)").fill("2.5")
    page.get_by_label("Note", exact=True).fill("Shown during office hours.")
    press(page, "Save override")
    follow(page, "Change log")
    expect(page.locator(".change-list li").first).to_contain_text("Shown during office hours.")
    follow(page, "Insights")
    expect(page.locator(".findings h3").first).to_contain_text("targetPort doesn't match")
    check_on_a_phone(instructor)

    page.get_by_text("Download CSV").click()
    (*headings, live_class), *rows = download(page, "For Excel")
    assert headings == [
        *("Name", "Student ID", "Email", "Homework (/4)", "Reading (/1)", "Final (/20)"),
        *("Total (%)", "Classes attended"),
    ]
    assert re.fullmatch(r".+ \(\d{4}-\d\d-\d\d\)", live_class)
    assert rows == [
        ["학생 01", '="00123"', "student01@example.edu", "3", "1", "10", "56", "1", "1"],
        ["학생 02", '="00456"', "student02@example.edu", "2.5", "", "", "62.5", "0", "0"],
        ["학생 03", '="00789"', "", "0", "", "", "0", "0", "0"],
    ]
    assert download(page, "For Moodle") == [
        ["ID number", "Email address", "Full name", "Homework", "Reading", "Final"],
        ["00123", "student01@example.edu", "학생 01", "3", "1", "10"],
        ["00456", "student02@example.edu", "학생 02", "2.5", "", ""],
        ["00789", "(none)", "학생 03", "0", "", ""],
    ]

    desktop.page.goto(link)
    expect(desktop.page.locator(".work-totals")).to_contain_text(re.compile(r"56%.*1 / 1", re.S))
    check_on_a_phone(desktop)
