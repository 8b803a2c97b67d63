"""Missed predictions. The spaced review asks them again, and so do later runs that were started without `play`.

People learn the most from correcting confident errors, so predictions that the learner was sure of come first.
A question that is missed again waits until the others have had their turn.
"""

from collections import Counter
from typing import Any

from clusterlab.content.lessons.parts import place_of
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.content.lessons.schema import Step
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import spaced_review


def record_outcome(run: Run, step: Step, came: str) -> None:
    """Record whether the learner missed a prediction, provided that the lab had the outcome that the lesson
    teaches. Call this before the outcome is added to the run.
    """
    answer = run.answers.get(f"{step.id}/predict")
    if answer is None or step.predict is None or came != step.predict.right:
        return
    missed = {id: sure for id, sure in run.missed.items() if id != step.id}
    if answer["choice"] != step.predict.right:
        missed[step.id] = answer["sure"] is True
        # Going back repeats a step's outcome, but not the mistake.
        if run.done_at and run.outcomes.get(step.id) != came:
            spaced_review.restart(run, step)
    run.missed = missed


def choose_question(run: Run, lesson: Lesson) -> dict[str, str]:
    """Choose the missed question that a run starts with. An empty result means the lesson's built-in question."""
    if run.plays_first or not any(step.recall for step in lesson.structure.steps):
        return {}
    known = all_lessons()
    others = list(Run.objects.filter(person=run.person).exclude(lesson=run.lesson))
    asked = Counter((other.recall.get("lesson"), other.recall.get("step")) for other in others)
    found: list[tuple[int, bool, Any, str, str]] = []
    for other in others:
        earlier = known.get(other.lesson)
        # A lesson without a number comes after all the others.
        if earlier is None or (
            lesson.number and place_of(earlier.number) >= place_of(lesson.number)
        ):
            continue
        for id, sure in other.missed.items():
            step = earlier.structure.step(id)
            if step is not None and step.predict is not None:
                found.append(
                    (asked[other.lesson, id], not sure, other.changed_at, other.lesson, id)
                )
    if not found:
        return {}
    *_, name, id = min(found)
    return {"lesson": name, "step": id}


def get_question(run: Run) -> tuple[Lesson, Step] | None:
    """Return the earlier lesson and step whose question a run starts with, or None for the built-in question."""
    lesson = all_lessons().get(run.recall.get("lesson", ""))
    step = lesson.structure.step(run.recall["step"]) if lesson else None
    return (lesson, step) if lesson and step and step.predict else None


def record_answer(run: Run, choice: str) -> None:
    """Clear a missed question if the learner has now answered it correctly."""
    found = get_question(run)
    if found is None or found[1].predict is None or choice != found[1].predict.right:
        return
    lesson, step = found
    other = Run.objects.filter(person=run.person, lesson=lesson.name).first()
    if other is not None:
        clear(other, step)


def clear(run: Run, step: Step) -> None:
    """Forget that a prediction was missed."""
    missed = {id: sure for id, sure in run.missed.items() if id != step.id}
    # Not through save(): when it was changed says how long ago it was learned.
    Run.objects.filter(pk=run.pk).update(missed=missed)
