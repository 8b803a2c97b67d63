"""Lesson 16 opens with buttons that act as another user."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def test_only_a_pod_that_mina_creates_leaks_the_password(visit: Visit) -> None:
    learner = Learner(visit(), "who-can-read-a-secret")
    page, terminal = learner.page, learner.page.locator("#terminal")

    learner.choose_in_menu("Terminal")
    learner.visitor.enter_command("kubectl apply -f peek.yaml")
    expect(terminal).to_contain_text("pod/peek created")
    page.locator("#fold").click()
    page.get_by_role("button", name="Read Secret").click()
    expect(learner.column.locator("pre")).to_contain_text("Forbidden")
    expect(learner.column).to_contain_text("The cluster refused")
    expect(learner.column).to_have_attribute("data-at", "audit/do")

    page.get_by_role("button", name="Create a pod").click()

    expect(learner.column).not_to_have_attribute("data-at", "audit/do")

    expect(learner.column).to_have_attribute("data-at", "log/do")
    expect(page.locator("[data-to=user]")).to_have_count(0)
    learner.visitor.enter_command("kubectl logs peek --as mina")

    expect(page.locator("[data-end=user]")).to_contain_text("blue-teapot-42")
    page.get_by_role("button", name="Continue").click()
    expect(learner.column).to_have_attribute("data-at", "lock/do")
    expect(page.locator("[data-end=user]")).to_contain_text("blue-teapot-42")
