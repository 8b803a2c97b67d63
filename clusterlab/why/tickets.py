"""A rematch's ticket. The page keeps it, signed, so the server stores nothing between tries."""

import msgspec
from django.core import signing

from simulation.kernel.reasons import Refused
from simulation.kernel.units import Instant
from simulation.rematch.match import Match

SALT = "rematch"


class Ticket(msgspec.Struct):
    """A match, and where its first try is."""

    actor: str
    """The link that may use it."""
    lab: str
    at: Instant
    """When the failure began."""
    match: Match


def sign_ticket(ticket: Ticket) -> str:
    """Return a ticket as text."""
    return str(signing.dumps(msgspec.to_builtins(ticket), salt=SALT, compress=True))


def read_ticket(text: str) -> Ticket:
    """Return a ticket, or raise Refused if it was altered or has another format."""
    try:
        return msgspec.convert(signing.loads(text, salt=SALT), Ticket)
    except signing.BadSignature, msgspec.ValidationError:
        raise Refused("why-no-rematch") from None
