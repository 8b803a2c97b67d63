"""Lesson loader.

A lesson is a folder with lesson.yaml, en.md and ko.md. A school's lesson may have only one language.
Speaker notes are optional (speaker_notes.py).
`load_lesson` returns a lesson or raises InvalidContent, which lists every problem with its file and line. The
style checks and the playthrough are separate (prove.py).
"""

import re
from pathlib import Path

import msgspec

from clusterlab.content import limits
from clusterlab.content.files import LESSON_FILE, has_file, read_files, read_manifests
from clusterlab.content.languages import LANGUAGES, TEXT_FILES, languages_in, read_texts
from clusterlab.content.lessons import (
    archive,
    controls,
    lab_setup,
    parts,
    retired_steps,
    speaker_notes,
    text_validation,
    validation,
)
from clusterlab.content.lessons.schema import LabSetup, Structure
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.texts import Section, Text, to_plain_text
from clusterlab.content.yaml_reader import INVALID, YamlReader, find_line

COURSE_FOLDER_NAME = re.compile(r"([0-9]{2})-([a-z][a-z0-9-]*)")
"""07-a-node-dies: the number orders the folders, the rest is the lesson's address."""
SCHOOL_FOLDER_NAME = re.compile(r"(?:([0-9]+)-)?([a-z][a-z0-9-]*)")
PROJECT = "project"
"""The final project's folder and name. It ends the first course, and has no number."""
BASICS, REAL_APPS = 1, 2
"""The numbers of the built-in courses."""
BASICS_LENGTH = 12
"""The number of lessons in the first course. The second course continues their numbering."""
COURSE, SCHOOL = "course", "school"
"""Where a lesson is from."""


class LessonText(msgspec.Struct):
    """A lesson's text in one language."""

    title: str
    about: str
    """The small line on home: one or two words."""
    steps: dict[str, Section]
    controls: dict[str, Section] = {}


class Lesson(msgspec.Struct, eq=False):
    """A complete lesson. Instances compare by identity, so a reloaded lesson is a different lesson."""

    name: str
    folder: Path
    structure: Structure
    words: dict[str, LessonText]
    """In every language: one that a school's lesson is not written in has the words of the other."""
    lines: dict[tuple[str | int, ...], int]
    """Where the parts of its lesson.yaml stand."""
    conditions: dict[tuple[str | int, ...], str] = {}
    """Every condition and value in it, by its place."""
    files: dict[str, str] = {}
    """What the other YAML files of its folder say, by name: its labs and its editor are given them."""
    source: str = COURSE
    languages: tuple[str, ...] = LANGUAGES
    """Those that it is written in."""
    notes: dict[str, speaker_notes.CueNotes] = {}
    """How to teach it as a class, by STEP/PHASE."""
    edition: int = archive.FIRST_EDITION
    former: Lesson | None = None
    """The other edition in a file with retired steps. Use the registry to find a lesson's editions."""

    @property
    def number(self) -> int:
        """The number of its folder; 0 for the final project and for lessons outside the course."""
        return self.structure.number if self.source == COURSE else 0

    @property
    def part(self) -> parts.Part | None:
        """The part of the second course that it belongs to."""
        return parts.find_part(self.number)

    @property
    def shown_number(self) -> int:
        """The number that people see, or 0. The second course's numbers aren't in its order, so it has parts instead."""
        return 0 if self.part else self.number

    @property
    def course(self) -> int:
        """The built-in course that it belongs to, or 0."""
        if self.source != COURSE:
            return 0
        return BASICS if self.number <= BASICS_LENGTH else REAL_APPS

    @property
    def only_in(self) -> str:
        """The one language that it is written in, empty if it has them all."""
        return self.languages[0] if len(self.languages) < len(LANGUAGES) else ""

    def problem(self, text: str, *path: str | int) -> Problem:
        """Return a problem with a part of its YAML file."""
        return Problem(f"{self.folder.name}/{LESSON_FILE}", find_line(self.lines, path), text)

    def positions(self) -> list[str]:
        """Return every step/phase position, in order."""
        return [f"{step.id}/{phase}" for step in self.structure.steps for phase in step.phases()]

    def said(self, step: str, phase: str, part: str = "") -> dict[str, list[Text]]:
        """Return what is said in a phase, or in a part of it, in every language; nothing if that is silent."""
        found = {}
        for language in LANGUAGES:
            section = self.words[language].steps[step].parts.get(phase)
            section = section.parts.get(part) if section and part else section
            found[language] = section.text if section else []
        return found


def load_lesson(folder: Path, source: str, try_labs: bool = True) -> Lesson:
    """Load a course or school lesson, or raise InvalidContent."""
    number, name = parse_folder_name(folder, source)
    languages = LANGUAGES if source == COURSE else languages_in(folder)
    if not languages:
        text = f"The lesson has no text. Add {' or '.join(TEXT_FILES)}."
        raise InvalidContent([Problem(folder.name, 0, text)])
    written = YamlReader(f"{folder.name}/{LESSON_FILE}")
    problems = written.problems
    content = read_files([folder / LESSON_FILE], problems)[LESSON_FILE]
    structure = INVALID if problems else written.read(content, Structure)
    read_in = read_texts(folder, languages, {}, problems)
    beside = read_manifests(folder / LESSON_FILE, problems)
    notes: dict[str, speaker_notes.CueNotes] = {}
    labels: dict[str, Section] = {}
    if isinstance(structure, Structure):
        if has_file(folder, speaker_notes.FILE):
            path = folder / speaker_notes.FILE
            parser = speaker_notes.NotesParser(f"{folder.name}/{path.name}", structure, beside)
            content = read_files([path], problems)[path.name]
            notes = parser.read(content, is_bilingual=len(read_in) > 1)
            problems += parser.problems
        if source == COURSE and structure.number != number:
            text = f"number is {structure.number}. Set it to {number} to match the folder name."
            written.wrong(text, "number")
        _validate_editions(written, structure, beside, try_labs)
        for language, (_, root) in read_in.items():
            file = f"{folder.name}/{language}.md"
            labels[language] = controls.take_labels(structure, root)
            problems += controls.validate_labels(file, structure, labels[language])
            problems += text_validation.validate_text(file, structure, root)
            problems += validation.validate_placeholders(file, structure, root)
    if problems or not isinstance(structure, Structure):
        raise InvalidContent(problems)
    words = {
        language: LessonText(title, to_plain_text(root.text[0]), root.parts, labels[language].parts)
        for language, (title, root) in read_in.items()
    }
    whole = {language: words.get(language) or next(iter(words.values())) for language in LANGUAGES}
    lesson = Lesson(
        name,
        folder,
        structure,
        whole,
        written.lines,
        written.conditions,
        beside,
        source=source,
        languages=tuple(words),
        notes=notes,
    )
    current = _edition(lesson, retired_steps.current(structure))
    if structure.former:
        current.former = _edition(lesson, retired_steps.former(structure))
        current.former.edition = archive.FORMER_EDITION
    return current


def _validate_editions(
    written: YamlReader, structure: Structure, files: dict[str, str], try_labs: bool
) -> None:
    controls.validate_controls(written, structure)
    retired_steps.validate_editions(written, structure)
    former = [retired_steps.former(structure)] if structure.former else []
    for place, edition in enumerate([retired_steps.current(structure), *former]):
        reader = YamlReader(written.file)
        reader.lines = retired_steps.renumber(written.lines, structure, edition)
        validation.validate_structure(reader, edition, files, try_labs and not place)
        written.problems += [each for each in reader.problems if each not in written.problems]


def _edition(whole: Lesson, structure: Structure) -> Lesson:
    """Return a lesson with only the steps and phases of one edition."""
    replace = msgspec.structs.replace
    return replace(
        whole,
        structure=structure,
        words={
            language: replace(text, steps=retired_steps.select_text(text.steps, structure))
            for language, text in whole.words.items()
        },
        lines=retired_steps.renumber(whole.lines, whole.structure, structure),
        conditions=retired_steps.renumber(whole.conditions, whole.structure, structure),
    )


def parse_folder_name(folder: Path, source: str) -> tuple[int, str]:
    """Return the lesson number and name in a folder's name, or raise InvalidContent."""
    archived = archive.parse_name(folder)
    name = archived["lesson"] if archived else folder.name
    if source == COURSE and name == PROJECT:
        return 0, PROJECT
    found = (COURSE_FOLDER_NAME if source == COURSE else SCHOOL_FOLDER_NAME).fullmatch(name)
    text = ""
    if found is None and source == COURSE:
        text = "Invalid folder name. Use a two-digit number and a name, such as 07-a-node-dies."
    elif found is None:
        text = (
            "Invalid folder name. It becomes part of a URL, so use only lowercase letters (a-z), "
            "digits and hyphens: our-shop, or 01-our-shop to list the lesson first."
        )
    elif len(found[2]) > limits.NAME_LETTERS_MAX:
        text = f"The folder name is too long. Use at most {limits.NAME_LETTERS_MAX} characters."
    if found is None or text:
        raise InvalidContent([Problem(folder.name, 0, text)])
    return int(found[1] or 0), found[2]


def lesson_scenario(lesson: Lesson, setup: LabSetup) -> str:
    """Return the scenario text that a lesson's lab starts with."""
    return lab_setup.build_scenario(lesson.files, setup)
