"""Browser test of redoing a graded step in an assignment that predates its lesson's challenge."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.browser_site import update_latest
from tests.support.browser.course_pages import (
    LESSON,
    assign,
    create_course,
    follow,
    press,
    sign_in,
    submit_roster,
)
from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow


def test_a_student_redoes_a_graded_step_on_a_phone(visit: Visit) -> None:
    instructor, student = visit(scheme="light", bypass_csp=True), visit(**PHONE)
    course = create_course(instructor, "Containers")
    link, *_ = submit_roster(instructor, course)
    instructor.page.goto(f"{course}/assignments")
    instructor.page.get_by_role("link", name="New assignment").first.click()
    assign(instructor.page, "lessons", LESSON, {"Title": "Reading"})
    sign_in(student, link)
    page, player = student.page, CoursePlayer(student, LESSON)
    for position in player.positions():
        expect(page.locator(".credit")).to_have_count(0)
        if position == "ask/predict":
            break
    update_latest(student.site, "courses_assignment", "challenges = '[]'")
    update_latest(student.site, "courses_lessonrecord", "is_finished = 1")
    update_latest(
        student.site, "lessons_run", "edition = 0, step = '', phase = '', done_at = changed_at"
    )
    page.reload()

    press(page, "Redo step 2")

    expect(page.locator("#column")).to_contain_text("This step is graded.")
    assert player.position == "plug/do"
    expect(page.locator("[data-solved]")).to_have_count(0)
    page.get_by_role("button", name="Power off worker-3").click()
    expect(page.locator(".credit")).to_contain_text("This lesson counts toward “Reading”")
    follow(page, "Back to the assignment")
    expect(page.locator(".work-list")).to_contain_text("Completed")
