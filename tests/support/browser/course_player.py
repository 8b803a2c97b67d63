"""Plays any lesson in a browser from start to finish."""

import json
from collections.abc import Iterator

from playwright.sync_api import expect

from tests.support.browser.learner import Learner


class CoursePlayer(Learner):
    """A learner who answers `a` to every question, and solves each task with its last hint. They skip the challenge."""

    @property
    def position(self) -> str:
        """The position as step/phase or step/phase/stop. It's empty after the last step."""
        return self.column.get_attribute("data-at") or ""

    def positions(self) -> Iterator[str]:
        """Play the lesson, and yield each position at which the page waits for the learner."""
        steps = {
            each["id"]: each
            for each in json.loads(self.page.locator("#lesson").text_content())["steps"]
        }
        self.page.locator("#column[data-at]").wait_for()
        while at := self.position:
            step, phase, *stop = at.split("/")
            details = steps[step][phase]
            self.wait_for_picture()
            if phase == "run" and not stop:
                self._run(at, details)
                continue
            yield at
            if phase in ("predict", "see"):
                self._answer(at)
            elif phase == "challenge":
                self.page.locator("#site-menu-button").click()
                self.page.locator("[data-go=skip]").click()
            elif phase == "do":
                self._solve(at, details)
            else:
                self._continue()
            self._wait_to_leave(at)

    def wait_for_picture(self) -> None:
        """Wait until the page shows the lab as it is now."""
        self.wait_for_server()
        self.wait_for_lab()
        self.visitor.sync()
        self.page.locator("[data-busy=''] #place[aria-busy=false]").wait_for(state="attached")
        self.visitor.wait_for_redraw()

    def _continue(self) -> None:
        self.continue_button.first.click()
        self.wait_for_server()

    def _answer(self, at: str) -> None:
        for letter in "abcd":
            self.column.locator(f"label:has([value={letter}])").click()
            self._continue()
            if self.position != at:
                return

    def _solve(self, at: str, task: dict) -> None:
        if task["prints"]:
            expect(self.page.locator("#column [data-run]")).to_have_count(0)
            for button in (
                "[data-help=open]",
                "[data-help=next]",
                "[data-help=next]",
                "[data-help=solve]",
            ):
                self.page.locator(button).click()
                self.wait_for_server()
        elif task["terminal"]:
            self.page.locator("[data-run]:visible").first.click()
        else:
            if not task["draft"]:
                # An earlier step's command mustn't be offered here.
                expect(self.page.locator("#column [data-run]")).to_have_count(0)
            self.act(do="hint", at=at, n=3)

    def _run(self, at: str, run: dict) -> None:
        if run["asks"] and self.continue_button.count():
            self._continue()
        self.visitor.control("runToNextStop", f"{self.lesson}/{at}")
        self.visitor.wait_for_redraw()

    def _wait_to_leave(self, at: str) -> None:
        """A solved task waits for Continue if its output would otherwise go by unread."""
        solved = self.column.locator("[data-reading]")
        self.visitor.wait_until(
            lambda: self.position != at or solved.count(), lambda: f"stuck at {at}"
        )
        if self.position == at:
            self._continue()
            self.visitor.wait_until(lambda: self.position != at, lambda: f"stuck at {at}")
