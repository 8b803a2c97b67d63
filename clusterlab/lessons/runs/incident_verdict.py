"""An incident's verdict. Once the symptoms are gone, a worker grades a copy of the lab, so nobody has to wait."""

from typing import Any

import msgspec
from django.utils.translation import gettext

from clusterlab.content.incidents import NAME_PATTERN
from clusterlab.content.lessons.loader import INCIDENT_PREFIX, Lesson
from clusterlab.content.lessons.scenes import GOAL, build_scene
from clusterlab.content.lessons.schema import Step
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.incident import load_incident
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Task
from clusterlab.content.texts import Text
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import job_queue, run_labs
from clusterlab.runtime.models import Pin
from simulation.lab.conditions.totals import TotalsSnapshot
from simulation.scenarios.runner import Snapshot

PIN_PREFIX = "fix/"
REJECTED = "/rejected"
"""The entry of `Run.read` after a fix that didn't hold."""


def request(run: Run) -> None:
    """Have the lab graded as it is now."""
    assert run.link is not None
    if job_queue.pending(run) != job_queue.VERIFY:
        Pin.objects.filter(lab=run.link.lab_id, name__startswith=PIN_PREFIX).delete()
        job_queue.request(run, job_queue.VERIFY, run_labs.pin_now(run, PIN_PREFIX))


def task_of(incident: Lesson) -> Task:
    """Return the task that grades an incident."""
    name = NAME_PATTERN.fullmatch(incident.name)
    assert name is not None
    return load_incident(f"{INCIDENT_PREFIX}{name[1]}", int(name[2]))


def reject(run: Run, incident: Lesson, step: Step, graded: Grade) -> None:
    """Keep the reason, and let the lab run on, because it paused at the goal."""
    run.read = list(dict.fromkeys([*run.read, REJECTED]))
    run.job = {"grade": msgspec.to_builtins(graded)}
    run_labs.set_pace(run, build_scene(incident.structure, step, run.phase).pace)


def read_cost(run: Run, step: Step, final: Snapshot) -> dict[str, Any]:
    """Return the repair's values. If the first fix didn't hold, they count up to the one that did."""
    assert run.link is not None and step.do is not None
    if REJECTED not in run.read:
        return dict(run_labs.reached_stops(run)[GOAL]["read"])
    sandbox = open_sandbox(final, {})
    sandbox.marks = msgspec.convert(run.link.lab.watch["marks"], dict[str, TotalsSnapshot])
    return {name: sandbox.value(source) for name, source in step.do.values.items()}


def describe_setback(run: Run, incident: Lesson, language: str) -> Text | None:
    """Return why the latest fix wasn't accepted, if it wasn't."""
    if run.job.get("kind") == job_queue.VERIFY and "error" in run.job:
        return [["text", gettext("Your fix couldn’t be checked.")]]
    if "grade" not in run.job:
        return None
    checks = describe_checks(task_of(incident), msgspec.convert(run.job["grade"], Grade), language)
    found = next(each["found"] for each in checks if not each["passed"])
    return [["text", gettext("We fast-forwarded a copy of your lab.") + " "], *found]
