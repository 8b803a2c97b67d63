"""`make gallery ARGS="--against REV"` can start this revision's gallery and take its stills."""

import pytest
from playwright.sync_api import Browser

from tools.gallery.comparison import find_change
from tools.gallery.stills import View, open_camera
from tools.revisions import Checkout
from tools.vendor import ROOT

pytestmark = pytest.mark.slow


def test_the_camera_finds_the_subjects_and_takes_a_still_of_each_part(browser: Browser) -> None:
    with open_camera(browser, Checkout("working tree", ROOT), View("phone")) as camera:
        stills = camera.take_stills("components")

        assert "a-node-dies" in camera.subjects
        assert camera.take_stills("a-later-lesson") == {}
    assert find_change(stills["Button"], stills["Tabs"])
