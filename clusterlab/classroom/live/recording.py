"""Recording of what an instructor does in class, so that it can be saved as a cue sheet (saved_demos.py).

The shared lab's journal already has every command that changes the lab. This module records the rest, such as
read-only commands, views and questions, along with its place in that journal.
"""

from typing import Any

from clusterlab.classroom import limits
from clusterlab.classroom.models import Classroom, RecordedStep
from clusterlab.runtime import keys
from clusterlab.runtime.models import Lab


def record(room: Classroom, kind: str, **fields: Any) -> None:
    """Record a step at the shared lab's current time."""
    if room.link is None or room.steps.count() >= limits.RECORDED_STEPS_MAX:
        return
    lab = room.link.lab
    RecordedStep.objects.create(
        room=room, kind=kind, fields=fields, lab=lab.id, seq=lab.head, at=lab_time(lab)
    )


def lab_time(lab: Lab) -> int:
    """Return a lab's clock. Its host reports it to Redis more often than it saves it."""
    return max(lab.reached, int(keys.connection().get(keys.lab_time(lab.id)) or 0))
