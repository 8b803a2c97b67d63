"""Requests from real clients, such as kubectl or Helm on a learner's computer."""

from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites
from simulation.kube.api.rest.outbox import REPLY_PURPOSE
from simulation.kube.api.rest.router import handle
from simulation.kube.api.rest.status import error_response
from simulation.kube.api.server import Reply
from simulation.kube.store.writes import Refused
from simulation.lab import client_exec
from simulation.lab.client_story import record_client_writes, writer_name
from simulation.lab.commands.base import CommandRecord
from simulation.lab.limits import CLIENT_BYTES_MAX, CLIENT_WRITES_MAX
from simulation.machines.links import INTERNET
from simulation.terminal.world import TerminalWorld

TOO_COSTLY = Refused(
    413,
    "RequestEntityTooLarge",
    "this request is too much work for a lab. Select fewer objects, or send a smaller one.",
)
JOURNAL_FULL = Refused(
    403,
    "Forbidden",
    "this lab has reached its limit for changes from outside. Choose Start over in the lab to get a "
    "fresh one. Your kubeconfig will keep working.",
)


class ApiCall(CommandRecord, frozen=True, tag="api"):
    """A real client's request that changes the lab."""

    request: ApiRequest

    def run(self, world: TerminalWorld, id: str, actor: str) -> None:
        """Send the request's writes to an API server. The response arrives in the outbox."""
        request, usage = self.request, world.api.state
        usage.client_writes += 1
        usage.client_bytes += len(request.body.encode()) + len(request.path) + len(request.query)
        if client_exec.is_exec(request):
            client_exec.start(world, request, id)
            return
        outcome = _handle(world, request)
        if isinstance(outcome, ApiResponse):
            world.outbox.put(id, outcome)
            return
        writes, causes = record_client_writes(world, request, outcome.writes)
        world.outbox.expect(id, outcome.respond)
        reply = Reply(REPLY_PURPOSE, id)
        world.api.send(world, writer_name(request), INTERNET, writes, reply, causes)


def serve_request(world: TerminalWorld, request: ApiRequest) -> ApiResponse | ApiCall:
    """Respond to a request without changing the lab, or return the command that the caller has to journal."""
    if client_exec.is_exec(request):
        response = client_exec.respond(world, request)
    else:
        outcome = _handle(world, request)
        response = outcome if isinstance(outcome, ApiResponse) else None
    if response is not None:
        return response
    usage = world.api.state
    if usage.client_writes >= CLIENT_WRITES_MAX or usage.client_bytes >= CLIENT_BYTES_MAX:
        return error_response(JOURNAL_FULL)
    return ApiCall(request)


def _handle(world: TerminalWorld, request: ApiRequest) -> ApiResponse | PendingWrites:
    try:
        with use_budget(Budget()):
            return handle(world, request)
    except BudgetExceeded:
        return error_response(TOO_COSTLY)
