"""Plays mistakes in copies of a step's lab, and records what happens and what the coach would be asked."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.checks import PATIENCE, LessonChecks
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.proof import Playthrough, without_alternatives
from clusterlab.content.lessons.scenes import END, GOAL, RETRY
from clusterlab.content.lessons.schema import Step, editor_file
from clusterlab.content.lessons.solution_actions import Action, Command, Edit, Wait, step_actions
from clusterlab.lessons import limits
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from simulation.kernel.units import SECOND, Duration
from simulation.lab import commands
from simulation.lab.commands.files import file_version
from simulation.lab.conditions.observer import Observer
from simulation.lab.lab import RefusedCommand
from simulation.lab.workloads import list_workloads
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import parse_script
from tests.mistakes.generator import Draft, Mistake, generate_mistakes
from tests.support.coaching import Call, read_tables, type_line

READS_ERROR_AFTER = 3 * SECOND
READS_FEEDBACK_AFTER = 30 * SECOND
"""By then, a change has settled, and feedback that waits for it has appeared."""

SOLUTION, RESET, WAIT_ENDS, WAIT_SAYS_SO = "solution", "reset", "wait ends", "wait says so"
"""How a step can continue after a mistake."""


@dataclass
class Outcome:
    """A played mistake. It has everything that judging needs, so it can be saved and judged again."""

    lesson: str
    step: str
    mistake: Mistake
    views: list[dict[str, Any]] = field(default_factory=list)
    """The coach's inputs after the mistake, and again after the rest of the solution."""
    has_reached_goal: bool = False
    way_out: str = ""
    """Empty at a dead end."""


def play_lesson(lesson: Lesson, call: Call) -> list[StepPlayer]:
    """Play a lesson's solutions, and return a player for each of its tasks."""
    playthrough = Playthrough(without_alternatives(lesson), DEFAULT_SEED)
    playthrough.play()
    return step_players(playthrough, playthrough.kept, call)


def step_players(played: LessonChecks, starts: dict[str, Runner], call: Call) -> list[StepPlayer]:
    """Return a player for each task of a lesson that has been played. `starts` has each task's lab."""
    steps = played.lesson.structure.steps
    return [StepPlayer(played, step, starts[step.id], call) for step in steps if step.do]


class StepPlayer:
    """A task, with the lab that it starts in."""

    def __init__(self, played: LessonChecks, step: Step, start: Runner, call: Call) -> None:
        self.lesson, self.step, self.start, self.call = played.lesson, step, start, call
        self.values = played.read
        lines = step.do.solution or [played.terminal_line(step)]
        self.solution = step_actions(self.lesson, step, lines)

    def mistakes(self) -> list[Mistake]:
        store = self.start.lab.world.store
        workloads = {
            each.name: each.kind for each in list_workloads(store) if each.namespace == "default"
        }
        return generate_mistakes(self.solution, workloads, bool(editor_file(self.step)))

    @cached_property
    def is_solvable(self) -> bool:
        """Whether the solution's actions complete the task in the lab that Reset step brings back."""
        return _Learner(self).solve(self.solution)

    def play(self, mistake: Mistake) -> Outcome:
        learner, outcome = _Learner(self), Outcome(self.lesson.name, self.step.id, mistake)
        actions, end = mistake.actions, mistake.place + 1
        # An edit has no effect until the command after it.
        end += isinstance(actions[mistake.place], Edit)
        for action in actions[: mistake.place]:
            learner.do(action)
        # A solution may start with a cleanup that has nothing to remove.
        learner.has_failed = False
        for part in (actions[mistake.place : end], actions[end:]):
            if part and not learner.is_stopped:
                learner.follow(part)
                learner.watch_for(READS_ERROR_AFTER if learner.has_failed else READS_FEEDBACK_AFTER)
                outcome.views.append(learner.view())
        if not learner.has_failed:
            learner.watch_for(PATIENCE - READS_FEEDBACK_AFTER)
        outcome.has_reached_goal = learner.has_reached_goal
        if learner.has_reached_goal:
            outcome.way_out = learner.finish_wait()
        elif learner.solve(self.solution[mistake.place :]):
            outcome.way_out = SOLUTION
        elif self.is_solvable:
            outcome.way_out = RESET
        return outcome


class _Learner:
    """Uses the terminal and the editor in a copy of a task's lab."""

    def __init__(self, player: StepPlayer) -> None:
        self._player, self._step = player, player.step
        self._runner = player.start.fork()
        self._lab = self._runner.lab
        self._observer = self._observe("do")
        self._known = read_tables(self._lab)["problem"]
        self._attempts: list[dict[str, Any]] = []
        self._edit: Edit | None = None
        self.has_failed = False
        name, files = editor_file(self._step), player.lesson.files
        if name in files:
            self._save(Edit(name, files[name], files[name]))

    def _observe(self, phase: str) -> Observer:
        scene = scenes.build_scene(self._player.lesson.structure, self._step, phase)
        return self._runner.observe(scene.watch)

    @property
    def has_reached_goal(self) -> bool:
        """A task that is only to run a command has no goal. The page decides whether it's complete."""
        return bool(self._step.do.goal) and GOAL in self._observer.watch.triggered

    @property
    def is_stopped(self) -> bool:
        return self.has_failed or self.has_reached_goal or RETRY in self._observer.watch.triggered

    def follow(self, actions: Iterable[Action]) -> None:
        """Do one action after another, until one fails or the step ends."""
        for action in actions:
            self.do(action)
            if self.is_stopped:
                return

    def solve(self, actions: Iterable[Action]) -> bool:
        """Do the right actions, and return whether they complete the task."""
        if RETRY in self._observer.watch.triggered:
            return False
        for action in actions:
            self.do(action)
        if not self._step.do.goal:
            output = self._attempts[-1]["stdout"] + self._attempts[-1]["stderr"]
            return bool(re.search(self._step.do.prints, output, re.MULTILINE))
        self.watch_for(PATIENCE)
        return self.has_reached_goal

    def do(self, action: Action) -> None:
        if isinstance(action, Draft):
            self._edit = action
        elif isinstance(action, Edit):
            self._save(action)
        elif isinstance(action, Wait):
            self._runner.play(parse_script(action.line), lambda _: None, self._observer)
        else:
            self._type(action)

    def _save(self, edit: Edit) -> None:
        self._edit = edit
        base = file_version(self._lab.world.outside.files.get(edit.file))
        order = {"do": "save-file", "name": edit.file, "text": edit.after, "base": base}
        result = self._lab.submit(commands.parse(order), f"saved-{self._lab.now}", "test")
        assert not isinstance(result, RefusedCommand), result

    def _type(self, command: Command) -> None:
        # A control brings the files that it names.
        lesson_files, own = self._player.lesson.files, self._lab.world.outside.files
        files = {
            word: lesson_files[word] for word in command.words if word in lesson_files.keys() - own
        }
        attempt = type_line(self._lab, command.line, files, self._observer)
        if lookup := self._player.call("lookupFor", attempt):
            attempt["lookup"] = type_line(self._lab, lookup)["stdout"]
        edit = self._edit
        if edit and edit.file == editor_file(self._step) and f"-f {edit.file}" in command.line:
            lines = edit.after.split("\n")
            attempt["file"] = {
                "text": edit.after,
                "written": [lines[n] for n in edit.written_lines],
            }
        self._attempts.append(attempt)
        self.has_failed = attempt["hasFailed"]

    def watch_for(self, span: Duration) -> None:
        if self._step.do.goal:
            self._runner.run_until(self._observer, {GOAL, RETRY}, span)

    def finish_wait(self) -> str:
        """Play the wait that follows the task, as far ahead as the server's forecast does."""
        run = self._step.run
        if run is None:
            return WAIT_ENDS
        self._runner.keep_marks(self._observer)
        observer = self._observe("run")
        self._runner.play(parse_script("\n".join(run.acts)), lambda _: None, observer)
        self._runner.run_until(observer, {END}, max(run.limit, run.lasts) * limits.FORECAST_LIMITS)
        if END in observer.watch.triggered:
            return WAIT_ENDS
        # Only a wait with a condition gets a forecast, and a time limit.
        return WAIT_SAYS_SO if run.until and scenes.LATE in observer.watch.triggered else ""

    def view(self) -> dict[str, Any]:
        """Return the arguments of the coach's `chooseMessage`, except for the lesson's own text."""
        watch = self._observer.watch
        self._observer.update_near_misses()
        screen = {"challenge": None, "step": self._step.id, "values": self._player.values}
        screen |= {"now": dict(watch.now), "known": self._known}
        if RETRY in watch.triggered or (self._step.do.goal and GOAL in watch.since):
            screen["goal"] = "lost" if RETRY in watch.triggered else "holding"
        if isinstance(self._edit, Draft):
            state = "unapplied" if self._edit.file in self._player.lesson.files else "unsaved"
            screen["edits"] = {"name": self._edit.file, "state": state, "isNewer": True}
        return {
            "attempts": list(self._attempts),
            "screen": screen,
            "tables": read_tables(self._lab),
        }
