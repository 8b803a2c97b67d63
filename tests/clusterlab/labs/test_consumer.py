"""What a socket makes of what comes in."""

import asyncio
import json
import sqlite3
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from datetime import date
from typing import Any
from unittest.mock import Mock

import pytest
from asgiref.sync import sync_to_async
from django.db import OperationalError, connection, connections

from clusterlab.labs import hub as hubs
from clusterlab.labs import limits
from clusterlab.labs.close_codes import BACKEND_UNAVAILABLE, MOVED, NOT_FOUND, TOO_MANY_REFUSALS
from clusterlab.labs.consumer import LabConsumer
from clusterlab.runtime.labs.lifecycle import open_lab, start_over
from clusterlab.runtime.models import Lab, Link
from simulation.lab.genesis import ENGINE, STATE
from tests.support.server.fake_clock import FakeClock
from tests.support.server.lab_sockets import POWER_OFF, connect, first_answer, messages_of
from tests.support.server.sockets import Socket

pytestmark = pytest.mark.django_db(transaction=True)


async def test_a_command_says_who_gave_it_and_not_by_which_secret() -> None:
    owner = await sync_to_async(open_lab)()
    operator = await Link.objects.aget(lab=owner.lab, role=Link.OPERATOR)

    actors = []
    for link in (owner, operator, owner):
        (command,) = (each for each in await messages_of(link, POWER_OFF) if each.kind == "command")
        actors.append(command.actor)

    assert actors == [owner.actor, operator.actor, owner.actor]
    assert len(set(actors)) == 2
    assert all(owner.secret not in each and operator.secret not in each for each in actors)
    assert all(len(each) <= 64 for each in actors)


@pytest.mark.parametrize("message", [POWER_OFF, {"pace": {"speed": 2}, "id": "p1"}])
async def test_a_viewer_cannot_send_commands(message: dict[str, Any]) -> None:
    owner = await sync_to_async(open_lab)()
    viewer = await Link.objects.aget(lab=owner.lab, role=Link.VIEWER)

    messages = await messages_of(viewer, message)

    assert [each.kind for each in messages if each.kind in ("command", "pace")] == []


async def test_only_the_owner_can_resume_a_stopped_lab() -> None:
    owner = await sync_to_async(open_lab)()
    operator = await Link.objects.aget(lab=owner.lab, role=Link.OPERATOR)
    await Lab.objects.filter(id=owner.lab_id).aupdate(trouble="quarantined")

    refused = await first_answer(operator, {"restart": True, "id": "r1"})
    meanwhile = (await Lab.objects.aget(id=owner.lab_id)).trouble
    applied = await first_answer(owner, {"restart": True, "id": "r2"})

    assert refused["reason"]["key"] == "only-owner"
    assert meanwhile == "quarantined"
    assert applied["t"] == "applied"
    assert (await Lab.objects.aget(id=owner.lab_id)).trouble == ""


@asynccontextmanager
async def at_frame_7() -> AsyncIterator[tuple[Socket, LabConsumer]]:
    """A socket that was told everything up to frame 7, and acknowledged it."""
    link = await sync_to_async(open_lab)()
    socket = await connect(link)
    while not (watched := hubs.get_hub().labs.get(link.lab_id)) or not watched.sockets:
        await asyncio.sleep(0.01)
    (consumer,) = watched.sockets
    await tell(consumer, t="snapshot", epoch=1, seq=7)
    while "snapshot" not in await socket.receive_from():
        pass
    await socket.send_json_to({"ack": 7})
    await received(socket)
    yield socket, consumer
    await socket.disconnect()


async def tell(consumer: LabConsumer, t: str, size: int = 0, **numbers: int) -> None:
    """Let a lab say something."""
    content = {"t": t, **numbers, "d": [], "messages": ["x" * size]}
    text = json.dumps(content)
    await hubs.get_hub()._receive({"t": t, "lab": consumer.lab, "text": text, **numbers})


async def close_code(socket: Socket) -> int:
    """Wait until a socket is closed, and return the code."""
    while (message := await socket.receive_output())["type"] != "websocket.close":
        pass
    return int(message["code"])


async def received(socket: Socket) -> list[dict[str, Any]]:
    """Return all that was sent to a socket so far. Fail if it has been closed."""
    await socket.send_json_to({"nothing": "known", "id": "marker"})
    messages = []
    while (message := await socket.receive_json_from()).get("id") != "marker":
        messages.append(message)
    return messages


async def test_answers_that_are_not_acknowledged_close_the_socket(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "WINDOW_BYTES_MAX", 2_000)

    async with at_frame_7() as (socket, consumer):
        for _ in range(4):
            await tell(consumer, "answer", 900)
            await socket.send_json_to({"ack": 7})
            assert [each["t"] for each in await received(socket)] == ["answer"]
        for _ in range(4):
            await tell(consumer, "answer", 900)

        assert await close_code(socket) == hubs.ACK_TIMEOUT


async def test_frames_that_are_not_acknowledged_wait_and_come_as_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "WINDOW_FRAMES", 2)

    async with at_frame_7() as (socket, consumer):
        for seq in range(8, 12):
            await tell(consumer, "delta", epoch=1, base=seq - 1, seq=seq)
        before = await received(socket)
        await socket.send_json_to({"ack": 9})
        after = await received(socket)

    assert [(each["base"], each["seq"]) for each in before] == [(7, 8), (8, 9)]
    assert [(each["base"], each["seq"]) for each in after] == [(9, 11)]


async def test_large_frames_wait_before_the_window_has_run_out_of_frames(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "WINDOW_BYTES_MAX", 2_400)

    async with at_frame_7() as (socket, consumer):
        for seq in range(8, 12):
            await tell(consumer, "delta", 800, epoch=1, base=seq - 1, seq=seq)

        assert [each["seq"] for each in await received(socket)] == [8, 9]


@pytest.mark.parametrize("message", [{"ack": 7}, {"resync": True}, {"ask": "nothing", "id": "q"}])
async def test_a_socket_that_does_not_acknowledge_is_closed_whatever_else_it_sends(
    message: dict[str, Any], clock: FakeClock
) -> None:
    async with at_frame_7() as (socket, consumer):
        await tell(consumer, "delta", epoch=1, base=7, seq=8)
        clock.advance(limits.SILENCE_MAX_S - 1)
        await socket.send_json_to(message)
        await received(socket)
        watched = hubs.get_hub().labs[consumer.lab]
        assert consumer in watched.sockets
        clock.advance(2)
        await hubs.get_hub()._send_heartbeats(consumer.lab, watched, clock.monotonic(), False)

        assert await close_code(socket) == hubs.ACK_TIMEOUT
        assert consumer not in watched.sockets


async def test_acknowledgements_cost_what_other_messages_cost() -> None:
    async with at_frame_7() as (socket, _):
        for _ in range(limits.MESSAGES_BURST):
            await socket.send_json_to({"ack": 7})
        await socket.send_json_to({"ask": "nothing", "id": "q"})
        while (answer := await socket.receive_json_from()).get("id") != "q":
            pass

    assert answer["reason"]["key"] == "too-frequent"


async def test_a_question_that_is_too_large_is_refused_by_its_id() -> None:
    async with at_frame_7() as (socket, _):
        await socket.send_json_to(
            {"ask": "line", "line": "x" * limits.QUESTION_BYTES_MAX, "id": "q"}
        )
        answer = await socket.receive_json_from()

    assert (answer["id"], answer["reason"]["key"]) == ("q", "message-too-large")


async def test_a_flood_is_answered_in_part_and_the_socket_stays(clock: FakeClock) -> None:
    async with at_frame_7() as (socket, _):
        for number in range(1_000):
            await socket.send_json_to({"ask": "nothing", "id": f"q{number}"})
        while not socket.input_queue.empty():
            await asyncio.sleep(0.01)
        clock.advance(1)
        answers = await received(socket)

    assert [each["reason"]["key"] for each in answers] == ["too-frequent"] * limits.MESSAGES_BURST


@pytest.mark.parametrize("message", ["no json {", '{"ack": 7}', '{"nothing": "known"}'])
async def test_a_long_series_of_refusals_closes_a_socket(
    monkeypatch: pytest.MonkeyPatch, message: str
) -> None:
    monkeypatch.setattr(limits, "REFUSALS_IN_A_ROW_MAX", 5)

    async with at_frame_7() as (socket, consumer):
        consumer.bucket.tokens = 0.0
        for _ in range(9):
            await socket.send_to(text_data=message)

        assert await close_code(socket) == TOO_MANY_REFUSALS
        assert consumer.refused == 5


async def first_words(link: Link) -> dict[str, Any]:
    """Come through a link, and return the first thing that is said, or with what it is closed."""
    socket = await connect(link)
    response = await socket.receive_output()
    return json.loads(response["text"]) if "text" in response else response


async def test_visitors_who_arrive_together_share_a_lookup_and_keep_their_own_roles(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    owner = await sync_to_async(open_lab)()
    viewer = await Link.objects.aget(lab=owner.lab, role=Link.VIEWER)
    lookups = Mock(wraps=Link.find)
    monkeypatch.setattr(Link, "find", lookups)
    secrets = [owner.secret, "x" * len(owner.secret), *[viewer.secret] * 20]

    links = await asyncio.gather(
        *(hubs.get_hub().links.find(owner.lab_id, each) for each in secrets)
    )

    assert links == [owner, None, *[viewer] * 20]
    assert lookups.call_count == 3


async def test_a_database_that_is_busy_writing_turns_no_visitor_away(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setitem(connections.settings["default"]["OPTIONS"], "timeout", 0.1)
    link = await sync_to_async(open_lab)()
    await Lab.objects.filter(id=link.lab_id).aupdate(visited_on=date(2020, 1, 1))

    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as writer:
        writer.execute("BEGIN IMMEDIATE")
        during = await first_words(link)
    after = await first_words(link)

    assert (during["t"], after["t"]) == ("hello", "hello")
    assert (await Lab.objects.aget(id=link.lab_id)).visited_on > date(2020, 1, 1)


async def test_a_visitor_is_asked_to_retry_while_the_database_is_down(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    link = await sync_to_async(open_lab)()

    def fail(lab: str, secret: str, is_socket: bool) -> None:
        raise OperationalError("the connection is gone")

    monkeypatch.setattr(Link, "find", fail)

    assert (await first_words(link))["code"] == BACKEND_UNAVAILABLE


async def test_a_lab_that_needs_a_newer_release_says_so_immediately() -> None:
    owner = await sync_to_async(open_lab)()
    await Lab.objects.filter(id=owner.lab_id).aupdate(engine=ENGINE + 1)
    socket = await connect(owner)

    hello, trouble = await socket.receive_json_from(), await socket.receive_json_from()
    await socket.disconnect()

    assert (hello["t"], trouble["t"]) == ("hello", "trouble")
    params = {"engine": ENGINE + 1, "state": STATE}
    assert trouble["reason"] == {"key": "needs-newer-release", "params": params}


async def test_a_late_visitor_is_told_where_the_lab_moved_or_that_it_is_gone() -> None:
    link = await sync_to_async(open_lab)()

    async def visit() -> tuple[dict[str, str], int]:
        socket = await connect(link)
        return await socket.receive_json_from(), await close_code(socket)

    await sync_to_async(start_over)(link.lab_id)
    new = await Lab.objects.exclude(id=link.lab_id).aget()
    assert await visit() == ({"t": "moved", "to": new.id}, MOVED)

    await Lab.objects.all().adelete()
    assert await visit() == ({"t": "gone"}, NOT_FOUND)
