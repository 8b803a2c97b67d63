"""Checks of a lesson that is being played.

The caller plays the main solutions, on the engine (proof.py) or through the server, and reports each stage. At
each task, the alternative solutions and the near misses are tried on copies of its lab.
"""

import re
import weakref
from collections.abc import Iterator
from contextlib import ExitStack
from functools import cached_property
from pathlib import Path
from typing import Any

from clusterlab.content import packs
from clusterlab.content.files import LESSON_FILE
from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.scenes import END, GOAL, LATE, RETRY, Scene
from clusterlab.content.lessons.schema import Step
from clusterlab.content.problems import Problem, suggest_name
from clusterlab.content.texts import walk_texts
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.lab.conditions.observer import Observer, Watch
from simulation.lab.lab import Lab
from simulation.lab.workloads import list_workloads
from simulation.scenarios.files import read_relative_files
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import PROMPT, ScriptError, parse_script

VALUE = re.compile(r"\{([\w.-]+)\}")
PATIENCE: Duration = 2 * MINUTE
"""A solution must have reached its goal so long after its last line."""


def format_duration(span: Duration) -> str:
    """Format a duration, as in "6 min 11 s"."""
    minutes, seconds = divmod(round(span / SECOND), 60)
    parts = [f"{minutes} min"] if minutes else []
    return " ".join([*parts, f"{seconds} s"] if seconds or not minutes else parts)


class LessonChecks:
    """Collects the problems of one lesson, played with one seed."""

    def __init__(self, lesson: Lesson, seed: int) -> None:
        self.lesson, self.seed = lesson, seed
        self.problems: list[Problem] = []
        self.read: dict[str, dict[str, Any]] = {}
        """Step to the values that its texts can name."""
        self.told: dict[str, list[str]] = {}
        """Step to what was proved of it, for a teacher."""
        self.decided: set[str] = set()
        """Steps whose prediction the lab has answered."""
        self.workloads: set[str] = set()
        """The workloads that existed when a step with `rows` ended."""

    def runner_for(self, lab: Lab) -> Runner:
        """Return a runner whose commands can name the lesson's files."""
        return Runner(lab, self._read_files)

    def _read_files(self, name: str) -> dict[str, str] | None:
        return read_relative_files(self._folder / LESSON_FILE, name)

    @cached_property
    def _folder(self) -> Path:
        """A packed lesson is extracted once, and the copy lasts as long as these checks."""
        stack = ExitStack()
        weakref.finalize(self, stack.close)
        return stack.enter_context(packs.on_disk(self.lesson.folder))

    def check_workloads(self, step: Step, lab: Lab) -> None:
        """Note the workloads that exist when a step ends."""
        if self.lesson.structure.view_of(step).rows:
            self.workloads |= {each.name for each in list_workloads(lab.world.store)}

    def finish(self) -> None:
        """Check what can only be known after the last step."""
        self._check_predictions()
        self._check_values()
        self._check_rows()

    def _check_predictions(self) -> None:
        for step in self.lesson.structure.steps:
            if step.predict is not None and step.id not in self.decided:
                text = "The lab never decides this prediction. Check that the deciding step ends."
                self._wrong(text, *self._path(step, "predict"))

    def _wrong(self, text: str, *path: str | int) -> None:
        self.problems.append(self.lesson.problem(f"{text} (seed {self.seed})", *path))

    def _path(self, step: Step, *rest: str | int) -> tuple[str | int, ...]:
        return ("steps", self.lesson.structure.steps.index(step), *rest)

    # --- something to do

    def terminal_line(self, step: Step) -> str:
        """Return the command of a task that has no goal, with its placeholders filled in."""
        assert step.do is not None
        return VALUE.sub(lambda found: self._value(step, found[1]), step.do.terminal)

    def check_output(self, runner: Runner, step: Step) -> Observer:
        """Run the command of a task that has no goal, and check what it prints."""
        assert step.do is not None
        observer = runner.observe(scenes.build_scene(self.lesson.structure, step, "do").watch)
        runner.lab.advance(runner.lab.now, watch=observer)
        line = self.terminal_line(step)
        output = self._lines(runner, observer, [line], *self._path(step, "do", "terminal"))
        if not re.search(step.do.prints, output, re.MULTILINE):
            text = f'The output of "{line}" does not match prints. It is: {output[:300]!r}'
            self._wrong(text, *self._path(step, "do", "prints"))
        return observer

    def check_alternatives(self, runner: Runner, step: Step) -> None:
        """Try doing nothing, the other solutions and the near misses of a task that is about to start."""
        task, scene = step.do, scenes.build_scene(self.lesson.structure, step, "do")
        assert task is not None
        if self._tried(runner.fork(), scene, [], task.holds + SECOND).watch.triggered.get(GOAL):
            text = "The goal is already true before the learner acts. Make it stricter."
            self._wrong(text, *self._path(step, "do", "goal"))
        for place, lines in enumerate(task.also):
            path = self._path(step, "do", "also", place)
            if (
                GOAL
                not in self._tried(runner.fork(), scene, lines, PATIENCE, *path).watch.triggered
            ):
                self._wrong("This alternative does not reach the goal. Fix it or the goal.", *path)
        for name, lines in task.half.items():
            self._half(runner.fork(), step, scene, name, lines)
        ways, near = len(task.also) + 1, len(task.half)
        misses = "near miss" if near == 1 else "near misses"
        solutions = "solution" if ways == 1 else "solutions"
        self._tell(step, f"tested {ways} {solutions} and {near} {misses}")

    def check_task(self, step: Step, watch: Watch) -> None:
        """Check the result of a task's main solution."""
        if GOAL not in watch.triggered:
            text = "The solution does not reach the goal. Fix it or the goal."
            self._wrong(text, *self._path(step, "do", "solution"))
        self._end(step, watch, GOAL)

    def _tried(
        self, runner: Runner, scene: Scene, lines: list[str], patience: Duration, *path: str | int
    ) -> Observer:
        """Play lines, and wait until the goal came or is out of reach."""
        observer = runner.observe(scene.watch)
        self._lines(runner, observer, lines, *path)
        runner.run_until(observer, {GOAL, RETRY}, patience)
        return observer

    def _half(self, runner: Runner, step: Step, scene: Scene, name: str, lines: list[str]) -> None:
        """Play what must not count, and see that its near miss shows."""
        path = self._path(step, "do", "half", name)
        observer = runner.observe(scene.watch)
        self._lines(runner, observer, lines, *path)
        shown = dict(observer.watch.now)
        ends = runner.lab.now + scenes.RETRY_AFTER + (step.do.holds if step.do else 0) + SECOND
        while runner.lab.now < ends and RETRY not in observer.watch.triggered:
            runner.lab.advance(min(runner.lab.now + SECOND, ends), watch=observer)
            shown |= observer.watch.now
        if GOAL in observer.watch.triggered:
            text = f'"{name}" reaches the goal, but it should not. Fix its commands or the goal.'
            self._wrong(text, *path)
        if step.do is not None and name in step.do.near:
            if name not in shown:
                text = f'These commands do not cause near miss "{name}". Fix them or its condition.'
                self._wrong(text, *path)
            self._keep(step, shown.get(name, {}))

    def _lines(self, runner: Runner, observer: Observer, lines: list[str], *path: str | int) -> str:
        """Play lines, and return what they print."""
        output: list[str] = []
        try:
            runner.play(parse_script("\n".join(lines)), output.append, observer)
        except ScriptError as mistake:
            place = mistake.line - 1
            line = lines[place] if place < len(lines) else ""
            self._wrong(f'Cannot run "{line}": {mistake.text}', *path, place)
        # Let the observer notice conditions that are already true.
        runner.lab.advance(runner.lab.now, watch=observer)
        return "\n".join(line for line in output if not line.startswith(PROMPT))

    # --- time that passes

    def check_run(self, step: Step, watch: Watch) -> None:
        """Check the stops and the end of a run phase."""
        assert step.run is not None
        came = watch.triggered
        for place, stop in enumerate(step.run.stops):
            if stop.id not in came:
                text = f'The lab never reaches the stop "{stop.id}". Check its when condition.'
                self._wrong(text, *self._path(step, "run", "stops", place))
            else:
                self._decide(step, came[stop.id].read, stop.id)
                self._tell(
                    step, f"{stop.id} after {format_duration(came[stop.id].at - watch.started_at)}"
                )
        if LATE in came or END not in came:
            text = "This condition is still false at the time limit. Fix it, or raise the limit."
            self._wrong(text, *self._path(step, "run", "until"))
        self._end(step, watch, END)

    # --- what came of it

    def _end(self, step: Step, watch: Watch, stop: str) -> None:
        for name, text in watch.errors.items():
            self._wrong(f'Cannot evaluate "{name}": {text}', *self._path(step))
        mark = scenes.moment_mark(step)
        if mark in watch.stops and mark not in watch.marks:
            text = "The step ends before this moment comes. Fix its condition, or shorten holds."
            self._wrong(text, *self._path(step, "after", "moment"))
        came = watch.triggered.get(stop)
        if came is not None:
            if stop == END:
                self._tell(step, f"ends after {format_duration(came.at - watch.started_at)}")
            self._keep(step, came.read)
            self._decide(step, came.read)
            way = scenes.alternative_ending(came.read, step.run) if step.run and stop == END else ""
            if way:
                text = (
                    f'The solution triggers the alternative ending "{way}". Narrow its condition.'
                )
                self._wrong(text, *self._path(step, "run", "ways", way))

    def _tell(self, step: Step, what: str) -> None:
        self.told.setdefault(step.id, []).append(what)

    def _keep(self, step: Step, read: dict[str, Any]) -> None:
        mine = self.read.setdefault(step.id, {})
        mine.update({name: value for name, value in read.items() if value is not None})

    def _decide(self, step: Step, read: dict[str, Any], stop: str = "") -> None:
        """Check that only the right answer is true, at the end of a step and at a prediction's stop."""
        for each in self.lesson.structure.steps:
            asked = each.predict
            if asked is None or (asked.decided or each.id) != step.id:
                continue
            if f"{each.id}={asked.right}" not in read or stop not in ("", asked.stop):
                continue
            self.decided.add(each.id)
            true = [letter for letter in asked.outcomes if read.get(f"{each.id}={letter}") is True]
            if true != [asked.right]:
                came = " and ".join(true) or "none"
                text = (
                    f"Only answer {asked.right} should come true, but {came} did. "
                    "Fix right or outcomes."
                )
                self._wrong(text, *self._path(each, "predict", "outcomes"))
            elif not stop:
                self._tell(each, f"answer {asked.right} comes true")

    def _value(self, step: Step, name: str) -> str:
        """Return a value that a line for the terminal names in braces."""
        owner, _, value = name.rpartition(".")
        found = self.read.get(owner or step.id, {}).get(value)
        if found is None:
            text = f"{{{name}}} has no value yet. Define it under values in an earlier step."
            self._wrong(text, *self._path(step, "do", "terminal"))
        return str(found)

    def _check_rows(self) -> None:
        """Check that every name under `rows` was a workload at some point."""
        structure = self.lesson.structure
        lists = {
            self._path(step, "rows"): step.rows or []
            for step in structure.steps
            if not step.challenge
        }
        for path, names in {("rows",): structure.rows, **lists}.items():
            for name in sorted(set(names) - self.workloads):
                hint = suggest_name(name, sorted(self.workloads))
                self._wrong(f'The lab has no workload named "{name}". {hint}', *path)

    def _check_values(self) -> None:
        """Check that every placeholder in the text got a value during the playthrough."""
        for language in self.lesson.languages:
            for id, said in self.lesson.words[language].steps.items():
                for name in _values_in(said):
                    owner, _, value = name.rpartition(".")
                    if value not in self.read.get(owner or id, {}):
                        text = (
                            f'{language}.md uses {{{name}}} in step "{id}", but it never gets '
                            "a value. Check its expression under values."
                        )
                        step = self.lesson.structure.step(owner or id)
                        assert step is not None
                        self._wrong(text, *self._path(step))


def _values_in(said: Any) -> Iterator[str]:
    for text in walk_texts(said):
        yield from (piece[1] for piece in text if piece[0] == "value")
