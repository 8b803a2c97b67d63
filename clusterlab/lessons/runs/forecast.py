"""Forecast of a wait: whether its outcome can still happen.

The simulation is deterministic, so a worker plays the wait ahead on a copy of the learner's lab. No lesson needs its
own condition, and a wait that is going to end in time is never reported. A forecast is only advice: the real
lab keeps running, and the lesson still continues if the outcome arrives.
"""

from contextlib import suppress

import msgspec

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.schema import Step
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import job_queue, run_labs
from clusterlab.runtime.labs import forks
from clusterlab.runtime.models import JournalEntry, Pin
from clusterlab.runtime.storage import archive
from simulation.lab.conditions.observer import Observer, Watch
from simulation.scenarios.runner import TooMuchWork
from simulation.scenarios.script import ScriptError, parse_script

IMPOSSIBLE = "/impossible"
"""The entry of `Run.read` for a wait whose outcome can't happen."""


def request(run: Run, step: Step) -> None:
    """Ask for a forecast of the wait that is about to start."""
    if step.run is None:
        return
    # A timed wait always ends, unless it counts from a goal that was skipped.
    if step.run.until or (step.do and step.do.goal and step.id not in run.marks):
        run_labs.save_moment(run, _start_pin(run))
        job_queue.request(run, job_queue.FORECAST)


def is_outdated(run: Run) -> bool:
    """Return whether the lab has changed since its forecast, as it can through a real kubectl or a fault."""
    if run.link is None or "seen" not in run.awaited:
        return False
    entries = run.link.lab.journal.filter(seq__gt=run.awaited["seen"])
    return bool(entries.exclude(command__do__in=("visit", *forks.NOT_CHANGES)).exists())


def _start_pin(run: Run) -> str:
    return f"{run.step}/wait"


def is_impossible(run: Run, lesson: Lesson, step: Step) -> bool:
    """Return whether a run's wait would still be going on long after its limit. If in doubt, return False."""
    assert run.link is not None and step.run is not None
    lab, name = run.link.lab_id, _start_pin(run)
    try:
        start = forks.retry_until_pinned(lambda: forks.load_pin(lab, name))
    except forks.PinMissing:
        return False
    sandbox = open_sandbox(start, lesson.files)
    pin = Pin.objects.defer("content").get(lab=lab, name=name)
    scene = scenes.build_scene(lesson.structure, step, "run")
    watch = msgspec.convert({**(scene.watch or {}), "marks": pin.marks}, Watch)
    observer = Observer(sandbox.lab.world, watch)
    with suppress(TooMuchWork, ScriptError):
        if scene.lines:
            # The journal has only those of the step's own commands that have run so far.
            sandbox.play(parse_script("\n".join(scene.lines)), lambda _: None, observer)
        else:
            for entry in JournalEntry.objects.filter(lab=lab, seq__gt=pin.seq).order_by("seq"):
                sandbox.run_until(observer, {scenes.END}, entry.at - sandbox.lab.now)
                archive.resubmit(sandbox.lab, entry)
        horizon = max(step.run.limit, step.run.lasts) * limits.FORECAST_LIMITS
        sandbox.run_until(observer, {scenes.END}, horizon)
        return scenes.END not in watch.triggered
    return False
