"""An instructor sets up a term, and recovers from mistakes."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.course_pages import (
    check_on_a_phone,
    create_course,
    follow,
    press,
    submit_roster,
)
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow

ROSTER = "Called,Student ID\nStudent 01,20260001.0\nNickname,20260002.0"


def check_practice_or_graded(page: Page) -> None:
    attempts = page.get_by_label("Attempts per task")
    page.get_by_label("Opening date").fill("2090-03-06")
    page.get_by_label("Due date", exact=True).fill("2090-03-10")
    expect(attempts).to_be_hidden()
    page.get_by_text("More options").click()
    expect(attempts).to_be_visible()
    page.locator("[name=purpose][value=practice]").check()
    expect(attempts).to_be_hidden()


def test_plan_a_term_and_undo_mistakes(visit):
    instructor = visit(scheme="light", bypass_csp=True)
    page = instructor.page
    page.goto(create_course(instructor, "Planned term") + "/assignments")
    page.get_by_label("First day of class").fill("2090-03-06")
    press(page, "Create the plan")

    shares = page.locator("[data-kind=exam] [data-share]")
    expect(shares).to_have_text(["20.0%", "30.0%"])
    page.locator("summary", has_text="Weights").click()
    page.locator("[data-weight=exam]").fill("10")
    expect(page.locator("#weight-sum")).to_have_text("90 / 100")
    page.locator("[data-weight=final]").fill("40")
    expect(shares).to_have_text(["10.0%", "40.0%"])
    page.get_by_label("Delete: Homework: Expose an app").check()
    page.get_by_text("Shift weeks").click()
    page.get_by_label("Move all dates from").select_option("2090-03-20")
    check_on_a_phone(instructor)
    press(page, "Shift and save")
    expect(page.get_by_label("Due date: Midterm")).to_have_value("2090-04-24T09:30")
    expect(shares).to_have_text(["10.0%", "40.0%"])
    check_on_a_phone(instructor)
    press(page, "Restore Homework: Expose an app")
    expect(page.get_by_label("Title: Homework: Expose an app")).to_be_visible()
    press(page, "Release results Midterm")
    press(page, "Hide results Midterm")
    expect(page.get_by_role("button", name="Release results Midterm")).to_be_visible()

    follow(page, "New assignment")
    page.locator("[name=kind][value=exam]").check()
    expect(page.get_by_label("Category")).to_have_value("")
    page.get_by_label("Category").select_option("quiz")
    page.locator("[name=kind][value=tasks]").check()
    expect(page.get_by_label("Category")).to_have_value("quiz")
    check_practice_or_graded(page)
    check_on_a_phone(instructor)

    follow(page, "People")
    follow(page, "Import a roster")
    page.get_by_label("Or paste the list").fill(ROSTER)
    press(page, "Preview")
    page.get_by_label("Full name").select_option("0")
    press(page, "Apply these choices")
    check_on_a_phone(instructor)
    press(page, "Import 2 students")
    follow(page, "Student 01")
    follow(page, "Merge a duplicate")
    page.get_by_label("Which other entry").select_option(label="Nickname · 20260002")
    press(page, "Preview")
    check_on_a_phone(instructor)
    press(page, "Merge these entries")
    press(page, "Mark as dropped")
    check_on_a_phone(instructor)
    press(page, "Reinstate")
    expect(page.get_by_text("1 student", exact=True)).to_be_visible()
    follow(page, "Grades")
    check_on_a_phone(instructor)


def test_the_gradebook_shows_ten_students_on_a_small_laptop(visit: Visit) -> None:
    instructor = visit(width=1366, height=650, scheme="light")
    page = instructor.page
    course = create_course(instructor, "Full class")
    roster = "".join(f"\nStudent {n:02},2090{n:04}" for n in range(1, 41))
    submit_roster(instructor, course, f"Name,Student ID{roster}")
    instructor.submit(f"{urlsplit(course).path}/plan/sample", start="2090-03-06", purpose="graded")
    # The first page has the messages about those two forms.
    page.request.get(f"{course}/people")

    page.goto(course)

    expect(page.get_by_role("rowheader", name="Student 10")).to_be_in_viewport(ratio=0.99)
    page.locator("tbody tr:last-child td:nth-last-child(2) a").focus()
    page.evaluate("scrollTo(0, document.body.scrollHeight)")
    expect(page.get_by_role("rowheader", name="Student 40")).to_be_in_viewport(ratio=0.9)
    expect(page.get_by_role("columnheader", name="Final exam")).to_be_in_viewport(ratio=0.9)
