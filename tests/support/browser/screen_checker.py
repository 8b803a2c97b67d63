"""Draws recorded screens of a lesson with the real player, on a phone or a laptop and in either language.

Playwright runs in its own thread, because Django refuses database calls in a thread that has started it.
"""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import product
from typing import Any

import msgspec
from django.http import HttpRequest, HttpResponse
from django.urls import path, re_path
from playwright.sync_api import Error, Page

from clusterlab.content.languages import LANGUAGES
from tests.support.browser.chromium import launch_chromium
from tests.support.browser.evidence import TabLog, create_folder
from tests.support.browser.gallery import SCREENS, open_gallery_page, show
from tests.support.browser.lesson_pictures import PICTURES
from tools.gallery.server import serve_gallery

Layout = tuple[str, str]
"""A screen and a language."""
LAYOUTS: list[Layout] = list(product(SCREENS, LANGUAGES))
OTHER_PICTURE = {"drawing": "<p>Another lesson's picture, which that lesson's test draws.</p>"}


class ScreenChecker:
    def __init__(self, thread: ThreadPoolExecutor) -> None:
        self.thread = thread
        self.pages: dict[Layout, Page] = {}
        self.errors: set[str] = set()
        self.recordings: dict[tuple[str, str], Any] = {}
        self.stills: dict[tuple[str, str], Any] = {}
        self.routes = [
            re_path(r"^(en|ko)/([\w-]+)\.json$", self._serve_recording),
            path("lesson/<str:name>/still/<path:position>", self._serve_still),
        ]

    def check(
        self, lesson: str, frames: dict[str, Any], learners: list[Any], layouts: list[Layout]
    ) -> list[str]:
        """Draw the screens that some learners have recorded. Return the errors and the layout problems."""
        self.stills = {(lesson, position): frame for position, frame in frames.items()}
        names = {f"{lesson}-in-{each.content.name}": each for each in learners}
        self.recordings = {
            (language, name): learner.recording(language)
            for (name, learner), language in product(names.items(), LANGUAGES)
        }
        self.errors.clear()
        return self.thread.submit(self._check, lesson, list(names), layouts).result()

    def _check(self, lesson: str, names: list[str], layouts: list[Layout]) -> list[str]:
        pictures = [each for each in PICTURES if each.lesson == lesson]
        in_use = layouts
        try:
            problems = [each for name in names for each in self._draw(name, layouts)]
            for check, _, shown_in, layout in pictures:
                page, in_use = self.pages[layout], [layout]
                check(page, partial(show, page, f"{lesson}-in-{shown_in}"))
        except (AssertionError, Error) as failure:
            failure.add_note(self._save_screenshots(lesson, in_use))
            raise
        lines = [
            *self.errors,
            *(f"{' '.join(layout)}, {at}: {text}" for layout, _, at, text in problems),
        ]
        if problems:
            layout, name, at, _ = problems[0]
            show(self.pages[layout], name, at)
        return lines and [*lines, self._save_screenshots(lesson, layouts)]

    def _save_screenshots(self, lesson: str, layouts: list[Layout]) -> str:
        folder = create_folder(lesson)
        for layout in layouts:
            TabLog(self.pages[layout]).save(folder / "-".join(layout))
        return f"Screenshots are in {folder}"

    def open_pages(self, stack: ExitStack, binary: str, url: str) -> None:
        browser = stack.enter_context(launch_chromium(binary))
        for screen, language in LAYOUTS:
            page = open_gallery_page(browser, f"{url}/{language}/", screen, self.errors)
            self.pages[screen, language] = page
        assert not self.errors

    def _draw(self, name: str, layouts: list[Layout]) -> list[tuple[Layout, str, str, str]]:
        """Return each problem's layout, recording, position and text."""
        # A page mostly waits for animation frames, so they all run at once.
        for layout in layouts:
            self.pages[layout].evaluate(
                "name => { window.checking = gallery.checkLesson(name) }", name
            )
        problems = []
        for screen, language in layouts:
            found = self.pages[screen, language].evaluate("checking")
            assert found.keys() == self.recordings["en", name]["screens"].keys()
            problems += [((screen, language), name, at, each) for at in found for each in found[at]]
        return problems

    def _serve_recording(self, request: HttpRequest, language: str, name: str) -> HttpResponse:
        return HttpResponse(msgspec.json.encode(self.recordings[language, name]))

    def _serve_still(self, request: HttpRequest, name: str, position: str) -> HttpResponse:
        return HttpResponse(msgspec.json.encode(self.stills.get((name, position), OTHER_PICTURE)))


@contextmanager
def open_screen_checker(binary: str) -> Iterator[ScreenChecker]:
    with ThreadPoolExecutor(1) as thread:
        checker, stack = ScreenChecker(thread), ExitStack()
        with serve_gallery(first_routes=checker.routes) as url:
            try:
                thread.submit(checker.open_pages, stack, binary, url).result()
                yield checker
            finally:
                thread.submit(stack.close).result()
