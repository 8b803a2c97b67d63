"""Lab manager: acquires a host's labs, restores them, releases them, and hands them over at shutdown."""

import contextlib
import logging
from functools import partial

from django.db import DatabaseError

from clusterlab import clock
from clusterlab.runtime import keys, limits, pacer
from clusterlab.runtime.failover import availability, ownership
from clusterlab.runtime.host import persistence, recycler
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.lab_runner import OUTAGE_ERRORS, LabFiber, LabRunner
from clusterlab.runtime.host.memory_gate import MemoryGate, load_demand
from clusterlab.runtime.masking.lab_secrets import load_mask, load_stored_mask
from clusterlab.runtime.messaging import mailbox, publisher
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.database import DatabaseUnavailable

log = logging.getLogger(__name__)

OUTAGE_NOTICE_PERIOD_S = 2.0
"""How often viewers are told about a database outage. A page resends after three seconds of silence."""


class LabManager(LabRunner):
    """Decides which labs this host owns."""

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.stopping = False
        self.gate = MemoryGate(name)
        self.is_tidy = False
        self.started_at = clock.monotonic()
        self.is_recycling = False
        """The host is being recycled, so it accepts no new labs and hands over the ones that it has."""
        self.next_outage_notice_at = 0.0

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

    def _notify_outage(self, labs: list[str]) -> None:
        """Tell these labs' viewers that the labs can't start until the database is back."""
        now_s = clock.monotonic()
        if self.storage.is_down and now_s >= self.next_outage_notice_at:
            self.next_outage_notice_at = now_s + OUTAGE_NOTICE_PERIOD_S
            publisher.publish([publisher.encode_trouble(lab, "database-away") for lab in labs])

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
