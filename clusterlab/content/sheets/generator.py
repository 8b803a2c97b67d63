"""Cue sheet generator, which turns a lesson and its speaker notes into a class.

Each phase becomes one cue. A task becomes two: the first shows its YAML or command, and the second runs it.
Students do the challenge in their own labs, and the optional part is left out.
"""

import math
import re
from functools import lru_cache

import msgspec
import yaml
from django.utils.translation import gettext, gettext_noop, override

from clusterlab.content import limits
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons.loader import Lesson, lesson_scenario
from clusterlab.content.lessons.registry import edition_numbers
from clusterlab.content.lessons.schema import FIRST, NEW, Step, editor_file
from clusterlab.content.lessons.speaker_notes import END, CueNotes, class_phases
from clusterlab.content.sheets.writer import quote_name, write_file
from clusterlab.content.texts import Text, to_plain_text
from simulation.kernel.units import SECOND
from simulation.scenarios.script import TERMINAL_COMMANDS

MINUTES = {"predict": 3, "see": 2, "rule": 2, "own": 8, END: 3}
"""How long a cue takes, including what the instructor says. Any other cue takes a minute."""
SHORT_RUN_MS = 3 * SECOND
"""A run this short can end before its last command has taken effect, so it gets an extra second."""
DEFAULT_NOTES = {
    "say": gettext_noop("Give students time to read, and point to what the text describes."),
    "predict": gettext_noop("Ask students to answer on their own. Don’t hint at the answer."),
    "do": gettext_noop("Nothing has changed yet. Ask students what they expect to happen."),
    "own": gettext_noop("Walk around the room. The console shows who needs help."),
    "run": gettext_noop("Ask a student to describe what’s changing."),
    "see": gettext_noop("The answer is on the screen. Give students time to find it."),
    "verdict": gettext_noop("Ask what made the most popular wrong answer seem right."),
    "after": gettext_noop("Pause for questions before you continue."),
    "rule": gettext_noop("Ask a student to put this in their own words."),
    END: gettext_noop("Ask students what surprised them most."),
}
"""The notes for a lesson that has none. Any closing cue without a note gets its default too."""

Paragraphs = dict[str, list[str]]
"""Lines of text by language."""


class DraftCue(msgspec.Struct):
    """A cue whose minute isn't known yet."""

    minutes: float
    before: list[str]
    actions: list[str]
    after: list[str]


def generate_for_lesson(lesson: Lesson) -> str:
    """Generate a cue sheet that leads a class through a lesson."""
    lines = [f"# lesson: {lesson.name}", f"# minutes: {class_minutes(lesson)}"]
    if len(edition_numbers(lesson)) > 1:
        lines.append(f"# edition: v{lesson.edition}")
    minute = 0.0
    for cue in _plan(lesson):
        lines += ["", f"cue {min(int(minute), 999)}", *cue.before, *cue.actions, *cue.after]
        minute += cue.minutes
    return "\n".join(lines) + "\n"


def class_minutes(lesson: Lesson) -> int:
    """Return how long a lesson takes as a class, rounded up to five minutes."""
    return min(5 * math.ceil(int(sum(cue.minutes for cue in _plan(lesson))) / 5), 999)


@lru_cache(maxsize=2 * limits.SCHOOL_LESSONS_MAX)
def _plan(lesson: Lesson) -> list[DraftCue]:
    return ClassPlanner(lesson).cues


class ClassPlanner:
    """Plans the cues of one lesson."""

    def __init__(self, lesson: Lesson) -> None:
        self.lesson = lesson
        self.notes = lesson.notes or _default_self_paced(lesson)
        self.cues: list[DraftCue] = []
        self.files = dict(lesson.files)
        """The files as the sheet has them so far."""
        self.next_actions: list[str] = []
        """Lines that wait for the next cue, such as a reset of the lab."""
        self.places: dict[str, DraftCue] = {}
        """The cues that show a phase's text, by STEP/PHASE."""
        self.bookmarks: dict[str, str] = {}
        """The bookmarks' names by step or by STEP/PHASE."""
        for step in lesson.structure.main_steps:
            if not step.challenge:
                self._step(step)
            if self._notes(step, "do").own == END:
                break
        if challenge := lesson.structure.challenge_step:
            self._challenge(challenge)
        self._close()

    def _notes(self, step: Step, phase: str) -> CueNotes:
        """Return a cue's notes, with `{a}` replaced by that answer to the step's prediction."""
        notes = self.notes.get(f"{step.id}/{phase}", CueNotes())
        texts = {
            word: {
                language: [self._name_answers(step, line, language) for line in lines]
                for language, lines in paragraphs.items()
            }
            for word, paragraphs in notes.texts.items()
        }
        return msgspec.structs.replace(notes, texts=texts)

    def _name_answers(self, step: Step, line: str, language: str) -> str:
        question = self.lesson.words[language].steps[step.id].parts.get("predict")
        for letter, text in question.answers.items() if question else ():
            if f"{{{letter}}}" in line:
                with override(language):
                    name = gettext("“{answer}” ({letter})")
                name = name.format(answer=_inline(text), letter=letter.upper())
                line = line.replace(f"{{{letter}}}", name)
        return line

    def _bookmark(self, place: str) -> str:
        """Return a bookmark's name. It's a number, because a name has no translations."""
        return self.bookmarks.setdefault(place, str(len(self.bookmarks) + 1))

    def _step(self, step: Step) -> None:
        steps = self.lesson.structure.main_steps
        if step.start in (FIRST, NEW):
            self.next_actions.append(f"start-over {step.id}")
        elif step.start:
            self.next_actions.append(f"revisit {self._bookmark(step.start)}")
        if any(other.start == step.id for other in steps):
            self.next_actions.append(f"bookmark {self._bookmark(step.id)}")
        phases = [phase for phase in class_phases(step) if not self._notes(step, phase).skip]
        if "say" in phases:
            self._text(step, "say")
        if "predict" in phases:
            self._add("predict", self._notes(step, "predict"), [f"ask {step.id}"])
        if "do" in phases:
            self._introduce_task(step)
            if self._notes(step, "do").own == END:
                return
        if step.do or step.run:
            self._run(step)
        self._discuss(step, phases)

    def _discuss(self, step: Step, phases: list[str]) -> None:
        """Add what follows an experiment: what the class saw, who predicted it, and why it happened."""
        steps = self.lesson.structure.main_steps
        decided = [
            each for each in steps if each.predict and (each.predict.decided or each.id) == step.id
        ]
        # What follows a command is about its output, unless the lab has run since.
        output = ["output keep"] if step.do and step.do.terminal and not step.run else []
        if "see" in phases:
            self._add("see", self._notes(step, "see"), [f"ask {step.id}/see", *output])
        # Some figures hold back the outcome until the step's explanation.
        outcome = [f"picture {step.id}/after"] if step.after else []
        for each in decided:
            actions = [f"recall {each.id}", *outcome, *output]
            self._add("verdict", self._notes(each, "verdict"), actions)
        if "after" in phases:
            self._text(step, "after", output)
        if "rule" in phases:
            self._text(step, "rule")

    def _add(self, kind: str, notes: CueNotes, actions: list[str], minutes: float = 1) -> None:
        if any(line.startswith("display ") for line in notes.screen):
            # A cue displays one thing, and the notes have the last word.
            actions = [line for line in actions if not line.startswith("display ")]
        self.cues.append(
            DraftCue(
                notes.minutes or MINUTES.get(kind, minutes),
                _written("note", notes.texts.get("before", {})),
                self.next_actions + actions + notes.screen,
                _written("note", self._spoken(kind, notes)),
            )
        )
        self.next_actions = []

    def _spoken(self, kind: str, notes: CueNotes) -> Paragraphs:
        if self.lesson.notes and (kind != END or "note" in notes.texts):
            return notes.texts.get("note", {})
        found = {}
        for language in LANGUAGES:
            with override(language):
                found[language] = [gettext(DEFAULT_NOTES[kind])]
        return found

    def _text(self, step: Step, phase: str, more: list[str] | None = None) -> None:
        """Show a phase's text, or the class wording that replaces it."""
        notes, place = self._notes(step, phase), f"{step.id}/{phase}"
        shown = _written("show", notes.texts.get("show", {}))
        actions = [f"picture {place}", *shown] if shown else [f"quote {place}"]
        self._add(phase, notes, actions + (more or []))
        self.places[place] = self.cues[-1]

    def _close(self) -> None:
        """End with the lesson's rule, unless the class has just read it."""
        notes = self.notes.get(END, CueNotes())
        step = next((step for step in self.lesson.structure.main_steps if step.rule), None)
        is_read = (
            step is not None and self.cues and f"quote {step.id}/rule" in self.cues[-1].actions
        )
        rule = _markup(self.lesson.said(step.id, "rule")) if step and not is_read else {}
        picture = []
        if step and step.rule and rule:
            picture = self._return_to(step.rule.about or f"{step.id}/rule")
        self._add(END, notes, picture + _written("show", notes.texts.get("show", rule)))

    def _return_to(self, place: str) -> list[str]:
        """Return the lines that bring back the lab and the picture of an earlier phase, if the class saw it."""
        cue = self.places.get(place)
        if cue is None:
            return []
        marks = [line.split()[1] for line in cue.actions if line.startswith("bookmark ")]
        name = marks[0] if marks else self._bookmark(place)
        if not marks:
            cue.actions.append(f"bookmark {name}")
        return [f"revisit {name}", f"picture {place}"]

    # --- tasks

    def _introduce_task(self, step: Step) -> None:
        """Show a task and what it takes, before the lab changes."""
        assert step.do is not None
        notes, name = self._notes(step, "do"), editor_file(step)
        text = self._editor_text(step)
        # In a self-paced task, finding the line to change is often part of the work.
        marks = [step.do.line] if notes.own is None else []
        display = self._display(name, text, marks) if text else []
        if notes.own is not None:
            until = "" if notes.own == END else self._position_after_task(step)
            own = f"own {step.id} until {until}" if until else f"own {step.id}"
            self._add("own", notes, [own, *_written("show", notes.texts.get("show", {})), *display])
            self.next_actions.append("together")
            return
        if not name:
            commands = [notes.command] if notes.command else step.do.solution or [step.do.terminal]
            display = [
                f"display $ {line}"
                for command in commands
                for line in command.splitlines()
                if line.partition(" ")[0] in TERMINAL_COMMANDS
            ]
        self._text(step, "do", display)

    def _challenge(self, step: Step) -> None:
        notes = self._notes(step, "challenge")
        # A picture would move the class to another step.
        notes.screen = [line for line in notes.screen if not line.startswith("picture ")]
        self.next_actions = []
        self._add("own", notes, [f"own {step.id}", *_written("show", notes.texts.get("show", {}))])
        self.next_actions.append("together")

    def _position_after_task(self, step: Step) -> str:
        """Return where students wait for the class after a task, or "" if the lesson ends there."""
        if step.after:
            return f"{step.id}/after"
        steps = self.lesson.structure.main_steps
        later = steps[steps.index(step) + 1 :]
        return f"{later[0].id}/{later[0].phases()[0]}" if later else ""

    def _run(self, step: Step) -> None:
        """Perform the task and run the lab in one cue, so that the class sees the effect right away."""
        notes = self._notes(step, "run")
        actions = self._perform_task(step) if step.do else []
        minutes = 1.0
        if step.run is not None:
            actions.append(f"run {step.id}")
            if step.run.acts and not step.run.stops and 0 < step.run.lasts <= SHORT_RUN_MS:
                actions.append("wait 1s")
            minutes += len(step.run.stops) / 2
            if step.run.speed != "auto":
                minutes += step.run.lasts / SECOND / float(step.run.speed) // 60
        elif step.do is not None and step.do.goal:
            # The lab pauses at the goal, which can come before the command has printed its result.
            actions.append("wait 1s")
        if notes.skip and self.cues and not self.next_actions:
            earlier = self.cues[-1].actions
            if any(line.startswith("display ") for line in actions):
                # The edited file replaces the original, so the original's marks no longer apply.
                original = f"display {quote_name(editor_file(step))} at "
                earlier = [line for line in earlier if not line.startswith(original)]
            self.cues[-1].actions = earlier + actions + notes.screen
            return
        if step.predict:
            # The class watches the lab first. Each result gets a separate cue.
            actions.append("dismiss")
        shown = notes.texts.get("show") or _markup(self.lesson.said(step.id, "run", "waiting"))
        self._add("run", notes, actions + _written("show", shown), minutes)

    def _perform_task(self, step: Step) -> list[str]:
        assert step.do is not None
        notes, name = self._notes(step, "do"), editor_file(step)
        applied = re.fullmatch(r"kubectl apply -f (\S+)", "\n".join(step.do.solution))
        edited = notes.edited or self.lesson.files.get(applied[1] if applied else "", "")
        command, display = notes.command, []
        if name in self.lesson.files and edited:
            original = self.lesson.files[name].splitlines()
            changed = [line for line in edited.splitlines() if line not in original]
            display = self._display(name, edited, changed or [step.do.line])
            command = command or f"kubectl apply -f {name}"
        return [*display, f"do {step.id} with {command}" if command else f"do {step.id}"]

    # --- files

    def _editor_text(self, step: Step) -> str:
        """Return the text that a task's editor opens with, from the lesson's folder or its scenario."""
        name, structure = editor_file(step), self.lesson.structure
        if not name or name in self.lesson.files:
            return self.lesson.files.get(name, "")
        earlier = structure.main_steps[: structure.main_steps.index(step) + 1]
        setup = next((each.lab for each in reversed(earlier) if each.lab), structure.lab)
        files = yaml.safe_load(lesson_scenario(self.lesson, setup)).get("files") or {}
        return str(files.get(name, ""))

    def _display(self, name: str, text: str, marks: list[str]) -> list[str]:
        found = [mark.strip() for mark in marks if mark.strip() and mark in text]
        display = f"display {quote_name(name)}"
        return self._define(name, text) + ([f"{display} at {mark}" for mark in found] or [display])

    def _define(self, name: str, text: str) -> list[str]:
        if self.files.get(name) == text:
            return []
        self.files[name] = text
        return [write_file(name, text)]


def _default_self_paced(lesson: Lesson) -> dict[str, CueNotes]:
    """Make the first task after the rule self-paced, because that's where learners apply the rule."""
    has_rule = False
    for step in lesson.structure.main_steps:
        if has_rule and step.do and step.do.goal:
            return {f"{step.id}/do": CueNotes(own="")}
        has_rule = has_rule or step.rule is not None
    return {}


def _markup(said: dict[str, list[Text]]) -> Paragraphs:
    """Write a lesson's text the way a cue sheet does. Text with values from the lab is left out."""
    if any(piece[0] == "value" for texts in said.values() for text in texts for piece in text):
        return {}
    return {language: [_inline(text) for text in texts] for language, texts in said.items()}


def _inline(text: Text) -> str:
    return to_plain_text([["text", f"`{each[1]}`"] if each[0] == "code" else each for each in text])


def _written(keyword: str, paragraphs: Paragraphs) -> list[str]:
    return [
        f"{keyword} {text}" if language == LANGUAGES[0] else f"{keyword}.{language} {text}"
        for language, texts in paragraphs.items()
        for text in texts
    ]
