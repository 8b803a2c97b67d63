"""What an instructor does to the labs of all, some or one; nothing of it goes unseen by the learner."""

from collections.abc import Callable

from django.utils import timezone

from clusterlab.classroom import limits, stage
from clusterlab.classroom.commands import Command
from clusterlab.classroom.models import Member
from clusterlab.lessons import leading
from clusterlab.runtime.models import Link
from simulation.kernel.reasons import Refused
from simulation.scenarios import script


def _freeze(command: Command) -> None:
    room = command.room
    room.frozen = command.is_on
    stage.hold(room)
    members = list(command.members())
    leading.freeze(command.sheet.lesson, [each.person_id for each in members], room.frozen)
    labs = stage.own_labs(command.sheet.lesson, members)
    for each in members:
        stage.hold_own(room, labs.get(each.pk), each)


def _fault(command: Command) -> None:
    line = command.text("line", limits.QUESTION_LETTERS_MAX)
    try:
        statements = script.parse_script(line).statements
    except script.ScriptError as mistake:
        raise Refused("command-malformed", detail=mistake.text) from None
    if len(statements) != 1 or statements[0].verb in ("wait", "settle", "request"):
        raise Refused("command-malformed", detail=line)
    if command.fields.get("to") == "shared":
        stage.post(command.room.link, {"lines": [line]})
        return
    members = command.targets()
    for link in stage.own_labs(command.sheet.lesson, members).values():
        stage.post(link, {"lines": [line]})


def _hint(command: Command) -> None:
    text = command.text("text", limits.HINT_LETTERS_MAX)
    for each in command.targets():
        each.hint, each.hints = text, each.hints + 1
        each.save(update_fields=["hint", "hints"])


def _hand_over(command: Command) -> None:
    is_back = command.fields.get("member") is None
    stage.hand_over(command.room, None if is_back else command.target())


def _take(command: Command) -> None:
    _help(command, command.target(), Member.TAKEN)


def _give_back(command: Command) -> None:
    _help(command, command.target(), "")


def _help(command: Command, member: Member, how: str) -> None:
    link = stage.own_labs(command.sheet.lesson, [member]).get(member.pk)
    if how and link is None:
        raise Refused("no-own-lab")
    member.help = how
    member.save(update_fields=["help"])
    leading.take(member.person_id, link if how == Member.TAKEN else None)
    stage.hold_own(command.room, link, member)
    if not how:
        stage.let_out(link)


def look(command: Command, takes: bool) -> str:
    """Let the instructor see a learner's lab, or take it over; return its address."""
    member = command.target()
    if takes:
        _help(command, member, Member.TAKEN)
    link = stage.own_labs(command.sheet.lesson, [member]).get(member.pk)
    if link is None:
        raise Refused("no-own-lab")
    if not member.help:
        member.help = Member.LOOKING
        member.save(update_fields=["help"])
    way_in = stage.way_in(link, Link.OPERATOR if member.help == Member.TAKEN else Link.VIEWER)
    return f"/lab/{link.lab_id}?k={way_in.secret}&class={command.room.id}&learner={member.pk}"


def _lower(command: Command) -> None:
    member = command.target()
    member.hand_at, member.asks = None, ""
    member.save(update_fields=["hand_at", "asks"])


def _remove(command: Command) -> None:
    """Let somebody be in the class no more; their lab stays theirs."""
    member = command.target()
    if command.room.lead_id == member.pk:
        stage.hand_over(command.room, None)
    _let_go(command, [member])
    member.removed = True
    member.save()


def _let_go(command: Command, members: list[Member]) -> None:
    """Give learners back what a class may have taken: their labs, and how far they may come."""
    lesson, room = command.sheet.lesson, command.room
    labs = stage.own_labs(lesson, members)
    persons = [each.person_id for each in members]
    leading.lead(lesson, persons, "")
    leading.freeze(lesson, persons, False)
    leading.give_back(persons)
    for each in members:
        each.help = ""
        stage.release(labs.get(each.pk))
    room.members.filter(pk__in=[each.pk for each in members]).update(help="")


def _lock(command: Command) -> None:
    command.room.locked = command.is_on


def _end(command: Command) -> None:
    room = command.room
    members = list(command.members())
    _let_go(command, members)
    persons = [each.person_id for each in members]
    leading.leave_open(command.sheet.lesson, persons, room.started_at or timezone.now())
    stage.hand_over(room, None)
    room.ended_at, room.frozen = timezone.now(), False
    room.ended_code, room.code = room.code, None
    stage.hold(room)


ACTS: dict[str, Callable[[Command], None]] = {
    "freeze": _freeze,
    "fault": _fault,
    "hint": _hint,
    "lead": _hand_over,
    "take": _take,
    "give-back": _give_back,
    "lower": _lower,
    "remove": _remove,
    "lock": _lock,
    "end": _end,
}
