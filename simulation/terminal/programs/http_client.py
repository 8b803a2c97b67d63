"""HTTP transport for curl and wget, so that they work the same way wherever they run."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.responses import apply_side_effects
from simulation.kube.network.trace import trace_from_outside, trace_from_pod
from simulation.kube.objects.pod import Pod
from simulation.kubectl.api_http import add_api_response, trace_api_endpoint
from simulation.terminal.limits import REQUESTS_MAX
from simulation.terminal.programs import localhost
from simulation.terminal.programs.hosts_file import HOSTS_FILE, with_hosts_entry
from simulation.terminal.programs.internet import check_destination
from simulation.terminal.programs.port_notes import port_note
from simulation.terminal.sent_requests import note_request
from simulation.terminal.world import TerminalWorld

FORM = "application/x-www-form-urlencoded"
ReadFile = Callable[[str], str | None]


class HttpClient(NamedTuple):
    """The network and file operations that a host provides to curl and wget."""

    send: Callable[[Request], Trace]
    read: ReadFile = lambda path: None
    """Returns a file's content, or None if it doesn't exist. The name "-" means stdin."""
    commit: Callable[[Trace], None] = lambda trace: None
    """Applies a request's side effects, unless `send` already does."""
    note: Callable[[Trace], str] = lambda trace: ""
    """Returns a note about any assumption that the simulator made for the connection."""
    shows_hops: bool = True
    """Whether `curl -v` prints each hop, which a real client can't see."""


def cluster_client(
    world: TerminalWorld,
    pod: Pod | None,
    read: ReadFile = lambda path: None,
    container: str = "",
    is_customer: bool = True,
) -> HttpClient:
    """Return the client of a pod, or of the workstation if there is no pod.

    The workstation's requests compete with the customers', unless they only check where a request goes.
    """

    notes: dict[str, None] = {}

    def send(request: Request) -> Trace:
        resolved = with_hosts_entry(request, read(HOSTS_FILE))
        trace = _trace(world, pod, replace(resolved, meets_overload=is_customer and pod is None))
        if pod is None:
            trace, text = check_destination(world, resolved, trace)
            notes[text] = None
        note_request(pod, container, request, trace)
        return trace

    def note(trace: Trace) -> str:
        hint = port_note(world, trace) or ("" if pod else localhost.node_port_note(world, trace))
        return "".join(notes) + hint

    commit = partial(commit_request, world)
    return HttpClient(send, read, commit, note, shows_hops=not world.is_on_call)


def commit_request(world: TerminalWorld, trace: Trace) -> None:
    """Apply a request's side effects. In read-only mode, only record that the request has side effects."""
    if trace.has_side_effects:
        world.sessions.repeats.note_side_effects()
    if world.sessions.repeats.is_acting:
        apply_side_effects(world, trace)


def _trace(world: TerminalWorld, pod: Pod | None, request: Request) -> Trace:
    repeats = world.sessions.repeats
    connection = repeats.repeat_count * REQUESTS_MAX + request.connection
    request = replace(request, connection=connection, rate_limit_mode=repeats.side_effect_mode)
    if pod is not None:
        return add_api_response(world, request, trace_from_pod(world, pod, request))
    if request.host in localhost.LOCAL_HOSTS:
        return localhost.trace_local_request(world, request)
    api_trace = trace_api_endpoint(world, request)
    return api_trace or add_api_response(world, request, trace_from_outside(world, request))
