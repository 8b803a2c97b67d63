"""`clusterlab check-sheet FILE…`, or `manage.py check_sheet FILE…`: plays cue sheets and prints their problems."""

import argparse
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from clusterlab.content.files import read_text_file
from clusterlab.content.problems import InvalidContent
from clusterlab.content.sheets import checker
from clusterlab.content.sheets.attachments import find_manifests
from simulation.scenarios.encodings import escape_unencodable_output


class Command(BaseCommand):
    """Check cue sheet files."""

    help = "Play cue sheets and report their problems. A sheet can use the YAML files next to it."
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        """Take any number of files."""
        parser.add_argument("file", nargs="+", type=Path, help="a cue sheet")

    def handle(self, *args: Any, **options: Any) -> None:
        """Print each problem, and fail if there are any."""
        escape_unencodable_output()
        count = 0
        for path in options["file"]:
            manifests = {each.name: _read(each) for each in find_manifests(path.parent)}
            for _, line, text, severity in checker.check(_read(path), manifests):
                self.stdout.write(f"{path}:{line}: {severity}: {text}")
                count += 1
        if count:
            raise CommandError(f"Found {count} problem{'s' if count > 1 else ''}.")
        self.stdout.write("No problems found.")


def _read(path: Path) -> str:
    try:
        return read_text_file(path)
    except InvalidContent as invalid:
        raise CommandError(str(invalid.problems[0]._replace(file=str(path)))) from None
