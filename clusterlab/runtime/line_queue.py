"""Queue of command lines that the server types for a learner. They run one at a time, as in a shell.

An action on a machine takes effect immediately, and the next line follows. A kubectl command that takes lab time
has to finish first, and `wait 30s` holds back the following lines.
The lines become ordinary commands, and are journaled under the learner's name.
"""

import logging
from collections import deque
from typing import Any

from clusterlab.runtime.mailbox import Message
from simulation.kernel.reasons import Refused
from simulation.kernel.units import MINUTE, Duration, Instant
from simulation.kubectl.cli.durations import parse_duration
from simulation.kubectl.session import DONE
from simulation.lab.lab import Lab
from simulation.lab.terminal_input import handle_line

log = logging.getLogger(__name__)
SETTLE_TIME: Duration = MINUTE
"""How long `settle` waits if it doesn't name a duration."""


def is_wait(line: str) -> bool:
    """Return whether a line of a script only lets lab time pass."""
    return line.split()[:1] in (["wait"], ["settle"])


class LineQueue:
    """The lines that are waiting to be typed into one lab."""

    def __init__(self) -> None:
        self._left: deque[Message] = deque()
        self._running = ""
        """The session that has to end before the next line."""
        self._waits_until: Instant = 0
        self._final_speed = 0.0

    def take(self, message: Message) -> None:
        """Take the lines of a message, and the files that they name."""
        files = message.body.get("files", {})
        if "pace" in message.body:
            self._final_speed = message.body.get("final_speed", 0.0)
        for number, line in enumerate(message.body.get("lines", ())):
            body = {"line": str(line), "files": files}
            self._left.append(Message("line", f"{message.id}-{number}", message.actor, "", body))

    def take_final_speed(self) -> float:
        """Once the last line has been typed, return the speed that the lab should switch to. Otherwise, return 0."""
        if self._left:
            return 0.0
        speed, self._final_speed = self._final_speed, 0.0
        return speed

    def next_commands(self, universe: Lab, waiting: list[Message]) -> list[Message]:
        """Return what the next lines mean, as messages with commands.

        waiting: messages that were not journaled yet.
        """
        found: list[Message] = []
        while self._left and not self._is_busy(universe, [*waiting, *found]):
            line = self._left.popleft()
            if is_wait(line.body["line"]):
                _, *span = line.body["line"].split()
                self._waits_until = universe.now + (
                    parse_duration(span[0]) if span else SETTLE_TIME
                )
                continue
            for number, body in enumerate(_commands(universe, line)):
                id = f"{line.id}.{number}" if number else line.id
                found.append(Message("command", id, line.actor, "", body))
                self._running = id if body["do"] == "kubectl" else ""
        return found

    def _is_busy(self, universe: Lab, waiting: list[Message]) -> bool:
        if universe.now < self._waits_until or any(
            message.id == self._running for message in waiting
        ):
            return True
        session = universe.sessions.state.sessions.get(self._running)
        return session is not None and session.stage != DONE


def _commands(universe: Lab, line: Message) -> list[dict[str, Any]]:
    try:
        said = handle_line(universe, line.body["line"])
    except Refused as refused:
        log.warning(
            "The lab refused the scripted line %r: %s", line.body["line"], refused.reason.key
        )
        return []
    if said["waits"] or said.get("records"):
        files = {name: text for name, text in line.body["files"].items() if name in said["argv"]}
        return [{"do": "kubectl", "argv": said["argv"], "files": files}]
    if said["status"]:
        log.warning("The scripted line %r failed: %s", line.body["line"], said["stderr"])
    return list(said.get("orders", []))
