"""Data model of a parsed cue sheet. The parser is in language/."""

from functools import cache
from typing import Any

import msgspec

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.scenes import Scene
from clusterlab.content.lessons.schema import Step
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.schema import Task
from clusterlab.content.texts import Text
from clusterlab.transactions import unlocked
from simulation.scenarios import catalogue

Body = list[Text]
"""Paragraphs, as lessons have them."""
LocalizedText = dict[str, Body]
"""Paragraphs by language. Text that is written in only one language is shown to everyone."""


class CuePart(msgspec.Struct):
    """One part of a cue: what happens in the shared lab, and what the class then waits for."""

    scene: Scene
    step: str = ""
    """The step of the lesson that it is taken from, whose words are said at its stops."""
    phase: str = ""
    files: dict[str, str] = {}
    """The cue sheet's files that its lines refer to, by name."""


class Display(msgspec.Struct):
    """A file or a command that a cue puts on every screen."""

    text: str
    name: str = ""
    """The file's name. It's empty for commands, which are shown at a prompt but not run."""
    lines: list[int] = []
    """The lines to point out, counted from 1."""


class SheetQuestion(msgspec.Struct):
    """A question as the cue sheet defines it."""

    key: str
    """The step of the lesson, `wait` or `wait/see`, or the cue's own name."""
    text: LocalizedText = {}
    answers: dict[str, dict[str, Text]] = {}
    """Language to letter to answer."""
    right: str = ""
    outcomes: dict[str, str] = {}
    """Letter to what is true if it came so."""
    is_of_run: bool = False
    """A run of the lesson decides it, later."""
    is_revealed_later: bool = False
    """A later cue reveals the right answer."""

    @property
    def is_decided_later(self) -> bool:
        """Return whether the right answer stays hidden when the votes are shown."""
        return self.is_of_run or self.is_revealed_later or bool(self.outcomes)


class SelfPacedRange(msgspec.Struct):
    """The part of the lesson that learners work through in their individual labs."""

    step: str = ""
    until: str = ""


class Cue(msgspec.Struct):
    """One press of the blue button."""

    line: int
    minute: int | None = None
    """Counted from the start of the class, although a scene's cues are written from the scene's start."""
    note: LocalizedText = {}
    """What the instructor says before it happens; nobody else sees it."""
    after: LocalizedText = {}
    """What they say once it has happened, until the next press."""
    show: LocalizedText = {}
    """The text that every screen shows."""
    is_owner: bool = False
    """The shop's owner says that text."""
    step: str = ""
    """The step of the lesson that it comes to."""
    light: list[str] = []
    """What is lit in the picture, as the lesson has it."""
    phase: str = ""
    """The phase of that step whose text it shows, if any."""
    view: dict[str, Any] = {}
    """The fields of the lesson format's View that this cue changes."""
    parts: list[CuePart] = []
    terminal: str = ""
    """A command to run in the terminal. The projector shows its output."""
    mark: str = ""
    """How the line of it begins that matters."""
    question: SheetQuestion | None = None
    recall: str = ""
    """The key of an earlier question: what was answered is shown again, beside what came."""
    reveal: str = ""
    """The key of an earlier question whose right answer this cue shows."""
    dismiss: bool = False
    """Takes the question off the screens."""
    own: SelfPacedRange | None = None
    together: bool = False
    restart: str | None = None
    """Restarts the shared lab with this lesson step's setup, or with its scene's or class's if empty."""
    display: Display | None = None
    highlight: tuple[str, str] | None = None
    """The kind and key of an object to point at on every screen."""
    zoom: tuple[str, str] | None = None
    """The kind and key of an object whose close-up opens. An empty kind returns to the shop."""
    url: str = ""
    """A page of the lab's app to show on every screen."""
    output: str = ""
    """`keep` leaves the previous cue's terminal on the screens, and `hide` keeps this cue's commands off them."""
    bookmark: str = ""
    """Bookmarks the shared lab under this name, before the cue's commands run."""
    revisit: str = ""
    """Returns the shared lab to the bookmark with this name, before the cue's commands run."""
    is_copy: bool = False
    """Self-paced work starts with a new copy of the shared lab, even in a class that has a lesson."""

    @property
    def is_empty(self) -> bool:
        """Tell whether nothing happens in it, and nothing is shown."""
        is_visible = self.show or self.view or self.display or self.highlight or self.url
        is_active = self.zoom or self.together or self.bookmark or self.reveal or self.dismiss
        return self.kind == "say" and not (is_visible or is_active)

    @property
    def kind(self) -> str:
        """Return what it does, in a word."""
        if self.question is not None:
            return "ask"
        if self.own is not None:
            return "own"
        if self.recall:
            return "recall"
        if any(part.scene.watch for part in self.parts):
            return "run"
        return "act" if self.parts or self.revisit or self.restart is not None else "say"


class SheetScene(msgspec.Struct):
    """A few minutes of cues with their own starting lab, which can be skipped, repeated or moved."""

    name: str
    line: int
    first_cue: int
    start: int
    """The minute of the class at which it's planned to start."""
    scenario: str
    title: dict[str, str] = {}
    minutes: int = 0
    homework: list[str] = []
    """The names of the lessons that practice it."""

    @property
    def content(self) -> str:
        """The text of its lab's scenario. It's a free lab's, but a sheet without scenes has no load balancers."""
        return _read_scenario(self.scenario, is_free=bool(self.name))


@cache
@unlocked
def _read_scenario(name: str, is_free: bool) -> str:
    return catalogue.free_lab_content(name) if is_free else catalogue.content_of(name)


class Sheet(msgspec.Struct):
    """A whole cue sheet."""

    title: dict[str, str]
    lesson: str = ""
    scenario: str = ""
    minutes: int = 0
    cues: list[Cue] = []
    scenes: list[SheetScene] = []
    """Empty if the sheet has no `scene` line. All of its cues then share one lab."""
    edition: Lesson | None = None
    """The edition of its lesson that the cues refer to."""
    survival: str = ""
    """The name of the survival challenge whose lab and chaos test the class uses."""
    goal: LocalizedText = {}
    """What a design has to survive in that challenge, and its budget."""

    @property
    def challenge(self) -> Task | None:
        """The survival challenge. A whole class gets the same variant, so that designs can be compared."""
        return all_tasks().get(self.survival) if self.survival else None

    @property
    def steps(self) -> list[Step]:
        """The lesson steps that the class counts. Optional ones only count if a cue sends students there."""
        if self.edition is None:
            return []
        structure, assigned = self.edition.structure, {cue.step for cue in self.cues if cue.own}
        has_optional = any(step.optional and step.id in assigned for step in structure.steps)
        return structure.steps if has_optional else structure.main_steps

    def task_text(self, step_id: str) -> LocalizedText:
        """Return what a step asks students to do. A challenge has variants, so this is its reminder."""
        lesson = self.edition
        if lesson is None or (step := lesson.structure.step(step_id)) is None:
            return {}
        if step.challenge:
            return {language: words.steps[step.id].text for language, words in lesson.words.items()}
        return lesson.said(step.id, "do") if step.do else {}

    @property
    def is_demo(self) -> bool:
        """Return whether the class has no script."""
        return not self.lesson and len(self.cues) == 1 and self.cues[0].is_empty

    def scene_at(self, cue: int) -> SheetScene:
        """Return the scene that a cue belongs to. A sheet without scenes is one scene."""
        whole = SheetScene("", 1, 0, 0, self.scenario, self.title, self.minutes)
        return next((each for each in reversed(self.scenes) if each.first_cue <= cue), whole)

    def close_up_at(self, cue: int) -> tuple[str, str] | None:
        """Return the kind and key of the object that the scene's cues have opened by this one."""
        earlier = reversed(self.cues[self.scene_at(cue).first_cue : cue + 1])
        zoom = next((each.zoom for each in earlier if each.zoom), None)
        return zoom if zoom and zoom[0] else None

    def asked(self, key: str) -> SheetQuestion | None:
        """Return a question that is asked in it, by its key."""
        found = (cue.question for cue in self.cues if cue.question is not None)
        return next((each for each in found if each.key == key), None)


def localize(words: dict[str, Any], language: str) -> Any:
    """Return the text for a language, falling back to the language that it was written in."""
    return words.get(language) or next(iter(words.values()), "")
