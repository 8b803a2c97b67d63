"""Load and autoscaling, in the lab and in the lesson about them."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow

GENERATOR = (
    "kubectl run -i --tty load-generator --rm --image=busybox:1.28 --restart=Never -- "
    '/bin/sh -c "while sleep 0.01; do wget -q -O- http://web; done"'
)


def test_the_inspector_shows_the_autoscalers_formula_after_a_load_change(visit: Visit):
    learner = visit(panels="terminal").open_lab()
    page = learner.page
    learner.enter_command("kubectl autoscale deployment web --cpu=50% --min=2 --max=11")
    learner.advance_until_output("horizontalpodautoscaler.autoscaling/web autoscaled")

    learner.select("Users", "internet")
    slider = page.get_by_role("slider", name="Requests to shop.local/", exact=True)
    slider.focus()
    for _ in range(5):
        page.keyboard.press("ArrowLeft")
    expect(page.locator("#inspector [data-rate]").first).to_have_text("360/s")
    expect(page.locator("#story")).to_contain_text("to 360 requests per second")
    learner.advance(60)

    page.locator("#inspector [data-close]").click()
    learner.open_panel("inspector")
    page.locator("#inspector [data-replicas=web] > button").click()
    sums = page.locator("#inspector [data-autoscaler]")
    expect(sums).to_contain_text("Autoscaler web: 2 to 11 pods")
    formula = re.compile(r"(\d+) pods × (\d+)% cpu ÷ 50% = ([\d.]+) → \d+")
    expect(sums).to_contain_text(formula)
    pods, percent, result = map(float, formula.search(sums.text_content()).groups())
    assert abs(pods * percent / 50 - result) < 0.1

    learner.enter_command(GENERATOR)
    learner.advance_until_output("try pressing enter")
    page.keyboard.press("Control+c")
    learner.advance_until_output('pod "load-generator" deleted from default namespace')

    learner.enter_command("kubectl get hpa web -o yaml > /tmp/web.yaml")
    page.get_by_role("tab", name="Editor", exact=True).click()
    learner.advance_until(page.locator("#editor", has_text="kind: HorizontalPodAutoscaler"))
    expect(page.locator("#editor .head")).to_contain_text("/tmp/web.yaml")


def test_the_lessons_slider_changes_the_formula(visit: Visit):
    player = CoursePlayer(
        visit("en", scheme="light", bypass_csp=True), "it-scales-itself", at="wish"
    )
    page = player.page
    slider = page.get_by_role("slider", name="Customers")
    for at in player.positions():
        if at == "rush/do":
            break
        if at == "wish/after":
            expect(slider).to_be_hidden()

    slider.focus()
    player.press(*["ArrowRight"] * 3)

    expect(player.column.locator("#coach")).to_contain_text("Raise it a little more")
    expect(page.locator("[data-needed]")).to_have_text("6")
    assert player.visitor.axe_violations() == []


def test_a_deployments_close_up_switches_its_autoscaler_on_and_off(visit: Visit):
    learner = visit().open_lab()
    page = learner.page
    claim = page.locator("[data-claim]")
    learner.select("Deployment", "default/web")
    page.get_by_role("button", name="Autoscaling").click()
    expect(claim).to_have_text("With no autoscaler, web stays at 6 pods.")

    page.get_by_role("radio", name="CPU").click()
    learner.advance_until(page.locator("[data-claim]", has_text="above the target"))
    page.get_by_role("slider", name="Customers").fill("100")
    learner.advance_until(page.locator("[data-claim]", has_text="below the target"))
    assert learner.axe_violations() == []

    page.get_by_role("radio", name="Off").click()
    learner.advance_until(page.locator("[data-claim]", has_text="With no autoscaler"))
