"""The home page: starting and resuming a lesson, by keyboard and on another device."""

import re

import pytest
from playwright.sync_api import Route, expect

from clusterlab.content.week.registry import known_shop
from tests.support.browser.browser_site import update_latest
from tests.support.browser.listener import Listener
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]


def open_home(visitor: Visitor) -> Visitor:
    visitor.page.goto(visitor.site.url)
    return visitor


def start_first_lesson(visitor: Visitor) -> Visitor:
    """Start the first lesson and come back home."""
    open_home(visitor).page.locator(".press [data-play]").click()
    visitor.page.wait_for_url("**/lesson/**", wait_until="commit")
    return open_home(visitor)


@pytest.mark.parametrize(
    ("lang", "scheme", "width"),
    [
        ("ko", "dark", 390),
        pytest.param("en", "light", 1280, marks=pytest.mark.soak),
        pytest.param("ko", "dark", 1280, marks=pytest.mark.soak),
        pytest.param("en", "light", 390, marks=pytest.mark.soak),
    ],
)
def test_axe_finds_no_violations_on_the_home_lesson_and_error_pages(
    visit: Visit, lang: str, scheme: str, width: int
) -> None:
    visitor = open_home(visit(lang, width=width, scheme=scheme, bypass_csp=True))
    page = visitor.page
    expect(page.locator("#home-cluster [data-power=worker-4]")).to_be_in_viewport()
    box = page.locator("#home-cluster").bounding_box()
    assert box and box["width"] * min(box["height"], 900 - box["y"]) > width * 900 / 2
    assert visitor.axe_violations() == []

    start_first_lesson(visitor)
    page.locator(".me").click()
    for each in page.locator(".account-actions summary").all():
        each.click()
    assert visitor.axe_violations() == []

    page.goto(f"{visitor.site.url}/lesson/a-node-dies")
    assert visitor.axe_violations() == []

    page.goto(f"{visitor.site.url}/nothing-here")
    visitor.errors.clear()
    assert visitor.axe_violations() == []


def check_a_lesson_can_be_started_and_resumed_by_keyboard(visitor: Visitor) -> None:
    page = visitor.page

    def reach(name: str) -> None:
        for _ in range(20):
            page.keyboard.press("Tab")
            if name in page.evaluate("document.activeElement.textContent.trim()"):
                return
        raise AssertionError(f"{name} is out of reach")

    reach("Start the first lesson")
    page.keyboard.press("Enter")
    page.wait_for_url("**/lesson/**", wait_until="commit")
    lesson = page.url
    open_home(visitor)

    expect(page.locator(".kicker")).to_have_text("Pick up where you left off")
    reach("Continue")
    page.keyboard.press("Enter")
    page.wait_for_url(lesson, wait_until="commit")


def check_a_chosen_lesson_opens_at_its_first_step(visitor: Visitor) -> None:
    page = open_home(visitor).page
    page.get_by_role("link", name="A node dies").click()
    page.get_by_role("button", name="Get started").click()
    expect(page.locator("#column")).to_have_attribute("data-at", "weak-spot/do")


def test_a_newcomer_pops_pods_that_come_back_and_then_starts_a_clean_saturday(visit: Visit) -> None:
    page = open_home(visit()).page
    listener, headline, button = Listener(page), page.locator("h1"), page.locator(".primary")
    pods = page.locator("[data-node] [data-kind=Pod]")

    def list_pods() -> set[str]:
        expect(pods).to_have_count(5)
        return set(pods.evaluate_all("pods => pods.map((pod) => pod.dataset.key)"))

    before, held = list_pods(), list[Route]()
    page.route("**/week/lab", lambda route: held.append(route))
    with page.expect_request("**/week/lab"):
        pods.first.dblclick()
    # The server hasn't responded, and the visitor is impatient.
    button.press("Enter")
    pods.first.click()
    held[0].continue_()

    expect(headline).to_have_text("Kubernetes replaced it.")
    listener.hear("Kubernetes replaced it")
    assert (len(held), len(list_pods() - before)) == (1, 1)

    button.press("Enter")
    expect(button).to_have_text("Pull the plug")
    assert list_pods().isdisjoint(before)

    button.press("Enter")
    page.wait_for_url("**/tasks/attempts/**", wait_until="commit")
    # Without its query, the day's page doesn't pull the plug.
    page.goto(page.url.partition("?")[0])
    assert list_pods() == before


def test_on_sunday_night_a_pod_comes_back_with_one_voter_off_and_nothing_changes_with_two(
    visit: Visit,
) -> None:
    visitor = visit()
    page, shop = visitor.page, known_shop(2).replace("'", "''")
    visitor.submit("/week/start", day="sunday")
    update_latest(visitor.site, "practice_attempttask", f"won_shop = '{shop}'")
    page.goto(f"{visitor.site.url}/week/vote")

    for label in ("Unplug one", "Pop a pod", "Unplug one more", "Pop a pod"):
        page.get_by_role("button", name=label, exact=True).click()

    expect(page.locator("[data-card=change]")).to_contain_text("Failed")
    expect(page.get_by_text("Customers are served")).to_be_visible()
    page.get_by_role("button", name="Plug them back in").click()
    page.get_by_role("button", name="Start Monday").click()
    expect(page).to_have_title(re.compile("Monday"))


def test_a_power_button_starts_saturday_and_a_win_puts_the_learners_shop_on_the_home_page(
    visit: Visit,
) -> None:
    visitor = open_home(visit(width=390, height=664, bypass_csp=True))
    page = visitor.page
    pay_pods = page.locator('#home-cluster [data-node] [data-name~="pod/pay"]')
    expect(pay_pods).to_have_count(1)
    for name in ("Black Friday", "Power off worker-4"):
        expect(page.get_by_role("button", name=name)).to_be_in_viewport()
    expect(page.get_by_role("link", name="Join a class")).to_be_in_viewport()
    # Starting a day is what makes a visitor known.
    assert all("csrf" in cookie["name"] for cookie in page.context.cookies())

    with page.expect_request("**/week/start") as start:
        page.get_by_role("button", name="Power off worker-2").click()
    page.wait_for_url("**/tasks/attempts/**", wait_until="commit")
    assert start.value.post_data_json["off"] == "worker-2"

    shop = known_shop(1).replace("'", "''")
    update_latest(visitor.site, "practice_attempttask", f"won_shop = '{shop}'")
    open_home(visitor)
    expect(pay_pods).to_have_count(2)
    expect(page.locator(".primary")).to_have_text("Start Sunday")
    for path in ("", "/week", "/week/vote", "/week/shop"):
        page.goto(visitor.site.url + path)
        assert visitor.axe_violations() == []

    pay_pods.first.press("Enter")
    expect(page.locator('#home-cluster [data-name~="pod/pay"]', has_text="new")).to_be_visible()

    page.get_by_role("button", name="Open it in a lab").click()
    expect(page.locator('[data-node] [data-name~="pod/pay"]')).to_have_count(2)


def test_a_term_is_explained_on_click_tap_and_focus(visit: Visit) -> None:
    for touch in (False, True):
        visitor = visit(width=800 if touch else 1280, has_touch=touch)
        page = visitor.page
        page.goto(f"{visitor.site.url}/lesson/two-programs-one-address")
        word = page.locator(".lead .term", has_text="containers")
        (word.tap if touch else word.click)()
        expect(page.locator("#tip b")).to_have_text("Container")

    page.locator("h1").click()
    expect(page.locator("#tip")).to_be_hidden()
    page.keyboard.press("Tab")
    expect(page.locator("#tip")).to_be_visible()


def check_progress_transfers_to_another_device_after_a_mistyped_code(
    visitor: Visitor, visit: Visit
) -> None:
    here = open_home(visitor).page
    here.locator(".me").click()
    here.get_by_text("Continue on another device", exact=True).click()
    here.get_by_role("button", name="Get a code").click()
    code = here.locator("#given").inner_text()

    other = open_home(visit(width=390, height=844))
    field = other.page.get_by_label("Started on another device?")
    field.fill("WRONG 234")
    other.page.get_by_role("button", name="Continue").click()
    expect(other.page.get_by_role("alert")).to_contain_text("That code isn’t valid")
    expect(field).to_have_value("WRONG 234")
    expect(field).to_be_focused()
    other.errors.clear()
    field.fill(code.lower())
    field.press("Enter")

    expect(other.page.locator(".kicker")).to_have_text("Pick up where you left off")


def check_deleting_your_data_warns_first_and_resets_the_home_page(visitor: Visitor) -> None:
    page = open_home(visitor).page
    page.locator(".me").click()
    page.get_by_text("Delete my data").click()
    expect(page.get_by_text("You can’t undo this.")).to_be_visible()

    page.get_by_role("button", name="Delete everything").click()

    expect(page.locator(".primary")).to_have_text("Pop a pod")
    expect(page.locator(".me")).to_have_count(0)


def test_a_learners_progress_from_start_to_deletion(visit: Visit) -> None:
    learner = open_home(visit())
    check_a_lesson_can_be_started_and_resumed_by_keyboard(learner)
    check_a_chosen_lesson_opens_at_its_first_step(learner)
    check_progress_transfers_to_another_device_after_a_mistyped_code(learner, visit)
    check_deleting_your_data_warns_first_and_resets_the_home_page(learner)


def test_a_review_can_be_taken_by_keyboard_on_a_phone(visit: Visit) -> None:
    visitor = visit(width=390, height=664, bypass_csp=True)
    page = visitor.page
    visitor.submit("/lesson/build-once-run-anywhere/start", play="1")
    update_latest(visitor.site, "lessons_run", "step = '', done_at = '2020-01-01 00:00:00'")
    open_home(visitor)
    expect(page.locator("#home-cluster [data-node]")).to_have_count(4)
    page.get_by_role("link", name="Start the review").press("Enter")

    for number in (1, 2):
        expect(page.get_by_role("heading", name=f"Question {number} of 2")).to_be_focused()
        page.keyboard.press("Tab")
        expect(page.locator("[data-review] button[value=a]")).to_be_focused()
        page.keyboard.press("Enter")
        expect(page.locator(":focus .verdict-card")).to_be_in_viewport()
        page.get_by_role("button", name="Continue").press("Enter")

    expect(page.get_by_role("heading", name="That’s all for today")).to_be_focused()
    expect(page.get_by_role("listitem").first).to_contain_text("Back tomorrow")
    assert visitor.axe_violations() == []
    expect(open_home(visitor).page.get_by_role("link", name="Start the review")).to_have_count(0)


@pytest.mark.parametrize(("width", "height"), [(390, 664), (1366, 650)])
def test_the_first_screen_leads_to_the_jobs_and_to_testing_your_own_manifests(
    visit: Visit, width: int, height: int
) -> None:
    page = open_home(visit(width=width, height=height)).page
    jobs = page.get_by_role("link", name="Ship the shop")
    own = page.get_by_role("button", name="Test your own manifests")
    for each in (jobs, own):
        expect(each).to_be_in_viewport(ratio=1)

    jobs.click()
    expect(page.get_by_role("button", name="Ship the shop")).to_be_in_viewport()

    own.click()
    expect(page.get_by_text("Will your apps survive?")).to_be_in_viewport()
    expect(page.get_by_role("textbox", name="YAML editor")).to_be_visible()
    run = page.get_by_role("button", name="Run the chaos test")
    expect(run).to_be_in_viewport(ratio=1)
    run.click()
    expect(page.get_by_role("heading", name="Your apps survive")).to_be_in_viewport()


def test_a_lab_leads_to_testing_your_own_manifests_and_a_rejected_file_starts_no_test(
    visit: Visit,
) -> None:
    page = open_home(visit()).page
    page.get_by_role("button", name="Lab", exact=True).click()
    page.wait_for_url("**/lab/**")
    page.get_by_role("button", name="Menu").click()
    page.get_by_role("button", name="Test your own manifests").click()
    replace_text(page.get_by_role("textbox", name="YAML editor"), "{apiVersion: v1, kind: Typo}")

    page.get_by_role("button", name="Run the chaos test").click()

    expect(page.locator("#editor")).to_contain_text("no matches for kind")
    expect(page.get_by_text("Will your apps survive?")).to_be_visible()
