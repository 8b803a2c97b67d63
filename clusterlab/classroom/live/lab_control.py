"""Control of a class's labs: the shared lab that follows the cues, and learners' labs during the class.

Each cue starts at a pin. Going back to a cue forks the lab at that pin and points the class's links at the
fork, so every screen follows automatically.
"""

import logging
import secrets
from typing import Any

import redis
from django.db import transaction

from clusterlab.classroom.live import class_keys
from clusterlab.classroom.models import Classroom, Member
from clusterlab.content.lessons.loader import lesson_scenario
from clusterlab.content.lessons.scenes import HURRIED_PACE, REAL_TIME_PACE, SKIP_SPEED
from clusterlab.content.lessons.schema import LabSetup
from clusterlab.content.sheets.cues import CuePart, Sheet
from clusterlab.content.sheets.values import fill_values
from clusterlab.content.tasks.fresh_lab import open_fresh_lab
from clusterlab.content.tasks.schema import Task
from clusterlab.lessons import on_call_hooks
from clusterlab.lessons.runs import class_control
from clusterlab.runtime import actors
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.mirror import mirror_store
from clusterlab.runtime.models import JournalEntry, Lab, Link, Pin
from clusterlab.transactions import unlocked
from simulation.kernel.reasons import Refused
from simulation.scenarios.runner import Snapshot

log = logging.getLogger(__name__)
SELF_PACED_PIN = "own"
"""The pin at which self-paced work starts."""
SCRIPT_PIN = "script"
"""The pin at which a scene's own cues last left the shared lab."""
SKIP_SCENE = {"pace": HURRIED_PACE, "final_speed": SKIP_SPEED}
"""Fast-forwards a lab as soon as its lines have been typed."""


def send_scene(link: Link | None, body: dict[str, Any]) -> None:
    """Send a scene to a lab's host on behalf of the class, after the transaction commits."""
    if link is None:
        return
    lab_id = link.lab_id
    message = mailbox.Message(
        "scene", f"class-{secrets.token_hex(8)}", actors.CLASS_ACTOR, "", body
    )

    def send() -> None:
        try:
            mailbox.post(lab_id, message)
        except (mailbox.InboxFull, redis.RedisError, OSError) as problem:
            log.warning("Could not send a message to a class lab: %s", problem)

    transaction.on_commit(send)


# --- the shared lab


def open_lab(sheet: Sheet, cue: int) -> Link:
    """Open a new lab for a cue: its scene's, or that of the lesson step that it restarts."""
    if task := sheet.challenge:
        return forks.adopt_lab(*_set_up(task))
    lesson = sheet.edition
    if lesson is None:
        scene = sheet.scene_at(cue)
        return lifecycle.open_lab(scene.scenario, content=scene.content)
    found = lesson.structure.step(sheet.cues[cue].restart or "")
    setup: LabSetup = (found.lab if found else None) or lesson.structure.lab
    return lifecycle.open_lab(setup.scenario, content=lesson_scenario(lesson, setup))


@unlocked
def _set_up(task: Task) -> tuple[Snapshot, int]:
    lab = open_fresh_lab(task)
    return Snapshot.take(lab), lab.now


def create_shared_lab(room: Classroom, sheet: Sheet) -> None:
    """Create the shared lab, which exists before the class starts."""
    room.link = room.link or open_lab(sheet, 0)
    room.view = Link.objects.create(lab=room.link.lab, role=Link.VIEWER)
    # Its clock is on the wall while they come in.
    send_scene(room.link, {"pace": {"paused": True}})


def send_pin(room: Classroom, prefix: str) -> list[str]:
    """Pin the shared lab's current state, and return the lab's ID and the pin's name."""
    assert room.link is not None
    pin = f"{prefix}-{secrets.token_hex(4)}"
    send_scene(room.link, {"pin": pin})
    return [room.link.lab_id, pin]


def pin_shared_lab(room: Classroom, name: str, prefix: str = "") -> None:
    """Pin the shared lab's current state, and remember the pin under a name."""
    room.pins = {**room.pins, name: send_pin(room, prefix or name)}


def return_to_pin(room: Classroom, lab_id: str, pin: str) -> None:
    """Make a paused fork at a pin the shared lab. Raise Refused if the pin hasn't been saved yet."""
    lab = Lab.objects.filter(id=lab_id).first()
    if lab is None:
        raise Refused("moment-unknown")
    switch_shared_lab(room, forks.fork_lab(lab, pin).lab)


def rewind_to_cue(room: Classroom, sheet: Sheet) -> None:
    """Restore the shared lab to the start of the current cue, and play the cue again."""
    return_to_pin(room, *room.pins[str(room.cue)])
    forget_later_cues(room)
    play_cue(room, sheet, 0)


def forget_later_cues(room: Classroom) -> None:
    """Drop the pins after the current cue, so that those cues start from the current lab."""
    later = {each for each in room.pins if each.isdigit() and int(each) > room.cue}
    room.pins = {each: kept for each, kept in room.pins.items() if each not in later}


def switch_shared_lab(room: Classroom, lab: Lab) -> None:
    """Point every link to the shared lab at another lab, and redirect its viewers."""
    assert room.link is not None
    old = room.link.lab_id
    Link.objects.filter(lab_id=old).update(lab=lab)
    room.link.lab = lab
    _reset_mirror(room, keeps_view=True)
    update_shared_access(room)
    transaction.on_commit(lambda: lifecycle.announce_move(old, lab.id))


def _reset_mirror(room: Classroom, keeps_view: bool = False) -> None:
    transaction.on_commit(lambda: mirror_store.reset(room.id, keeps_view), robust=True)


def play_cue(room: Classroom, sheet: Sheet, place: int) -> None:
    """Play the current cue's parts, starting at an index and ending with the first part that has to wait."""
    cue = sheet.cues[room.cue]
    room.scene, room.stop, room.read = -1, "", []
    if place == 0:
        stop_skipping(room)
        if cue.output != "keep":
            _reset_mirror(room)
    if not cue.parts and cue.question is not None and room.mode == Classroom.TOGETHER:
        # Pause the lab while the class answers the question.
        send_scene(room.link, {"pace": {"paused": True}, "watch": None})
    for number, part in enumerate(cue.parts[place:], place):
        send_scene(room.link, _body(room, sheet, part, number))
        if part.scene.watch is not None:
            room.scene = number
            return
    stop_skipping(room)
    if sheet.scenes and (cue.parts or sheet.scene_at(room.cue).first_cue == room.cue):
        pin_shared_lab(room, SCRIPT_PIN)


def has_left_script(room: Classroom) -> bool:
    """Return whether someone has changed the shared lab since a scene's own cues last did."""
    lab, name = room.pins.get(SCRIPT_PIN, ("", ""))
    seq = Pin.objects.filter(lab=lab, name=name).values_list("seq", flat=True).first()
    # After Undo or a bookmark, the pin is on a timeline that the class has left.
    if seq is None or room.link is None or room.link.lab_id != lab:
        return False
    entries = JournalEntry.objects.filter(lab=lab, seq__gt=seq)
    return entries.exclude(actor=actors.CLASS_ACTOR).exists()


def stop_skipping(room: Classroom) -> None:
    """Return the shared lab to its normal speed, if it was fast-forwarding."""
    if room.is_skipping:
        room.is_skipping = False
        send_scene(room.link, {"pace": {"speed": 1.0}})


def _body(room: Classroom, sheet: Sheet, part: CuePart, number: int) -> dict[str, Any]:
    scene = part.scene
    body: dict[str, Any] = {"pace": scene.pace, "watch": None}
    if sheet.cues[room.cue].output != "hide":
        body["echo"] = room.id
    if scene.watch is not None:
        body["watch"] = {"id": watch_id(room, number), **scene.watch}
        body |= SKIP_SCENE if room.is_skipping else {}
    lines = scene.lines
    if part.step:
        lines = [fill_values(line, room.values, part.step) for line in lines]
    return body | {"lines": lines, "files": part.files}


def watch_id(room: Classroom, number: int) -> str:
    """Return the ID of the shared lab's watch for one part of the current cue."""
    return f"class/{room.pins[str(room.cue)][1]}/{number}"


# --- who may act


def update_shared_access(room: Classroom) -> None:
    """Tell the host who may act in the shared lab: the instructor, and the learner who has control."""
    links = [link for link in (room.link, room.lead_link) if link is not None]
    send_scene(room.link, _held([link.actor for link in links], room.frozen))


def hand_over(room: Classroom, member: Member | None) -> None:
    """Give a learner control of the shared lab. With None, only the instructor may act."""
    assert room.link is not None
    old, room.lead, room.lead_link = room.lead_link, member, None
    if member is not None:
        room.lead_link = Link.objects.create(lab=room.link.lab, role=Link.OPERATOR, is_private=True)
        # The learner is about to act, and a paused lab would hide the effect.
        send_scene(room.link, {"pace": REAL_TIME_PACE})
    update_shared_access(room)
    class_keys.hand_over(room, old)
    if old is not None:
        # Pages that still use the old link become read-only.
        old.role = Link.VIEWER
        old.save(update_fields=["role"])


def update_learner_access(room: Classroom, link: Link | None, member: Member) -> None:
    """Tell the host who may act in a learner's lab: the learner, unless the instructor has taken over."""
    if link is not None:
        taken = member.help == Member.TAKEN
        send_scene(link, _held([instructor_link(link).actor] if taken else [], room.frozen))


def freeze_lab(link: Link | None) -> None:
    """Freeze a lab that the class may return to. If its clock was running, it resumes when the class returns."""
    send_scene(link, _held([], True))


def release_lab(link: Link | None) -> None:
    """Give a learner full control of their lab again."""
    send_scene(link, _held([], False))


def _held(holders: list[str], is_frozen: bool) -> dict[str, Any]:
    return {"hold": {"holders": holders, "frozen": is_frozen}}


def instructor_link(link: Link, role: str = Link.OPERATOR) -> Link:
    """Return the instructor's private link to a learner's lab."""
    known = Link.objects.filter(lab=link.lab, role=role, is_private=True).first()
    return known or Link.objects.create(lab=link.lab, role=role, is_private=True)


def learner_labs(lesson: str, members: list[Member]) -> dict[int, Link]:
    """Return the link to each learner's current individual lab, by member.

    A copy of the shared lab takes precedence over the lesson.
    """
    copies = {each.pk: each.link for each in members if each.link is not None}
    return {pk: work.link for pk, work in latest_work(lesson, members).items()} | copies


def latest_work(lesson: str, members: list[Member]) -> dict[int, Any]:
    """Return the run or the investigation whose lab each learner used most recently, by member.

    A learner who finished the lesson early also has an alert in On call.
    """
    if not lesson:
        return {}
    by_person = {each.person_id: each for each in members}
    runs = class_control.class_runs(lesson, by_person).exclude(link=None)
    alerts = on_call_hooks.on_call.investigations_of(by_person).exclude(link=None)
    work = [*runs.select_related("link__lab")] + [
        each
        for each in alerts.exclude(changed_at=None).select_related("link__lab")
        if each.changed_at >= by_person[each.person_id].joined_at
    ]
    work.sort(key=lambda each: each.changed_at)
    return {by_person[each.person_id].pk: each for each in work}


def learner_lab_ids(lesson: str, members: list[Member]) -> list[str]:
    """Return only the IDs of the learners' labs, which avoids loading two hundred full rows."""
    labs = {each.person_id: each.link.lab_id for each in members if each.link is not None}
    if lesson:
        runs = class_control.class_runs(lesson, [each.person_id for each in members])
        runs = runs.exclude(link=None).order_by("changed_at")
        labs = dict(runs.values_list("person", "link__lab")) | labs
    return list(labs.values())
