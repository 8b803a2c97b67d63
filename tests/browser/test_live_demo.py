"""An unscripted demo from start to end, with an instructor, a projector and two students."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.console_lab import MANIFEST, ConsoleLab
from tests.support.browser.visitor import SETTLE, replace_text

pytestmark = pytest.mark.slow

TASK = "Bring <b>worker-2</b> back"


class SlowMirror:
    """Delays what the class tells a console about its screens, as a busy server does."""

    def __init__(self, page):
        self.held = None
        page.route_web_socket("**/ws/class/**", self._connect)
        page.reload()

    def _connect(self, socket):
        self.socket = socket
        socket.connect_to_server().on_message(self._receive)

    def _receive(self, text):
        if self.held is not None and json.loads(text)["t"] == "mirror":
            self.held.append(text)
        else:
            self.socket.send(text)

    def times(self):
        return [each["past"] for each in map(json.loads, self.held) if "past" in each]

    def release(self):
        while self.held:
            self.socket.send(self.held.pop(0))
        self.held = None


def check_the_class_follows_the_timeline(lab, screens):
    lab.area.get_by_role("slider", name="Timeline").press("Home")
    for screen in screens:
        expect(screen.locator("[data-past-tag]")).to_be_in_viewport()
        expect(screen.locator("[data-node=worker-2]")).not_to_have_attribute("data-look", "off")

    lab.area.get_by_role("button", name="Back to now").click()
    for screen in screens:
        expect(screen.locator("[data-past-tag]")).to_have_count(0)
        expect(screen.locator("[data-node=worker-2]")).to_have_attribute("data-look", "off")


def hurry_on(page):
    """Press the remote, and return whether the last cue has ended."""
    if page.locator("#next").all_inner_texts() == ["That was the last cue"]:
        return True
    # The remote also fast-forwards a cue that is running.
    page.keyboard.press("PageDown")
    return False


def test_an_instructor_returns_to_a_moment_without_a_bookmark_and_then_to_the_branch_they_left(
    visit, site
):
    room = Classroom(visit, site, what="demo:default")
    mirror, lab = SlowMirror(room.page), ConsoleLab(room.page)
    worker = lab.area.locator("[data-node=worker-2]").first
    lab.run("kubectl scale deployment web --replicas=7", until="web scaled")
    lab.run("power-off worker-2", until="done")

    mirror.held = []
    lab.area.get_by_role("slider", name="Timeline").press("Home")
    expect(worker).not_to_have_attribute("data-look", "off")
    room.instructor.wait_until(mirror.times, mirror.times)
    lab.run("kubectl get deployments", until="UP-TO-DATE")
    expect(worker).to_have_attribute("data-look", "off")
    room.instructor.wait_until(lambda: None in mirror.times(), mirror.times)

    lab.area.get_by_role("slider", name="Timeline").press("Home")
    mirror.release()
    expect(worker).not_to_have_attribute("data-look", "off")
    lab = lab.switch("Rewind the lab")
    expect(lab.area.get_by_role("button", name="Play", exact=True)).to_be_visible()
    expect(worker).not_to_have_attribute("data-look", "off")
    expect(lab.marks).to_have_count(1)

    room.more("Bookmarks (2)")
    lab = lab.switch("Return to this run")
    expect(worker).to_have_attribute("data-look", "off")
    expect(lab.marks).to_have_count(2)


def test_a_phone_folds_a_closed_question_and_is_dimmed_while_all_labs_are_paused(visit, site):
    room = Classroom(visit, site, what="demo:default")
    phone = room.enter("Mina", "en", width=390, height=664).page
    room.press("New question")
    room.press("Yes or no")
    expect(room.page.locator("[data-poll]")).to_contain_text("AYesBNo")
    phone.locator(".answer").first.click()
    expect(phone.locator("#column")).to_contain_text("Answer submitted")
    main = room.page.locator("#next")
    for label in ("Close", "Show"):
        expect(main).to_contain_text(label)
        main.click()
    expect(phone.locator(".answer .num").first).to_be_in_viewport()
    room.press("Run the lab")
    expect(phone.locator(".answer").first).not_to_be_in_viewport()

    room.press("Hand out")
    room.page.locator("[name=task]").fill("Make pay survive the loss of any one worker. " * 3)
    room.page.locator("#confirm").click()
    task = phone.locator("#class-bar .task")
    expect(task).to_be_visible()
    phone.evaluate(SETTLE)
    assert task.evaluate("task => task.scrollHeight - task.clientHeight") <= 1
    room.more("Pause all labs")
    expect(phone.get_by_text("Look at the projector.")).to_be_in_viewport()
    expect(phone.locator("#class-bar")).not_to_have_css("box-shadow", "none")


def test_a_demo_reaches_every_screen_and_its_saved_sheet_gives_the_same_result(visit, site):
    room = Classroom(visit, site, what="demo:default")
    page, projector = room.page, room.project("en")
    students = [room.enter("Mina", "ko", width=390, height=844).page, room.enter("Sam", "en").page]
    screens = [projector, *students]
    lab = ConsoleLab(page)

    lab.run("kubectl scale deployment web --replicas=7", until="web scaled")
    for screen in screens:
        expect(screen.locator("[data-panel-kind]")).to_contain_text("deployment.apps/web scaled")

    lab.area.locator("[data-tab=editor]").click()
    replace_text(lab.area.locator("#editor .cm-content"), MANIFEST)
    lab.area.locator("#editor .apply").click()
    expect(lab.area.locator("#editor")).to_contain_text("pod/hello created")
    for screen in screens:
        expect(screen.locator("[data-panel-kind]")).to_contain_text("image: nginx")
        assert "hunter2" not in screen.content()

    lab.run("power-off worker-2", until="done")
    for screen in screens:
        expect(screen.locator("[data-node=worker-2]")).to_have_attribute("data-look", "off")
    check_the_class_follows_the_timeline(lab, screens)
    lab.run("kubectl delete deployment cart", until="deleted")
    lab.area.get_by_role("button", name="Before kubectl delete").press("Enter")
    for screen in screens:
        expect(screen.locator("[data-past-tag]")).to_be_in_viewport()
    lab = lab.switch("Rewind the lab")
    for screen in screens:
        expect(screen.locator("[data-past-tag]")).to_have_count(0)
    pods = lab.pod_names()
    assert {name.partition("-")[0] for name in pods} >= {"cart", "hello"}

    room.more("Apps")
    lab.area.locator('.apps-place [data-key="default/hello"]').first.click(modifiers=["Alt"])
    for screen in screens:
        expect(screen.locator(".shows-apps")).to_be_visible()
        expect(screen.locator("#spotlight").first).to_be_attached()

    room.press("Hand out")
    page.locator("[name=task]").fill(TASK)
    page.locator("#confirm").click()
    for student in students:
        student.wait_for_url("**/lab/**")
        expect(student.locator("#class-bar")).to_contain_text(TASK)
        expect(student.locator('[data-kind=Pod][data-key="default/hello"]').first).to_be_attached()
    expect(projector.locator("#board-text")).to_contain_text(TASK)
    assert students[0].url != students[1].url
    for screen in screens:
        screen.close()

    with page.expect_popup() as saved:
        room.more("Save this demo")
    page.close()
    room.page = room.instructor.page = page = saved.value
    expect(page.locator(".cm-content")).to_contain_text("kubectl scale deployment web --replicas=7")
    room.press("Rehearse")
    page.wait_for_url("**/console")
    room.instructor.wait_until(lambda: hurry_on(page), page.locator("#prompter").inner_text)
    assert ConsoleLab(page).pod_names() == pods
