"""Load, an autoscaler and its sum, by hand: slider, inspector and terminal."""

import re
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.conftest import Visit
from tests.browser.test_access import violations
from tests.browser.test_lesson import Learner

LESSON = Path(__file__).parents[2] / "lessons/12-it-scales-itself"
GENERATOR = (
    "kubectl run -i --tty load-generator --rm --image=busybox:1.28 --restart=Never -- "
    '/bin/sh -c "while sleep 0.01; do wget -q -O- http://web; done"'
)


def test_somebody_drags_the_load_and_reads_the_sum_that_follows(visit: Visit):
    at = visit().open_lab()
    page = at.page
    at.type("kubectl autoscale deployment web --cpu=50% --min=2 --max=11")
    at.until_terminal("horizontalpodautoscaler.autoscaling/web autoscaled")

    at.choose("Users", "internet")
    slider = page.get_by_role("slider", name="Requests to shop.local/", exact=True)
    slider.focus()
    for _ in range(5):
        page.keyboard.press("ArrowLeft")
    expect(page.locator(".inspector .scaler.rate b").first).to_have_text("360/s")

    at.hurry()
    page.locator("#inspector .close").click()
    page.locator("#inspector .line button.name").filter(has_text="web").click()
    sums = page.locator(".inspector .sums")
    expect(sums).to_contain_text("Autoscaler web: 2 to 11 pods")
    expect(sums).to_contain_text(re.compile(r"\d+ pods × \d+% cpu ÷ 50% = [\d.]+ → \d+"))

    at.type(GENERATOR)
    at.until_terminal("try pressing enter")
    page.keyboard.press("Control+c")
    at.until_terminal('pod "load-generator" deleted from default namespace')

    at.type("kubectl get hpa web -o yaml > /tmp/web.yaml")
    expect(page.locator("#editor")).to_contain_text("kind: HorizontalPodAutoscaler")
    expect(page.locator("#editor .head")).to_contain_text("/tmp/web.yaml")
    assert not at.problems


def test_a_learner_takes_the_lesson_about_scaling_whole(visit: Visit):
    learner = Learner(visit("ko", scheme="light", bypass_csp=True)).begin("it-scales-itself")
    page, words, scene = learner.page, learner.words, learner.page.locator("#scene")

    def predicts(letter: str) -> None:
        learner.at("predict")
        learner.press(letter, "Tab", "Enter")

    def reads(phase: str) -> None:
        learner.at(phase)
        learner.go_on()

    expect(scene).to_contain_text("디플로이먼트에 설정된 파드 수는 4개예요.")
    assert violations(learner.visitor) == []
    reads("say")
    learner.at("recall")
    learner.press("b", "Tab", "Enter")
    learner.go_on()

    learner.at("do")
    page.locator("#dock .apply").click()
    reads("after")

    # The slider follows the arrow keys, and the sum the slider.
    predicts("b")
    learner.at("do")
    learner.tab_to(".customers input")
    learner.press(*["ArrowRight"] * 3)
    expect(words.locator(".near")).to_contain_text("조금 더 늘려 보세요")
    assert violations(learner.visitor) == []
    learner.press(*["ArrowRight"] * 4)
    learner.at("run")
    learner.at("see")
    # Seven or eight: the cluster's figures are older than the sum in the picture.
    expect(
        scene.get_by_role("img", name=re.compile("^web-.*, (4[5-9]|5[0-5])%")).nth(6)
    ).to_be_visible()
    learner.press("a", "Tab", "Enter")
    reads("after")

    predicts("a")
    expect(words).to_contain_text("오토스케일러가 일부러 기다리는 중이에요")
    expect(scene).to_contain_text("부하가 다시 늘 수 있어서")
    learner.go_on()
    learner.at("see")
    learner.press("b", "Tab", "Enter")
    reads("after")
    learner.at("debrief")
    expect(words.locator(".verdicts li")).to_have_count(2)
    learner.go_on()
    reads("rule")

    reads("say")
    predicts("c")
    learner.at("after")
    expect(scene).to_contain_text("사용률을 계산할 수 없어요")
    learner.go_on()
    learner.at("do")
    sheet = page.locator("#editor .cm-content")
    expect(sheet).to_contain_text("cpu: 0")
    sheet.fill((LESSON / "gift-right.yaml").read_text())
    page.locator("#dock .apply").click()
    reads("after")

    for answer in "bc":
        predicts(answer)
        reads("after")
    reads("simplified")
    expect(words).to_contain_text("완료")
