"""A class's shared lab without a host. It takes the same scenes, and types their lines through the same queue."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

from clusterlab import clock
from clusterlab.content.lessons.loader import lesson_scenario
from clusterlab.content.sheets import limits
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.tasks.fresh_lab import open_fresh_lab
from clusterlab.runtime import actors
from clusterlab.runtime.host.line_queue import LineQueue
from clusterlab.runtime.labs.image_files import school_images
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.mirror.mirror_store import TerminalCommand
from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kernel.limits import WORK_MAX
from simulation.kernel.meter import Meter, TooMuchWork
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.units import HOUR, MINUTE, SECOND, Instant
from simulation.lab import commands
from simulation.lab.conditions.expressions import compile_expression
from simulation.lab.conditions.observer import Observer
from simulation.lab.genesis import Genesis
from simulation.lab.lab import RefusedCommand
from simulation.lab.setup.school_images import with_school_images
from simulation.scenarios.examples import attach_examples
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, Snapshot, first_snapshot

STEP_EVENTS, STEP_TIME = 200, MINUTE
"""How far the lab advances between two checks of the limits."""
EVENT_WORK, CHECKPOINT_BYTE_WORK = 50, 2
"""What an event, and a byte of a checkpoint, cost in work budget units. The engine doesn't charge for them."""


class Meters:
    """The work, lab time and commands that a check has left."""

    def __init__(self) -> None:
        self.work = Meter(limits.CHECK_WORK_MAX, limits.CHECK_CPU_S, clock.thread_time)
        self.time = Meter(limits.PLAYED_HOURS_MAX * HOUR)
        self.commands = Meter(limits.PLAYED_COMMANDS_MAX)

    @contextmanager
    def charging(self) -> Iterator[None]:
        """Pay for what the engine charges in a block. One line's budget per block also limits memory."""
        try:
            with use_budget(Budget()) as budget:
                yield
        except BudgetExceeded, RecursionError:
            raise TooMuchWork from None
        if budget.left < 0:
            raise TooMuchWork
        self.work.spend(WORK_MAX - budget.left)


def scenario_of(draft: Draft, cue: int) -> tuple[str, str]:
    """Return the name and the text of the scenario of a new lab at a cue."""
    if draft.lesson is None:
        scene = draft.sheet.scene_at(cue)
        return scene.scenario, scene.content
    found = draft.lesson.structure.step(draft.sheet.cues[cue].restart or "")
    setup = (found.lab if found else None) or draft.lesson.structure.lab
    return setup.scenario, lesson_scenario(draft.lesson, setup)


class Moment(NamedTuple):
    """A saved state that a lab can start from."""

    snapshot: Snapshot
    marks: dict[str, Any]


class PlayedLab(Runner):
    """A runner that queues its lines as a host does, so that they can outlast a cue, and stays within a check's limits."""

    def __init__(self, moment: Moment, meters: Meters) -> None:
        meters.work.spend(len(moment.snapshot.content) * CHECKPOINT_BYTE_WORK)
        super().__init__(moment.snapshot.thaw())
        self.marks = dict(moment.marks)
        self.meters, self._queue = meters, LineQueue()
        self.waiting: list[str] = []
        """The IDs of the lines that haven't been typed yet, in order."""
        self.results: dict[str, TerminalCommand] = {}
        """The output of each typed line so far, by ID."""
        self.refusals: dict[str, Reason] = {}
        """Why the lab refused a line, by ID."""

    @classmethod
    def open(cls, draft: Draft, cue: int, meters: Meters) -> PlayedLab:
        """Return the new lab that a class would open at a cue."""
        if task := draft.sheet.challenge:
            return cls(Moment(Snapshot.take(open_fresh_lab(task)), {}), meters)
        name, content = scenario_of(draft, cue)
        content = with_school_images(content, school_images())
        genesis = Genesis(DEFAULT_SEED, name, content, CREATED_AT)
        return cls(Moment(first_snapshot(genesis), {}), meters)

    def save(self) -> Moment:
        """Return the lab's current state, without the lines that are still waiting."""
        snapshot = Snapshot.take(self.lab)
        self.meters.work.spend(len(snapshot.content) * CHECKPOINT_BYTE_WORK)
        return Moment(snapshot, dict(self.marks))

    def send(self, scene_id: str, lines: list[str], files: dict[str, str]) -> list[str]:
        """Queue a scene's lines, type those that can run now, and return their IDs."""
        self.meters.commands.spend(len(lines))
        body = {"lines": lines, "files": files, "echo": scene_id}
        self._queue.take(Message("scene", scene_id, actors.CLASS_ACTOR, "", body))
        ids = [f"{scene_id}-{number}" for number in range(len(lines))]
        self.waiting += ids
        self._type()
        return ids

    def advance(self, until: Instant, observer: Observer | None = None) -> None:
        """Advance one step toward an instant. The step ends early at any stop of the observer."""
        lab, start = self.lab, self.lab.now
        due = lab.next_due() if self.waiting else None
        end = min(until, start + STEP_TIME, until if due is None else due)
        if self._queue.waits_until > start:
            end = min(end, self._queue.waits_until)
        with self.meters.charging():
            events = lab.advance(end, STEP_EVENTS, watch=observer).events
        stops = observer.watch.stops.values() if observer else ()
        conditions = sum(compile_expression(stop.when).work for stop in stops if stop.when)
        work = events * EVENT_WORK + conditions * (events + (lab.now - start) // SECOND)
        self.meters.work.spend(work)
        self.meters.time.spend(lab.now - start)
        self._type()

    def _type(self) -> None:
        while True:
            with self.meters.charging():
                messages = self._queue.next_commands(self.lab, [])
            for message in messages:
                self._submit(message)
            if not messages:
                break
        for echo in self._queue.echoes:
            self.results |= echo.unpublished
            echo.unpublished = {}
        self.waiting = [id for id in self.waiting if id not in self.results]
        if not self.waiting:
            self._queue.echoes = [each for each in self._queue.echoes if not each.is_idle]

    def _submit(self, message: Message) -> None:
        line_id = message.id.partition(".")[0]
        try:
            command = attach_examples(commands.parse(message.body))
        except Refused as refused:
            self.refusals[line_id] = refused.reason
            return
        with self.meters.charging():
            answer = self.lab.submit(command, message.id, message.actor)
        if isinstance(answer, RefusedCommand):
            self.refusals[line_id] = answer.reason
