"""Line breaks in Korean text."""

import pytest
from playwright.sync_api import Browser

from tests.support.server.running import ROOT

pytestmark = pytest.mark.slow

COUNTS = ["6개", "0.6코어", "1,200건", '<b class="num value">5</b>분', "<code>6</code>개"]


@pytest.mark.parametrize("language", ["ko", "en"])
def test_a_number_stays_on_the_line_of_its_counter(browser: Browser, language: str) -> None:
    paragraphs = "".join(f'<p style="width: 1px; line-height: 20px">{each}</p>' for each in COUNTS)
    with browser.new_page() as page:
        page.set_content(f'<html lang="{language}">{paragraphs}')
        page.add_style_tag(path=ROOT / "static" / "css" / "base.css")

        broken = page.evaluate(
            "[...document.querySelectorAll('p')].filter(p => p.offsetHeight >= 40).map(p => p.innerHTML)"
        )

    assert broken == []
