"""Link checks for lab sockets. One closes when its link is replaced or deleted or its lab is closed, and follows its role."""

import asyncio
import contextlib
import logging
from collections.abc import Callable
from typing import Protocol

from autobahn.exception import Disconnected
from django.db import DatabaseError, InterfaceError
from django.utils import timezone

from clusterlab.labs import limits
from clusterlab.labs.close_codes import NOT_FOUND
from clusterlab.labs.closed_labs import CLOSED_BY_EXAM, find_closed
from clusterlab.labs.threads import Batcher, in_thread
from clusterlab.labs.wire import OutgoingMessage, text_message
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage.retention import record_visit
from simulation.kernel.reasons import Reason, Refused

log = logging.getLogger(__name__)


class LinkedSocket(Protocol):
    """A socket that was opened with a link."""

    lab: str
    secret: str
    role: str

    async def tell(self, message: OutgoingMessage) -> None:
        """Send a message."""

    async def hang_up(self, code: int) -> None:
        """Close the socket, and ignore any messages that are still on their way."""


class LinkChecker:
    """Checks the sockets of one web process. Labs stay open during a database outage."""

    def __init__(self) -> None:
        self._batches: Batcher[LinkedSocket, None] = Batcher(_refresh_roles)
        self._lookups: Batcher[tuple[str, str], Link | None] = Batcher(_find_links)

    async def find(self, lab: str, secret: str) -> Link | None:
        """Return the link that opens a lab, if the secret is right. Raise Refused if the lab is closed."""
        link = await self._lookups.add((lab, secret))
        # Record one visit per day, not per socket. SQLite has a single writer, and a whole class reconnects together.
        if link is not None and link.lab.visited_on < timezone.localdate():
            link.lab.visited_on = timezone.localdate()
            # A busy database must not lock a visitor out. The next visit will be recorded instead.
            with contextlib.suppress(DatabaseError):
                await in_thread(record_visit)(link.lab_id)
        return link

    async def check(self, socket: LinkedSocket) -> None:
        """Check one socket now."""
        try:
            async with asyncio.timeout(limits.LINK_CHECK_WAIT_S):
                await self._batches.add(socket)
        except (Link.DoesNotExist, Refused) as problem:
            await _close(socket, problem)
        except TimeoutError, DatabaseError, InterfaceError:
            pass

    async def run(self, open_sockets: Callable[[], list[LinkedSocket]]) -> None:
        """Check all sockets periodically, until the task is canceled."""
        while True:
            await asyncio.sleep(limits.LINK_CHECK_S)
            try:
                await _check_all(open_sockets())
            except DatabaseError, InterfaceError:
                pass
            except Exception:
                log.exception("Could not check the links of open sockets")


async def _check_all(sockets: list[LinkedSocket]) -> None:
    problems = await in_thread(_refresh_roles)(sockets) if sockets else []
    for socket, problem in zip(sockets, problems, strict=True):
        if problem is not None:
            await _close(socket, problem)


def _find_links(wanted: list[tuple[str, str]]) -> list[Link | Exception | None]:
    """Look up each link once. A whole class brings the same one when its scene changes."""
    links = {each: Link.find(*each, is_socket=True) for each in set(wanted)}
    closed = find_closed({link.lab_id for link in links.values() if link})
    return [
        Refused(CLOSED_BY_EXAM) if link and link.lab_id in closed else link
        for link in map(links.get, wanted)
    ]


def _refresh_roles(sockets: list[LinkedSocket]) -> list[Exception | None]:
    """Give each socket its link's current role, and return an error for each one whose link is gone or whose lab is closed."""
    links = Link.objects.filter(secret__in={each.secret for each in sockets})
    roles = dict(links.values_list("secret", "role"))
    for each in sockets:
        each.role = roles.get(each.secret, each.role)
    closed = find_closed({each.lab for each in sockets})

    def find_problem(socket: LinkedSocket) -> Exception | None:
        if socket.secret not in roles:
            return Link.DoesNotExist()
        return Refused(CLOSED_BY_EXAM) if socket.lab in closed else None

    return [find_problem(each) for each in sockets]


async def _close(socket: LinkedSocket, problem: Exception) -> None:
    farewell = build_farewell(problem.reason if isinstance(problem, Refused) else None)
    with contextlib.suppress(Disconnected):
        await socket.tell(farewell)
    with contextlib.suppress(Disconnected):
        await socket.hang_up(NOT_FOUND)


def build_farewell(reason: Reason | None) -> OutgoingMessage:
    """Return the message that tells a page not to reconnect. Without a reason, the lab no longer exists."""
    return text_message({"t": "gone", "reason": reason} if reason else {"t": "gone"})
