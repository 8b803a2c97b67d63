"""Response bodies for API objects: plain JSON, Table and PartialObjectMetadata."""

from collections import OrderedDict
from hashlib import blake2b
from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.patches.managed_fields import expose_managed_fields
from simulation.kube.api.printing.tables import table_columns, table_row
from simulation.kube.api.registry.warnings import DEPRECATION_WARNINGS
from simulation.kube.api.rest.messages import JSON, ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.conversion import convert_to_version
from simulation.kube.limits import ENCODED_BYTES_KEPT
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

META_VERSION = "meta.k8s.io/v1"
TABLE = "Table"
METADATA = "PartialObjectMetadata"
METADATA_LIST = "PartialObjectMetadataList"
PACKED_BYTES_PER_WORK = 5
"""Encoding an object takes about a microsecond for this many bytes of its MessagePack form."""
ROW_WORK = 60


class _EncodedObjects:
    """The JSON of recently served objects, shared by all labs in a process.

    A key is a hash of everything that the JSON depends on. A resourceVersion wouldn't do, because forks reuse
    versions, and some objects change without getting a new one.
    """

    def __init__(self) -> None:
        self._entries: OrderedDict[bytes, bytes] = OrderedDict()
        self._size = 0

    def get(self, key: bytes) -> bytes | None:
        encoded = self._entries.get(key)
        if encoded is not None:
            self._entries.move_to_end(key)
        return encoded

    def add(self, key: bytes, encoded: bytes) -> None:
        self._entries[key] = encoded
        self._size += len(encoded)
        while self._size > ENCODED_BYTES_KEPT:
            _, evicted = self._entries.popitem(last=False)
            self._size -= len(evicted)


_CACHE = _EncodedObjects()


def object_json(cluster: ApiCluster, obj: AnyObject, target: RequestInfo) -> Json:
    """Return an object in the version that a request names, with its managedFields.

    The result shares nested values with the stored object, so copy them before you change them.
    """
    content = to_json(expose_managed_fields(obj, cluster.calendar), cluster.calendar)
    version = _api_version(obj, target)
    content = convert_to_version(content, version)
    return {"kind": content["kind"], **content, "apiVersion": version}


def encode_object(cluster: ApiCluster, obj: AnyObject, target: RequestInfo) -> bytes:
    """Return `object_json` as one line without a newline. It starts with kind and apiVersion."""
    packed = msgspec.msgpack.encode((obj, _api_version(obj, target), cluster.calendar.unix_of(0)))
    charge(len(packed) // PACKED_BYTES_PER_WORK)
    key = blake2b(packed, digest_size=16).digest()
    encoded = _CACHE.get(key)
    if encoded is None:
        encoded = msgspec.json.encode(object_json(cluster, obj, target))
        _CACHE.add(key, encoded)
    return encoded


def encode_list_item(
    cluster: ApiCluster, request: ApiRequest, target: RequestInfo, obj: AnyObject
) -> bytes:
    """Return an object as an item of a list, or as a row of a Table."""
    if request.accept_as == TABLE:
        return msgspec.json.encode(_table_row(cluster, request, target, obj))
    if request.accept_as == METADATA_LIST:
        return _encode_metadata(cluster, obj, target)
    encoded = encode_object(cluster, obj, target)
    # Only the items of a custom kind repeat their kind and apiVersion.
    return encoded if target.kind.is_custom else b"{" + _strip_type_meta(encoded)


def render_object(
    cluster: ApiCluster,
    request: ApiRequest,
    target: RequestInfo,
    obj: AnyObject,
    with_columns: bool = True,
) -> bytes:
    """Return one object in the form that the client accepts, without a newline.

    with_columns: whether a Table has column definitions. In a watch, only the first one does.
    """
    if request.accept_as in (METADATA, METADATA_LIST):
        return _encode_metadata(cluster, obj, target)
    if request.accept_as != TABLE:
        return encode_object(cluster, obj, target)
    version = obj.metadata.resource_version
    return msgspec.json.encode(
        {
            "kind": TABLE,
            "apiVersion": META_VERSION,
            "metadata": {"resourceVersion": str(version)} if version else {},
            "columnDefinitions": column_definitions(kind_of(obj)) if with_columns else None,
            "rows": [_table_row(cluster, request, target, obj)],
        }
    )


def object_response(
    cluster: ApiCluster,
    request: ApiRequest,
    target: RequestInfo,
    obj: AnyObject,
    code: int = 200,
    warnings: tuple[str, ...] = (),
) -> ApiResponse:
    """Return a response with one object."""
    return ApiResponse(code, render_object(cluster, request, target, obj) + b"\n", JSON, warnings)


def check_response_format(request: ApiRequest, is_list: bool = False) -> Refused | None:
    """Return an error if the response can't have the form that the client asks for."""
    if request.accept_as == (METADATA if is_list else METADATA_LIST):
        actual = "a list" if is_list else "not a list"
        message = f"you requested {request.accept_as}, but the requested object is {actual}"
        return Refused(406, "NotAcceptable", message)
    include_object = request.param("includeObject")
    if request.accept_as == TABLE and include_object not in ("", "Metadata", "None", "Object"):
        message = (
            f'Unable to convert to Table as requested: includeObject: Invalid value: "{include_object}": '
            "must be 'Metadata', 'Object', 'None', or empty"
        )
        return Refused(400, "BadRequest", message)
    return None


def deprecation_warnings(target: RequestInfo) -> tuple[str, ...]:
    """Return the warning for any request to a deprecated kind."""
    warning = DEPRECATION_WARNINGS.get(target.kind.kind)
    return (warning,) if warning else ()


def column_definitions(kind: str) -> list[Json]:
    """Return a Table's columns. kubectl shows those with a priority only for `-o wide`."""
    return [
        {
            "name": column.name,
            "type": "string",
            "format": "name" if column.name == "Name" else "",
            "description": "",
            "priority": int(column.wide),
        }
        for column in table_columns(kind)
    ]


def _table_row(
    cluster: ApiCluster, request: ApiRequest, target: RequestInfo, obj: AnyObject
) -> Json:
    charge(ROW_WORK)
    row: Json = {"cells": table_row(obj, cluster.now, cluster.calendar, wide=True), "object": None}
    include_object = request.param("includeObject")
    if include_object != "None":
        encode = encode_object if include_object == "Object" else _encode_metadata
        row["object"] = msgspec.Raw(encode(cluster, obj, target))
    return row


def _encode_metadata(cluster: ApiCluster, obj: AnyObject, target: RequestInfo) -> bytes:
    metadata_only = Unsimulated(obj.metadata, obj.api_version, {}, kind_of(obj))
    # Conversion would add empty fields, so this keeps the stored version.
    storage_target = msgspec.structs.replace(target, kind=KINDS[target.kind.kind])
    head = f'{{"kind":"{METADATA}","apiVersion":"{META_VERSION}",'.encode()
    return head + _strip_type_meta(encode_object(cluster, metadata_only, storage_target))


def _strip_type_meta(encoded: bytes) -> bytes:
    """Return the rest of an encoded object after its first two fields, kind and apiVersion."""
    return encoded.split(b",", 2)[2]


def _api_version(obj: AnyObject, target: RequestInfo) -> str:
    """Return the version to respond in. A subresource such as scale has its own kind and version."""
    return target.kind.api_version if kind_of(obj) == target.kind.kind else obj.api_version
