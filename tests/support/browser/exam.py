"""Page object for an exam."""

import re
import zlib
from typing import Any

import msgspec
from playwright.sync_api import Response, Route

from clusterlab.content.tasks.schema import Task
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.visitor import Visitor


class Exam:
    """An exam with known tasks. It records everything that the server sends to its pages."""

    def __init__(self, visitor: Visitor, tasks: list[Task]) -> None:
        self.visitor, self.tasks, self.id = visitor, tasks, ""
        self.responses: list[str] = []
        self.frames: list[str] = []
        # Pages aren't intercepted, because Chromium wouldn't let them open a local WebSocket.
        visitor.page.route(re.compile("/(start|state|act)$"), self._on_request)
        visitor.page.on("response", self.on_response)
        visitor.page.on("websocket", lambda socket: socket.on("framereceived", self._on_frame))

    def _on_request(self, route: Route) -> None:
        response = route.fetch(max_redirects=0, timeout=WAIT_MAX_S * 1000)
        if route.request.url.endswith("/start"):
            # The server picks tasks at random, so replace them before the first one is opened.
            self.id = response.headers["location"].split("/")[3]
            for number, task in enumerate(self.tasks, 1):
                self.sql(
                    "UPDATE practice_attempttask SET name = ?, topic = ?, variant = ?, max_points = ?"
                    " WHERE number = ? AND attempt_id = ?",
                    *(task.name, task.definition.topic, to_json(task), task.points, number),
                )
        self.responses.append(response.text())
        route.fulfill(response=response)

    def on_response(self, response: Response) -> None:
        if re.search(r"/attempts/[^/]+/\d+$", response.url) and response.ok:
            self.responses.append(response.text())

    def _on_frame(self, frame: str | bytes) -> None:
        self.frames.append(frame if isinstance(frame, str) else zlib.decompress(frame).decode())

    def sql(self, statement: str, *values: object) -> list[Any]:
        """Run a statement in the site's database. Its last parameter is the attempt's ID."""
        return self.visitor.site.sql(statement, *values, self.id)

    def first_status(self) -> str:
        query = "SELECT status FROM practice_attempttask WHERE number = 1 AND attempt_id = ?"
        return str(self.sql(query)[0][0])

    def run(self, line: str) -> None:
        """Type a command, and wait until it has finished and the server has recorded it."""
        self.visitor.wait_for_prompt()
        with self.visitor.page.expect_response("**/act"):
            self.visitor.enter_command(line)
        self.visitor.wait_for_prompt()


def to_json(value: object) -> str:
    return msgspec.json.encode(value).decode()
