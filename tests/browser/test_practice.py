"""Browser test of practice mode."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.slow


def test_an_exam_closes_a_task_that_is_open_in_another_tab(visit):
    visitor = visit()
    page = visitor.page
    page.clock.install()
    page.goto(visitor.submit("/tasks/start", mode="practice", task="fix-a-service"))
    visitor.wait_for_prompt()

    exam = urlsplit(visitor.submit("/tasks/start", mode="exam")).path.rpartition("/")[0]
    page.clock.fast_forward(15_000)

    expect(page.locator(f'main a[href="{exam}"]')).to_be_visible()
    expect(page.get_by_role("region", name="Fix a Service")).to_have_count(0)
    visitor.errors = [each for each in visitor.errors if "status of 409" not in each]


def test_a_phone_shows_a_task_to_start_without_scrolling(visit):
    visitor = visit(width=390, height=664)
    visitor.page.goto(f"{visitor.site.url}/tasks")
    expect(visitor.page.get_by_role("button", name="Start this task")).to_be_in_viewport(ratio=1)
    expect(visitor.page.locator("#full-exam")).to_be_in_viewport()
    expect(visitor.page.locator("main").get_by_role("link", name="On call")).to_be_in_viewport()
