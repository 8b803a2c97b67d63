"""What a learner typed during a lesson: the commands that they ran, and the files that they saved."""

from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.schema import Step, editor_file
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import file_copies, notes
from clusterlab.lessons.runs.file_copies import NUL
from simulation.kernel.reasons import Refused


def record_command(run: Run, line: str) -> None:
    """Add a command to the run's list. Repeated and oversized commands are left out."""
    if 0 < len(line) <= limits.COMMAND_LETTERS_MAX and NUL not in line and line not in run.commands:
        run.commands = [*run.commands, line][-limits.COMMANDS_MAX :]


def record_file(run: Run, lesson: Lesson, name: str, text: str) -> None:
    """Store the learner's version of a file that the lesson opens in its editor."""
    if NUL in text or not any(name in _file_names(step) for step in lesson.structure.steps):
        raise Refused("command-malformed", detail=name[:40])
    size = len(text.encode())
    if size > limits.SAVED_FILE_BYTES_MAX:
        raise Refused("message-too-large", size_bytes=size, limit_bytes=limits.SAVED_FILE_BYTES_MAX)
    notes.add_files(run, lesson, run.step, {name: text})
    run.files = {**run.files, name: text}


def forget_file(run: Run, lesson: Lesson, step: Step) -> None:
    """Discard the learner's version of a step's file, and keep a copy."""
    name = editor_file(step)
    notes.convert(run, lesson)
    file_copies.keep(run, lesson, step.id, {name: saved_files(run, lesson).get(name, "")})
    run.files = {name: text for name, text in run.files.items() if name not in _file_names(step)}


def saved_files(run: Run, lesson: Lesson) -> dict[str, str]:
    """Return the learner's files. One that a step has renamed also appears under its new name."""
    renamed = {
        editor_file(step): run.files[step.do.former_file]
        for step in lesson.structure.steps
        if step.do and step.do.former_file in run.files
    }
    return {**renamed, **run.files}


def _file_names(step: Step) -> set[str]:
    return {editor_file(step), step.do.former_file if step.do else ""} - {""}
