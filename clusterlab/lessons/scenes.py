"""What a lab does while a phase lasts: what is waited for, how fast time passes, what happens.

The server posts these scenes to a lab's host, and the proof plays the same ones on the engine, so that
a lesson that was proved is the lesson that is learned. A watch is plain data here, as it travels
(simulation/lab/conditions/observer.py).
"""

from typing import Any

import msgspec

from clusterlab.lessons.structure import Course, Step, Structure, Task
from simulation.kernel.units import SECOND, Duration

GOAL, END, LATE, RETRY = "goal", "end", "late", "retry"
"""Stops that every lesson has; a lesson's own have its ids."""
ASKED = "asked"
"""Not a stop: the learner has asked to see what is offered, not forced."""
OWN = (GOAL, END, LATE, RETRY, ASKED)
AS_IT_IS = {"paused": False, "speed": 1.0}
RETRY_AFTER: Duration = 15 * SECOND
"""A goal that is out of reach is given up after this: what went wrong has to be seen first."""


class Scene(msgspec.Struct):
    """What a lab is told when a phase begins."""

    pace: dict[str, Any] = msgspec.field(default_factory=lambda: {"paused": True})
    watch: dict[str, Any] | None = None
    lines: list[str] = []
    """What happens at its beginning, as lines of a script."""


def scene_of(structure: Structure, step: Step, phase: str) -> Scene:
    """Return what a lab does in a phase; it stands still where there is something to read."""
    if phase == "do" and step.do is not None:
        reads = dict(step.do.values)
        if step.run is None:
            reads |= outcomes_at(structure, step)
        return _task(step, step.do, reads)
    if phase == "run" and step.run is not None:
        reads = step.run.values | {_way(name): when for name, when in step.run.ways.items()}
        return _course(step, step.run, reads | outcomes_at(structure, step))
    return Scene()


def outcomes_at(structure: Structure, step: Step) -> dict[str, str]:
    """Return the conditions of all answers that can be told at the end of a step, by their names."""
    found = {}
    for each in structure.steps:
        if each.predict is not None and (each.predict.decided or each.id) == step.id:
            for letter, when in each.predict.outcomes.items():
                found[f"{each.id}={letter}"] = when
    for letter, when in (step.see.outcomes if step.see else {}).items():
        found[f"{step.id}/see={letter}"] = when
    return found


def came_true(read: dict[str, Any], question: str, letters: list[str]) -> str:
    """Return the one answer that came true; empty if none did, or several."""
    found = [letter for letter in letters if read.get(f"{question}={letter}") is True]
    return found[0] if len(found) == 1 else ""


def way_of(read: dict[str, Any], run: Course) -> str:
    """Return which other way led to the end, if one did."""
    return next((name for name in run.ways if read.get(_way(name)) is True), "")


def _way(name: str) -> str:
    return f"way={name}"


def _task(step: Step, task: Task, reads: dict[str, str]) -> Scene:
    """Time passes while there is a goal to reach; a question to the terminal needs none."""
    pace = AS_IT_IS | {"speed": float(task.speed)}
    if not task.goal:
        # Comes at once: what the learner is about to look at is what is so now. Where a run follows,
        # the line changes something, and time has to pass for it to be answered.
        asked = {"stops": {GOAL: {"after": 0, "mark": step.id, "pause": False}}, "reads": reads}
        return Scene(watch=asked) if step.run is None else Scene(pace, asked)
    # The run that follows goes on from here, without a halt at the very moment that matters.
    goal = {"when": task.goal, "holds": task.holds, "mark": step.id, "pause": step.run is None}
    stops: dict[str, Any] = {GOAL: goal}
    if task.retry:
        stops[RETRY] = {"when": task.retry, "holds": RETRY_AFTER}
    return Scene(pace, {"stops": stops, "near": task.near, "reads": reads})


def _course(step: Step, run: Course, reads: dict[str, str]) -> Scene:
    pace: dict[str, Any] = {"paused": False}
    if run.speed == "auto":
        pace["mode"] = "auto"
    else:
        pace["speed"] = float(run.speed)
    stops: dict[str, Any] = {
        stop.id: {"when": stop.when, "holds": stop.holds} for stop in run.stops
    }
    end: dict[str, Any] = {"mark": f"{step.id}-end"}
    if run.until:
        end["when"] = run.until
        stops[LATE] = {"after": run.limit}
    elif step.do is not None and step.do.goal:
        # Counted from the goal, however long the page took to say that it was reached.
        end["when"] = f'seconds("{step.id}") >= {run.lasts / SECOND:g}'
    else:
        end["after"] = run.lasts
    return Scene(pace, {"stops": {**stops, END: end}, "reads": reads}, run.acts)
