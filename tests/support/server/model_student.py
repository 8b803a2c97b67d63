"""A new visitor who takes a whole lesson through the server, and solves every task and the challenge themselves.

Along the way, the lesson gets the checks of `make lessons`, and every screen is recorded for the player to draw.
"""

import json
import re
from typing import Any

from clusterlab.content.challenges.loader import SAMPLE_SEED, fill, load_challenge
from clusterlab.content.control_proof import ControlCheck
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.checks import LessonChecks
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.visibility import PictureCheck
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import run_labs
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from clusterlab.runtime.messaging.mailbox import Message, post
from simulation.kernel.units import SECOND
from simulation.scenarios.runner import Runner, Snapshot
from simulation.terminal.sent_requests import collect_latest_request
from tests.support.server.learner import Learner
from tools.gallery.recorder import FrameRecorder

LESSON_DATA = re.compile(r'<script id="lesson" type="application/json">(.*?)</script>', re.S)
TURNS_MAX = 2_000
TYPING_TURN_S, WAITING_TURN_S = 0.25, 1.9
"""A host types one line in each turn, and drops the rest of a longer turn."""
HINTS_DONE_WITHIN = 40 * SECOND


class RecordingLearner(Learner):
    """Keeps what the page is told, in each language."""

    def __init__(self, lesson: Lesson) -> None:
        super().__init__(lesson.name)
        self.content = lesson
        self.screens: dict[str, dict[str, Any]] = {language: {} for language in LANGUAGES}

    def record(self, name: str, frame: dict[str, Any]) -> None:
        korean = self.client.post(
            f"{self.lesson}/act",
            {"do": "poll"},
            content_type="application/json",
            headers={"accept-language": "ko"},
        ).json()
        for language, state in (("en", self.state), ("ko", korean)):
            run = state | {"lab": {"id": "lab", "ws": "/recorded"}}
            self.screens[language][name] = frame | {"run": run}

    def recording(self, language: str) -> dict[str, Any]:
        """Return the screens in the gallery's format."""
        page = self.client.get(self.lesson, headers={"accept-language": language}).text
        return {
            "lesson": json.loads(LESSON_DATA.search(page)[1]),
            "screens": self.screens[language],
        }

    def press(self, do: str, **more: Any) -> None:
        left = self.hosted
        response = self.act(do, **more)
        assert response.status_code == 200, (self.state["at"], do, response.content)
        if self.hosted is not left:
            # A real host also serves the lab that the learner has left, which may have a pin to save.
            self.host._serve([left])


class ModelStudent(RecordingLearner):
    """Gets every prediction wrong, so that later lessons have something to review."""

    def __init__(self, lesson: Lesson, tries_alternatives: bool) -> None:
        super().__init__(lesson)
        self.tries_alternatives = tries_alternatives
        self.checks = LessonChecks(lesson, DEFAULT_SEED)
        self.pictures, self.controls = PictureCheck(lesson), ControlCheck(lesson)
        self.recorder = FrameRecorder(lesson)
        self.task_starts: dict[str, Runner] = {}
        self.challenge_start: Snapshot | None = None

    @property
    def problems(self) -> list[str]:
        found = (*self.checks.problems, *self.pictures.problems, *self.controls.problems)
        return [str(each) for each in found]

    @property
    def watch(self):
        return self.hosted.watching.watch

    def take_lesson(self) -> None:
        self.start()
        self._play_to_the_end("ending")
        if any(step.optional for step in self.content.structure.steps):
            self.press("optional")
            self._play_to_the_end("ending after the optional part")
        self.checks.finish()

    def serve(self, seconds: float = 0.0) -> None:
        with collect_latest_request() as request:
            super().serve(seconds)
        self.recorder.request = request or self.recorder.request

    def _play_to_the_end(self, ending: str) -> None:
        while not self.state["done"]:
            at, phase = self.state["at"], self.state["phase"]
            step = self.content.structure.step(self.state["step"])
            if step.challenge:
                step = fill(step, load_challenge(self.content, SAMPLE_SEED))
            lab, frame = self.hosted.universe, self._visit(step)
            getattr(self, f"_{phase}", self._read)(step)
            assert self.state["at"] != at, f"{at} is a dead end: {self.problems}"
            if self.state["step"] != step.id:
                self.checks.check_workloads(step, lab)
        self.record(ending, frame)

    def _visit(self, step) -> dict[str, Any]:
        lab, phase, stop = self.hosted.universe, self.state["phase"], self.state["stop"]
        self.pictures.visit(lab, step, phase, stop)
        self.controls.visit(lab, step, phase)
        frame = self.recorder.visit(lab, step, phase, stop)
        self.record(self.state["at"], frame)
        return frame

    def _copy_runner(self) -> Runner:
        runner = self.checks.runner_for(self.hosted.universe)
        runner.keep_marks(self.hosted.watching.observer)
        return runner.fork()

    def _type(self, lines: list[str], files: dict[str, str], pace: dict[str, Any]) -> None:
        link = Run.objects.get(link__lab=self.hosted.id).link
        self.lines_typed += 1
        body = {"lines": lines, "files": files, "pace": pace}
        post(link.lab_id, Message("scene", f"typed-{self.lines_typed}", link.actor, "", body))
        self.serve()

    def _serve_until(self, is_done) -> None:
        for _ in range(TURNS_MAX):
            if is_done():
                return
            self.serve(TYPING_TURN_S if self.hosted.typed._pending else WAITING_TURN_S)
        raise AssertionError(f"{self.state['at']} never ends: {self.watch}")

    # --- the phases

    def _read(self, step) -> None:
        self.press("next")

    def _recall(self, step) -> None:
        self.press("answer", choice=step.recall.right)
        self.record(f"{self.state['at']} answered", self.recorder.frames[self.state["at"]])
        self.press("next")

    def _predict(self, step) -> None:
        wrong = next(each for each in step.predict.outcomes if each != step.predict.right)
        self.press("answer", choice=wrong, sure=True)

    def _see(self, step) -> None:
        self.press("answer", choice=step.see.right)

    def _do(self, step) -> None:
        task = step.do
        start = self.task_starts[step.id] = self._copy_runner()
        if task.goal:
            if self.tries_alternatives:
                self.checks.check_alternatives(start, step)
            lines = scenes.solution_lines(task)
        else:
            self.checks.check_output(start.fork(), step)
            lines = [self.checks.terminal_line(step)]
        files = run_labs.build_lines_payload(self.content, lines)["files"]
        self._type(lines, files, scenes.solution_pace(task) if task.goal else {})
        self._serve_until(lambda: self.watch.triggered)
        self.checks.check_task(step, self.watch)
        self.press("next" if task.goal else "looked")

    def _run(self, step) -> None:
        if step.run.asks:
            self.press("next")
        if self.state["forecasting"]:
            self.work()
        assert not self.state["dead_end"], f"{self.state['at']} is called impossible"
        watch, seen = self.watch, 0
        while self.state["phase"] == "run" and self.state["step"] == step.id:
            if self.state["stop"]:
                assert self.state["stop"] in {stop.id for stop in step.run.stops}, self.state["at"]
                self._visit(step)
            else:
                self._serve_until(lambda seen=seen: len(watch.triggered) > seen)
                seen += 1
            self.press("next")
        self.checks.check_run(step, watch)

    def _challenge(self, step) -> None:
        task = load_challenge(self.content, SAMPLE_SEED)
        self.challenge_start = Snapshot.take_uncompressed(self.hosted.universe)
        hints = [f"hint-{number}" for number in range(1, len(task.texts["en"].hints.items))]
        assert len(hints) == len(step.challenge.hints_done)
        assert not any(self._readings(hints)), "a hint is done before the learner acts"

        # These stand for the manifests that a learner would write.
        written = {name: task.files[name] for name in task.files.keys() - task.definition.files}
        self._type(task.definition.solution, written, {})
        self._serve_until(lambda: not self.hosted.typed._pending)
        end = self.hosted.universe.now + HINTS_DONE_WITHIN
        self._serve_until(lambda: self.hosted.universe.now >= end)
        assert all(self._readings(hints)), "a hint is still offered after the solution"

        self.press("test")
        assert self.state["challenge"]["passed"], self.state["challenge"]["checks"]
        assert self.state["challenge"]["result"], "the win has no before and after"
        frame = FrameRecorder(self.content).visit(self.hosted.universe, step, "challenge", "")
        self.record(f"{self.state['at']} passed", frame)
        self.press("next")

    def _readings(self, names: list[str]) -> list[bool]:
        readings = self.hosted.watching.as_row().get("readings", {})
        return [readings[name] is True for name in names]
