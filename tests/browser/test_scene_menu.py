"""Putting a class together on Teach."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit
from tests.support.decks import download_deck, is_drawn, read_deck

pytestmark = pytest.mark.slow


def test_the_list_survives_a_reload_and_gives_the_slides_and_the_class(visit: Visit) -> None:
    teacher = visit(width=1366, height=650, bypass_csp=True)
    teacher.submit_sign_in()
    page, kept = teacher.page, ("containers", "images", "orchestration")
    page.goto(f"{teacher.site.url}/teach")
    expect(page.locator("#teach-scenes")).to_be_in_viewport(ratio=1)
    assert teacher.axe_violations() == []
    for box in page.locator("#scenes input").all():
        box.uncheck()
    expect(page.locator("#teach-scenes")).to_be_disabled()
    for name in kept:
        page.locator(f"#scenes input[value={name}]").check()
    first, second, third = (page.locator(f"[data-scene={name}] .grip") for name in kept)

    third.drag_to(first)
    second.press("ArrowUp")
    expect(second).to_be_focused()
    page.locator("#scenes input[value=images]").uncheck()
    page.reload()

    names = page.locator("#scenes li").evaluate_all("rows => rows.map(row => row.dataset.scene)")
    assert names[:4] == ["orchestration", "images", "containers", "cluster"]
    assert (
        page.locator("#notes")
        .get_attribute("href")
        .endswith("?scene=orchestration&scene=containers")
    )
    name, content = download_deck(page)
    total = page.locator("#total").inner_text()
    page.locator("#teach-scenes").click()
    page.wait_for_url("**/console")
    state = json.loads(page.locator("#class").text_content())["state"]
    titles, slides = [each["title"]["en"] for each in state["scenes"]], read_deck(content)
    assert titles == ["Why an orchestrator", "Containers and virtual machines"]
    assert total == f"Scenes: 2 · {state['minutes']}\xa0min"
    assert name == "Kubernetes in one class.pptx" and len(slides) == len(state["cues"])
    assert [slides[each["cue"]].title for each in state["scenes"]] == titles
    assert all(is_drawn(slides[each["cue"]]) for each in state["scenes"])
    assert "server-a" in " ".join(slides[0].notes)
