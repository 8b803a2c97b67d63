"""What Redis, the database or a bad message do to a host: nothing acknowledged is lost, no lab stops."""

from typing import Any

import pytest
import redis
from django.db import OperationalError, connection
from django.test.utils import CaptureQueriesContext

from clusterlab.labs import protocol
from clusterlab.runtime import keys, limits
from clusterlab.runtime.host import hosted_lab, persistence
from clusterlab.runtime.host import loop as host
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.messaging.mailbox import Message, post
from clusterlab.runtime.models import Checkpoint, JournalEntry, Lab
from clusterlab.runtime.storage import archive
from simulation.kernel.reasons import Refused
from tests.support.server.fake_clock import FakeClock
from tests.support.server.hosts import a_hosted_lab
from tests.support.server.running import PATIENCE_S

pytestmark = pytest.mark.django_db(transaction=True)
POWER_OFF = {"do": "power-off", "node": "worker-3"}


@pytest.fixture
def hosting() -> tuple[Host, HostedLab]:
    """A host with one lab, which is due."""
    return a_hosted_lab()


def command(id: str, node: str = "worker-3", socket: str = "") -> Message:
    """A message that turns a machine off."""
    return Message("command", id, "owner", socket, {"do": "power-off", "node": node})


def is_on(lab: HostedLab, node: str = "worker-3") -> bool:
    """Tell whether a machine of a lab is powered."""
    return lab.universe.world.machines[node].power == "on"


def well(lab: HostedLab) -> bool:
    """Tell whether a lab is not stopped."""
    return Lab.objects.get(id=lab.id).trouble == ""


def fails_once(
    monkeypatch: pytest.MonkeyPatch, owner: Any, name: str, problem: Exception, after: bool = False
) -> None:
    """Let a function fail the first time, before or after it did its work."""
    real = getattr(owner, name)

    def fail(*args: Any, **kwargs: Any) -> Any:
        monkeypatch.setattr(owner, name, real)
        if after:
            real(*args, **kwargs)
        raise problem

    monkeypatch.setattr(owner, name, fail)


def test_a_command_takes_effect_although_redis_fails_after_it_was_journaled(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch
) -> None:
    taken, lab = hosting
    post(lab.id, command("c1"))
    fails_once(monkeypatch, publisher, "publish", redis.ConnectionError("gone"))

    with pytest.raises(redis.ConnectionError):
        taken._serve([lab])

    assert JournalEntry.objects.filter(lab_id=lab.id).count() == lab.seq == 1
    assert not is_on(lab)


def test_a_commit_whose_answer_is_lost_is_found_in_the_journal(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    taken, lab = hosting
    post(lab.id, command("c1"))
    fails_once(monkeypatch, archive, "append_entries", OperationalError("gone"), after=True)
    clock.advance(2)
    taken._serve([lab])
    assert is_on(lab)

    taken._serve([lab])
    taken._serve([lab])

    assert lab.seq == 1
    assert not lab.messages
    assert not is_on(lab)
    replayed = archive.Lab.create(archive.genesis_of(Lab.objects.get(id=lab.id)))
    archive.replay(replayed, lab.id, 0)
    replayed.advance(lab.universe.now)
    assert replayed.digest() == lab.universe.digest()


def test_commands_wait_while_the_database_is_down_and_the_lab_keeps_running(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    taken, lab = hosting
    post(lab.id, command("c1"))
    fails_once(monkeypatch, archive, "append_entries", OperationalError("gone"))
    before = lab.universe.now
    clock.advance(2)
    taken._serve([lab])
    assert lab.universe.now > before
    assert is_on(lab)

    taken._serve([lab])

    assert not is_on(lab)
    assert well(lab)


def test_the_same_command_twice_in_one_turn_is_written_once_and_answered_twice(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch
) -> None:
    taken, lab = hosting
    replies: list[Any] = []
    monkeypatch.setattr(
        publisher, "encode_message", lambda lab, content, mask=None: replies.append(content)
    )
    monkeypatch.setattr(publisher, "publish", lambda *_: None)
    post(lab.id, command("c1", socket="old"))
    post(lab.id, command("c1", socket="new"))

    taken._serve([lab])

    applied = [each["socket"] for each in replies if each["t"] == "applied"]
    assert applied == ["new", "old"]
    assert JournalEntry.objects.filter(lab_id=lab.id).count() == 1


def test_a_refused_command_that_is_sent_again_is_refused_again_even_by_a_thawed_lab(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch
) -> None:
    taken, lab = hosting
    replies: list[Any] = []
    monkeypatch.setattr(
        publisher, "encode_message", lambda lab, content, mask=None: replies.append(content)
    )
    monkeypatch.setattr(publisher, "publish", lambda *_: None)
    senseless = {"do": "power-on", "node": "worker-1"}
    for _ in range(2):
        post(lab.id, Message("command", "c1", "owner", "one", senseless))
        taken._serve([lab])

    thawed = archive.Lab.thaw(lab.universe.genesis, lab.universe.freeze())

    reasons = [each["reason"]["key"] for each in replies if each["t"] == "refused"]
    assert reasons == ["machine-already-on"] * 2
    assert thawed.refusal_of("c1") == lab.universe.refusal_of("c1")
    assert lab.seq == 1


def test_a_row_that_cannot_be_written_does_not_affect_the_others() -> None:
    first, second = open_lab().lab, open_lab().lab

    def a_row(lab: Lab, id: str, command: Any = POWER_OFF) -> archive.PendingEntry:
        return archive.PendingEntry(lab.id, lab.epoch, 1000, id, "owner", command)

    numbers = archive.append_entries(
        [a_row(first, "a"), a_row(first, "bad", {"do": object()}), a_row(second, "c")]
    )

    assert numbers == {f"{first.id} a": 1, f"{first.id} bad": 0, f"{second.id} c": 1}


@pytest.mark.parametrize(
    ("text", "good"),
    [
        ('{"do": "a", "id": "\\u0000"}', False),
        ('{"do": "a", "files": {"a\\u0000": ""}}', False),
        ('{"do": "a", "argv": ["a", ["\\u0000"]]}', False),
        ('{"do": "a", "text": "\\\\u0000"}', True),
    ],
)
def test_the_character_that_postgres_cannot_hold_is_refused(text: str, good: bool) -> None:
    if good:
        assert protocol.parse_frame(text, None)
        return
    with pytest.raises(Refused):
        protocol.parse_frame(text, None)


@pytest.mark.parametrize(
    "problem", [redis.ConnectionError("gone"), OperationalError("gone"), OSError("gone")]
)
def test_an_outage_while_storing_stops_no_lab(
    hosting: tuple[Host, HostedLab],
    monkeypatch: pytest.MonkeyPatch,
    problem: Exception,
    clock: FakeClock,
) -> None:
    taken, lab = hosting
    lab.replay_s = 1.0
    clock.advance(1)
    post(lab.id, Message("pace", "p", "owner", "", {"speed": 4}))
    fails_once(monkeypatch, archive, "save_checkpoint", problem)

    taken._serve([lab])
    clock.advance(host.STORE_RETRY_S)
    taken._serve([lab])

    assert well(lab)
    assert lab.id in taken.labs
    assert Checkpoint.objects.filter(lab_id=lab.id).count() == 1
    assert Lab.objects.get(id=lab.id).pace["speed"] == 4


def test_the_clock_resumes_where_it_was_without_a_checkpoint(
    hosting: tuple[Host, HostedLab], clock: FakeClock
) -> None:
    taken, lab = hosting
    lab.replay_s = 1.0
    taken._store([lab])
    lab.universe.advance(lab.universe.now + 60_000)
    clock.advance(hosted_lab.SAVE_TIME_PERIOD_S)

    taken._store([lab])
    keys.connection().delete(keys.lease(lab.id))
    newer = Host("b")
    newer._take(lab.id)

    assert Checkpoint.objects.filter(lab_id=lab.id).count() == 1
    assert newer.labs[lab.id].universe.now == lab.universe.now
    assert newer.labs[lab.id].universe.digest() == lab.universe.digest()


def test_the_times_of_labs_that_are_due_in_different_turns_share_one_commit(
    clock: FakeClock,
) -> None:
    taken = Host("a")
    for _ in range(3):
        taken._take(open_lab().lab_id)
        clock.advance(1)
    labs = list(taken.labs.values())
    for lab in labs:
        lab.universe.advance(lab.universe.now + 1_000)
        lab.replay_s = 0.0
    clock.advance(hosted_lab.SAVE_TIME_PERIOD_S - len(labs))

    with CaptureQueriesContext(connection) as queries:
        for lab in labs:
            taken._store([lab])
            clock.advance(1)

    statements = [query["sql"].split()[0] for query in queries]
    assert statements == ["BEGIN", "UPDATE", "UPDATE", "UPDATE", "COMMIT"]
    assert dict(Lab.objects.values_list("id", "reached")) == {
        lab.id: lab.universe.now for lab in labs
    }


def test_one_commit_saves_a_limited_number_of_times(
    clock: FakeClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("clusterlab.runtime.limits.TIMES_SAVED_TOGETHER_MAX", 2)
    taken = Host("a")
    for _ in range(3):
        taken._take(open_lab().lab_id)
    for lab in taken.labs.values():
        lab.universe.advance(lab.universe.now + 1_000)
    clock.advance(hosted_lab.SAVE_TIME_PERIOD_S)
    now = {lab.id: lab.universe.now for lab in taken.labs.values()}

    for saved in (2, 3):
        persistence.save_times(taken.storage, taken.labs.values())
        assert len(now.items() & set(Lab.objects.values_list("id", "reached"))) == saved


def test_viewers_never_see_lab_time_go_backward(
    hosting: tuple[Host, HostedLab], clock: FakeClock
) -> None:
    taken, lab = hosting
    lab.replay_s = 0.0
    clock.advance(2)
    taken._serve([lab])
    shown_at = lab.universe.now
    keys.connection().delete(keys.lease(lab.id))
    newer = Host("b")
    newer._take(lab.id)

    assert Lab.objects.get(id=lab.id).reached < shown_at
    assert newer.labs[lab.id].universe.now == shown_at


def test_a_host_of_an_earlier_epoch_cannot_record_its_progress(
    hosting: tuple[Host, HostedLab],
) -> None:
    stale, lab = hosting
    keys.connection().delete(keys.lease(lab.id))
    Host("b")._take(lab.id)
    lab.replay_s, lab.save_time_at = 0.0, 0.0

    stale._store([lab])

    assert lab.id not in stale.labs


def test_a_lab_that_is_stored_all_the_time_lets_others_have_their_turn(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    taken = Host("a")
    for _ in range(2):
        taken._take(open_lab().lab_id)
    greedy, other = taken.labs.values()
    other.replay_s = 1.0
    monkeypatch.setattr(limits, "STORE_S", 0.0)

    for _ in range(2):
        greedy.replay_s = 1.0
        taken._store([greedy, other])

    assert other.checkpointed_at >= 0


def test_a_resent_pace_request_is_applied_once(
    hosting: tuple[Host, HostedLab],
) -> None:
    _, lab = hosting
    lab.change_pace(Message("pace", "one", body={"paused": True}))
    lab.change_pace(Message("pace", "two", body={"paused": False}))

    again = lab.change_pace(Message("pace", "one", body={"paused": True}))

    assert again == {"t": "applied", "id": "one", "again": True}
    assert not lab.pace.paused


def test_an_unreadable_message_has_no_effect(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch
) -> None:
    taken, lab = hosting
    keys.connection().rpush(keys.inbox(lab.id), b"\xff no message")
    post(lab.id, command("good"))
    post(lab.id, Message("command", "bad", "owner", "", {"do": "kaboom"}))
    real = hosted_lab.commands.parse

    def parse(body: dict[str, Any]) -> Any:
        if body["do"] == "kaboom":
            raise ZeroDivisionError
        return real(body)

    monkeypatch.setattr(hosted_lab.commands, "parse", parse)

    taken._serve([lab])

    assert not is_on(lab)
    assert well(lab)


def test_a_lab_that_an_outage_keeps_from_loading_is_free_for_the_next_host(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab = open_lab().lab
    taken = Host("a")
    fails_once(monkeypatch, archive, "restore", redis.ConnectionError("gone"))

    with pytest.raises(redis.ConnectionError):
        taken._take(lab.id)
    other = Host("b")
    other._take(lab.id)

    lab.refresh_from_db()
    assert lab.trouble == ""
    assert lab.falls == []
    assert lab.id in other.labs


def test_a_turn_that_fails_unexpectedly_does_not_end_the_host(
    hosting: tuple[Host, HostedLab], monkeypatch: pytest.MonkeyPatch
) -> None:
    taken, lab = hosting
    turns = []

    def turn() -> None:
        turns.append(1)
        taken.stopping = len(turns) > 1
        raise ZeroDivisionError

    monkeypatch.setattr(limits, "LEAVING_S", PATIENCE_S)
    monkeypatch.setattr(taken, "_turn", turn)

    taken.run()

    assert len(turns) == 2
    assert Lab.objects.get(id=lab.id).host == "", "it was let go"


def test_a_host_of_an_earlier_epoch_cannot_overwrite_checkpoints(
    hosting: tuple[Host, HostedLab],
) -> None:
    stale, lab = hosting
    keys.connection().delete(keys.lease(lab.id))
    newer = Host("b")
    newer._take(lab.id)
    persistence.write_checkpoint(newer.storage, newer.labs[lab.id])
    kept = archive.latest_checkpoint(lab.id)
    lab.universe.advance(lab.universe.now + 60_000)

    with pytest.raises(archive.Fenced):
        persistence.write_checkpoint(stale.storage, lab)
    lab.replay_s = 1.0
    stale._store([lab])

    assert archive.latest_checkpoint(lab.id) == kept
    assert Checkpoint.objects.filter(lab_id=lab.id).count() == 1
    assert lab.id not in stale.labs


def test_a_quarantined_lab_has_no_host_and_is_not_requested() -> None:
    from clusterlab.runtime.failover import ownership

    lab = open_lab().lab

    for name in ("first", "second", "third"):
        ownership.claim(lab.id, name)
        keys.connection().set(keys.current_work(name), lab.id)
        keys.connection().delete(keys.lease(lab.id))

    lab.refresh_from_db()
    assert (lab.trouble, lab.host) == ("quarantined", "")
    assert keys.connection().zscore(keys.WANTED_LABS, lab.id) is None
