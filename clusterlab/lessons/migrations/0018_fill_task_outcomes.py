"""Records an outcome for each goal that a run reached without one, from its hints and its lab's journal."""

import hashlib
from typing import Any

from django.db import migrations

from clusterlab.content.lessons import registry

UNKNOWN_TIME = 0
"""Grades then use the time at which the run ended."""
SOLUTION_HINT = 3
NOT_WORK = ("visit", "cancel", "save-file")


def fill_outcomes(apps: Any, _: Any) -> None:
    """Only a lesson says which of its steps have goals, so a run of a missing lesson is left as it is."""
    runs = apps.get_model("lessons", "Run").objects
    fields = ("lesson", "edition", "step", "marks", "values", "task_outcomes", "hints", "pins")
    for run in runs.only(*fields).iterator():
        reached = run.marks.keys() & run.values.keys() - run.task_outcomes.keys()
        lesson = registry.all_lessons().get(run.lesson) if reached else None
        if lesson is None:
            continue
        edition = registry.find_edition(lesson, run.edition, run.step)
        found = {
            step.id: [_outcome(apps, run, step.id), UNKNOWN_TIME]
            for step in (*lesson.structure.steps, *edition.structure.steps)
            if step.id in reached and step.do and step.do.goal and not step.challenge
        }
        if found:
            runs.filter(pk=run.pk).update(task_outcomes=run.task_outcomes | found)


def _outcome(apps: Any, run: Any, step: str) -> str:
    links, pins, journal = (
        apps.get_model("runtime", name).objects for name in ("Link", "Pin", "JournalEntry")
    )
    lab = run.pins.get(f"{step}/solved") or run.pins.get(step, "")
    seqs = dict(pins.filter(lab=lab).values_list("name", "seq"))
    entries = journal.filter(lab=lab, seq__gt=seqs.get(step, 0), at__lte=run.marks[step])
    if f"{step}/solved" in seqs:
        entries = entries.filter(seq__lte=seqs[f"{step}/solved"])
    actors = set(entries.exclude(command__do__in=NOT_WORK).values_list("actor", flat=True))
    instructors = {
        each.inherited_actor or f"link:{hashlib.sha256(each.secret.encode()).hexdigest()[:16]}"
        for each in links.filter(lab__in=set(run.pins.values()), is_private=True)
    }
    if actors & instructors or actors == {"class"}:
        return "helped"
    return "solution" if run.hints.get(f"{step}/do") == SOLUTION_HINT else "solved"


class Migration(migrations.Migration):
    """Only changes rows."""

    dependencies = (("lessons", "0017_close_incidents"),)
    operations = (migrations.RunPython(fill_outcomes, migrations.RunPython.noop),)
