"""Keeps a forgotten client, such as k9s in a closed laptop's terminal, from holding a lab on a host for days."""

import asyncio
import contextlib
from dataclasses import dataclass, field

import redis

from clusterlab import clock
from clusterlab.kubeapi import limits
from clusterlab.runtime import keys

VIEWER_CHECK_S = 5.0
ASLEEP = (
    "this lab is asleep because nobody has viewed or changed it for a while. Open it in your browser "
    "to wake it up."
)


@dataclass
class _Lab:
    attended_at: float
    checked_at: float
    clients: dict[str, float] = field(default_factory=dict)
    """When each client was last heard from."""


class Attendance:
    """When each lab last showed a sign of a person: a viewer, a write, or a client that just started."""

    def __init__(self) -> None:
        self._labs: dict[str, _Lab] = {}

    async def is_asleep(self, lab: str, client: str, is_write: bool = False) -> bool:
        """Note a client's activity, and return whether it should no longer keep the lab running."""
        now = clock.monotonic()
        if lab not in self._labs:
            self._forget(now - limits.CLIENT_FORGOTTEN_S)
            self._labs[lab] = _Lab(now, now)
        known = self._labs[lab]
        if (
            is_write
            or known.clients.get(client, -limits.CLIENT_FORGOTTEN_S)
            <= now - limits.CLIENT_FORGOTTEN_S
        ):
            known.attended_at = now
        known.clients[client] = now
        if now >= known.checked_at + VIEWER_CHECK_S:
            known.checked_at = now
            known.clients = {
                name: at
                for name, at in known.clients.items()
                if at > now - limits.CLIENT_FORGOTTEN_S
            }
            with contextlib.suppress(redis.RedisError, OSError):
                if await asyncio.to_thread(keys.connection().exists, keys.watched(lab)):
                    known.attended_at = now
        return now - known.attended_at > limits.UNATTENDED_S

    def _forget(self, before: float) -> None:
        self._labs = {name: lab for name, lab in self._labs.items() if lab.checked_at > before}
