"""Sandbox: a private copy of a lab, in which a task's commands run and its conditions are evaluated."""

from collections.abc import Mapping
from typing import Any

from clusterlab.content import limits
from simulation.kernel.units import MINUTE, SECOND, Duration, Instant
from simulation.kubectl.session import DONE
from simulation.lab.conditions.expressions import ExpressionError
from simulation.lab.conditions.observer import Observer, Stop, Watch
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab, Progress
from simulation.scenarios.player import Player
from simulation.scenarios.script import parse_script

COMMANDS_FINISH_WITHIN: Duration = MINUTE
SETTLE = "settle 2m"
GOAL = "goal"


class TooMuchWork(Exception):
    """A lab is too large or too busy to be graded within the limit."""


class _MeteredLab(Lab):
    """A lab that stops after a fixed number of events, because the learner decides how busy it is."""

    events = 0

    def advance(
        self,
        until: Instant,
        budget: int | None = None,
        stop_at: str = "",
        watch: Observer | None = None,
    ) -> Progress:
        left = limits.SANDBOX_EVENTS_MAX - self.events
        progress = super().advance(until, min(budget or left, left), stop_at, watch)
        self.events += progress.events
        if self.events >= limits.SANDBOX_EVENTS_MAX:
            raise TooMuchWork
        return progress


class Sandbox:
    """A lab that was loaded from a checkpoint. Conditions count time and requests from that moment."""

    def __init__(self, genesis: Genesis, checkpoint: bytes, files: Mapping[str, str]) -> None:
        """`files` are the files that commands can name, in addition to those in the terminal."""
        self.lab = _MeteredLab.thaw(genesis, checkpoint)
        self.lab.update_engine()
        self._files = files
        self._start = Observer(self.lab.world, Watch()).watch

    def run(self, lines: list[str]) -> list[tuple[int, str]]:
        """Run commands, and return the exit code and output of each. Raise ScriptError if one can't run."""
        results = []
        for line in lines:
            output: list[str] = []
            player = Player(parse_script(line), self._file, output.append, lab=self.lab)
            player.play()
            results.append((player.status, "\n".join(output)))
        return results

    def _file(self, name: str) -> dict[str, str] | None:
        return {name: self._files[name]} if name in self._files else None

    def wait_for(self, condition: str, within: Duration, holds: Duration = 0) -> bool:
        """Let time pass until a condition has been true for `holds`, and return whether it was."""
        observer = self._observe({GOAL: Stop(when=condition, holds=holds)})
        end = self.lab.now + within + holds
        while GOAL not in observer.watch.came and not self.lab.advance(end, watch=observer).done:
            pass
        if problem := observer.watch.wrong.get(condition):
            raise ExpressionError(problem)
        return GOAL in observer.watch.came

    def value(self, expression: str) -> Any:
        """Return an expression's value, or None if it has none. Raise ExpressionError if it's invalid."""
        return self._observe({}).value(expression)

    def _observe(self, stops: dict[str, Stop]) -> Observer:
        watch = Watch(stops=stops, begun=self._start.begun, marks=dict(self._start.marks))
        return Observer(self.lab.world, watch)

    def settle(self) -> None:
        """Let the commands that are still running finish, and wait until the cluster stops changing."""
        end = self.lab.now + COMMANDS_FINISH_WITHIN
        while self._running() and self.lab.now < end:
            self.lab.advance(self.lab.now + SECOND)
        self.reset_terminal()
        self.run([SETTLE])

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
