"""A class without browsers: its instructor, learners, and the host of its labs, moved by hand."""

import csv
import io
import itertools
from typing import Any

from django.contrib.auth import get_user_model
from django.test import Client

from clusterlab import clock
from clusterlab.classroom import creation
from clusterlab.classroom.actions import dispatcher
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR, LEARNER, PROJECTOR, Visitor
from clusterlab.classroom.screens import snapshots
from clusterlab.content.sheets import registry
from clusterlab.runtime.host.loop import Host
from simulation.kernel.reasons import Refused
from tests.support.server.learner import Learner
from tests.support.server.sockets import Socket

DEMO = "# scenario: default\n\ncue\n"
ids = itertools.count()
QUICK_LESSONS = (
    "container-or-virtual-machine",
    "who-repairs-it-at-night",
    "who-decides-who-works",
    "graceful-shutdown",
)
"""`make test-system` teaches these four, which include a goal that uses time. `make soak` teaches the rest."""


def a_browser(language: str = "en") -> Client:
    return Client(headers={"host": "localhost", "accept-language": language})


def an_instructor(name: str = "kim") -> tuple[Any, Client]:
    """Return an account and a browser that is logged in with it."""
    user = get_user_model().objects.create_user(name, password="a long enough one")
    browser = a_browser()
    browser.force_login(user)
    return user, browser


async def heard(socket: Socket, *kinds: str) -> dict[str, Any]:
    """Return the next message of a kind."""
    while True:
        message = await socket.receive_json_from()
        if message["t"] in kinds:
            return message


class Hall:
    """A class that has begun."""

    def __init__(
        self, sheet: str = DEMO, names: str = Classroom.MADE_UP, instructor: str = "kim"
    ) -> None:
        self.user, self.browser = an_instructor(instructor)
        self.id = creation.open_class(self.user, sheet, names).id
        self.host = Host("a")
        self.serve()
        self.do("next")

    @classmethod
    def ready(cls) -> Hall:
        return cls(registry.read_sources()["a-node-dies"])

    @property
    def room(self) -> Classroom:
        return Classroom.objects.get(id=self.id)

    # --- learners

    def join(self, name: str, **more: str) -> Client:
        """Let somebody in; return their browser."""
        browser = a_browser()
        answer = browser.post(f"/join/{self.room.code}", {"name": name, **more})
        assert answer.status_code == 302, answer.status_code
        return browser

    def member(self, name: str) -> int:
        return int(self.room.members.get(name=name).pk)

    # --- what is done

    def do(self, do: str, who: Client | None = None, role: str = "", **fields: Any) -> str:
        """Do something over a socket; return why it was refused, if it was."""
        role = role or (LEARNER if who else INSTRUCTOR)
        browser = who or self.browser
        cookies = {name: each.value for name, each in browser.cookies.items()}
        if do in ("next", "go"):
            fields = {"n": self.room.number, **fields}
        try:
            payload = {"do": do, "id": f"m{next(ids)}", **fields}
            dispatcher.perform_action(
                self.id, Visitor.of(cookies, fields.get("k", "")), role, payload
            )
        except Refused as refused:
            return refused.reason.key
        finally:
            self.serve()
        return ""

    def picture(self) -> snapshots.ClassSnapshot:
        """Return what all screens are told."""
        found = snapshots.take_snapshot(self.id, has_wall=True)
        assert found is not None
        return found

    def state(self, role: str = INSTRUCTOR) -> dict[str, Any]:
        return self.picture().states[role]

    def progress(self) -> dict[str, Any]:
        """Return the counts that the projector gets while the console is closed."""
        found = snapshots.take_snapshot(self.id, has_wall=False, has_progress=True)
        assert found is not None and "progress" not in found.states[LEARNER]
        counts: dict[str, Any] = found.states[PROJECTOR]["progress"]
        return counts

    # --- the shared lab

    @property
    def hosted(self) -> Any:
        link = Classroom.objects.select_related("link").get(id=self.id).link
        assert link is not None
        if link.lab_id not in self.host.labs:
            self.host._take(link.lab_id)
        return self.host.labs[link.lab_id]

    def serve(self, seconds: float = 0.0) -> None:
        """Let the host of the shared lab have a turn."""
        hosted = self.hosted
        if seconds:
            clock.sleep(seconds)
        self.host._serve([hosted])

    def wait(self) -> dict[str, Any]:
        """Watch until the cue needs somebody; return the instructor's state."""
        for _ in range(900):
            state = self.state()
            if not state["running"]:
                return state
            self.serve(seconds=1.9)
        raise AssertionError("the cue never ends")


def is_on(hall, node):
    return hall.hosted.universe.world.machine(node).is_on


def copy_of(hall, browser):
    """Send a student to their own lab, and return it as its host has it."""
    address = browser.post(f"/class/{hall.id}/own").url
    lab_id = address.removeprefix("/lab/").partition("?")[0]
    if lab_id not in hall.host.labs:
        hall.host._take(lab_id)
    hall.host._serve([hall.host.labs[lab_id]])
    return hall.host.labs[lab_id]


def table(hall: Hall) -> dict[str, dict[str, str]]:
    """Return the CSV's rows by name."""
    text = hall.browser.get(f"/class/{hall.id}/results.csv").content.decode("utf-8-sig")
    return {row["name"]: row for row in csv.DictReader(io.StringIO(text))}


def results_page(hall: Hall) -> str:
    return hall.browser.get(f"/class/{hall.id}/results").content.decode()


def start_lesson(hall: Hall, name: str) -> Learner:
    """Join, and open the class's lesson at its task."""
    learner = Learner()
    learner.client, learner.host = hall.join(name), hall.host
    learner.client.post(f"/class/{hall.id}/own")
    learner.look()
    while learner.state["phase"] != "do":
        learner.act("next")
    return learner


def taught(hall: Hall) -> list[str]:
    """Go through a whole class with the blue button; return the questions that came otherwise."""
    while (do := hall.state()["next"]["do"]) != "end":
        if do == "wait":
            hall.wait()
        else:
            assert hall.do("next") == "", hall.state()["cue"]
    return [each.key for each in hall.room.questions.all() if each.came != each.right]
