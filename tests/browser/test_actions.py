"""Acting on nodes and workloads: the first screen's controls, the workload panel, Add an app and downloads."""

import pytest
import yaml
from playwright.sync_api import expect

from tests.support.browser.lab_checks import (
    check_the_first_screen_scales_and_powers_off_with_one_click,
)
from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow


def check_an_app_is_added_changed_and_downloaded(learner: Visitor) -> None:
    page = learner.page
    panel = page.locator("#inspector")
    page.locator("#add summary").click()
    page.locator("#add").get_by_role("button", name="Add an app").click()

    panel.get_by_label("Name", exact=True).fill("web")
    panel.get_by_role("button", name="Apply").click()
    expect(panel).to_contain_text("Deployment web already exists")
    expect(panel.get_by_label("Name", exact=True)).to_be_focused()
    page.keyboard.press("End")
    page.keyboard.type("log")
    panel.get_by_label("Namespace").fill("no")
    panel.get_by_label("at a URL").check()
    expect(panel.locator("pre")).to_contain_text("host: weblog.local")
    assert learner.axe_violations() == []
    panel.get_by_role("button", name="Apply").click()
    learner.advance_until(panel.locator("header", has_text="Deployment · no"))
    expect(page.locator("[data-apps]")).to_be_visible()
    learner.advance_until(page.locator("[data-app$=weblog] [data-link=pods] [data-wire=flowing]"))

    panel.get_by_role("button", name="Change image").click()
    panel.get_by_label("New image").fill("httpd:2.4")
    expect(panel.locator("form code")).to_contain_text("weblog=httpd:2.4 -n no")
    page.keyboard.press("Enter")
    learner.advance_until(learner.unfold("history").filter(has_text="httpd:2.4"))

    with page.expect_download() as download:
        learner.unfold("more").get_by_role("button", name="Download as YAML").click()
    text = download.value.path().read_text()
    kinds = [each["kind"] for each in yaml.safe_load_all(text)]
    assert kinds == ["Namespace", "Service", "Deployment", "Ingress"]
    assert "image: httpd:2.4" in text


def test_changing_the_cluster_without_typing_a_command(visit: Visit) -> None:
    learner = visit(width=1100, height=700, panels="", bypass_csp=True).open_lab()
    check_the_first_screen_scales_and_powers_off_with_one_click(learner)
    learner.page.get_by_role("button", name="Power on worker-3").click()
    learner.advance(60)
    check_an_app_is_added_changed_and_downloaded(learner)
