"""Link checks for open lab sockets. A socket closes when its link is replaced or deleted, and follows its role."""

import asyncio
import contextlib
import logging
from collections.abc import Callable, Collection
from typing import Protocol

from autobahn.exception import Disconnected
from django.db import DatabaseError, InterfaceError

from clusterlab.labs import limits
from clusterlab.labs.close_codes import NOT_FOUND
from clusterlab.labs.threads import in_thread
from clusterlab.labs.wire import OutgoingMessage, text_message
from clusterlab.runtime.models import Link

log = logging.getLogger(__name__)


class LinkedSocket(Protocol):
    """A socket that was opened with a link."""

    secret: str
    role: str

    async def tell(self, send: OutgoingMessage) -> None:
        """Send a message."""

    async def hang_up(self, code: int) -> None:
        """Close the socket, and ignore any messages that are still on their way."""


async def check_links(sockets: Collection[LinkedSocket]) -> None:
    """Check the links of some sockets with one query."""
    try:
        roles = await in_thread(_current_roles)({each.secret for each in sockets})
    except (DatabaseError, InterfaceError):
        # Labs stay open during an outage, when nothing can be revoked either.
        return
    for each in sockets:
        if each.secret in roles:
            each.role = roles[each.secret]
            continue
        with contextlib.suppress(Disconnected):
            await each.tell(text_message({"t": "gone"}))
        with contextlib.suppress(Disconnected):
            await each.hang_up(NOT_FOUND)


async def keep_checking(open_sockets: Callable[[], Collection[LinkedSocket]]) -> None:
    """Check a process's sockets until the task is canceled."""
    while True:
        await asyncio.sleep(limits.LINK_CHECK_S)
        try:
            if sockets := open_sockets():
                await check_links(sockets)
        except Exception:
            log.exception("Could not check the links of open sockets")


def _current_roles(secrets: set[str]) -> dict[str, str]:
    return dict(Link.objects.filter(secret__in=secrets).values_list("secret", "role"))
