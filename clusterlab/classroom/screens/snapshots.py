"""Class snapshots.

Whenever a class may have changed, a web process reads it once on behalf of all its sockets.
"""

from collections import Counter
from typing import Any

import msgspec
from django.db.models import F
from django.utils import timezone

from clusterlab import clock
from clusterlab.classroom import permissions
from clusterlab.classroom.live import goals, visits
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.classroom.permissions import Visitor
from clusterlab.classroom.screens import dashboard, lab_sync, progress, state
from clusterlab.classroom.sheet_loader import load_sheet
from simulation.kernel.reasons import Refused

Fields = dict[str, Any]


class ClassSnapshot(msgspec.Struct):
    """Everything that a class's screens show right now."""

    states: dict[str, Fields]
    """By role."""
    yous: dict[int, Fields]
    """By member; who is in no more is not here."""
    rows: dict[int, Fields] | None = None
    """Of the wall, if anybody looks at it."""


def take_snapshot(room_id: str, has_wall: bool, has_progress: bool = False) -> ClassSnapshot | None:
    """Sync a class with its shared lab and return a snapshot, or None if the class was deleted.

    `has_wall` adds the dashboard's rows and the class's progress, and `has_progress` adds only the progress.
    """
    while room := _room(room_id):
        if lab_sync.needs_sync(room):
            lab_sync.sync_with_lab(room_id)
            if (room := _room(room_id)) is None:
                break
        snapshot = _read_class(room, has_wall, has_progress)
        # If the class advanced during those queries, screens would show the new step with the old
        # step's number, and the next press would be refused as stale.
        if Classroom.objects.filter(id=room_id, number=room.number).exists():
            return snapshot
    return None


def _read_class(room: Classroom, has_wall: bool, has_progress: bool) -> ClassSnapshot:
    sheet = load_sheet(room)
    members = list(room.members.filter(removed=False).select_related("link"))
    visits.end_expired_visits(room, sheet.lesson, members)
    votes, statuses = _votes(room), goals.load_statuses(room)
    yous = {
        each.pk: state.build_learner_state(room, each, votes.get(each.pk, ""))
        | {"goal": statuses.get(each.pk)}
        for each in members
    }
    if room.ended_at is not None:
        correct, scored = _count_correct_answers(room)
        for member, you in yous.items():
            you["score"] = {"correct": correct.get(member, 0), "of": scored}
    found = ClassSnapshot(state.build_states(room, sheet), yous)
    goals.request_grades(room)
    if (has_wall or has_progress) and room.mode == Classroom.OWN:
        counts = progress.count_progress(room, sheet, members)
        for role in found.states.keys() - {permissions.LEARNER}:
            found.states[role]["progress"] = counts
    if has_wall:
        rows = dashboard.build_rows(room, sheet, members, votes)
        found.rows = {row["id"]: row | {"goal": statuses.get(row["id"])} for row in rows}
    return found


def _room(id: str) -> Classroom | None:
    links = ("link__lab", "view", "lead_link", "lead")
    return Classroom.objects.select_related(*links).filter(id=id).first()


def _votes(room: Classroom) -> dict[int, str]:
    """Return who answered what in the present round of the question that is shown."""
    votes = Vote.objects.filter(
        question__room=room, question__key=room.on_screen, round=F("question__round")
    )
    return dict(votes.values_list("member", "choice")) if room.on_screen else {}


def _count_correct_answers(room: Classroom) -> tuple[dict[int, int], int]:
    """Return how many questions each member got right, and how many questions are scored."""
    votes = Vote.objects.filter(question__room=room).exclude(question__stage=Question.EARLY)
    rows = votes.order_by("round").values_list(
        "member", "question", "choice", "question__came", "question__right"
    )
    last_votes = {
        (member, question): choice == (came or right)
        for member, question, choice, came, right in rows
        if came or right
    }
    correct = Counter(member for (member, _), is_correct in last_votes.items() if is_correct)
    return correct, len({question for _, question in last_votes})


def request_lab_reports(room_id: str) -> None:
    """Ask hosts for status reports on the learners' labs. Call this periodically while a dashboard is open."""
    room = Classroom.objects.filter(id=room_id).first()
    if room is not None:
        members = list(room.members.filter(removed=False).select_related("link"))
        dashboard.request_reports(room, load_sheet(room), members)


def record_attendance(room_id: str, members: set[int], seconds: int) -> None:
    """Add to the time that these learners have been present."""
    here = Member.objects.filter(room=room_id, pk__in=members)
    here.update(seen_at=timezone.now(), present_s=F("present_s") + seconds)


def authorize_socket(room_id: str, visitor: Visitor, role: str) -> int | None:
    """Return a learner's member ID, 0 for another role, or None if the socket isn't allowed in the class."""
    room = Classroom.objects.filter(id=room_id).first()
    if room is None:
        return None
    try:
        member = permissions.authorize(room, visitor, role, "state")
    except Refused:
        return None
    return member.pk if member else 0


def with_timestamp(message: Fields) -> Fields:
    """Add the server's time to a message, so that the page can correct its clock."""
    return {**message, "now": clock.time()}
