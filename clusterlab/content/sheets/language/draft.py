"""State of a cue sheet while it's being parsed."""

import re

import msgspec
from django.utils.translation import gettext

from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.schema import Step
from clusterlab.content.sheets.cues import Body, Cue, Sheet, SheetQuestion
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.language.mistakes import mistake, suggest
from clusterlab.content.texts import Section
from simulation.scenarios import catalogue
from simulation.scenarios.script import ScriptError


class UnknownLesson(Exception):
    """A line needs the sheet's lesson, whose name has already been reported as unknown."""


class CueSource(msgspec.Struct):
    """Where the parts of a cue came from."""

    lines: list[Line] = []
    """The cue's valid statements."""
    commands: list[Line] = []
    """The statement behind each line of the cue's scenes, in order."""
    waits: list[Line] = []
    """The statement behind each scene that has a watch, in order."""
    has_errors: bool = False

    def find(self, *words: str) -> list[Line]:
        """Return the statements that start with one of these keywords."""
        return [line for line in self.lines if line.word in words]


class Draft(msgspec.Struct):
    """The valid part of a cue sheet, and the errors in the rest."""

    sheet: Sheet
    lesson: Lesson | None
    files: dict[str, str]
    """The files that the next line can use."""
    shared_files: dict[str, str] = {}
    """The files from above the first scene, which every scene starts with."""
    errors: list[ScriptError] = []
    sources: list[CueSource] = []
    """One for each cue."""
    undecided: list[SheetQuestion] = []
    """The sheet's own questions that the next `wait` or `until` decides."""
    file_count: int = 0
    has_new_files: bool = False
    """Whether a file was defined after the latest command."""

    @property
    def has_lab(self) -> bool:
        """Whether the headers name a lesson or a scenario that exists."""
        sheet = self.sheet
        return self.lesson is not None if sheet.lesson else sheet.scenario in catalogue.names()

    @property
    def cue(self) -> Cue:
        """The cue that is being parsed."""
        return self.sheet.cues[-1]

    @property
    def is_in_scene_heading(self) -> bool:
        """Whether the latest scene has no cue yet."""
        return bool(self.sheet.scenes) and self.sheet.scenes[-1].first_cue == len(self.sheet.cues)

    @property
    def earlier_cues(self) -> list[Cue]:
        """The cues that the current one can refer to, which are those of its own scene."""
        return self.sheet.cues[self.sheet.scene_at(len(self.sheet.cues)).first_cue : -1]

    def step(self, line: Line, id: str) -> Step:
        """Return a step of the sheet's lesson, or raise ScriptError."""
        if self.lesson is None and self.sheet.lesson:
            raise UnknownLesson
        if self.lesson is None:
            raise mistake(
                line.number,
                gettext(
                    'This line needs a lesson. Name one at the top, as in "# lesson: a-node-dies".'
                ),
            )
        step = self.lesson.structure.step(id)
        if step is None:
            ids = [each.id for each in self.lesson.structure.steps]
            text = gettext('The lesson has no step "{step}".').format(step=id)
            raise mistake(line.number, text, suggest(id, ids))
        return step

    def place(self, line: Line, place: str) -> tuple[Step, str]:
        """Return the step and the phase that STEP/PHASE names, or raise ScriptError."""
        id, _, phase = place.partition("/")
        step = self.step(line, id)
        if phase not in step.phases():
            text = gettext('Step "{step}" has no phase "{phase}".').format(step=id, phase=phase)
            raise mistake(line.number, text, suggest(phase, step.phases()))
        return step, phase

    def section(self, step: Step, phase: str, language: str) -> Section:
        """Return the lesson's text for a phase."""
        assert self.lesson is not None
        return self.lesson.words[language].steps[step.id].parts.get(phase) or Section(0)


def parse_inline(text: str) -> Body:
    """Parse a line into the text pieces that a page renders. It can have `code` and **bold** text."""
    pieces = re.split(r"`([^`]+)`|(?<![\w*/])\*\*(\w[^*`]*)\*\*", text)
    kinds = ("text", "code", "strong")
    return [[[kinds[place % 3], piece] for place, piece in enumerate(pieces) if piece]]
