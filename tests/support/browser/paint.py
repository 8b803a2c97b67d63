"""Keeps pages from being painted. Most checks need the layout, but not the pixels, which are slow without a GPU."""

from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Page

SKIP_PAINTING = """if (window === top) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(":root:not([data-painted]) { opacity: 0 }");
  document.adoptedStyleSheets.push(sheet);
}"""
"""An init script. The page still takes clicks, and its elements still count as visible."""
PAINT = "document.documentElement.dataset.painted = ''"


@contextmanager
def painted(page: Page) -> Iterator[None]:
    """Paint the page, for a check of contrast."""
    page.evaluate(PAINT)
    try:
        yield
    finally:
        page.evaluate("delete document.documentElement.dataset.painted")
