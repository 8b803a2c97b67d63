"""The instructor's console: scenes, levers, questions, the timeline, fast-forwarding and rehearsals."""

import textwrap
import uuid

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.console_lab import MANIFEST, ConsoleLab
from tests.support.browser.visitor import Visit, replace_text
from tests.support.server.running import Site

pytestmark = pytest.mark.slow

SCENES = textwrap.dedent("""
    scene servers
    title Two servers
    scenario servers
    cue
    zoom Machine server-a
    scene apps
    title Three apps
    cue
    zoom Deployment pay
    wait 1s
    cue
    ask Will it last?
    answer a Yes
    answer b No
""")


def test_the_console_follows_a_scenes_close_up_and_its_levers_run_the_lab(
    visit: Visit, site: Site
) -> None:
    room = Classroom(visit, site, sheet=SCENES)
    page, projector = room.page, room.project("en")
    screens = [each.locator("[data-close-up]") for each in (page, projector)]
    page.evaluate("window.wasNotReloaded = true")
    room.next("Start class")
    expect(screens[0]).to_contain_text("server-a")
    expect(page.locator("#prompter")).to_contain_text("Three apps")
    room.next("Next scene")
    for screen in screens:
        expect(screen).to_contain_text("pay")
    assert page.evaluate("window.wasNotReloaded")

    expect(page.locator("#next")).to_have_text("Ask")
    expect(page.locator("body.still")).to_be_attached()
    page.locator("[data-lever] label", has_text="3").first.click()
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()

    room.press("Back to the shop")
    expect(projector.locator("[data-node=worker-2]")).to_be_visible()
    page.reload()
    expect(page.get_by_role("button", name="Power off worker-2")).to_be_visible()

    # Running the lab would give the answer away.
    room.next("Ask")
    expect(screens[0]).to_be_visible()
    expect(page.locator("body.still")).to_be_attached()
    ConsoleLab(page).run("power-off worker-2", until="done")
    room.next("Close question")
    expect(page.locator("#next")).to_have_text("Show answers")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    room.press("Dismiss question")
    expect(projector.locator("[data-poll]")).to_have_count(0)

    room.go_to("Two servers")
    for screen in screens:
        expect(screen).to_contain_text("server-a")
    page.locator("#more > summary").click()
    expect(page.locator("#more > div > *")).to_have_count(8)


def test_the_projector_keeps_the_ingress_beside_a_web_page(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, sheet="cue\nshow Routes\nview apps\nopen http://shop.local/\n")
    projector = room.project("en")
    projector.set_viewport_size({"width": 1024, "height": 768})
    room.next("Start class")

    expect(projector.locator("[data-panel-kind=browser]")).to_be_visible()
    expect(projector.locator("[data-link=source]", has_text="/cart")).to_be_visible()


def test_a_demo_opens_in_the_lab_and_asks_a_question_there(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, what="demo:default")
    page, lab = room.page, room.page.locator("#shared-lab")
    expect(page.get_by_role("link", name="Open projector")).to_be_visible()
    room.next("Show the lab")
    ConsoleLab(page).run("kubectl get nodes", until="worker-4")

    ConsoleLab(page).run("kubectl create namespace spare", until="created")
    room.press("Why?")
    expect(page.locator("[data-why]").first).to_be_visible()

    # The question closes the explanation, so nothing is left once it's dismissed.
    room.press("New question")
    page.get_by_label("Question", exact=True).fill("Will it <b>break</b>?")
    page.get_by_label("A", exact=True).fill("Yes")
    page.get_by_label("B", exact=True).fill("No")
    page.keyboard.press("Enter")
    expect(page.locator("#board-text")).to_contain_text("Will it <b>break</b>?")
    room.next("Close question")
    room.next("Show answers")
    # The question has paused the lab, and a write runs it again.
    expect(page.locator("#next")).to_have_text("Run the lab")
    ConsoleLab(page).run("kubectl scale deployment/web --replicas=5", until="web scaled")
    # The blue button doesn't turn into one that would drop the question on a second click.
    expect(page.locator("#next")).to_have_text("The lab is running")
    expect(page.locator("#next")).to_be_disabled()
    room.press("B No 0")
    expect(page.get_by_role("button", name="B No")).to_have_attribute("aria-pressed", "true")
    assert room.instructor.axe_violations() == []
    room.next("Dismiss question")
    expect(page.locator("#prompter")).to_be_hidden()

    # The terminal keeps its text while it's closed.
    room.press("Terminal")
    expect(page.locator("#board")).to_be_visible()
    room.press("Terminal")
    expect(lab.get_by_role("log")).to_contain_text("worker-4")

    room.more("Rename class")
    page.get_by_label("Class name").fill("Week <3>")
    page.keyboard.press("Enter")
    expect(page).to_have_title("Week <3> · ClusterLab")

    # After the session ends, the console reconnects without its cookie and leads to Sign in.
    page.context.clear_cookies(name="sessionid")
    page.evaluate("dispatchEvent(new Event('offline'))")
    page.wait_for_url(lambda url: "/teach/enter?next=/class/" in url)


def test_the_class_predicts_an_action_and_sees_what_the_instructor_opens(
    visit: Visit, site: Site
) -> None:
    room = Classroom(visit, site, what="demo:default")
    page, projector = room.page, room.project("en")
    lab, student = ConsoleLab(page), room.enter("Mina", "ko", width=390, height=664).page
    member = projector.locator("[data-node=cp-2]")

    room.press("New question")
    page.locator("#dialog").get_by_text("cp-2").click()
    expect(student.locator("#column")).to_contain_text("cp-2 노드의 전원")
    student.locator("input[value=a]").check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("1 of 1")
    expect(member).not_to_have_attribute("data-look", "off")
    room.next("Run it")
    expect(member).to_have_attribute("data-look", "off")
    expect(student.locator(".verdict-card.correct")).to_be_visible()
    room.next("Dismiss question")

    vote = projector.locator("[data-close-up] [data-tally]")
    expect(vote).to_have_count(0)
    lab.area.locator("[data-kind=Cluster]").first.click()
    expect(vote).to_have_attribute("data-tally", "2/3")
    lab.area.get_by_role("button", name="Back to the shop").click()
    expect(vote).to_have_count(0)

    lab.run("kubectl run hello --image=nginx", until="created")
    page.keyboard.press("Escape")
    expect(projector.locator("[data-panel-kind]")).to_have_count(0)
    lab.area.locator("[data-key='default/hello']").first.click()
    room.press("Why?")
    for screen in (page, projector, student):
        expect(screen.locator("[data-why]")).to_contain_text("kubectl run hello")
    page.keyboard.press("Escape")
    expect(projector.locator("[data-why]")).to_have_count(0)
    expect(page.locator("#why")).to_have_attribute("aria-pressed", "false")
    room.press("Why?")
    expect(projector.locator("[data-why]").first).to_be_visible()
    page.keyboard.press("/")
    expect(projector.locator("[data-why]")).to_have_count(0)
    page.keyboard.press("Escape")

    actions = lab.area.get_by_role("button", name="Before ")
    expect(actions).to_have_count(2)
    page.keyboard.press("z")
    expect(actions).to_have_count(1)
    expect(projector.locator("[data-key='default/hello']")).to_have_count(0)
    page.get_by_role("button", name="Before power-off cp-2").click()
    room.press("Hand out")
    expect(page.locator("#dialog")).to_contain_text("You’re viewing the past")
    page.locator("#dialog").get_by_role("button", name="Cancel").click()
    lab.switch("Rewind the lab")
    expect(actions).to_have_count(0)
    expect(member).not_to_have_attribute("data-look", "off")


def test_a_rehearsal_fast_forwards_a_cue_without_starting_the_next(
    visit: Visit, site: Site
) -> None:
    sheet = "cue 0\nwait 6m at 1\nnote Watch the clock.\ncue 30\nnote Much later.\nshow Done.\n"
    room = Classroom(visit, site, sheet=sheet, start="[data-rehearse]")
    page = room.page
    expect(page.locator("#class-head")).to_contain_text("Rehearsal")
    expect(page.locator("#show-students")).to_have_count(0)

    pressed = page.get_by_role("button", name="Fast-forward").bounding_box()
    room.press("Fast-forward")

    expect(page.locator("#next")).to_have_text("Continue")
    assert pressed["y"] + pressed["height"] <= page.locator("#next").bounding_box()["y"]
    expect(page.get_by_label("What to say now")).to_contain_text("Watch the clock.")
    expect(page.get_by_label("At minute 30, before you continue")).to_contain_text("Much later.")
    assert room.instructor.axe_violations() == []
    place = page.locator("#next").bounding_box()
    room.next("Continue")
    expect(page.locator("#board-text")).to_contain_text("Done.")
    assert page.locator("#next").bounding_box() == place
    expect(page.locator("#next")).to_be_disabled()
    room.press("End rehearsal")
    page.locator("#confirm").click()
    page.wait_for_url(lambda url: "/teach" in url)


def test_pending_pods_leave_every_deployment_in_view_on_a_laptop(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, what="demo:default")
    page = room.page
    page.set_viewport_size({"width": 1366, "height": 650})
    room.next("Show the lab")

    for app in ("web", "cart", "pay"):
        ConsoleLab(page).run(f"kubectl scale deploy {app} --replicas=20", until=f"{app} scaled")

    expect(page.locator("[data-queue]")).to_contain_text("pay")
    expect(page.locator("[data-workload=pay]")).to_be_in_viewport(ratio=0.95)


def test_an_instructor_pauses_the_labs_and_sends_students_to_their_own(
    visit: Visit, site: Site
) -> None:
    room = Classroom(visit, site, what="demo:default")
    page, projector, student = room.page, room.project("en"), room.enter("Mina", "en").page
    projector.set_viewport_size({"width": 1280, "height": 720})
    room.next("Show the lab")
    footer = projector.locator("#board-footer")

    room.press("Pause")
    expect(footer).to_contain_text("Paused")
    expect(page.locator("body.still")).to_be_attached()
    room.more("Pause all labs")
    expect(footer).to_contain_text("All labs are paused")
    room.press("Resume")
    room.press("Play")
    expect(footer).not_to_contain_text("aused")

    room.press("Hand out")
    page.get_by_label("Task (optional)").fill("Scale web")
    room.press("Start")
    student.wait_for_url("**/lab/**")
    copy = student.url
    expect(projector.locator("[data-progress]")).to_have_text("1 of 1 working")
    expect(footer.locator("p").last).to_have_text("1 student")
    expect(projector.locator("#place")).to_be_hidden()

    room.press("Bring everyone back")
    expect(projector.locator("#place")).to_be_visible()
    student.wait_for_url("**/class/*")
    room.press("Hand out")
    expect(page.get_by_label("Task (optional)")).to_have_value("Scale web")
    page.get_by_label("The copies they already have").check()
    room.press("Start")
    student.wait_for_url("**/lab/**")
    assert student.url == copy


def test_a_manifest_is_checked_in_the_library_and_opens_in_the_console(
    visit: Visit, site: Site
) -> None:
    room = Classroom(visit, site, what="demo:empty")
    page, console, name = room.page, room.page.url, f"{uuid.uuid4().hex}.yaml"
    page.goto(room.instructor.submit("/teach/library/new", kind="manifest", name=name, text="a: ["))
    editor = page.locator(".cm-content")
    expect(page.locator("#status")).to_have_text("Saved")
    room.press("Check")
    expect(page.locator("#problems h2")).to_have_text("1 error")

    replace_text(editor, MANIFEST)
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(page.locator("#notices")).to_contain_text("Your unsaved changes were restored.")
    expect(editor).to_contain_text("nginx")
    room.press("Discard my changes")
    expect(editor).to_have_text("a: [")
    replace_text(editor, MANIFEST)
    room.press("Check")
    expect(page.locator("#problems")).to_have_text("No problems found")

    page.goto(console)
    room.more("Open a manifest")
    room.press(name)
    expect(editor).to_contain_text("nginx")
    for covered in ("#shared-lab > #picture", "body > .top"):
        expect(page.locator(covered)).to_have_css("display", "none")


def test_a_student_returns_on_another_device_and_gets_a_hint(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site)
    room.join("Mina", "en").page.close()
    student = visit("en")
    student.page.goto(student.submit(f"/join/{room.code}?returning", name="Mina"))
    number = student.page.locator("#request-number").inner_text()
    expect(room.page.locator("#returns")).to_contain_text(number)
    room.press("Approve")
    expect(student.page.locator("#column")).to_contain_text("You’re in, Mina.")

    room.tile("Mina").get_by_role("button", name="Hint").click()
    room.page.locator("#dialog textarea").fill("Look at <b>pay</b>")
    room.press("Send")
    expect(student.page.locator("[data-notice]")).to_contain_text("Look at <b>pay</b>")
    student.page.get_by_role("button", name="Got it").click()
    expect(student.page.locator("[data-notice]")).to_have_count(0)

    room.next("Start class")
    expect(room.page.locator("#students")).to_have_count(0)
