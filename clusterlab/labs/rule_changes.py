"""Announces a change to what tasks' labs may show. Every web process hears it, and checks the sockets that it affects."""

import logging
from collections.abc import Iterable
from typing import NamedTuple

import msgspec
import redis
from django.db import transaction

from clusterlab.runtime import keys
from clusterlab.runtime.messaging import publisher

log = logging.getLogger(__name__)
MESSAGE_TYPE = "rule-change"


class RuleChange(NamedTuple):
    """Whom a change can affect. A check is too costly to repeat for every socket whenever a student signs in."""

    people: frozenset[int] = frozenset()
    tasks: frozenset[str] = frozenset()
    is_for_everyone: bool = False
    only_protects: bool = False
    """It can't end a protection, so a protected socket can ignore it."""


def announce(change: RuleChange) -> None:
    """Send a change to the open sockets, once the current transaction has committed."""

    def send() -> None:
        message = publisher.encode_message(keys.EVERY_LAB, {"t": MESSAGE_TYPE, "change": change})
        try:
            publisher.publish([message])
        except redis.RedisError as problem:
            log.warning("Could not announce a change of rules: %s", problem)

    transaction.on_commit(send)


def announce_for(people: Iterable[int | None]) -> None:
    """Announce a change that only affects some people."""
    if known := frozenset(filter(None, people)):
        announce(RuleChange(people=known))


def decode(text: str) -> RuleChange:
    """Return the change in an announcement."""
    return msgspec.convert(msgspec.json.decode(text)["change"], RuleChange)
