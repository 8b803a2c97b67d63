"""`manage.py regrade`: grades past attempts at a task again, with its current checks."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError

from clusterlab.authoring import regrading
from clusterlab.authoring.registry import find_task
from clusterlab.practice.models import AttemptTask


class Command(BaseCommand):
    """A task that can't be regraded keeps its score."""

    help = "Grades the attempts at a task again, after you've corrected its checks."

    def add_arguments(self, parser: Any) -> None:
        """Add the task's name."""
        parser.add_argument("task", help="the task's name, such as fix-a-service")

    def handle(self, *args: Any, **options: Any) -> None:
        """Regrade each attempt from its final checkpoint, and print its old and new scores."""
        name = options["task"]
        if find_task(name, 1) is None:
            raise CommandError(f"There is no valid task named {name!r}.")
        rows = regrading.regradable().filter(name=name)
        pks, failures = list(rows.values_list("pk", flat=True)), 0
        for pk in pks:
            try:
                self.stdout.write(_regrade(rows.get(pk=pk)))
            except Exception as problem:
                failures += 1
                self.stderr.write(f"{rows.filter(pk=pk).first()}: {problem!r}")
        self.stdout.write(f"Regraded {len(pks) - failures} of {len(pks)} attempts.")
        if failures:
            raise CommandError("The attempts that couldn't be regraded keep their scores.")


def _regrade(row: AttemptTask) -> str:
    task, result = regrading.grade_again(row)
    regrading.save(row, task, result)
    if result is None:
        return f"{row}: will be graded with the new checks"
    before = "not graded" if row.points is None else f"{row.points}/{row.max_points}"
    return f"{row}: {before} -> {result.grade.points}/{task.points}"
