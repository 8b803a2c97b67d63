"""Looking back shows what was, without disturbing what is."""

import json
import zlib
from typing import Any

import pytest

from clusterlab.runtime import keys, limits
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import history, lookback
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.storage import archive, checkpoint_retention
from simulation.kernel.reasons import Refused
from simulation.kernel.units import HOUR, MINUTE, SECOND
from simulation.lab.browser import Navigation
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS
from tests.support.server.fake_clock import FakeClock
from tests.support.server.running import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def queued(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str]]:
    """Return the tasks that are put into the queue from now on; nobody but `work` does them."""
    queue: list[tuple[str, str]] = []
    monkeypatch.setattr(limits, "LOOK_EXPIRES_S", 600)
    monkeypatch.setattr(lookback, "_enqueue", lambda lab, token: queue.append((lab, token)))
    return queue


def work(queue: list[tuple[str, str]]) -> int:
    """Do what is in the queue, and what comes into it meanwhile; return how many tasks it was."""
    count = 0
    while queue:
        lookback.look_back(*queue.pop(0))
        count += 1
        assert count < 1000, "it never ends"
    return count


def record_replies(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str, str]]:
    """Return what viewers are told from now on: kind, id, socket."""
    replies: list[tuple[str, str, str]] = []

    def encoded(lab: str, content: dict[str, Any], *_: object) -> tuple[str, bytes]:
        replies.append((content["t"], content["id"], content["socket"]))
        return keys.group_channel(lab), b""

    monkeypatch.setattr(lookback.publisher, "encode_message", encoded)
    monkeypatch.setattr(lookback.publisher, "publish", lambda *_: None)
    return replies


@pytest.fixture
def living() -> HostedLab:
    """A lab in which a machine was switched off and on, and ten minutes went by."""
    host = Host("a")
    lab = open_lab().lab
    host._take(lab.id)
    living = host.labs[lab.id]
    lookback._trails.clear()
    for number, act in enumerate(("power-off", "power-on")):
        command = {"do": act, "node": "worker-3"}
        living.messages = [Message("command", f"c{number}", "owner", "", command)]
        row = living.commands()[0]
        archive.append_entries([row])
        living.apply(row)
        living.universe.advance(living.universe.now + 5 * MINUTE + 123)
    return living


def test_a_page_in_the_past_is_what_a_customer_got_then(living: HostedLab) -> None:
    # The only pay pod is on worker-3, which is off for the first five minutes.
    navigation, now = Navigation("http://shop.local/pay"), living.universe.now
    moments = [
        lookback.frame_at(living.id, at, navigation=navigation) for at in (now - 8 * MINUTE, now)
    ]

    assert [each["page"]["result"]["code"] for each in moments] == [503, 200]


def pictures(lab: HostedLab, instants: list[int]) -> list[dict]:
    """Play the journal anew and note the picture at each instant."""
    universe = archive.Lab.create(archive.genesis_of(LabRow.objects.get(id=lab.id)))
    entries = list(LabRow.objects.get(id=lab.id).journal.order_by("seq"))
    found = []
    for at in instants:
        while entries and entries[0].at <= at:
            entry = entries.pop(0)
            universe.advance(max(universe.now, entry.at))
            archive.resubmit(universe, entry)
        universe.advance(max(at, universe.now))
        folder = FrameFolder(universe)
        folder.subscribe(TOPICS)
        found.append(json.loads(json.dumps(folder.snapshot())))
    return found


def test_past_moments_are_correct_in_any_request_order(living: HostedLab) -> None:
    now = living.universe.now
    instants = [now - 9 * MINUTE, now - 4 * MINUTE, now]
    wanted = pictures(living, instants)

    asked = [lookback.frame_at(living.id, instants[place]) for place in (2, 0, 1)]

    got = [json.loads(json.dumps(each["state"])) for each in (asked[1], asked[2], asked[0])]
    assert got == wanted
    assert got[0] != got[1] != got[2]
    assert living.universe.now == now


def test_scrubbing_the_timeline_reuses_intermediate_checkpoints(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    lookback.frame_at(living.id, living.universe.now)
    monkeypatch.setattr(history, "new_lab", lambda genesis: pytest.fail("from the beginning"))

    earlier = lookback.frame_at(living.id, living.universe.now - 3 * MINUTE)

    assert earlier["at"] == living.universe.now - 3 * MINUTE


def test_the_future_cannot_be_requested(living: HostedLab) -> None:
    for at in (living.universe.now + 1, -1, "x", None, True, 1.5):
        message = Message("query", "q", "viewer", "s", {"ask": "moment", "at": at})

        response = living.answer(message)

        assert response["t"] == "refused" and response["reason"]["key"] == "moment-unknown"


def test_the_answer_reaches_the_socket_that_asked(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = queued(monkeypatch)
    ears = keys.connection().pubsub(ignore_subscribe_messages=True)
    ears.subscribe(keys.group_channel(living.id))
    ears.get_message(timeout=PATIENCE_S)

    body = {"ask": "moment", "at": living.universe.now - MINUTE}
    response = living.answer(Message("query", "q7", "viewer", "s", body))
    work(queue)

    assert response == {"t": "looking", "id": "q7"}
    raw = ears.get_message(timeout=PATIENCE_S)["data"]
    message = lookback.publisher._layer().deserialize(raw)
    content = json.loads(zlib.decompress(message["bytes"]))
    assert message["socket"] == "s"
    assert (content["t"], content["id"], content["at"]) == ("moment", "q7", body["at"])
    assert content["state"]["node"]


@pytest.mark.parametrize("is_other_worker", [False, True])
def test_an_unfinished_lookback_is_continued_by_the_next_one(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch, is_other_worker: bool
) -> None:
    at = living.universe.now - MINUTE
    monkeypatch.setattr(lookback, "CHUNK_EVENTS", 200)
    born = []
    create = history.new_lab
    monkeypatch.setattr(history, "new_lab", lambda genesis: born.append(1) or create(genesis))

    looks = 0
    reply = None
    while reply is None and looks < 200:
        if is_other_worker:
            lookback._trails.clear()
        reply = lookback.frame_at(living.id, at, deadline=0.0)
        looks += 1

    assert reply is not None
    assert looks > 3
    assert born == [1], "only the first look began at the beginning"
    assert [json.loads(json.dumps(reply["state"]))] == pictures(living, [at])


def test_a_long_lookback_yields_to_others_and_reports_that_it_is_still_running(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lookback, "CHUNK_EVENTS", 200)
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)
    monkeypatch.setattr(limits, "LOOK_BUDGET_S", 0.0)

    lookback.request_frame(living.id, living.universe.now, "q", "s")
    tasks = work(queue)

    assert tasks > 3
    assert replies == [("looking", "q", "s")] * (tasks - 1) + [("moment", "q", "s")]
    assert not keys.connection().exists(
        keys.lookback_requests(living.id), keys.lookback_task(living.id)
    )


def test_viewers_who_request_the_same_instant_are_answered_together(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)
    worked_out = []
    moment = lookback.frame_at

    def count(*args: Any) -> Any:
        worked_out.append(args[1])
        if len(worked_out) == 1:
            # One more comes while it is being worked out.
            lookback.request_frame(living.id, MINUTE * 5, "q3", "three")
        return moment(*args)

    monkeypatch.setattr(lookback, "frame_at", count)
    lookback.request_frame(living.id, MINUTE * 5, "q1", "one")
    lookback.request_frame(living.id, MINUTE * 5, "q2", "two")
    tasks = work(queue)

    assert (tasks, worked_out) == (1, [MINUTE * 5])
    assert sorted(replies) == [
        ("moment", "q1", "one"), ("moment", "q2", "two"), ("moment", "q3", "three"),
    ]  # fmt: skip


def test_only_the_latest_request_of_a_viewer_is_kept(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)

    for number in range(20):
        lookback.request_frame(living.id, MINUTE * 4 + number * SECOND, f"q{number}", "s")
    tasks = work(queue)

    assert (tasks, replies) == (1, [("moment", "q19", "s")])


def test_an_abandoned_request_costs_nothing(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)
    monkeypatch.setattr(lookback, "frame_at", lambda *_: pytest.fail("too late"))

    lookback.request_frame(living.id, MINUTE, "q", "s")
    # Only the request expires. Redis still has it.
    clock.elapsed_s += limits.LOOK_EXPIRES_S + 1
    work(queue)

    assert replies == []
    assert not keys.connection().exists(
        keys.lookback_requests(living.id), keys.lookback_task(living.id)
    )


def test_lookbacks_per_lab_are_limited_and_other_viewers_continue(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queued(monkeypatch)
    monkeypatch.setattr(limits, "LOOKERS_MAX", 2)
    for socket in ("one", "two", "one"):
        lookback.request_frame(living.id, MINUTE, "q", socket)

    with pytest.raises(Refused):
        lookback.request_frame(living.id, MINUTE, "q", "three")


def test_the_worker_queue_is_limited_and_a_refusal_leaves_nothing_behind(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = queued(monkeypatch)
    client = keys.connection()
    monkeypatch.setattr(limits, "LOOKS_WAITING_MAX", 1)
    client.rpush(lookback.QUEUE, "a task")
    with pytest.raises(Refused):
        lookback.request_frame(living.id, MINUTE, "q", "s")
    client.delete(lookback.QUEUE)
    lookback.request_frame(living.id, MINUTE, "q", "s")

    assert len(queue) == 1


def test_a_task_whose_worker_died_is_replaced_and_does_nothing_if_it_returns(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)
    client = keys.connection()
    lookback.request_frame(living.id, MINUTE, "q1", "s")
    assert 0 < client.ttl(keys.lookback_task(living.id)) <= limits.LOOK_FORGOTTEN_S
    client.delete(keys.lookback_task(living.id))
    lookback.request_frame(living.id, MINUTE, "q2", "s")

    dead, alive = queue
    lookback.look_back(*dead)
    before = list(replies)
    lookback.look_back(*alive)

    assert before == []
    assert replies == [("moment", "q2", "s")]


def test_a_replay_that_fails_is_refused_and_the_next_one_works(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, replies = queued(monkeypatch), record_replies(monkeypatch)
    lookback.request_frame(living.id, MINUTE * 4, "q1", "s")
    with monkeypatch.context() as patch:
        patch.setattr(lookback.Lab, "thaw", lambda *_: 1 / 0)
        patch.setattr(lookback.Lab, "create", lambda *_: 1 / 0)
        work(queue)
    lookback.request_frame(living.id, MINUTE * 4, "q2", "s")
    work(queue)

    assert replies == [("refused", "q1", "s"), ("moment", "q2", "s")]


def test_a_row_that_a_checkpoint_holds_is_not_applied_again(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    archive.save_checkpoint(
        living.id, living.epoch, 2, living.universe.now, living.universe.freeze()
    )
    monkeypatch.setattr(archive, "resubmit", lambda universe, entry: pytest.fail(str(entry)))

    assert lookback.frame_at(living.id, living.universe.now)


@pytest.mark.parametrize("life", [HOUR, 100 * HOUR, 24 * 60 * HOUR])
def test_checkpoints_are_spread_over_a_whole_life_and_denser_towards_its_present(life: int) -> None:
    kept: list[int] = []
    # A host stores one every ten seconds; a long life is played fast.
    for at in range(10 * SECOND, life + 1, max(10 * SECOND, life // 4_000)):
        kept.insert(0, at)
        if len(kept) > limits.CHECKPOINTS_KEPT:
            kept.pop(checkpoint_retention.pick_checkpoint_to_drop(kept))

    gaps = [later - earlier for later, earlier in zip(kept, [*kept[1:], 0], strict=True)]
    assert len(kept) == limits.CHECKPOINTS_KEPT
    assert max(gaps) < life / 6
    assert max(gaps[:6]) < life / 20
    assert kept[0] > life - 2 * max(10 * SECOND, life // 4_000), "the latest is always there"


def test_a_long_journal_in_which_little_happens_has_a_budget_too(
    living: HostedLab, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lookback, "CHUNK_EVENTS", 10**9)

    frames = [lookback.frame_at(living.id, living.universe.now, deadline=0.0) for _ in range(3)]

    assert [each is not None for each in frames] == [False, False, True], "a row a look"
