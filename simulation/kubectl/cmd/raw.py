"""`kubectl get --raw`: requests a path from an API server without kubectl's usual safeguards.

It lets a learner read the way informers do: a list with `resourceVersion=0` can be arbitrarily stale.
"""

import json

from simulation.formats.yaml_loader import load_value
from simulation.kernel.messages import not_simulated
from simulation.kube.api.rbac.users import LEARNER
from simulation.kube.api.rest.handler import handle_get
from simulation.kube.api.rest.paths import parse_request_path
from simulation.kube.network.hops import Request
from simulation.kube.store.writes import Refused
from simulation.kube.world import World
from simulation.kubectl.api_http import PROXY_PATH, response_body, trace_proxy_request
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.client import not_found_error
from simulation.kubectl.errors import refusal_text
from simulation.kubectl.impersonation import authorize, authorize_url, impersonated_user
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

ROOTS = ("api", "apis", "metrics", "openapi", "logs", "debug")
"""Where a real API server has more paths than one of a lab."""


FILTERS = ("all-namespaces", "field-selector", "filename", "selector", "watch", "watch-only")
"""Flags that say what to get, which a path says already."""


def _check_line(call: ParsedCommand) -> None:
    """Raise CommandError if a line says more than the path (get.go: Validate)."""
    if call.args:
        raise CommandError("error: arguments may not be passed when --raw is specified")
    if any(map(call.given, FILTERS)):
        text = "may not be specified with other flags that filter the server request or alter the output"
        raise CommandError(f"error: --raw {text}")
    if call.given("output"):
        raise CommandError("error: --raw and --output are mutually exclusive")
    url = call.flag("raw")
    if not url.startswith("/"):
        problem = f'parse "{url}": invalid URI for request'
        raise CommandError(f"error: --raw must be a valid URL path: {problem}")


def _beyond(world: World, call: ParsedCommand, url: str) -> Output:
    """Answer a path behind which a pod or a Service answers."""
    path, mark, query = url.partition("?")
    done = trace_proxy_request(
        world, Request("localhost", path, query=mark + query), impersonated_user(call) or LEARNER
    )
    if done.code == 200:
        return Output(response_body(done))
    told = load_value("answer", done.body) if done.body and done.body[:1] == "{" else {}
    if isinstance(told, dict) and told.get("reason"):
        raise CommandError(f"Error from server ({told['reason']}): {told['message']}")
    if done.code == 404:
        text = "(NotFound): the server could not find the requested resource"
        raise CommandError(f"Error from server {text}")
    why = json.dumps(response_body(done).strip())
    text = f"an error on the server ({why}) has prevented the request from succeeding"
    raise CommandError(f"Error from server (InternalError): {text}")


def get_raw(world: World, call: ParsedCommand, server: str) -> Output | None:
    """Request a path from an API server. Return None if that needs a quorum and there is none.

    Raise CommandError if the path doesn't exist or the API server rejects the request.
    """
    _check_line(call)
    url = call.flag("raw")
    path = url.partition("?")[0]
    if PROXY_PATH.fullmatch(path):
        return _beyond(world, call, url)
    place = parse_request_path(path)
    if place is None:
        authorize_url(world, call, path)
    else:
        resource, verb = RESOURCES[place.kind.kind], "get" if place.name else "list"
        authorize(world, call, verb, resource, place.namespace, place.name)
    answered = handle_get(world, server, url)
    if not isinstance(answered, Refused):
        return None if answered is None else Output(answered)
    if answered.code == 404 and place is not None:
        raise not_found_error(world, RESOURCES[place.kind.kind], place.namespace, place.name)
    is_there = world.serve_aggregated_api(path) is not None
    if answered.code == 404 and not is_there and path.strip("/").split("/")[0] in ROOTS:
        raise CommandError(not_simulated(f"kubectl get --raw {path}", "/api/v1/nodes"))
    raise CommandError(refusal_text(answered))
