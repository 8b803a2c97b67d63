"""The parts of launches and rosters that ClusterLab reads."""

from typing import Annotated, Any
from xml.sax.saxutils import unescape

from msgspec import Meta, Struct, field

from clusterlab.courses.models import ASSISTANT, INSTRUCTOR
from clusterlab.lti import limits

LTI = "https://purl.imsglobal.org/spec/lti"
MEMBERSHIP = "http://purl.imsglobal.org/vocab/lis/v2/membership"
TEST_USER = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"
"""Marks Canvas's Student View, which can't receive grades."""
LEARNER = "learner"
ROLE_NAMES = {
    INSTRUCTOR: {f"{MEMBERSHIP}#Instructor", "Instructor"},
    LEARNER: {f"{MEMBERSHIP}#Learner", "Learner"},
    ASSISTANT: {f"{MEMBERSHIP}/Instructor#TeachingAssistant", "TeachingAssistant"},
}
"""Roles in a course. The short names are deprecated, but Moodle's rosters use them.

The first match counts. Open edX sends students who moderate a forum as both Learner and TeachingAssistant.
"""
ASSIGNMENT_PARAMETER = "clusterlab_assignment"

Id = Annotated[str, Meta(pattern=r"\A[ -\ud7ff]+\Z", max_length=limits.ID_CHARACTERS_MAX)]


def printable(text: str | None, length: int) -> str:
    """Return an LMS's text as one line that fits in a database column."""
    return "".join(filter(str.isprintable, " ".join((text or "").split())))[:length]


class Person(Struct, kw_only=True):
    """What launches and rosters both say about someone."""

    roles: list[str] = []
    name: str | None = None
    given_name: str | None = None
    family_name: str | None = None
    email: str | None = None

    @property
    def role(self) -> str:
        """Their role in the course, or "" if they have none. Roles in the institution don't count."""
        held = [role for role, names in ROLE_NAMES.items() if names & set(self.roles)]
        if INSTRUCTOR in held and ASSISTANT in held:
            return ASSISTANT  # Canvas gives assistants the Instructor role too.
        return held[0] if held else ""

    @property
    def full_name(self) -> str:
        """Their name, or "" if the LMS doesn't share it."""
        return printable(self.name or f"{self.given_name or ''} {self.family_name or ''}", 150)


class RosterEntry(Person):
    """One person in a roster."""

    user_id: Id | int
    status: str | None = None
    lis_person_sourcedid: str | None = None

    def __post_init__(self) -> None:
        # Moodle escapes &, < and > in its rosters, but not in its launches.
        for name in ("name", "given_name", "family_name", "email", "lis_person_sourcedid"):
            setattr(self, name, unescape(getattr(self, name) or ""))


class RosterPage(Struct):
    """One page of a roster."""

    members: list[RosterEntry]


class LineItem(Struct, rename="camel"):
    """A grade column."""

    id: str
    resource_id: str | None = None


class Place(Struct):
    """A course or an activity."""

    id: Id
    title: str | None = None
    label: str | None = None


class GradeService(Struct):
    """Where a launch's scores go."""

    lineitem: str | None = None
    lineitems: str | None = None


class RosterService(Struct):
    """Where a course's roster is."""

    context_memberships_url: str | None = None


class PickerSettings(Struct):
    """Where the picker's answer goes."""

    deep_link_return_url: str
    data: Any = None


class Launch(Person, kw_only=True):
    """The claims of a verified launch."""

    sub: Id
    roles: list[str] = field(name=f"{LTI}/claim/roles")
    message_type: str = field(name=f"{LTI}/claim/message_type")
    deployment_id: Id = field(name=f"{LTI}/claim/deployment_id")
    context: Place | None = field(name=f"{LTI}/claim/context", default=None)
    resource_link: Place | None = field(name=f"{LTI}/claim/resource_link", default=None)
    custom: Any = field(name=f"{LTI}/claim/custom", default=None)
    lis: Any = field(name=f"{LTI}/claim/lis", default=None)
    grades: GradeService | None = field(name=f"{LTI}-ags/claim/endpoint", default=None)
    roster: RosterService | None = field(name=f"{LTI}-nrps/claim/namesroleservice", default=None)
    picker: PickerSettings | None = field(
        name=f"{LTI}-dl/claim/deep_linking_settings", default=None
    )


def text_in(claim: Any, name: str) -> str:
    """Return a value from an optional claim. PHP sends an empty claim as a list."""
    value = claim.get(name) if isinstance(claim, dict) else None
    return printable(value, limits.ID_CHARACTERS_MAX) if isinstance(value, str) else ""
