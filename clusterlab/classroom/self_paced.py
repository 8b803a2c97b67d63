"""Self-paced mode: each learner gets a lab that starts where the class is, and keeps it afterward."""

from typing import Any

from clusterlab.classroom import lab_control
from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.labs.models import OwnedLab
from clusterlab.lessons import class_control
from clusterlab.lessons.registry import Lesson, all_lessons
from clusterlab.runtime import forks
from clusterlab.runtime.models import Lab
from simulation.kernel.reasons import Refused


def enter_own_lab(room: Classroom, sheet: Sheet, member: Member) -> str:
    """Move a learner to the start of the self-paced work, unless they're already past it. Return the URL.

    Raise Refused if the pin that they start from hasn't been saved yet.
    """
    lesson = all_lessons().get(sheet.lesson)
    lab_id, pin = _beginning(room, sheet) if lesson else room.pins[lab_control.SELF_PACED_PIN]
    lab = Lab.objects.filter(id=lab_id).first()
    if lesson is not None:
        moment = class_control.ClassPosition(
            step_at_cue(sheet, room.cue), lab, pin, *_said(room, member, lesson)
        )
        run = class_control.join_lesson(member.person, lesson, moment, room.until)
        link, address = run.link, f"/lesson/{lesson.name}"
        if room.frozen:
            class_control.set_frozen(lesson.name, [member.person_id], True)
    else:
        if member.link is None:
            if lab is None:
                raise Refused("moment-unknown")
            member.link = forks.fork_lab(lab, pin)
            OwnedLab.objects.create(person=member.person, link=member.link)
            member.save(update_fields=["link"])
        link = member.link
        address = f"/lab/{link.lab_id}?k={link.secret}"
    if room.frozen:
        lab_control.update_learner_access(room, link, member)
    return address


def _beginning(room: Classroom, sheet: Sheet) -> list[str]:
    """Return the lab and the moment in it at which the class came to its present step.

    What has happened in the step since then is what learners are about to do themselves.
    """
    cue, step = room.cue, step_at_cue(sheet, room.cue)
    while cue > 0 and step_at_cue(sheet, cue - 1) == step:
        cue -= 1
    found: list[str] = room.pins.get(str(cue), room.pins[lab_control.SELF_PACED_PIN])
    return found


def step_at_cue(sheet: Sheet, place: int) -> str:
    """Return the lesson step of a cue, or of the latest earlier cue that names one."""
    return next((cue.step for cue in reversed(sheet.cues[: place + 1]) if cue.step), "")


def _said(room: Classroom, member: Member, lesson: Lesson) -> tuple[dict[str, str], dict[str, Any]]:
    """Return what came of the lesson's questions in class, and what a learner answered."""
    steps = {step.id for step in lesson.structure.steps}
    known = [
        each for each in Question.objects.filter(room=room) if each.key.partition("/")[0] in steps
    ]
    places = {each.pk: each.key if "/" in each.key else f"{each.key}/predict" for each in known}
    votes = Vote.objects.filter(member=member, question__in=known).order_by("round")
    answers = {places[vote.question_id]: {"choice": vote.choice, "sure": None} for vote in votes}
    return {each.key: each.came for each in known if each.came}, answers
