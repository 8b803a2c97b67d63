"""`make gallery ARGS="--against REV"` can start this revision's gallery and take its stills."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser

from tests.support.browser.evidence import TabLog, tab_logs
from tools.gallery.comparison import find_change
from tools.gallery.stills import Camera, View, open_camera
from tools.revisions import Checkout
from tools.vendor import ROOT

pytestmark = pytest.mark.slow


@pytest.fixture
def camera(browser: Browser) -> Iterator[Camera]:
    with open_camera(browser, Checkout("working tree", ROOT), View("phone")) as opened:
        tab_logs.append(TabLog(opened.page))
        yield opened


def test_the_camera_finds_the_subjects_and_takes_a_still_of_each_part(camera: Camera) -> None:
    stills = camera.take_stills("components")

    assert "a-node-dies" in camera.subjects
    assert camera.take_stills("a-later-lesson") == {}
    assert find_change(stills["Button"], stills["Tabs"])
