"""Opening classes and rehearsals."""

from django.contrib.auth.models import AbstractBaseUser
from django.db import transaction

from clusterlab.classroom import limits, retention
from clusterlab.classroom.actions import cue_actions
from clusterlab.classroom.live import lab_control
from clusterlab.classroom.members import codes
from clusterlab.classroom.models import Classroom
from clusterlab.content.sheets import headers, loader
from clusterlab.runtime.labs import forks
from clusterlab.runtime.models import Lab
from clusterlab.transactions import restartable
from simulation.kernel.reasons import Refused


def open_class(
    owner: AbstractBaseUser,
    text: str,
    names: str,
    is_started: bool = False,
    source: Lab | None = None,
) -> Classroom:
    """Open a class from a cue sheet. Raise an error if the sheet is invalid or the owner has too many classes.

    With a `source`, the class begins in a copy of that lab.
    """
    own = Classroom.objects.filter(owner=owner, is_rehearsal=False)
    if own.exclude(pk__in=retention.old_classes()).count() >= limits.CLASSES_MAX:
        raise Refused("too-many-classes")
    link = forks.copy_lab(source) if source else None
    return _open(text, is_started, link=link, owner=owner, code=codes.new_code(), names=names)


def open_rehearsal(owner: AbstractBaseUser, text: str) -> Classroom:
    """Open and start a class that nobody can join. Raise ScriptError if the sheet is invalid."""
    room = _open(text, is_started=True, owner=owner, is_rehearsal=True)
    for old in Classroom.objects.filter(owner=owner, is_rehearsal=True)[limits.REHEARSALS_MAX :]:
        retention.delete_class(old)
    return room


@restartable
def _open(text: str, is_started: bool, **fields: object) -> Classroom:
    room = Classroom(sheet=headers.normalize(text), **fields)
    sheet = loader.parse_sheet(room.sheet)
    with transaction.atomic():
        room.save()
        lab_control.create_shared_lab(room, sheet)
        if is_started:
            cue_actions.start_class(room, sheet)
            # There was no waiting room, so the projector shows the join code first.
            room.poster = not room.is_rehearsal
        room.save()
    return room
