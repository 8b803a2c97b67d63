"""Survival challenges: on the stage in Practice, and with their checklist as homework."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser import course_pages
from tests.support.browser.known_variant import use_first_variant
from tests.support.browser.visitor import Visit

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]
WORDS_MAX = 130


def press(visitor, *names):
    for name in names:
        visitor.page.get_by_role("button", name=name, exact=True).click()


def read(visitor, text, place="[data-caption]"):
    page = visitor.page
    expect(page.locator(place)).to_contain_text(text)
    shown = " ".join(page.locator("header.top, main").all_inner_texts())
    assert len(re.findall(r"\S*\w\S*", shown)) <= WORDS_MAX, shown


def see_worker(visitor, name):
    expect(visitor.page.locator(f"#scene [data-node={name}]")).to_be_in_viewport(ratio=0.9)


@pytest.mark.parametrize(
    ("width", "height"), [pytest.param(1366, 650, marks=pytest.mark.soak), (390, 664)]
)
def test_a_visitor_goes_from_the_home_page_through_two_levels_without_typing(visit, width, height):
    visitor = visit(width=width, height=height, bypass_csp=True)
    page = visitor.page
    page.goto(visitor.site.url)
    if width < 700:
        page.get_by_role("button", name="Menu").click()
    page.get_by_role("link", name="Practice").click()
    page.get_by_role("button", name="Survive any one node").click()
    read(visitor, "worker-2 loses power, and requests to pay fail.")
    see_worker(visitor, "worker-2")
    expect(page.get_by_role("button", name="Scale pay up")).to_have_count(0)
    assert visitor.axe_violations() == []

    press(visitor, "Why?")
    read(visitor, "worker-2 lost power")
    press(visitor, "Close")
    read(visitor, "Keep web and pay online")
    expect(page.locator("#scene [data-power]")).to_have_count(0)
    press(visitor, "Scale pay up")
    read(visitor, "1.5 of 1.25 cores", "#budget")
    press(visitor, "Break it again")
    read(visitor, "It survived, but it’s over budget.")
    press(visitor, "Try again", "Scale web down", "Scale web down")
    read(visitor, "1 of 1.25 cores", "#budget")
    press(visitor, "Break it again")
    read(visitor, "The other pay pod took over.")
    read(visitor, re.compile(r"Before7,\d{3}Now0.*The lowest known cost"), "#receipt")
    assert visitor.axe_violations() == []

    press(visitor, "All tasks")
    page.get_by_role("button", name="Survive the lunch rush").click()
    read(visitor, "web got 180 requests a second, and each pod can serve 65.")
    press(visitor, "Try to prevent it", "Rules")
    read(visitor, "cart gets 100", "#rules")
    press(visitor, "Rules", "Scale web up", "Break it again")
    read(visitor, "Better, but cart still lost requests.")
    expect(page.locator("#trials [data-survived=false]")).to_have_count(2)
    press(visitor, "Try again", "Hint")
    read(visitor, "why do requests fail?", "#hints")
    page.reload()
    press(visitor, "Scale cart up", "Break it again")
    read(visitor, "no request failed")
    expect(page.locator("#receipt")).to_contain_text("Before")
    page.goto(f"{visitor.site.url}/tasks")
    expect(page.locator(".task-list .full")).to_have_count(2)
    assert visitor.errors == []


def test_a_test_holds_up_no_input_and_its_late_result_leaves_the_picture_alone(visit: Visit):
    visitor = visit()
    page = visitor.page
    page.goto(visitor.submit("/tasks/start", mode="practice", task="survive-any-node"))
    press(visitor, "Try to prevent it")
    page.route("**/play", lambda route: route.fulfill(status=202, json={"place": 3}))

    press(visitor, "Break it again")
    expect(page.locator("[data-rematch]")).to_have_text("Number 3 in the queue…")
    press(visitor, "Scale pay up")
    read(visitor, "1.5 of 1.25 cores", "#budget")
    page.unroute("**/play")

    expect(page.locator("#notice")).to_contain_text("You did something else during the test")
    expect(page.locator("#trials")).to_have_count(0)


def test_a_try_applies_the_edits_and_keeps_a_buttons_change(visit: Visit):
    visitor = visit()
    page = visitor.page
    page.goto(visitor.submit("/tasks/start", mode="practice", task="survive-any-node"))
    press(visitor, "Try to prevent it", "Editor", "Scale web down")
    editor = page.locator("#editor .cm-content")
    expect(editor).to_contain_text("replicas: 3")
    editor.fill(editor.inner_text().replace("replicas: 1", "replicas: 2"))

    page.get_by_role("button", name=re.compile("reak it again")).click()

    expect(page.locator("#receipt")).to_contain_text("1.25 cores")


def test_a_phone_has_room_for_three_zones_and_the_scale_buttons(visit: Visit):
    visitor = visit(width=390, height=664)
    page = visitor.page
    page.goto(visitor.submit("/tasks/start", mode="practice", task="survive-a-zone-outage"))
    press(visitor, "Try to prevent it")

    see_worker(visitor, "worker-1")
    expect(page.get_by_role("button", name="Scale web up")).to_be_in_viewport(ratio=1)
    assert page.locator("[data-main]").evaluate("(it) => it.scrollWidth <= it.clientWidth")


def test_homework_has_a_checklist_and_the_chaos_test(visit: Visit) -> None:
    instructor, visitor = visit(bypass_csp=True), visit(bypass_csp=True)
    course = course_pages.create_course(instructor, "Survival")
    link, *_ = course_pages.submit_roster(instructor, course)
    instructor.page.goto(f"{course}/assignments/new")
    instructor.page.locator("[name=kind][value=tasks]").check()
    instructor.page.locator("[name=purpose][value=practice]").check()
    use_first_variant(visitor.site, "survive-any-node")
    course_pages.assign(instructor.page, "tasks", "survive-any-node", {"Title": "Week 1"})
    course_pages.sign_in(visitor, link)
    course_pages.open_assignment(visitor, "Week 1")
    page = visitor.page
    page.get_by_role("button", name="Start").click()
    task, chaos = page.locator("#task"), page.locator("#chaos")
    expect(task).to_contain_text("Your CPU: 1250m · Budget: 1250m · Lowest known cost: 1000m")
    expect(task).not_to_contain_text("The only pay pod")
    page.get_by_role("button", name="Check now").click()
    expect(chaos).to_have_attribute("data-status", "failed")
    expect(task.get_by_role("link", name="Lesson").first).to_have_attribute(
        "href", "/lesson/a-node-dies"
    )
    expect(page.get_by_role("button", name="Show a hint")).to_be_in_viewport()
    assert visitor.axe_violations() == []

    task.get_by_role("button", name=re.compile("^Watch: .")).first.click()
    expect(chaos.get_by_role("heading", name="loses power · pay")).to_be_visible()

    # On a phone, the test takes the task's place, and the Task tab brings it back.
    visitor.resize(390, 844)
    page.get_by_role("tab", name="Task").click()
    expect(page.locator("#task-title")).to_be_in_viewport()
    visitor.resize(1366, 650)
    page.get_by_role("button", name="Check now").click()
    expect(chaos).to_have_attribute("data-status", "failed")

    expect(visitor.open_editor()).to_contain_text("replicas: 4")
    page.get_by_role("tab", name="Terminal").click()
    visitor.wait_for_prompt()
    visitor.enter_command("kubectl scale deployment web pay --replicas=2")
    expect(task).to_contain_text("You matched the lowest known cost!")
    expect(chaos).to_contain_text("1 fixed, 0 worse")

    task.get_by_role("button", name="Watch it survive").click()
    expect(chaos.get_by_role("heading", name="loses power · pay")).to_be_visible()

    # A broken rule comes before the weakness of a single pod.
    page.get_by_role("tab", name="Cluster").click()
    page.get_by_role("button", name="Scale pay down").click()
    page.locator("#add summary").click()
    page.locator("#add [data-command=add-worker]").click()
    page.keyboard.press("Escape")
    score = page.locator("#task-score")
    task.get_by_role("group").evaluate("(panel) => panel.scrollTo(0, 0)")
    expect(score).to_contain_text("You added worker-4. Remove it with remove-worker worker-4.")
    visitor.enter_command("remove-worker worker-4")
    expect(task).not_to_contain_text("You added worker-4.")
    expect(task).to_contain_text("The only pay pod")
    page.get_by_role("button", name="Scale pay up").click()
    task.get_by_role("button", name="Finish").click()
    expect(page.locator("ol.listing")).to_contain_text("kubectl scale deployment/pay --replicas=2")
