"""The `request` query: follows one request and returns its hops, its result and equivalent commands.

The same question takes the same path for as long as the lab's endpoints stay the same. Another `attempt` makes
the random choices again, as a new connection would.
"""

import re
import shlex
from http import HTTPStatus

from msgspec.structs import replace

from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kernel.records import Json
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.ingress.handler import HTTPS
from simulation.kube.network.trace import trace_from_outside, trace_from_pod
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.world import World
from simulation.lab.command_lines import describe_command, kubectl
from simulation.lab.inspect.network.path import explain_trace
from simulation.lab.inspect.network.senders import can_send
from simulation.lab.inspect.network.services import suggest_url
from simulation.lab.lab import Lab
from simulation.lab.limits import URL_CHARACTERS_MAX
from simulation.shell.errors import CommandError
from simulation.terminal.programs.urls import PORTS, parse_url

HOST = re.compile(r"(?:[\w-]{1,63}\.)*[\w-]{1,63}\.?", re.ASCII)
STATUS_PHRASES = {each.value: each.phrase for each in HTTPStatus}


class InvalidRequest(Exception):
    """The request can't be sent. The page has a sentence for each reason."""

    def __init__(self, reason: str, **facts: object) -> None:
        super().__init__(reason)
        self.error = {"reason": reason, **facts}


def follow_request(lab: Lab, question: Json) -> Json:
    """Answer the query. A request that can't be sent has an `error` and no hops."""
    world, key = lab.world, str(question.get("from") or "")
    url, attempt = str(question.get("url") or "").strip(), int(question.get("attempt") or 0)
    try:
        with use_budget():
            sender = _find_sender(world, key)
            url = url or suggest_url(world, sender) or f"http://{LOAD_BALANCER_ADDRESS}/"
            outcome = _send(world, sender, replace(_parse(url), seed=attempt))
    except InvalidRequest as problem:
        outcome = {"error": problem.error}
    except BudgetExceeded:
        outcome = {"error": {"reason": "too-costly"}}
    empty: Json = {"hops": [], "result": None, "error": None, "commands": []}
    return {"url": url, "from": key, "attempt": attempt, **empty, **outcome}


def _find_sender(world: World, key: str) -> Pod | None:
    pod = world.store.get(Pod, key)
    if key and (pod is None or not can_send(world, pod)):
        raise InvalidRequest("sender-missing" if pod is None else "sender-not-running", pod=key)
    return pod


def _parse(url: str) -> Request:
    if len(url) > URL_CHARACTERS_MAX:
        raise InvalidRequest("too-long", limit=URL_CHARACTERS_MAX)
    if " " in url or not url.isprintable():
        raise InvalidRequest("whitespace")
    scheme, separator, _ = url.partition("://")
    if separator and scheme not in PORTS:
        raise InvalidRequest("scheme", scheme=scheme)
    try:
        request = parse_url(url)
    except CommandError as problem:
        raise InvalidRequest("port" if "Port" in problem.text else "no-host") from None
    if not HOST.fullmatch(request.host):
        raise InvalidRequest("host", host=request.host)
    return request


def _send(world: World, sender: Pod | None, request: Request) -> Json:
    trace = trace_from_pod(world, sender, request) if sender else trace_from_outside(world, request)
    hops = explain_trace(world, sender, request, trace)
    culprit = next((each["culprit"] for each in hops if each["state"] == "failed"), None)
    commands = [
        _curl(sender, request),
        *([describe_command((culprit["kind"], culprit["key"]))] if culprit else []),
    ]
    return {"hops": hops, "result": _result(trace), "commands": commands}


def _result(trace: Trace) -> Json:
    # The body stays out: a pod may serve a file from a Secret.
    return {
        "code": trace.code,
        "phrase": STATUS_PHRASES.get(trace.code, ""),
        "trouble": "" if trace.code else trace.trouble,
        "duration_ms": trace.duration_ms,
        "location": trace.headers.get("Location", ""),
    }


def _curl(sender: Pod | None, request: Request) -> str:
    port = "" if request.port == PORTS[request.scheme] else f":{request.port}"
    url = f"{request.scheme}://{request.host}{port}{request.path}{request.query}"
    words = ["curl", "-vk" if request.scheme == HTTPS else "-v", url]
    if sender is None:
        return shlex.join(words)
    return (
        f"{kubectl(sender.metadata.namespace, 'exec', sender.metadata.name)} -- {shlex.join(words)}"
    )
