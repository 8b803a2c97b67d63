"""The Apps view in lessons and classes."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.learner import Learner
from tests.support.browser.visitor import PHONE, SETTLE, Visit
from tests.support.server.running import Site

pytestmark = pytest.mark.slow

SCALE = "kubectl scale deployment cart --replicas=3"
SMALLEST_TEXT_PX = """apps => Math.min(...[...apps.querySelectorAll("*")]
  .filter((each) => [...each.childNodes].some((node) => node.data?.trim()))
  .map((each) => parseFloat(getComputedStyle(each).fontSize) * (each.getScreenCTM?.().a ?? 1)))"""


@pytest.mark.parametrize(
    "screen",
    [{"beats": True}, pytest.param(PHONE, marks=pytest.mark.soak)],
    ids=["desktop", "phone"],
)
def test_a_lesson_step_shows_a_deployment_with_a_working_control(
    visit: Visit, screen: dict
) -> None:
    learner = Learner(visit(bypass_csp=True, **screen), "you-only-say-how-many")
    figure = learner.page.locator("#place [data-close-up]")
    pods = figure.locator("[data-kind=Pod][data-key^='default/cart-']")
    expect(pods).to_have_count(4)
    assert learner.visitor.axe_violations() == []

    for key in [pod.get_attribute("data-key") for pod in pods.all()[:3]]:
        figure.locator(f'[data-key="{key}"]').click()
        expect(figure.locator(f'[data-key="{key}"]')).to_have_count(0)

    learner.wait_for_phase("after")
    expect(pods).to_have_count(4)
    controller = figure.locator("[data-name=controller]")
    expect(controller).to_be_hidden()
    learner.continue_button.click()
    learner.wait_for_phase("do")
    learner.visitor.control("order", {"do": "kubectl", "argv": SCALE.split(), "files": {}})
    learner.wait_for_phase("after")
    expect(figure.locator("[data-want]")).to_have_text("3")
    expect(controller).to_contain_text("counted 4 → deleted")
    expect(pods).to_have_count(3)


def test_a_cue_switches_every_screen_to_the_apps_view(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, sheet="cue\ncue\nview apps\nshow Four apps.\ncue\nrows pay\n")
    projector = room.project("en")
    phone = room.join("gold tern", "en", **PHONE).page
    room.next("Start class")
    expect(projector.locator("#scene [data-kind=Pod]").first).to_be_visible()

    room.next("Continue")

    for page in (projector, room.page, phone):
        expect(page.locator("[data-apps] [data-app]")).to_have_count(4)
    projector.evaluate(SETTLE)
    assert projector.locator("[data-apps]").evaluate(SMALLEST_TEXT_PX) >= 18
    assert projector.locator(".apps-place").evaluate("e => e.scrollHeight <= e.clientHeight")
    room.next("Continue")
    expect(projector.locator("[data-apps] [data-app]")).to_have_count(1)
