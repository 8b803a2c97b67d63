"""Bookmark that lets a class resume where it was after going back, whether on purpose or by accident.

The lab that the class leaves is frozen, so no work in it is lost.
"""

from typing import Any

from django.db.models import Max

from clusterlab.classroom.live import lab_control
from clusterlab.classroom.models import Classroom
from clusterlab.runtime.models import Lab
from simulation.kernel.reasons import Refused

POSITION_FIELDS = (
    "cue",
    "scene",
    "stop",
    "read",
    "asked",
    "recalled",
    "mode",
    "until",
    "values",
    "pins",
)
"""The fields of a Classroom that make up its position."""
OUTCOME_FIELDS = ("stage", "round", "came", "took_s")
"""The fields of a Question that change when it's asked again."""


def save_position(room: Classroom) -> None:
    """Bookmark a class's position before it goes back. Going back further keeps the first bookmark."""
    if room.left is None and room.link is not None:
        place = {name: getattr(room, name) for name in POSITION_FIELDS}
        questions = {
            each.pop("key"): each for each in room.questions.values("key", *OUTCOME_FIELDS)
        }
        room.left = {"lab": room.link.lab_id, "questions": questions, **place}
        lab_control.freeze_lab(room.link)


def saved_outcomes(room: Classroom) -> dict[str, dict[str, Any]]:
    """Return the outcome that each question had before the class went back, by key."""
    return dict(room.left.get("questions", {})) if room.left else {}


def clear_if_passed(room: Classroom) -> None:
    """Drop the bookmark once the class has reached that cue again."""
    if room.left is not None and room.cue >= room.left["cue"]:
        room.left = None


def restore_position(room: Classroom) -> None:
    """Return a class to its bookmark, with the lab as it was left."""
    lab = Lab.objects.filter(id=room.left["lab"]).first() if room.left else None
    if lab is None:
        raise Refused("class-went-on")
    for name in POSITION_FIELDS:
        setattr(room, name, room.left[name])
    _restore_questions(room, saved_outcomes(room))
    room.left, room.is_skipping = None, False
    lab_control.switch_shared_lab(room, lab)


def _restore_questions(room: Classroom, earlier: dict[str, dict[str, Any]]) -> None:
    """Close the questions that going back has reopened. A new round only counts if somebody voted in it."""
    for question in room.questions.filter(key__in=earlier):
        outcome = earlier[question.key]
        if question.round > outcome["round"]:
            latest = question.votes.aggregate(round=Max("round"))["round"] or 0
            outcome = {**outcome, "round": max(outcome["round"], latest)}
            room.questions.filter(pk=question.pk).update(**outcome)
