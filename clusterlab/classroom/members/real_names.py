"""The names that staff see. In a course's class they come from the roster, while everyone else sees nicknames."""

from collections import Counter

from clusterlab.classroom import course_hooks
from clusterlab.classroom.models import Classroom, Member, ReturnRequest


def names_for_staff(room: Classroom, members: list[Member]) -> dict[int, str]:
    """Return each member's name, by ID. Never send these to the projector or to a student."""
    names = {each.pk: each.name for each in members}
    roster = course_hooks.courses.roster_names(room) if room.names == Classroom.MADE_UP else {}
    if not roster:
        return names
    # A student who was let back in from another browser is a guest there.
    returns = room.returns.filter(status=ReturnRequest.APPROVED).values_list("match", "previous")
    people = [*returns, *((each.pk, each.person_id) for each in members)]
    real = {id: roster[person] for id, person in people if id in names and person in roster}
    counts = Counter((names | real).values())
    return names | {
        id: name if counts[name] == 1 else f"{name} ({names[id]})" for id, name in real.items()
    }
