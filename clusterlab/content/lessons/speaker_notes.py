"""Parser for a lesson's speaker notes, which say how to teach it as a class. Learners never see them.

    [plug/predict]
    note Ask students to answer on their own.
    note.ko 상의하지 말고 혼자 답하게 해 주세요.

A heading names one cue of the class, and the lines below it follow the style of a cue sheet.
docs/lessons.md describes the keywords, and content/sheets/generator.py builds the class.
"""

import re

import msgspec

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons.schema import Step, Structure, editor_file
from clusterlab.content.problems import Problem, suggest_name
from simulation.scenarios.script import ScriptError, parse_script

FILE = "speaker-notes.txt"
END = "end"
"""The heading of the class's closing cue. After `own`, it means the end of the lesson."""
TEXTS = ("before", "note", "show")
"""Keywords that take a language suffix."""
ONLY_IN = {
    "show": ("say", "do", "run", "after", "challenge", "rule", END),
    "skip": ("say", "do", "run", "see", "after"),
    "own": ("do",),
    "with": ("do",),
    "edit": ("do",),
}
"""The phases in which a keyword has an effect. The other keywords work everywhere."""
KEYWORDS = (
    *TEXTS,
    "minutes",
    "skip",
    "own",
    "with",
    "edit",
    "display",
    "picture",
    "mark",
    "output",
)


class CueNotes(msgspec.Struct):
    """The notes under one heading."""

    line: int = 0
    texts: dict[str, dict[str, list[str]]] = {}
    """Paragraphs by keyword and language."""
    minutes: int = 0
    skip: bool = False
    own: str | None = None
    """Makes the task self-paced. With END, students continue to the end of the lesson."""
    command: str = ""
    """Performs the task instead of the lesson's solution."""
    edited: str = ""
    """The editor's file after the change that the task asks for."""
    screen: list[str] = []
    """Lines that go into the cue sheet unchanged."""


class _InvalidLine(Exception):
    """A line of the notes has a mistake."""


def class_phases(step: Step) -> list[str]:
    """Return the phases that a step has in a class. `run` performs the task, and `verdict` shows the result."""
    found = {
        "say": step.say,
        "predict": step.predict,
        "do": step.do,
        "run": step.do or step.run,
        "see": step.see and step.see.right,
        "verdict": step.predict,
        "after": step.after,
        "challenge": step.challenge,
        "rule": step.rule,
    }
    return [phase for phase, is_there in found.items() if is_there]


class NotesParser:
    """Parses one file of notes and collects its problems."""

    def __init__(self, file: str, structure: Structure, files: dict[str, str]) -> None:
        self.file, self.structure, self.files = file, structure, files
        self.notes: dict[str, CueNotes] = {}
        self.problems: list[Problem] = []

    def read(self, content: str, is_bilingual: bool) -> dict[str, CueNotes]:
        """Return the notes by heading. A lesson in both languages needs each note in both."""
        place: str | None = None
        for number, line in enumerate(map(str.strip, content.splitlines()), 1):
            try:
                if line.startswith("["):
                    # If the heading is invalid, its lines aren't reported too.
                    place = ""
                    place = self._heading(line.strip("[] "), number)
                elif line and not line.startswith("#") and place != "":
                    self._line(place, line)
            except _InvalidLine as mistake:
                self.problems.append(Problem(self.file, number, str(mistake)))
        if is_bilingual:
            self._compare_languages()
        return self.notes

    def _heading(self, place: str, number: int) -> str:
        if place in self.notes:
            raise _InvalidLine(f'The heading "{place}" appears twice. Remove one.')
        if place != END:
            id, _, phase = place.partition("/")
            step = self.structure.step(id)
            if step is None:
                ids = [each.id for each in self.structure.steps]
                raise _InvalidLine(f'The lesson has no step "{id}". {suggest_name(id, ids)}')
            if phase not in (phases := class_phases(step)):
                hint = suggest_name(phase, phases)
                raise _InvalidLine(f'In a class, step "{id}" has no phase "{phase}". {hint}')
        self.notes[place] = CueNotes(number)
        return place

    def _line(self, place: str | None, line: str) -> None:
        if place is None:
            raise _InvalidLine('Add a heading above this line, such as "[STEP/say]".')
        first, rest, *_ = *line.split(maxsplit=1), ""
        word, _, language = first.partition(".")
        if word not in KEYWORDS or (language and word not in TEXTS):
            raise _InvalidLine(f'Unknown keyword "{first}". {suggest_name(first, KEYWORDS)}')
        id, _, phase = place.rpartition("/")
        if phase not in ONLY_IN.get(word, (phase,)):
            raise _InvalidLine(f'"{word}" only works in these phases: {", ".join(ONLY_IN[word])}.')
        if not rest and word not in ("skip", "own"):
            raise _InvalidLine(f'The line is incomplete. Add something after "{first}".')
        notes = self.notes[place]
        if word in TEXTS:
            language = language or LANGUAGES[0]
            if language not in LANGUAGES:
                hint = suggest_name(language, LANGUAGES)
                raise _InvalidLine(f'Unknown language "{language}". {hint}')
            notes.texts.setdefault(word, {}).setdefault(language, []).append(rest)
        else:
            self._set(id, notes, word, rest)

    def _set(self, id: str, notes: CueNotes, word: str, rest: str) -> None:
        if word == "skip":
            notes.skip = True
        elif word == "own":
            notes.own = _matching(f"({END})?", rest, f'Write "own" or "own {END}".')
        elif word == "minutes":
            notes.minutes = int(_matching("[1-9][0-9]?", rest, "Use a number from 1 to 99."))
        elif word == "with":
            notes.command = _command(rest)
        elif word == "edit":
            notes.edited = self._edit(id, notes, rest)
        else:
            self._check_screen(word, rest)
            notes.screen.append(f"{word} {rest}")

    def _edit(self, id: str, notes: CueNotes, change: str) -> str:
        step = self.structure.step(id)
        assert step is not None
        name = editor_file(step)
        if name not in self.files:
            raise _InvalidLine(
                "This task doesn't open one of the lesson's manifests in the editor."
            )
        old, arrow, new = map(str.strip, change.partition("=>"))
        text = notes.edited or self.files[name]
        if not (old and arrow and old in text):
            raise _InvalidLine(f'Write "edit OLD => NEW", where OLD is text from {name}.')
        return text.replace(old, new, 1)

    def _check_screen(self, word: str, rest: str) -> None:
        if word == "output":
            _matching("keep|hide", rest, 'Write "output keep" or "output hide".')
        elif word == "picture":
            places = [
                f"{step.id}/{each}" for step in self.structure.steps for each in step.phases()
            ]
            if rest not in places:
                raise _InvalidLine(
                    f'The lesson has no phase "{rest}". {suggest_name(rest, places)}'
                )
        elif word == "display" and not rest.startswith("$ "):
            name, _, text = rest.partition(" at ")
            if name not in self.files:
                hint = suggest_name(name, list(self.files))
                raise _InvalidLine(f'The lesson has no file "{name}". {hint}')
            if text not in self.files[name]:
                raise _InvalidLine(f'No line of {name} contains "{text}".')

    def _compare_languages(self) -> None:
        for place, notes in self.notes.items():
            for word, written in notes.texts.items():
                for language in set(LANGUAGES) - written.keys():
                    missing = word if language == LANGUAGES[0] else f"{word}.{language}"
                    text = f'"{place}" has "{word}" in only one language. Add a "{missing}" line.'
                    self.problems.append(Problem(self.file, notes.line, text))


def _matching(pattern: str, text: str, advice: str) -> str:
    if not re.fullmatch(pattern, text):
        raise _InvalidLine(f'Invalid value "{text}". {advice}')
    return text


def _command(line: str) -> str:
    try:
        parse_script(line)
    except ScriptError as mistake:
        raise _InvalidLine(f'Cannot run "{line}": {mistake.text}') from None
    return line
