"""Page object for a person who takes a lesson.

A lesson sets its lab's pace and pauses it wherever there's something to read. Tests wait for those pauses, and
never for a phase that ends by itself.
"""

import json
import secrets

from playwright.sync_api import expect

from tests.support.browser.visitor import SETTLE, Visitor

LATEST_RUN = "id = (SELECT MAX(id) FROM lessons_run)"
KEY_TOWARD = """(target) => {
  if (target === document.activeElement) return "";
  const [to, from] = [target, document.activeElement].map((each) => each.getBoundingClientRect());
  if (to.top >= from.bottom) return "ArrowDown";
  if (to.bottom <= from.top) return "ArrowUp";
  return to.left > from.left ? "ArrowRight" : "ArrowLeft";
}"""


class Learner:
    """A visitor in a lesson. `column` is the lesson's text beside the diagram."""

    def __init__(self, visitor: Visitor, lesson: str = "a-node-dies", at: str = "") -> None:
        """Start a lesson without its cover page.

        If `at` is a step, a worker first sets up that step's lab. A position such as "list/do" is quicker, but
        keeps the lab that the lesson starts with.
        """
        self.visitor, self.page, self.lesson = visitor, visitor.page, lesson
        # Both are far from each other, from the middle, and from Hint, which may appear on the left.
        self.column = self.page.locator("#column")
        self.continue_button = self.column.locator(".main:not(.off)")
        self.url = visitor.submit(f"/lesson/{lesson}/start", play="1")
        step, _, phase = at.partition("/")
        if phase:
            self._update_run(step=step, phase=phase)
        elif step:
            self._rebuild(step)
        self.page.goto(self.url)
        self.wait_for_lab()

    def _update_run(self, **fields: str) -> None:
        changes = ", ".join(f"{name} = ?" for name in fields)
        self.visitor.site.sql(
            f"UPDATE lessons_run SET {changes} WHERE {LATEST_RUN}", *fields.values()
        )

    def _rebuild(self, step: str) -> None:
        """Run the job that a learner starts by skipping a broken step."""
        self._update_run(
            job=json.dumps({"id": secrets.token_hex(8), "kind": "rebuild", "subject": step})
        )
        self.act(do="poll")
        query = f"SELECT step FROM lessons_run WHERE {LATEST_RUN}"
        self.visitor.wait_for_value(lambda: self.visitor.site.sql(query), [(step,)])

    def act(self, **action: object) -> None:
        """Send an action to the server, without the page."""
        token = next(
            each["value"] for each in self.page.context.cookies() if "csrf" in each["name"]
        )
        response = self.page.request.post(
            f"{self.url}/act", data=action, headers={"X-CSRFToken": token}
        )
        assert response.ok, response.text()

    def jump_to(self, position: str) -> None:
        """Reload at a position such as "list/do", in the same lab."""
        step, phase = position.split("/")
        self.wait_for_server()
        self._update_run(step=step, phase=phase)
        self.page.reload()
        self.wait_for_lab()

    def wait_for_lab(self) -> None:
        """Wait for the diagram and its fonts."""
        self.page.locator("body.player:not(.loading)").wait_for(state="attached")
        self.page.evaluate(SETTLE)

    def wait_for_phase(self, phase: str) -> None:
        """Wait until a phase has started."""
        expect(self.column.locator(f".phase.{phase}")).to_be_visible()

    def wait_for_task(self) -> None:
        """Wait for a task and the button that performs it, which is the next stop for Tab."""
        self.wait_for_phase("do")
        expect(self.page.locator("#diagram .lit [data-power], [data-run]").first).to_be_visible()

    def choose_in_menu(self, name: str) -> None:
        """Choose an entry of the lesson's menu."""
        self.page.locator("#site-menu-button").click()
        self.page.locator("#view-menu").get_by_role("button", name=name, exact=True).click()

    def wait_for_server(self) -> None:
        """Wait until the server has responded to everything that the learner did."""
        idle = "body[data-busy]:not([data-busy~=input], [data-busy~=server])"
        expect(self.page.locator(idle)).to_be_attached()

    def fast_forward(self, step: str, stop: str = "end") -> None:
        """Advance the lab to a stop in a step's run phase, instead of waiting for the lesson to get there."""
        self.visitor.control("runToStop", f"{self.lesson}/{step}/run", stop)

    def focused_text(self) -> str:
        """Return the text of the focused element."""
        return str(self.page.evaluate("document.activeElement.textContent"))

    def press(self, *keys: str) -> None:
        """Press keys in order and wait for the server's response."""
        for key in keys:
            self.page.keyboard.press(key)
        self.wait_for_server()

    def answer(self, phase: str, letter: str) -> None:
        """Wait for a question and answer it with the keyboard."""
        self.wait_for_phase(phase)
        self.press(letter, "Tab", "Enter")

    def tab_to(self, selector: str) -> None:
        """Wait for an element, then press Tab until it has the focus."""
        expect(self.page.locator(selector).first).to_be_visible()
        for _ in range(60):
            if self.page.evaluate("selector => document.activeElement.matches(selector)", selector):
                return
            self.page.keyboard.press("Tab")
        raise AssertionError(f"Tab never reaches {selector}")

    def arrow_to(self, selector: str) -> None:
        """Tab into the picture, and then use the arrow keys until an element has the focus."""
        self.tab_to("[data-stage] button")
        for _ in range(20):
            key = self.page.locator(selector).first.evaluate(KEY_TOWARD)
            if not key:
                return
            self.page.keyboard.press(key)
        raise AssertionError(f"The arrow keys never reach {selector}")

    def press_continue(self, phase: str = "") -> None:
        """Continue with the keyboard, after waiting for a phase if one is given."""
        if phase:
            self.wait_for_phase(phase)
        expect(self.continue_button).to_be_visible()
        self.tab_to("#column .main")
        self.press("Enter")

    def tap_answer(self, letter: str) -> None:
        """Tap an answer and submit it."""
        self.column.locator(f"label:has([value={letter}])").tap()
        self.tap_continue()

    def tap_continue(self) -> None:
        """Tap the Continue button."""
        self.continue_button.tap()
        self.wait_for_server()
