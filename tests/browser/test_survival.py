"""Browser test of a survival challenge."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def test_a_learner_watches_a_failure_fixes_it_and_matches_the_best_cost(visit: Visit) -> None:
    visitor = visit(bypass_csp=True)
    page = visitor.page
    page.goto(f"{visitor.site.url}/tasks")
    page.get_by_role("button", name="Survive any one node").click()
    task, chaos = page.locator("#task"), page.locator("#chaos")
    expect(task).to_contain_text("Your CPU: 1250m · Budget: 1250m · Best known: 1000m")
    expect(task).not_to_contain_text("The only pay pod")
    page.get_by_role("button", name="Check now").click()
    expect(chaos).to_have_attribute("data-status", "failed")
    expect(task.get_by_role("link", name="Lesson").first).to_have_attribute(
        "href", "/lesson/a-node-dies"
    )
    expect(page.get_by_role("button", name="Show a hint")).to_be_in_viewport()
    assert visitor.axe_violations() == []

    task.get_by_role("button", name="Watch").first.click()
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
    expect(task).to_contain_text("You matched the best known cost!")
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

    page.get_by_role("button", name="Next challenge").click()
    expect(page.locator("#task-title")).to_have_text("Survive the lunch rush")


def test_a_phone_solves_the_first_level_by_touch_and_sees_the_win(visit: Visit) -> None:
    visitor = visit(width=390, height=664, has_touch=True, is_mobile=True)
    page = visitor.page
    page.goto(f"{visitor.site.url}/tasks")
    page.get_by_role("button", name="Survive any one node").tap()
    expect(page.locator("#task")).to_contain_text("Your CPU: 1250m")
    buttons = [page.get_by_role("button", name=f"Scale {each}") for each in ("pay up", "web down")]
    for button in buttons:
        expect(button).to_be_in_viewport()
    # A stage that is a scrolling box of its own swallows the swipes that should scroll the picture.
    expect(page.locator("#scene")).to_have_css("overflow-y", "visible")

    for _ in range(10):
        page.get_by_role("separator", name="Resize the panels").press("ArrowDown")
    for button in buttons:
        button.tap()

    expect(page.get_by_role("button", name="Finish")).to_be_in_viewport(ratio=0.9)
