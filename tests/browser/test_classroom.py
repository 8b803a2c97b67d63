"""Classes, with separate browsers for the instructor, the projector and each learner."""

import csv
import io
import json
import uuid

import pytest
from playwright.sync_api import Page, Route, expect

from clusterlab.accounts.visitors import HANGUL_TO_LATIN
from tests.browser.test_challenge import prepare_payments
from tests.browser.visitor import Visit, Visitor
from tests.support.server.running import Site

HANGUL = {latin: hangul for hangul, latin in HANGUL_TO_LATIN.items()}


class Classroom:
    """A newly created class and its instructor's console."""

    def __init__(
        self,
        visit: Visit,
        site: Site,
        lang: str = "en",
        scheme: str = "light",
        sheet: str = "",
        start: str = "",
    ) -> None:
        """`start` selects the button on /teach that opens the class. Without it, the console is the first page."""
        self.visit, self.site = visit, site
        self.instructor = visit(lang, scheme=scheme, bypass_csp=True)
        self.page = self.instructor.page
        self.instructor.submit_sign_in()
        if start:
            self._open_from_teach_page(sheet, start)
        else:
            what = "file" if sheet else "sheet:a-node-dies"
            self.page.goto(self.instructor.submit("/teach", what=what, text=sheet))
        self.page.wait_for_url("**/console")
        self.state = json.loads(self.page.locator("#class").text_content() or "")["state"]
        self.code = self.state["code"]

    def _open_from_teach_page(self, sheet: str, start: str) -> None:
        self.page.goto(f"{self.site.url}/teach")
        if sheet:
            # Tests share the account, so its library also has their sheets.
            file_name = f"sheet-{uuid.uuid4().hex}"
            file = {"name": f"{file_name}.txt", "mimeType": "text/plain", "buffer": sheet.encode()}
            self.page.locator("#upload").set_input_files(file)  # type: ignore[arg-type]
            row = self.page.locator("#library .rows > li").filter(has_text=file_name)
            row.locator(start).click()
        else:
            self.page.locator(start).first.click()

    def press(self, name: str) -> None:
        """Click a button in the console."""
        self.page.get_by_role("button", name=name, exact=True).first.click()

    def more(self, name: str) -> None:
        """Choose an item in the console's More menu."""
        self.page.locator("#more summary").click()
        self.page.locator("#more").get_by_role("button", name=name, exact=True).click()

    def next(self, label: str) -> None:
        """Wait until the console's main button has this label, and click it."""
        expect(self.page.locator("#next")).to_have_text(label)
        self.page.locator("#next").click()

    def project(self, lang: str, scheme: str = "light") -> Page:
        """Open the projector page in another browser."""
        address = self.page.locator("#more a[href*=projector]").get_attribute("href")
        projector = self.visit(lang, width=1920, height=1080, scheme=scheme).page
        projector.goto(f"{self.site.url}{address}")
        return projector

    def join(self, name: str, lang: str, **more: object) -> "Visitor":
        """Join a class that hasn't started, and wait for its welcome."""
        learner = self.enter(name, lang, **more)
        expect(learner.page.locator("#column .sentence")).to_contain_text(name)
        return learner

    def enter(self, name: str, lang: str, **more: object) -> "Visitor":
        """Join as a new learner, and go straight to the class's page."""
        learner = self.visit(lang, **more)
        learner.page.goto(learner.submit(f"/join/{self.code}", name=name))
        return learner

    def type_code(self, name: str, lang: str, typed: str = "", **more: object) -> "Visitor":
        """Join a class that hasn't started by typing its code and a name."""
        learner = self.visit(lang, **more)
        learner.page.goto(f"{self.site.url}/join")
        field = learner.page.locator("#class-code")
        field.press_sequentially(typed or self.code)
        if typed:
            field.press("Enter")
        learner.page.locator("#name").fill(name)
        learner.page.locator("form .primary").click()
        learner.page.wait_for_url("**/class/*")
        expect(learner.page.locator("#column .sentence")).to_contain_text(name)
        return learner

    def tile(self, name: str) -> object:
        """Open a learner's tile on the dashboard, and return it."""
        tile = self.page.locator("#students li").filter(has_text=name).first
        if not tile.locator("form").count():
            tile.get_by_role("button").first.click()
        return self.page.locator("#students li:has(form)")


@pytest.fixture
def room(visit: Visit, site: Site) -> Classroom:
    """A class with the default cue sheet."""
    return Classroom(visit, site)


def test_a_class_from_its_code_to_its_results(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, start='[data-teach][value="sheet:a-node-dies"]')
    projector = room.project("ko")
    expect(projector.locator("#poster [data-code]")).to_contain_text(room.code[:3])
    hangul = "".join(HANGUL.get(each, each) for each in room.code)
    phone = {"width": 390, "height": 844}
    tern = room.type_code("gold tern", "en", **phone)
    hare = room.type_code("회색 토끼", "ko", typed=hangul, bypass_csp=True, **phone)
    newt = room.join("white newt", "en")
    expect(room.page.locator("#students")).to_contain_text("회색 토끼")

    # Learners get a question in their own language, and the answers stay hidden.
    room.next("Start class")
    tern.page.get_by_role("link", name="Explore the lab").click()
    expect(tern.page.locator("#class-bar")).to_contain_text("gold tern")
    expect(tern.page.locator("body.lab:not(.loading)")).to_be_attached()
    tern.page.get_by_role("link", name="Back to class").click()
    room.next("Ask")
    for learner, letter in ((tern, "a"), (hare, "b"), (newt, "?")):
        learner.page.locator(f'input[value="{letter}"]').check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("3")
    expect(hare.page.locator("#column")).to_contain_text("모르겠어요")
    # A raised hand is listed first even after the learner has answered.
    tern.page.get_by_role("button", name="Raise hand").click()
    expect(tern.page.get_by_label("What’s your question?")).to_be_focused()
    expect(room.page.locator("#students [data-need=hand]")).to_contain_text("gold tern")
    assert hare.axe_violations() == [] and room.instructor.axe_violations() == []
    room.next("Close question")
    expect(room.page.locator("[data-group=a]").first).to_contain_text("gold tern")
    expect(room.page.locator("#students [data-need=hand]")).to_contain_text("gold tern")
    expect(projector.locator("[data-poll] b")).to_have_count(0)
    room.next("Show answers")
    expect(projector.locator("[data-poll] b")).to_have_count(4)

    # The shared lab shows which answer is right.
    room.next("Run it")
    expect(tern.page.locator(".answer[data-result=correct]")).to_contain_text("Nothing")
    expect(projector.locator("[data-poll] [data-result=correct]")).to_be_visible()


def test_the_instructor_can_inject_faults_help_learners_and_export_results(room: Classroom) -> None:
    # The projector follows the system's theme until T is pressed.
    projector = room.project("en", "dark")
    expect(projector.locator("html")).to_have_attribute("data-theme", "dark")
    projector.keyboard.press("t")
    expect(projector.locator("html")).to_have_attribute("data-theme", "light")
    tern, hare = room.join("gold tern", "en"), room.join("회색 토끼", "ko", width=390, height=844)
    room.next("Start class")

    # A fault in the shared lab: everybody sees it, and no learner can undo it.
    room.more("Inject a fault")
    for machine, refusals in (("worker-9", 1), ("worker-2", 0)):
        room.page.get_by_label("Fault or command to run").fill(f"power-off {machine}")
        room.press("Run it")
        expect(room.page.locator("#dialog .refusal")).to_have_count(refusals)
    expect(room.page.locator("#dialog")).to_be_hidden()
    for page in (projector, tern.page):
        expect(page.locator("[data-node=worker-2]")).to_have_attribute("data-look", "off")

    # In self-paced mode, each learner has a lab.
    room.press("Hand out")
    room.press("Start")
    for learner in (tern, hare):
        learner.page.wait_for_url("**/lesson/a-node-dies")
    tern.page.get_by_role("button", name="Raise hand").click()
    tern.page.get_by_label("What’s your question?").fill("Why is <b>pay</b> still Running?")
    tern.page.get_by_role("button", name="Send").click()
    expect(room.page.locator("#students [data-need=hand]")).to_contain_text(
        "Why is <b>pay</b> still Running?"
    )

    bar = tern.page.locator("#class-bar")
    with room.page.expect_popup() as popup:
        room.tile("gold tern").get_by_role("button", name="View lab").click()
    expect(bar).to_contain_text("Your instructor is viewing your lab")
    popup.value.close()
    expect(bar).not_to_contain_text("Your instructor is viewing")
    with room.page.expect_popup() as popup:
        room.tile("gold tern").get_by_role("button", name="Take control").click()
    expect(bar).to_contain_text("Your instructor is controlling your lab")
    expect(popup.value.locator("body.lab:not(.loading)")).to_be_attached()
    popup.value.close()
    expect(bar).not_to_contain_text("Your instructor is controlling")

    room.press("Pause all labs")
    expect(hare.page.locator("#class-bar")).to_contain_text("모든 실험실을 일시 정지했어요")
    expect(projector.locator("#board-footer[data-alert]")).to_contain_text("All labs are paused")
    room.press("Resume")
    expect(hare.page.locator("#class-bar")).not_to_contain_text("모든 실험실을 일시 정지했어요")

    # A learner who closed the page rejoins under the same name.
    hare.page.goto("about:blank")
    expect(room.page.locator("#students [data-away]")).to_contain_text("회색 토끼")
    hare.page.goto(f"{room.site.url}/join/{room.code}")
    expect(room.page.locator("#students [data-away]")).to_have_count(0)
    room.press("Bring everyone back")
    tern.page.wait_for_url("**/class/*")

    room.more("End class")
    room.page.locator("#confirm").click()
    room.page.wait_for_url("**/results")
    with room.page.expect_download() as download:
        room.page.get_by_role("link", name="Download CSV").click()
    rows = list(csv.reader(io.StringIO(download.value.path().read_text(encoding="utf-8-sig"))))
    assert {row[0] for row in rows[1:]} == {"gold tern", "회색 토끼"}
    expect(tern.page.locator("#column")).to_contain_text("The class has ended")


def pass_challenge(visitor: Visitor) -> None:
    """Solve the challenge of "A node dies", and continue to the lesson's ending."""
    test = visitor.page.get_by_role("button", name="Test my solution")
    expect(test).to_be_enabled()
    prepare_payments(visitor)
    test.click()
    visitor.page.get_by_role("button", name="Continue").click()


def test_the_dashboard_follows_a_student_through_the_challenge(visit: Visit, site: Site) -> None:
    sheet = "# lesson: a-node-dies\n# edition: v2\ncue\nask plug\ncue\nshow Skipped\ncue\nown your-turn\n"
    room = Classroom(visit, site, sheet=sheet, start="[data-teach]")
    projector, tern = room.project("en"), room.join("gold tern", "en")
    room.next("Start class")
    room.next("Close question")
    room.press("Reopen voting")
    expect(room.page.locator("#next")).to_have_text("Close question")
    expect(tern.page.locator("input[value=a]")).to_be_enabled()
    room.press("Skip ahead")
    room.press("Go to the challenge")
    expect(projector.locator("body")).to_contain_text("prepare payments")

    tern.page.get_by_role("button", name="Test my solution").click()
    expect(room.page.locator("#students")).to_contain_text("Test 1: 2 of 4 checks passed")
    pass_challenge(tern)

    expect(room.page.locator("#prompter")).to_contain_text("1 of 1 passed the challenge")

    room.tile("gold tern").get_by_role("button", name="Play their test on the projector").click()
    test = projector.locator("#student-test")
    expect(test).to_contain_text("gold tern’s last test")
    expect(test.get_by_role("img", name="Passed")).to_have_count(4)
    expect(test.locator("[data-kind=Pod][data-key*=pay]").nth(1)).to_be_visible()
    expect(tern.page.locator("#class-bar")).to_contain_text("Your last test is on the projector.")
    room.page.keyboard.press("Escape")
    expect(projector.locator("[data-progress]")).to_be_visible()


def test_a_class_led_by_remote_survives_killed_servers(room: Classroom, site: Site) -> None:
    projector, tern = room.project("en"), room.join("gold tern", "en", width=390, height=844)
    projector.keyboard.press("PageDown")
    expect(room.page.locator("#next")).to_have_text("Ask")
    # The server refuses a key press from a projector that shows an outdated state.
    expect(projector.locator("#poster")).to_have_count(0)
    projector.keyboard.press("PageDown")
    tern.page.locator('input[value="b"]').check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("1 of 1")

    standing = tern.page.locator("#column [role=status]")
    with site.without("daphne"):
        tern.page.locator('input[value="a"]').check(force=True)
        expect(standing).to_contain_text("Sending…")
    # The answer has to arrive before the question closes.
    expect(standing).to_contain_text("Answer submitted")
    room.next("Close question")
    expect(room.page.locator("#students [data-correct]")).to_contain_text("gold tern")
    for label, stage in (("Show answers", "closed"), ("Run it", "shown")):
        expect(room.page.locator("#next")).to_have_text(label)
        expect(projector.locator(f"[data-poll={stage}]")).to_be_visible()
        projector.keyboard.press("PageDown")
    dead = projector.locator("[data-stage] [data-look=off]")
    expect(dead).to_have_count(3)
    site.kill("host@")

    # Another host takes over the shared lab and finishes the run.
    expect(tern.page.locator(".answer[data-result=correct]")).to_contain_text("Nothing")
    expect(projector.locator("[data-poll=decided]")).to_be_visible()
    projector.keyboard.press("PageUp")
    expect(dead).to_have_count(0)
    expect(projector.locator("[data-stage]")).to_be_visible()


@pytest.mark.parametrize(
    ("lang", "scheme"), [("ko", "dark"), pytest.param("en", "light", marks=pytest.mark.soak)]
)
def test_axe_finds_no_violations_in_a_class(
    visit: Visit, site: Site, lang: str, scheme: str
) -> None:
    room = Classroom(visit, site, lang, scheme)
    teacher = room.instructor
    assert teacher.axe_violations() == []
    learner = visit(lang, width=390, height=844, scheme=scheme, bypass_csp=True)
    learner.page.goto(f"{site.url}/join")
    assert learner.axe_violations() == []
    learner.page.goto(f"{site.url}/join/{room.code}")
    assert learner.axe_violations() == []
    learner.page.locator("form .primary").click()
    expect(learner.page.locator("#classmates")).to_be_visible()
    assert learner.axe_violations() == []

    wall = visit(lang, width=1920, height=1080, scheme=scheme, bypass_csp=True)
    wall.page.goto(f"{site.url}{room.state['projector']}")
    assert wall.axe_violations() == []

    room.page.locator("#next").click()
    expect(wall.page.locator("#board-text .sentence")).to_be_visible()
    assert wall.axe_violations() == []
    learner.page.locator("#foot .hand").click()
    room.page.locator("[data-need=hand] > button").click()
    assert teacher.axe_violations() == []
    room.page.locator("#more summary").click()
    room.page.locator("[data-dialog=fault]").click()
    assert teacher.axe_violations() == []
    room.page.keyboard.press("Escape")
    room.page.locator("#pacing").click()
    assert teacher.axe_violations() == []
    room.page.locator("#confirm").click()
    learner.page.wait_for_url("**/lesson/a-node-dies")
    expect(learner.page.locator("#class-bar .hand")).to_be_visible()
    assert learner.axe_violations() == []

    room.page.locator("#more summary").click()
    room.page.locator("[data-dialog=end]").click()
    room.page.locator("#confirm").click()
    room.page.wait_for_url("**/results")
    assert teacher.axe_violations() == []
    for path in ("/teach", "/teach/notes/a-node-dies"):
        room.page.goto(f"{site.url}{path}")
        assert teacher.axe_violations() == []


def test_a_learner_who_is_ahead_waits_and_then_follows_the_class(visit: Visit, site: Site) -> None:
    sheet = """
        # lesson: a-node-dies
        cue
        own friday until friday/say
        cue
        together
        ask plug
    """
    room = Classroom(visit, site, sheet="\n".join(map(str.strip, sheet.strip().splitlines())))
    tern = room.join("gold tern", "en", width=390, height=844)
    room.next("Start class")
    tern.page.wait_for_url("**/lesson/a-node-dies")

    tern.page.locator("#column .main").click()
    expect(tern.page.locator("#column")).to_contain_text("You’ve caught up with the class")
    room.next("Bring everyone back and ask")

    tern.page.wait_for_url("**/class/*")
    expect(tern.page.locator("#column .answer")).to_have_count(5)


def test_a_learner_who_finishes_early_gets_an_incident_until_the_class_moves_on(
    visit: Visit, site: Site
) -> None:
    sheet = "# lesson: a-node-dies\ncue\nown friday until friday/say\ncue\nown plug"
    room = Classroom(visit, site, sheet=sheet)
    tern = room.join("gold tern", "en")
    room.next("Start class")
    tern.page.wait_for_url("**/lesson/a-node-dies")
    tern.page.locator("#column .main").click()

    tern.page.get_by_role("link", name="Investigate").click()
    tern.page.locator(".primary").click()
    expect(tern.page.locator("#class-bar")).to_contain_text("gold tern")
    expect(tern.page.locator("#class-bar")).not_to_contain_text("has moved on")
    room.page.locator("#next").click()

    expect(tern.page.locator("#class-bar")).to_contain_text("Your class has moved on.")
    tern.page.reload()
    expect(tern.page.locator("#class-bar")).to_contain_text("Your class has moved on.")
    tern.page.get_by_role("link", name="Back to class").click()
    tern.page.wait_for_url("**/lesson/a-node-dies")
    expect(tern.page.locator("#column")).not_to_contain_text("caught up with the class")


def test_the_projector_shows_a_cues_terminal_output_with_its_text(visit: Visit, site: Site) -> None:
    sheet = "# lesson: a-node-dies\ncue\nshow Which line is about pay?\ndo ask\n"
    room = Classroom(visit, site, sheet=sheet)
    projector = room.project("en")
    room.next("Start class")

    expect(projector.locator("[data-panel-kind]")).to_contain_text("pay-")
    for part in ("[data-panel-kind]", "#board-text .sentence"):
        expect(projector.locator(part)).to_be_in_viewport(ratio=0.99)


def test_a_learner_whose_lab_is_still_loading_follows_the_class(visit: Visit, site: Site) -> None:
    sheet = "# lesson: a-node-dies\ncue\nown friday\ncue\ntogether\nquote friday/say\n"
    room = Classroom(visit, site, sheet=sheet)
    tern = room.join("gold tern", "en")
    held: list[Route] = []
    tern.page.route("**/pages-class-bar-student-*", lambda route: held.append(route))
    room.next("Start class")
    tern.page.wait_for_url("**/lesson/a-node-dies", wait_until="commit")
    tern.wait_until(lambda: bool(held), lambda: "the page never asked for its script")

    room.next("Bring everyone back and continue")
    expect(room.page.locator("#pacing")).to_have_text("Hand out")
    held[0].continue_()

    tern.page.wait_for_url("**/class/*")


def test_on_a_phone_the_inspector_leaves_the_selected_node_in_view(
    visit: Visit, site: Site
) -> None:
    room = Classroom(visit, site, sheet="# lesson: a-node-dies\ncue\nown again until again/after\n")
    phone = {"width": 390, "height": 800, "has_touch": True, "is_mobile": True}
    page = room.join("gold tern", "en", **phone).page
    room.next("Start class")
    page.wait_for_url("**/lesson/a-node-dies")
    expect(page.locator("body.player:not(.loading)")).to_be_attached()

    page.locator("#place [data-kind=Node][data-key='worker-3']").first.tap()

    expect(page.locator("#inspector [data-do=power-off]")).to_be_in_viewport()
    expect(page.locator("#place [aria-current]")).to_be_in_viewport()
    # The background clears the selection. Chromium would move a tap this close to a node onto the node.
    place = page.locator("#place").bounding_box()
    assert place is not None
    page.mouse.click(1, place["y"] + 4)
    expect(page.locator("#inspector")).to_be_hidden()


def test_a_class_that_went_back_by_mistake_can_resume(visit: Visit, site: Site) -> None:
    sheet = "# scenario: default\ncue 0\nnote One\ncue 5\nnote Two\npower-off worker-3\ncue 9\nnote Three\n"
    room = Classroom(visit, site, sheet=sheet)
    room.next("Start class")
    room.next("Power off")
    room.next("Continue")
    expect(room.page.locator("#next")).to_have_text("End class")

    room.press("Go back or replay")
    room.press("Go back to this point")
    expect(room.page.locator("#left-off")).to_contain_text("Three")
    room.press("Resume here")

    expect(room.page.locator("#left-off")).to_have_count(0)
    expect(room.page.locator("#next")).to_have_text("End class")
