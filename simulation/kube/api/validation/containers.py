"""Container validation.

Follows validateContainers and validateInitContainers in pkg/apis/core/validation/validation.go, including the
order of errors.
"""

from collections.abc import Callable, Iterable
from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation import downward_api, security_context
from simulation.kube.api.validation.common import items
from simulation.kube.api.validation.container_policies import validate_container_policies
from simulation.kube.api.validation.mounts import validate_devices, validate_mount_options
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import INT32_MAX
from simulation.kube.objects.field_errors import (
    NON_NEGATIVE_MESSAGE,
    RESOURCE_NAME_MESSAGE,
    ErrorList,
    duplicate,
    forbidden,
    invalid_value,
    not_found,
    required,
    validate_config_key,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_header_name,
    validate_label_key,
    validate_non_negative,
    validate_port_name,
    validate_port_number,
    validate_port_number_or_name,
)

HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc", "sleep")
PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
SHARED = ("cpu", "memory", "ephemeral-storage")
"""Resources of which more may be promised than there is."""
STANDARD = ("configmaps", "persistentvolumeclaims", "pods", "secrets", "services", "storage")
CONTAINER_TEXT = "must be a standard resource for containers"
VARIABLE_TEXT = "a valid environment variable name must consist only of printable ASCII characters other than '='"
SOURCES = "`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`"
TOO_MANY = "may not have more than one field specified at a time"


def validate_containers(path: str, spec: Json, volumes: dict[str, Json]) -> ErrorList:
    """Validate a pod's containers. volumes: the pod's valid volumes, by name."""
    found: ErrorList = [] if spec.get("containers") else [required(f"{path}.containers")]
    names: set[str] = set()
    for field in ("containers", "initContainers"):
        for number, each in enumerate(spec.get(field) or ()):
            where, name = f"{path}.{field}[{number}]", each.get("name") or ""
            found += validate_container_common(where, each, volumes)
            if name in names:
                found.append(duplicate(f"{where}.name", name))
            names.add(name)
            is_short = field == "initContainers" and each.get("restartPolicy") is None
            found += _no_life(where, each) if is_short else life(where, each)
            found += waivable(validate_container_policies(where, each, spec))
            if field == "initContainers":
                # The API server checks each one as a separate list.
                found += waivable(_host_ports([(f"{path}.{field}[0]", each)]))
        if field == "containers":
            found += _host_ports(items(path, spec, field))
    return found + _own_host_ports(path, spec)


def validate_container_common(path: str, each: Json, volumes: dict[str, Json]) -> ErrorList:
    """Validate the fields that all types of containers share, which excludes probes and hooks."""
    name = each.get("name")
    found = validate_dns_label(f"{path}.name", name) if name else [required(f"{path}.name")]
    if not each.get("image"):
        found.append(required(f"{path}.image"))
    if each.get("terminationMessagePolicy"):
        where, allowed = f"{path}.terminationMessagePolicy", ("File", "FallbackToLogsOnError")
        found += validate_enum(where, each["terminationMessagePolicy"], allowed)
    found += _ports(f"{path}.ports", each.get("ports") or ())
    for number, variable in enumerate(each.get("env") or ()):
        found += _variable(f"{path}.env[{number}]", variable or {})
    found += _variables(f"{path}.envFrom", each.get("envFrom") or ())
    found += _mounts(f"{path}.volumeMounts", each.get("volumeMounts") or (), volumes)
    found += waivable(validate_mount_options(path, each) + validate_devices(path, each, volumes))
    if each.get("imagePullPolicy"):
        policies = ("Always", "IfNotPresent", "Never")
        found += validate_enum(f"{path}.imagePullPolicy", each["imagePullPolicy"], policies)
    found += validate_resources(f"{path}.resources", each.get("resources") or {})
    return found + security_context.validate_container_context(
        f"{path}.securityContext", each.get("securityContext") or {}
    )


def life(path: str, each: Json) -> ErrorList:
    """Return what is wrong with a container's hooks and probes."""
    found: ErrorList = []
    hooks = each.get("lifecycle") or {}
    for hook in ("postStart", "preStop"):
        if hooks.get(hook) is not None:
            found += _handler(f"{path}.lifecycle.{hook}", hooks[hook])
    for field in PROBES:
        if each.get(field) is not None:
            found += _probe(f"{path}.{field}", each[field], field)
    return found


def _no_life(path: str, each: Json) -> ErrorList:
    text = "may not be set for init containers without restartPolicy=Always"
    return [
        forbidden(f"{path}.{field}", text)
        for field in ("lifecycle", *PROBES)
        if each.get(field) is not None
    ]


# --- ports


def _host_ports(containers: Iterable[tuple[str, Json]]) -> ErrorList:
    found: ErrorList = []
    taken: set[str] = set()
    for path, each in containers:
        for place, given in enumerate(each.get("ports") or ()):
            if not given.get("hostPort"):
                continue
            name = (
                f"{given.get('protocol') or 'TCP'}/{given.get('hostIP') or ''}/{given['hostPort']}"
            )
            if name in taken:
                where = f"{path}.ports[{place}].hostPort"
                found.append(duplicate(where, name))
            taken.add(name)
    return found


def _own_host_ports(path: str, spec: Json) -> ErrorList:
    """Return which ports of a pod in its node's network are to be others there."""
    text = "must match `containerPort` when `hostNetwork` is true"
    return [
        invalid_value(
            f"{path}.containers[{number}].ports[{place}].hostPort", given["hostPort"], text
        )
        for number, each in enumerate(spec.get("containers") or ())
        for place, given in enumerate(each.get("ports") or ())
        if spec.get("hostNetwork")
        and given.get("hostPort")
        and given["hostPort"] != given.get("containerPort")
    ]


def _ports(path: str, ports: Any) -> ErrorList:
    found: ErrorList = []
    names: set[str] = set()
    for number, each in enumerate(ports):
        where = f"{path}[{number}]"
        name = each.get("name")
        if name:
            wrong = validate_port_name(f"{where}.name", name)
            found += wrong
            if not wrong and name in names:
                found.append(duplicate(f"{where}.name", name))
            names.add(name)
        value = each.get("containerPort")
        found += (
            validate_port_number(f"{where}.containerPort", value)
            if value
            else [required(f"{where}.containerPort")]
        )
        if each.get("hostPort"):
            found += validate_port_number(f"{where}.hostPort", each["hostPort"])
        if each.get("protocol"):
            found += validate_enum(f"{where}.protocol", each["protocol"], ("SCTP", "TCP", "UDP"))
    return found


# --- variables


def _is_name(text: str) -> bool:
    return text.isascii() and text.isprintable() and "=" not in text


def _variable(path: str, each: Json) -> ErrorList:
    name, source = each.get("name"), each.get("valueFrom")
    found: ErrorList = [] if name else [required(f"{path}.name")]
    if name and not _is_name(name):
        found.append(invalid_value(f"{path}.name", name, VARIABLE_TEXT))
    if source is None:
        return found
    where = f"{path}.valueFrom"
    given = [field for field in _REFERENCES if source.get(field) is not None]
    for field in given:
        found += _REFERENCES[field](f"{where}.{field}", source[field])
    if not [name for name in source if source[name] is not None]:
        found.append(invalid_value(where, "", f"must specify one of: {SOURCES}"))
    elif each.get("value"):
        found.append(invalid_value(where, "", "may not be specified when `value` is not empty"))
    elif len(given) > 1:
        found.append(invalid_value(where, "", TOO_MANY))
    return found


def _field(path: str, given: Json) -> ErrorList:
    return downward_api.validate_field_ref(path, given, downward_api.ENV_FIELD_PATHS)


def _key(path: str, given: Json) -> ErrorList:
    found = validate_dns_subdomain(f"{path}.name", given.get("name") or "")
    key = given.get("key")
    return found + (validate_config_key(f"{path}.key", key) if key else [required(f"{path}.key")])


_REFERENCES: dict[str, Callable[[str, Json], ErrorList]] = {
    "fieldRef": _field,
    "resourceFieldRef": downward_api.validate_resource_field_ref,
    "configMapKeyRef": _key,
    "secretKeyRef": _key,
}


def _variables(path: str, sources: Any) -> ErrorList:
    """Return what is wrong with where all variables of a ConfigMap or a Secret come from."""
    found: ErrorList = []
    for number, each in enumerate(sources):
        prefix = each.get("prefix")
        if prefix and not _is_name(prefix):
            found.append(invalid_value(f"{path}[{number}].prefix", prefix, VARIABLE_TEXT))
        given = [name for name in ("configMapRef", "secretRef") if each.get(name) is not None]
        for field in given:
            where, name = f"{path}[{number}].{field}.name", each[field].get("name")
            found += validate_dns_subdomain(where, name) if name else [required(where)]
        if not given:
            found.append(
                invalid_value(path, "", "must specify one of: `configMapRef` or `secretRef`")
            )
        elif len(given) > 1:
            found.append(invalid_value(path, "", TOO_MANY))
    return found


# --- mounts


def _mounts(path: str, mounts: Any, volumes: dict[str, Json]) -> ErrorList:
    found: ErrorList = []
    places: set[str] = set()
    for number, each in enumerate(mounts):
        where = f"{path}[{number}]"
        name, place = each.get("name") or "", each.get("mountPath")
        if not name:
            found.append(required(f"{where}.name"))
        if name not in volumes:
            found.append(not_found(f"{where}.name", name))
        if not place:
            found.append(required(f"{where}.mountPath"))
        elif place in places:
            found.append(invalid_value(f"{where}.mountPath", place, "must be unique"))
        places.add(place)
        found += _part(path, where, each)
    return found


def _part(path: str, where: str, mount: Json) -> ErrorList:
    """Return what is wrong with which part of a volume is mounted; upstream does not say of which."""
    found: ErrorList = []
    part, expression = mount.get("subPath") or "", mount.get("subPathExpr") or ""
    for field, given in (("subPath", part), ("subPathExpr", expression)):
        if field == "subPathExpr" and part and expression:
            text = "subPathExpr and subPath are mutually exclusive"
            found.append(invalid_value(f"{where}.{field}", given, text))
        elif given.startswith("/"):
            found.append(invalid_value(f"{path}.{field}", given, "must be a relative path"))
        elif ".." in given.split("/"):
            found.append(invalid_value(f"{path}.{field}", given, "must not contain '..'"))
    if mount.get("mountPropagation"):
        allowed = ("Bidirectional", "HostToContainer", "None")
        found += validate_enum(f"{path}.mountPropagation", mount["mountPropagation"], allowed)
    return found


# --- hooks and probes


def _probe(path: str, probe: Json, field: str) -> ErrorList:
    found = _handler(path, probe)
    numbers = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold")
    found += validate_non_negative(path, probe, *numbers, "failureThreshold")
    grace, where = (
        probe.get("terminationGracePeriodSeconds"),
        f"{path}.terminationGracePeriodSeconds",
    )
    if grace is not None and field == "readinessProbe":
        found.append(invalid_value(where, grace, "must not be set for readinessProbes"))
    elif grace is not None and grace <= 0:
        found.append(invalid_value(where, grace, "must be greater than 0"))
    threshold = probe.get("successThreshold") or 1
    if field != "readinessProbe" and threshold != 1:
        found.append(invalid_value(f"{path}.successThreshold", threshold, "must be 1"))
    return found


def _handler(path: str, owner: Json) -> ErrorList:
    given = [name for name in HANDLERS if owner.get(name) is not None]
    if not given:
        return [required(path, "must specify a handler type")]
    name, handler = given[0], owner[given[0]]
    where = f"{path}.{name}"
    found: ErrorList = []
    if name == "exec" and not handler.get("command"):
        found.append(required(f"{where}.command"))
    if name in ("httpGet", "tcpSocket"):
        found += validate_port_number_or_name(f"{where}.port", handler.get("port") or 0)
    if name == "httpGet":
        found += validate_enum(
            f"{where}.scheme", handler.get("scheme") or "HTTP", ("HTTP", "HTTPS")
        )
        for header in handler.get("httpHeaders") or ():
            found += validate_header_name(f"{where}.httpHeaders", header.get("name") or "")
    if name == "grpc":
        found += validate_port_number(f"{where}.port", handler.get("port") or 0)
    text = "may not specify more than 1 handler type"
    return found + [forbidden(f"{path}.{other}", text) for other in given[1:]]


# --- resources


def validate_resources(path: str, resources: Json) -> ErrorList:
    """Validate requests and limits."""
    found: ErrorList = []
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    for name, value in limits.items():
        found += _amount(f"{path}.limits[{name}]", name, value)
    for name, value in requests.items():
        found += _amount(f"{path}.requests[{name}]", name, value)
        found += _within(path, name, value, limits.get(name))
    names = {*limits, *requests}
    if any(map(_is_huge, names)) and not names & {"cpu", "memory"}:
        found.append(forbidden(path, "HugePages require cpu or memory"))
    return found


def _is_huge(name: str) -> bool:
    return name.startswith("hugepages-")


def validate_resource_name(path: str, name: str) -> ErrorList:
    """Validate the name of a resource that a container can use."""
    found = waivable(validate_label_key(path, name))
    if "/" not in name and name not in SHARED and not _is_huge(name):
        if name not in STANDARD and not found:
            found.append(invalid_value(path, name, RESOURCE_NAME_MESSAGE))
        found.append(invalid_value(path, name, CONTAINER_TEXT))
    elif "kubernetes.io/" not in name and "/" in name and (found or name.startswith("requests.")):
        found += waivable(
            [invalid_value(path, name, "doesn't follow extended resource name standard")]
        )
    return found


def _whole_pages(path: str, name: str, value: Any) -> ErrorList:
    try:
        size = quantities.parse_quantity(name.removeprefix("hugepages-"))
        if size > 0 and quantities.parse_quantity(value) % size == 0:
            return []
    except (ValueError, ArithmeticError):
        pass
    amount = quantities.canonicalize(value)
    return [invalid_value(path, amount, f"{amount} is not positive integer multiple of {name}")]


def _amount(path: str, name: str, value: Any) -> ErrorList:
    found = validate_resource_name(path, name)
    if _is_huge(name):
        found += waivable(_whole_pages(path, name, value))
    amount = quantities.parse_quantity(value)
    if amount < 0:
        found.append(invalid_value(path, quantities.canonicalize(value), NON_NEGATIVE_MESSAGE))
    elif "/" in name and amount < INT32_MAX and amount % 1:
        found.append(invalid_value(path, quantities.canonicalize(value), "must be an integer"))
    return found


def _within(path: str, name: str, value: Any, limit: Any) -> ErrorList:
    """Return what is wrong with a request beside the limit."""
    can_be_shared = not _is_huge(name) and ("/" not in name or "kubernetes.io/" in name)
    if limit is None:
        text = "Limit must be set for non overcommitable resources"
        return [] if can_be_shared else [required(f"{path}.limits", text)]
    asked, most = quantities.canonicalize(value), quantities.canonicalize(limit)
    if not can_be_shared and quantities.parse_quantity(value) != quantities.parse_quantity(limit):
        return [
            invalid_value(f"{path}.requests", asked, f"must be equal to {name} limit of {most}")
        ]
    if quantities.parse_quantity(value) > quantities.parse_quantity(limit):
        text = f"must be less than or equal to {name} limit of {most}"
        return [invalid_value(f"{path}.requests", asked, text)]
    return []
