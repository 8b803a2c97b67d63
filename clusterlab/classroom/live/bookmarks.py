"""The instructor's bookmarks: moments on the shared lab's timeline that the class can return to.

A bookmark of the present is a pin. One that is set afterward has a lab `time` instead, and is replayed from the
journal. Returning forks the lab either way, so the same bookmark can be used any number of times.
"""

from itertools import dropwhile
from math import inf
from typing import Any

from django.db.models import Q
from django.utils.text import Truncator

from clusterlab import clock
from clusterlab.classroom.live import lab_control
from clusterlab.classroom.models import Classroom
from clusterlab.content.sheets import journal_lines, limits
from clusterlab.runtime.labs import forks, what_if
from clusterlab.runtime.models import JournalEntry, Lab, Pin
from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND

Moment = dict[str, Any]


def add_moment(room: Classroom, name: str) -> Moment:
    """Bookmark the shared lab as it is now."""
    assert room.link is not None
    lab, pin = lab_control.send_pin(room, "bookmark")
    return _add(room, name=name, lab=lab, pin=pin, head=room.link.lab.head)


def add_past_moment(room: Classroom, name: str, time: object) -> Moment:
    """Bookmark an earlier time on the shared lab's timeline, unless it already has this bookmark."""
    assert room.link is not None
    if type(time) is not int or time < 0:
        raise Refused("message-malformed")
    time = min(time, forks.present_time(room.link.lab))
    lab = next(id for id, end in reversed(_timeline(room).items()) if time <= end)
    for each in room.moments:
        if (each["name"], each["lab"], each.get("time")) == (name, lab, time):
            return dict(each)
    check_room_for_moment(room)
    return _add(room, name=name, lab=lab, pin="", time=time, forks={})


def keep_present(room: Classroom) -> None:
    """Bookmark the state that the class is about to leave, unless it has a bookmark or the limit is reached."""
    assert room.link is not None
    lab = room.link.lab
    now = forks.present_time(lab)

    def is_present(moment: Moment, shown: Moment) -> bool:
        is_here = moment["lab"] == lab.id
        head = moment.get("head") if is_here else moment.get("forks", {}).get(lab.id, 0)
        return bool(shown["on_timeline"] and now - shown["time"] <= SECOND and head == lab.head)

    is_kept = any(map(is_present, room.moments, describe_moments(room), strict=False))
    if not is_kept and len(room.moments) < limits.BOOKMARKS_MAX:
        _add(
            room, name="", lab=lab.id, pin="", time=now, forks={}, head=lab.head, is_automatic=True
        )


def _add(room: Classroom, **fields: Any) -> Moment:
    after = _last_command(room, fields["lab"], fields.get("time"))
    moment = {"id": len(room.moments) + 1, "at": clock.time(), "after": after, **fields}
    room.moments = [*room.moments, moment]
    return moment


def _last_command(room: Classroom, lab_id: str, time: int | None) -> str:
    """Return the last command on the timeline up to a time in a lab, or up to now."""
    for id, end in dropwhile(lambda each: each[0] != lab_id, _timeline(room).items()):
        entries = JournalEntry.objects.filter(lab=id).exclude(command__do="api").order_by("-seq")
        if id != lab_id:
            entries = entries.filter(at__lt=end)
        if time is not None:
            entries = entries.filter(at__lte=time)
        for command in entries.values_list("command", flat=True).iterator():
            if line := journal_lines.summary(command):
                return Truncator(line).chars(limits.BOOKMARK_LETTERS_MAX)
    return ""


def check_room_for_moment(room: Classroom) -> None:
    """Raise Refused if the class has as many bookmarks as it may."""
    if len(room.moments) >= limits.BOOKMARKS_MAX:
        raise Refused("too-many-bookmarks", limit=limits.BOOKMARKS_MAX)


def find_moment(room: Classroom, key: str, value: object) -> Moment | None:
    """Return the latest bookmark with this ID or name."""
    return next((each for each in reversed(room.moments) if each[key] == value), None)


def return_to_moment(room: Classroom, moment: Moment) -> None:
    """Make a paused fork at a bookmark the shared lab."""
    if moment["pin"]:
        lab_control.return_to_pin(room, moment["lab"], moment["pin"])
        return
    lab = Lab.objects.filter(id=moment["lab"]).first()
    link = what_if.fork_at(lab, moment["time"]) if lab else None
    if link is None:
        raise Refused("moment-not-replayable")
    # Such a fork starts at an earlier checkpoint, with this many of its parent's commands in its journal.
    room.moments[moment["id"] - 1]["forks"][link.lab_id] = link.lab.head
    lab_control.switch_shared_lab(room, link.lab)


def describe_moments(room: Classroom) -> list[Moment]:
    """Return the bookmarks as the console draws them. A bookmark has no time until its pin has been saved."""
    if not room.moments:
        return []
    ends = _timeline(room)
    pins = Pin.objects.filter(
        lab__in={each["lab"] for each in room.moments},
        name__in=[each["pin"] for each in room.moments],
    )
    pinned = dict(pins.values_list("name", "at"))

    def describe(moment: Moment) -> Moment:
        time = pinned.get(moment["pin"], moment.get("time"))
        is_on_timeline = time is not None and time <= ends.get(moment["lab"], -1)
        if time and moment["pin"]:
            # A command that follows a pin often has the same lab time, and the timeline would show its effect.
            time -= 1
        fields = {key: moment[key] for key in ("id", "name", "at")}
        fields |= {"after": moment.get("after", ""), "is_automatic": "is_automatic" in moment}
        return fields | {"time": time, "on_timeline": is_on_timeline}

    return [describe(each) for each in room.moments]


def _timeline(room: Classroom) -> dict[str, float]:
    """Return the shared lab and its ancestors, newest first, with the time at which the timeline leaves each."""
    lab = room.link.lab_id if room.link else None
    used = Lab.objects.filter(Q(id=lab) | Q(id__in=room.steps.values("lab")))
    origins = {id: (parent, at) for id, parent, at in used.values_list("id", "parent", "begins_at")}
    returns = {fork: each["time"] for each in room.moments for fork in each.get("forks", ())}
    ends: dict[str, float] = {}
    end = inf
    while lab is not None and lab in origins:
        parent, begins_at = origins[lab]
        ends[lab] = end
        lab, end = parent, min(end, returns.get(lab, begins_at))
    return ends
