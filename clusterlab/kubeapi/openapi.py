"""Serves /openapi: an index, and a document for each API version that clients keep until its hash changes."""

import asyncio
import functools
import hashlib
import threading
from email.utils import formatdate
from typing import NamedTuple
from urllib.parse import urlencode

import msgspec

from clusterlab import clock
from clusterlab.kubeapi.connection import Connection
from clusterlab.kubeapi.errors import ApiError
from clusterlab.kubeapi.openapi_documents import api_path, build_document, built_in_kinds
from clusterlab.kubeapi.responses import Headers
from simulation.kube.api.rest.custom_schemas import CUSTOM_SCHEMAS, CustomSchema
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, json_response
from simulation.kube.api.rest.status import NO_SUCH_PATH, error_response

V3 = "/openapi/v3"
EMPTY_V2 = ApiResponse(200, b"", "application/com.github.proto-openapi.spec.v2.v1.0+protobuf")
"""Clients need version 2 to exist, and fetch it as protobuf, but they get by with an empty document."""
IMMUTABLE = "private, immutable, max-age=31536000"

_building = threading.Lock()


class Document(NamedTuple):
    """An API version's document, and the hash in its URL."""

    body: bytes
    hash: str


async def serve_openapi(connection: Connection, request: ApiRequest) -> tuple[ApiResponse, Headers]:
    """Return the response for a path under /openapi, and any extra headers. Raise ApiError if the lab fails."""
    if request.path == "/openapi/v2":
        return EMPTY_V2, {}
    built_in = await asyncio.to_thread(_built_in_documents)
    if request.path == V3:
        return await _serve_index(connection, request, built_in), {}
    api_version = request.path.removeprefix(f"{V3}/").partition("/")[2]
    if not api_version or request.path != f"{V3}/{api_path(api_version)}":
        return error_response(NO_SUCH_PATH), {}
    document, wanted = built_in.get(api_version), request.param("hash")
    # A CustomResourceDefinition can add kinds to a built-in group too.
    is_known = document is not None and document.hash == wanted
    if not is_known and (custom := await _custom_schemas(connection, request, api_version)):
        body = await asyncio.to_thread(build_document, api_version, custom)
        document = Document(body, _custom_hash(connection, built_in, custom))
    if document is None:
        return error_response(NO_SUCH_PATH), {}
    # kubectl only reuses a response that has a date, and Daphne doesn't add one.
    caching = {"cache-control": IMMUTABLE, "date": formatdate(clock.time(), usegmt=True)}
    return ApiResponse(200, document.body), caching if document.hash == wanted else {}


async def _serve_index(
    connection: Connection, request: ApiRequest, built_in: dict[str, Document]
) -> ApiResponse:
    hashes = {api_version: document.hash for api_version, document in built_in.items()}
    custom: dict[str, list[CustomSchema]] = {}
    for each in await _custom_schemas(connection, request):
        custom.setdefault(each.api_version, []).append(each)
    hashes |= {name: _custom_hash(connection, built_in, kinds) for name, kinds in custom.items()}
    paths = {
        api_path(name): {"serverRelativeURL": f"{V3}/{api_path(name)}?hash={hashes[name]}"}
        for name in sorted(hashes)
    }
    return json_response({"paths": paths})


async def _custom_schemas(
    connection: Connection, request: ApiRequest, api_version: str = ""
) -> list[CustomSchema]:
    """Return one API version's custom kinds, or all custom kinds without their schemas."""
    query = urlencode({"apiVersion": api_version})
    response = await connection.send(
        ApiRequest("GET", V3, query, accept_as=CUSTOM_SCHEMAS, client=request.client)
    )
    if response.code != 200:
        status = msgspec.json.decode(response.body)
        raise ApiError(response.code, status["reason"], status["message"])
    decode = msgspec.json.Decoder(CustomSchema).decode_lines
    return await asyncio.to_thread(decode, response.body) if response.body else []


def _built_in_documents() -> dict[str, Document]:
    # A whole class connects together, and only its first request should pay for the documents.
    with _building:
        return _build_documents()


@functools.cache
def _build_documents() -> dict[str, Document]:
    bodies = {api_version: build_document(api_version) for api_version in built_in_kinds()}
    return {api_version: Document(body, _hash(body)) for api_version, body in bodies.items()}


def _custom_hash(
    connection: Connection, built_in: dict[str, Document], kinds: list[CustomSchema]
) -> str:
    """Return a hash that changes with a document, without having to build the document.

    It includes the lab because a fork reuses revisions, and the built-in documents because a release can
    change them.
    """
    parts = [each.hash for each in built_in.values()] + [each.revision for each in kinds]
    return _hash(" ".join((connection.access.lab, *parts)).encode())


def _hash(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:32].upper()
