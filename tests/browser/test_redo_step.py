"""Browser test of redoing a graded step that a hint solved."""

from playwright.sync_api import expect

from tests.browser.course_player import CoursePlayer
from tests.browser.test_term import LESSON, assign, follow, import_roster, press, sign_in
from tests.browser.visitor import PHONE, Visit


def test_a_student_redoes_a_graded_step_on_a_phone(visit: Visit) -> None:
    instructor, student = visit(scheme="light", bypass_csp=True), visit(**PHONE)
    instructor.sign_in_to_teach()
    follow(instructor.page, "Your courses")
    instructor.page.get_by_label("Course title").fill("Containers")
    press(instructor.page, "Create course")
    link, *_ = import_roster(instructor)
    follow(instructor.page, "Assignments")
    instructor.page.get_by_role("link", name="New assignment").first.click()
    assign(instructor.page, "lessons", LESSON, {"Title": "Reading"})
    sign_in(student, link)
    page, player = student.page, CoursePlayer(student, LESSON)
    for _ in player.positions():
        expect(page.locator(".credit")).to_have_count(0)

    press(page, "Redo step 6")

    expect(page.locator("#help")).to_contain_text("This step is graded.")
    assert player.position == "full/do"
    expect(page.locator(".solved")).to_have_count(0)
    player.column.get_by_role("button", name="Fill server-b").click()
    expect(page.locator(".credit")).to_contain_text("This lesson counts toward “Reading”")
    follow(page, "Back to the assignment")
    expect(page.locator(".work-list")).to_contain_text("Completed")
