"""`request URL [--from POD]`: sends one request and prints every hop.

This is a ClusterLab command, not part of kubectl. It reads the real state, so it works without an API server.
"""

from msgspec.structs import replace

from simulation.containers.apps.protocol import TCP
from simulation.kernel.messages import Text, message, phrase, record
from simulation.kube.network.hops import Trace
from simulation.kube.network.trace import trace_from_outside, trace_from_pod
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.kubectl.client import deletion_note
from simulation.shell.errors import CommandError
from simulation.shell.output import Output
from simulation.terminal.programs.gateway_notes import gateway_note
from simulation.terminal.programs.port_notes import port_note
from simulation.terminal.programs.urls import parse_url
from simulation.terminal.world import TerminalWorld

FROM = "--from"
USAGE = f"request URL [{FROM} POD]"
WORKLOADS = ("deploy", "deployment", "deployments", "po", "pod", "pods", "rs", "ds", "sts")
"""Resource types that can prefix a name, as in deploy/web. Any other prefix is a namespace."""


def request(world: TerminalWorld, words: list[str]) -> Output:
    """Run `request`; raise CommandError if the arguments are invalid."""
    url, sender = parse_request_args(words)
    http_request = replace(
        parse_url(url), connection=world.sessions.repeats.repeat_count, meets_overload=True
    )
    if not sender:
        trace = trace_from_outside(world, http_request)
        return _output(world, trace, gateway_note(world, http_request, trace))
    key = resolve_pod_key(world, sender)
    pod = world.store.get(Pod, key)
    if pod is None:
        note = deletion_note(world, "Pod", key, f"pod {key.rpartition('/')[2]}")
        raise CommandError(
            message("request-pod-not-found", name=sender) + (f"\n{note}" if note else "")
        )
    if not world.is_up(pod.spec.node_name) or not pod.spec.node_name:
        raise CommandError(message("request-pod-not-running", name=pod.metadata.name))
    return _output(world, trace_from_pod(world, pod, http_request))


def parse_request_args(words: list[str]) -> tuple[str, str]:
    """Return the URL and the pod of `request URL [--from POD]`; raise CommandError."""
    rest = list(words[1:])
    sender = ""
    if FROM in rest:
        index = rest.index(FROM)
        if index + 1 >= len(rest):
            raise CommandError(message("request-needs-pod"), 2)
        sender = rest[index + 1]
        del rest[index : index + 2]
    if len(rest) != 1:
        raise CommandError(message("wrong-arguments", command="request", usage=USAGE), 2)
    parse_url(rest[0])
    return rest[0], sender


def resolve_pod_key(world: World, reference: str) -> str:
    """Return the key of the named pod, or of a workload's first pod. The pod may no longer exist."""
    qualifier, _, name = reference.rpartition("/")
    namespace = "default" if qualifier in WORKLOADS else qualifier or "default"
    keys = world.store.keys(Pod)
    prefix = f"{namespace}/{name}"
    for key in keys:
        if key == prefix:
            return key
    for key in keys:
        if key.startswith(f"{prefix}-"):
            return key
    return prefix


def _output(world: World, trace: Trace, note: str = "") -> Output:
    result = _result(trace)
    first = result if isinstance(result, str) else record(result)
    lines = "".join(f"{line}\n" for line in (first, *_hop_lines(trace)))
    return Output(lines + note, port_note(world, trace))


def _result(trace: Trace) -> Text:
    if trace.code and trace.pod:
        return phrase("trace-answered", code=trace.code, pod=trace.pod, ms=trace.duration_ms)
    if trace.code:
        return f"{trace.code}, {trace.duration_ms} ms"
    return phrase("trace-unanswered", ms=trace.duration_ms)


def _hop_lines(trace: Trace) -> list[str]:
    """Return a request's hops, followed by those of each call that its pod made."""
    lines = [hop.format_line() for hop in trace.hops]
    for each in trace.calls:
        call, pod = each.call, trace.pod.rpartition("/")[2]
        address, result = f"{call.host}:{call.request.port}", _result(each.trace)
        if call.request.protocol == TCP and each.trace.code and each.trace.pod:
            result = phrase("trace-connected", pod=each.trace.pod, ms=each.trace.duration_ms)
        lines.append(message("trace-call", pod=pod, name=call.name, address=address, result=result))
        lines += _hop_lines(each.trace)
    return [f"  {line}" for line in lines]
