"""Solves a challenge in the browser."""

import re

from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor


def prepare_payments(visitor: Visitor) -> None:
    """Solve the challenge of "A node dies" in the terminal."""
    reboot = re.search(r"\d{3}", visitor.page.locator("[data-check=patient]").inner_text())[0]
    visitor.page.get_by_role("tab", name="Terminal").click()
    visitor.enter_command("kubectl scale deployment pay --replicas=2")
    visitor.wait_for_output("deployment.apps/pay scaled")
    visitor.enter_command(f"sed s/300/{int(reboot) - 30}/ pay.yaml | kubectl apply -f -")
    visitor.wait_for_output("deployment.apps/pay configured")


def pass_challenge(visitor: Visitor) -> None:
    """Solve the challenge of "A node dies", and continue to the lesson's ending."""
    test = visitor.page.get_by_role("button", name="Test my solution")
    expect(test).to_be_enabled()
    prepare_payments(visitor)
    test.click()
    visitor.page.get_by_role("button", name="Continue").click()
