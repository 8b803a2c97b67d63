"""The instructor's bookmarks: moments in the shared lab that the class can return to.

A bookmark is a pin. Returning to it forks the lab, so the same bookmark can be used any number of times.
"""

from typing import Any

from clusterlab import clock
from clusterlab.classroom.live import lab_control
from clusterlab.classroom.models import Classroom
from clusterlab.content.sheets import limits
from simulation.kernel.reasons import Refused

Moment = dict[str, Any]


def add_moment(room: Classroom, name: str) -> Moment:
    """Bookmark the shared lab as it is now."""
    lab, pin = lab_control.send_pin(room, "bookmark")
    moment = {"id": len(room.moments) + 1, "name": name, "at": clock.time(), "lab": lab, "pin": pin}
    room.moments = [*room.moments, moment]
    return moment


def check_room_for_moment(room: Classroom) -> None:
    """Raise Refused if the class has as many bookmarks as it may."""
    if len(room.moments) >= limits.BOOKMARKS_MAX:
        raise Refused("too-many-bookmarks", limit=limits.BOOKMARKS_MAX)


def find_moment(room: Classroom, key: str, value: object) -> Moment | None:
    """Return the latest bookmark with this ID or name."""
    return next((each for each in reversed(room.moments) if each[key] == value), None)


def describe_moments(room: Classroom) -> list[Moment]:
    """Return the bookmarks as the console lists them."""
    return [{key: each[key] for key in ("id", "name", "at")} for each in room.moments]
