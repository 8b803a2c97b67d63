"""Each bound of the runtime set low and exceeded; none is there for show."""

import math
import os
import re
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any
from unittest import mock

import msgspec
import pytest
from django.core.management.base import CommandError

from clusterlab import clock
from clusterlab.labs import limits as web_limits
from clusterlab.labs import protocol
from clusterlab.runtime import keys, limits, pacer
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle, lookback
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.management.commands import up
from clusterlab.runtime.management.commands.up import Command
from clusterlab.runtime.messaging import mailbox, publisher
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.messaging.status_reports import Reporter
from clusterlab.runtime.models import Checkpoint, Lab
from clusterlab.runtime.site import supervisor
from clusterlab.runtime.site.web import daphne_argv
from clusterlab.runtime.storage import archive, disk_cache, retention
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.units import HOUR, MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.countdowns import Countdown
from tests.support.server.fake_clock import FakeClock
from tests.support.server.hosts import a_hosted_lab
from tests.support.server.running import ROOT, wait_until

pytestmark = pytest.mark.django_db(transaction=True)


def messages_of_a_turn() -> int:
    """Let five messages wait, and count those that one turn takes."""
    host, hosted = a_hosted_lab()
    for number in range(5):
        mailbox.post(hosted.id, Message("snapshot", str(number)))
    host._collect([hosted])
    return len(hosted.messages)


def letters_that_wait() -> int:
    """Post five messages, and count those that found room."""
    lab, count = open_lab().lab_id, 0
    for number in range(5):
        try:
            mailbox.post(lab, Message("snapshot", str(number)))
        except mailbox.InboxFull:
            break
        count += 1
    return count


def bytes_that_wait() -> int:
    """Post messages of 1,000 bytes, and count those that found room."""
    lab, count = open_lab().lab_id, 0
    for number in range(20):
        try:
            mailbox.post(lab, Message("query", str(number), body={"ask": "x" * 900}))
        except mailbox.InboxFull:
            break
        count += 1
    return count


def labs_of_a_look() -> int:
    """Let a host look at three free labs, and count those it takes."""
    for _ in range(3):
        open_lab()
    host = Host("a")
    assert host._scan() is False, "some are left"
    return len(host.labs)


def lease_of(lab: str) -> int:
    """Return how long a lab is leased, to the hour, because Redis counts it down."""
    return int(round(keys.connection().pttl(keys.lease(lab)) / HOUR) * HOUR)


def lease_while_it_is_restored() -> int:
    """Return how long a lab is leased that was claimed, and stands for the first time later."""
    lab = open_lab().lab_id
    ownership.claim(lab, "a")
    return lease_of(lab)


def lease_of_a_lab_that_runs() -> int:
    """Return how long a lab is leased whose lease was renewed."""
    lab = open_lab().lab_id
    ownership.claim(lab, "a")
    ownership.renew_leases([lab], "a")
    return lease_of(lab)


def labs_that_may_take_long() -> int:
    """Count the labs of a host with one lab of seven machines that get a longer lease."""
    host, _ = a_hosted_lab()
    return sum(lab.is_slow() for lab in host.labs.values())


def files_of_new_labs() -> int:
    """Keep three copies of new labs, and count those that stay."""
    for name in "abc":
        disk_cache.write_entry(name, bytes(limits.COPY_FILE_BYTES_MIN))
    return sum(disk_cache.read_entry(name) is not None for name in "abc")


def bytes_of_a_message() -> int:
    """Return how long a message the web server is told to take."""
    return int(daphne_argv("::1", 8000)[-2])


def connections_that_wait() -> int:
    """Return how many connections the web server is told to let wait."""
    (listens,) = (each for each in daphne_argv("::1", 8000) if each.startswith("tcp:"))
    return int(listens.rpartition("=")[2])


def deaths_until_quarantine() -> int:
    """Let hosts die with a lab until nobody may have it, and count them."""
    lab, count = open_lab().lab_id, 0
    while count < 9 and ownership.claim(lab, f"host-{count}"):
        keys.connection().delete(keys.lease(lab))
        keys.connection().set(keys.current_work(f"host-{count}"), lab)
        count += 1
    return count


def times_to_go_on() -> int:
    """Tell a lab to go on until it may not any more, and count the times."""
    lab, count = open_lab().lab_id, 0
    while count < 9:
        try:
            lifecycle.restart(lab)
        except Refused:
            break
        count += 1
    return count


def seconds_of_blame() -> int:
    """Return how long it is known what a host worked on."""
    announcer = ownership.Announcer("a")
    announcer.announce("lab")
    key = keys.current_work("a")
    wait_until(lambda: keys.connection().get(key) == b"lab")
    return round(keys.connection().ttl(key), -3)


def deaths_remembered() -> int:
    """Return how many deaths count, one of which was 40 seconds ago."""
    lab = open_lab().lab_id
    Lab.objects.filter(id=lab).update(host="dead", falls=[clock.time() - 40])
    keys.connection().set(keys.current_work("dead"), lab)
    ownership.claim(lab, "a")
    return len(Lab.objects.get(id=lab).falls)


def idle_s() -> float:
    """Return how long after its taking a lab is idle."""
    _, hosted = a_hosted_lab()
    assert not hosted.is_idle(hosted.idle_at)
    assert hosted.is_idle(hosted.idle_at + 0.001)
    return hosted.idle_at - hosted.last


def scale(hosted: HostedLab) -> None:
    """Have something done in a lab: in a calm one nothing happens for hours."""
    argv = ["kubectl", "scale", "deployment/web", "--replicas=5"]
    command = commands.parse({"do": "kubectl", "argv": argv, "files": {}})
    hosted.universe.submit(command, "scale", "somebody")


def events_of_a_turn() -> int:
    """Let a lab be far behind for one turn, and count what it dealt with."""
    _, hosted = a_hosted_lab()
    scale(hosted)
    hosted.pace = pacer.Pace(mode="manual", speed=100.0)
    hosted.owed = 10.0 * MINUTE
    real, counted = hosted.universe.advance, []

    def advance(*args: Any) -> Any:
        progress = real(*args)
        counted.append(progress.events)
        return progress

    hosted.universe.advance = advance  # type: ignore[method-assign]
    hosted.advance()
    assert hosted.behind
    assert hosted.period(clock.monotonic()) == 0.0, "it goes on at once"
    assert hosted.frames()[0]["pace"]["behind"] is True, "and viewers are told"
    return sum(counted)


def events_of_a_slow_turn() -> int:
    """Let a lab have no time at all for its turn, and count what it dealt with."""
    events_each, limits.SLICE_STEP_EVENTS = limits.SLICE_STEP_EVENTS, 3
    try:
        return events_of_a_turn()
    finally:
        limits.SLICE_STEP_EVENTS = events_each


def events_between_looks() -> int:
    """Return how many events of a turn are dealt with before its clock is looked at."""
    ms, limits.SLICE_MS = limits.SLICE_MS, 0
    try:
        return events_of_a_turn()
    finally:
        limits.SLICE_MS = ms


def questions_of_a_turn() -> int:
    """Let a lab have no time at all for its questions; count those of one turn, and see to the rest."""
    host, hosted = a_hosted_lab()
    for number in range(5):
        mailbox.post(hosted.id, Message("query", str(number), body={"ask": "nothing"}))
    answered: list[str] = []

    def answer(message: Message) -> dict[str, Any]:
        answered.append(message.id)
        return {"t": "answer", "id": message.id}

    hosted.answer = answer  # type: ignore[method-assign]
    host._serve([hosted])
    count = len(answered)
    assert hosted.period(clock.monotonic()) == 0.0, "it goes on at once"
    for _ in range(4):
        host._serve([hosted])
    assert answered == ["0", "1", "2", "3", "4"], "each has its turn"
    assert not hosted.messages
    return count


def ms_of_a_step() -> int:
    """Let a host be busy for a minute, and return how far a lab at 1x then jumps."""
    _, hosted = a_hosted_lab()
    hosted.pace = pacer.Pace(mode="manual", speed=1.0)
    before = hosted.universe.now
    clock.sleep(60)
    hosted.advance()
    return hosted.universe.now - before


def speed_of_auto() -> float:
    """Let Auto hurry towards something far away, and return the most it comes to."""
    pace = pacer.Pace(current=1000.0)
    awaited = Countdown(due=10**9, since=0, reason=Reason("message-malformed"))
    return pacer.current_speed(pace, 0, awaited, now_s=1000.0)


def wait_for_beats_s() -> float:
    """Owe the pages far more beats than Auto waits for, and return how long it does wait."""
    pace = pacer.Pace(beats_end_at=1000.0)
    pacer.leave_time_for_beats(pace, [], now_s=0.0)
    return pace.beats_end_at


def trails() -> int:
    """Leave checkpoints of three labs behind, and count the labs that are remembered."""
    lookback._trails.clear()
    for lab in ("a", "b", "c"):
        lookback._cache_checkpoint(lab, 1, 0, b"")
    assert "c" in lookback._trails
    return len(lookback._trails)


def steps_of_a_trail() -> int:
    """Leave three checkpoints of one lab behind, and count those that are remembered."""
    lookback._trails.clear()
    for at in (1, 2, 3):
        lookback._cache_checkpoint("a", at, 0, b"")
    assert 3 in lookback._trails["a"]
    return len(lookback._trails["a"])


def checkpoints() -> int:
    """Checkpoint a lab five times, and count what the database keeps."""
    host, hosted = a_hosted_lab()
    for _ in range(5):
        hosted.universe.advance(hosted.universe.now + 10 * SECOND)
        persistence.write_checkpoint(host.storage, hosted)
    latest = Checkpoint.objects.filter(lab_id=hosted.id).first()
    assert latest is not None and latest.at == hosted.universe.now
    return Checkpoint.objects.filter(lab_id=hosted.id).count()


def replayed_ms_without_a_checkpoint() -> int:
    """Let the work of a lab grow, and return at which of it a checkpoint is due."""
    _, hosted = a_hosted_lab()
    for work_ms in range(1, 100):
        hosted.replay_s = work_ms / 1000
        if hosted.is_checkpoint_due():
            return work_ms - 1
    raise AssertionError("it never is due")


def replays_worth_a_large_checkpoint() -> int:
    """Let storing a lab take 110 ms, and return for how many times as much work that is not done."""
    _, hosted = a_hosted_lab()
    hosted.checkpoint_s = 0.11
    for times in range(1, 50):
        hosted.replay_s = (times + 0.01) * hosted.checkpoint_s
        if hosted.is_checkpoint_due():
            return times
    raise AssertionError("it never is due")


def seconds_for_a_checkpoint() -> int:
    """Store a lab, and return for how many whole seconds its host would have waited."""
    host, hosted = a_hosted_lab()
    waited: list[float] = []
    host.storage.do = lambda act, patience_s=0.0: waited.append(patience_s)  # type: ignore[method-assign,assignment,return-value]
    size = len(hosted.universe.freeze())
    persistence.write_checkpoint(host.storage, hosted)
    return round((waited[0] - limits.PATIENCE_S) * 1000 / size)


def stored_in_a_turn() -> int:
    """Let checkpoints of three labs be due, and count those that one turn stores."""
    host = Host("a")
    for _ in range(3):
        host._take(open_lab().lab_id)
    due = list(host.labs.values())
    for hosted in due:
        hosted.replay_s = 1.0
    for count in (1, 2, 3):
        host._store(due)
        stored = sum(hosted.checkpointed_at >= 0 for hosted in due)
        if count == 1:
            first = stored
    assert stored == 3, "the others have the turns behind it"
    return first


def paces_known_again() -> int:
    """Wish for three speeds, and count the wishes that are known when they are sent again."""
    _, hosted = a_hosted_lab()
    messages = [Message("pace", str(speed), body={"speed": speed}) for speed in (2, 4, 8)]
    for message in messages:
        hosted.change_pace(message)
    return sum(message.id in hosted.paces for message in messages)


def hosts_of_a_machine() -> int:
    """Ask for more and more hosts, and return the most that are started."""
    for number in range(1, 100):
        with mock.patch.dict(os.environ, {"HOST_WORKERS": str(number)}):
            try:
                assert up._host_workers() == number
            except CommandError:
                return number - 1
    raise AssertionError("there is no end")


def characters_of_text() -> int:
    """Return the longest picture that is sent as text."""
    for size in range(1, 200):
        _, raw = publisher.encode_message("lab", {"t": "snapshot", "state": "x" * size})
        if "bytes" in publisher._layer().deserialize(raw):
            return len(publisher._JSON.encode({"t": "snapshot", "state": "x" * (size - 1)}))
    raise AssertionError("nothing is ever compressed")


def bytes_of_an_answer() -> int:
    """Return the longest answer that is told and not refused, in bytes of Hangul."""
    for size in range(1, 400):
        content = {"t": "answer", "id": "q", "socket": "s", "body": "한" * size}
        _, raw = publisher.encode_message("lab", content)
        message = publisher._layer().deserialize(raw)
        if message["t"] == "refused":
            assert '"frame-too-large"' in message["text"]
            assert message["socket"] == "s"
            return len(publisher._JSON.encode({**content, "body": "한" * (size - 1)}))
    raise AssertionError("no answer is too large")


def forgotten_at_once() -> int:
    """Let three labs be old, and count those that go before the next are looked for."""
    for _ in range(3):
        lab = open_lab().lab_id
        Lab.objects.filter(id=lab).update(visited_on=date(2000, 1, 1))
    return retention.delete_stale_labs(date(2026, 1, 1))


def seconds_to_connect() -> float:
    """Return how long a client waits for Redis to take its call."""
    client = keys.connection.__wrapped__()
    return float(client.connection_pool.connection_kwargs["socket_connect_timeout"])


def seconds_to_answer() -> float:
    """Return how long a client waits for an answer of Redis."""
    client = keys.connection.__wrapped__()
    return float(client.connection_pool.connection_kwargs["socket_timeout"])


def ms_of_a_turn_with_room() -> float:
    """Let the only host be slower and slower, and return how slow it was when labs were refused."""
    for turn_ms in range(0, 5_000, 100):
        ownership.renew_leases([], "a", turn_ms)
        if not ownership.has_capacity():
            return turn_ms
    raise AssertionError("there is always room")


def seconds_between_starts() -> float:
    """Let a process end again and again, and return how rarely it is started at last."""
    watching = supervisor.Supervisor(ROOT)
    child = watching.add("short-lived", ["true"])
    for _ in range(20):
        assert child.process is not None
        child.process.wait()
        child.due = 0.0
        child.started = math.inf
        watching.watch()
    watching.stop()
    return child.backoff


def characters_of_a_socket() -> int:
    """Return how long a path may be at which the embedded server listens."""
    for size in range(1, 60):
        folder = Path("/" + "x" * size)
        try:
            Command()._start_valkey(Refuses(ROOT), folder)
        except CommandError:
            return len(str(folder / "valkey.sock")) - 1
        except Started:
            continue
    raise AssertionError("no path is too long")


class Started(Exception):
    """It would have been started."""


class Refuses(supervisor.Supervisor):
    """Starts nothing."""

    def add(self, *_: Any, **__: Any) -> Any:
        raise Started


def reports_in_ten_seconds() -> int:
    """Let a lab have news each second, and count those that its readers are told."""
    reporter = Reporter("lab")
    reporter.audience = "a class"
    return sum(
        reporter.is_due(second) and reporter.has_news(second, failing=second, near={})
        for second in range(100, 110)
    )


def reported_letters() -> int:
    """Report a command, and count the letters of it that are told."""
    reporter = Reporter("lab")
    reporter.acted({"do": "kubectl", "argv": ["get", "pods"]}, is_refused=False)
    reporter.has_news(0, failing=0, near={})
    return len(reporter.row["last"]["line"])


def reported_error_length() -> int:
    """Report a failed command, and return the length of the reported error."""
    reporter = Reporter("lab")
    reporter.answered({"ask": "line", "line": "nope"}, {"status": 127, "stderr": "not found"})
    reporter.has_news(0, failing=0, near={})
    return len(reporter.row["error"])


BOUNDS: dict[str, tuple[float, Callable[[], float], float]] = {
    "INBOX_MAX": (3, letters_that_wait, 3),
    "REPORT_EVERY_S": (5, reports_in_ten_seconds, 2),
    "REPORTED_LINE_MAX": (6, reported_letters, 6),
    "REPORTED_ERROR_MAX": (6, reported_error_length, 6),
    "INBOX_BYTES_MAX": (5_500, bytes_that_wait, 5),
    "MESSAGES_PER_TURN_MAX": (2, messages_of_a_turn, 2),
    "TAKE_S": (0.0, labs_of_a_look, 1),
    "LEASE_MS": (9 * HOUR, lease_of_a_lab_that_runs, 9 * HOUR),
    "SLOW_LEASE_MS": (9 * HOUR, lease_while_it_is_restored, 9 * HOUR),
    "SLOW_MACHINES": (7, labs_that_may_take_long, 1),
    "COPY_FILES_MAX": (2, files_of_new_labs, 2),
    "INCOMING_BYTES_MAX": (100, bytes_of_a_message, 100),
    "CONNECTIONS_WAITING_MAX": (5, connections_that_wait, 5),
    "CONNECT_S": (1, seconds_to_connect, 1),
    "REDIS_ANSWER_S": (2, seconds_to_answer, 2),
    "TURN_MS_MAX": (300, ms_of_a_turn_with_room, 300),
    "CRASHES_MAX": (1, deaths_until_quarantine, 1),
    "SERVING_S": (3_000, seconds_of_blame, 3_000),
    "RESTARTS_PER_HOUR": (2, times_to_go_on, 2),
    "CRASHES_WITHIN_S": (30, deaths_remembered, 1),
    "IDLE_S": (5.0, idle_s, 5.0),
    "SLICE_EVENTS_MAX": (7, events_of_a_turn, 7),
    "SLICE_MS": (0, events_of_a_slow_turn, 3),
    "SLICE_STEP_EVENTS": (4, events_between_looks, 4),
    "QUERY_MS_PER_TURN": (0, questions_of_a_turn, 1),
    "LONGEST_STEP_S": (0.5, ms_of_a_step, 500),
    "SPEED_AUTO_MAX": (5.0, speed_of_auto, 5.0),
    "BEATS_S_MAX": (2.0, wait_for_beats_s, 2.0),
    "TRAILS_KEPT": (2, trails, 2),
    "TRAIL_STEPS_KEPT": (2, steps_of_a_trail, 2),
    "PACES_KNOWN": (2, paces_known_again, 2),
    "HOSTS_MAX": (3, hosts_of_a_machine, 3),
    "REPLAY_S": (0.003, replayed_ms_without_a_checkpoint, 3),
    "QUICK_CHECKPOINT_S": (0.2, replays_worth_a_large_checkpoint, 1),
    "REPLAYS_PER_CHECKPOINT": (3, replays_worth_a_large_checkpoint, 3),
    "STORED_BYTES_PER_S": (1_000, seconds_for_a_checkpoint, 1),
    "STORE_S": (0.0, stored_in_a_turn, 1),
    "CHECKPOINTS_KEPT": (3, checkpoints, 3),
    "PICTURE_TEXT_BYTES_MAX": (100, characters_of_text, 100),
    "FRAME_BYTES_MAX": (400, bytes_of_an_answer, 400),
    "FORGOTTEN_AT_ONCE_MAX": (2, forgotten_at_once, 2),
    "BACKOFF_MAX_S": (2.0, seconds_between_starts, 2.0),
    "SOCKET_PATH_MAX": (40, characters_of_a_socket, 40),
}
"""A bound, a low value for it, how to exceed it, and what comes of that."""


@pytest.mark.parametrize("name", BOUNDS)
def test_an_exceeded_limit_is_enforced(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    low, exceed, comes_to = BOUNDS[name]
    monkeypatch.setattr(limits, name, low)

    assert exceed() == comes_to


def test_every_runtime_limit_is_exceeded_by_a_test() -> None:
    here = ROOT / "tests" / "clusterlab"
    tests = "".join(path.read_text() for path in here.rglob("test_*.py"))

    names = [name for name in vars(limits) if name.isupper()]
    used = set(re.findall(r'(?:limits\.|")([A-Z_]+)\b', tests))
    assert [name for name in names if name not in used] == []


@pytest.mark.parametrize("message", [{"pace": {"speed": 2}}, {"do": "power-off", "node": "n"}])
def test_a_viewer_cannot_set_the_pace_or_send_commands(message: dict[str, Any]) -> None:
    with pytest.raises(Refused) as refused:
        protocol.build_host_message({**message, "id": "a"}, "viewer", "somebody", "socket")

    assert refused.value.reason.key == "only-looking"
    assert protocol.build_host_message({**message, "id": "a"}, "operator", "somebody", "socket")


def test_a_checkpoint_that_is_ahead_of_the_journal_is_ignored() -> None:
    host, hosted = a_hosted_lab()
    persistence.write_checkpoint(host.storage, hosted)
    row = Lab.objects.get(id=hosted.id)
    archive.save_checkpoint(row.id, row.epoch, row.head + 1, hosted.universe.now + MINUTE, b"never")

    restored = archive.restore(row).universe

    assert restored.digest() == hosted.universe.digest()


def test_a_delta_that_no_socket_takes_becomes_a_gap(monkeypatch: pytest.MonkeyPatch) -> None:
    delta = {
        "t": "delta",
        "epoch": 3,
        "base": 6,
        "seq": 7,
        "at": 0,
        "d": [],
        "messages": ["x" * 500],
    }
    monkeypatch.setattr(limits, "FRAME_BYTES_MAX", 400)

    _, raw = publisher.encode_message("lab", delta)

    message = publisher._layer().deserialize(raw)
    actual = [message[name] for name in ("t", "epoch", "base", "seq")]
    assert actual == ["gap", 3, 6, 7]


@pytest.mark.slow
def test_how_a_turn_is_cut_by_the_clock_changes_nothing_in_a_lab(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    _, whole = a_hosted_lab()
    _, cut = a_hosted_lab()
    scale(whole)
    scale(cut)
    until = whole.universe.now + 30 * MINUTE
    whole.universe.advance(until)

    monkeypatch.setattr(limits, "SLICE_MS", 0)
    monkeypatch.setattr(limits, "SLICE_STEP_EVENTS", 7)
    slices = 1
    while not cut._slice(until, "").done:
        slices += 1

    assert slices > 10
    assert cut.universe.now == whole.universe.now == until
    assert cut.universe.digest() == whole.universe.digest()


@pytest.mark.parametrize(
    ("message", "is_taken"),
    [
        ({"ask": "line", "line": "x" * 20_000}, False),
        ({"pace": {"speed": "x" * 20_000}}, False),
        ({"do": "power-off", "node": "x" * 20_000}, False),
        ({"do": ["apply"], "node": "x" * 20_000}, False),
        ({"ask": "line", "line": "x" * 10_000}, True),
        ({"do": "kubectl", "argv": ["apply"], "files": {"a": "x" * 500_000}}, True),
        ({"do": "kubectl", "argv": ["apply"], "files": {"a": "x" * 700_000}}, False),
    ],
)
def test_only_a_command_with_manifests_may_be_large(
    message: dict[str, Any], is_taken: bool
) -> None:
    text = msgspec.json.encode(message).decode()

    if is_taken:
        assert protocol.parse_frame(text, None) == message
        protocol.check_question_size(message, text, None)
        return
    with pytest.raises(Refused) as refused:
        protocol.check_question_size(protocol.parse_frame(text, None), text, None)
    assert refused.value.reason.key == "message-too-large"
    assert refused.value.reason.params["limit_bytes"] in (
        web_limits.QUESTION_BYTES_MAX,
        web_limits.MESSAGE_BYTES_MAX,
    )


def test_a_checkpoint_waits_until_replaying_costs_more_than_it_does(
    monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    host, hosted = a_hosted_lab()
    freeze, advance = hosted.universe.freeze, hosted.universe.advance
    step_s = 1.1 * limits.REPLAY_S
    monkeypatch.setattr(hosted.universe, "freeze", lambda: clock.work(2.5 * step_s) or freeze())
    monkeypatch.setattr(hosted.universe, "advance", lambda *a: clock.work(step_s) or advance(*a))
    persistence.write_checkpoint(host.storage, hosted)

    stored = []
    for _ in range(3):
        host._serve([hosted])
        stored.append(Checkpoint.objects.filter(lab_id=hosted.id).count())

    assert stored == [1, 1, 2]


def test_no_lab_is_admitted_while_turns_are_slow_but_one_slow_turn_is_not_enough(
    monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    host, _ = a_hosted_lab()
    monkeypatch.setattr(host, "_sleep", lambda: None)

    def has_room_after(turns: int, turn_s: float) -> bool:
        monkeypatch.setattr(host, "_end_work", lambda: clock.work(turn_s))
        monkeypatch.setattr(host, "_serve", lambda _: None)
        for _ in range(turns):
            host._turn()
        host._renew()
        return ownership.has_capacity()

    slow_s = 2 * limits.TURN_MS_MAX / 1000
    assert has_room_after(1, slow_s)
    assert not has_room_after(5, slow_s)
    assert has_room_after(5, 0)
