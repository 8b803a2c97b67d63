"""Opening a class."""

from django.contrib.auth.models import AbstractBaseUser
from django.db import transaction

from clusterlab.classroom import codes, headers, limits, sheets, stage
from clusterlab.classroom.models import Classroom
from simulation.kernel.reasons import Refused


def open_class(owner: AbstractBaseUser, text: str, names: str) -> Classroom:
    """Open a class with a cue sheet; raise Mistake if that is wrong, Refused if there are too many."""
    text = headers.normalize(text)
    sheet = sheets.read(text)
    if Classroom.objects.filter(owner=owner).count() >= limits.CLASSES_MAX:
        raise Refused("too-many-classes")
    with transaction.atomic():
        room = Classroom(owner=owner, sheet=text, code=codes.new_code(), names=names)
        room.save()
        stage.prepare(room, sheet)
        room.save()
    return room
