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

HANDLER_TYPES = ("exec", "httpGet", "tcpSocket", "grpc", "sleep")
PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
OVERCOMMITTABLE_RESOURCES = ("cpu", "memory", "ephemeral-storage")
"""The standard container resources that can be overcommitted."""
NON_CONTAINER_RESOURCES = (
    "configmaps",
    "persistentvolumeclaims",
    "pods",
    "secrets",
    "services",
    "storage",
)
CONTAINER_RESOURCE_MESSAGE = "must be a standard resource for containers"
ENV_VAR_NAME_MESSAGE = "a valid environment variable name must consist only of printable ASCII characters other than '='"
ENV_SOURCES_TEXT = "`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`"
MULTIPLE_SOURCES_MESSAGE = "may not have more than one field specified at a time"


def validate_containers(path: str, spec: Json, volumes: dict[str, Json]) -> ErrorList:
    """Validate a pod's containers. volumes: the pod's valid volumes, by name."""
    errors: ErrorList = [] if spec.get("containers") else [required(f"{path}.containers")]
    names: set[str] = set()
    for field in ("containers", "initContainers"):
        for index, each in enumerate(spec.get(field) or ()):
            where, name = f"{path}.{field}[{index}]", each.get("name") or ""
            errors += validate_container_common(where, each, volumes)
            if name in names:
                errors.append(duplicate(f"{where}.name", name))
            names.add(name)
            is_plain_init = field == "initContainers" and each.get("restartPolicy") is None
            if is_plain_init:
                errors += _forbid_hooks_and_probes(where, each)
            else:
                errors += validate_hooks_and_probes(where, each)
            errors += waivable(validate_container_policies(where, each, spec))
            if field == "initContainers":
                # The API server checks each one as a separate list.
                errors += waivable(_validate_host_ports([(f"{path}.{field}[0]", each)]))
        if field == "containers":
            errors += _validate_host_ports(items(path, spec, field))
    return errors + _validate_host_network_ports(path, spec)


def validate_container_common(path: str, container: Json, volumes: dict[str, Json]) -> ErrorList:
    """Validate the fields that all types of containers share, which excludes probes and hooks."""
    name = container.get("name")
    errors = validate_dns_label(f"{path}.name", name) if name else [required(f"{path}.name")]
    if not container.get("image"):
        errors.append(required(f"{path}.image"))
    if container.get("terminationMessagePolicy"):
        where, allowed = f"{path}.terminationMessagePolicy", ("File", "FallbackToLogsOnError")
        errors += validate_enum(where, container["terminationMessagePolicy"], allowed)
    errors += _validate_ports(f"{path}.ports", container.get("ports") or ())
    for index, variable in enumerate(container.get("env") or ()):
        errors += _validate_env_var(f"{path}.env[{index}]", variable or {})
    errors += _validate_env_from(f"{path}.envFrom", container.get("envFrom") or ())
    errors += _validate_mounts(f"{path}.volumeMounts", container.get("volumeMounts") or (), volumes)
    errors += waivable(
        validate_mount_options(path, container) + validate_devices(path, container, volumes)
    )
    if container.get("imagePullPolicy"):
        policies = ("Always", "IfNotPresent", "Never")
        errors += validate_enum(f"{path}.imagePullPolicy", container["imagePullPolicy"], policies)
    errors += validate_resources(f"{path}.resources", container.get("resources") or {})
    return errors + security_context.validate_container_context(
        f"{path}.securityContext", container.get("securityContext") or {}
    )


def validate_hooks_and_probes(path: str, container: Json) -> ErrorList:
    """Validate a container's hooks and probes."""
    errors: ErrorList = []
    hooks = container.get("lifecycle") or {}
    for hook in ("postStart", "preStop"):
        if hooks.get(hook) is not None:
            errors += _validate_handler(f"{path}.lifecycle.{hook}", hooks[hook])
    for field in PROBES:
        if container.get(field) is not None:
            errors += _validate_probe(f"{path}.{field}", container[field], field)
    return errors


def _forbid_hooks_and_probes(path: str, container: Json) -> ErrorList:
    text = "may not be set for init containers without restartPolicy=Always"
    return [
        forbidden(f"{path}.{field}", text)
        for field in ("lifecycle", *PROBES)
        if container.get(field) is not None
    ]


# --- ports


def _validate_host_ports(containers: Iterable[tuple[str, Json]]) -> ErrorList:
    errors: ErrorList = []
    used_ports: set[str] = set()
    for path, each in containers:
        for port_index, port in enumerate(each.get("ports") or ()):
            if not port.get("hostPort"):
                continue
            name = f"{port.get('protocol') or 'TCP'}/{port.get('hostIP') or ''}/{port['hostPort']}"
            if name in used_ports:
                where = f"{path}.ports[{port_index}].hostPort"
                errors.append(duplicate(where, name))
            used_ports.add(name)
    return errors


def _validate_host_network_ports(path: str, spec: Json) -> ErrorList:
    """Check that each hostPort equals its containerPort if the pod uses the host's network."""
    text = "must match `containerPort` when `hostNetwork` is true"
    return [
        invalid_value(
            f"{path}.containers[{index}].ports[{port_index}].hostPort", port["hostPort"], text
        )
        for index, each in enumerate(spec.get("containers") or ())
        for port_index, port in enumerate(each.get("ports") or ())
        if spec.get("hostNetwork")
        and port.get("hostPort")
        and port["hostPort"] != port.get("containerPort")
    ]


def _validate_ports(path: str, ports: Any) -> ErrorList:
    errors: ErrorList = []
    names: set[str] = set()
    for index, each in enumerate(ports):
        where = f"{path}[{index}]"
        name = each.get("name")
        if name:
            item_errors = validate_port_name(f"{where}.name", name)
            errors += item_errors
            if not item_errors and name in names:
                errors.append(duplicate(f"{where}.name", name))
            names.add(name)
        if container_port := each.get("containerPort"):
            errors += validate_port_number(f"{where}.containerPort", container_port)
        else:
            errors.append(required(f"{where}.containerPort"))
        if each.get("hostPort"):
            errors += validate_port_number(f"{where}.hostPort", each["hostPort"])
        if each.get("protocol"):
            errors += validate_enum(f"{where}.protocol", each["protocol"], ("SCTP", "TCP", "UDP"))
    return errors


# --- environment variables


def _is_env_var_name(text: str) -> bool:
    return text.isascii() and text.isprintable() and "=" not in text


def _validate_env_var(path: str, variable: Json) -> ErrorList:
    name, source = variable.get("name"), variable.get("valueFrom")
    errors: ErrorList = [] if name else [required(f"{path}.name")]
    if name and not _is_env_var_name(name):
        errors.append(invalid_value(f"{path}.name", name, ENV_VAR_NAME_MESSAGE))
    if source is None:
        return errors
    where = f"{path}.valueFrom"
    fields_set = [field for field in _ENV_SOURCE_CHECKS if source.get(field) is not None]
    for field in fields_set:
        errors += _ENV_SOURCE_CHECKS[field](f"{where}.{field}", source[field])
    if all(value is None for value in source.values()):
        errors.append(invalid_value(where, "", f"must specify one of: {ENV_SOURCES_TEXT}"))
    elif variable.get("value"):
        errors.append(invalid_value(where, "", "may not be specified when `value` is not empty"))
    elif len(fields_set) > 1:
        errors.append(invalid_value(where, "", MULTIPLE_SOURCES_MESSAGE))
    return errors


def _validate_field_ref(path: str, reference: Json) -> ErrorList:
    return downward_api.validate_field_ref(path, reference, downward_api.ENV_FIELD_PATHS)


def _validate_key_ref(path: str, reference: Json) -> ErrorList:
    errors = validate_dns_subdomain(f"{path}.name", reference.get("name") or "")
    key = reference.get("key")
    return errors + (validate_config_key(f"{path}.key", key) if key else [required(f"{path}.key")])


_ENV_SOURCE_CHECKS: dict[str, Callable[[str, Json], ErrorList]] = {
    "fieldRef": _validate_field_ref,
    "resourceFieldRef": downward_api.validate_resource_field_ref,
    "configMapKeyRef": _validate_key_ref,
    "secretKeyRef": _validate_key_ref,
}


def _validate_env_from(path: str, sources: Any) -> ErrorList:
    """Validate a container's envFrom sources."""
    errors: ErrorList = []
    for index, each in enumerate(sources):
        prefix = each.get("prefix")
        if prefix and not _is_env_var_name(prefix):
            errors.append(invalid_value(f"{path}[{index}].prefix", prefix, ENV_VAR_NAME_MESSAGE))
        fields_set = [name for name in ("configMapRef", "secretRef") if each.get(name) is not None]
        for field in fields_set:
            where, name = f"{path}[{index}].{field}.name", each[field].get("name")
            errors += validate_dns_subdomain(where, name) if name else [required(where)]
        if not fields_set:
            errors.append(
                invalid_value(path, "", "must specify one of: `configMapRef` or `secretRef`")
            )
        elif len(fields_set) > 1:
            errors.append(invalid_value(path, "", MULTIPLE_SOURCES_MESSAGE))
    return errors


# --- mounts


def _validate_mounts(path: str, mounts: Any, volumes: dict[str, Json]) -> ErrorList:
    errors: ErrorList = []
    mount_paths: set[str] = set()
    for index, each in enumerate(mounts):
        where = f"{path}[{index}]"
        name, mount_path = each.get("name") or "", each.get("mountPath")
        if not name:
            errors.append(required(f"{where}.name"))
        if name not in volumes:
            errors.append(not_found(f"{where}.name", name))
        if not mount_path:
            errors.append(required(f"{where}.mountPath"))
        elif mount_path in mount_paths:
            errors.append(invalid_value(f"{where}.mountPath", mount_path, "must be unique"))
        mount_paths.add(mount_path)
        errors += _validate_mount_paths(path, where, each)
    return errors


def _validate_mount_paths(path: str, where: str, mount: Json) -> ErrorList:
    """Validate a mount's subPath and propagation. Like upstream, most errors omit the mount's index."""
    errors: ErrorList = []
    sub_path, expression = mount.get("subPath") or "", mount.get("subPathExpr") or ""
    for field, value in (("subPath", sub_path), ("subPathExpr", expression)):
        if field == "subPathExpr" and sub_path and expression:
            text = "subPathExpr and subPath are mutually exclusive"
            errors.append(invalid_value(f"{where}.{field}", value, text))
        elif value.startswith("/"):
            errors.append(invalid_value(f"{path}.{field}", value, "must be a relative path"))
        elif ".." in value.split("/"):
            errors.append(invalid_value(f"{path}.{field}", value, "must not contain '..'"))
    if mount.get("mountPropagation"):
        allowed = ("Bidirectional", "HostToContainer", "None")
        errors += validate_enum(f"{path}.mountPropagation", mount["mountPropagation"], allowed)
    return errors


# --- hooks and probes


def _validate_probe(path: str, probe: Json, field: str) -> ErrorList:
    errors = _validate_handler(path, probe)
    numbers = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold")
    errors += validate_non_negative(path, probe, *numbers, "failureThreshold")
    grace = probe.get("terminationGracePeriodSeconds")
    where = f"{path}.terminationGracePeriodSeconds"
    if grace is not None and field == "readinessProbe":
        errors.append(invalid_value(where, grace, "must not be set for readinessProbes"))
    elif grace is not None and grace <= 0:
        errors.append(invalid_value(where, grace, "must be greater than 0"))
    threshold = probe.get("successThreshold") or 1
    if field != "readinessProbe" and threshold != 1:
        errors.append(invalid_value(f"{path}.successThreshold", threshold, "must be 1"))
    return errors


def _validate_handler(path: str, owner: Json) -> ErrorList:
    fields_set = [name for name in HANDLER_TYPES if owner.get(name) is not None]
    if not fields_set:
        return [required(path, "must specify a handler type")]
    name, handler = fields_set[0], owner[fields_set[0]]
    where = f"{path}.{name}"
    errors: ErrorList = []
    if name == "exec" and not handler.get("command"):
        errors.append(required(f"{where}.command"))
    if name in ("httpGet", "tcpSocket"):
        errors += validate_port_number_or_name(f"{where}.port", handler.get("port") or 0)
    if name == "httpGet":
        errors += validate_enum(
            f"{where}.scheme", handler.get("scheme") or "HTTP", ("HTTP", "HTTPS")
        )
        for header in handler.get("httpHeaders") or ():
            errors += validate_header_name(f"{where}.httpHeaders", header.get("name") or "")
    if name == "grpc":
        errors += validate_port_number(f"{where}.port", handler.get("port") or 0)
    text = "may not specify more than 1 handler type"
    return errors + [forbidden(f"{path}.{other}", text) for other in fields_set[1:]]


# --- resources


def validate_resources(path: str, resources: Json) -> ErrorList:
    """Validate requests and limits."""
    errors: ErrorList = []
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    for name, value in limits.items():
        errors += _validate_resource_value(f"{path}.limits[{name}]", name, value)
    for name, value in requests.items():
        errors += _validate_resource_value(f"{path}.requests[{name}]", name, value)
        errors += _validate_request(path, name, value, limits.get(name))
    names = {*limits, *requests}
    if any(map(_is_huge_pages, names)) and not names & {"cpu", "memory"}:
        errors.append(forbidden(path, "HugePages require cpu or memory"))
    return errors


def _is_huge_pages(name: str) -> bool:
    return name.startswith("hugepages-")


def validate_resource_name(path: str, name: str) -> ErrorList:
    """Validate the name of a resource that a container can use."""
    errors = waivable(validate_label_key(path, name))
    if "/" not in name and name not in OVERCOMMITTABLE_RESOURCES and not _is_huge_pages(name):
        if name not in NON_CONTAINER_RESOURCES and not errors:
            errors.append(invalid_value(path, name, RESOURCE_NAME_MESSAGE))
        errors.append(invalid_value(path, name, CONTAINER_RESOURCE_MESSAGE))
    elif "kubernetes.io/" not in name and "/" in name and (errors or name.startswith("requests.")):
        errors += waivable(
            [invalid_value(path, name, "doesn't follow extended resource name standard")]
        )
    return errors


def _validate_whole_pages(path: str, name: str, value: Any) -> ErrorList:
    try:
        size = quantities.parse_quantity(name.removeprefix("hugepages-"))
        if size > 0 and quantities.parse_quantity(value) % size == 0:
            return []
    except ValueError, ArithmeticError:
        pass
    amount = quantities.canonicalize(value)
    return [invalid_value(path, amount, f"{amount} is not positive integer multiple of {name}")]


def _validate_resource_value(path: str, name: str, value: Any) -> ErrorList:
    errors = validate_resource_name(path, name)
    if _is_huge_pages(name):
        errors += waivable(_validate_whole_pages(path, name, value))
    amount = quantities.parse_quantity(value)
    if amount < 0:
        errors.append(invalid_value(path, quantities.canonicalize(value), NON_NEGATIVE_MESSAGE))
    elif "/" in name and amount < INT32_MAX and amount % 1:
        errors.append(invalid_value(path, quantities.canonicalize(value), "must be an integer"))
    return errors


def _validate_request(path: str, name: str, value: Any, limit: Any) -> ErrorList:
    """Validate a request against its limit."""
    can_overcommit = not _is_huge_pages(name) and ("/" not in name or "kubernetes.io/" in name)
    if limit is None:
        text = "Limit must be set for non overcommitable resources"
        return [] if can_overcommit else [required(f"{path}.limits", text)]
    request_text, limit_text = quantities.canonicalize(value), quantities.canonicalize(limit)
    if not can_overcommit and quantities.parse_quantity(value) != quantities.parse_quantity(limit):
        return [
            invalid_value(
                f"{path}.requests", request_text, f"must be equal to {name} limit of {limit_text}"
            )
        ]
    if quantities.parse_quantity(value) > quantities.parse_quantity(limit):
        text = f"must be less than or equal to {name} limit of {limit_text}"
        return [invalid_value(f"{path}.requests", request_text, text)]
    return []
