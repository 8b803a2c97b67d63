"""The inspector's panel for a pod."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow


def select_web_pod(visitor: Visitor) -> str:
    tile = visitor.page.locator('#scene [data-kind=Pod][data-key^="default/web-"]').first
    name = str(tile.get_attribute("data-key")).removeprefix("default/")
    tile.click()
    visitor.page.locator("#inspector [data-fold=container]").wait_for()
    return name


def check_a_killed_container_shows_its_restart_and_offers_the_previous_logs(
    learner: Visitor,
) -> None:
    panel = learner.page.locator("#inspector")
    name = select_web_pod(learner)
    learner.unfold("more")
    with learner.expect_briefly("#notice", f"Copied: {name}"):
        panel.get_by_role("button", name="Copy name").click()
    previous = panel.get_by_role("button", name="Previous logs")
    expect(learner.unfold("container").locator("[data-result=passed]").first).to_be_visible()
    expect(previous).to_have_count(0)

    panel.locator("button[data-do=kill-container]").click()
    learner.advance(30)

    expect(panel.locator("[data-part=cause]")).to_contain_text("killed with SIGKILL")
    expect(panel.locator("[data-fold=container]")).to_contain_text("Error, exit 137")
    expect(panel.locator("button[data-do=delete-pod]")).to_be_in_viewport(ratio=1)
    assert learner.axe_violations() == []
    previous.click()
    learner.wait_for_output(f"kubectl logs {name} --previous")


def check_only_the_owner_gets_a_shell_and_the_logs_button_leaves_it(
    owner: Visitor, visit: Visit
) -> None:
    viewer = visit().open_lab(owner.share_link("viewer"))
    select_web_pod(owner)
    select_web_pod(viewer)

    expect(owner.page.get_by_role("button", name="Shell")).to_be_visible()
    expect(viewer.page.get_by_role("button", name="Shell")).to_have_count(0)
    viewer.page.get_by_role("button", name="Logs", exact=True).click()
    viewer.wait_for_output("8080")

    owner.page.get_by_role("button", name="Shell").click()
    owner.advance_until(lambda: owner.prompt().endswith("#"))
    owner.open_panel("inspector")
    owner.page.get_by_role("button", name="Logs", exact=True).click()
    owner.advance_until_output("8080")
    assert "not found" not in owner.terminal_text()


def test_inspecting_a_pod(visit: Visit) -> None:
    learner = visit().open_lab()
    check_only_the_owner_gets_a_shell_and_the_logs_button_leaves_it(learner, visit)
    learner.open_panel("inspector")
    learner.close_inspector()
    check_a_killed_container_shows_its_restart_and_offers_the_previous_logs(learner)
