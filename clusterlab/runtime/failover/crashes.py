"""Crash handling: find the message that stopped a host, and keep it away from the next one.

A host announces its suspect, the message that it's working on, before it starts. The host that takes
the lab over bans that message. A banned command is removed from the journal, so this only happens when
the watchdog ended the host or the lab is about to be quarantined: a host that loses power or is killed
never costs a command.
"""

import hashlib
import logging
from collections.abc import Callable
from typing import Any

import msgspec
from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import keys, limits, models
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.messaging.mailbox import build_refusal
from simulation.kernel.reasons import Reason
from simulation.kubectl.session import DONE
from simulation.lab.genesis import ENGINE
from simulation.lab.lab import Lab

log = logging.getLogger(__name__)

BANNED = Reason("request-too-costly")
QUERY, COMMAND, SESSION = "query", "command", "session"
"""The kinds of suspect. A session is a kubectl command that's still running while lab time passes."""


class Suspect(msgspec.Struct, frozen=True):
    """The message that a host is working on."""

    kind: str
    id: str
    digest: str = ""
    """Only set for a query, because a command's content is in the journal."""


def digest(body: dict[str, Any]) -> str:
    """Return a hash of a message's content, which stays the same if the user types it again."""
    content = {name: value for name, value in body.items() if name not in ("id", "status")}
    return hashlib.sha256(msgspec.json.encode(content, order="sorted")).hexdigest()


def running_session(universe: Lab) -> Suspect | None:
    """Return the newest kubectl command that started recently and hasn't finished."""
    for session in reversed(universe.sessions.state.sessions.values()):
        if universe.now - session.started > limits.SUSPECT_FOR_MS:
            break
        if session.stage != DONE and not session.parent:
            return Suspect(SESSION, session.id)
    return None


def format_announcement(lab: str, suspect: Suspect | None) -> str:
    """Return what a host stores in Redis about its current work."""
    return f"{lab}\n{msgspec.json.encode(suspect).decode()}" if suspect else lab


def read_announcement(raw: bytes | None) -> tuple[str, Suspect | None]:
    """Return the lab and the suspect of an announcement."""
    lab, _, suspect = (raw or b"").partition(b"\n")
    return lab.decode(), msgspec.json.decode(suspect, type=Suspect) if suspect else None


def ban(lab: str, suspect: Suspect | None, is_certain: bool, take_lab: Callable[[], int]) -> bool:
    """Take a lab, and keep its suspect from running again. Return whether the lab was taken.

    `take_lab` is a conditional update. It shares a transaction with the removal of a command.
    Without certainty, only a query is banned, and only under its ID.
    """
    if suspect is None or suspect.kind == QUERY or not is_certain:
        is_taken = bool(take_lab())
        if is_taken and suspect and suspect.kind == QUERY:
            _record_ban(lab, suspect, suspect.digest if is_certain or not suspect.id else "")
        return is_taken
    # The cache must not outlive the command, and a slow host can refill it until it loses the lab.
    _drop_cached_state(lab)
    with transaction.atomic():
        if not take_lab():
            return False
        row = _remove_from_journal(lab, suspect.id)
    if row is not None:
        _drop_cached_state(lab)
        _record_ban(lab, suspect, digest(row.command))
    return True


def _drop_cached_state(lab: str) -> None:
    keys.connection().delete(keys.lookback_progress(lab))


def _record_ban(lab: str, suspect: Suspect, content: str) -> None:
    pipe = keys.connection().pipeline(transaction=True)
    pipe.sadd(keys.banned(lab), *filter(None, (suspect.id, content)))
    pipe.expire(keys.banned(lab), limits.BANNED_S)
    pipe.execute()
    log.warning("Lab %s will not run %s %r again", lab, suspect.kind, suspect.id)
    if suspect.id:
        publisher.publish([publisher.encode_message(lab, build_refusal(suspect.id, BANNED))])


def _remove_from_journal(lab: str, id: str) -> models.JournalEntry | None:
    """Delete a command and the checkpoints that contain it. Later commands are replayed without it."""
    row = models.JournalEntry.objects.filter(lab_id=lab, command_id=id).first()
    if row is not None:
        log.warning(
            "Removing command %s from the journal of lab %s: %.500r", row.seq, lab, row.command
        )
        models.Checkpoint.objects.filter(lab_id=lab, seq__gte=row.seq, engine=ENGINE).delete()
        row.delete()
    return row


class Bans:
    """The IDs and contents that a lab refuses, as they were when its host took it over."""

    def __init__(self, lab: str) -> None:
        pipe = keys.connection().pipeline(transaction=True)
        members, left_s = pipe.smembers(keys.banned(lab)).ttl(keys.banned(lab)).execute()
        self._banned = {each.decode() for each in members}
        self._until = clock.monotonic() + left_s

    def cover(self, id: str, body: dict[str, Any]) -> bool:
        """Return whether a message is banned, or asks for the output of a banned command."""
        if not self._banned or clock.monotonic() > self._until:
            return False
        return not self._banned.isdisjoint((id, digest(body), str(body.get("session"))))
