"""Tests leave their pages unpainted, which mustn't hide anything from axe or from a failure's screenshot."""

from pathlib import Path

import pytest
from PIL import Image

from tests.support.browser.evidence import TabLog
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def test_axe_and_screenshots_see_the_pages_colors(visit: Visit, tmp_path: Path) -> None:
    visitor = visit(bypass_csp=True)
    page = visitor.page
    page.goto(f"{visitor.site.url}/join")
    page.add_style_tag(content="h1 { color: #e00; background: #f00 }")

    (violation,) = visitor.axe_violations()
    TabLog(page).save(tmp_path / "tab")

    assert violation.startswith("color-contrast")
    with Image.open(tmp_path / "tab.png") as screenshot:
        assert b"\xff\0\0" * 20 in screenshot.convert("RGB").tobytes()
