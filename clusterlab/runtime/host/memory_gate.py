"""A host's side of admission (admission.py): the labs that it has admitted, and the ones that wait for memory."""

from collections.abc import Collection
from functools import partial

from clusterlab import clock
from clusterlab.runtime import admission, keys, limits, memory
from clusterlab.runtime.admission import Demand, Usage
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.models import Lab, Link
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.database import Storage
from simulation.lab.lab import measure_checkpoint


def load_demand(storage: Storage, lab: str) -> Demand:
    """Estimate a stored lab without running it."""
    owner, scenario, checkpoint = storage.do(partial(_load, lab))
    try:
        if checkpoint:
            return Demand(memory.size_of_state(measure_checkpoint(bytes(checkpoint))), owner)
        return Demand(memory.size_of_scenario(scenario), owner)
    except Exception:
        # The lab is damaged or gone. Restoring it finds that out too, and tells its viewers.
        return Demand(limits.LAB_BASE_BYTES, owner)


def _load(lab: str) -> tuple[int | None, str, bytes | None]:
    links = Link.objects.filter(lab_id=lab, owned__isnull=False)
    return (
        links.values_list("owned__person", flat=True).first(),
        Lab.objects.filter(id=lab).values_list("content", flat=True).first() or "",
        archive.readable_checkpoints(lab).values_list("content", flat=True).first(),
    )


class MemoryGate:
    """Decides which labs one host has memory for."""

    def __init__(self, host: str) -> None:
        self.host, self.pool = host, memory.find_pool()
        self.admitted: dict[str, Demand] = {}
        self.waiting: dict[str, Demand] = {}
        """Refused labs, so that asking again doesn't read their checkpoints."""
        self._notify_at: dict[str, float] = {}

    def keep(self, hosted: Collection[str], wanted: Collection[str]) -> None:
        """Forget the labs that have left or no longer wait, and report the rest."""
        self.admitted = {lab: each for lab, each in self.admitted.items() if lab in hosted}
        self.waiting = {lab: self.waiting[lab] for lab in wanted if lab in self.waiting}
        self._notify_at = {lab: at for lab, at in self._notify_at.items() if lab in self.waiting}
        admission.report(self.host, self._usage())

    def admit(self, lab: str, demand: Demand) -> bool:
        """Reserve memory for a lab, or tell its viewers why it has to wait."""
        self.forget(lab)
        usages = [self._usage(), *admission.read_usages(without=self.host)]
        if reason := admission.find_refusal(demand, self.pool, usages):
            self.waiting[lab] = demand
            self._notify(lab, reason)
            return False
        self.waiting.pop(lab, None)
        self.admitted[lab] = demand
        admission.report(self.host, self._usage())
        return True

    def forget(self, lab: str) -> None:
        """Free a lab's reservation."""
        self.admitted.pop(lab, None)

    def resize(self, lab: str, state_bytes: int) -> bool:
        """Note a running lab's size, and return whether it may stay. A small lab always may."""
        old = self.admitted.get(lab) or self.waiting.get(lab, Demand(0))
        new = old._replace(size=memory.size_of_state(state_bytes))
        if new.is_large and (lab in self.waiting or new.size > old.size * limits.LAB_GROWTH):
            return self.admit(lab, new)
        if not new.is_large or new.size < old.size:
            self.admitted[lab] = new
        return True

    def _usage(self) -> Usage:
        return Usage.of(self.pool, self.admitted.values())

    def _notify(self, lab: str, reason: str) -> None:
        if clock.monotonic() < self._notify_at.get(lab, 0):
            return
        self._notify_at[lab] = clock.monotonic() + limits.WAITING_NOTICE_S
        publisher.publish([publisher.encode_trouble(lab, reason)])
        # A new message or viewer puts the lab back on the list.
        if not keys.connection().exists(keys.watched(lab)):
            keys.connection().zrem(keys.WANTED_LABS, lab)
