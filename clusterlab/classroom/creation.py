"""Class creation."""

from django.contrib.auth.models import AbstractBaseUser
from django.db import transaction

from clusterlab.classroom import codes, headers, lab_control, limits, sheets
from clusterlab.classroom.models import Classroom
from simulation.kernel.reasons import Refused


def open_class(owner: AbstractBaseUser, text: str, names: str) -> Classroom:
    """Open a class from a cue sheet. Raise an error if the sheet is invalid or the owner has too many classes."""
    text = headers.normalize(text)
    sheet = sheets.parse_sheet(text)
    if Classroom.objects.filter(owner=owner).count() >= limits.CLASSES_MAX:
        raise Refused("too-many-classes")
    with transaction.atomic():
        room = Classroom(owner=owner, sheet=text, code=codes.new_code(), names=names)
        room.save()
        lab_control.create_shared_lab(room, sheet)
        room.save()
    return room
