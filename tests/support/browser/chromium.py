"""How the tests and the benchmarks start Chromium."""

import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from unittest.mock import patch

from playwright.sync_api import Browser, sync_playwright

CHROMIUM_FLAGS = [
    "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
    "--disable-background-networking", "--disable-component-update", "--disable-dev-shm-usage",
    # Otherwise the headless shell rounds each character's width, and text is wider than in Chromium.
    "--font-render-hinting=none",
]  # fmt: skip
TEST_FLAGS = [
    # A test's page closes before optimized code would pay for its compilation.
    "--js-flags=--no-maglev --no-turbofan",
    # Fewer processes pass fewer messages. The first feature is one that Playwright turns on.
    "--in-process-gpu",
    "--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2",
]
"""These save CPU time. The benchmarks leave them out, because they measure a visitor's browser."""
QUICK_POLLS = Path(__file__).with_name("quick_polls.cjs")


@contextmanager
def launch_chromium(binary: str) -> Iterator[Browser]:
    """Start Playwright and Chromium for tests."""
    with ExitStack() as stack:
        with patch.dict(os.environ, NODE_OPTIONS=f'--require "{QUICK_POLLS}"'):
            playwright = stack.enter_context(sync_playwright())
        flags = [*CHROMIUM_FLAGS, *TEST_FLAGS]
        yield stack.enter_context(playwright.chromium.launch(executable_path=binary, args=flags))
