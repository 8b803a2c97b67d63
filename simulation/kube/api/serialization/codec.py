"""JSON codec for API objects.

Driven by the structs' type annotations, with no code per kind. Unknown fields are kept in the `rest` of the
struct that contained them, and are written back in the same place.
"""

import re
import types
import typing
from functools import cache
from typing import Any, NamedTuple

import msgspec

from simulation.formats import quantities
from simulation.kernel.budget import allow_slice
from simulation.kernel.calendar import Calendar
from simulation.kube.api.schema.strict import drop_nulls
from simulation.kube.api.serialization import pod_status, token_volumes
from simulation.kube.api.serialization.conversion import to_storage_version
from simulation.kube.api.serialization.quantities import canonicalize_quantities
from simulation.kube.objects.kinds import KINDS, AnyObject, KindInfo, Unsimulated, kind_of
from simulation.kube.objects.meta import ObjectMeta, Resources
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import PodDisruptionBudget

__all__ = [
    "DecodeError",
    "fields_of",
    "format_resources",
    "from_json",
    "is_time_field",
    "json_name",
    "parse_resources",
    "to_json",
]

IRREGULAR_NAMES = {
    "boot_id": "bootID",
    "cluster_ip": "clusterIP",
    "container_id": "containerID",
    "external_ips": "externalIPs",
    "host_ip": "hostIP",
    "host_ips": "hostIPs",
    "image_id": "imageID",
    "machine_id": "machineID",
    "pod_cidr": "podCIDR",
    "pod_cidrs": "podCIDRs",
    "pod_ip": "podIP",
    "pod_ips": "podIPs",
    "provider_id": "providerID",
    "system_uuid": "systemUUID",
}
RESOURCE_ATTRIBUTES = {"ephemeral-storage": "ephemeral_storage", "memory": "memory", "pods": "pods"}
RESOURCE_VERSION_PATTERN = re.compile(r"[0-9]{1,18}")
"""A resourceVersion that can be parsed. Any other value is read as 0."""
TIME_SUFFIXES = ("_timestamp", "_time")
MICRO_TIME_FIELDS = ("renew_time", "acquire_time", "event_time")
"""Times that the API prints with microseconds."""
TIME_FIELDS = ("started_at", "finished_at", "time_added", "disrupted_pods")
EMPTY_VALUES: tuple[object, ...] = ("", 0, (), {})
KEPT_WHEN_EMPTY = {
    ("ReplicaSetStatus", "replicas"),
    ("DaemonSetStatus", "current_number_scheduled"),
    ("DaemonSetStatus", "desired_number_scheduled"),
    ("DaemonSetStatus", "number_misscheduled"),
    ("DaemonSetStatus", "number_ready"),
    ("DeploymentSpec", "replicas"),
    ("ReplicaSetSpec", "replicas"),
    ("ContainerStatus", "ready"),
    ("ContainerStatus", "restart_count"),
    ("ContainerStateTerminated", "exit_code"),
    ("ContainerStatus", "image"),
    ("ContainerStatus", "image_id"),
    ("CronJobSpec", "suspend"),
    ("CronJobSpec", "successful_jobs_history_limit"),
    ("CronJobSpec", "failed_jobs_history_limit"),
    ("DaemonSetSpec", "revision_history_limit"),
    ("DeploymentSpec", "progress_deadline_seconds"),
    ("DeploymentSpec", "revision_history_limit"),
    ("EndpointPort", "name"),
    ("HorizontalPodAutoscalerStatus", "current_metrics"),
    ("HorizontalPodAutoscalerStatus", "desired_replicas"),
    ("PodDisruptionBudgetStatus", "disruptions_allowed"),
    ("PodDisruptionBudgetStatus", "current_healthy"),
    ("PodDisruptionBudgetStatus", "desired_healthy"),
    ("PodDisruptionBudgetStatus", "expected_pods"),
    ("RollingUpdateDaemonSet", "max_surge"),
    ("RollingUpdateDaemonSet", "max_unavailable"),
    ("RollingUpdateDeployment", "max_surge"),
    ("RollingUpdateDeployment", "max_unavailable"),
    ("StatefulSetSpec", "replicas"),
    ("StatefulSetSpec", "revision_history_limit"),
    ("StatefulSetSpec", "service_name"),
    ("StatefulSetStatus", "available_replicas"),
    ("StatefulSetStatus", "replicas"),
}
"""Fields that the API prints even when they are zero. A struct can add more in `printed_when_empty`."""
NULL_WHEN_EMPTY = (("HorizontalPodAutoscalerStatus", "current_metrics"),)
"""Lists that the API prints as null when they are empty."""
WITHOUT_GENERATION = frozenset(
    (
        "CSIDriver",
        "CSINode",
        "ClusterRole",
        "ClusterRoleBinding",
        "ConfigMap",
        "ControllerRevision",
        "Endpoints",
        "Event",
        "HorizontalPodAutoscaler",
        "Lease",
        "LimitRange",
        "Namespace",
        "Node",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "ResourceClaim",
        "ResourceQuota",
        "Role",
        "RoleBinding",
        "RuntimeClass",
        "Secret",
        "Service",
        "ServiceAccount",
        "StorageClass",
        "VolumeAttributesClass",
    )
)
"""Kinds that have no metadata.generation."""
PRINTED_WHEN_EMPTY = (
    *("last_state", "load_balancer", "metadata", "resources", "state", "status"),
    "uncounted_terminated_pods",
)
"""Structs that the API prints even when they are empty, such as `resources: {}`."""


INT64_BOUND = 2**63


class DecodeError(ValueError):
    """A value has the wrong type. The path identifies the field."""

    def __init__(self, path: str, text: str) -> None:
        super().__init__(f"{path}: {text}")
        self.path, self.text = path, text


def json_name(name: str) -> str:
    """Return the API's spelling of an attribute."""
    if name in IRREGULAR_NAMES:
        return IRREGULAR_NAMES[name]
    first, *others = name.split("_")
    return first + "".join(word.capitalize() for word in others)


@cache
def fields_of(struct: type) -> dict[str, tuple[str, Any]]:
    """Return a struct's (attribute, type) pairs by JSON name, without internal fields such as `rest`."""
    hints = typing.get_type_hints(struct)
    return {
        json_name(field.name): (field.name, hints[field.name])
        for field in msgspec.structs.fields(struct)
        if field.name not in ("rest", "actual_kind", "managers", "written")
    }


def is_time_field(attribute: str) -> bool:
    """Return whether an attribute is an instant or a map of instants."""
    return attribute.endswith(TIME_SUFFIXES) or attribute in TIME_FIELDS


def _unwrap_optional(hint: Any) -> Any:
    """Remove None and UnsetType from a union. Return the remaining type, or a tuple if there are several."""
    if isinstance(hint, types.UnionType) or typing.get_origin(hint) is typing.Union:
        members = [
            each for each in typing.get_args(hint) if each not in (type(None), msgspec.UnsetType)
        ]
        return members[0] if len(members) == 1 else tuple(members)
    return hint


# --- from JSON


def from_json(content: dict[str, Any], calendar: Calendar) -> AnyObject:
    """Decode an object from the API's JSON. Raise DecodeError if a value has the wrong type."""
    kind = str(content.get("kind", ""))
    info = KINDS.get(kind)
    content = to_storage_version(canonicalize_quantities(kind, drop_nulls(content, type=kind)))
    if kind == "Pod":
        content = token_volumes.strip_token_volume(content)
    body = {key: value for key, value in content.items() if key != "kind"}
    if isinstance(body.get("metadata"), dict):
        # The API server computes managedFields itself.
        meta = body["metadata"].items()
        body["metadata"] = {key: value for key, value in meta if key != "managedFields"}
    if info is None or info.struct is Unsimulated or not _is_in_group(info, content):
        metadata = _decode_struct(
            ObjectMeta, body.pop("metadata", None) or {}, "metadata", calendar
        )
        version = str(body.pop("apiVersion", "v1"))
        return Unsimulated(metadata, version, body, kind)
    obj = _decode_struct(info.struct, body, "", calendar)
    return typing.cast(AnyObject, obj)


def _is_in_group(info: KindInfo, content: dict[str, Any]) -> bool:
    return str(content.get("apiVersion", "")).startswith(info.group)


def _decode_struct(struct: type, content: Any, path: str, calendar: Calendar) -> Any:
    if not isinstance(content, dict):
        raise DecodeError(path, f"expected an object, got {_json_type_name(content)}")
    if struct is Resources:
        return _decode_resources(content, path)
    allow_slice(10)
    fields = fields_of(struct)
    values: dict[str, Any] = {}
    rest: dict[str, Any] = {}
    for key, value in content.items():
        if key not in fields:
            rest[key] = value
        elif value is not None:
            attribute, hint = fields[key]
            where = f"{path}.{key}" if path else key
            values[attribute] = _decode_value(attribute, hint, value, where, calendar)
    if rest and "rest" in struct.__struct_fields__:  # type: ignore[attr-defined]
        values["rest"] = rest
    try:
        return struct(**values)
    except TypeError as problem:
        # The message ends with the name of the missing argument, in quotes.
        missing = str(problem).rpartition("'")[0].rpartition("'")[2]
        raise DecodeError(f"{path}.{json_name(missing)}".lstrip("."), "Required value") from None


def _decode_value(attribute: str, hint: Any, value: Any, path: str, calendar: Calendar) -> Any:
    hint = _unwrap_optional(hint)
    if is_time_field(attribute) and type(value) in (str, int):
        return _decode_time(value, path, calendar)
    if attribute == "resource_version":
        return int(value) if RESOURCE_VERSION_PATTERN.fullmatch(str(value)) else 0
    if isinstance(hint, tuple):
        return _decode_scalar_union(hint, value, path)
    origin = typing.get_origin(hint)
    if origin is tuple:
        if not isinstance(value, list):
            raise DecodeError(path, f"expected a list, got {_json_type_name(value)}")
        element_hint = typing.get_args(hint)[0]
        return tuple(
            _decode_value("", element_hint, each, f"{path}[{number}]", calendar)
            for number, each in enumerate(value)
        )
    if origin is dict:
        return _decode_map(attribute, hint, value, path, calendar)
    if isinstance(hint, type) and issubclass(hint, msgspec.Struct):
        return _decode_struct(hint, value, path, calendar)
    return _decode_scalar(hint, value, path)


def _decode_time(value: str | int, path: str, calendar: Calendar) -> int:
    try:
        instant = calendar.instant_of(value) if isinstance(value, str) else value
        # A time that can't be printed would break every later read of the object.
        calendar.rfc3339(instant)
    except ValueError, OverflowError:
        raise DecodeError(path, f"invalid time {value!r}") from None
    return instant


def _decode_map(
    attribute: str, hint: Any, value: Any, path: str, calendar: Calendar
) -> dict[str, Any]:
    if not isinstance(value, dict):
        raise DecodeError(path, f"expected an object, got {_json_type_name(value)}")
    element_hint = typing.get_args(hint)[1]
    if element_hint is Any:
        return value
    return {
        str(key): _decode_value(
            attribute, element_hint, each if each is not None else "", f"{path}.{key}", calendar
        )
        for key, each in value.items()
    }


def _decode_scalar_union(hints: tuple[Any, ...], value: Any, path: str) -> Any:
    for hint in hints:
        if isinstance(value, hint) and not isinstance(value, bool):
            return value
    raise DecodeError(path, f"expected a number or a string, got {_json_type_name(value)}")


def _decode_scalar(hint: Any, value: Any, path: str) -> Any:
    if hint is Any:
        return value
    if hint is bool or isinstance(value, bool):
        if hint is bool and isinstance(value, bool):
            return value
    elif (
        hint is int
        and isinstance(value, float)
        and abs(value) < INT64_BOUND
        and value == int(value)
    ):
        return int(value)
    elif isinstance(value, hint) and (hint is not int or -INT64_BOUND <= value < INT64_BOUND):
        return value
    expected = {str: "string", int: "integer", bool: "boolean"}.get(hint, str(hint))
    raise DecodeError(path, f"expected {expected}, got {_json_type_name(value)}")


def _json_type_name(value: Any) -> str:
    names = {str: "string", int: "number", float: "number", bool: "boolean", list: "list"}
    return names.get(type(value), "object" if isinstance(value, dict) else "null")


def _decode_resources(content: dict[str, Any], path: str) -> Resources:
    amounts: dict[str, Any] = {}
    extended: dict[str, int] = {}
    written: dict[str, str] = {}
    for name, text in content.items():
        try:
            if name == "cpu":
                amounts["cpu"] = quantities.milli_value(text)
            elif name in RESOURCE_ATTRIBUTES:
                amounts[RESOURCE_ATTRIBUTES[name]] = quantities.int_value(text)
            else:
                extended[name] = quantities.int_value(text)
            written[name] = quantities.canonicalize(text)
        except (ValueError, ArithmeticError) as problem:
            raise DecodeError(f"{path}.{name}", str(problem)) from None
    default_format = _encode_resources(Resources(**amounts, extended=extended))
    custom_format = {name: text for name, text in written.items() if default_format[name] != text}
    return Resources(**amounts, extended=extended, written=custom_format)


# --- to JSON


def to_json(obj: AnyObject, calendar: Calendar) -> dict[str, Any]:
    """Return an object's API JSON. Like the API server, omit empty fields."""
    content: dict[str, Any] = {"apiVersion": obj.api_version, "kind": kind_of(obj)}
    content.update(_encode_struct(obj, calendar))
    custom = KINDS.custom.get(kind_of(obj))
    if custom is not None:
        # It may have been stored in a version that is no longer served.
        content["apiVersion"] = custom.api_version
    if isinstance(obj, Pod):
        pod_status.add_derived_fields(content)
        token_volumes.add_token_volume(content)
    if isinstance(obj, PodDisruptionBudget):
        # It uses meta/v1 conditions, whose message is printed even when empty.
        for condition in content.get("status", {}).get("conditions", ()):
            condition.setdefault("message", "")
    if kind_of(obj) in WITHOUT_GENERATION:
        content.get("metadata", {}).pop("generation", None)
    return content


def _encode_struct(struct: Any, calendar: Calendar) -> dict[str, Any]:
    if isinstance(struct, Resources):
        return _encode_resources(struct)
    allow_slice(10)
    content: dict[str, Any] = {}
    struct_type: type = type(struct)
    for key, attribute, rules in _printed_fields(struct_type):
        value = getattr(struct, attribute)
        if value is None or value is msgspec.UNSET:
            continue
        if isinstance(value, msgspec.Struct):
            if (encoded := _encode_struct(value, calendar)) or rules.keeps_empty_struct:
                content[key] = encoded
        elif value or value not in EMPTY_VALUES:
            content[key] = (
                value if type(value) is str else _encode_value(attribute, value, calendar)
            )
        elif rules.keeps_empty or (rules.is_optional and not isinstance(value, tuple | dict)):
            content[key] = None if rules.is_null else _encode_value(attribute, value, calendar)
    for key, value in getattr(struct, "rest", {}).items():
        content.setdefault(key, value)
    return content


class _EmptyRules(NamedTuple):
    """How a field is printed when it's empty."""

    keeps_empty: bool
    keeps_empty_struct: bool
    is_null: bool
    is_optional: bool
    """Whether the field is optional, in which case a zero value was set explicitly."""


@cache
def _printed_fields(struct: type) -> list[tuple[str, str, _EmptyRules]]:
    """Return the key, the attribute and the rules of each field of a struct."""
    name, fields = struct.__name__, []
    also_kept = getattr(struct, "printed_when_empty", ())
    for key, (attribute, hint) in fields_of(struct).items():
        rules = _EmptyRules(
            keeps_empty=(name, attribute) in KEPT_WHEN_EMPTY or attribute in also_kept,
            keeps_empty_struct=_keeps_empty_children(name) or attribute in PRINTED_WHEN_EMPTY,
            is_null=(name, attribute) in NULL_WHEN_EMPTY,
            is_optional=isinstance(hint, types.UnionType) and type(None) in typing.get_args(hint),
        )
        fields.append((key, attribute, rules))
    return fields


def _keeps_empty_children(name: str) -> bool:
    """Return whether a struct's empty children are meaningful, as in {"running": {}}."""
    return name in ("ContainerState", "ContainerStatus")


def _encode_value(attribute: str, value: Any, calendar: Calendar) -> Any:
    if attribute == "resource_version":
        return str(value)
    if isinstance(value, int) and is_time_field(attribute):
        second = calendar.rfc3339(value)
        if attribute not in MICRO_TIME_FIELDS:
            return second
        return f"{second.removesuffix('Z')}.{value % 1000 * 1000:06d}Z"
    if isinstance(value, msgspec.Struct):
        return _encode_struct(value, calendar)
    if isinstance(value, tuple):
        return [_encode_value("", each, calendar) for each in value]
    if isinstance(value, dict):
        return {key: _encode_value(attribute, each, calendar) for key, each in value.items()}
    return value


def _encode_resources(amounts: Resources) -> dict[str, str]:
    encoded = {}
    if amounts.cpu is not None:
        encoded["cpu"] = quantities.format_milli(amounts.cpu)
    if amounts.ephemeral_storage is not None:
        encoded["ephemeral-storage"] = quantities.format_binary_si(amounts.ephemeral_storage)
    if amounts.memory is not None:
        encoded["memory"] = quantities.format_binary_si(amounts.memory)
    if amounts.pods is not None:
        encoded["pods"] = quantities.format_decimal_si(amounts.pods)
    for name, amount in amounts.extended.items():
        encoded[name] = quantities.format_decimal_si(amount)
    for name, text in amounts.written.items():
        # Keep the client's formatting only while the amount is unchanged.
        if name in encoded and _is_same_amount(name, text, encoded[name]):
            encoded[name] = text
    return dict(sorted(encoded.items()))


def _is_same_amount(name: str, first: str, other: str) -> bool:
    if name == "cpu":
        return quantities.milli_value(first) == quantities.milli_value(other)
    return quantities.int_value(first) == quantities.int_value(other)


def parse_resources(texts: dict[str, Any]) -> Resources:
    """Parse a map of resource quantities. Raise DecodeError if one is invalid."""
    return _decode_resources(texts, "")


def format_resources(amounts: Resources) -> dict[str, str]:
    """Return resource quantities by name, formatted as the API prints them."""
    return _encode_resources(amounts)
