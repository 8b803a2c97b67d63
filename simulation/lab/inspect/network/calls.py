"""The calls that apps make to each other while they handle a request."""

from http import HTTPStatus

from simulation.containers.apps.protocol import DNS, HTTP, Call
from simulation.kernel.budget import charge_each
from simulation.kernel.records import Json
from simulation.kube.network.hops import Trace
from simulation.kube.network.responses import request_for
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.lab.inspect.network.hop_list import FAILED, OK
from simulation.lab.inspect.network.path import explain_trace, find_failed_hop
from simulation.lab.workloads import row_key
from simulation.terminal.programs.urls import PORTS

STATUS_PHRASES = {each.value: each.phrase for each in HTTPStatus} | {
    # Python 3.13 renamed these, following RFC 9110.
    413: "Content Too Large",
    414: "URI Too Long",
    416: "Range Not Satisfiable",
    422: "Unprocessable Content",
}
EXPLANATION_WORK = 100


def summarize_trace(trace: Trace) -> Json:
    """Summarize a response. The body is omitted, because a pod may serve a file from a Secret."""
    return {
        "code": trace.code,
        "phrase": STATUS_PHRASES.get(trace.code, ""),
        "trouble": "" if trace.code else trace.error,
        "duration_ms": trace.duration_ms,
        "location": trace.headers.get("Location", ""),
    }


def explain_calls(world: World, trace: Trace) -> list[Json]:
    """Return the outgoing calls of the pod that handled a request, each with its hops and nested calls."""
    caller = world.store.get(Pod, trace.pod)
    if caller is None:
        return []
    calls = []
    for each in charge_each(trace.calls, EXPLANATION_WORK):
        hops = explain_trace(world, caller, request_for(each.call), each.trace)
        calls.append(
            {
                "name": each.call.name,
                "caller": trace.pod,
                "app": row_key(world.store, caller),
                "target": format_target(each.call),
                "state": FAILED if find_failed_hop(hops) else OK,
                "hops": hops,
                "calls": explain_calls(world, each.trace),
            }
        )
    return calls


def format_target(call: Call) -> str:
    """Return a call's destination. The query string is omitted, because it may contain a credential."""
    request = call.request
    if request.protocol == DNS:
        return call.host
    if request.protocol != HTTP:
        return f"{call.host}:{request.port}"
    port = "" if request.port == PORTS[HTTP] else f":{request.port}"
    return f"http://{call.host}{port}{request.path.partition('?')[0]}"


def find_failed_call(calls: list[Json]) -> Json | None:
    """Return the innermost failed call, which is the root cause of the outer failures."""
    failed = next((each for each in calls if each["state"] == FAILED), None)
    return failed and (find_failed_call(failed["calls"]) or failed)
