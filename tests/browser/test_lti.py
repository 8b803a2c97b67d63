"""LTI from registration to a returned score, over HTTPS, against the test LMS on another site."""

import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlencode

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.lms.process import BROWSER_FLAGS, Lms, lms_and_site, setup_path
from tests.lms.tls import OTHER_HOST
from tests.support.browser.chromium import CHROMIUM_FLAGS
from tests.support.browser.evidence import TabLog, tab_logs
from tests.support.browser.known_variant import use_selector_fault
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.visitor import Visitor
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.running import TEST_SETTINGS, Site, wait_until
from tools.machine import find_chromium, find_lms_python

pytestmark = pytest.mark.slow

CREATE_LAB = """async () => {
  const home = new DOMParser().parseFromString(await (await fetch("/")).text(), "text/html");
  const csrfmiddlewaretoken = home.querySelector("[name=csrfmiddlewaretoken]").value;
  const body = new URLSearchParams({ csrfmiddlewaretoken, paused: 1 });
  return (await fetch("/", { method: "POST", body })).url;
}"""
"""Returns a link that needs no cookies. In a frame, a task's page would only be a 404."""


@pytest.fixture
def servers(tmp_path: Path) -> Iterator[tuple[Lms, Site]]:
    if find_lms_python() is None:
        pytest.skip("The test LMS isn't installed")
    copy_migrated_database(tmp_path / "site" / FILE_NAME)
    with lms_and_site(tmp_path, **TEST_SETTINGS) as running:
        yield running


@pytest.fixture
def chromium(browser: Browser) -> Iterator[Browser]:
    """The full browser, whose private windows block third-party cookies. The headless shell's don't."""
    flags = [*CHROMIUM_FLAGS, *BROWSER_FLAGS]
    launched = browser.browser_type.launch(executable_path=find_chromium(), args=flags)
    yield launched
    launched.close()


def new_page(chromium: Browser) -> Page:
    context = chromium.new_context(reduced_motion="reduce", viewport={"width": 1440, "height": 900})
    context.set_default_timeout(WAIT_MAX_S * 1000)
    page = context.new_page()
    tab_logs.append(TabLog(page))
    return page


def register(page: Page, lms: Lms, site: Site) -> None:
    page.goto(lms.tool_url + setup_path(site))
    page.locator("[name=username]").fill("administrator")
    for name in ("password1", "password2"):
        page.locator(f"[name={name}]").fill("a long enough one")
    page.get_by_role("button", name="Get started").click()
    page.wait_for_url("**/teach")
    page.goto(f"{lms.tool_url}/lti/platforms")
    for path in ("launch", "login", "jwks"):
        expect(page.locator(f'input[value="{lms.tool_url}/lti/{path}"]')).to_be_visible()
    page.get_by_role("link", name="Register a platform").click()
    for name, value in lms.registration().items():
        page.locator(f"main [name={name}]").fill(value)
    page.get_by_role("button", name="Save").click()
    expect(page.locator("main")).to_contain_text("No launches have failed.")


def expect_frame_refused(page: Page, framing_site: str, url: str, allowed: str) -> None:
    with page.expect_console_message(lambda message: "frame-ancestors" in message.text) as refusal:
        page.goto(f"{framing_site}/frame?{urlencode({'url': url})}")
    assert f'"frame-ancestors {allowed}"' in refusal.value.text


def test_a_task_goes_from_the_lms_to_a_student_and_its_score_comes_back(
    chromium: Browser, servers: tuple[Lms, Site]
) -> None:
    lms, site = servers
    course, elsewhere = f"{lms.url}/courses/main", f"https://{OTHER_HOST}:{lms.port}"
    page = new_page(chromium)
    frame = page.frame_locator("iframe")

    # This browser accepts a site's cookie, but withholds it when another site frames that site.
    page.goto(f"{lms.url}/cookie")
    page.reload()
    expect(page.locator("body")).to_have_text("Cookie received")
    page.goto(f"{elsewhere}/frame?url={lms.url}/cookie")
    expect(frame.locator("body")).to_have_text("No cookie")

    use_selector_fault(site)
    register(page, lms, site)
    page.context.clear_cookies()

    # The instructor picks a task in the LMS's frame, and then opens it straight in a new window.
    page.goto(f"{course}?user=instructor-01")
    page.get_by_role("link", name="Add an activity").click()
    frame.locator("[name=kind][value=tasks]").check()
    frame.locator("[name=tasks][value=fix-a-service]").check()
    frame.get_by_role("button", name="Add to the LMS").click()
    frame.get_by_role("link", name="Back to the course").click()
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="new window").click()
    gradebook = opened.value
    gradebook.get_by_role("button", name="Continue as Instructor 01").click()
    expect(gradebook.locator(":target")).to_contain_text("Fix a Service")
    gradebook.goto(gradebook.url.split("/assignments")[0])

    # The student launches in the frame, in another browser.
    student = new_page(chromium)
    student.goto(f"{course}?user=student-01")
    student.get_by_role("link", name="Fix a Service").click()
    with student.context.expect_page() as opened:
        student.frame_locator("iframe").get_by_role("button", name="Open ClusterLab").click()
    window = Visitor(site, opened.value)
    # A double click must send the single-use ticket only once.
    window.page.wait_for_url("**/lti/continue*")
    twice = "form => [1, 2].map(() => form.dispatchEvent(new Event('submit', {cancelable: true, bubbles: true})))"
    assert window.page.locator("main form").evaluate(twice) == [True, False]
    window.page.reload()
    window.page.get_by_role("button", name="Continue as Student 01").click()
    window.page.wait_for_url("**/assignments/*")

    # The button's ticket is used up, but this browser is signed in now.
    with student.context.expect_page() as reopened:
        student.frame_locator("iframe").get_by_role("button", name="Open ClusterLab").click()
    reopened.value.wait_for_url(window.page.url)
    reopened.value.close()

    window.page.get_by_role("button", name=re.compile("^Start")).click()
    task = window.page.get_by_role("region", name="Fix a Service")
    window.wait_for_prompt()
    namespace, _, _, app = task.locator("#task-text > p code").all_inner_texts()

    window.enter_command(f"kubectl -n {namespace} set selector service {app} app={app}")
    window.wait_for_output("selector updated")
    window.page.get_by_role("button", name="Check now (5 left)").click()
    wait_until(lambda: lms.grades() == {"student-01": ["50%"]}, WAIT_MAX_S)
    patch = '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 80}]'
    window.enter_command(f"kubectl -n {namespace} patch service {app} --type=json -p '{patch}'")
    window.wait_for_output("patched")
    window.page.get_by_role("button", name="Check now (4 left)").click()
    wait_until(lambda: lms.grades() == {"student-01": ["100%"]}, WAIT_MAX_S)
    page.goto(f"{course}/gradebook")
    expect(page.get_by_role("row", name="student-01")).to_contain_text("100%")
    assert window.errors == []

    # Only the roster sync can have added a student who never launched.
    wait_until(lambda: "Student 05" in gradebook.reload().text(), WAIT_MAX_S)  # type: ignore[union-attr]

    # Not even the LMS may frame a lab, and only the LMS may frame a launch.
    lab = window.page.evaluate(CREATE_LAB)
    assert "/lab/" in lab and "k=" in lab
    expect_frame_refused(student, lms.url, lab, allowed="'none'")
    launch = f"{course}/start?user=student-01&link=1"
    expect_frame_refused(student, elsewhere, launch, allowed=lms.url)
