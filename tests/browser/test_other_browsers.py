"""One journey in Firefox and in WebKit, Safari's engine: a node failure, a lesson, a task and slides."""

import base64
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.browser.evidence import tab_logs
from tests.support.browser.known_variant import use_selector_fault
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.visitor import LAB_CONTROL
from tests.support.browser.webdriver import ENTER, Driver, launch
from tests.support.decks import is_drawn, read_deck
from tests.support.server.running import Site
from tools.machine import find_firefox, find_webkit

pytestmark = pytest.mark.slow

FINDERS = {"firefox": find_firefox, "webkit": find_webkit}
HAS_NO_BLOCKED_FONT = """const { body, fonts } = arguments[0].contentDocument;
return body.textContent && [...fonts].every((font) => font.status === "loaded");"""
IS_DOTTED = "return getComputedStyle(arguments[0]).textDecorationStyle === 'dotted'"
IS_UNSELECTABLE = """for (let each = arguments[0]; each; each = each.parentElement) {
  if (getComputedStyle(each).webkitUserSelect === "none") return true;
}"""
HAS_WIDTH = "return arguments[0].getBoundingClientRect().width > 20"
# A worker owns the canvas, so the page can only read a copy.
IS_PAINTED = """const { width, height } = arguments[0];
const copy = Object.assign(document.createElement("canvas"), { width, height }).getContext("2d");
copy.drawImage(arguments[0], 0, 0);
return copy.getImageData(0, 0, width, height).data.some(Boolean);"""
# Neither driver can wait for a download.
CATCH_DOWNLOAD = """HTMLAnchorElement.prototype.click = () => {};
window.downloaded = new Promise((resolve) => URL.createObjectURL = (blob) => {
  Object.assign(new FileReader(), { onload: ({ target }) => resolve(target.result) }).readAsDataURL(blob);
});"""


@pytest.fixture(params=FINDERS)
def driver(request: pytest.FixtureRequest, site: Site, tmp_path: Path) -> Iterator[Driver]:
    programs = FINDERS[request.param]()
    if programs is None:
        pytest.skip(f"{request.param} or its driver isn't installed. Run: python -m tools.machine")
    with launch(request.param, *programs, tmp_path) as window:
        tab_logs.append(window)
        yield window


def enter_command(driver: Driver, line: str) -> None:
    driver.type(line + ENTER, "textarea", "Command line")


def advance(driver: Driver, seconds: int) -> None:
    """Run the lab and leave it paused. The page's own socket is out of reach, so this opens another."""
    script = """const socket = new WebSocket(`ws://${location.host}${document.body.dataset.ws}`);
    return new Promise((resolve) => socket.addEventListener("message", resolve))
      .then(() => globalThis.labControl.run("advance", [arguments[0]], arguments[1]));"""
    driver.run(LAB_CONTROL.read_text() + script, seconds * 1000, WAIT_MAX_S * 1000)


def kill_a_node(driver: Driver) -> None:
    driver.press("Lab", within="header nav")
    # The home page has the same picture, and may still be showing.
    driver.wait_for("#picture [data-node=worker-3] [data-phase=ok]", "pay", then=HAS_WIDTH)
    driver.wait_for("#picture [data-stage] canvas", then=IS_PAINTED)
    driver.press("Power off worker-3", within="#picture")
    driver.wait_for("button, [role=button]", "Power on worker-3")
    advance(driver, 70)
    driver.wait_for("[data-node=worker-3] [data-kind=Node]", "NotReady")
    # Otherwise, dragging across a cable selects the labels.
    driver.wait_for("[data-kind=Node]", then=IS_UNSELECTABLE)
    driver.press("Terminal", within="#controls")
    enter_command(driver, "kubectl get nodes")
    driver.wait_for("[role=log]", "NotReady")


def open_the_shop(driver: Driver) -> None:
    driver.press("Browser")
    driver.wait_for("#browser iframe", then=HAS_NO_BLOCKED_FONT)


def start_a_lesson(driver: Driver) -> None:
    driver.press("Get started")
    driver.type(" ", "[data-power=worker-3]")
    driver.press("Continue")
    driver.type(" ", ".predict input[value=b]")
    driver.press("Submit")
    driver.wait_for(".phase.do")
    driver.type(" ", ".lit [data-power=worker-3]")
    driver.wait_for(".phase.predict")


def solve_a_task(driver: Driver) -> None:
    driver.press("Fix a Service")
    driver.wait_for("#task-text > p code")
    namespace, _, url, app = driver.run(
        "return [...document.querySelectorAll('#task-text > p code')].map((each) => each.textContent)"
    )
    kubectl, port = f"kubectl -n {namespace}", url.rpartition(":")[2]
    enter_command(driver, f"{kubectl} delete service {app}")
    enter_command(driver, f"{kubectl} expose deployment {app} --port {port} --target-port 80")
    driver.wait_for("b[data-announce]", "Solved!")


def download_slides(driver: Driver) -> None:
    driver.run(CATCH_DOWNLOAD)
    driver.press("Download slides")
    slides = read_deck(base64.b64decode(driver.run("return window.downloaded").partition(",")[2]))
    assert len(slides) >= 4 and all(map(is_drawn, slides))


def check_a_failure_would_leave_evidence(driver: Driver, stem: Path) -> None:
    driver.save(stem)
    assert stem.with_suffix(".png").read_bytes().startswith(b"\x89PNG")
    assert re.search(r"(?s)sent: .*expose.*received: ", stem.with_suffix(".log").read_text("utf-8"))


@pytest.mark.running_labs
def test_a_learner_kills_a_node_starts_a_lesson_and_solves_a_task(
    driver: Driver, site: Site, tmp_path: Path
) -> None:
    driver.open(site.url)
    driver.wait_for("#home-cluster [data-node=worker-3]", then=HAS_WIDTH)
    kill_a_node(driver)
    open_the_shop(driver)

    driver.open(f"{site.url}/lesson/a-node-dies")
    driver.wait_for(".term", then=IS_DOTTED)
    start_a_lesson(driver)

    use_selector_fault(site)
    driver.open(f"{site.url}/tasks")
    solve_a_task(driver)
    check_a_failure_would_leave_evidence(driver, tmp_path / "tab")

    driver.open(f"{site.url}/replay/scene-ingress/share")
    download_slides(driver)
