"""Host loop: serves many labs in one thread, each when it's due.

A turn serves every due lab with one database transaction and one pipelined Redis round trip. It reads messages,
journals and acknowledges commands, advances time, and publishes frames. Between turns, the host sleeps until
it's woken. A command is journaled before it's acknowledged, and then applied before anything else can fail.

Redis and the database may become unavailable at any time. Labs keep running without the database, but their
commands wait and the senders are notified (storage/database.py). No failure in one lab keeps another from being
served.

Each lab's share of a turn runs as a fiber (fibers.py). A fiber that takes too long is suspended and resumed
in later turns.
"""

import contextlib
import gc
import logging
import os
import socket
import time
from functools import partial
from typing import Any

import msgspec
import redis
from django.db import DatabaseError

from clusterlab import clock
from clusterlab.runtime import fibers, keys, limits
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.lab_manager import LabManager
from clusterlab.runtime.host.lab_runner import OUTAGE_ERRORS, STORE_RETRY_S, LabFiber, log_lab_error
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox, publisher, status_reports
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from simulation.kernel.reasons import Reason
from simulation.lab.genesis import Genesis
from simulation.scenarios import catalogue

log = logging.getLogger(__name__)

SCAN_PERIOD_S = 0.5
"""How often a host renews its leases and scans for labs that have no host."""
REDIS_RETRY_S = 0.2
TURNS_AVERAGED = 5
"""Turn durations are averaged, so that one long turn, such as creating a large lab, doesn't make a host look full."""
Outgoing = tuple[str, dict[str, Any]]
"""A lab, and a message to its viewers."""


def new_host_name() -> str:
    """Return a unique host name."""
    return f"{socket.gethostname()}-{os.getpid()}-{time.monotonic_ns() % 1_000_000}"


class Host(LabManager):
    """The loop that serves the labs of a host."""

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.next_scan = self.next_busy_notice_at = 0.0
        self.out: list[publisher.EncodedMessage] = []
        self.reached: dict[str, int] = {}
        self.troubles: list[tuple[str, int, str]] = []
        """What finished fibers left for `_finish`: messages, the time that they show, and labs to stop."""

    def run(self) -> None:
        """Serve labs until `stopping` is set, and keep retrying through Redis and database outages."""
        gc.collect()
        gc.disable()
        self.storage.start()
        self.pulse.start()
        try:
            while not self.stopping:
                try:
                    self._turn()
                except (redis.RedisError, OSError) as problem:
                    log.warning("Redis is unavailable, retrying: %s", problem)
                    clock.sleep(REDIS_RETRY_S)
                except Exception:
                    # Exiting here would count as a crash for every hosted lab.
                    log.exception("Unexpected error in the host loop")
                    clock.sleep(REDIS_RETRY_S)
        finally:
            self._drain()
            self.storage.stop()
            self.pulse.stop()
            self.announcer.close()
            gc.enable()

    def _turn(self) -> None:
        started = clock.monotonic()
        self.watchdog.allow(limits.LONG_TURN_CPU_S)
        self.slices_left_s = limits.FIBER_SLICES_PER_TURN_S
        if started >= self.next_scan:
            # Schedule the next scan first, so that labs are still served if this one fails.
            self.next_scan = started + SCAN_PERIOD_S
            if not self._scan():
                self.next_scan = started
        now = clock.monotonic()
        due = [lab for lab in self.labs.values() if lab.due <= now]
        if due:
            self._serve(due)
        if self.suspended:
            self._resume()
        elif not due and not self.labs and not self.is_tidy:
            self._tidy_up()
        self._end_work()
        self.turn_s += (clock.monotonic() - started - self.turn_s) / TURNS_AVERAGED
        self._sleep()

    def _tidy_up(self) -> None:
        """While the host is idle, cache the default lab's initial state and free memory.

        A collection frees any reference cycles and clears Python's tuple free lists. After a class has left, one
        leftover tuple can pin a whole megabyte.
        """
        self.is_tidy = True
        content = catalogue.free_lab_content(catalogue.DEFAULT)
        new_lab(Genesis(lifecycle.DEFAULT_SEED, catalogue.DEFAULT, content, 0))
        gc.collect()

    def _sleep(self) -> None:
        wake = min([self.next_scan, *(lab.due for lab in self.labs.values())])
        left = wake - clock.monotonic()
        if self.suspended or left <= 0.001:
            # No time to sleep, but a click in another lab shouldn't wait for that lab's next frame.
            if keys.connection().delete(keys.wake_ups(self.name)):
                self._wake_labs()
            return
        wake_ups = [keys.wake_ups(self.name), keys.ANY_HOST]
        woken = keys.connection().blpop(wake_ups, timeout=max(left, 0.005))
        if woken is None:
            return
        if woken[0].decode() == keys.ANY_HOST:
            self.next_scan = clock.monotonic()
        self._wake_labs()

    def _wake_labs(self) -> None:
        now = clock.monotonic()
        for lab in mailbox.with_messages(sorted(self.labs)):
            self.labs[lab].due = now

    # --- a turn

    def _serve(self, due: list[HostedLab]) -> None:
        """Serve the labs that are due.

        1. Replay any lab that has missed a journal entry.
        2. Read the inboxes.
        3. Journal the commands, or hold them if the database is unavailable.
        4. Apply each lab's commands and advance its time. Nothing outside the lab may make this step fail.
        5. Publish the frames.
        6. Save the state that isn't urgent.
        """
        for hosted in due:
            if hosted.is_stale:
                replay = partial(self._replay, hosted)
                self._run(LabFiber(self, hosted.id, hosted.epoch, replay, is_restore=True))
        due = [hosted for hosted in due if hosted.id in self.labs and not hosted.is_stale]
        self._end_work()
        self._collect(due)
        rows = [row for hosted in due for row in hosted.commands()]
        numbers = self._journal(rows) if rows else {}
        for hosted in due:
            play = partial(self._play, hosted, rows, numbers)
            self._run(LabFiber(self, hosted.id, hosted.epoch, play, is_restore=False))
        self._finish([hosted.id for hosted in due])

    def _resume(self) -> None:
        """Resume suspended fibers round-robin while the turn has time left, and always at least one."""
        waiting = fibers.deferred_fibers(self.suspended.values())
        resumed, deadline = [], clock.monotonic() + self.slices_left_s
        for fiber in [fiber for fiber in self.suspended.values() if fiber not in waiting]:
            resumed.append(fiber.lab)
            try:
                self._run(fiber)
            except OUTAGE_ERRORS as problem:
                log.warning("Could not take over lab %s: %s", fiber.lab, problem)
            if clock.monotonic() >= deadline:
                break
        now_s = clock.monotonic()
        if now_s >= self.next_busy_notice_at:
            self.next_busy_notice_at = now_s + limits.BUSY_EVERY_S
            self.out += (publisher.encode_message(lab, {"t": "busy"}) for lab in self.suspended)
        self._finish(resumed)

    def _play(
        self, hosted: HostedLab, rows: list[archive.PendingEntry], numbers: dict[str, int] | None
    ) -> None:
        """Run a lab's share of a turn, and leave the results for `_finish`."""
        try:
            outgoing = self._serve_one(hosted, rows, numbers)
            replies = hosted.api.take_replies()
            mask = hosted.secrets.current_mask()
            self.out += [*replies, *(publisher.encode_message(*each, mask) for each in outgoing)]
            if outgoing or replies:
                self.reached[hosted.id] = hosted.universe.now
        except Exception as problem:
            # Drop the lab immediately, because it may have applied only some of its commands.
            self.labs.pop(hosted.id, None)
            self.troubles.append((hosted.id, hosted.epoch, log_lab_error(hosted.id, problem)))

    def _finish(self, labs: list[str]) -> None:
        """Publish what fibers produced, then report on and store the labs that aren't suspended."""
        self._end_work()
        out, reached, troubles = self.out, self.reached, self.troubles
        self.out, self.reached, self.troubles = [], {}, []
        try:
            publisher.publish(out, reached)
        finally:
            for trouble in troubles:
                self._stop(*trouble)
        served = [self.labs[lab] for lab in labs if lab in self.labs]
        now_s = clock.monotonic()
        status_reports.save_reports([each.reporter for each in served if each.should_report(now_s)])
        for hosted in served:
            hosted.typed.publish_echoes()
            hosted.secrets.save(hosted.id)
        self._store(served)

    def _journal(self, rows: list[archive.PendingEntry]) -> dict[str, int] | None:
        """Journal commands and return their sequence numbers, or None if the database is unavailable."""
        try:
            return self.storage.do(partial(archive.append_entries, rows))
        except DatabaseError:
            return None

    def _collect(self, due: list[HostedLab]) -> None:
        """Read the labs' inboxes. A lab keeps its messages until their commands are journaled."""
        pipe = keys.connection().pipeline(transaction=False)
        for hosted in due:
            room = max(0, limits.MESSAGES_PER_TURN_MAX - len(hosted.messages) - len(hosted.held))
            pipe.lpop(keys.inbox(hosted.id), room)
        for hosted, raw in zip(due, pipe.execute(), strict=True):
            for each in raw or ():
                try:
                    hosted.messages.append(mailbox.decode(each))
                except msgspec.MsgspecError as problem:
                    log.warning("Ignoring a malformed message for lab %s: %s", hosted.id, problem)

    def _replay(self, hosted: HostedLab) -> None:
        """Restore a lab from its journal, under the same lease and epoch. It stays stale if that fails."""
        hosted.due = clock.monotonic() + STORE_RETRY_S
        mine = LabRow.objects.filter(id=hosted.id, epoch=hosted.epoch)
        try:
            row = self.storage.do(mine.first)
            if row is None:
                self.labs.pop(hosted.id, None)
                return
            stored = self.storage.do(partial(archive.load_restore_source, row))
            restored = archive.restore(row, hosted.universe.now, stored)
        except OUTAGE_ERRORS as problem:
            log.warning("Could not replay lab %s, will retry: %s", hosted.id, problem)
            return
        except Exception as problem:
            self._stop_on_error(hosted.id, hosted.epoch, problem)
            return
        hosted.replace_universe(restored, row.head)
        hosted.due = clock.monotonic()

    def _serve_one(
        self, hosted: HostedLab, rows: list[archive.PendingEntry], numbers: dict[str, int] | None
    ) -> list[Outgoing]:
        lab = hosted.id
        messages, hosted.messages = hosted.messages, []
        out: list[Outgoing] = [(lab, refused) for refused in hosted.refusals]
        own_rows = [row for row in rows if row.lab == lab]
        if numbers is None:
            held = hosted.hold(messages, {row.id for row in own_rows}, self.storage.is_down)
            out += [(lab, each) for each in held]
            numbers, own_rows = {}, []
        for row in own_rows:
            number = numbers.get(f"{lab} {row.id}")
            if number is None:
                # This host is fenced. The page will resend the command to the lab's new host.
                self.labs.pop(lab, None)
                return out
            reply = self._apply_entry(hosted, row, number)
            if hosted.is_stale:
                # The journal is ahead of this lab. Keep the messages, which the replayed lab will see as
                # duplicates.
                hosted.messages = messages
                return out
            senders = {
                each.socket for each in messages if each.kind == "command" and each.id == row.id
            }
            for sender in sorted(senders):
                if number > 0:
                    out.append((lab, {"t": "journaled", "id": row.id, "socket": sender}))
                out.append((lab, {**reply, "socket": sender}))
        out += [(lab, reply) for reply in hosted.handle_messages(messages)]
        hosted.advance()
        hosted.serve_clients()
        hosted.type_lines()
        if hosted.watching.has_news and clock.monotonic() >= hosted.store_at:
            self._run_isolated(hosted, partial(persistence.save_watch, self.storage))
            if lab not in self.labs:
                return out
        out += [(lab, frame) for frame in hosted.frames()]
        if hosted.snapshot_requested:
            hosted.snapshot_requested = False
            out.append((lab, hosted.snapshot()))
        now_s = clock.monotonic()
        hosted.due = now_s + hosted.period(now_s, is_quiet=not (messages or out))
        return out

    def _apply_entry(
        self, hosted: HostedLab, row: archive.PendingEntry, number: int
    ) -> dict[str, Any]:
        """Apply a journal entry, and return the reply. A negative number marks a duplicate, and 0 a rejected entry."""
        if number == 0:
            reason = Reason("message-malformed")
            return {"t": "refused", "id": row.id, "reason": {"key": reason.key, "params": {}}}
        if number < 0 and -number <= hosted.seq:
            return hosted.reply_to_duplicate(row.id)
        if number != hosted.seq + 1:
            hosted.is_stale = True
            return {}
        hosted.seq = number
        return hosted.apply(row)

    # --- saving

    def _store(self, due: list[HostedLab]) -> None:
        """Save the labs' pace, time and checkpoints, starting with the lab that has waited longest.

        Saves that fail or don't fit into this turn are retried later.
        """
        if not self.storage.is_ready:
            return
        started = now_s = clock.monotonic()
        if any(hosted.save_time_at <= now_s for hosted in due):
            self._save_times()
        for hosted in sorted(due, key=lambda hosted: hosted.save_time_at):
            if hosted.id in self.labs and not hosted.is_stale and hosted.should_save(now_s):
                self._run_isolated(hosted, partial(persistence.save_if_due, self.storage))
                now_s = clock.monotonic()
                if now_s - started > limits.STORE_S:
                    return

    def _save_times(self) -> None:
        current = (hosted for hosted in self.labs.values() if not hosted.is_stale)
        # Storage logs an outage, and the times stay due.
        with contextlib.suppress(DatabaseError):
            for lab in persistence.save_times(self.storage, current):
                del self.labs[lab]
