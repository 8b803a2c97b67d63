"""Pasting into the terminal."""

from playwright.sync_api import Page


def paste(page: Page, text: str) -> None:
    """Paste text without using the system clipboard."""
    page.locator("#terminal textarea").evaluate(
        """(target, text) => {
          const clipboardData = new DataTransfer();
          clipboardData.setData("text/plain", text);
          target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        }""",
        text,
    )
