"""An in-process API client, which talks to a lab the way a host does for a real client."""

import itertools
import json
from typing import Any

from msgspec.structs import replace

from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.lab import commands
from simulation.lab.commands.api import serve_request
from simulation.lab.lab import Lab

_IDS = itertools.count()


def build_request(method: str, url: str, body: Any = None, **fields: Any) -> ApiRequest:
    path, _, query = url.partition("?")
    text = "" if body is None else json.dumps(body)
    return ApiRequest(method, path, query, text, **{"client": "test", **fields})


class ApiClient:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.journaled = 0

    def exchange(self, request: ApiRequest) -> ApiResponse:
        """Return one part of a response. Lab time passes until a write has its result."""
        outcome = serve_request(self.lab.world, request)
        if isinstance(outcome, ApiResponse):
            return outcome
        id = f"api-{next(_IDS)}"
        self.journaled += 1
        self.lab.submit(
            commands.parse(json.loads(json.dumps(commands.to_json(outcome)))), id, "test"
        )
        while not self.lab.world.outbox.is_ready(id):
            due = self.lab.next_due()
            assert due is not None
            self.lab.advance(due)
        return self.lab.world.outbox.take(self.lab.world, id)

    def send(self, method: str, url: str, body: Any = None, **fields: Any) -> ApiResponse:
        """Return a whole response, or the first part of a stream."""
        request = build_request(method, url, body, **fields)
        response = self.exchange(request)
        while response.cursor and not response.is_stream:
            part = self.exchange(replace(request, cursor=response.cursor))
            response = replace(part, body=response.body + part.body) if part.code == 200 else part
        return response

    def call(self, method: str, url: str, body: Any = None, **fields: Any) -> tuple[int, Any]:
        """Return a response's status code and its decoded JSON."""
        response = self.send(method, url, body, **fields)
        return response.code, json.loads(response.body)
