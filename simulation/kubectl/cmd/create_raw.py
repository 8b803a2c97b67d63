"""`kubectl create --raw /api/v1/namespaces/NAME/configmaps -f FILE`: posts a file to an API path as is."""

import re

import msgspec

from simulation.formats.yaml_loader import LoadError
from simulation.kube.api.rest.paths import RequestInfo, parse_request_path
from simulation.kube.api.serialization.loader import Document, load_documents
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.cli.verbs import APPLY
from simulation.kubectl.cmd.util.manifests import admit_manifest, read_files
from simulation.kubectl.impersonation import authorize
from simulation.kubectl.paths import home_relative
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError, not_simulated_error

UNSTORED = re.compile(r"reviews$|/(binding|eviction|ephemeralcontainers|scale|status|token)$")
"""Paths that a real API server has beside those of its stored objects."""
ONE_FILE = "error: --raw can only use a single local file or stdin"
NO_PATH = "Error from server (NotFound): the server could not find the requested resource"
NOT_ALLOWED = (
    "Error from server (MethodNotAllowed): the server does not allow this method on the requested "
    "resource"
)


def post_raw(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to post a file's object to an API path, and print the response unchanged."""
    url = call.flag("raw")
    if call.given("output"):
        raise CommandError("error: --raw and --output are mutually exclusive")
    if not url.startswith("/"):
        problem = f'parse "{url}": invalid URI for request'
        raise CommandError(f"error: --raw must be a valid URL path: {problem}")
    if len(call.every("filename")) != 1:
        raise CommandError(ONE_FILE)
    place = parse_request_path(url.partition("?")[0])
    if place is None or place.subresource:
        is_real = UNSTORED.search(url) is not None
        raise (
            not_simulated_error(f"kubectl create --raw {url}", APPLY)
            if is_real
            else CommandError(NO_PATH)
        )
    if place.name:
        raise CommandError(NOT_ALLOWED)
    document = _sent(session, call, place)
    resource = RESOURCES[place.kind.kind]
    authorize(world, call, "create", resource, place.namespace, "")
    session.act("create", admit_manifest(world, resource, document, ""), "")


def _sent(session: Session, call: ParsedCommand, place: RequestInfo) -> Document:
    """Return the object of the file, in the namespace of the path; raise CommandError."""
    name = call.flag("filename")
    if name != "-" and home_relative(name) not in session.files:
        raise CommandError(f"error: open {name}: no such file or directory")
    texts = read_files(call, session.files)
    if len(texts) != 1:
        raise CommandError(ONE_FILE)
    try:
        found = load_documents(*texts[0])
    except LoadError as unreadable:
        raise CommandError(f"error: {unreadable.problem.text}") from None
    kind, version = place.kind.kind, place.kind.api_version
    # What a file does not say is clear from the path.
    content = {"apiVersion": version, "kind": kind, **(found[0].content if found else {})}
    given, own = content["kind"], content["apiVersion"]
    if (given, own) != (kind, version):
        groups = f"({str(own).rpartition('/')[2]}.{given}) to ({place.kind.group or 'core'}.{kind})"
        raise CommandError(
            f'Error from server (BadRequest): {given} in version "{own}" cannot be handled as a '
            f"{kind}: converting {groups}: unknown conversion"
        )
    meta = content.get("metadata") if isinstance(content.get("metadata"), dict) else {}
    if place.namespace:
        meta = {**(meta or {}), "namespace": place.namespace}
    return msgspec.structs.replace(found[0], content={**content, "metadata": meta})
