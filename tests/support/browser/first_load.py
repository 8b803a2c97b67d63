"""Measures what a page downloads on a first visit. The budget's test and `make bench` share it."""

import re

from playwright.sync_api import Request

from tests.support.browser.visitor import Visitor

REQUESTS_MAX = 20
KIB_MAX = 360
FONTS = re.compile(r"\.woff2$|/fonts-\w+\.css$")
PAGES = ("lab", "lesson")
LESSON = "a-node-dies"


def _find_url(visitor: Visitor, name: str) -> str:
    if name == "lesson":
        return visitor.submit(f"/lesson/{LESSON}/start", play="1")
    return visitor.create_lab() if name == "lab" else visitor.site.url


def first_load(visitor: Visitor, name: str) -> list[tuple[str, int]]:
    """Open a page and touch nothing. Return each request's URL and compressed size, except for the fonts."""
    page = visitor.page
    requests: list[Request] = []
    page.on("request", lambda request: requests.append(request))
    # The glossary is the last thing that a page asks for, after a delay.
    with page.expect_request("**/glossary/*"):
        page.goto(_find_url(visitor, name))
    page.locator("body:is(.lab, .player):not(.loading), #home-cluster [data-stage]").wait_for()
    sizes: list[tuple[str, int]] = []
    # A file that has just arrived may ask for another.
    while requests:
        request = requests.pop(0)
        if not FONTS.search(request.url):
            sizes.append((request.url, request.sizes()["responseBodySize"]))
        if not requests and name == "home":
            page.wait_for_load_state("networkidle")
        elif not requests:
            visitor.sync()
    return sizes
