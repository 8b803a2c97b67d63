"""A class carries on when one of its instructors is removed."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser.console_lab import ConsoleLab
from tests.support.browser.course_pages import check_on_a_phone, create_course, follow, press

pytestmark = pytest.mark.slow


def test_open_screens_switch_to_the_new_links(visit, site):
    instructor = visit(scheme="light", bypass_csp=True)
    people, colleague, student = instructor.page, visit().page, visit().page
    people.goto(create_course(instructor, "Operating Systems") + "/people")
    press(people, "Invite a co-instructor")
    colleague.goto(people.get_by_label("Invitation link").input_value())
    colleague.locator("[name=username]").fill("colleague")
    for name in ("password1", "password2"):
        colleague.locator(f"[name={name}]").fill("a long enough one")
    press(colleague, "Create account and accept")
    student.goto(people.get_by_label("Join link", exact=True).input_value())
    student.locator("[name=name]").fill("Student 01")
    press(student, "Join the course")
    console = people.context.new_page()
    console.goto(people.url)
    follow(console, "Start a class")
    console.locator("[name=demo][value=cluster]").click()
    ConsoleLab(console)
    state = json.loads(console.locator("#class").text_content())["state"]
    student.goto(f"{site.url}/join/{state['code']}")
    follow(student, "Explore the lab")
    expect(student.locator("#class-bar .who")).to_be_visible()
    old_url = student.url

    people.reload()
    people.get_by_text("Remove from staff").click()
    with console.expect_event("framenavigated"):
        press(people, "Confirm removal")

    ConsoleLab(console).run("kubectl run hello --image=nginx", until="created")
    expect(student).not_to_have_url(old_url)
    expect(student.locator('[data-kind=Pod][data-key="default/hello"]').first).to_be_attached()
    console.close()
    people.get_by_text("Issue new links for everyone").click()
    check_on_a_phone(instructor)
    press(people, "Replace all links")
    expect(people.get_by_text("The old links no longer work")).to_be_visible()
    student.goto(site.url)
    expect(student.get_by_text("replaced your sign-in link")).to_be_visible()
