"""Outbox for the responses to real clients' writes.

It isn't part of the lab's state. A client whose response was lost with a host gets a timeout, and a replay
builds no responses.
"""

from typing import TYPE_CHECKING

from simulation.kube.api.rest.messages import ApiResponse, Responder
from simulation.kube.limits import RESPONSES_KEPT_MAX
from simulation.kube.store.writes import Result

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

REPLY_PURPOSE = "client/responded"


class Outbox:
    """Holds responses, keyed by the ID of the command that carried the request."""

    def __init__(self) -> None:
        self._expected: dict[str, Responder] = {}
        self._ready: dict[str, tuple[Responder, tuple[Result, ...]]] = {}

    def expect(self, id: str, respond: Responder) -> None:
        """Remember how to respond once a request's writes have their results."""
        self._expected[id] = respond

    def on_reply(self, world: object, id: str, data: object, results: tuple[Result, ...]) -> None:
        """Receive the results of a request's writes from the API server."""
        if respond := self._expected.pop(id, None):
            self._add(id, respond, results)

    def put(self, id: str, response: ApiResponse) -> None:
        """Add a response that didn't need any writes."""
        self._add(id, lambda cluster, results: response, ())

    def is_ready(self, id: str) -> bool:
        """Return whether there is a response to take."""
        return id in self._ready

    def take(self, cluster: ApiCluster, id: str) -> ApiResponse:
        """Remove and return a response that is ready."""
        respond, results = self._ready.pop(id)
        return respond(cluster, results)

    def _add(self, id: str, respond: Responder, results: tuple[Result, ...]) -> None:
        self._ready[id] = respond, results
        if len(self._ready) > RESPONSES_KEPT_MAX:
            del self._ready[next(iter(self._ready))]
