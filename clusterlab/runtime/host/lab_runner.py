"""Lab runner: works on a host's labs one slice at a time, and keeps their leases meanwhile.

A host only renews a lease while it knows that it holds it. An error in one lab only stops that lab, and a Redis
or database outage stops none.
"""

import logging
from collections.abc import Callable
from functools import partial

import redis
from django.db import DatabaseError

from clusterlab import clock
from clusterlab.runtime import keys, limits
from clusterlab.runtime.failover import crashes, ownership
from clusterlab.runtime.failover.watchdog import Watchdog
from clusterlab.runtime.fibers import Fiber
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.pulse import Pulse
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.database import Storage

log = logging.getLogger(__name__)

STORE_RETRY_S = 1.0
"""Delay before retrying a failed save."""
OUTAGE_ERRORS = (redis.RedisError, DatabaseError, OSError)
"""Infrastructure errors, which never stop a lab."""


class LabFiber(Fiber):
    """A fiber on one lab. While it's suspended, the lab is here instead of in `LabRunner.labs`."""

    def __init__(
        self,
        runner: LabRunner,
        lab: str,
        epoch: int,
        work: Callable[[], None],
        is_restore: bool,
    ) -> None:
        super().__init__(work)
        self.runner, self.lab, self.epoch, self.is_restore = runner, lab, epoch, is_restore
        self.hosted: HostedLab | None = None
        """None until the lab has been restored for the first time."""
        self.suspect: crashes.Suspect | None = None
        self._step_cpu_s = 0.0

    def work_on(self, suspect: crashes.Suspect | None) -> None:
        """Announce the message that the following work belongs to."""
        self._step_cpu_s = self.cpu_s
        if suspect != self.suspect:
            self.suspect = suspect
            self.runner._begin_work(self.lab, self.is_restore, suspect)

    def is_endless(self) -> bool:
        """Return whether the current step has outlasted anything that the work budget allows."""
        is_message = self.suspect is not None and self.suspect.kind != crashes.SESSION
        limit_s = limits.MESSAGE_CPU_S if is_message else limits.ADVANCE_CPU_S
        return self.cpu_s - self._step_cpu_s > limit_s

    def is_slow(self) -> bool:
        """Return whether the lab needs the longer lease."""
        hosted = self.hosted
        return self.is_restore or (hosted is not None and hosted.is_slow())


class LabRunner:
    """Tracks the labs that this host owns, by ID."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.labs: dict[str, HostedLab] = {}
        self.suspended: dict[str, LabFiber] = {}
        """Fibers in the order in which they resume. Their labs keep their leases and are otherwise left alone."""
        self.slices_left_s = limits.FIBER_SLICES_PER_TURN_S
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
        self.turn_s = 0.0
        """Moving average of the turn duration."""

    def _update_watchdog(self) -> None:
        labs = [*self.labs.values(), *(fiber.hosted for fiber in self.suspended.values())]
        for_labs = sum(each.machines for each in labs if each) * limits.HOST_EXIT_BYTES_PER_MACHINE
        # Python rarely returns memory to the system, so the limit doesn't drop when labs leave.
        allowed = max(self.watchdog.memory_bytes, limits.HOST_EXIT_BYTES + for_labs)
        self.watchdog.memory_bytes = allowed
        self.watchdog.keep_running()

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

    def _shorten_lease(self, hosted: HostedLab) -> None:
        """End a restored lab's long lease, which would delay a takeover. A late pulse couldn't renew a short one."""
        if not (self._is_pulse_late() or hosted.is_slow()):
            ownership.renew_leases([hosted.id], self.name, int(self.turn_s * 1000))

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
