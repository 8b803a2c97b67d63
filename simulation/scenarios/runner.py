"""Headless runner: plays commands and evaluates conditions in a private lab, without a host or Django."""

from collections.abc import Callable, Collection
from contextlib import nullcontext
from copy import copy
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec

from simulation.kernel.meter import Meter, TooMuchWork
from simulation.kernel.units import MINUTE, SECOND, Duration, Instant
from simulation.kubectl.session import DONE
from simulation.lab.commands.base import CommandRecord
from simulation.lab.conditions.expressions import TOO_COSTLY, ExpressionError, ExpressionTooCostly
from simulation.lab.conditions.observer import Observer, Stop, Watch
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Applied, Lab, Progress, RefusedCommand
from simulation.scenarios.monitor import Monitor
from simulation.scenarios.player import Player
from simulation.scenarios.recording import Recorder
from simulation.scenarios.script import Script, parse_script

COMMAND_TIMEOUT: Duration = MINUTE
GOAL = "goal"


class _MeteredLab(Lab):
    """A lab with an event limit, which bounds the cost of running a learner's workload."""

    events_left: int
    meter: Meter | None
    """Limits the work done by apps and commands, because a single event can be expensive."""
    recorder: Recorder | None = None
    monitor: Monitor | None = None

    def submit(self, command: CommandRecord, id: str, actor: str) -> Applied | RefusedCommand:
        if self.recorder:
            self.recorder.journal.append((self.now, command, id, actor))
        return super().submit(command, id, actor)

    def advance(
        self,
        until: Instant,
        budget: int | None = None,
        stop_at: str = "",
        watch: Observer | None = None,
        is_over: Callable[[], bool] | None = None,
    ) -> Progress:
        """Advance, pausing whenever the recorder or the monitor is due. Raise TooMuchWork once the events run out."""
        while True:
            remaining_events = self.events_left
            end = min([until, *(each.due for each in (self.recorder, self.monitor) if each)])
            with self.meter.running() if self.meter else nullcontext():
                progress = super().advance(
                    end, min(budget or remaining_events, remaining_events), stop_at, watch, is_over
                )
            self.events_left -= progress.events
            if self.events_left <= 0:
                raise TooMuchWork
            if self.recorder and self.now >= self.recorder.due:
                self.recorder.take_frame()
            if self.monitor and self.now >= self.monitor.due:
                self.monitor.scrape()
            if end == until or not progress.done or (is_over and is_over()):
                return progress


class Snapshot(NamedTuple):
    """A checkpoint, together with the genesis (initial configuration) needed to load it."""

    genesis: Genesis
    content: bytes

    @classmethod
    def take(cls, lab: Lab) -> Snapshot:
        """Take a snapshot of a lab."""
        return cls(lab.genesis, lab.freeze())

    @classmethod
    def take_uncompressed(cls, lab: Lab) -> Snapshot:
        """Take an uncompressed snapshot for in-memory use. This is much faster than `take`."""
        return cls(lab.genesis, lab.freeze(compress=False))

    def thaw(self, events_max: int | None = None, work_max: int | None = None) -> Lab:
        """Restore the lab and upgrade it to the current engine. The lab raises TooMuchWork if it exceeds a limit."""
        lab = (Lab if events_max is None else _MeteredLab).thaw(*self)
        if isinstance(lab, _MeteredLab):
            lab.events_left = events_max or 0
            lab.meter = None if work_max is None else Meter(work_max)
        lab.update_engine()
        return lab


@lru_cache(maxsize=16)
def first_snapshot(genesis: Genesis) -> Snapshot:
    """Return the state of a new lab. Copying a lab is much cheaper than creating one."""
    return Snapshot.take(Lab.create(genesis))


class Runner:
    """Drives one lab. `wait_for` and `value` count time and requests from the runner's creation."""

    def __init__(
        self, lab: Lab, find_files: Callable[[str], dict[str, str] | None] = lambda _: None
    ) -> None:
        """Create a runner. `find_files` resolves file arguments that aren't in the terminal's home directory."""
        self.lab, self._find_files = lab, find_files
        self.marks: dict[str, Any] = {}
        """Named moments in the lab's past, which conditions can refer to."""
        self._start = Observer(lab.world, Watch()).watch
        self.recorder: Recorder | None = None

    def record(self, topics: Collection[str], moments: Collection[Instant] = ()) -> Recorder:
        """Start recording frames and commands. The lab must have a limit on its events."""
        assert isinstance(self.lab, _MeteredLab)
        self.recorder = self.lab.recorder = Recorder(self.lab, topics, moments)
        return self.recorder

    def monitor(self, interval: Duration = SECOND) -> Monitor:
        """Start scraping the routes' errors and latency. The lab must have a limit on its events."""
        assert isinstance(self.lab, _MeteredLab)
        self.lab.monitor = Monitor(self.lab, interval)
        return self.lab.monitor

    def fork(self) -> Runner:
        """Return a runner for an independent copy of the lab, with no limit on events."""
        fork = Runner(Snapshot.take_uncompressed(self.lab).thaw(), self._find_files)
        fork.marks = dict(self.marks)
        return fork

    def fork_with_limits(self, keeps_recording: bool) -> Runner:
        """Return a runner that carries on in a copy of the lab, with the events and the work that are left."""
        assert isinstance(self.lab, _MeteredLab)
        lab = Snapshot.take_uncompressed(self.lab).thaw(self.lab.events_left)
        assert isinstance(lab, _MeteredLab)
        lab.meter = copy(self.lab.meter)
        fork = Runner(lab, self._find_files)
        fork.marks, fork._start = dict(self.marks), self._start
        if keeps_recording and self.recorder:
            fork.recorder = lab.recorder = self.recorder.fork(lab)
        return fork

    def play(
        self, script: Script, say: Callable[[str], None], observer: Observer | None = None
    ) -> int:
        """Play a script and return its last exit code. Raise ScriptError if a line can't run."""
        player = Player(script, self._find_files, say, lab=self.lab, watch=observer)
        player.play()
        return player.status

    def run(self, lines: list[str], observer: Observer | None = None) -> list[tuple[int, str]]:
        """Play each command separately, and return its exit code and output."""
        results = []
        for line in lines:
            output: list[str] = []
            if self.recorder:
                self.recorder.note_command(line)
            code = self.play(parse_script(line), output.append, observer)
            results.append((code, "\n".join(output)))
        return results

    def observe(self, watch: dict[str, Any] | None) -> Observer:
        """Start observing a watch, which is given in its wire format."""
        parsed = msgspec.convert(watch or {}, Watch)
        parsed.marks = dict(self.marks)
        return Observer(self.lab.world, parsed)

    def keep_marks(self, observer: Observer) -> None:
        """Remember the marks that a watch has set."""
        self.marks = {name: mark for name, mark in observer.watch.marks.items() if name}

    def run_until(self, observer: Observer, stops: set[str], within: Duration) -> None:
        """Advance the lab until it reaches one of the stops, or the time is up."""
        end = self.lab.now + within
        while stops.isdisjoint(observer.watch.triggered):
            if self.lab.advance(end, watch=observer).done:
                return

    def wait_for(self, condition: str, within: Duration, holds: Duration = 0) -> bool:
        """Let time pass until a condition has been true for `holds`, and return whether it was."""
        observer = self._observe_from_start({GOAL: Stop(when=condition, holds=holds)})
        self.run_until(observer, {GOAL}, within + holds)
        if problem := observer.watch.errors.get(condition):
            raise ExpressionTooCostly() if problem == TOO_COSTLY else ExpressionError(problem)
        return GOAL in observer.watch.triggered

    def value(self, expression: str) -> Any:
        """Return an expression's value, or None if it has none. Raise ExpressionError if it's invalid."""
        return self._observe_from_start({}).value(expression)

    def _observe_from_start(self, stops: dict[str, Stop]) -> Observer:
        watch = Watch(
            stops=stops, started_at=self._start.started_at, marks=self.marks | self._start.marks
        )
        return Observer(self.lab.world, watch)

    def settle(self) -> None:
        """Let the commands that are still running finish, and wait until the cluster stops changing."""
        end = self.lab.now + COMMAND_TIMEOUT
        while self._running() and self.lab.now < end:
            self.lab.advance(self.lab.now + SECOND)
        self.reset_terminal()
        self.run(["settle 2m"])

    def reset_terminal(self) -> None:
        """Stop all commands, and reset aliases, variables, the directory and the kubeconfig. Files are kept."""
        sessions = self.lab.sessions
        for name in self._running():
            if name in sessions.state.sessions:
                sessions.cancel(self.lab.world, name)
        sessions.state.home = None

    def _running(self) -> list[str]:
        sessions = self.lab.sessions.state.sessions
        return [name for name, session in sessions.items() if session.stage != DONE]
