"""Writing a manifest in a lesson: the preview, file tabs, notes at a line, and building by tapping."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import Visit, replace_text

pytestmark = pytest.mark.slow

PHONE = {"width": 390, "height": 664, "has_touch": True, "is_mobile": True, "bypass_csp": True}
SERVICE = """apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 9000}]}"""


def tap(page: Page, *choices: str) -> None:
    for choice in choices:
        page.get_by_role("group", name="Words").get_by_role("button", name=choice, exact=True).tap()


def test_a_mistake_shows_in_the_preview_and_is_explained_once_at_its_line(visit: Visit) -> None:
    learner = Learner(
        visit(width=1366, height=650, bypass_csp=True), "you-only-say-how-many", at="list/do"
    )
    page = learner.page
    preview, note = page.locator("#preview"), page.locator("[data-line-note]")
    editor = page.locator("#editor .cm-content")
    containers = preview.locator("[data-planned=pod]").first.locator("[data-planned=container]")
    expect(page.locator("#editor .cm-activeLine")).to_contain_text("___")

    learner.column.locator(".sentence").focus()
    page.keyboard.type("- name: search\n- image: shop.local/search:1.0")
    expect(containers).to_have_count(2)
    page.locator("[data-apply]").click()

    note.get_by_text("What kubectl said").click()
    expect(note.locator("samp")).to_contain_text("yaml:")
    expect(page.get_by_text("starts another container")).to_have_count(1)
    assert learner.visitor.axe_violations() == []

    learner.jump_to("write/do")
    expect(editor).to_contain_text("kind: ___")
    replace_text(editor, "kind: Deployment\nspec:\n  replicas: 2000000000")
    expect(preview).to_contain_text("2,000,000,000 pods")
    expect(page.locator("#place")).to_be_hidden()
    page.get_by_role("button", name="Cluster", exact=True).click()
    expect(page.locator("#place")).to_be_visible()


def test_applying_a_service_replaces_its_preview_with_the_live_picture(visit: Visit) -> None:
    visitor = visit(width=1366, height=650)
    page, editor = visitor.page, visitor.page.locator("#editor .cm-content")
    visitor.open_challenge("one-name-for-many")
    expect(editor).to_contain_text("apiVersion")

    replace_text(editor, SERVICE)
    expect(page.get_by_role("list", name="Pods that it would reach")).to_contain_text("≠ :8080")
    editor.press("Control+Enter")

    expect(page.locator("#place")).to_be_visible()


def test_each_of_a_challenges_files_is_a_tab_that_keeps_its_edits(visit: Visit) -> None:
    page = visit(width=1366, height=650).open_challenge("keep-data-in-a-volume")
    editor, names = page.locator("#editor .cm-content"), ("db.yaml", "claim.yaml")
    first = page.get_by_role("tab", name="claim.yaml")
    expect(first).to_have_attribute("aria-current", "true")
    # A screen reader would speak a selected tab that doesn't have the focus.
    expect(page.get_by_role("tab", selected=True)).to_have_count(0)
    first.focus()
    expect(first).to_have_attribute("aria-selected", "true")

    for name in names:
        page.get_by_role("tab", name=name).click()
        expect(page.get_by_role("tab", name=name)).to_have_attribute("aria-current", "true")
        replace_text(editor, f"# My {name}")
    for name in names:
        page.get_by_role("tab", name=name).click()
        expect(editor).to_have_text(f"# My {name}")

    for _ in range(6):
        page.get_by_role("separator", name="Resize the panels").press("ArrowRight")
    expect(page.locator("#picture")).to_have_css("width", "360px")


def test_a_phones_lever_applies_each_choice_and_keeps_the_picture(visit: Visit) -> None:
    learner = Learner(visit(**PHONE), "the-way-in-from-outside", at="rule/do")
    page = learner.page
    expect(page.get_by_role("list", name="raffle.yaml")).to_contain_text("- host: ___")
    assert learner.visitor.axe_violations() == []

    tap(page, "shop.local", "/raffle", "Prefix", "cart")
    expect(page.locator("#coach")).to_be_in_viewport()
    expect(learner.column.locator(".sentence")).to_be_in_viewport(ratio=1)
    for blank in page.get_by_role("list", name="raffle.yaml").get_by_role("button").all():
        expect(blank).to_be_in_viewport(ratio=0.9)
    expect(page.locator("#place [data-matched]")).to_be_in_viewport(ratio=0.9)
    learner.wait_for_server()
    page.reload()
    expect(page.get_by_role("list", name="raffle.yaml")).to_contain_text("name: cart")
    page.get_by_role("button", name="name: cart").tap()
    tap(page, "page")

    expect(learner.column).to_have_attribute("data-at", "rule/after")
    expect(learner.column).not_to_contain_text("We kept a copy")
    expect(learner.column.get_by_role("blockquote")).to_contain_text("fit on my flyers")


def test_a_phones_challenge_keeps_its_choices_across_a_reload(visit: Visit) -> None:
    page = visit(**PHONE).open_challenge("the-way-in-from-outside")
    file = page.get_by_role("list", name="ingress.yaml")
    for left in range(5, -1, -1):
        page.get_by_role("group", name="Words").get_by_role("button").first.tap()
        expect(file.get_by_text("___")).to_have_count(left)
    chosen = file.get_by_role("button").all_text_contents()
    page.get_by_role("button", name="Test my solution").tap()
    expect(page.locator("[data-passed=false]").first).to_be_attached()

    page.reload()

    expect(file.get_by_role("button")).to_have_text(chosen)


def test_a_phones_challenge_opens_with_its_lever_or_its_controls(visit: Visit) -> None:
    visitor = visit(**PHONE)
    page = visitor.open_challenge("the-way-in-from-outside")
    file = page.get_by_role("list", name="ingress.yaml")
    expect(file.get_by_role("button", name="host")).to_have_attribute("aria-pressed", "true")
    tap(page, "shop.local")
    # A path is chosen with its Service in view.
    expect(file.get_by_text("name: site")).to_be_in_viewport(ratio=0.9)

    visitor.open_challenge("two-programs-one-address")
    page.locator("[data-control=prize]").get_by_role("button", name="In page").tap()
    expect(page.locator("#place [data-file]")).to_have_text("prize.txt")
    expect(page.get_by_role("tab")).to_have_count(0)


def test_a_solved_task_shows_its_result_without_the_builder_or_the_instruction(
    visit: Visit,
) -> None:
    learner = Learner(visit(**PHONE), "grant-permissions", at="own-role/do")
    page = learner.page

    tap(page, "default", "[apps]", "[deployments]", "[get, list]")

    expect(learner.column.locator("[data-reading]")).to_be_visible()
    expect(page.locator("#place")).to_be_visible()
    expect(learner.column).not_to_contain_text("Put this Role")


def test_a_challenges_builder_shows_the_goals_and_runs_its_command_first(visit: Visit) -> None:
    visitor = visit(**PHONE)
    page, builder = visitor.page, visitor.page.locator("#pane-builder")
    visitor.open_challenge("change-a-configmap")
    expect(page.get_by_role("tab", name="Choose words")).to_have_attribute("aria-current", "true")

    tap(page, "kubectl", "create", "configmap")
    builder.get_by_role("button", name="Remove create").tap()
    tap(page, "get")
    expect(page.locator("#goals")).to_be_in_viewport()
    expect(page.locator("#place")).to_be_visible()
    test = page.get_by_role("button", name="Test my solution")
    expect(test).to_have_count(0)

    # A test would ignore the command, so the builder comes back instead.
    page.locator("#dock").get_by_role("button", name="Close").tap()
    test.tap()
    expect(builder).to_contain_text("it isn’t in your lab yet")
    page.get_by_role("button", name="Run", exact=True).tap()

    visitor.wait_for_output("DATA")
