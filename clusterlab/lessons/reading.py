"""One lesson: a folder with lesson.yaml, en.md and ko.md; a school's may be written in one language.

`read` returns a lesson or raises Mistakes, which names everything that is wrong, each with its file
and line. Whether a lesson teaches well and plays as it says is proved elsewhere (prove.py).
"""

import re
from itertools import pairwise
from pathlib import Path

import msgspec
from django.conf import settings

from clusterlab.lessons import beginnings, coherence, fitting, limits
from clusterlab.lessons.files import Unreadable, manifests_in, text_of
from clusterlab.lessons.problems import Mistakes, Problem
from clusterlab.lessons.structure import Setup, Structure
from clusterlab.lessons.texts import Reader, Section, Text, plain
from clusterlab.lessons.written import BAD, Written

FILE = "lesson.yaml"
LANGUAGES = tuple(code for code, _ in settings.LANGUAGES)
NAME = re.compile(r"([0-9]{2})-([a-z][a-z0-9-]*)")
"""07-a-node-dies: the number orders the folders, the rest is the lesson's address."""
NAME_IN_SCHOOL = re.compile(r"(?:([0-9]+)-)?([a-z][a-z0-9-]*)")
OF_INCIDENTS = "incident-"
"""How the addresses of incidents begin (incidents.py)."""
COURSE, SCHOOL, INCIDENT = "course", "school", "incident"
"""Where a lesson is from."""


class Words(msgspec.Struct):
    """A lesson in one language."""

    title: str
    about: str
    """The small line on home: one or two words."""
    steps: dict[str, Section]


class Lesson(msgspec.Struct, eq=False):
    """One lesson, whole; read anew it is another one."""

    name: str
    folder: Path
    structure: Structure
    words: dict[str, Words]
    """In every language: one that a school's lesson is not written in has the words of the other."""
    lines: dict[tuple[str | int, ...], int]
    """Where the parts of its lesson.yaml stand."""
    conditions: dict[tuple[str | int, ...], str] = {}
    """Every condition and value in it, by its place."""
    files: dict[str, str] = {}
    """What the other YAML files of its folder say, by name: its labs and its editor are given them."""
    file: str = FILE
    """What its structure was written in."""
    source: str = COURSE
    languages: tuple[str, ...] = LANGUAGES
    """Those that it is written in."""

    @property
    def number(self) -> int:
        """Its place in the course; 0 if it is none of the course's."""
        return self.structure.number if self.source == COURSE else 0

    @property
    def only_in(self) -> str:
        """The one language that it is written in, empty if it has them all."""
        return self.languages[0] if len(self.languages) < len(LANGUAGES) else ""

    def said(self, step: str, phase: str, part: str = "") -> dict[str, list[Text]]:
        """Return what is said in a phase, or in a part of it, in every language; nothing if that is silent."""
        found = {}
        for language in LANGUAGES:
            section = self.words[language].steps[step].parts.get(phase)
            section = section.parts.get(part) if section and part else section
            found[language] = section.text if section else []
        return found


def read(folder: Path, source: str, try_labs: bool = True) -> Lesson:
    """Return a lesson of the course or of a school; raise Mistakes.

    With `try_labs`, also check that each of its labs can start, which takes most of the time.
    """
    number, name = named(folder, source)
    written, structure = _structure(folder)
    problems = written.problems
    read_in: dict[str, tuple[str, Section]] = {}
    for language in _languages(folder, source):
        content = _content(folder / f"{language}.md", problems)
        if content is not None:
            reader = Reader(f"{folder.name}/{language}.md")
            read_in[language] = reader.read(content)
            problems += reader.problems
    beside = {
        path.name: _content(path, problems) or ""
        for path in manifests_in(folder)
        if path.name != FILE
    }
    if structure is not None:
        if source == COURSE and structure.number != number:
            text = f"number is {structure.number}. Set it to {number} to match the folder name."
            written.wrong(text, "number")
        coherence.check(written, structure, beside)
        for setup in written.setups if try_labs else ():
            for file, line, text in beginnings.problems_of(beside, setup):
                problems.append(Problem(f"{folder.name}/{file}", line, text))
        for language, (_, root) in read_in.items():
            file = f"{folder.name}/{language}.md"
            problems += fitting.problems_of(file, structure, root)
            problems += coherence.values_of(file, structure, root)
    for (one, (_, first)), (other, (_, second)) in pairwise(read_in.items()):
        files = (f"{folder.name}/{one}.md", f"{folder.name}/{other}.md")
        problems += fitting.twins(files, first, second)
    if problems or structure is None:
        raise Mistakes(sorted(set(problems)))
    words = {
        language: Words(title, plain(root.text[0]), root.parts)
        for language, (title, root) in read_in.items()
    }
    whole = {language: words.get(language) or next(iter(words.values())) for language in LANGUAGES}
    return Lesson(
        name,
        folder,
        structure,
        whole,
        written.lines,
        written.conditions,
        beside,
        source=source,
        languages=tuple(words),
    )


def named(folder: Path, source: str) -> tuple[int, str]:
    """Return the number and the name that a folder gives its lesson; raise Mistakes."""
    found = (NAME if source == COURSE else NAME_IN_SCHOOL).fullmatch(folder.name)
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
    elif found[2].startswith(OF_INCIDENTS):
        text = f'Names that start with "{OF_INCIDENTS}" are reserved. Rename the folder.'
    if found is None or text:
        raise Mistakes([Problem(folder.name, 0, text)])
    return int(found[1] or 0), found[2]


def _languages(folder: Path, source: str) -> tuple[str, ...]:
    """Return the languages in which a lesson has to be written: for a school's one is enough."""
    if source == COURSE:
        return LANGUAGES
    found = tuple(each for each in LANGUAGES if (folder / f"{each}.md").exists())
    if not found:
        files = " or ".join(f"{each}.md" for each in LANGUAGES)
        raise Mistakes([Problem(folder.name, 0, f"The lesson has no text. Add {files}.")])
    return found


def _structure(folder: Path) -> tuple[Written, Structure | None]:
    written = Written(f"{folder.name}/{FILE}")
    content = _content(folder / FILE, written.problems)
    found = BAD if content is None else written.read(content, Structure)
    return written, found if isinstance(found, Structure) else None


def _content(path: Path, problems: list[Problem]) -> str | None:
    try:
        return text_of(path)
    except Unreadable as problem:
        problems.append(Problem(f"{path.parent.name}/{path.name}", problem.line, problem.text))
        return None


def scenario_of(lesson: Lesson, setup: Setup) -> str:
    """Return the content of the scenario that a lab of a lesson begins with."""
    return beginnings.scenario_of(lesson.files, setup)
