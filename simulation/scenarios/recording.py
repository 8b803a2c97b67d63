"""Recordings of headless runs, which a page can play without a lab (static/js/workspace/replay/)."""

from collections.abc import Collection
from copy import copy

import msgspec

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Instant
from simulation.lab.commands import Command
from simulation.lab.commands.base import CommandRecord
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios.script import is_wait

SLOWDOWN = 12
"""The frame interval is the time since the last command divided by this number, but at least one second.

Ten minutes of waiting therefore take about 60 frames.
"""


class Recording(msgspec.Struct):
    """The frames and commands captured during a run."""

    frames: list[tuple[Instant, msgspec.Raw]] = []
    """Each frame's time, and its delta as JSON. The first delta starts from empty tables."""
    commands: list[tuple[Instant, str]] = []

    def without(self, tables: Collection[str]) -> Recording:
        """Return a copy that leaves out some tables."""
        deltas = ((at, msgspec.json.decode(delta)) for at, delta in self.frames)
        filtered_deltas = (
            (at, [row for row in delta if row[0] not in tables]) for at, delta in deltas
        )
        return Recording(
            [(at, msgspec.Raw(msgspec.json.encode(rows))) for at, rows in filtered_deltas],
            self.commands,
        )


class Tape(Record):
    """A finished recording, and the commands that its lab received. MessagePack can hold it."""

    content: bytes
    """The recording as JSON."""
    journal: list[tuple[Instant, Command, str, str]]

    def read(self) -> Recording:
        """Return the recording."""
        return msgspec.json.decode(self.content, type=Recording)


class Recorder:
    """Collects a lab's frames. The code that advances the lab must call `take_frame` at `due`."""

    def __init__(self, lab: Lab, topics: Collection[str], moments: Collection[Instant]) -> None:
        """Start recording. An extra frame is captured at each time in `moments`."""
        self.journal: list[tuple[Instant, CommandRecord, str, str]] = []
        """The commands that the lab received, each with its time, ID and actor."""
        self._moments = moments
        self._lab, self._folder = lab, FrameFolder(lab)
        self._folder.subscribe(topics)
        self._recording = Recording()
        self._command_at = self.due = lab.now
        self.take_frame()

    def fork(self, lab: Lab) -> Recorder:
        """Return a recorder that has the same past, and carries on in a copy of the lab."""
        fork = copy(self)
        fork._lab, fork._folder, fork.journal = lab, self._folder.fork(lab), list(self.journal)
        fork._recording = Recording(list(self._recording.frames), list(self._recording.commands))
        return fork

    def take_frame(self) -> None:
        """Record what has changed since the previous frame."""
        now = self._lab.now
        # A recording only plays forward, so it doesn't need the old rows.
        delta = [[table, key, None, row] for table, key, _, row in self._folder.delta()[0]]
        self._recording.frames.append((now, msgspec.Raw(msgspec.json.encode(delta))))
        next_regular_frame = now + max(SECOND, (now - self._command_at) // SLOWDOWN)
        self.due = min([next_regular_frame, *(each for each in self._moments if each > now)])

    def take_extra_frame(self) -> None:
        """Record this instant, unless it already has a frame."""
        if self._recording.frames[-1][0] < self._lab.now:
            self.take_frame()

    def note_command(self, line: str) -> None:
        """Record a command that is about to run."""
        if not is_wait(line):
            self._command_at = now = self._lab.now
            self._recording.commands.append((now, line))
            self.due = min(self.due, now + SECOND)

    def eject(self) -> Tape:
        """Take the last frame, and return everything as a tape."""
        return Tape(msgspec.json.encode(self.finish()), list(self.journal))

    def finish(self) -> Recording:
        """Take the last frame, and return the recording."""
        self.take_frame()
        # Return a copy, because the lab may keep running, for example to explain a failure.
        return Recording(list(self._recording.frames), list(self._recording.commands))
