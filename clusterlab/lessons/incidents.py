"""Incidents: something is broken, only its symptoms are told, and every way to repair it counts.

A folder of incidents/ is one kind: incident.yaml says what breaks, what shows and when it is repaired,
en.md and ko.md what is said. A seed chooses the case, and with it the commands that break the lab. What
comes of it is a lesson of three steps: it is learned and proved by the same means as any other.

An incident is called by the number of its kind and its seed, incident-7-4711: its address gives nothing
away, and names the same one for as long as the kind keeps its number.
"""

import logging
import re
import secrets
from collections.abc import Collection, Iterator
from functools import lru_cache
from itertools import pairwise
from pathlib import Path

import msgspec
from django.conf import settings

from clusterlab.lessons import fitting
from clusterlab.lessons.problems import Mistakes, Problem
from clusterlab.lessons.reading import INCIDENT, LANGUAGES, OF_INCIDENTS, Lesson, Words
from clusterlab.lessons.structure import (
    Condition,
    Course,
    Nothing,
    Recall,
    Span,
    Spoken,
    Step,
    Structure,
    Task,
)
from clusterlab.lessons.texts import Reader, Section, plain
from clusterlab.lessons.written import BAD, Written
from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kernel.units import MINUTE, SECOND, Duration

log = logging.getLogger(__name__)

FOLDER = Path(settings.BASE_DIR) / "incidents"
FILE = "incident.yaml"
NAMED = re.compile(r"\{([a-z]+)\}")
"""What a case says stands in braces, in the commands and in the texts alike."""
ADDRESS = re.compile(rf"{OF_INCIDENTS}([1-9][0-9]?)-([1-9][0-9]{{0,8}})")
SEEDS = 10**9
CALL, REPAIR, LEARNED = "call", "repair", "learned"
ROUTES = ("shop.local/", "shop.local/cart", "shop.local/pay")
"""Where customers of the shop ask; all that fails there is counted."""
SHOWS = ["users", "services", "ingress", "control-plane", "queue"]
MINUTES = 10
BREAKS_WITHIN: Duration = 15 * MINUTE
SPEED = "100"
"""Its symptoms are waited for, not its course watched."""
LEFT_ALONE = {"nobody": ["wait 10m"]}
"""An incident that ends by itself teaches to wait."""
SAID = ("symptoms", "hints", "cause", "signs", "rule")


class Incident(Record):
    """What an incident.yaml holds."""

    cases: list[dict[str, str]]
    """The seed takes one of them: what its names stand for."""
    breaks: list[str]
    """Lines of a script."""
    shows: Condition
    """From when there is something to notice."""
    goal: Condition
    solution: list[str]
    also: list[list[str]]
    """Other ways that count."""
    choices: dict[str, list[str]] = {}
    """More names; the seed takes one value for each."""
    holds: Span = 15 * SECOND
    """The goal must stay true for so long."""
    earned: list[str] = []
    """Terms that no lesson explains and this incident does."""


def folders() -> Iterator[Path]:
    """Return the folders of all kinds of incidents."""
    yield from sorted(path.parent for path in FOLDER.glob(f"[0-9][0-9]-*/{FILE}"))


def another(had: Collection[str]) -> str:
    """Return the address of an incident, of a kind that somebody who had these had longest ago.

    had: addresses, the oldest first.
    """
    kinds = [_number(folder) for folder in folders()]
    found = (ADDRESS.fullmatch(each) for each in had)
    latest = {int(each[1]): place for place, each in enumerate(found) if each is not None}
    oldest = min(latest.get(kind, -1) for kind in kinds)
    kind = secrets.choice([each for each in kinds if latest.get(each, -1) == oldest])
    return f"{OF_INCIDENTS}{kind}-{1 + secrets.randbelow(SEEDS - 1)}"


def called(name: str) -> Lesson | None:
    """Return the incident with an address, None if there is none."""
    found = ADDRESS.fullmatch(name)
    folder = next((each for each in folders() if found and _number(each) == int(found[1])), None)
    if found is None or folder is None:
        return None
    paths = [*folder.glob("*.*"), *FOLDER.glob("*.md")]
    return _called(name, folder, int(found[2]), tuple(path.stat().st_mtime_ns for path in paths))


@lru_cache(maxsize=200)
def _called(name: str, folder: Path, seed: int, changed: tuple[int, ...]) -> Lesson | None:
    try:
        return msgspec.structs.replace(made(folder, seed), name=name)
    except Mistakes as mistakes:
        log.error("Skipping incident %s:\n%s", folder.name, mistakes)
        return None


def cause_of(incident: Lesson, language: str) -> str:
    """Return what an incident turned out to be: its title, which stands nowhere before it is repaired."""
    return plain(incident.words[language].steps[LEARNED].parts["say"].text[0])


def _number(folder: Path) -> int:
    return int(folder.name.partition("-")[0])


def made(folder: Path, seed: int) -> Lesson:
    """Return the lesson that a seed makes of a kind; raise Mistakes."""
    written = Written(f"{folder.name}/{FILE}")
    content = _content(folder / FILE, written.problems)
    general = written.read(content, Incident)
    if not isinstance(general, Incident):
        raise Mistakes(sorted(set(written.problems)))
    case = _case(general, seed, folder.name)
    written = Written(written.file)
    found = written.read(_filled(content, case), Incident)
    texts = {language: _texts(folder, language, case, written) for language in LANGUAGES}
    for one, other in pairwise(texts):
        files = (f"{folder.name}/{one}.md", f"{folder.name}/{other}.md")
        written.problems += fitting.twins(files, texts[one][1], texts[other][1])
    if written.problems or found is BAD:
        raise Mistakes(sorted(set(written.problems)))
    words = {language: _words(language, *said) for language, said in texts.items()}
    lines = written.lines | {_place(path): line for path, line in written.lines.items()}
    return Lesson(
        folder.name,
        folder,
        _structure(found),
        words,
        lines,
        written.conditions,
        file=FILE,
        source=INCIDENT,
    )


def _case(incident: Incident, seed: int, kind: str) -> dict[str, str]:
    """Return what the names of an incident stand for; a choice may name what the case says."""
    dice = Dice(seed)
    chosen = {name: dice.pick(each, kind, name) for name, each in incident.choices.items()}
    return chosen | dice.pick(incident.cases, kind)


def _filled(text: str, case: dict[str, str]) -> str:
    """Put in what names in braces stand for; others are values that the lab gives."""
    return NAMED.sub(lambda found: case.get(found[1], found[0]), text)


def _content(path: Path, problems: list[Problem]) -> str:
    try:
        return path.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError):
        text = "Cannot read the file. Check that it exists and is saved as UTF-8."
        problems.append(Problem(f"{path.parent.name}/{path.name}", 1, text))
        return ""


# --- what happens


def _structure(incident: Incident) -> Structure:
    lost = " + ".join(f'failed("{route}", "{CALL}-end")' for route in ROUTES)
    call = Course(until=incident.shows, limit=BREAKS_WITHIN, speed=SPEED, acts=incident.breaks)
    repair = Task(
        goal=incident.goal,
        control="any",
        holds=incident.holds,
        # It worked again when the goal came true, not when that had held for long enough.
        values={"took": f'seconds("{CALL}-end") - {incident.holds // SECOND}', "lost": lost},
        solution=incident.solution,
        also=incident.also,
        half=LEFT_ALONE,
    )
    steps = [
        Step(id=CALL, recall=Recall(), run=call),
        Step(id=REPAIR, do=repair, after=Spoken()),
        Step(id=LEARNED, say=Spoken(), after=Spoken(), rule=Nothing()),
    ]
    return Structure(number=0, minutes=MINUTES, steps=steps, shows=SHOWS, earned=incident.earned)


def _place(path: tuple[str | int, ...]) -> tuple[str | int, ...]:
    """Return where a part of an incident stands in the lesson that is made of it."""
    if path[:1] == ("breaks",):
        return ("steps", 0, "run", "acts", *path[1:])
    if path[:1] == ("shows",):
        return ("steps", 0, "run", "until")
    return ("steps", 1, "do", *path)


# --- what is said


def _texts(
    folder: Path, language: str, case: dict[str, str], written: Written
) -> tuple[str, Section]:
    """Read what is said of an incident in a language, and tell what is missing."""
    file = f"{folder.name}/{language}.md"
    reader = Reader(file)
    title, root = reader.read(_filled(_content(folder / f"{language}.md", written.problems), case))
    written.problems += reader.problems
    for name in SAID:
        said = root.parts.get(name)
        if said is None or not (said.items if name == "hints" else said.text):
            written.problems.append(
                Problem(file, said.line if said else 1, f'Add text under "## {name}".')
            )
        elif name == "hints" and len(said.items) != fitting.HINTS:
            written.problems.append(Problem(file, said.line, fitting.WRONG_HINT_COUNT))
    return title, root


def _words(language: str, title: str, said: Section) -> Words:
    """Put what is said of an incident into what is said of all."""
    about, frame = Reader(f"{language}.md").read((FOLDER / f"{language}.md").read_text("utf-8"))
    steps = frame.parts
    parts = said.parts
    task = steps[REPAIR].parts["do"]
    steps[REPAIR].parts["do"] = msgspec.structs.replace(
        parts["symptoms"],
        text=[*parts["symptoms"].text, *task.text],
        parts={"hints": parts["hints"]},
    )
    cause = msgspec.structs.replace(
        parts["cause"], text=[[["strong", title]], *parts["cause"].text]
    )
    steps[LEARNED].parts = {"say": cause, "after": parts["signs"], "rule": parts["rule"]}
    return Words(about, plain(frame.text[0]), steps)
