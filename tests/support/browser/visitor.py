"""Page object for a person who uses the site.

Labs open paused, and lab time passes only when a test calls `advance` or `advance_until`. A test can therefore
check any state for as long as the machine needs.
"""

import contextlib
import re
import shlex
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import APIResponse, ConsoleMessage, Locator, Page, expect

from tests.support.browser.evidence import TabLog, tab_logs
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.listener import record_announcements
from tests.support.browser.paint import painted
from tests.support.server.running import Site

LAB_CONTROL = Path(__file__).with_name("lab_control.js")
POLL_MS = 50
PASSWORD = "a long enough one"
ALL_PANELS = "charts machines"
PHONE = {"width": 390, "height": 844, "has_touch": True, "is_mobile": True}
WATCH_FOR_TEXT = """([selector, text]) => {
  const seen = { isSeen: false };
  new MutationObserver((_, observer) => {
    seen.isSeen = [...document.querySelectorAll(selector)].some((each) => each.textContent.includes(text));
    if (seen.isSeen) observer.disconnect();
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
  return seen;
}"""
# A popup may have loaded before it got lab_control.js.
SETTLE = "document.fonts.ready.then(() => globalThis.labControl?.drawn())"
RUN_AXE = """async (within) => {
  // Text has too little contrast while it fades in.
  const fades = document.getAnimations().filter((each) => each.playState === "running" && each.effect.getComputedTiming().endTime <= 2000);
  await Promise.allSettled(fades.map((each) => each.finished));
  const { violations } = await axe.run(within || document, { resultTypes: ["violations"] });
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 160)} ${nodes[0].failureSummary}`);
}"""
FREEZE_CLOCKS = """() => {
  const [now, date, dateNow] = [performance.now(), Date.now(), Date.now];
  performance.now = () => now;
  Date.now = () => date;
  return { thaw() { delete performance.now; Date.now = dateNow; } };
}"""


expect.set_options(timeout=WAIT_MAX_S * 1000)


def axe_violations(page: Page, within: str = "") -> list[str]:
    """Run axe. It's only added to a page once, because a second run of the same copy is faster."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(Axe().axe_script)
    page.evaluate(SETTLE)
    with painted(page):
        return list(page.evaluate(RUN_AXE, within))


def parse_clock(text: str) -> int:
    """Return the seconds in a time such as 00:05:30 or 5:30."""
    return sum(int(part) * 60**place for place, part in enumerate(reversed(text.split(":"))))


class Visitor:
    """A person with a browser tab. `errors` collects the tab's uncaught exceptions and console errors."""

    def __init__(self, site: Site, page: Page) -> None:
        self.site, self.page = site, page
        self.errors: list[str] = []
        tab_logs.append(TabLog(page))
        page.context.set_default_timeout(WAIT_MAX_S * 1000)
        page.add_init_script(path=LAB_CONTROL)
        record_announcements(page)
        page.on("pageerror", lambda error: self.errors.append(f"page: {error}"))
        page.on("console", self._on_console)

    def _on_console(self, message: ConsoleMessage) -> None:
        text = message.text
        if message.type == "error" and "WebSocket" not in text and "net::ERR" not in text:
            self.errors.append(f"console: {text} ({message.location['url']})")

    def post(self, path: str, **fields: str) -> APIResponse:
        """Post a form without rendering any page."""
        request, home = self.page.request, self.site.url
        # Any page with a form has the token, and this one is the cheapest.
        page = request.get(f"{home}/join").text()
        token = re.search(r'csrfmiddlewaretoken" value="([^"]+)', page)
        assert token is not None
        form = {"csrfmiddlewaretoken": token[1], **fields}
        headers = {"Accept-Language": self.page.evaluate("navigator.language")}
        return request.post(home + path, form=form, headers=headers, max_redirects=0)

    def submit(self, path: str, **fields: str) -> str:
        """Post a form, and return the URL that it redirects to."""
        response = self.post(path, **fields)
        assert response.status == 302, response.text()
        return self.site.url + response.headers["location"]

    def _has_account(self) -> bool:
        page = self.page.request.get(f"{self.site.url}/teach/enter")
        return 'id="needs-setup"' not in page.text()

    def submit_sign_in(self) -> None:
        """Sign in like `sign_in_to_teach`, but without rendering any page."""
        if not self._has_account():
            self.submit(
                self.site.setup_path(), username="kim", password1=PASSWORD, password2=PASSWORD
            )
        else:
            self.submit("/teach/enter", username="kim", password=PASSWORD)

    def sign_in_to_teach(self) -> None:
        """Sign in to the instructor account that all tests share, and create it if it's the first time."""
        is_first = not self._has_account()
        self.page.goto(self.site.url + (self.site.setup_path() if is_first else "/teach"))
        self.page.locator("[name=username]").fill("kim")
        for name in ("password1", "password2") if is_first else ("password",):
            self.page.locator(f"[name={name}]").fill(PASSWORD)
        self.page.locator("main .primary").click()
        # Choosing a file only uploads it once the page's script has loaded.
        self.page.wait_for_url(f"{self.site.url}/teach")

    # --- opening labs

    def create_lab(self, **fields: str) -> str:
        """Submit the home page's form for a paused lab without rendering the page, and return the lab's URL."""
        return self.submit("/", **{"paused": "1", **fields})

    def open_lab(self, url: str = "") -> Visitor:
        """Open the lab at a URL, or a new paused lab."""
        self.page.goto(url or self.create_lab())
        return self.wait_for_lab()

    def open_challenge(self, lesson: str) -> Page:
        """Go straight to a lesson's challenge."""
        self.page.goto(self.submit(f"/lesson/{lesson}/start", challenge="1"))
        return self.page

    def open_projector(self) -> Visitor:
        """Switch from the lab page to its projector view."""
        return self.open_lab(f"{self.page.url}&view=stage")

    def wait_for_lab(self) -> Visitor:
        """Wait for the diagram and its fonts. The fallback fonts have different sizes."""
        machines = "body.lab:not(.loading) #scene :is([data-kind=Node], [data-kind=Machine])"
        self.page.locator(machines).first.wait_for()
        self.page.evaluate(SETTLE)
        return self

    def share_link(self, role: str) -> str:
        """Return the URL that the Share menu offers for a role: viewer or operator."""
        return self.page.locator(f"#share input[aria-labelledby=share-{role}]").input_value()

    # --- lab time

    def control(self, command: str, *args: object) -> int:
        """Run a command of lab_control.js, wait for the page to draw the result, and return the lab time in ms."""
        call = [command, args, WAIT_MAX_S * 1000]
        return int(self.page.evaluate("call => labControl.run(...call)", call))

    def sync(self) -> int:
        """Wait until the lab has handled everything that the page has sent. Return the lab time in ms."""
        return self.control("sync")

    def kubectl(self, line: str, manifest: str = "") -> None:
        """Run a kubectl command without the terminal, and give it a second. `-f app.yaml` reads the manifest."""
        argv = ["kubectl", *shlex.split(line)]
        self.control("order", {"do": "kubectl", "argv": argv, "files": {"app.yaml": manifest}})
        self.advance(1)

    def advance(self, seconds: float) -> None:
        """Run the lab for exactly this long and leave it paused."""
        self.control("advance", round(seconds * 1000))

    def advance_until(self, goal: Locator | Callable[[], object], step_s: float = 1) -> None:
        """Run the lab in steps until an element exists or a condition holds.

        The page may lag behind by some steps, so the goal has to stay true once it's reached.
        """
        is_reached = goal.count if isinstance(goal, Locator) else goal
        deadline = time.monotonic() + WAIT_MAX_S
        while not is_reached():
            assert time.monotonic() < deadline, f"not reached at {self.lab_seconds()} s: {goal}"
            self.advance(step_s)

    def lab_seconds(self) -> int:
        """Return the time on the page's lab clock."""
        return parse_clock(self.page.locator("#labclock").inner_text())

    # --- waiting for the page

    def wait_until(self, condition: Callable[[], object], describe: Callable[[], object]) -> None:
        """Poll until a condition holds. On timeout, fail with what `describe` returns."""
        deadline = time.monotonic() + WAIT_MAX_S
        while not condition():
            assert time.monotonic() < deadline, describe()
            self.page.wait_for_timeout(POLL_MS)

    def wait_for_value(self, read: Callable[[], object], expected: object) -> None:
        """Poll until a function returns a value."""
        self.wait_until(lambda: read() == expected, lambda: f"expected {expected}, found {read()}")

    def wait_for_redraw(self) -> None:
        """Wait until the page has drawn everything that it knows."""
        self.page.evaluate("labControl.drawn()")

    def resize(self, width: int, height: int) -> None:
        """Resize the window. The page measures itself in one animation frame and redraws in the next."""
        self.page.set_viewport_size({"width": width, "height": height})
        self.wait_for_redraw()
        self.wait_for_redraw()

    @contextlib.contextmanager
    def expect_briefly(self, selector: str, text: str) -> Iterator[None]:
        """Expect the block to make some text appear, even if it disappears again before the test can look."""
        seen = self.page.evaluate_handle(WATCH_FOR_TEXT, [selector, text])
        yield
        self.page.wait_for_function("seen => seen.isSeen", arg=seen)

    @contextlib.contextmanager
    def frozen_clocks(self) -> Iterator[None]:
        """Stop `Date.now` and `performance.now`, so that nothing on the page expires. Timers still fire."""
        clocks = self.page.evaluate_handle(FREEZE_CLOCKS)
        yield
        clocks.evaluate("clocks => clocks.thaw()")

    # --- the terminal and the editor

    def focus_terminal(self) -> None:
        """Focus the command line once it shows. It's hidden while a lesson loads, and `focus()` would do nothing."""
        self.page.locator("#terminal textarea:visible").focus()

    def enter_command(self, line: str) -> None:
        """Enter a line in the terminal. In a free lab, that brings the terminal to the front."""
        if self.page.locator("[data-opens=terminal][aria-expanded=false]").count():
            self.show_tab("terminal")
        self.focus_terminal()
        self.page.keyboard.insert_text(line)
        self.page.keyboard.press("Enter")

    def terminal_text(self) -> str:
        """Return everything that the terminal has printed."""
        return self.page.get_by_role("log").text_content() or ""

    def prompt(self) -> str:
        """Return the terminal's last row: the prompt and the line that is being typed."""
        read = "prompt => prompt.textContent + prompt.parentNode.querySelector('textarea').value"
        return str(self.page.locator("#terminal [data-prompt]").evaluate(read)).rstrip()

    def wait_for_prompt(self, line: str = "", prompt: str = "$") -> None:
        """Wait until the terminal's last row is this prompt and line."""
        self.wait_until(lambda: self.prompt() == f"{prompt} {line}".rstrip(), self.prompt)

    def wait_for_output(self, pattern: str) -> None:
        """Wait for terminal output that needs no lab time."""
        expect(self.page.get_by_role("log")).to_contain_text(re.compile(pattern))

    def advance_until_output(self, pattern: str) -> None:
        """Run the lab until the terminal has printed something."""
        log = self.page.get_by_role("log")
        self.advance_until(lambda: re.search(pattern, log.text_content() or ""))

    def open_editor(self) -> Locator:
        """Switch to the editor's tab and return its text area."""
        self.open_panel("editor")
        return self.page.locator("#editor .cm-content")

    # --- the diagram and the panels

    def node(self, name: str) -> Locator:
        """Return a node in the diagram."""
        return self.page.locator(f'#scene [data-kind=Node][data-key="{name}"]')

    def not_ready_mark(self, name: str) -> Locator:
        """Return the label that says a worker is NotReady. The countdown to it has the same word."""
        return self.node(name).locator("[data-term=notready]")

    def select(self, kind: str, key: str) -> None:
        """Click an object in the diagram."""
        self.page.locator(f'#scene [data-kind="{kind}"][data-key="{key}"]').first.click()

    def close_inspector(self) -> None:
        """Clear the selection."""
        self.page.locator("#inspector [data-close]").click()

    def unfold(self, name: str) -> Locator:
        """Open a collapsed section of the inspector, and return it."""
        section = self.page.locator(f"#inspector [data-fold={name}]")
        section.locator("> [aria-expanded=false]").click()
        return section

    def open_panel(self, name: str) -> None:
        """Click a panel's tab, after opening a free lab's side panel if it's closed."""
        if (
            self.page.locator("[data-opens=story]").count()
            and self.page.locator("#dock [role=tablist]").first.is_hidden()
        ):
            self.page.locator("[data-opens=story]").click()
        self.page.locator(f"[data-tab={name}]").click()

    def from_menu(self, selector: str) -> Locator:
        """Open the header's menu, and return something in it."""
        if self.page.locator("#site-menu").is_hidden():
            self.page.locator("#site-menu-button").click()
        return self.page.locator(f"#site-menu {selector}")

    def toggle_details(self) -> None:
        """Flip the Details switch of a lab in English."""
        self.page.get_by_role("switch", name="Details").click()

    def choose_speed(self, label: str) -> None:
        """Choose Auto or a speed such as 2× in the speed menu."""
        self.page.locator("#speed summary").click()
        self.page.locator("#speed").get_by_role("button", name=label, exact=True).click()

    def show_tab(self, name: str) -> None:
        """Open a tab of the workspace without moving the pointer or the focus."""
        self.page.locator(f"[data-tab={name}]").dispatch_event("click")

    def story(self, selector: str) -> Locator:
        """Open the History tab, and return something in it."""
        self.show_tab("story")
        return self.page.locator(f"#pane-story {selector}")

    def machine_row(self, name: str) -> Locator:
        """Open the Inspector tab, and return a machine's row in it."""
        self.show_tab("inspector")
        return self.page.locator(f'#inspector [data-machine="{name}"]')

    def power_off(self, name: str) -> None:
        """Click a machine's power button, and wait until the page offers to power it on."""
        self.machine_row(name).locator("button[data-do=power-off]").click()
        self.machine_row(name).locator("button[data-do=power-on]").wait_for()

    def power_on(self, name: str) -> None:
        """Click a machine's power button, and wait until the machine is starting."""
        self.machine_row(name).locator("button[data-do=power-on]").click()
        self.machine_row(name).locator("button[data-do=power-off]").wait_for()

    def finish_double_click(self) -> None:
        """Send the second click of a double click, wherever the pointer is."""
        self.page.mouse.down(click_count=2)
        self.page.mouse.up(click_count=2)

    def advance_until_not_ready(self, name: str) -> None:
        """Run the lab until the control plane has noticed that a node is silent."""
        self.advance_until(self.not_ready_mark(name), step_s=10)

    def advance_until_calm(self) -> None:
        """Run the lab until it has recovered from a fault."""
        self.advance_until(self.page.locator("[data-caption][data-level=ok]"), step_s=30)

    def story_seconds(self, *words: str) -> int:
        """Return the time of the earliest event in the story that contains all of these words."""
        events = self.story("#story > ol > li")
        for word in words:
            events = events.filter(has_text=word)
        return parse_clock(events.last.locator("time").inner_text())

    def error_percent(self) -> float:
        """Return the percentage of failing requests from the Charts panel."""
        text = self.page.locator("#charts figcaption").first.inner_text()
        found = re.search(r"([\d.]+)%", text)
        return float(found[1]) if found else 0

    def from_fault_menu(self, label: str) -> Locator:
        """Open the "Break something" menu, and return one of its buttons."""
        if not self.page.locator("#faults[open]").count():
            self.page.locator("#faults summary").click()
        return self.page.locator("#faults").get_by_role("button", name=label)

    def axe_violations(self) -> list[str]:
        """Return the page's accessibility violations, with one example of each."""
        return axe_violations(self.page)


Visit = Callable[..., Visitor]


def replace_text(editor: Locator, text: str) -> None:
    """Replace the editor's text. `fill` selects in the DOM, and a redraw can undo that before the text arrives."""
    editor.press("ControlOrMeta+a")
    if text:
        editor.page.keyboard.insert_text(text)
    else:
        editor.press("Delete")


def open_terminal(visit: Visit, lang: str = "en", **more: object) -> Visitor:
    """Open a lab and focus its terminal."""
    learner = visit(lang, panels="terminal", **more).open_lab()
    if more.get("is_mobile"):
        learner.page.locator("[data-opens=terminal]").tap()
    learner.page.locator("#terminal").scroll_into_view_if_needed()
    learner.focus_terminal()
    learner.wait_for_prompt()
    return learner
