"""Cue sheet generator, for teaching a lesson or giving a demo without writing a sheet."""

from clusterlab.lessons.registry import Lesson
from clusterlab.lessons.structure import Step


def generate_for_lesson(lesson: Lesson) -> str:
    """Generate a cue sheet that leads a class through a lesson."""
    lines = [f"# lesson: {lesson.name}", f"# minutes: {lesson.structure.minutes * 3}"]
    for step in lesson.structure.steps:
        begun = ["start-over " + step.id] if step.start else []
        for phase in step.phases():
            said = _led(step, phase)
            if phase == "run" and step.do is not None and step.do.goal:
                # Stay in the same cue, so that the class immediately sees the task's effect.
                lines += said
            elif said:
                lines += ["", "cue", *begun, *said]
                begun = []
    return "\n".join(lines) + "\n"


def _led(step: Step, phase: str) -> list[str]:
    """Return what a class does in a phase; what is a learner's own is left out."""
    place = f"{step.id}/{phase}"
    if phase == "predict":
        return [f"ask {step.id}"]
    if phase == "see":
        return [f"ask {place}"] if step.see is not None and step.see.right else []
    if phase == "do":
        return [f"quote {place}", f"do {step.id}"]
    if phase == "run":
        return [f"run {step.id}"]
    return [f"quote {place}"] if phase in ("say", "after", "rule") else []


def generate_for_scenario(name: str) -> str:
    """Generate a cue sheet for a free-form demo of a scenario."""
    return f"# scenario: {name}\n\ncue\n"
