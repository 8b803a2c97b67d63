"""Follows a running lab's Secrets, and keeps its mask up to date.

A value stays masked after its Secret has changed or gone, because pods, logs and the lab's past may still have it.
Web processes and the lab's next host read the mask from Redis, or from the database once Redis has forgotten it.
"""

import logging
import re
import shlex
from collections.abc import Iterable
from contextlib import suppress

import msgspec
import redis
from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import keys, limits
from clusterlab.runtime.masking.lab_mask import LabMask
from clusterlab.runtime.masking.secret_values import find_entries
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.models import StoredMask
from simulation.kernel.meter import Meter, TooMuchWork
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.lab.lab import Lab
from simulation.projection.subjects.config import list_copies
from simulation.projection.subjects.parts import user_objects
from simulation.replay.secret_log import Entry, SecretLog

logger = logging.getLogger(__name__)

NAMED_KINDS = ("Namespace", "Node", "Service", "Deployment", "StatefulSet", "Pod", "Secret")
"""The kinds whose names the picture shows."""


class LabSecrets:
    """The secret values that a lab has had."""

    def __init__(self, lab: Lab, known: LabMask | None = None) -> None:
        self._lab, self._mask = lab, known or LabMask()
        self._values: set[str] = set()
        self._characters_max = limits.MASK_CHARACTERS_MAX
        self._saved: tuple[LabMask | None, float] = (None, 0.0)
        self.stored: LabMask | None = None
        """The mask that this host last wrote to the database."""
        self._start()
        self._add(self._take_entries())

    def follow(self, lab: Lab) -> None:
        """Switch to a lab that was restored from its journal."""
        self._lab = lab
        self._start()

    def _start(self) -> None:
        world, self._log = self._lab.world, SecretLog()
        self._log.follow(world)
        self._log.entries.update(_read_copies(world))
        self._version = world.store.version
        self._sessions: set[str] = set()

    def current_mask(self) -> LabMask:
        """Return the mask for the lab as it is now."""
        store = self._lab.world.store
        changes, self._version = store.changes_since(self._version), store.version
        if entries := self._take_entries():
            self._add(entries)
        elif self._values and changes:
            names = self._find_names(each.new for each in changes) - self._mask.names
            if names:
                self._mask = LabMask(self._mask.entries, names | self._mask.names)
        return self._mask

    @property
    def needs_storing(self) -> bool:
        """Whether the database lacks the mask. Most labs have no Secrets, and need no row."""
        return bool(self._mask.entries) and self._mask is not self.stored

    def save(self, lab_id: str) -> None:
        """Copy the mask to Redis if it has changed or would soon expire. After a failure, the next call does."""
        saved, renew_at = self._saved
        if saved is not self._mask or clock.monotonic() >= renew_at:
            with suppress(redis.RedisError):
                save_mask(lab_id, self._mask)
                self._saved = self._mask, clock.monotonic() + limits.FORGET_S / 2

    def _take_entries(self) -> set[Entry]:
        """Return the values that have arrived since the last call."""
        log, files = self._log, self._lab.world.outside.files
        log.collect_changes()
        sessions = self._lab.sessions.state.sessions
        for id in sessions.keys() - self._sessions:
            argv, given = sessions[id].argv, sessions[id].files.items() - files.items()
            log.add_command(argv, dict(given))
            log.add_texts([*argv[-1:], shlex.join(argv)])
        self._sessions = set(sessions)
        # Until a release is stored, nothing tells its passwords from its image or its replicas.
        log.helm_values.clear()
        if not (log.entries or log.texts or log.patches):
            return set()
        # A release is one long archive. Its other spellings would only slow every frame down.
        archives = {each for each in log.entries if log.releases and each[0] == "release"}
        log.entries -= archives
        try:
            found = find_entries(log, Meter(limits.MASK_WORK_MAX))
        except TooMuchWork:
            found = set(log.entries)
        except Exception:
            # The texts are whatever someone typed, and failing to read them must not stop the lab.
            logger.exception("Could not look for Secrets in a lab's files")
            found = set(log.entries)
        log.clear()
        return {each for each in found | archives if each[1]}

    def _add(self, entries: set[Entry]) -> None:
        store = self._lab.world.store
        known = list(dict.fromkeys([*self._mask.entries, *sorted(entries)]))
        if sum(len(value) for _, value in known) > self._characters_max:
            # Forget the past, and read what the lab has now.
            self._start()
            known = sorted(self._take_entries() | entries)
            self._characters_max = max(limits.MASK_CHARACTERS_MAX, 2 * len(str(known)))
        self._values = {value for _, value in known}
        objects = (each for kind in NAMED_KINDS if known for each in store.list(kind))
        self._mask = LabMask(known, self._find_names(objects))

    def _find_names(self, objects: Iterable[AnyObject | None]) -> set[str]:
        names: list[str] = []
        for each in filter(None, objects):
            names.append(each.metadata.name)
            if isinstance(each, Pod):
                names += (container.image for container in each.spec.containers)
        return self._values.intersection([*names, *re.findall(r"\w+", " ".join(names))])


def _read_copies(world: World) -> Iterable[Entry]:
    """Yield the values that containers got from Secrets, which may have changed since."""
    for pod in user_objects(world.store.list(Pod)):
        run = world.kubelets.run_of(pod)
        for container in run.init_and_app_containers() if run else ():
            if run and container.started:
                yield from ((e.key, e.value) for e in list_copies(world, run, container, "Secret"))


def save_mask(lab_id: str, mask: LabMask, replaces: bool = True) -> None:
    """Store a lab's mask in Redis."""
    keys.connection().set(keys.lab_mask(lab_id), _encode(mask), ex=limits.FORGET_S, nx=not replaces)


def load_mask(lab_id: str) -> LabMask | None:
    """Return a lab's mask from Redis, if it's there."""
    return _decode(keys.connection().get(keys.lab_mask(lab_id)))


def store_mask(lab_id: str, epoch: int, mask: LabMask) -> None:
    """Write a lab's mask to the database, unless the lab is gone or has another host."""
    with transaction.atomic():
        if LabRow.objects.select_for_update().filter(id=lab_id, epoch=epoch).exists():
            StoredMask(lab_id=lab_id, content=_encode(mask)).save()


def load_stored_mask(row: LabRow) -> LabMask | None:
    """Return a lab's mask from the database. A new fork has its parent's old output, so it starts with that mask."""
    stored = StoredMask.objects.filter(lab__in=[row.id, row.parent_id])
    found = dict(stored.values_list("lab", "content"))
    return _decode(found.get(row.id) or found.get(row.parent_id))


def _encode(mask: LabMask) -> bytes:
    return msgspec.msgpack.encode((mask.entries, mask.names))


def _decode(content: bytes | None) -> LabMask | None:
    if content is None:
        return None
    return LabMask(*msgspec.msgpack.decode(content, type=tuple[list[Entry], set[str]]))
