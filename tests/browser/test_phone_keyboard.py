"""A phone's keyboard takes half of the screen, and the field that opened it has to stay in view."""

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import PHONE, Visit, Visitor

pytestmark = pytest.mark.slow


def check_field_survives_the_keyboard(visitor: Visitor, field: Locator) -> None:
    field.tap()
    visitor.resize(390, 360)
    expect(visitor.page.locator("body[data-typing]")).to_be_attached()
    visitor.page.keyboard.type("x")
    visitor.wait_for_redraw()

    expect(field).to_be_focused()
    expect(field).to_be_in_viewport(ratio=0.9)
    visitor.resize(390, 664)


def test_fields_in_the_picture_stay_visible_and_focused(visit: Visit) -> None:
    learner = Learner(visit(**PHONE | {"height": 664}), "the-way-in-from-outside")

    for name in ("#step-controls input", "#place [data-address] input"):
        check_field_survives_the_keyboard(learner.visitor, learner.page.locator(name))
    check_the_control_keeps_its_place_and_its_text(learner)


def check_the_control_keeps_its_place_and_its_text(learner: Learner) -> None:
    field = learner.page.locator("#step-controls input")
    field.fill("/win")
    place = field.bounding_box()
    field.press("Enter")
    expect(learner.column.locator("#coach")).to_be_visible()
    assert field.bounding_box() == pytest.approx(place, abs=1)

    field.fill("/cart/win")
    field.press("Enter")
    learner.wait_for_phase("after")
    expect(field).to_have_value("/cart/win")
