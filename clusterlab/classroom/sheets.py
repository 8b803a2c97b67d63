"""Cue sheet parser.

A cue sheet describes a class in an extension of the script language:

    # title: A node dies
    # lesson: a-node-dies

    cue 24
    note Nobody is going to help. How long will that last?
    ask wait

`cue` starts a cue and gives its minute. The lines below it are script commands (`power-off worker-3`,
`kubectl scale deployment pay --replicas=2`, `wait 50s`), `until CONDITION`, or keywords from this module's
table. Every keyword that shows text takes a language suffix: `note.ko` is `note` in Korean.
"""

import re
from collections.abc import Callable, Iterator
from difflib import get_close_matches
from functools import lru_cache
from typing import Any, NamedTuple

from clusterlab.classroom import limits
from clusterlab.classroom.cues import (
    Body,
    Cue,
    CuePart,
    LocalizedText,
    SelfPacedRange,
    Sheet,
    SheetQuestion,
)
from clusterlab.lessons import scenes
from clusterlab.lessons.problems import suggest_name
from clusterlab.lessons.registry import LANGUAGES, Lesson, all_lessons
from clusterlab.lessons.scenes import END, LATE, REAL_TIME_PACE, Scene
from clusterlab.lessons.structure import APPS, COLUMNS, EXPLANATIONS, FIRST, NEW, VIEWS, Step
from clusterlab.lessons.texts import Section
from clusterlab.runtime import pacer
from simulation.lab.commands import FAULTS
from simulation.lab.conditions.expressions import compile_expression
from simulation.scenarios import catalogue, script
from simulation.scenarios.script import ScriptError, parse_duration
from simulation.shell.errors import CommandError

HEADERS = ("title", "lesson", "scenario", "minutes")
AUTO: dict[str, Any] = {"paused": False, "mode": "auto"}
SPEEDS = [f"{speed:g}" for speed in pacer.SPEEDS]
LATE_AFTER_MS = 30 * 60 * 1000
"""Lab time after which `until` stops waiting for its condition."""


class Line(NamedTuple):
    """A line of a sheet, taken apart."""

    number: int
    word: str
    language: str
    rest: str


def parse_sheet(text: str) -> Sheet:
    """Parse a cue sheet. If it's invalid, raise an error that gives the line and the reason."""
    if len(text) > limits.SHEET_LETTERS_MAX:
        raise ScriptError(
            1, f"The cue sheet is too long. Use at most {limits.SHEET_LETTERS_MAX:,} characters."
        )
    name = exact_headers(text).get("lesson", (0, ""))[1]
    return _read(text, all_lessons().get(name))


@lru_cache(maxsize=200)
def _read(text: str, lesson: Lesson | None) -> Sheet:
    """Remember a sheet for as long as its lesson is the same: an author's is another one after each change."""
    return SheetParser(text).sheet


def exact_headers(text: str) -> dict[str, tuple[int, str]]:
    """Return each header's line number and value. Other spellings are comments (headers.py)."""
    found: dict[str, tuple[int, str]] = {}
    for number, line in enumerate(text.splitlines(), 1):
        name, colon, value = line.removeprefix("#").partition(":")
        if line.startswith("#") and colon and name.strip().partition(".")[0] in HEADERS:
            found[name.strip()] = (number, value.strip())
        elif line.strip() and not line.startswith("#"):
            break
    return found


def parse_inline(text: str) -> Body:
    """Parse a line into the text pieces that a page renders. Text in backticks becomes code."""
    pieces = re.split(r"`([^`]+)`", text)
    kinds = ("text", "code")
    return [[[kinds[place % 2], piece] for place, piece in enumerate(pieces) if piece]]


class SheetParser:
    """Parses one cue sheet."""

    def __init__(self, text: str) -> None:
        headers = exact_headers(text)
        self.lesson = self._lesson(*headers.get("lesson", (0, "")))
        self.sheet = self._begun(headers)
        self.undecided: list[SheetQuestion] = []
        """The sheet's own questions, until the next time that passes decides them."""
        for line in _lines(text):
            self._take(line)
        if not self.sheet.cues:
            self.sheet.cues = [Cue(1)]
        for cue in self.sheet.cues:
            self._check(cue)
            if cue.is_empty:
                # Then what is said is all that it has.
                cue.note, cue.after = {}, cue.note

    def _lesson(self, line: int, name: str) -> Lesson | None:
        known = all_lessons()
        if name and name not in known:
            raise ScriptError(line, f'Unknown lesson "{name}". {suggest_name(name, list(known))}')
        return known.get(name)

    def _begun(self, headers: dict[str, tuple[int, str]]) -> Sheet:
        line, scenario = headers.get("scenario", (0, ""))
        if scenario and scenario not in catalogue.names():
            raise ScriptError(
                line, f'Unknown scenario "{scenario}". {suggest_name(scenario, catalogue.names())}'
            )
        line, minutes = headers.get("minutes", (0, "0"))
        if not re.fullmatch("[0-9]{1,3}", minutes):
            raise ScriptError(line, f'Set minutes to a whole number up to 999, not "{minutes}".')
        title = {
            language: headers[name][1]
            for language in LANGUAGES
            for name in (f"title.{language}", "title")
            if name in headers and not (name == "title" and f"title.{language}" in headers)
        }
        if not title and self.lesson is not None:
            title = {language: words.title for language, words in self.lesson.words.items()}
        name = self.lesson.name if self.lesson else ""
        return Sheet(title, name, scenario or catalogue.DEFAULT, int(minutes))

    def _take(self, line: Line) -> None:
        cues = self.sheet.cues
        if line.word == "cue":
            if not re.fullmatch("[0-9]{0,3}", line.rest):
                raise ScriptError(
                    line.number, f'Expected a minute, as in "cue 15", but found "{line.rest}".'
                )
            cues.append(Cue(line.number, int(line.rest) if line.rest else None))
            if len(cues) > limits.CUES_MAX:
                raise ScriptError(line.number, f"Too many cues. Use at most {limits.CUES_MAX}.")
            return
        if not cues:
            raise ScriptError(line.number, 'This line is not part of a cue. Add "cue 0" above it.')
        if line.word in _WORDS:
            if line.word not in _NEEDS_NOTHING and not line.rest:
                raise ScriptError(
                    line.number, f'The line is incomplete. Add something after "{line.word}".'
                )
            _WORDS[line.word](self, cues[-1], line)
        else:
            self._act(cues[-1], line)

    def _check(self, cue: Cue) -> None:
        asked = cue.question
        if asked is None:
            return
        for language in asked.answers:
            letters = "".join(asked.answers[language])
            if letters not in ("ab", "abc", "abcd"):
                raise ScriptError(
                    cue.line, "A question needs two to four answers. Letter them a to d, in order."
                )
        if not asked.answers:
            raise ScriptError(
                cue.line, 'This question has no answers. Add lines such as "answer a Yes".'
            )

    # --- words

    def _say(self, cue: Cue, line: Line) -> None:
        name = "after" if line.word == "note" and not cue.is_empty else line.word
        words: LocalizedText = getattr(cue, name)
        setattr(
            cue,
            name,
            {**words, line.language: words.get(line.language, []) + parse_inline(line.rest)},
        )

    def _quote(self, cue: Cue, line: Line) -> None:
        """What a lesson says at a place is shown."""
        step, phase = self._place(line, line.rest)
        cue.step, cue.phase = step.id, phase
        cue.light = getattr(getattr(step, phase), "light", [])
        for language in LANGUAGES:
            section = self._section(step, phase, language)
            cue.show = {**cue.show, language: section.text or section.items}

    def _section(self, step: Step, phase: str, language: str) -> Section:
        assert self.lesson is not None
        return self.lesson.words[language].steps[step.id].parts.get(phase) or Section(0)

    def _place(self, line: Line, text: str) -> tuple[Step, str]:
        id, _, phase = text.partition("/")
        step = self._step(line, id)
        if phase not in step.phases():
            phases = step.phases()
            raise ScriptError(
                line.number, f'Step "{id}" has no phase "{phase}". {suggest_name(phase, phases)}'
            )
        return step, phase

    def _step(self, line: Line, id: str) -> Step:
        if self.lesson is None:
            raise ScriptError(
                line.number,
                'This line needs a lesson. Name one at the top, as in "# lesson: a-node-dies".',
            )
        step = self.lesson.structure.step(id)
        if step is None:
            ids = [each.id for each in self.lesson.structure.steps]
            raise ScriptError(
                line.number, f'The lesson has no step "{id}". {suggest_name(id, ids)}'
            )
        return step

    # --- the picture

    def _view(self, cue: Cue, line: Line) -> None:
        value: str | tuple[str, ...]
        names = tuple(line.rest.replace(",", " ").split())
        if line.word == "rows":
            value = () if names == ("all",) else names
        elif line.word == "columns":
            value = _columns(line, names)
        else:
            value = _choice(line, line.rest, VIEWS if line.word == "view" else EXPLANATIONS)
        # Only the Apps view has rows, columns and explanations.
        cue.view = {"view": APPS, **cue.view, line.word: value}

    # --- questions

    def _ask(self, cue: Cue, line: Line) -> None:
        id, _, phase = line.rest.partition("/")
        if self.lesson is not None and self.lesson.structure.step(id) is not None:
            cue.question, cue.step = self._of_lesson(line, id, phase or "predict"), id
            return
        if cue.question is None:
            cue.question = SheetQuestion(f"cue-{len(self.sheet.cues)}")
            self.undecided.append(cue.question)
        cue.question.text = {**cue.question.text, line.language: parse_inline(line.rest)}

    def _of_lesson(self, line: Line, id: str, phase: str) -> SheetQuestion:
        step, phase = self._place(line, f"{id}/{phase}")
        if phase == "predict" and step.predict is not None:
            asked = SheetQuestion(id, right=step.predict.right, is_of_run=True)
        elif phase == "see" and step.see is not None and step.see.right:
            asked = SheetQuestion(
                f"{id}/see", right=step.see.right, is_of_run=bool(step.see.outcomes)
            )
        else:
            raise ScriptError(
                line.number,
                f'Cannot ask "{id}/{phase}". Use a predict phase, or a see phase that sets right.',
            )
        for language in LANGUAGES:
            section = self._section(step, phase, language)
            asked.text[language], asked.answers[language] = section.text, section.answers
        return asked

    def _answer(self, cue: Cue, line: Line) -> None:
        letter, text = self._lettered(cue, line)
        asked = cue.question
        assert asked is not None
        answers = asked.answers.get(line.language, {})
        asked.answers = {**asked.answers, line.language: {**answers, letter: parse_inline(text)[0]}}

    def _when(self, cue: Cue, line: Line) -> None:
        letter, source = self._lettered(cue, line)
        assert cue.question is not None
        cue.question.outcomes = {**cue.question.outcomes, letter: _condition(line, source)}

    def _right(self, cue: Cue, line: Line) -> None:
        letter, _ = self._lettered(cue, line, has_text=False)
        assert cue.question is not None
        cue.question.right = letter

    def _lettered(self, cue: Cue, line: Line, has_text: bool = True) -> tuple[str, str]:
        letter, text = _split_word(line.rest)
        if cue.question is None:
            raise ScriptError(
                line.number, f'"{line.word}" needs a question. Add an "ask" line above it.'
            )
        if letter not in ("a", "b", "c", "d") or (has_text and not text.strip()):
            more = ", then its text or condition" if has_text else ""
            raise ScriptError(
                line.number, f'After "{line.word}", write a letter from a to d{more}.'
            )
        return letter, text.strip()

    def _recall(self, cue: Cue, line: Line) -> None:
        """An earlier question: a lesson's by its name, one of the sheet's own by its minute."""
        earlier = [each for each in self.sheet.cues[:-1] if each.question is not None]
        names = {str(each.minute): each.question.key for each in earlier if each.question}
        names |= {key: key for key in names.values()}
        if line.rest not in names:
            raise ScriptError(
                line.number,
                f'No earlier question is named "{line.rest}". {suggest_name(line.rest, list(names))}',
            )
        cue.recall = names[line.rest]

    # --- what happens

    def _act(self, cue: Cue, line: Line) -> None:
        text = f"{line.word} {line.rest}".strip()
        if line.word not in {*FAULTS, *script.TERMINAL_COMMANDS, *script.SCRIPT_VERBS}:
            raise ScriptError(
                line.number, f'Unknown command "{line.word}". {_first_word(line.word)}'
            )
        try:
            script.parse_script(text)
        except ScriptError as mistake:
            raise ScriptError(line.number, mistake.text) from None
        if line.word in ("settle", "request"):
            raise ScriptError(
                line.number, f'"{line.word}" only works in scripts. Use "wait" or "until" instead.'
            )
        last = cue.parts[-1] if cue.parts else None
        if last is None or last.scene.watch is not None:
            cue.parts.append(CuePart(Scene(pace=REAL_TIME_PACE, lines=[text])))
        else:
            last.scene.lines = [*last.scene.lines, text]

    def _wait(self, cue: Cue, line: Line) -> None:
        lasts, _, speed = " ".join(line.rest.split()).partition(" at ")
        if speed and speed not in SPEEDS:
            raise ScriptError(line.number, f"Invalid speed. Choose from: {', '.join(SPEEDS)}.")
        try:
            stops: dict[str, dict[str, object]] = {END: {"after": parse_duration(lasts)}}
        except CommandError as problem:
            raise ScriptError(line.number, problem.text) from None
        self._pass_time(cue, stops, {"paused": False, "speed": float(speed)} if speed else AUTO)

    def _until(self, cue: Cue, line: Line) -> None:
        when = _condition(line, line.rest)
        self._pass_time(cue, {END: {"when": when}, LATE: {"after": LATE_AFTER_MS}})

    def _pass_time(
        self, cue: Cue, stops: dict[str, dict[str, object]], pace: dict[str, Any] = AUTO
    ) -> None:
        reads = {
            f"{asked.key}={letter}": when
            for asked in self.undecided
            for letter, when in asked.outcomes.items()
        }
        self.undecided = []
        lines: list[str] = []
        if cue.parts and cue.parts[-1].scene.watch is None:
            lines = cue.parts.pop().scene.lines
        cue.parts.append(CuePart(Scene(pace, {"stops": stops, "reads": reads}, lines)))

    def _do(self, cue: Cue, line: Line) -> None:
        step, phase = self._place(line, f"{line.rest}/do")
        assert self.lesson is not None and step.do is not None
        scene = scenes.build_scene(self.lesson.structure, step, phase)
        typed = _typed(step)
        if not typed and "{" not in step.do.terminal:
            cue.terminal = step.do.terminal
        for text in typed:
            word, _, lasts = text.partition(" ")
            if word == "wait":
                stops = {END: {"after": parse_duration(lasts)}}
                earlier = Scene(AUTO, {"stops": stops, "reads": {}}, scene.lines)
                cue.parts.append(CuePart(earlier, step.id, phase))
                scene.lines = []
            else:
                scene.lines = [*scene.lines, text]
        cue.parts.append(CuePart(scene, step.id, phase))
        cue.step = step.id

    def _mark(self, cue: Cue, line: Line) -> None:
        cue.mark = line.rest

    def _run(self, cue: Cue, line: Line) -> None:
        step, phase = self._place(line, f"{line.rest}/run")
        assert self.lesson is not None
        scene = scenes.build_scene(self.lesson.structure, step, phase)
        cue.parts.append(CuePart(scene, step.id, phase))
        cue.step = step.id

    # --- who is where

    def _own(self, cue: Cue, line: Line) -> None:
        rest = " ".join(line.rest.split())
        found = re.fullmatch(r"(?!until\b)(\S*) *(?:until (\S+))?", rest) or re.fullmatch(
            r"()until (\S+)", rest
        )
        if found is None:
            raise ScriptError(
                line.number, 'Write "own STEP until STEP/PHASE". Both parts are optional.'
            )
        step, until = found[1], found[2] or ""
        if step and self._step(line, step).start in (FIRST, NEW):
            # Learners' labs restart at this step, so the shared lab on the projector does too.
            cue.anew = step
        if until:
            self._place(line, until)
        cue.own, cue.step = SelfPacedRange(step, until), step or cue.step

    def _together(self, cue: Cue, line: Line) -> None:
        cue.together = True

    def _start_over(self, cue: Cue, line: Line) -> None:
        if line.rest:
            cue.step = self._step(line, line.rest).id
        cue.anew = line.rest


_WORDS: dict[str, Callable[[SheetParser, Cue, Line], None]] = {
    "note": SheetParser._say,
    "show": SheetParser._say,
    "quote": SheetParser._quote,
    "ask": SheetParser._ask,
    "answer": SheetParser._answer,
    "when": SheetParser._when,
    "right": SheetParser._right,
    "recall": SheetParser._recall,
    "do": SheetParser._do,
    "mark": SheetParser._mark,
    "run": SheetParser._run,
    "wait": SheetParser._wait,
    "until": SheetParser._until,
    "own": SheetParser._own,
    "together": SheetParser._together,
    "start-over": SheetParser._start_over,
    "view": SheetParser._view,
    "rows": SheetParser._view,
    "columns": SheetParser._view,
    "explanations": SheetParser._view,
}
_NEEDS_NOTHING = ("own", "together", "start-over")
_SHOWN = ("note", "show", "ask", "answer")
"""Words that may have a language."""


def _lines(text: str) -> Iterator[Line]:
    for number, raw in enumerate(text.splitlines(), 1):
        line = raw.strip()
        if not line or line.startswith("#"):
            continue
        word, rest = _split_word(line)
        name, dot, language = word.partition(".")
        if dot and name in _SHOWN:
            if language not in LANGUAGES:
                raise ScriptError(
                    number, f'Unknown language "{language}". {suggest_name(language, LANGUAGES)}'
                )
            yield Line(number, name, language, rest.strip())
        else:
            yield Line(number, word, LANGUAGES[0], rest.strip())


def _split_word(text: str) -> tuple[str, str]:
    """Split off the first word at any kind of space."""
    word, rest, *_ = *text.split(maxsplit=1), "", ""
    return word, rest


def _first_word(word: str) -> str:
    """Return a sentence that suggests the closest command, or lists all commands."""
    own, acts = ["cue", *_WORDS], sorted({*FAULTS, "kubectl", "curl", "etcdctl"} - _WORDS.keys())
    if close := get_close_matches(word.lower(), [*own, *acts], n=1):
        return f'Did you mean "{close[0]}"?'
    return f"Cue commands: {', '.join(own)}. Lab commands: {', '.join(acts)}."


def _choice(line: Line, name: str, known: tuple[str, ...]) -> str:
    if name not in known:
        text = f'"{name}" is not a valid value for {line.word}. {suggest_name(name, known)}'
        raise ScriptError(line.number, text)
    return name


def _columns(line: Line, names: tuple[str, ...]) -> tuple[str, ...]:
    if names in (("all",), ("none",)):
        return COLUMNS if names == ("all",) else ()
    columns = tuple(_choice(line, name, COLUMNS) for name in names)
    if "sources" in columns and "services" not in columns:
        raise ScriptError(line.number, "Sources lead to Services. Add services to columns.")
    return columns


def _typed(step: Step) -> list[str]:
    """Return what is typed for a class in a task of a lesson.

    A line that only looks at something changes nothing: the projector asks it. One with values of a
    learner's own is left to the instructor. A line changes something if the lesson lets time pass behind it.
    """
    assert step.do is not None
    if step.do.goal:
        return step.do.solution
    return [step.do.terminal] if step.run is not None and "{" not in step.do.terminal else []


def _condition(line: Line, source: str) -> str:
    try:
        compile_expression(source)
    except ValueError as problem:
        raise ScriptError(line.number, f"Invalid condition {source!r}: {problem}") from None
    return source
