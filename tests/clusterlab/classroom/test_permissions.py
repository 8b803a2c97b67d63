"""Who may do what in a class: every role, every act, over sockets and pages."""

import itertools
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from clusterlab.accounts.models import Person
from clusterlab.asgi import application
from clusterlab.classroom.actions import dispatcher
from clusterlab.classroom.live import mirror, vote_batches
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.permissions import PERMISSIONS, ROLES, Visitor
from clusterlab.classroom.retention import forget_classes
from clusterlab.courses.models import ASSISTANT, Meeting, Staff
from clusterlab.labs.close_codes import NOT_FOUND
from clusterlab.runtime.labs.lifecycle import open_lab
from simulation.kernel.reasons import Refused
from tests.support.server.classroom import DEMO, a_browser, an_instructor, heard
from tests.support.server.courses import new_course, staff_client
from tests.support.server.sockets import Socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LEARNERS = {"vote", "hand", "ran", "class", "own"}
REMOTE = {"next", "go", "skip", "projector"}
HELPING = {"hint", "lower", "take", "give-back", "visiting", "console", "look", "notes", "results"}
PAGES = {
    "console": ("get", "console"),
    "projector": ("get", "projector"),
    "notes": ("get", "notes"),
    "results": ("get", "results.csv"),
    "look": ("post", "look/{}"),
    "class": ("get", ""),
    "own": ("post", "own"),
    "delete": ("post", "delete"),
    "lab": ("get", "lab"),
    "rename": ("post", "rename"),
    "save": ("post", "save"),
}
ANYBODY = "anybody"


def may(role: str, act: str) -> bool:
    if act in LEARNERS:
        return role == "learner"
    if role == "assistant":
        return act in HELPING
    return role == "instructor" or (act in REMOTE and role == "projector")


class Cast:
    """A class without a lab, and a browser for each role."""

    def __init__(self) -> None:
        user, instructor = an_instructor()
        self.room = Classroom.objects.create(owner=user, sheet=DEMO, code="K7M2QF")
        person, token = Person.new()
        self.member = Member.objects.create(room=self.room, person=person, name="gold tern")
        learner, other = a_browser(), an_instructor("lee")[1]
        learner.cookies["person"] = token
        self.browsers = {
            "instructor": instructor, "projector": a_browser(), "learner": learner, ANYBODY: other,
        }  # fmt: skip

    def move_to_a_course(self) -> None:
        """Make this a course's class. Its instructor is a colleague of the one who opened it and then left."""
        course = new_course()
        Meeting.objects.create(course=course, room=self.room, title="Week 1")
        self.browsers |= {
            "former instructor": self.browsers["instructor"],
            "instructor": staff_client(course),
            "assistant": staff_client(course, ASSISTANT),
            ANYBODY: staff_client(new_course("Another course")),
        }

    def secret(self, role: str) -> str:
        return self.room.secret if role == "projector" else ""

    def visitor(self, role: str) -> Visitor:
        cookies = {name: each.value for name, each in self.browsers[role].cookies.items()}
        return Visitor.of(cookies, self.secret(role))


@pytest.fixture
def cast() -> Iterator[Cast]:
    yield Cast()


def why_not(cast: Cast, who: str, claimed: str, act: str) -> str:
    perform = mirror.update if act == mirror.ACTION else dispatcher.perform_action
    try:
        perform(cast.room.id, cast.visitor(who), claimed, {"do": act, "id": f"{who}{claimed}{act}"})
    except Refused as refused:
        return refused.reason.key
    return ""


@pytest.mark.parametrize("in_course", [False, True])
def test_the_permission_table_lists_every_action_and_roles_are_verified(
    cast: Cast, in_course: bool
) -> None:
    if in_course:
        cast.move_to_a_course()
    known = {*dispatcher.ACTIONS, vote_batches.VOTE_ACTION, mirror.ACTION}
    assert known | set(PAGES) | {"state"} == set(PERMISSIONS)

    for who, claimed, act in itertools.product(cast.browsers, ROLES, known):
        # An instructor's browser may be a projector too.
        has_role = who == claimed or (who, claimed) == ("instructor", "projector")
        if not has_role or not may(claimed, act):
            assert why_not(cast, who, claimed, act) == "not-allowed", (who, claimed, act)


@pytest.mark.parametrize("act", PAGES)
@pytest.mark.parametrize("in_course", [False, True])
def test_pages_are_served_only_to_users_who_may_see_them(
    cast: Cast, act: str, in_course: bool
) -> None:
    if in_course:
        cast.move_to_a_course()
    method, path = PAGES[act]
    Member.objects.update(link=open_lab())
    Classroom.objects.update(link=open_lab())

    def status(who: str) -> int:
        page = f"/class/{cast.room.id}/{path.format(cast.member.pk)}".rstrip("/")
        return getattr(cast.browsers[who], method)(f"{page}?k={cast.secret(who)}").status_code

    allowed = [who for who in cast.browsers if may(who, act)]
    for who in cast.browsers.keys() - allowed:
        is_signed_out = who in ("projector", "learner")
        assert status(who) == (302 if act == "console" and is_signed_out else 404), who
    assert {status(who) for who in allowed} == {200 if method == "get" else 302}


def test_the_console_sends_a_signed_out_visitor_to_sign_in_whether_or_not_it_exists(
    cast: Cast,
) -> None:
    for path in (f"/class/{cast.room.id}/console", "/class/unknown/console"):
        assert a_browser().get(path).url == f"/teach/enter?next={path}"


def test_only_the_console_gets_the_servers_settings(
    cast: Cast, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CLUSTERLAB_LESSONS", "/home/kim/lessons")
    path = f"/class/{cast.room.id}"

    assert "/home/kim" in cast.browsers["instructor"].get(f"{path}/console").text
    page = cast.browsers["learner"].get(path)
    assert page.status_code == 200
    assert "/home/kim" not in page.text


def test_opening_teach_or_the_console_extends_the_session(cast: Cast) -> None:
    session = cast.browsers["instructor"].session
    # As "Keep me signed in" does.
    session.set_expiry(None)
    session.save()
    for path in ("/teach", f"/class/{cast.room.id}/console"):
        Session.objects.update(expire_date=timezone.now() + timedelta(hours=1))

        cookie = cast.browsers["instructor"].get(path).cookies["sessionid"]

        assert cookie["max-age"] == 14 * 24 * 3_600
        assert Session.objects.get(pk=cookie.value).expire_date > timezone.now() + timedelta(13)


def test_the_csv_names_the_time_zone_in_its_headings(cast: Cast) -> None:
    table = cast.browsers["instructor"].get(f"/class/{cast.room.id}/results.csv").content.decode()

    assert all(heading.endswith(" (UTC)") for heading in table.split(",")[2:4])


async def test_a_member_removed_while_the_page_is_open_can_do_nothing_more() -> None:
    cast = await sync_to_async(Cast)()
    cookies = "; ".join(f"{k}={v.value}" for k, v in cast.browsers["learner"].cookies.items())
    headers = [(b"origin", b"http://localhost"), (b"cookie", cookies.encode())]
    path = f"/ws/class/{cast.room.id}?as="
    socket = Socket(application, f"{path}learner", headers=headers)
    assert (await socket.connect())[0]
    assert (await heard(socket, "state"))["role"] == "learner"
    await socket.send_json_to({"do": "hand", "up": True, "text": "=1+1", "id": "h1"})
    # The reply and the new state come from different tasks, in either order.
    is_done = is_raised = False
    while not (is_done and is_raised):
        message = await heard(socket, "done", "you")
        is_done, is_raised = is_done or message["t"] == "done", is_raised or message.get("hand")

    await Member.objects.filter(pk=cast.member.pk).aupdate(removed=True)

    await socket.send_json_to({"do": "hand", "up": False, "id": "h2"})
    assert (await heard(socket, "refused", "gone", "done"))["t"] != "done"
    while (last := await socket.receive_output())["type"] != "websocket.close":
        pass
    assert last["code"] == NOT_FOUND
    assert (await Member.objects.aget()).hand_at is not None

    # Nor does the cookie open the instructor's view.
    socket = Socket(application, f"{path}instructor", headers=headers)
    await socket.connect()
    assert (await heard(socket, "gone", "state"))["t"] == "gone"
    await socket.disconnect()


def test_an_assistant_gets_no_link_or_button_that_runs_the_class(cast: Cast) -> None:
    cast.move_to_a_course()
    link = open_lab()
    Classroom.objects.update(link=link)
    forbidden = (cast.room.secret, link.secret, "/rename", "/delete", "/save")

    for who, is_shown in (("instructor", True), ("assistant", False)):
        pages = (f"/class/{cast.room.id}/{page}" for page in ("console", "results"))
        text = "".join(cast.browsers[who].get(page).text for page in pages)
        assert {each in text for each in forbidden} == {is_shown}


async def test_an_assistant_helps_until_they_are_removed_from_the_staff() -> None:
    cast = await sync_to_async(Cast)()
    await sync_to_async(cast.move_to_a_course)()
    cookie = f"sessionid={cast.visitor('assistant').session}"
    headers = [(b"origin", b"http://localhost"), (b"cookie", cookie.encode())]
    socket = Socket(application, f"/ws/class/{cast.room.id}?as=assistant", headers=headers)
    await socket.connect()
    assert (await heard(socket, "rows"))["rows"][0]["name"] == "gold tern"
    hint = {"do": "hint", "to": "all"}
    await socket.send_json_to(hint | {"text": "Check the labels.", "id": "h1"})
    assert (await heard(socket, "done", "refused"))["t"] == "done"

    await Staff.objects.filter(role=ASSISTANT).adelete()

    await socket.send_json_to(hint | {"text": "Too late.", "id": "h2"})
    assert (await heard(socket, "done", "refused"))["t"] == "refused"
    assert (await Member.objects.aget()).hint == "Check the labels."
    await socket.disconnect()


def test_codes_and_names_are_accepted_as_people_type_them(cast: Cast) -> None:
    first, second = Client(headers={"host": "localhost"}), Client(headers={"host": "localhost"})
    assert first.post("/join", {"code": "k7m 2ㅂㄹ"}).url == "/join/K7M2QF"
    name = "  <b>=SUM(A1)</b>\u202e  "

    assert first.post("/join/k7m2qf", {"name": name}).url == f"/class/{cast.room.id}"

    assert cast.room.members.last().name == "<b>=SUM(A1)</b>"
    assert first.get("/join/K7M2QF").url == f"/class/{cast.room.id}"
    Classroom.objects.update(locked=True)
    assert first.get("/join/K7M2QF").url == f"/class/{cast.room.id}"
    assert second.post("/join/K7M2QF", {"name": "grey hare"}).status_code == 403
    assert second.post("/join", {"code": "222222"}).status_code == 404


def test_abandoned_classes_end_and_old_ones_are_deleted(cast: Cast) -> None:
    hours, days = timedelta(hours=13), timedelta(days=31)
    Classroom.objects.update(begun_at=timezone.now() - hours)
    forget_classes()
    assert cast.browsers[ANYBODY].get("/join/K7M2QF").status_code == 404
    assert Classroom.objects.get().ended_at is not None

    Classroom.objects.update(ended_at=timezone.now() - days)
    forget_classes()

    assert not Classroom.objects.exists() and not Member.objects.exists()


def test_the_code_appears_next_to_an_address_that_phones_can_reach(
    cast: Cast, settings: Any
) -> None:
    settings.ALLOWED_HOSTS = ["localhost", "lab.example"]
    browser, console = cast.browsers["instructor"], f"/class/{cast.room.id}/console"

    alone = browser.get(console, headers={"host": "localhost:8000"}).content.decode()
    known = browser.get(console, headers={"host": "lab.example"}).content.decode()

    assert '"join": ""' in alone and '<template id="qr"></template>' in alone
    assert '"join": "http://lab.example/join"' in known and '<template id="qr"><svg' in known
