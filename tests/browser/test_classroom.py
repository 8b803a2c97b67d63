"""Classes, with separate browsers for the instructor, the projector and each learner."""

import csv
import io

import pytest
from playwright.sync_api import Route, expect

from tests.support.browser.challenges import pass_challenge
from tests.support.browser.classroom import Classroom
from tests.support.browser.console_lab import ConsoleLab
from tests.support.browser.visitor import Visit
from tests.support.server.running import Site

pytestmark = pytest.mark.slow


@pytest.fixture
def room(visit: Visit, site: Site) -> Classroom:
    """A class with the default cue sheet."""
    return Classroom(visit, site)


def test_the_instructor_can_inject_faults_help_learners_and_export_results(room: Classroom) -> None:
    # The projector follows the system's theme until T is pressed.
    projector = room.project("en", "dark")
    expect(projector.locator("html")).to_have_attribute("data-theme", "dark")
    projector.keyboard.press("t")
    expect(projector.locator("html")).to_have_attribute("data-theme", "light")
    tern, hare = room.join("gold tern", "en"), room.join("회색 토끼", "ko", width=390, height=844)
    room.next("Start class")

    # A fault in the shared lab: everybody sees it, and no learner can undo it.
    expect(room.page.locator("#next")).to_have_text("Ask")
    ConsoleLab(room.page).run("power-off worker-2", until="done")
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
    # A tab that closes before it has connected can't say so, and its visit takes much longer to expire.
    expect(popup.value.locator("body.lab:not(.loading)")).to_be_attached()
    popup.value.close()
    expect(bar).not_to_contain_text("Your instructor is viewing")
    with room.page.expect_popup() as popup:
        room.tile("gold tern").get_by_role("button", name="Take control").click()
    expect(bar).to_contain_text("Your instructor is controlling your lab")
    expect(popup.value.locator("body.lab:not(.loading)")).to_be_attached()
    popup.value.close()
    expect(bar).not_to_contain_text("Your instructor is controlling")

    room.more("Break students’ labs")
    for machine, refusals in (("worker-9", 1), ("worker-1", 0)):
        room.page.get_by_label("Fault or command to run").fill(f"power-off {machine}")
        room.page.locator("#confirm").click()
        expect(room.page.locator("#dialog .refusal")).to_have_count(refusals)
    expect(tern.page.locator("[data-node=worker-1]")).to_have_attribute("data-look", "off")

    room.more("Pause all labs")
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

    expect(room.page.locator("#pacing")).to_have_text("Hand out")
    room.more("End class")
    room.page.locator("#confirm").click()
    room.page.wait_for_url("**/results")
    with room.page.expect_download() as download:
        room.page.get_by_role("link", name="Download CSV").click()
    rows = list(csv.reader(io.StringIO(download.value.path().read_text(encoding="utf-8-sig"))))
    assert {row[0] for row in rows[1:]} == {"gold tern", "회색 토끼"}
    expect(tern.page.locator("#column")).to_contain_text("The class has ended")


def test_the_dashboard_follows_a_student_through_the_challenge(visit: Visit, site: Site) -> None:
    sheet = "# lesson: a-node-dies\n# edition: v2\ncue\nask plug\ncue\nshow Skipped\ncue\nown your-turn\n"
    room = Classroom(visit, site, sheet=sheet, start="[data-teach]")
    projector, tern = room.project("en"), room.join("gold tern", "en")
    room.next("Start class")
    room.next("Close question")
    room.press("Reopen voting")
    expect(room.page.locator("#next")).to_have_text("Close question")
    expect(tern.page.locator("input[value=a]")).to_be_enabled()
    room.go_to("Go to the challenge")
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


@pytest.mark.usefixtures("own_site")
def test_a_class_led_by_remote_survives_killed_servers(room: Classroom, site: Site) -> None:
    projector, tern = room.project("en"), room.join("gold tern", "en", width=390, height=844)
    projector.keyboard.press("PageDown")
    expect(room.page.locator("#next")).to_have_text("Ask")
    # The server refuses a key press from a projector that shows an outdated state.
    expect(projector.locator("#poster")).to_have_count(0)
    projector.keyboard.press("PageDown")
    tern.page.locator('input[value="b"]').check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("1 of 1")

    standing = tern.page.locator("#column [data-announce] [data-standing]")
    with site.without("daphne"):
        tern.page.locator('input[value="a"]').check(force=True)
        expect(standing).to_contain_text("Sending…")
    # The answer has to arrive before the question closes.
    expect(standing).to_contain_text("Answer submitted")
    room.next("Close question")
    room.page.locator("#show-students").click()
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
    room.page.locator("#show-students").click()
    room.page.locator("[data-need=hand] > button").click()
    assert teacher.axe_violations() == []
    room.page.locator("#go-to").click()
    assert teacher.axe_violations() == []
    room.page.keyboard.press("Escape")
    room.page.locator("#pacing").click()
    assert teacher.axe_violations() == []
    room.page.locator("#confirm").click()
    learner.page.wait_for_url("**/lesson/a-node-dies")
    expect(learner.page.locator("#class-bar .hand")).to_be_visible()
    assert learner.axe_violations() == []

    room.page.locator("#more > summary").click()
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


def test_a_learner_who_finishes_early_gets_an_alert_until_the_class_moves_on(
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
    expect(tern.page.locator("#alert")).to_be_visible()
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
    expect(room.page.locator("#next")).to_have_text("That was the last cue")

    room.go_to("Two")
    expect(room.page.locator("#left-off")).to_contain_text("Three")
    room.press("Resume here")

    expect(room.page.locator("#left-off")).to_have_count(0)
    expect(room.page.locator("#next")).to_have_text("That was the last cue")
