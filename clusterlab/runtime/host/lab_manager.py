"""Lab manager: acquires a host's labs, renews their leases, releases them, and hands them over at shutdown.

A host only renews a lease while it knows that it holds it. An error in one lab only stops that lab, and a Redis
or database outage stops none.
"""

import contextlib
import logging
from collections.abc import Callable
from functools import partial

import redis
from django.db import DatabaseError

from clusterlab import clock
from clusterlab.runtime import keys, limits, pacer
from clusterlab.runtime.failover import availability, crashes, ownership
from clusterlab.runtime.failover.watchdog import Watchdog
from clusterlab.runtime.fibers import Fiber
from clusterlab.runtime.host import persistence, recycler
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.memory_gate import MemoryGate, load_demand
from clusterlab.runtime.host.pulse import Pulse
from clusterlab.runtime.masking.lab_secrets import load_mask, load_stored_mask
from clusterlab.runtime.messaging import mailbox, publisher
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.database import DatabaseUnavailable, Storage

log = logging.getLogger(__name__)

OUTAGE_NOTICE_PERIOD_S = 2.0
"""How often viewers are told about a database outage. A page resends after three seconds of silence."""
STORE_RETRY_S = 1.0
"""Delay before retrying a failed save."""
OUTAGE_ERRORS = (redis.RedisError, DatabaseError, OSError)
"""Infrastructure errors, which never stop a lab."""


class LabFiber(Fiber):
    """A fiber on one lab. While it's suspended, the lab is here instead of in `LabManager.labs`."""

    def __init__(
        self,
        manager: "LabManager",
        lab: str,
        epoch: int,
        work: Callable[[], None],
        is_restore: bool,
    ) -> None:
        super().__init__(work)
        self.manager, self.lab, self.epoch, self.is_restore = manager, lab, epoch, is_restore
        self.hosted: HostedLab | None = None
        """None until the lab has been restored for the first time."""
        self.suspect: crashes.Suspect | None = None
        self._step_cpu_s = 0.0

    def work_on(self, suspect: crashes.Suspect | None) -> None:
        """Announce the message that the following work belongs to."""
        self._step_cpu_s = self.cpu_s
        if suspect != self.suspect:
            self.suspect = suspect
            self.manager._begin_work(self.lab, self.is_restore, suspect)

    def is_endless(self) -> bool:
        """Return whether the current step has outlasted anything that the work budget allows."""
        is_message = self.suspect is not None and self.suspect.kind != crashes.SESSION
        limit_s = limits.MESSAGE_CPU_S if is_message else limits.ADVANCE_CPU_S
        return self.cpu_s - self._step_cpu_s > limit_s

    def is_slow(self) -> bool:
        """Return whether the lab needs the longer lease."""
        hosted = self.hosted
        return self.is_restore or (hosted is not None and hosted.is_slow())


class LabManager:
    """Tracks the labs that this host owns, by ID."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.labs: dict[str, HostedLab] = {}
        self.suspended: dict[str, LabFiber] = {}
        """Fibers in the order in which they resume. Their labs keep their leases and are otherwise left alone."""
        self.slices_left_s = limits.FIBER_SLICES_PER_TURN_S
        self.stopping = False
        self.announcer = ownership.Announcer(name)
        self.renewed_at = clock.monotonic()
        self.is_late = False
        """Whether the leases expired during this turn. Other hosts may own the labs, so none is blamed for a crash."""
        self.working_on = ""
        self.is_restoring = False
        """Whether the `working_on` lab is being restored."""
        self.pulse = Pulse(self._beat)
        self.watchdog = Watchdog()
        self.storage = Storage()
        self.gate = MemoryGate(name)
        self.is_tidy = False
        self.started_at = clock.monotonic()
        self.is_recycling = False
        """The host is being recycled, so it accepts no new labs and hands over the ones that it has."""
        self.next_outage_notice_at = 0.0
        self.turn_s = 0.0
        """Moving average of the turn duration."""

    def _scan(self) -> bool:
        """Renew leases and take over labs that have no host. Return False if another scan should follow immediately."""
        self._renew()
        if not self.storage.is_down:
            availability.report_working(self.name)
        self._check_leases()
        self.is_late = False
        self._update_watchdog()
        if self.is_recycling or recycler.should_recycle(self.started_at):
            self.is_recycling = recycler.acquire_recycle_lock(self.name)
            if self.is_recycling:
                return self._hand_over()
        started = clock.monotonic()
        orphans = ownership.find_orphans()
        self._check_sizes(orphans)
        has_taken = False
        for number, lab in enumerate(orphans):
            if not self.storage.is_ready:
                self._notify_outage(orphans[number:])
                return True
            if has_taken and self._has_backlog():
                return True
            if has_taken and clock.monotonic() - started > limits.TAKE_S:
                return False
            try:
                # Labs that keep waiting for memory must not use up the time of those behind them.
                was_waiting = lab in self.gate.waiting
                is_admitted = self._admit(lab)
                has_taken = has_taken or is_admitted or not was_waiting
                if is_admitted:
                    self._take(lab)
                    self._checkpoint_if_due(lab)
            except OUTAGE_ERRORS as problem:
                # The error may only affect this lab, so continue with the next.
                log.warning("Could not take over lab %s: %s", lab, problem)
        return True

    def _admit(self, lab: str) -> bool:
        demand = self.gate.waiting.get(lab) or load_demand(self.storage, lab)
        return self.gate.admit(lab, demand)

    def _check_sizes(self, orphans: list[str]) -> None:
        """Save and release the labs that have outgrown their memory. They wait like any other lab."""
        for hosted in list(self.labs.values()):
            size = hosted.universe.state_bytes
            if size and not self.gate.resize(hosted.id, size):
                self._run_isolated(hosted, self._release)
        self.gate.keep(self.labs.keys() | self.suspended.keys(), orphans)

    def _has_backlog(self) -> bool:
        """Return whether so much ordinary work is waiting that more labs would only pile up in memory.

        Long fibers don't count, or a few costly lines would keep everyone else's labs from opening.
        """
        short = sum(fiber.cpu_s < limits.LONG_FIBER_S for fiber in self.suspended.values())
        return short >= limits.BACKLOG_FIBERS

    def _update_watchdog(self) -> None:
        labs = [*self.labs.values(), *(fiber.hosted for fiber in self.suspended.values())]
        for_labs = sum(each.machines for each in labs if each) * limits.HOST_EXIT_BYTES_PER_MACHINE
        # Python rarely returns memory to the system, so the limit doesn't drop when labs leave.
        allowed = max(self.watchdog.memory_bytes, limits.HOST_EXIT_BYTES + for_labs)
        self.watchdog.memory_bytes = allowed
        self.watchdog.keep_running()

    def _notify_outage(self, labs: list[str]) -> None:
        """Tell these labs' viewers that the labs can't start until the database is back."""
        now_s = clock.monotonic()
        if self.storage.is_down and now_s >= self.next_outage_notice_at:
            self.next_outage_notice_at = now_s + OUTAGE_NOTICE_PERIOD_S
            publisher.publish([publisher.encode_trouble(lab, "database-away") for lab in labs])

    def _renew(self) -> None:
        now_s = clock.monotonic()
        normal, slow = self._leased()
        ownership.renew_leases(normal, self.name, int(self.turn_s * 1000), slow)
        self.renewed_at = now_s

    def _beat(self) -> None:
        """Renew the leases of the hosted labs, and of the lab that is being taken over.

        After a late pulse, only the long leases are renewed. The short ones may have expired, so the next scan has
        to check who owns those labs first.
        """
        now_s, is_late = clock.monotonic(), self._is_pulse_late()
        normal, slow = self._leased()
        ownership.renew_leases([] if is_late else normal, self.name, int(self.turn_s * 1000), slow)
        if not is_late:
            self.renewed_at = now_s

    def _is_pulse_late(self) -> bool:
        return (clock.monotonic() - self.renewed_at) * 1000 > limits.LEASE_MS

    def _leased(self) -> tuple[list[str], list[str]]:
        """Return this host's labs in two lists: those with the normal lease, and those with the long one."""
        slow = {name for name, hosted in list(self.labs.items()) if hosted.is_slow()}
        fibers = list(self.suspended.values())
        slow |= {fiber.lab for fiber in fibers if fiber.is_slow()}
        if self.is_restoring:
            slow.add(self.working_on)
        normal = {*list(self.labs), *(fiber.lab for fiber in fibers), self.working_on} - slow - {""}
        return sorted(normal), sorted(slow - {""})

    def _end_work(self) -> None:
        self.announcer.announce("")
        self.working_on, self.is_restoring = "", False
        self.watchdog.allow(limits.LONG_TURN_CPU_S)

    def _begin_work(
        self, lab: str, is_replaying: bool = False, suspect: crashes.Suspect | None = None
    ) -> None:
        """Announce which lab the host is working on, and set the watchdog's CPU limit for that work.

        A host that stalled past its leases announces no lab until the next scan, because its current lab didn't
        cause the stall.
        """
        self.is_late = self.is_late or self._is_pulse_late()
        self.announcer.announce("" if self.is_late else crashes.format_announcement(lab, suspect))
        self.working_on, self.is_restoring = lab, is_replaying
        takes_long = is_replaying or (lab in self.labs and self.labs[lab].is_slow())
        self.watchdog.allow(limits.LONG_TURN_CPU_S if takes_long else limits.TURN_CPU_S)

    def _run(self, fiber: LabFiber) -> None:
        """Give a fiber one slice. If it doesn't finish, put its lab out of reach until the next one."""
        self.suspended.pop(fiber.lab, None)
        if fiber.hosted is not None:
            self.labs[fiber.lab], fiber.hosted = fiber.hosted, None
        self._begin_work(fiber.lab, fiber.is_restore, fiber.suspect)
        started = clock.monotonic()
        if not fiber.resume(started + min(limits.FIBER_SLICE_S, self.slices_left_s)):
            self.suspended[fiber.lab] = fiber
            fiber.hosted = self.labs.pop(fiber.lab, None)
            self.slices_left_s -= clock.monotonic() - started
            if fiber.is_endless():
                self._give_up(fiber)

    def _give_up(self, fiber: LabFiber) -> None:
        """Cancel a fiber that keeps pausing but never ends. The host itself is fine."""
        lab, suspect = fiber.lab, fiber.suspect
        log.error("Canceling work on lab %s after %.0f s of CPU", lab, fiber.cpu_s)
        self._drop(lab)
        if suspect is None:
            self._stop(lab, fiber.epoch, "Advancing the lab's time took too long")
            return
        try:
            self.storage.do(partial(ownership.give_up, lab, self.name, fiber.epoch, suspect))
        except OUTAGE_ERRORS as problem:
            _log_outage(lab, problem)

    def _drop(self, lab: str) -> None:
        """Forget a lab without storing it. Its journal has every command that was acknowledged."""
        if lab in self.suspended:
            self.suspended.pop(lab).cancel()
        self.labs.pop(lab, None)

    def _check_leases(self) -> None:
        """Drop the labs that another host has taken over, reacquire lost leases, and retire idle labs."""
        epochs = {lab: each.epoch for lab, each in (self.labs | self.suspended).items()}
        names = sorted(epochs)
        key_names = [key(lab) for lab in names for key in (keys.lease, keys.watched, keys.audience)]
        values = keys.connection().mget(key_names) if key_names else []
        holders = dict(zip(names, values[::3], strict=True))
        lost = {lab: epochs[lab] for lab in names if holders[lab] is None}
        mine = self._reacquire(lost) if lost else set()
        mine |= {lab for lab in names if holders[lab] == self.name.encode()}
        now_s = clock.monotonic()
        for lab, is_watched, audience in zip(names, values[1::3], values[2::3], strict=True):
            if lab not in mine:
                self._drop(lab)
            elif hosted := self.labs.get(lab):
                hosted.reporter.audience = audience.decode() if audience else ""
                if is_watched:
                    hosted.see_viewers(now_s)
                elif hosted.is_idle(now_s):
                    self._run_isolated(hosted, self._retire)

    def _reacquire(self, lost: dict[str, int]) -> set[str]:
        """Reacquire leases that Redis lost, and return the labs to keep. During a database outage, keep them all."""
        try:
            return self.storage.do(partial(ownership.reacquire_leases, lost, self.name))
        except DatabaseError:
            return set(lost)

    def _take(self, lab: str) -> None:
        try:
            row = self.storage.do(partial(ownership.claim, lab, self.name))
        except DatabaseUnavailable:
            self._abandon(lab)
            raise
        if row is None:
            self.gate.forget(lab)
            return
        self._drop(lab)
        self._run(LabFiber(self, lab, row.epoch, partial(self._restore, row), is_restore=True))

    def _abandon(self, lab: str) -> None:
        """Free a lab that the database was too slow for. A late claim would keep its lease with nobody running it."""

        def release() -> None:
            with contextlib.suppress(*OUTAGE_ERRORS):
                ownership.release_lease(lab, self.name)
                mailbox.wake("")

        # Otherwise, the next host would think that this one crashed in the lab.
        self._end_work()
        self.storage.afterward(release)

    def _shorten_lease(self, hosted: HostedLab) -> None:
        """End a restored lab's long lease, which would delay a takeover. A late pulse couldn't renew a short one."""
        if not (self._is_pulse_late() or hosted.is_slow()):
            ownership.renew_leases([hosted.id], self.name, int(self.turn_s * 1000))

    def _restore(self, row: LabRow) -> None:
        lab = row.id
        try:
            restored = archive.restore(
                row, 0, self.storage.do(partial(archive.load_restore_source, row))
            )
            # A submitted exam has no link until it's reopened, and only its link marks an older exam's lab.
            is_exam = restored.universe.sessions.state.is_exam is True or self.storage.do(
                row.links.filter(role=Link.EXAMINEE).exists
            )
            mask = load_mask(lab) or self.storage.do(partial(load_stored_mask, row))
            hosted = HostedLab(row, restored, pacer.load_pace(row.pace), is_exam, mask)
            snapshot = publisher.encode_message(
                lab, hosted.snapshot(), hosted.secrets.current_mask()
            )
        except OUTAGE_ERRORS:
            try:
                self.storage.do(partial(ownership.release_lab, lab, self.name, row.epoch))
            except OUTAGE_ERRORS:
                self._abandon(lab)
            raise
        except Exception as problem:
            self._stop_on_error(lab, row.epoch, problem)
            return
        self.labs[lab], self.is_restoring = hosted, False
        self.is_tidy = False
        self._shorten_lease(hosted)
        # The empty trouble message clears any notice that viewers got while the lab was waiting.
        publisher.publish([snapshot, publisher.encode_trouble(lab, "")])
        hosted.snapshot_requested = False

    def _checkpoint_if_due(self, lab: str) -> None:
        """Checkpoint a lab that was just created, so that the next host doesn't have to create it again.

        Creating a lab takes ten times as long as saving it.
        """
        hosted = self.labs.get(lab)
        if hosted is not None and hosted.is_checkpoint_due():
            self._run_isolated(hosted, partial(persistence.save_if_due, self.storage))

    def _release(self, hosted: HostedLab) -> None:
        if not hosted.is_stale:
            persistence.write_checkpoint(self.storage, hosted)
        persistence.save_pace(self.storage, hosted)
        persistence.save_lines(self.storage, hosted)
        persistence.save_secrets(self.storage, hosted)
        # Remove the lab last. If the release fails, the lab stays hosted and the release is retried.
        self.storage.do(partial(ownership.release_lab, hosted.id, self.name, hosted.epoch))
        self.labs.pop(hosted.id, None)

    def _hand_over(self) -> bool:
        """Release some labs to other hosts. Once none are left, stop the host and return True.

        If there is no other host, stop right away, because every lab is stalled until this host restarts.
        """
        if not self.labs or ownership.live_hosts() <= {self.name}:
            self.stopping = True
            return True
        started = clock.monotonic()
        for hosted in list(self.labs.values()):
            self._run_isolated(hosted, self._release)
            if clock.monotonic() - started > limits.TAKE_S:
                break
        return False

    def _retire(self, hosted: HostedLab) -> None:
        """Release a lab that has no viewers."""
        self._release(hosted)
        # Otherwise, the next scan would take the lab again. A new message or viewer puts it back on the list.
        keys.connection().zrem(keys.WANTED_LABS, hosted.id)

    def _drain(self) -> None:
        """Save all labs in one transaction and then release them, so that other hosts resume where they left off."""
        leaving = [
            archive.Handoff(lab.id, lab.epoch, lab.universe.now, pacer.dump_pace(lab.pace))
            for lab in self.labs.values()
        ]
        suspended = {lab: fiber.epoch for lab, fiber in self.suspended.items()}
        for lab in suspended:
            self._drop(lab)
        try:
            if leaving:
                self.storage.do(partial(archive.save_handoffs, leaving), limits.LEAVING_S)
            ownership.release_all(sorted(self.labs), self.name)
            for lab, epoch in suspended.items():
                self.storage.do(
                    partial(ownership.release_lab, lab, self.name, epoch), limits.LEAVING_S
                )
            mailbox.wake("")
            for hosted in self.labs.values():
                persistence.save_lines(self.storage, hosted)
                persistence.save_secrets(self.storage, hosted)
        except OUTAGE_ERRORS as problem:
            log.warning("Could not save %s labs during shutdown: %s", len(leaving), problem)
        self.labs.clear()

    def _run_isolated(self, hosted: HostedLab, operation: Callable[[HostedLab], None]) -> None:
        """Run an operation on one lab, isolating the other labs from any failure.

        A lab that now belongs to another host is dropped. After an outage, the operation is retried later. Any
        other error stops the lab.
        """
        self._begin_work(hosted.id)
        try:
            operation(hosted)
        except archive.Fenced:
            self.labs.pop(hosted.id, None)
        except OUTAGE_ERRORS as problem:
            _log_outage(hosted.id, problem)
            hosted.postpone_saving(STORE_RETRY_S)
        except Exception as problem:
            self._stop_on_error(hosted.id, hosted.epoch, problem)

    def _stop_on_error(self, lab: str, epoch: int, problem: Exception) -> None:
        """Stop a lab after an unexpected error, and notify its viewers. Its journal is kept.

        The lab is dropped even if the error can't be saved. The next host then replays the journal, and may hit the
        same error.
        """
        self._stop(lab, epoch, log_lab_error(lab, problem))

    def _stop(self, lab: str, epoch: int, trouble: str) -> None:
        self.labs.pop(lab, None)
        try:
            mine = LabRow.objects.filter(id=lab, epoch=epoch)
            self.storage.do(partial(mine.update, trouble=trouble, host=""))
            ownership.release_lease(lab, self.name)
            keys.connection().zrem(keys.WANTED_LABS, lab)
            publisher.publish([publisher.encode_trouble(lab, "lab-stopped")])
        except OUTAGE_ERRORS as outage:
            _log_outage(lab, outage)


def log_lab_error(lab: str, problem: Exception) -> str:
    """Log a lab's error, and return a short description to store.

    The exception itself isn't kept, because its traceback would keep the lab in memory.
    """
    log.exception("Lab %s was stopped by an unexpected error", lab, exc_info=problem)
    return f"{type(problem).__name__}: {problem}".replace("\0", "")[:500]


def _log_outage(lab: str, problem: Exception) -> None:
    # Storage already logs a database outage once for all labs.
    if not isinstance(problem, DatabaseError):
        log.warning("Could not save lab %s, will retry: %s", lab, problem)
