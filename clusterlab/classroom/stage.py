"""The labs of a class: the shared one that goes from cue to cue, and learners' own while they are led.

Each cue begins at a moment that is kept. Going back to it is a fork of the lab, and the links of the class
open that one from then on, so that all screens follow by themselves.
"""

import logging
import secrets
from typing import Any

import redis
from django.db import transaction

from clusterlab.classroom.cues import Part, Sheet
from clusterlab.classroom.models import Classroom, Member
from clusterlab.lessons import leading, stages
from clusterlab.lessons.content import lessons
from clusterlab.lessons.reading import scenario_of
from clusterlab.lessons.scenes import AS_IT_IS
from clusterlab.lessons.structure import Setup
from clusterlab.runtime import actors, forking, keys, mailbox, opening, publishing
from clusterlab.runtime.models import Lab, Link
from simulation.kernel.reasons import Refused

log = logging.getLogger(__name__)
OWN = "own"
"""The pin from which learners go on by themselves."""


def post(link: Link | None, body: dict[str, Any]) -> None:
    """Have a lab's host do something in the name of the class, after the transaction."""
    if link is None:
        return
    lab_id = link.lab_id
    message = mailbox.Message("scene", f"class-{secrets.token_hex(8)}", actors.CLASS, "", body)

    def send() -> None:
        try:
            mailbox.post(lab_id, message)
        except (mailbox.Overfull, redis.RedisError, OSError) as problem:
            log.warning("Could not send a message to a class lab: %s", problem)

    transaction.on_commit(send)


# --- the shared lab


def open_lab(sheet: Sheet, step: str = "") -> Link:
    """Open the lab that a class, or a step of its lesson, begins with."""
    lesson = lessons().get(sheet.lesson)
    if lesson is None:
        return opening.open_lab(sheet.scenario)
    found = lesson.structure.step(step)
    setup: Setup = (found.lab if found else None) or lesson.structure.lab
    return opening.open_lab(setup.scenario, content=scenario_of(lesson, setup))


def prepare(room: Classroom, sheet: Sheet) -> None:
    """Open the shared lab, which is there before the class begins."""
    room.link = open_lab(sheet, sheet.cues[0].anew or "")
    room.view = Link.objects.create(lab=room.link.lab, role=Link.VIEWER)
    # Its clock is on the wall while they come in.
    post(room.link, {"pace": {"paused": True}})


def begin(room: Classroom, sheet: Sheet) -> None:
    """Let the cue that a class has come to happen in its shared lab."""
    cue = sheet.cues[room.cue]
    if cue.anew is not None:
        follow(room, open_lab(sheet, cue.anew).lab)
    keep(room, str(room.cue))
    play(room, sheet, 0)


def keep(room: Classroom, name: str) -> None:
    """Keep the present moment of the shared lab."""
    assert room.link is not None
    pin = f"{name}-{secrets.token_hex(4)}"
    post(room.link, {"pin": pin})
    room.pins = {**room.pins, name: [room.link.lab_id, pin]}


def back(room: Classroom, sheet: Sheet) -> None:
    """Have the shared lab as it was when a cue began, and let that happen again.

    Raise Refused while the moment is not kept yet.
    """
    name = str(room.cue)
    id, pin = room.pins[name]
    lab = Lab.objects.filter(id=id).first()
    if lab is None:
        raise Refused("moment-unknown")
    follow(room, forking.fork(lab, pin).lab)
    later = {each for each in room.pins if each != OWN and int(each) > room.cue}
    room.pins = {each: kept for each, kept in room.pins.items() if each not in later}
    play(room, sheet, 0)


def follow(room: Classroom, lab: Lab) -> None:
    """Let all links to the shared lab open another one; viewers are sent there."""
    assert room.link is not None
    old = room.link.lab_id
    Link.objects.filter(lab_id=old).update(lab=lab)
    room.link.lab = lab
    hold(room)
    transaction.on_commit(lambda: _moved(old, lab.id))


def _moved(old: str, new: str) -> None:
    keys.connection().zrem(keys.WANTED, old)
    publishing.publish([publishing.moved(old, new)])


def play(room: Classroom, sheet: Sheet, place: int) -> None:
    """Let the parts of a cue happen, from one on, up to the next that has to be waited for."""
    cue = sheet.cues[room.cue]
    room.scene, room.stop, room.read = -1, "", []
    if not cue.parts and cue.question is not None and room.mode == Classroom.TOGETHER:
        # The clock stands still while there is something to decide.
        post(room.link, {"pace": {"paused": True}, "watch": None})
    for number, part in enumerate(cue.parts[place:], place):
        post(room.link, _body(room, sheet.lesson, part, number))
        if part.scene.watch is not None:
            room.scene = number
            return


def _body(room: Classroom, lesson_name: str, part: Part, number: int) -> dict[str, Any]:
    scene = part.scene
    body: dict[str, Any] = {"pace": scene.pace, "watch": None}
    if scene.watch is not None:
        body["watch"] = {"id": watch_id(room, number), **scene.watch}
    lesson = lessons().get(lesson_name) if part.step else None
    if lesson is not None:
        return body | stages.typed(lesson, scene.lines)
    return body | {"lines": scene.lines}


def watch_id(room: Classroom, number: int) -> str:
    """Return the name of what the shared lab waits for."""
    return f"class/{room.pins[str(room.cue)][1]}/{number}"


# --- who may act


def hold(room: Classroom) -> None:
    """Say who may act in the shared lab: the instructor, and the learner who was handed it."""
    links = [link for link in (room.link, room.lead_link) if link is not None]
    post(room.link, _held([link.actor for link in links], room.frozen))


def hand_over(room: Classroom, member: Member | None) -> None:
    """Let a learner act in the shared lab, or nobody but the instructor."""
    assert room.link is not None
    old, room.lead, room.lead_link = room.lead_link, member, None
    if member is not None:
        room.lead_link = Link.objects.create(lab=room.link.lab, role=Link.OPERATOR, is_private=True)
        # Who gets it is to do something: a clock that stood still would hide what comes of it.
        post(room.link, {"pace": AS_IT_IS})
    hold(room)
    if old is not None:
        # Pages that have it open may go on looking, and act no more.
        old.role = Link.VIEWER
        old.save(update_fields=["role"])


def hold_own(room: Classroom, link: Link | None, member: Member) -> None:
    """Say who may act in a learner's lab: they themselves, unless the instructor has taken it over."""
    if link is not None:
        taken = member.help == Member.TAKEN
        post(link, _held([way_in(link).actor] if taken else [], room.frozen))


def freeze(link: Link | None) -> None:
    """Let a lab stand still that the class leaves and may come back to; its clock goes on then if it did."""
    post(link, _held([], True))


def release(link: Link | None) -> None:
    """Let a learner's lab be theirs alone again."""
    post(link, _held([], False))


def _held(holders: list[str], is_frozen: bool) -> dict[str, Any]:
    return {"hold": {"holders": holders, "frozen": is_frozen}}


def way_in(link: Link, role: str = Link.OPERATOR) -> Link:
    """Return the instructor's own link to a learner's lab."""
    known = Link.objects.filter(lab=link.lab, role=role, is_private=True).first()
    return known or Link.objects.create(lab=link.lab, role=role, is_private=True)


def let_out(link: Link | None) -> None:
    """Let the instructor's link to a learner's lab only look from now on."""
    if link is not None:
        mine = Link.objects.filter(lab=link.lab, role=Link.OPERATOR, is_private=True)
        mine.update(role=Link.VIEWER)


def own_labs(lesson: str, members: list[Member]) -> dict[int, Link]:
    """Return the labs in which learners are on their own now, by member.

    Who was early has an incident beside the lesson: the one of the two that they went on in last.
    """
    if not lesson:
        return {each.pk: each.link for each in members if each.link is not None}
    by_person = {each.person_id: each.pk for each in members}
    runs = leading.led(lesson, by_person).select_related("link__lab").order_by("changed_at")
    return {by_person[run.person_id]: run.link for run in runs if run.link is not None}


def ids_of_own_labs(lesson: str, members: list[Member]) -> list[str]:
    """Return which labs those are, without reading what is stored of two hundred of them."""
    if not lesson:
        return [each.link.lab_id for each in members if each.link is not None]
    runs = leading.led(lesson, [each.person_id for each in members]).exclude(link=None)
    labs = dict(runs.order_by("changed_at").values_list("person", "link__lab"))
    return list(labs.values())
