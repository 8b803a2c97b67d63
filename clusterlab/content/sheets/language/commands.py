"""Keywords that act in the shared lab: commands, `wait`, `until`, `do` and `run`."""

from difflib import get_close_matches
from typing import Any

from django.utils.translation import gettext

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.scenes import AUTO_PACE, END, LATE, REAL_TIME_PACE, Scene
from clusterlab.content.lessons.schema import Step
from clusterlab.content.sheets.cues import CuePart
from clusterlab.content.sheets.engine_errors import translate_error
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.files import build_context, files_for
from clusterlab.content.sheets.language.lines import COMMANDS, KEYWORDS, PROMPT, Line
from clusterlab.content.sheets.language.mistakes import check_condition, curly_quote_advice, mistake
from clusterlab.runtime import pacer
from simulation.lab.commands import FAULTS
from simulation.scenarios import script
from simulation.scenarios.script import ScriptError, is_wait, parse_duration
from simulation.shell.errors import CommandError
from simulation.terminal import pipelines

SPEEDS = [f"{speed:g}" for speed in pacer.SPEEDS]
LATE_AFTER_MS = 30 * 60 * 1000
"""Lab time after which `until` stops waiting for its condition."""
TASK_LATE_AFTER_MS = 10 * 60 * 1000
"""Lab time after which `do` stops waiting for the task's goal."""


def add_command(draft: Draft, line: Line) -> None:
    """Handle a command. After a prompt, it may be invalid, because a demo can show an error on purpose."""
    text, parts = line.command, draft.cue.parts
    if line.word != PROMPT:
        check_command(line)
    _refuse_wait(line, text)
    # A part has one version of each file, so a new definition starts a new part.
    if not parts or parts[-1].scene.watch is not None or draft.has_new_files:
        parts.append(CuePart(Scene(pace=REAL_TIME_PACE)))
    draft.has_new_files = False
    parts[-1].scene.lines.append(text)
    parts[-1].files |= build_context(text, draft.files) | files_for([text], draft.files)
    draft.sources[-1].commands.append(line)


def check_command(line: Line) -> None:
    """Raise ScriptError if a command without a prompt is unknown or malformed."""
    if line.word not in COMMANDS:
        text = gettext('Unknown command "{word}".').format(word=line.word)
        raise mistake(line.number, text, _suggest_command(line.word))
    try:
        if line.body:
            pipelines.split_line(line.command)
        else:
            script.parse_script(line.command)
    except (CommandError, ScriptError) as problem:
        advice = curly_quote_advice(line.rest) or translate_error(problem.text)
        raise mistake(line.number, advice) from None
    if line.word in ("settle", "request"):
        text = gettext('"{word}" only works in scripts. Use "wait" or "until" instead.')
        raise mistake(line.number, text.format(word=line.word))


def _refuse_wait(line: Line, command: str) -> None:
    if is_wait(command):
        raise mistake(line.number, gettext('To let time pass, start a line with "wait 30s".'))


def _suggest_command(word: str) -> str:
    """Return a sentence that suggests the closest command, or lists all commands."""
    commands = sorted({*FAULTS, "kubectl", "curl", "etcdctl"})
    if close := get_close_matches(word.lower(), [*KEYWORDS, *commands], n=1):
        return gettext('Did you mean "{name}"?').format(name=close[0])
    text = gettext("Cue commands: {keywords}. Lab commands: {commands}.")
    return text.format(keywords=", ".join(KEYWORDS), commands=", ".join(commands))


def wait(draft: Draft, line: Line) -> None:
    """Handle `wait DURATION [at SPEED]`."""
    duration, _, speed = " ".join(line.rest.split()).partition(" at ")
    if speed and speed not in SPEEDS:
        text = gettext("Invalid speed. Choose from: {speeds}.")
        raise mistake(line.number, text.format(speeds=", ".join(SPEEDS)))
    try:
        stops = {END: {"after": parse_duration(duration)}}
    except CommandError:
        text = gettext('"{text}" is not a valid duration. Examples: 50s, 2m, 1m30s')
        raise mistake(line.number, text.format(text=duration)) from None
    _pass_time(draft, line, stops, {"paused": False, "speed": float(speed)} if speed else AUTO_PACE)


def until(draft: Draft, line: Line) -> None:
    """Handle `until CONDITION`."""
    when = check_condition(line, line.rest)
    _pass_time(draft, line, {END: {"when": when}, LATE: {"after": LATE_AFTER_MS}}, AUTO_PACE)


def _pass_time(draft: Draft, line: Line, stops: dict[str, Any], pace: dict[str, Any]) -> None:
    reads = {
        f"{asked.key}={letter}": when
        for asked in draft.undecided
        for letter, when in asked.outcomes.items()
    }
    draft.undecided = []
    parts = draft.cue.parts
    if not parts or parts[-1].scene.watch is not None:
        parts.append(CuePart(Scene()))
    parts[-1].scene = Scene(pace, {"stops": stops, "reads": reads}, parts[-1].scene.lines)
    draft.sources[-1].waits.append(line)


def do_task(draft: Draft, line: Line) -> None:
    """Handle `do STEP [with COMMAND]`. The command replaces the lesson's solution."""
    id, _, command = (each.strip() for each in line.rest.partition(" with "))
    step, phase = draft.place(line, f"{id}/do")
    task = step.do
    assert draft.lesson is not None and task is not None
    scene = scenes.build_scene(draft.lesson.structure, step, phase)
    solution = task.solution if task.goal else [task.terminal]
    if command:
        _refuse_wait(line, command)
        solution = [command]
    if task.goal:
        assert scene.watch is not None
        scene.watch["stops"][LATE] = {"after": TASK_LATE_AFTER_MS}
    elif step.run is None and "{" not in solution[0]:
        draft.cue.terminal = solution[0]
    for text in solution:
        word, _, duration = text.partition(" ")
        if word == "wait":
            watch = {"stops": {END: {"after": parse_duration(duration)}}, "reads": {}}
            _add_lesson_part(draft, line, Scene(AUTO_PACE, watch, scene.lines), step, phase)
            scene.lines = []
        else:
            scene.lines = [*scene.lines, text]
    _add_lesson_part(draft, line, scene, step, phase)


def run_experiment(draft: Draft, line: Line) -> None:
    """Handle `run STEP`."""
    step, phase = draft.place(line, f"{line.rest}/run")
    assert draft.lesson is not None
    scene = scenes.build_scene(draft.lesson.structure, step, phase)
    _add_lesson_part(draft, line, scene, step, phase)


def _add_lesson_part(draft: Draft, line: Line, scene: Scene, step: Step, phase: str) -> None:
    assert draft.lesson is not None
    # The lesson's own commands expect its own files, whatever the sheet has defined under their names.
    files = draft.files if " with " in line.rest else draft.lesson.files
    draft.cue.parts.append(CuePart(scene, step.id, phase, files_for(scene.lines, files)))
    draft.cue.step = step.id
    draft.sources[-1].commands += [line] * len(scene.lines)
    draft.sources[-1].waits.append(line)
