"""Goals for copies of the shared lab. While a console or a projector is open, a worker grades the copies that have changed."""

import logging
from typing import Any

import msgspec
from django.db.models import F, QuerySet
from django.utils.translation import gettext, override

from clusterlab import clock
from clusterlab.classroom import limits
from clusterlab.classroom.models import Classroom, Member
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.grader import passes
from clusterlab.content.tasks.picked_checks import InvalidPick, Pick, write_check
from clusterlab.content.tasks.schema import ChaosSetup, Check
from clusterlab.content.yaml_reader import YamlReader
from clusterlab.jobs.kinds import AGAIN, job
from clusterlab.jobs.models import GRADING
from clusterlab.jobs.worker import OUTAGES
from clusterlab.practice import snapshots
from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.reasons import Refused
from simulation.scenarios.runner import Snapshot, TooMuchWork

log = logging.getLogger(__name__)
GOAL_PRIORITY = 2
"""Grades that count go first."""


def parse_goal(sent: Any) -> dict[str, Any] | None:
    """Return what a class stores for a picked check, or raise Refused."""
    if sent is None:
        return None
    texts = {}
    try:
        pick = msgspec.convert(sent, Pick)
        for language in LANGUAGES:
            with override(language):
                text = gettext("Goal: {goal}").format(goal=write_check(pick).expected)
                texts[language] = parse_inline(text)
    except (msgspec.ValidationError, InvalidPick, UnicodeError) as problem:
        raise Refused("command-malformed", detail=str(problem)) from None
    written = write_check(pick)
    return {"check": to_yaml(written.fields), "apps": list(written.survivors), "text": texts}


def has_finished(room: Classroom, member: Member) -> bool:
    """Return whether a student has reached the goal of the latest hand-out."""
    return bool(room.goal) and member.copy == room.copies and member.has_met_goal


def request_grades(room: Classroom) -> None:
    """Queue a job if a copy has changed and the class has no job yet."""
    if room.goal and _changed(room).exists():
        grade_next_copy.enqueue(room.id, priority=GOAL_PRIORITY)


def _changed(room: Classroom) -> QuerySet[Member]:
    working = room.members.filter(removed=False, copy=room.copies, has_met_goal=False)
    return working.filter(
        room__ended_at=None,
        link__lab__head__gt=0,
        goal_graded_at__lte=clock.time() - limits.GOAL_PERIOD_S,
    ).exclude(goal_seq=F("link__lab__head"))


@job("classroom.grade_next_copy", GRADING)
def grade_next_copy(room_id: str) -> object:
    """Grade the copy that has waited longest, and then let other jobs have a turn."""
    room = Classroom.objects.filter(id=room_id).first()
    if not (room and room.goal and (member := _changed(room).order_by("goal_graded_at").first())):
        return None
    _grade(room.goal, member)
    return AGAIN if _changed(room).exists() else None


def _grade(goal: dict[str, Any], member: Member) -> None:
    cutoff = snapshots.take_cutoff(member.link.lab_id)
    same_copy = Member.objects.filter(pk=member.pk, copy=member.copy)
    # Saved first, so that a lab that can't be graded doesn't hold up the class.
    same_copy.update(goal_graded_at=clock.time())
    check = YamlReader("goal").read(goal["check"], Check)
    try:
        if passes(check, ChaosSetup(apps=goal["apps"]), Snapshot.of(snapshots.rebuild(cutoff)[0])):
            same_copy.filter(has_met_goal=False).update(
                has_met_goal=True, goals_met=F("goals_met") + 1
            )
    except TooMuchWork:
        log.info("Lab %s is too busy to grade", cutoff.lab)
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not grade lab %s", cutoff.lab)
    # Saved last, so that the copy is graded again if this worker stops.
    same_copy.update(goal_seq=cutoff.seq)
