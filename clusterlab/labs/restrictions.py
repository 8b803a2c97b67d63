"""What the socket of a task's lab refuses, and when that has to be decided again.

A decision holds until an announced change affects it (rule_changes.py), or until a date that it depends on.
"""

import asyncio
import math
from typing import NamedTuple

from django.dispatch import Signal

from clusterlab import clock
from clusterlab.labs import limits
from clusterlab.labs.dark_frames import check_dark
from clusterlab.labs.protocol import check_terminal_only
from clusterlab.labs.rule_changes import RuleChange
from clusterlab.labs.threads import in_thread
from clusterlab.runtime.models import Link

find_protection = Signal()
"""Sent with a `link`. Its one receiver returns the lab's Protection."""


class Protection(NamedTuple):
    """Whether a lab refuses to say what's wrong, and what that depends on."""

    is_on: bool = False
    people: frozenset[int] = frozenset()
    tasks: frozenset[str] = frozenset()
    until: float = math.inf
    """The Unix time at which the clock alone can change it."""

    def is_affected_by(self, change: RuleChange) -> bool:
        """Return whether it has to be decided again."""
        if self.is_on and change.only_protects:
            return False
        return bool(
            change.is_for_everyone or self.people & change.people or self.tasks & change.tasks
        )


class Restrictions:
    """The latest decision for one socket. Without a link, there are no restrictions, and there never will be."""

    def __init__(self, link: Link | None = None) -> None:
        self.link = link
        self.is_terminal_only = False
        """Whether the lab refuses its owner's kubectl buttons."""
        self.is_dark = link is not None
        """Whether the socket is an alert's, whose learner only sees what their commands print. Until that's decided, it may be."""
        self.protection = Protection()
        self._expires_at = -math.inf if link else math.inf
        self._loading = asyncio.Lock()
        self._heard_while_loading: list[RuleChange] = []

    @property
    def is_stale(self) -> bool:
        """Whether the decision may be out of date."""
        return clock.time() > self._expires_at

    def expire(self, after_s: float = -math.inf) -> None:
        """Let the decision go stale, by default immediately."""
        if self.link:
            self._expires_at = clock.time() + after_s

    def hear(self, change: RuleChange) -> None:
        """Take note of an announced change."""
        if self._loading.locked():
            self._heard_while_loading.append(change)
        elif self.protection.is_affected_by(change):
            self.expire()

    async def refresh(self) -> None:
        """Decide again if necessary. A change that commits meanwhile may have come too late for the queries."""
        async with self._loading:
            while self.is_stale:
                self._heard_while_loading = []
                self.is_terminal_only, self.is_dark, self.protection = await _load(self.link)
                if not any(map(self.protection.is_affected_by, self._heard_while_loading)):
                    latest = clock.time() + limits.RESTRICTIONS_KEPT_S
                    self._expires_at = min(self.protection.until, latest)


@in_thread
def _load(link: Link) -> tuple[bool, bool, Protection]:
    is_terminal_only = link.role == Link.OWNER and any(
        answer for _, answer in check_terminal_only.send(Link, link=link)
    )
    ((_, protection),) = find_protection.send(Link, link=link)
    is_dark = any(answer for _, answer in check_dark.send(Link, link=link))
    return is_terminal_only, is_dark, protection
