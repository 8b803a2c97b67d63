"""Instructor actions on learners and their labs, such as freeze, inject a fault and send a hint.

Learners can always see what the instructor does to their lab.
"""

from collections.abc import Callable

from django.utils import timezone

from clusterlab.classroom import limits
from clusterlab.classroom.commands import Command
from clusterlab.classroom.live import lab_control, recording, self_paced, visits
from clusterlab.classroom.members import returns, revocation, student_work
from clusterlab.classroom.models import Member
from clusterlab.lessons.runs import class_control
from clusterlab.runtime.models import Link
from simulation.kernel.reasons import Refused
from simulation.scenarios import script


def _freeze(command: Command) -> None:
    self_paced.set_all_paused(command.room, command.sheet, command.is_on)


def _fault(command: Command) -> None:
    line = command.text("line", limits.QUESTION_LETTERS_MAX)
    try:
        statements = script.parse_script(line).statements
    except script.ScriptError as mistake:
        raise Refused("command-malformed", detail=mistake.text) from None
    if len(statements) != 1 or statements[0].verb in ("wait", "settle", "request"):
        raise Refused("command-malformed", detail=line)
    if command.fields.get("to") == "shared":
        lab_control.send_scene(command.room.link, {"lines": [line], "echo": command.room.id})
        recording.record(command.room, "line", line=line)
        return
    members = command.targets()
    links = list(lab_control.learner_labs(command.sheet.lesson, members).values())
    class_control.note_fault(links)
    for link in links:
        lab_control.send_scene(link, {"lines": [line]})


def _hint(command: Command) -> None:
    text = command.text("text", limits.HINT_LETTERS_MAX)
    for each in command.targets():
        each.hint, each.hints = text, each.hints + 1
        each.save(update_fields=["hint", "hints"])


def _hand_over(command: Command) -> None:
    is_back = command.fields.get("member") is None
    lab_control.hand_over(command.room, None if is_back else command.target())


def visit_learner_lab(command: Command, takes: bool) -> str:
    """Let the instructor view or take over a learner's lab, and return its URL."""
    member = command.target()
    how = Member.TAKEN if takes else member.help or Member.LOOKING
    link = visits.set_help(command.room, command.sheet.lesson, member, how)
    assert link is not None
    visits.start_lease(member)
    way_in = lab_control.instructor_link(
        link, Link.OPERATOR if how == Member.TAKEN else Link.VIEWER
    )
    return f"/lab/{link.lab_id}?k={way_in.secret}&class={command.room.id}&learner={member.pk}"


def _lower(command: Command) -> None:
    member = command.target()
    member.hand_at, member.asks = None, ""
    member.save(update_fields=["hand_at", "asks"])


def _remove(command: Command) -> None:
    """Let somebody be in the class no more; their lab stays theirs."""
    revocation.remove_members(command.members().filter(pk=command.target().pk))
    command.room.refresh_from_db()


def _lock(command: Command) -> None:
    command.room.locked = command.is_on


def _end(command: Command) -> None:
    room = command.room
    members = list(command.members())
    revocation.release_members(room, members)
    persons = [each.person_id for each in members]
    class_control.mark_left_open(command.sheet.lesson, persons, room.started_at or timezone.now())
    student_work.save_work(room, command.sheet)
    lab_control.hand_over(room, None)
    room.ended_at, room.frozen = timezone.now(), False
    room.ended_code, room.code = room.code, None
    lab_control.update_shared_access(room)


ACTIONS: dict[str, Callable[[Command], None]] = {
    "freeze": _freeze,
    "fault": _fault,
    "hint": _hint,
    "lead": _hand_over,
    "lower": _lower,
    "remove": _remove,
    "lock": _lock,
    "end": _end,
    **visits.ACTIONS,
    **returns.ACTIONS,
}
