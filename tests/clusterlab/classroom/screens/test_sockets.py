"""Learners lose nothing while a server is busy."""

import contextlib
import sqlite3
from collections.abc import Iterator

import pytest
from asgiref.sync import sync_to_async
from autobahn.exception import Disconnected
from django.db import connection, connections

from clusterlab.accounts.models import Person
from clusterlab.asgi import application
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.screens.consumer import ClassConsumer
from clusterlab.labs.limits import QUESTION_BYTES_MAX
from clusterlab.labs.wire import DirectWriter
from tests.support.server.classroom import DEMO, Hall, an_instructor, heard
from tests.support.server.sockets import Socket

pytestmark = pytest.mark.django_db(transaction=True)


@contextlib.contextmanager
def somebody_else_writes() -> Iterator[None]:
    """Keep everybody from writing, as a machine does that stores many labs at once."""
    file = connection.settings_dict["NAME"]
    with contextlib.closing(sqlite3.connect(file, isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        yield


def a_learner() -> tuple[Classroom, str]:
    """Return a class, and the cookie of somebody who is in it."""
    user, _ = an_instructor()
    room = Classroom.objects.create(owner=user, sheet=DEMO, code="K7M2QF")
    person, token = Person.new()
    Member.objects.create(room=room, person=person, name="gold tern")
    return room, f"person={token}"


@pytest.mark.skipif(connection.vendor != "sqlite", reason="others write at the same time")
async def test_a_question_that_could_not_be_stored_is_accepted_when_it_is_resent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setitem(connections.settings["default"]["OPTIONS"], "timeout", 0.1)
    room, cookie = await sync_to_async(a_learner)()
    headers = [(b"origin", b"http://localhost"), (b"cookie", cookie.encode())]
    path = f"/ws/class/{room.id}?as=learner"
    socket = Socket(application, path, headers=headers)
    assert (await socket.connect())[0]
    question = {"do": "hand", "up": True, "text": "Why is pay still Running?", "id": "h1"}

    with somebody_else_writes():
        await socket.send_json_to(question)
        await socket.send_json_to({"do": "here"})
        # Refused, the page would forget it.
        assert (await heard(socket, "refused", "done", "here"))["t"] == "here"
    await socket.send_json_to(question)

    assert (await heard(socket, "refused", "done"))["t"] == "done"
    assert (await Member.objects.aget()).asks == "Why is pay still Running?"
    await socket.disconnect()


async def test_a_question_that_is_too_large_is_refused_by_its_id() -> None:
    room, cookie = await sync_to_async(a_learner)()
    headers = [(b"origin", b"http://localhost"), (b"cookie", cookie.encode())]
    socket = Socket(application, f"/ws/class/{room.id}?as=learner", headers=headers)
    assert (await socket.connect())[0]

    await socket.send_json_to({"do": "hand", "text": "x" * QUESTION_BYTES_MAX, "id": "h1"})

    refusal = await heard(socket, "refused", "done")
    assert (refusal["id"], refusal["reason"]["key"]) == ("h1", "message-too-large")
    await socket.disconnect()


@pytest.mark.slow
def test_a_learner_waits_in_the_class_until_their_lab_can_be_copied(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    hall = Hall("# lesson: a-node-dies\ncue\ncue\nown plug\n")
    tern = hall.join("gold tern")
    with monkeypatch.context() as busy:
        busy.setattr(hall, "serve", lambda: None)
        hall.do("next")
        assert tern.post(f"/class/{hall.id}/own").url == f"/class/{hall.id}"

    hall.serve()

    assert tern.post(f"/class/{hall.id}/own").url == "/lesson/a-node-dies"


async def test_a_message_to_a_tab_that_has_just_closed_is_dropped() -> None:
    attempts = []

    async def send(message: object) -> None:
        attempts.append(message)
        raise Disconnected("Attempt to send on a closed protocol")

    screen = ClassConsumer()
    screen.base_send, screen.wire, screen.has_hung_up = send, DirectWriter(send), False

    await screen.tell({"t": "state"})

    assert len(attempts) == 1
