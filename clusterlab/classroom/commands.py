"""Parsing of class commands from the browser. A malformed field raises Refused."""

from typing import Any

import msgspec

from clusterlab.classroom import limits
from clusterlab.classroom.models import Classroom, Member
from clusterlab.content.sheets.cues import Sheet
from clusterlab.labs.limits import ID_LENGTH_MAX
from simulation.kernel.reasons import Refused


class Command(msgspec.Struct):
    """An action to perform in a class, with accessors that validate its fields."""

    room: Classroom
    sheet: Sheet
    fields: dict[str, Any]
    member: Member | None = None
    """The learner who does it, if it is one."""

    @property
    def is_on(self) -> bool:
        """Return whether something is to begin, or to end."""
        if not isinstance(self.fields.get("on"), bool):
            raise Refused("message-malformed")
        return bool(self.fields["on"])

    def text(self, name: str, letters: int, is_needed: bool = True) -> str:
        """Return a line that somebody wrote."""
        return parse_text_line(self.fields.get(name, ""), letters, is_needed)

    def target(self) -> Member:
        """Return the learner whom it is about."""
        found = None
        if type(self.fields.get("member")) is int:
            found = self.members().filter(pk=self.fields["member"]).first()
        if found is None:
            raise Refused("member-gone")
        return found

    def targets(self) -> list[Member]:
        """Return the learners whom it is about: all, or some."""
        to = self.fields.get("to")
        if to == "all":
            return list(self.members())
        if not isinstance(to, list) or len(to) > limits.MEMBERS_MAX:
            raise Refused("message-malformed")
        if not all(type(each) is int for each in to):
            raise Refused("message-malformed")
        return list(self.members().filter(pk__in=to))

    def members(self) -> Any:
        """Return who is in the class."""
        return self.room.members.filter(removed=False)


def parse_message_id(fields: dict[str, Any]) -> str:
    """Return the ID under which a page resends a message until it's answered. Raise Refused if there is none."""
    id = fields.get("id")
    if not isinstance(id, str) or not 0 < len(id) <= ID_LENGTH_MAX:
        raise Refused("message-malformed")
    return id


def parse_text_line(text: Any, letters: int, is_needed: bool = True) -> str:
    """Collapse text to one line. Raise Refused if it isn't a string, is too long, or is required but empty."""
    if not isinstance(text, str) or len(text) > letters or (is_needed and not text.strip()):
        raise Refused("message-malformed")
    return " ".join(text.split())
