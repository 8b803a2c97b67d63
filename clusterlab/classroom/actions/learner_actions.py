"""Learner actions in a class. Votes are handled separately, in vote_batches.py."""

from collections.abc import Callable

from django.db.models import F
from django.utils import timezone

from clusterlab.classroom import limits
from clusterlab.classroom.commands import Command


def _hand(command: Command) -> None:
    member = command.member
    assert member is not None
    if command.fields.get("up") is True:
        member.hand_at = member.hand_at or timezone.now()
        member.asks = command.text("text", limits.ASKED_LETTERS_MAX, is_needed=False)
    else:
        member.hand_at, member.asks = None, ""
    member.save(update_fields=["hand_at", "asks"])


def _count_command(command: Command) -> None:
    """Count a command in the learner's copy. The lab's journal can't, because it omits read-only commands."""
    assert command.member is not None
    in_copy = command.members().filter(pk=command.member.pk).exclude(link=None)
    in_copy.update(commands=F("commands") + 1)


ACTIONS: dict[str, Callable[[Command], None]] = {"hand": _hand, "ran": _count_command}
