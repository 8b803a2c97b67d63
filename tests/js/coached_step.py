"""Acts as a learner in one step of a built-in lesson, and collects what the page would tell them."""

from functools import cache
from itertools import chain
from typing import Any

from clusterlab.content.challenges.loader import SAMPLE_SEED, load_challenge
from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.proof import Playthrough, without_alternatives
from clusterlab.content.lessons.registry import Lesson, course_lessons
from clusterlab.content.lessons.schema import Step
from clusterlab.content.lessons.subjects import names_in
from clusterlab.content.tasks.proof import open_task
from clusterlab.lessons.pages.lesson_page import serialize_lesson
from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.scenarios.runner import Runner
from tests.js.coaching import Call, read_tables, type_line

CHALLENGE = "challenge"
Message = dict[str, Any]


def find_lesson(number: int) -> Lesson:
    """Return a built-in lesson."""
    return next(each for each in course_lessons().values() if each.number == number)


@cache
def _played(number: int, until: str) -> Playthrough:
    playthrough = Playthrough(without_alternatives(find_lesson(number)), seed=7)
    playthrough.play(until)
    return playthrough


class CoachedStep:
    """A step's task, or the lesson's challenge, in a lab of its own."""

    def __init__(self, call: Call, number: int, id: str, until: str = "") -> None:
        """Steps with the same `until` share one playthrough, which ends at that step."""
        self._call, self._lesson = call, find_lesson(number)
        self._screen: dict[str, Any] = {"phase": {}, "challenge": None, "step": id, "values": {}}
        self._attempts: list[dict[str, Any]] = []
        self._speed, self._since = 1.0, ("", 0)
        self.variables: dict[str, str] = {}
        self.shown: list[Message] = []
        """Every message that has been on the screen."""
        self.message: Message = {}
        """The message that is on the screen now."""
        if step := self._lesson.structure.step(id):
            self._open_step(step, _played(number, until or id))
        else:
            self._open_challenge()
        self._screen["known"] = read_tables(self.lab)["problem"]

    def _open_step(self, step: Step, playthrough: Playthrough) -> None:
        assert step.do is not None
        runner = playthrough.kept[step.id].fork()
        self.lab, self._speed = runner.lab, float(step.do.speed)
        self._observer = runner.observe(
            scenes.build_scene(self._lesson.structure, step, "do").watch
        )
        steps = serialize_lesson(self._lesson, "en")["steps"]
        phase = next(each["do"] for each in steps if each["id"] == step.id)
        self._screen |= {"phase": phase, "values": playthrough.read}
        self.files: dict[str, str] = self._lesson.files | self.lab.world.outside.files

    def _open_challenge(self) -> None:
        task = load_challenge(self._lesson, SAMPLE_SEED)
        self.lab, self.variables, self.files = open_task(task).thaw(), task.variables, task.files
        self._observer = Runner(self.lab).observe(None)
        text, solutions = task.texts["en"].task, [task.definition.solution, *task.definition.also]
        about = names_in(chain(*solutions), task.files)
        self._screen["challenge"] = {"text": text.text, "requirements": text.items, "about": about}

    def run(self, line: str, **attempt: Any) -> None:
        """Type a command."""
        attempt |= type_line(self.lab, line, watch=self._observer)
        if lookup := self._call("lookupFor", attempt):
            attempt["lookup"] = type_line(self.lab, lookup)["stdout"]
        self._attempts.append(attempt)
        self._look()

    def press(self, line: str) -> None:
        """Use a control that runs a command."""
        self.run(line, isOffered=True)

    def save(self, name: str, text: str) -> dict[str, Any]:
        """Save a file, and return what the coach knows about it."""
        self.lab.submit(commands.parse({"do": "save-file", "name": name, "text": text}), "", "test")
        original = self.files.get(name, "").split("\n")
        written = [line for line in text.split("\n") if line.strip() and line not in original]
        return {"text": text, "written": written}

    def apply(self, name: str, text: str) -> None:
        """Apply a file from the editor."""
        self.run(f"kubectl apply -f {name}", file=self.save(name, text))

    def wait(self, seconds: int) -> None:
        """Watch the screen for some seconds, or until the step is complete."""
        for _ in range(seconds):
            if self.is_complete:
                return
            self.lab.advance(self.lab.now + int(self._speed * SECOND), watch=self._observer)
            self._look()

    @property
    def is_complete(self) -> bool:
        """Whether the lab has reached the step's goal."""
        return scenes.GOAL in self._observer.watch.came and not self._screen["phase"]["terminal"]

    def _look(self) -> None:
        watch = self._observer.watch
        goal = "holding" if scenes.GOAL in watch.since else None
        goal = "reached" if self.is_complete else "lost" if scenes.RETRY in watch.came else goal
        screen = self._screen | {"now": watch.now, "goal": goal}
        found = self._call("chooseMessage", self._attempts, screen, read_tables(self.lab)) or {}
        key = found.get("name") or found.get("symptom", "")
        if key != self._since[0]:
            self._since = key, self.lab.now
        is_due = (self.lab.now - self._since[1]) / self._speed >= found.get("delayMs", 0)
        self.message = found if is_due else {}
        if self.message and self.message not in self.shown:
            self.shown.append(self.message)
