"""Records what a page's announcer gives a screen reader."""

from playwright.sync_api import Page

RECORD = """if (window === top && !window.heard) {
  window.heard = [];
  new MutationObserver((changes) => {
    for (const { target, addedNodes } of changes)
      if (target.ariaLive === "polite")
        for (const line of addedNodes) {
          heard.push([performance.now(), line.textContent]);
          line.remove();
        }
  }).observe(document, { childList: true, subtree: true });
}"""


def record_announcements(page: Page) -> None:
    """Move each announcement to a list, from the next page that loads.

    An announcement repeats the page's text for a while, so a search by text would sometimes find two elements.
    """
    page.context.add_init_script(RECORD)


class Listener:
    def __init__(self, page: Page) -> None:
        """Start with the next page that loads."""
        self.page = page
        record_announcements(page)

    def take(self) -> list[tuple[float, str]]:
        """Return the new announcements, each with its time in milliseconds."""
        return list(self.page.evaluate("heard.splice(0)"))

    def hear(self, pattern: str) -> str:
        """Wait for an announcement, and return all the new ones."""
        self.page.wait_for_function(
            "pattern => heard.some(([, text]) => RegExp(pattern).test(text))", arg=pattern
        )
        return " ".join(text for _, text in self.take())
