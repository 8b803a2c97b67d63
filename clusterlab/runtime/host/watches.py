"""Watches and pins of a hosted lab: the conditions that the server waits for, and the moments that it saves.

A lesson directs a lab with a `scene` message: {pin: name, watch: {...} or null, lines: [...], hold: {...},
pace: {...}, final_speed: 100}. Every field is optional, and they're applied in that order.
A null watch ends the current one, and final_speed takes effect once the last line has been typed.
Pins and watches are idempotent, because a watch is identified by its ID and a pin by its name.

A condition that comes true is saved to the database, with the resulting pace and time, before viewers see it.
A host that takes over the lab therefore resumes at the same point.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

import msgspec
from django.db import transaction

from clusterlab.runtime import limits, models
from clusterlab.runtime.storage.archive import Fenced
from simulation.lab.conditions.observer import Observer, Watch
from simulation.lab.genesis import ENGINE, STATE
from simulation.lab.lab import Lab


class WatchTracker:
    """Tracks one lab's watch and its unsaved pins."""

    def __init__(self, row: models.Lab, universe: Lab) -> None:
        self.lab = row.id
        self.watch = msgspec.convert(row.watch, Watch)
        self.observer: Observer | None = None
        self._told = _came(self.watch)
        self._pins: list[models.Pin] = []
        self._is_new = False
        self.follow(universe)

    def follow(self, universe: Lab) -> None:
        """Look at a lab from now on, which is the same one, replayed from its journal."""
        self.observer = Observer(universe.world, self.watch) if self.watch.id else None

    @property
    def has_news(self) -> bool:
        """Tell whether anything is to be written down before viewers are told."""
        return self._is_new or bool(self._pins) or bool(self.observer and self.observer.has_news)

    def begin(self, scene: dict[str, Any], universe: Lab, seq: int) -> None:
        """Keep the present moment, and wait for something else, as far as a scene says so."""
        if scene.get("pin"):
            self._pin(str(scene["pin"]), universe, seq)
        if "watch" not in scene:
            return
        wanted = msgspec.convert(scene["watch"] or {}, Watch)
        if wanted.id != self.watch.id:
            wanted.marks = self.watch.marks
            self.watch, self._is_new = wanted, True
            # If the save is late, frames mustn't report the previous watch's goal as this one's.
            self._told = {}
            self.follow(universe)

    def _pin(self, name: str, universe: Lab, seq: int) -> None:
        if any(pin.name == name for pin in self._pins):
            return
        marks = msgspec.to_builtins(self.watch.marks)
        self._pins.append(
            models.Pin(
                lab_id=self.lab, name=name, seq=seq, at=universe.now,
                engine=ENGINE, state=STATE, content=universe.freeze(), marks=marks,
            )
        )  # fmt: skip

    def has_to_pause(self, came: tuple[str, ...]) -> bool:
        """Return whether any of these stops pauses the lab."""
        return any(self.watch.stops[name].pause for name in came)

    def writing(self, epoch: int, pace: dict[str, Any], reached: int) -> Callable[[], None]:
        """Return what writes down all that is new; it raises Fenced if the lab is another host's."""
        news = {"watch": msgspec.to_builtins(self.watch), "pace": pace, "reached": reached}
        return partial(_write, self.lab, epoch, news, list(self._pins))

    def written(self) -> None:
        """Let viewers be told of all that is new."""
        self._pins, self._is_new = [], False
        self._told = _came(self.watch)
        if self.observer is not None:
            self.observer.has_news = False

    def as_row(self) -> dict[str, Any] | None:
        """Return what frames carry of a watch: what came true, as it was written down, and what is so now."""
        if not self.watch.id:
            return None
        row: dict[str, Any] = {"id": self.watch.id, "came": self._told, "now": self.watch.now}
        if holding := sorted(self.watch.since.keys() - self._told.keys()):
            row["holding"] = holding
        if self.watch.counts_from:
            mark = self.watch.marks.get(self.watch.counts_from) or self.watch.marks[""]
            row["failed_before"] = sum(each.failed for each in mark.counts.values())
        if self.observer and self.watch.live:
            # A paused lab doesn't advance, but its controls still need their values.
            self.observer.see_near()
            row["readings"] = self.watch.readings
        return row | {"wrong": True} if self.watch.wrong else row


def _write(lab: str, epoch: int, news: dict[str, Any], pins: list[models.Pin]) -> None:
    with transaction.atomic():
        if not models.Lab.objects.filter(id=lab, epoch=epoch).update(**news):
            raise Fenced(lab)
        if pins:
            room = limits.PINS_MAX - models.Pin.objects.filter(lab=lab).count()
            # The first of a name stays: it may have been asked for twice.
            models.Pin.objects.bulk_create(pins[: max(0, room)], ignore_conflicts=True)


def _came(watch: Watch) -> dict[str, Any]:
    return dict(msgspec.to_builtins(watch.came))
