"""The `request` query, which traces a request and returns its hops, its result and equivalent commands.

Repeating a query gives the same path as long as the endpoints are unchanged. A different `attempt`
reseeds the random choices, like a new connection. With `browser`, the request includes the Open app
panel's form data and cookies. The query has no side effects.
"""

import shlex

import msgspec
from msgspec.structs import replace

from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kernel.records import Json
from simulation.kube.network.hops import Request
from simulation.kube.network.ingress.proxying import HTTPS
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.world import World
from simulation.lab.browser import (
    InvalidRequest,
    Navigation,
    build_request,
    format_url,
    parse_address,
    trace_from_workstation,
)
from simulation.lab.command_lines import describe_command, kubectl
from simulation.lab.inspect.network.calls import explain_calls, find_failed_call, summarize_trace
from simulation.lab.inspect.network.path import explain_trace, find_failed_hop
from simulation.lab.inspect.network.senders import can_send
from simulation.lab.inspect.network.services import suggest_url
from simulation.lab.lab import Lab
from simulation.terminal.world import TerminalWorld


def follow_request(lab: Lab, question: Json) -> Json:
    """Handle the `request` query. If the request can't be sent, the result has an `error` and no hops."""
    world, key = lab.world, str(question.get("from") or "")
    url, attempt = str(question.get("url") or "").strip(), int(question.get("attempt") or 0)
    try:
        with use_budget():
            sender = _find_sender(world, key)
            url = url or suggest_url(world, sender) or f"http://{LOAD_BALANCER_ADDRESS}/"
            outcome = _send(world, sender, _build_request(url, attempt, question.get("browser")))
    except InvalidRequest as problem:
        outcome = {"error": problem.error}
    except BudgetExceeded:
        outcome = {"error": {"reason": "too-costly"}}
    defaults: Json = {"hops": [], "calls": [], "result": None, "error": None, "commands": []}
    return {"url": url, "from": key, "attempt": attempt, **defaults, **outcome}


def _find_sender(world: World, key: str) -> Pod | None:
    pod = world.store.get(Pod, key)
    if key and (pod is None or not can_send(world, pod)):
        raise InvalidRequest("sender-missing" if pod is None else "sender-not-running", pod=key)
    return pod


def _build_request(url: str, attempt: int, browser: Json | None) -> Request:
    if browser is None:
        return replace(parse_address(url), seed=attempt)
    return build_request(msgspec.convert({**browser, "url": url, "attempt": attempt}, Navigation))


def _send(world: TerminalWorld, sender: Pod | None, request: Request) -> Json:
    request = replace(request, meets_overload=True)
    if sender is None:
        trace = trace_from_workstation(world, request)
    else:
        trace = trace_from_pod(world, sender, request)
    hops, calls = explain_trace(world, sender, request, trace), explain_calls(world, trace)
    call = find_failed_call(calls)
    cause = find_failed_hop(call["hops"] if call else hops)
    commands = [_curl(sender, request)]
    if cause and cause["culprit"]:
        commands.append(describe_command((cause["culprit"]["kind"], cause["culprit"]["key"])))
    result = summarize_trace(trace)
    return {"hops": hops, "calls": calls, "cause": cause, "result": result, "commands": commands}


def _curl(sender: Pod | None, request: Request) -> str:
    data = ["-d", request.body] if request.method == "POST" else []
    argv = ["curl", "-vk" if request.scheme == HTTPS else "-v", *data, format_url(request)]
    if sender is None:
        return shlex.join(argv)
    return (
        f"{kubectl(sender.metadata.namespace, 'exec', sender.metadata.name)} -- {shlex.join(argv)}"
    )
