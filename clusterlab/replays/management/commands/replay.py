"""`clusterlab replay SCRIPT -o FILE.html`: records a script or a cue sheet, without a running site."""

import argparse
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from clusterlab.content.files import read_text_file
from clusterlab.content.problems import InvalidContent
from clusterlab.content.sheets.attachments import find_manifests
from clusterlab.content.sheets.cues import localize
from clusterlab.replays import packer
from clusterlab.replays.sheets import record_sheet
from simulation.kernel.meter import TooMuchWork
from simulation.replay.comments import find_near_misses, read_comment
from simulation.replay.format import Localized
from simulation.replay.recorder import ReplayRecorder, TooLong
from simulation.replay.script import record_script
from simulation.scenarios.files import read_relative_files
from simulation.scenarios.script import ScriptError, parse_script

MISTAKEN = 2


class Command(BaseCommand):
    """Write a replay's file."""

    help = "Record a script or a cue sheet as one HTML file that plays without a server."
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        """Take the two files and a language."""
        parser.add_argument("script", type=Path, help="a script or a cue sheet")
        parser.add_argument("-o", "--output", type=Path, required=True, help="the file to write")
        parser.add_argument("--lang", choices=dict(settings.LANGUAGES), default="en")

    def handle(self, *args: Any, **options: Any) -> None:
        """Write the file, or report the first mistake."""
        path, output, recorder = options["script"], options["output"], ReplayRecorder()
        if output.resolve() == path.resolve():
            raise _mistake(f"{output}: the replay would overwrite its script. Choose another name")

        def warn(line: int, text: str) -> None:
            self.stderr.write(f"{path}:{line}: warning: {text}")

        try:
            with recorder.meter.running():
                title = localize(_record(recorder, path, warn), options["lang"]) or path.stem
            page = packer.pack(packer.finish(recorder), title, options["lang"])
            output.write_bytes(page.html.encode())
        except ScriptError as problem:
            raise _mistake(f"{path}:{problem.line}: {problem.text}") from None
        except (TooLong, TooMuchWork) as problem:
            raise _mistake(f"{path}: {packer.describe_limit(packer.name_limit(problem))}") from None
        except OSError as problem:
            raise _mistake(f"{problem.filename or output}: {problem.strerror}") from None


def _record(recorder: ReplayRecorder, path: Path, warn: Callable[[int, str], None]) -> Localized:
    text = _read(path)
    if any(line.split()[:1] == ["cue"] for line in text.splitlines()):
        manifests = {each.name: _read(each) for each in find_manifests(path.parent)}
        return record_sheet(recorder, text, manifests, warn)
    script = parse_script(text)
    for warning in find_near_misses(script, text, dict(settings.LANGUAGES)):
        warn(*warning)
    record_script(recorder, script, partial(read_relative_files, path))
    return read_comment(script, "title")


def _read(path: Path) -> str:
    try:
        return read_text_file(path)
    except InvalidContent as invalid:
        raise _mistake(str(invalid.problems[0]._replace(file=str(path)))) from None


def _mistake(text: str) -> CommandError:
    return CommandError(text, returncode=MISTAKEN)
