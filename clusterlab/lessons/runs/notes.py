"""The cheat sheet: the commands that a learner typed in a lesson, and the manifests and Dockerfiles that they wrote.

`Run.notes` lists them, the oldest first. A note belongs to one attempt at a step. When an attempt completes the
step, the commands of the attempts that were given up are dropped.
"""

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any

import msgspec

from clusterlab.content.lessons import controls
from clusterlab.content.lessons.loader import Lesson, lesson_scenario
from clusterlab.content.lessons.pieces import ONLY_READS
from clusterlab.content.lessons.schema import editor_file
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.transactions import unlocked
from simulation.formats import scenario_yaml
from simulation.lab.commands import FAULTS

OPEN, WORKED, GIVEN_UP = "open", "worked", "given-up"
SIMULATOR_COMMANDS = {*FAULTS, "help", "request", "trace"}
REAL_TOOL = re.compile(
    r"(^|[\s|;&(])(kubectl|k|docker|helm|curl|wget|ssh|etcdctl|openssl|nslookup|dig) +\S|<<"
)
ASKS_FOR_HELP = re.compile(r" (--help|-h)$|^\w+ help\b")
NOTED_FILE = re.compile(r"\.(ya?ml|json)$|Dockerfile")


class Note(msgspec.Struct, omit_defaults=True):
    """A command, or a version of a file."""

    step: str
    text: str
    file: str = ""
    is_challenge: bool = False
    state: str = OPEN


def add_command(run: Run, lesson: Lesson, line: str, is_typed: bool | None) -> None:
    """Note a command that succeeded. It replaces the attempt's earlier tries at the same command."""
    notes, line = _load(run, lesson), line.strip()
    if is_typed is None:
        is_typed = not is_from_control(lesson, run.step, line)
    if is_typed and _is_worth_noting(line):
        same = (run.step, "", OPEN, _shape(line))
        notes = [
            each for each in notes if (each.step, each.file, each.state, _shape(each.text)) != same
        ]
        notes.append(Note(run.step, line))
    _store(run, notes)


def add_files(run: Run, lesson: Lesson, step_id: str, files: Mapping[str, str]) -> None:
    """Note the latest version of some files. A version that worked stays until this one has worked too."""
    step, notes = lesson.structure.step(step_id), _load(run, lesson)
    is_challenge = bool(step and step.challenge)
    for name, text in files.items():
        if _is_written(name, text) and (is_challenge or not _is_starter(lesson, name, text)):
            notes = [
                each
                for each in notes
                if (each.step, each.file) != (step_id, name) or each.state == WORKED
            ]
            notes.append(Note(step_id, text, name, is_challenge))
    _store(run, notes)


def give_up_attempt(run: Run, step: str) -> None:
    """Record that a step starts again."""
    notes = _stored(run)
    for note in _attempt(notes, step):
        note.state = GIVEN_UP
    _update(run, notes)


def give_up_last_change(run: Run) -> None:
    """Record that the learner has undone their last change."""
    notes = _stored(run)
    changes = [
        each for each in _attempt(notes, run.step) if each.file or not ONLY_READS.search(each.text)
    ]
    # The editor keeps its text, so the learner may apply the same file again.
    if changes and not changes[-1].file:
        changes[-1].state = GIVEN_UP
    _update(run, notes)


def complete_attempt(run: Run, step: str) -> None:
    """Record that the current attempt has completed a step."""
    notes = _stored(run)
    attempt = _attempt(notes, step)
    replaced = {each.file or each.text for each in attempt}
    kept = [
        each
        for each in notes
        if each.step != step
        or each.state == OPEN
        or ((each.file or each.state == WORKED) and (each.file or each.text) not in replaced)
    ]
    for note in attempt:
        note.state = WORKED
    _update(run, kept)


def inherit(run: Run, lesson: Lesson, earlier: Run) -> None:
    """Give a run the notes of one that it replaces."""
    _store(run, [*_load(earlier, lesson), *_load(run, lesson)])


def convert(run: Run, lesson: Lesson) -> None:
    """Give a run that was stored without notes those that its commands and its files amount to."""
    if run.notes is None:
        _store(run, list(_from_older_run(run, lesson)))


def describe(run: Run, lesson: Lesson) -> dict[str, list[Any]]:
    """Return a run's commands, and the best version of each of its files."""
    notes = _load(run, lesson)
    completed = {each.step for each in notes if each.state == WORKED}
    commands = [
        each.text
        for each in notes
        if not each.file and not (each.state == GIVEN_UP and each.step in completed)
    ]
    files = {
        (each.is_challenge, each.file): each
        for each in sorted(notes, key=lambda each: each.state == WORKED)
        if each.file
    }
    return {
        "commands": list(dict.fromkeys(commands)),
        "files": [
            {
                "name": each.file,
                "text": each.text,
                "is_challenge": each.is_challenge,
                "is_draft": each.state != WORKED,
            }
            for each in sorted(files.values(), key=lambda each: each.is_challenge)
        ],
    }


def _attempt(notes: list[Note], step: str) -> list[Note]:
    return [each for each in notes if each.step == step and each.state == OPEN]


def _shape(line: str) -> list[str]:
    """Two tries at a command differ in the order of their words, or in the values after "="."""
    return sorted(word.partition("=")[0] for word in line.split())


def _is_worth_noting(line: str) -> bool:
    return (
        len(line) <= limits.NOTED_COMMAND_LETTERS_MAX
        and "\0" not in line
        and REAL_TOOL.search(line) is not None
        and line.split()[0] not in SIMULATOR_COMMANDS
        and not ASKS_FOR_HELP.search(line)
    )


def is_from_control(lesson: Lesson, step_id: str, line: str) -> bool:
    """Return whether one of a step's controls runs such a line. Without a step, every control counts."""
    structure = lesson.structure
    step = structure.step(step_id)
    for name in step.controls if step else structure.controls:
        control = structure.controls[name]
        for lines in (control.run, *controls.commands_by_option(control).values()):
            for start, *rest in (re.split(r"\{\w+\}", each) for each in lines):
                if line.startswith(start) and line.endswith(rest[-1]) if rest else line == start:
                    return True
    return False


def _is_written(name: str, text: str) -> bool:
    return (
        NOTED_FILE.search(name) is not None
        and bool(text.strip())
        and "\0" not in name + text
        and len(text.encode()) <= limits.SAVED_FILE_BYTES_MAX
    )


def _is_starter(lesson: Lesson, name: str, text: str) -> bool:
    starters = [lesson.files] if name in lesson.files else _lab_files(lesson)
    return any(each.get(name, "").strip() == text.strip() for each in starters)


@lru_cache(maxsize=16)
@unlocked
def _lab_files(lesson: Lesson) -> list[dict[str, str]]:
    setups = [lesson.structure.lab, *(step.lab for step in lesson.structure.steps if step.lab)]
    scenarios = (scenario_yaml.load(lesson_scenario(lesson, each)) for each in setups)
    return [each.get("files") or {} for each in scenarios]


def _stored(run: Run) -> list[Note]:
    return msgspec.convert(run.notes or [], list[Note])


def _load(run: Run, lesson: Lesson) -> list[Note]:
    convert(run, lesson)
    return _stored(run)


def _from_older_run(run: Run, lesson: Lesson) -> Iterator[Note]:
    for line in run.commands:
        if _is_worth_noting(line) and not is_from_control(lesson, "", line):
            yield Note("", line)
    for step in lesson.structure.steps:
        text = run.files.get(name := editor_file(step), "")
        if _is_written(name, text) and not _is_starter(lesson, name, text):
            yield Note(step.id, text, name, state=WORKED if step.id in run.solved else OPEN)


def _update(run: Run, notes: list[Note]) -> None:
    """Store changed notes, but leave a run that has none yet to be converted."""
    if run.notes is not None:
        _store(run, notes)


def _store(run: Run, notes: list[Note]) -> None:
    size = sum(len(each.file + each.text) for each in notes)
    for note in sorted(notes, key=lambda each: each.state == WORKED):
        if len(notes) <= limits.NOTES_MAX and size <= limits.NOTES_LETTERS_MAX:
            break
        notes.remove(note)
        size -= len(note.file + note.text)
    run.notes = msgspec.to_builtins(notes)
