"""Teaching the bundled chapter, from signing in to the results."""

import csv
import io

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow

SCENES = (
    ("Why an orchestrator", "Machine", "c"),
    ("The Ingress", "Service", "b"),
    ("Services", "Service", "b"),
)
"""Each scene's title, a kind that its picture has, and its right answer."""


def press(console: Page, label: str) -> None:
    expect(console.locator("#next")).to_have_text(label)
    console.locator("#next").click()


@pytest.mark.parametrize("count", [2, pytest.param(3, marks=pytest.mark.soak)])
def test_a_phone_follows_scenes_through_reloads_and_keeps_its_votes(
    visit: Visit, count: int
) -> None:
    instructor, student = visit(), visit(**PHONE)
    console, phone = instructor.page, student.page
    instructor.submit_sign_in()
    console.goto(f"{instructor.site.url}/teach")

    console.locator("#teach-scenes").click()
    with console.expect_popup() as opened:
        console.locator("#prompter").get_by_role("link", name="Open projector").click()
    press(console, "Start class")
    expect(opened.value.locator("#board-footer")).to_contain_text("Containers and virtual machines")
    code = opened.value.locator("#board-footer p span").first.inner_text().replace(" ", "")
    opened.value.close()
    phone.goto(student.submit(f"/join/{code}", name="gold tern"))

    for title, kind, choice in SCENES[:count]:
        console.locator("#go-to").click()
        console.locator("#dialog").get_by_role("button", name=title).click()
        expect(phone.get_by_role("heading", name=title, exact=True)).to_be_visible()
        expect(phone.locator(f"#place [data-kind={kind}]").first).to_be_visible()
        press(console, "Ask")
        phone.locator(f"input[value={choice}]").check(force=True)
        expect(console.locator("[data-vote-count]")).to_contain_text("1 of 1")

        for page in (console, phone):
            page.reload()

        expect(phone.locator(f"input[value={choice}]")).to_be_checked()
        press(console, "Close question")
        press(console, "Show answers")
        press(console, "Run it")
        expect(console.locator("[data-poll=decided]")).to_be_visible()

    results = console.request.get(console.url.replace("/console", "/results.csv")).text()
    [row] = csv.DictReader(io.StringIO(results.lstrip("\ufeff")))
    assert (row["questions answered"], row["correct answers"]) == (str(count),) * 2, row
