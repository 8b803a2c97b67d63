"""A lesson's challenge: from the home page, through a failed test and its replay, to the result on the home page."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.challenges import prepare_payments
from tests.support.browser.listener import Listener
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow


def test_a_challenge_is_failed_watched_and_passed(visit: Visit) -> None:
    visitor = visit(bypass_csp=True, animated=True)
    page, listener = visitor.page, Listener(visitor.page)
    page.goto(visitor.site.url)
    link = page.locator(".path li", has_text="A node dies").get_by_role("link")
    link.click()
    page.get_by_role("button", name="Take the challenge").click()
    test, serving = (
        page.get_by_role("button", name="Test my solution"),
        page.locator("[data-check=serving]"),
    )

    expect(test).to_be_enabled()
    with visitor.expect_briefly("[data-check=serving][aria-current]", "payments work again"):
        test.click()
    expect(serving).to_contain_text("The only pay pod died with its worker")
    listener.hear("Testing a copy of your lab")
    expect(page.locator("#head li").nth(1)).to_have_attribute("data-done", "false")
    expect(page.locator("#replay")).to_contain_text("Test 1 of 4")
    expect(page.locator("#step-controls button")).to_have_count(0)
    expect(page.locator("[data-node=worker-3] [data-term=notready]")).to_have_text("NotReady")
    assert visitor.axe_violations() == []

    prepare_payments(visitor)
    expect(page.get_by_role("button", name="Power off worker-3")).to_be_visible()
    test.click()
    assert re.search("Challenge passed.*Button: Continue", listener.hear("Button: Continue"))
    expect(page.locator("#replay")).to_have_count(0)
    expect(page.locator("#win h2")).to_have_text(re.compile(r"You saved [\d,]+ payments"))
    expect(page.locator("#costs")).to_contain_text("Lowest known")
    assert visitor.axe_violations() == []
    page.get_by_text("Tests and one solution").click()
    serving.get_by_role("button", name="Watch").click()
    expect(page.locator("#replay")).to_contain_text("Test 1 of 4")
    page.get_by_role("button", name="Try for better").click()
    expect(page.locator("#costs")).to_contain_text("Your best")
    page.get_by_role("button", name="Finish").click()
    expect(page.locator("#replay")).to_have_count(0)

    expect(page.locator("#column")).to_contain_text("Lesson 7 complete")
    page.goto(visitor.site.url)
    expect(link).to_contain_text("Passed without hints")


def test_a_node_is_dragged_to_another_building_in_the_picture(visit: Visit) -> None:
    visitor = visit()
    page = visitor.open_challenge("why-three-not-four")
    second, third = (page.locator(f"#diagram [data-place={name}]") for name in "bc")
    chip = page.locator("#diagram [data-chip=cp-1]")
    chip.wait_for()
    page.evaluate("document.fonts.ready.then(() => {})")

    chip.drag_to(third)
    expect(third).to_contain_text("cp-1")
    expect(page.locator("#terminal")).to_contain_text("node/cp-1 labeled")
    third.get_by_role("button", name="cp-1").drag_to(second)

    expect(second).to_contain_text("cp-1")
    expect(page.locator("#step-controls [data-place]")).to_have_count(0)
    page.get_by_role("button", name="Test my solution").click()
    page.locator("[data-check=building-b]").get_by_role("button", name="Watch").click()
    expect(page.locator("#diagram [data-node=cp-1]")).to_have_attribute("data-look", "off")


def test_a_pod_that_crashes_without_a_kubelet_is_drawn_as_down(visit: Visit) -> None:
    visitor = visit()
    page = visitor.open_challenge("nobody-left-to-decide")
    pay = page.locator('#diagram [data-kind=Pod][data-key^="default/pay-"]')
    expect(pay).to_have_attribute("data-phase", "ok")

    page.get_by_role("button", name="Test my solution").click()
    page.locator("[data-check=repairs]").get_by_role("button", name="Watch").click()

    expect(pay).to_have_attribute("data-phase", "bad")


def test_reset_restores_the_starter_file(visit: Visit) -> None:
    visitor = visit()
    page, editor = visitor.page, visitor.page.locator("#editor .cm-content")
    visitor.open_challenge("change-a-configmap")
    test = page.get_by_role("button", name="Test my solution")
    expect(page.locator("#column #goals")).to_be_visible()
    # The task names a file, so the challenge opens with it.
    expect(page.get_by_role("tab", name="Editor")).to_have_attribute("aria-current", "true")
    expect(editor).to_contain_text("apiVersion")
    expect(page.locator("#goals")).to_be_in_viewport(ratio=1)
    place = test.bounding_box()
    replace_text(editor, "# my mistake")
    page.get_by_role("tab", name="Terminal").click()
    assert test.bounding_box() == place

    page.locator("#site-menu-button").click()
    page.get_by_role("button", name="Reset step").click()

    expect(editor).to_be_visible()
    expect(editor).to_contain_text("apiVersion")


def test_a_hint_that_is_already_done_is_skipped_and_the_command_is_noted(visit: Visit) -> None:
    visitor = visit()
    page = visitor.open_challenge("grant-permissions")
    hint = page.get_by_role("button", name="Hint", exact=True)
    hint.click()
    expect(page.locator("[data-hint]")).to_contain_text("a binding has to go")

    page.get_by_role("tab", name="Terminal").click()
    visitor.enter_command("kubectl delete clusterrolebinding quick-fix")
    expect(page.locator("[data-hint]")).to_contain_text("already done")
    hint.click()
    hint.click()

    expect(page.locator("[data-hint]")).to_contain_text("kubectl create role")
    check_a_command_comes_back_from_the_notes(visitor)


def check_a_command_comes_back_from_the_notes(visitor: Visitor) -> None:
    page, notes = visitor.page, visitor.page.get_by_role("complementary", name="Cheat sheet")
    page.get_by_role("button", name="Cheat sheet").click()
    notes.get_by_role("searchbox").fill("QUICK delete")
    notes.get_by_role("button", name="Use").click()
    expect(page.locator("#terminal textarea")).to_have_value(
        "kubectl delete clusterrolebinding quick-fix"
    )
    notes.get_by_role("searchbox").fill("rollout")
    expect(notes).to_contain_text("Nothing in your cheat sheet matches.")


def test_a_phone_has_keys_for_yaml(visit: Visit) -> None:
    visitor = visit(width=390, height=664, has_touch=True, is_mobile=True, bypass_csp=True)
    page, editor = visitor.page, visitor.page.locator("#editor .cm-content")
    visitor.open_challenge("change-a-configmap")
    page.get_by_role("tab", name="Editor").click()
    expect(editor).to_contain_text("apiVersion")
    replace_text(editor, "shop")

    page.get_by_role("button", name=":", exact=True).tap()
    page.get_by_role("button", name="Indent").tap()

    visitor.wait_for_value(editor.text_content, "  shop:")
    expect(editor).to_be_focused()

    replace_text(editor, "# spec:\n#   replicas: 3")
    page.get_by_role("button", name="Toggle comment").tap()

    visitor.wait_for_value(editor.locator(".cm-line").all_text_contents, ["spec:", "  replicas: 3"])


def test_reaching_into_a_failed_tests_replay_returns_to_the_lab(visit: Visit) -> None:
    page = visit().open_challenge("why-three-not-four")
    expect(page.get_by_role("button", name="Test my solution")).to_be_enabled()
    page.get_by_role("button", name="Test my solution").click()
    expect(page.locator("#replay")).to_contain_text("Test 2 of 5")
    expect(page.locator("[data-check=building-a]")).to_have_attribute("data-passed", "false")

    page.locator("#diagram").get_by_text("Building B").click()

    expect(page.locator("#replay")).to_have_count(0)
    expect(page.locator("#diagram [data-place=c]")).to_contain_text("Building C")


def test_the_autoscaling_challenge_sets_its_traffic_in_the_picture(visit: Visit) -> None:
    page = visit().open_challenge("it-scales-itself")
    expect(page.get_by_role("button", name="Test my solution")).to_be_enabled()

    page.get_by_role("slider", name="Customers").fill("300")

    expect(page.locator("[data-rate]")).to_have_text("300/s")
    expect(page.get_by_role("slider")).to_have_count(1)
