"""Sends manifests as server-side dry runs, and reduces each response to what the comparison checks."""

import json
import re
from collections.abc import Callable
from functools import partial

from simulation.kernel.records import Json
from simulation.kube.objects.kinds import KINDS
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.api_client import ApiClient

Post = Callable[[str, Json], tuple[int, Json]]
"""Posts a body to a URL path, and returns the response's status code and body."""

ACCEPTED, INVALID, MALFORMED, REFUSED = "accepted", "invalid", "malformed", "refused"
DECODED_FIELD = re.compile(r'unknown field "([^"]*)"|Go struct field \w*\.(\S+) of type')


def open_lab() -> Post:
    """Return a client for an empty lab."""
    lab = Lab.create(Genesis(7, "empty", catalogue.content_of("empty"), CREATED_AT))
    return partial(ApiClient(lab).call, "POST")


def dry_run(post: Post, manifest: Json) -> tuple[int, Json]:
    """Ask a server to create an object without storing it. Like kubectl, send the keys in sorted order."""
    info = KINDS[manifest["kind"]]
    prefix = f"/apis/{info.api_version}" if info.group else "/api/v1"
    scope = "/namespaces/default" if info.namespaced else ""
    url = f"{prefix}{scope}/{info.plural}?dryRun=All&fieldValidation=Strict"
    return post(url, json.loads(json.dumps(manifest, sort_keys=True)))


def summarize(code: int, body: Json) -> str:
    """Return a response's verdict, followed by the fields that it names."""
    # A server only looks for an object with the same name once validation has passed.
    if code == 201 or body.get("reason") == "AlreadyExists":
        return ACCEPTED
    if code == 422:
        causes = body["details"].get("causes", ())
        return " ".join([INVALID, *sorted({each.get("field", "") for each in causes})])
    if code == 400:
        return " ".join([MALFORMED, *map("".join, DECODED_FIELD.findall(body["message"]))])
    return REFUSED


def agree(real: str, lab: str) -> bool:
    """Return whether two answers match. If the real server names no field, any refusal does."""
    return real == lab or (real == REFUSED and lab != ACCEPTED)
