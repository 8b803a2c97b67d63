"""Describes a lab's custom kinds to the web process, which builds the OpenAPI documents from them.

Like discovery, this needs no permission and no quorum.
"""

from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.budget import charge
from simulation.kernel.records import Json, Record
from simulation.kube.api.registry.custom_resources import CRD_KIND
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

CUSTOM_SCHEMAS = "CustomSchemas"
"""The `accept_as` value that requests custom schemas. It's internal: no Accept header maps to it."""


class CustomSchema(Record):
    """One served version of a custom kind."""

    api_version: str
    kind: str
    list_kind: str
    plural: str
    namespaced: bool
    revision: str
    """Changes whenever the CustomResourceDefinition does."""
    schema: Json


def handle_custom_schemas(cluster: ApiCluster, request: ApiRequest) -> ApiResponse:
    """Return a line of JSON for each version of each custom kind.

    With the parameter `apiVersion`, return only that version's kinds, one in each part. Only then are the
    schemas included.
    """
    requested_version = request.param("apiVersion")
    schemas = []
    for _, info in sorted(KINDS.custom.items()):
        crd = cluster.store.get(CRD_KIND, info.qualified_plural)
        if not isinstance(crd, Unsimulated) or info.kind <= request.cursor:
            continue
        spec = crd.rest["spec"]
        charge(5 * len(spec["versions"]))
        for version in spec["versions"]:
            api_version = f"{info.group}/{version['name']}"
            if version.get("served") and requested_version in ("", api_version):
                schema = (
                    (version.get("schema") or {}).get("openAPIV3Schema")
                    if requested_version
                    else None
                )
                list_kind = spec["names"].get("listKind") or f"{info.kind}List"
                revision = f"{crd.metadata.uid}/{crd.metadata.resource_version}"
                names = api_version, info.kind, list_kind, info.plural
                schemas.append(CustomSchema(*names, info.namespaced, revision, schema or {}))
    has_more = bool(requested_version) and len(schemas) > 1
    body = msgspec.json.Encoder().encode_lines(schemas[:1] if requested_version else schemas)
    charge(len(body) // 100)
    return ApiResponse(200, body, cursor=schemas[0].kind if has_more else "")
