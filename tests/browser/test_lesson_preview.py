"""`lesson try` reloads the page when a lesson file is saved, and shows errors in it."""

import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from clusterlab.lessons.management.commands.lesson import STARTER
from tests.support.browser.evidence import TabLog, tab_logs
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.server.running import NO_BACKGROUND_WORKERS, TEST_SETTINGS, Site

pytestmark = pytest.mark.slow

PRODUCTION_SETTINGS = {
    "ALLOWED_HOSTS": "lab.school.example",
    "BEHIND_TLS": "1",
    "DATABASE_URL": "postgres://clusterlab@127.0.0.1:1/clusterlab",
}
"""A preview has to ignore these, so that it runs locally and leaves the real database alone."""


def test_saving_a_file_reloads_the_page_at_the_same_step(
    request: pytest.FixtureRequest, browser: Browser, tmp_path: Path
) -> None:
    folder = Path(shutil.copytree(STARTER, tmp_path / "our-shop"))
    words = (folder / "en.md").read_text(encoding="utf-8")
    environ = PRODUCTION_SETTINGS | TEST_SETTINGS | NO_BACKGROUND_WORKERS
    site = Site(tmp_path / "state", "lesson", "try", str(folder), **environ)
    request.addfinalizer(site.end)
    page = browser.new_page(locale="en-US", reduced_motion="reduce")
    page.set_default_timeout(WAIT_MAX_S * 1000)
    request.addfinalizer(page.close)
    tab_logs.append(TabLog(page))

    page.goto(f"{site.url}/lesson/our-shop")
    page.get_by_role("button", name="Get started").click()
    page.get_by_role("button", name="Continue").click()
    question = page.locator("#column .phase")
    expect(question).to_contain_text("You delete one of the six")

    (folder / "en.md").write_text(words.replace("fifteen seconds", "a moment"), "utf-8")
    expect(question).to_contain_text("How many are there a moment later?")

    (folder / "en.md").write_text(words.replace("### do", "### doo"), "utf-8")
    wrong = page.locator("#wrong")
    expect(wrong).to_contain_text('our-shop/en.md:21: lesson.yaml has no phase "doo" here')
    expect(question).to_contain_text("a moment later")

    (folder / "en.md").write_text(words, "utf-8")
    expect(question).to_contain_text("fifteen seconds")
    expect(wrong).to_be_hidden()
