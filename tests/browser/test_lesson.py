"""Lessons as people play them: whole, by keyboard alone and with a finger, and through outages."""

import re

from playwright.sync_api import expect

from tests.browser.conftest import Site, Visit, Visitor
from tests.browser.test_access import violations

PHONE = {"width": 390, "height": 844, "has_touch": True, "is_mobile": True, "bypass_csp": True}


class Learner:
    """A person in a lesson."""

    def __init__(self, visitor: Visitor) -> None:
        self.visitor, self.page = visitor, visitor.page
        self.words = self.page.locator("#column")
        self.onward = self.words.locator(".main:not(.off)")

    def begin(self, lesson: str = "a-node-dies") -> "Learner":
        """Open a lesson and start it."""
        self.page.goto(f"{self.visitor.site.url}/lesson/{lesson}")
        begin = self.page.locator("main form button").first
        begin.focus()
        self.page.keyboard.press("Enter")
        return self.arrived()

    def arrived(self) -> "Learner":
        """Wait until the picture is there."""
        expect(self.page.locator("body.player:not(.loading)")).to_be_attached()
        return self

    def at(self, phase: str) -> None:
        """Wait until a phase has begun."""
        expect(self.words.locator(f".phase.{phase}")).to_be_visible()

    def focused(self) -> str:
        """Return what the element with the focus says."""
        return str(self.page.evaluate("document.activeElement.textContent"))

    def lit(self) -> None:
        """Wait until the button is there that this step is about: Tab leads to it."""
        self.at("do")
        expect(self.page.locator("#control .main, #dock .main").first).to_be_visible()

    def press(self, *keys: str) -> None:
        """Press keys, one after the other, and wait for what the lesson says to them."""
        for key in keys:
            self.page.keyboard.press(key)
        self.answered()

    def answered(self) -> None:
        """Wait until the server has said where the learner is."""
        expect(self.page.locator("#column[aria-busy=false]")).to_be_attached()

    def tab_to(self, selector: str) -> None:
        """Go on with Tab until something has the focus, once it is there."""
        expect(self.page.locator(selector).first).to_be_visible()
        for _ in range(60):
            if self.page.evaluate("at => document.activeElement.matches(at)", selector):
                return
            self.press("Tab")
        raise AssertionError(f"Tab does not come to {selector}")

    def go_on(self) -> None:
        """Read what stands there and go on, by key."""
        expect(self.onward).to_be_visible()
        self.tab_to("#column .main")
        self.press("Enter")

    def tap_answer(self, letter: str, then: str = ".main button") -> None:
        """Choose an answer with a finger and say so."""
        self.words.locator(f"label:has([value={letter}])").tap()
        self.words.locator(then).first.tap()
        self.answered()

    def tap_on(self) -> None:
        """Read what stands there and go on, with a finger."""
        expect(self.onward).to_be_visible()
        self.onward.tap()
        self.answered()


def test_a_lesson_can_be_played_whole_by_keyboard(visit: Visit) -> None:
    learner = Learner(visit("ko", scheme="light", bypass_csp=True)).begin()
    learner.at("say")
    learner.go_on()
    learner.at("recall")
    learner.press("a", "Tab", "Enter")
    learner.go_on()

    learner.at("predict")
    expect(learner.words.locator(".main")).to_have_text("답을 골라 주세요")
    assert violations(learner.visitor) == []
    learner.press("b", "Tab")
    assert learner.focused() == "확실해요"
    learner.press("Enter")
    learner.lit()
    assert learner.focused() == "worker-3의 전원을 꺼 보세요."
    learner.press("Tab")
    assert learner.focused() == "전원 끄기"
    learner.press("Enter")
    learner.at("run")

    learner.at("predict")
    learner.press("b", "Tab", "Tab", "Enter")
    learner.lit()
    expect(learner.page.locator("#terminal")).to_contain_text("kubectl get pods")
    learner.press("Tab", "Enter")
    learner.at("see")
    learner.press("c", "Tab", "Enter")
    expect(learner.words).to_contain_text("STATUS 열을 보세요")
    learner.press("a", "Tab", "Enter")
    learner.at("after")
    learner.go_on()

    learner.at("predict")
    learner.press("b", "Tab", "Enter")
    learner.at("run")
    stopped = learner.words.locator(".big", has_text="정전 후 경과 시간")
    expect(stopped).to_contain_text(re.compile(r"0:5\d"))
    learner.go_on()
    expect(learner.words.locator(".big")).to_contain_text("남음")
    learner.go_on()
    learner.at("see")
    learner.press("a", "Tab", "Enter")
    expect(learner.words.locator(".evidence tr")).to_have_count(2)
    learner.press("d", "Tab", "Enter")
    learner.at("debrief")
    expect(learner.words.locator(".verdicts li")).to_have_count(3)
    expect(learner.words.locator(".times")).to_contain_text("5분")
    assert violations(learner.visitor) == []
    learner.go_on()
    learner.at("rule")
    learner.go_on()

    learner.at("do")
    learner.tab_to('[data-kind=Service][data-key="default/pay"]')
    learner.press("Enter")
    learner.tab_to("#control [data-do=scale]:not(.less)")
    learner.press("Enter")
    expect(learner.page.locator("#control output").first).to_have_text("파드 2개")
    learner.press("Escape")
    pays = learner.page.locator("#scene .pod.ok", has_text="pay")
    expect(pays).to_have_count(2)
    learner.tab_to("[data-kind=Node][data-key=worker-3]")
    learner.press("Enter")
    learner.tab_to("#control [data-do=power-off]")
    learner.press("Enter")
    learner.at("after")
    learner.go_on()

    learner.at("predict")
    learner.press("?", "Tab", "Enter")
    learner.at("run")
    learner.go_on()
    # The lab runs to what was predicted: meanwhile nothing invites to go on.
    expect(learner.words.locator(".phase.run .main:not(.off)")).to_have_count(0)
    learner.at("after")
    learner.go_on()

    learner.at("predict")
    expect(learner.page.locator("body.many:not(.loading)")).to_be_attached()
    expect(learner.page.locator(".tiles-field h2")).to_have_count(3)
    expect(learner.page.locator(".tiles-field")).to_contain_text("워커 노드 102대")
    learner.press("b", "Tab", "Enter")
    learner.lit()
    learner.press("Enter")
    learner.at("run")
    expect(learner.words).to_contain_text("그림에서 찾아 선택하면")
    learner.page.locator(".tiles-field").click(position={"x": 60, "y": 60})
    expect(learner.page.locator("#scene [data-kind=Node]")).to_have_count(1)
    expect(learner.page.locator("#scene .pod")).to_have_count(10)
    learner.page.locator(".tiles-head button").click()
    expect(learner.page.locator(".tiles-field")).to_be_visible()
    learner.go_on()
    learner.at("after")
    learner.go_on()
    learner.at("simplified")
    learner.go_on()
    expect(learner.words).to_contain_text("완료")


def test_a_lesson_can_be_played_whole_with_a_finger(visit: Visit) -> None:
    learner = Learner(visit("en", scheme="dark", **PHONE)).begin("why-three-not-four")
    page, words = learner.page, learner.words

    def switched(node: str) -> None:
        words.get_by_role("button", name=f"Power off {node}").tap()
        learner.answered()

    learner.tap_on()
    learner.at("recall")
    learner.tap_answer("b", ".main")
    learner.tap_on()
    learner.at("predict")
    learner.tap_answer("c")
    learner.at("do")
    assert violations(learner.visitor) == []
    switched("cp-3")
    learner.at("say")
    learner.tap_on()
    learner.at("after")
    learner.tap_on()
    learner.at("do")
    switched("cp-2")
    learner.at("see")
    learner.tap_answer("c", ".main")
    expect(words).to_contain_text("on all four workers")
    learner.tap_answer("a", ".main")
    expect(words.locator("input:checked")).to_have_count(0)
    learner.tap_answer("b", ".main")
    learner.at("after")
    learner.tap_on()

    learner.at("predict")
    learner.tap_answer("b")
    learner.at("after")
    learner.tap_on()
    learner.at("debrief")
    expect(words.locator(".verdicts li")).to_have_count(2)
    expect(words).to_contain_text("the request for an eighth pod was rejected")
    learner.tap_on()
    learner.at("rule")
    assert violations(learner.visitor) == []
    learner.tap_on()

    learner.at("do")
    page.get_by_role("button", name="More").tap()
    page.get_by_role("button", name="Hint", exact=True).tap()
    expect(words).to_contain_text("Hint 1 of 3")
    page.locator("[data-kind=Cluster]").last.tap()
    page.locator(".thumb [data-do=add-control-plane]").tap()
    learner.at("after")
    learner.tap_on()
    for answer in ("b", "a", "a"):
        learner.at("predict")
        learner.tap_answer(answer)
        learner.at("after")
        learner.tap_on()
    learner.at("simplified")
    learner.tap_on()
    expect(words).to_contain_text("Next: A node dies")


def test_a_learner_goes_on_where_they_were(visit: Visit, site: Site) -> None:
    learner = Learner(visit()).begin()
    learner.go_on()
    learner.press("a", "Tab", "Enter")
    learner.go_on()
    learner.at("predict")
    learner.press("b", "Tab", "Enter")
    learner.at("do")
    learner.page.get_by_role("button", name="Hint", exact=True).click()
    expect(learner.words).to_contain_text("Hint 1 of 3")
    learner.answered()

    # The tab is closed and opened, the server and the lab's host die: the lesson stays where it is.
    learner.page.reload()
    learner.arrived().at("do")
    expect(learner.words).to_contain_text("Hint 1 of 3")
    site.kill("host@")
    with site.without("daphne"):
        expect(learner.page.locator("#banner")).to_be_visible()
    expect(learner.page.locator("#banner")).to_be_hidden()
    learner.page.get_by_role("button", name="Power off worker-3").click()

    learner.at("run")
    learner.at("predict")


def test_back_and_free_play_leave_the_lesson_as_it_was(visit: Visit) -> None:
    learner = Learner(visit()).begin()
    page = learner.page
    learner.go_on()
    learner.press("a", "Tab", "Enter")
    learner.go_on()
    learner.at("predict")
    learner.press("d", "Tab", "Enter")
    learner.at("do")
    page.get_by_role("button", name="Power off worker-3").click()
    learner.at("run")

    page.get_by_role("button", name="Back", exact=True).click()
    learner.at("predict")
    worker = page.locator("#scene [data-kind=Node][data-key=worker-3]")
    expect(worker).to_have_attribute("aria-label", re.compile("Ready"))
    page.get_by_role("button", name="Free play").click()
    page.wait_for_url("**/lab/**")
    page.set_viewport_size({"width": 360, "height": 780})
    assert page.evaluate("document.documentElement.scrollWidth") <= 360
    page.get_by_role("link", name="Back to step 2 of 8").click()

    learner.arrived().at("predict")


def test_what_is_nearly_right_says_so_and_can_be_mended(visit: Visit) -> None:
    learner = Learner(visit()).begin()
    page = learner.page
    learner.go_on()
    learner.press("a", "Tab", "Enter")
    learner.go_on()
    learner.at("predict")
    learner.press("b", "Tab", "Enter")
    learner.at("do")
    address = page.evaluate("JSON.parse(document.getElementById('run').textContent).lab.ws")
    lab = page.context.new_page()
    lab.goto(learner.visitor.site.url + address.replace("/ws/lab/", "/lab/"))
    lab.locator("#inspector .line", has_text="worker-2").locator("[data-do=power-off]").click()

    expect(learner.words).to_contain_text("You powered off worker-2. Power it back on")
    page.get_by_role("button", name="Power on worker-2").click()

    expect(learner.words).not_to_contain_text("You powered off worker-2")
    expect(learner.words.locator(".phase.do")).to_be_visible()


def test_who_opens_the_terminal_of_an_incident_types_into_it(visit: Visit) -> None:
    learner = Learner(visit()).begin("incident-10-7")
    learner.at("do")

    learner.page.get_by_role("button", name="Terminal").click()

    expect(learner.page.locator("#terminal textarea")).to_be_focused()


def test_while_a_line_is_at_work_its_words_say_what_it_does(visit: Visit) -> None:
    learner = Learner(visit()).begin("build-once-run-anywhere")
    learner.go_on()
    learner.press("b", "Tab", "Enter")
    learner.go_on()
    learner.at("predict")
    learner.press("c", "Tab", "Enter")
    learner.lit()

    learner.press("Tab", "Enter")

    expect(learner.words.locator(".phase.do")).to_contain_text("creates a layer")
    learner.at("after")
