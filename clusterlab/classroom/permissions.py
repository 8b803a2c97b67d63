"""Class permissions, in one table for both views and WebSockets.

Permissions are checked on every action, not just when a page or socket opens. Anyone who was removed or has
signed out loses access immediately.
"""

from types import SimpleNamespace
from typing import NamedTuple

from django.conf import settings
from django.contrib.auth import get_user
from django.contrib.sessions.backends.db import SessionStore
from django.http import HttpRequest
from django.utils.crypto import constant_time_compare

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person, hash_token
from clusterlab.classroom import course_hooks
from clusterlab.classroom.models import Classroom, Member
from simulation.kernel.reasons import Refused

INSTRUCTOR, ASSISTANT, PROJECTOR, LEARNER = "instructor", "assistant", "projector", "learner"
ROLES = (INSTRUCTOR, ASSISTANT, PROJECTOR, LEARNER)
STAFF = frozenset({INSTRUCTOR, ASSISTANT})
"""A course's teaching assistants can help students, but can't run the class."""

_ALL, _INSTRUCTOR_ONLY, _REMOTE = (
    frozenset(ROLES),
    frozenset({INSTRUCTOR}),
    frozenset({INSTRUCTOR, PROJECTOR}),
)
_LEARNER_ONLY = frozenset({LEARNER})
PERMISSIONS: dict[str, frozenset[str]] = {
    # Over a socket.
    "state": _ALL,
    "next": _REMOTE,
    "go": _REMOTE,
    "return": _INSTRUCTOR_ONLY,
    "jump": _INSTRUCTOR_ONLY,
    "ask": _INSTRUCTOR_ONLY,
    "close": _INSTRUCTOR_ONLY,
    "reopen": _INSTRUCTOR_ONLY,
    "show": _INSTRUCTOR_ONLY,
    "withdraw": _INSTRUCTOR_ONLY,
    "dismiss": _INSTRUCTOR_ONLY,
    "decide": _INSTRUCTOR_ONLY,
    "recall": _INSTRUCTOR_ONLY,
    "run": _INSTRUCTOR_ONLY,
    "poster": _INSTRUCTOR_ONLY,
    "mode": _INSTRUCTOR_ONLY,
    "until": _INSTRUCTOR_ONLY,
    "freeze": _INSTRUCTOR_ONLY,
    "fault": _INSTRUCTOR_ONLY,
    "hint": STAFF,
    "lead": _INSTRUCTOR_ONLY,
    "take": STAFF,
    "give-back": STAFF,
    "lower": STAFF,
    "lock": _INSTRUCTOR_ONLY,
    "remove": _INSTRUCTOR_ONLY,
    "end": _INSTRUCTOR_ONLY,
    "skip": _REMOTE,
    "bookmark": _INSTRUCTOR_ONLY,
    "revisit": _INSTRUCTOR_ONLY,
    "copy": _INSTRUCTOR_ONLY,
    "test-design": _INSTRUCTOR_ONLY,
    "show-test": _INSTRUCTOR_ONLY,
    "mirror": _INSTRUCTOR_ONLY,
    "admit": _INSTRUCTOR_ONLY,
    "decline": _INSTRUCTOR_ONLY,
    "visiting": STAFF,
    "vote": _LEARNER_ONLY,
    "hand": _LEARNER_ONLY,
    "ran": _LEARNER_ONLY,
    # Pages.
    "console": STAFF,
    "projector": _REMOTE,
    "look": STAFF,
    "notes": STAFF,
    "results": STAFF,
    "delete": _INSTRUCTOR_ONLY,
    "lab": _INSTRUCTOR_ONLY,
    "rename": _INSTRUCTOR_ONLY,
    "save": _INSTRUCTOR_ONLY,
    "class": _LEARNER_ONLY,
    "own": _LEARNER_ONLY,
}


class Visitor(NamedTuple):
    """The credentials that a browser presents. They're resolved to a person on every check."""

    session: str = ""
    token: str = ""
    secret: str = ""

    @classmethod
    def of(cls, cookies: dict[str, str], secret: str) -> Visitor:
        """Return who comes with these cookies."""
        session = cookies.get(settings.SESSION_COOKIE_NAME, "")
        return cls(session, cookies.get(visitors.COOKIE, ""), secret)

    @classmethod
    def behind(cls, request: HttpRequest) -> Visitor:
        """Return who makes a request."""
        return cls.of(request.COOKIES, request.GET.get("k", ""))


def find_member(room_id: str, visitor: Visitor) -> Member | None:
    """Return a visitor's membership in a class, with the class preloaded."""
    if not visitor.token:
        return None
    mine = Member.objects.select_related("room").filter(room=room_id, removed=False)
    return mine.filter(person__in=Person.with_token(visitor.token)).first()


def has_role(room: Classroom, visitor: Visitor, role: str) -> bool:
    """Tell whether a visitor has a role in a class now."""
    if role == LEARNER:
        return find_member(room.id, visitor) is not None
    if role == PROJECTOR and constant_time_compare(visitor.secret, room.secret):
        return True
    return staff_role(room, visitor) == (INSTRUCTOR if role == PROJECTOR else role)


def filter_valid_roles(room_id: str, claims: set[tuple[Visitor, str]]) -> set[tuple[Visitor, str]]:
    """Return the visitors and roles whose credentials still work. All the learners take one query."""
    room = Classroom.objects.only("secret", "owner").filter(id=room_id).first()
    if room is None:
        return set()
    rows = room.members.filter(removed=False).values_list(
        "person__token", "person__browsers__token"
    )
    digests = {digest for row in rows for digest in row}
    return {
        (visitor, role)
        for visitor, role in claims
        if (
            hash_token(visitor.token) in digests
            if role == LEARNER
            else has_role(room, visitor, role)
        )
    }


def staff_role(room: Classroom, visitor: Visitor) -> str | None:
    """Return whether a visitor is a class's instructor or assistant, or None if they're neither."""
    if not visitor.session:
        return None
    user = get_user(SimpleNamespace(session=SessionStore(visitor.session)))
    return course_hooks.courses.role_of(room, user.pk) if user.is_authenticated else None


def is_allowed(role: str, act: str) -> bool:
    """Return whether a role may perform an action. Raise Refused if the action is unknown."""
    if act not in PERMISSIONS:
        raise Refused("message-unknown")
    return role in PERMISSIONS[act]


def authorize(room: Classroom, visitor: Visitor, role: str, act: str) -> Member | None:
    """Raise Refused if this visitor may not perform the action in this role. Return the member for a learner."""
    if not is_allowed(role, act):
        raise Refused("not-allowed")
    member = find_member(room.id, visitor) if role == LEARNER else None
    if member is None and (role == LEARNER or not has_role(room, visitor, role)):
        raise Refused("not-allowed")
    return member
