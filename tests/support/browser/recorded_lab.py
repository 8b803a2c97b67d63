"""The free lab's page, showing frames that the test records from the engine in its own process.

Nothing changes until the test shows the next frame, so one open page can be checked in many states and sizes.
"""

import json
from pathlib import Path
from typing import Any

import msgspec

from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from simulation.kernel.reasons import Refused
from simulation.lab.genesis import Genesis
from simulation.lab.queries import answer
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS
from simulation.scenarios.catalogue import DEFAULT, free_lab_content
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, first_snapshot
from tests.support.browser.visitor import SETTLE, Visitor

PAUSED = {"mode": "auto", "speed": 1, "running_at": 0, "paused": True}


class RecordedLab:
    """Opens the default lab. The page's queries get real answers, but its commands only end up in `orders`."""

    def __init__(self, visitor: Visitor) -> None:
        self.visitor, self.page = visitor, visitor.page
        self.orders: list[dict[str, Any]] = []
        genesis = Genesis(DEFAULT_SEED, DEFAULT, free_lab_content(DEFAULT), CREATED_AT)
        self.engine = first_snapshot(genesis).thaw()
        self._frames = FrameFolder(self.engine)
        self._frames.subscribe(TOPICS)
        self.page.expose_function("respondFromRecording", self._respond)
        self.page.add_init_script(path=Path(__file__).with_name("recorded_socket.js"))
        visitor.open_lab()

    def show(self, *lines: str) -> None:
        """Play some lines of a script, and wait until the page has drawn the frame after them."""
        for code, output in Runner(self.engine).run(list(lines)):
            assert not code, output
        self.page.evaluate("frame => recordedSocket.deliver(frame)", self._record_frame())
        self.page.evaluate(SETTLE)

    def reconnect(self) -> None:
        """Show a new socket's first frame, which comes before the page has subscribed to any topic."""
        self._frames = FrameFolder(self.engine)
        self.show()

    def _record_frame(self) -> str:
        state = self._frames.snapshot()
        return _encode(t="snapshot", epoch=0, seq=0, at=self.engine.now, state=state, pace=PAUSED)

    def _respond(self, text: str) -> str | None:
        message = json.loads(text)
        id = message.pop("id", None)
        if id is None:
            return self._record_frame() if "resync" in message else None
        if "ask" not in message:
            self.orders.append(message)
            return _encode(t="applied", id=id, at=self.engine.now)
        try:
            return _encode(t="answer", id=id, body=self._answer(message))
        except Refused as refused:
            return _encode(t="refused", id=id, reason=refused.reason)

    def _answer(self, query: dict[str, Any]) -> Any:
        if query["ask"] == "history":
            return self._frames.history.as_row(self.engine.now)
        return {} if query["ask"] == "subscribe" else answer(self.engine, query)


def _encode(**message: object) -> str:
    return msgspec.json.encode(message).decode()
