"""Container environment variables.

Values from ConfigMaps and Secrets are read when the container starts and don't change until the next start.
Follows makeEnvironmentVariables in pkg/kubelet/kubelet_pods.go.
"""

import base64
import binascii
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from simulation.containers.substitution import substitute
from simulation.formats.quantities import int_value, milli_value
from simulation.kernel.units import ceil_div
from simulation.kube.objects.config import ConfigMap, Secret
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.service import Service
from simulation.kube.store.view import View
from simulation.machines.limits import ENVIRONMENT_CHARACTERS_MAX
from simulation.machines.machine import Machine

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
VARIABLE_REFERENCE = re.compile(r"\$\$|\$\(([^()]+)\)")
SUBSCRIPTED_FIELD = re.compile(r"metadata\.(labels|annotations)\['(.+)'\]")


def get_config_data(view: View, kind: str, key: str) -> dict[str, str]:
    """Look up a ConfigMap or Secret and return its data, which is empty if the object doesn't exist."""
    return extract_config_data(view.get(kind, key))


def extract_config_data(obj: object) -> dict[str, str]:
    """Return the data of a ConfigMap or Secret, which is empty for any other object."""
    if isinstance(obj, Secret):
        return {key: decode_secret_value(text) for key, text in obj.data.items()}
    return dict(obj.data) if isinstance(obj, ConfigMap) else {}


def decode_secret_value(text: str) -> str:
    """Decode a Secret's base64 value. Invalid base64 gives an empty string."""
    try:
        return base64.b64decode(text).decode(errors="replace")
    except binascii.Error, ValueError:
        return ""


def resolve_config_env(view: View, pod: Pod, container: Container) -> dict[str, str]:
    """Return the variables that a container gets from ConfigMaps and Secrets."""
    namespace = pod.metadata.namespace
    env: dict[str, str] = {}
    for source in container.rest.get("envFrom") or ():
        for field, kind in (("configMapRef", "ConfigMap"), ("secretRef", "Secret")):
            name = (source.get(field) or {}).get("name")
            data = get_config_data(view, kind, f"{namespace}/{name}") if name else {}
            env |= {f"{source.get('prefix') or ''}{key}": text for key, text in data.items()}
    for variable in container.env:
        value_from = variable.rest.get("valueFrom") or {}
        # `env` overrides `envFrom`, but may refer to the value that it replaces.
        if variable.name in env and f"$({variable.name})" in variable.value:
            env[variable.name] = expand_variables(variable.value, env)
        elif not value_from.keys() & {"configMapKeyRef", "secretKeyRef"}:
            env.pop(variable.name, None)
        for field, kind in (("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")):
            selector = value_from.get(field) or {}
            data = (
                get_config_data(view, kind, f"{namespace}/{selector.get('name')}")
                if selector
                else {}
            )
            if str(selector.get("key")) in data:
                env[variable.name] = data[str(selector["key"])]
    return env


def resolve_file_env(container: Container, written: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that come from files written by an init container (fileKeyRef).

    `written` holds the files in the pod's emptyDir volumes, as /VOLUME/PATH.
    """
    env = {}
    for variable in container.env:
        selector = (variable.rest.get("valueFrom") or {}).get("fileKeyRef") or {}
        if not selector:
            continue
        text = written.get(f"/{selector.get('volumeName')}/{selector.get('path')}", "")
        for line in text.splitlines():
            key, equals, value = line.partition("=")
            if equals and key.strip() == selector.get("key"):
                env[variable.name] = value.strip().strip("'\"")
    return env


def make_environment_variables(
    pod: Pod, container: Container, config_env: Mapping[str, str], ip: str, machine: Machine
) -> dict[str, str]:
    """Return the variables that a container's spec defines.

    `config_env` holds the ConfigMap and Secret values from when the container started.
    """
    env, budget = dict(config_env), ENVIRONMENT_CHARACTERS_MAX
    for variable in container.env:
        value_from = variable.rest.get("valueFrom") or {}
        if not value_from:
            env[variable.name] = expand_variables(variable.value, env, budget)
            budget -= len(env[variable.name]) - len(variable.value)
        elif "fieldRef" in value_from:
            path = str(value_from["fieldRef"].get("fieldPath") or "")
            env[variable.name] = resolve_field_ref(pod, path, ip, machine.address)
        elif "resourceFieldRef" in value_from:
            env[variable.name] = resolve_resource_field_ref(
                pod, container, value_from["resourceFieldRef"], machine
            )
    return env


def referenced_variables(container: Container) -> set[str]:
    """Return the variables that a container's command references as $(NAME)."""
    words = container.command + container.args
    return {match[1] for word in words for match in VARIABLE_REFERENCE.finditer(word) if match[1]}


def make_service_env(services: Iterable[Service], pod: Pod) -> dict[str, str]:
    """Return the variables for the Services that existed before a pod (pkg/kubelet/envvars)."""
    env: dict[str, str] = {}
    for service in services:
        meta, spec = service.metadata, service.spec
        is_api = (meta.namespace, meta.name) == ("default", "kubernetes")
        is_linked = meta.namespace == pod.metadata.namespace and pod.spec.rest.get(
            "enableServiceLinks", True
        )
        is_older = (meta.creation_timestamp or 0) <= (pod.metadata.creation_timestamp or 0)
        if not (is_api or is_linked) or not is_older or spec.cluster_ip in ("", "None"):
            continue
        name, ip = meta.name.upper().replace("-", "_"), spec.cluster_ip
        for index, port in enumerate(spec.ports):
            if index == 0:
                env[f"{name}_SERVICE_HOST"] = ip
                env[f"{name}_SERVICE_PORT"] = str(port.port)
                env[f"{name}_PORT"] = f"{port.protocol.lower()}://{ip}:{port.port}"
            if port.name:
                port_name = port.name.upper().replace("-", "_")
                env[f"{name}_SERVICE_PORT_{port_name}"] = str(port.port)
            base = f"{name}_PORT_{port.port}_{port.protocol}"
            env[base] = f"{port.protocol.lower()}://{ip}:{port.port}"
            env |= {
                f"{base}_PROTO": port.protocol.lower(),
                f"{base}_PORT": str(port.port),
                f"{base}_ADDR": ip,
            }
    return env


def is_too_large(container: Container, values: Mapping[str, str]) -> bool:
    """Return whether references made a container's variables too large to start its program."""
    growth = sum(
        len(values.get(variable.name, "")) - len(variable.value) for variable in container.env
    )
    return growth > ENVIRONMENT_CHARACTERS_MAX


def expand_variables(
    text: str, variables: Mapping[str, str], budget: int = ENVIRONMENT_CHARACTERS_MAX
) -> str:
    """Expand $(NAME) references to variables that are already defined. $$ is a literal dollar sign."""
    return substitute(
        VARIABLE_REFERENCE,
        lambda match: "$" if match[0] == "$$" else variables.get(match[1], match[0]),
        text,
        budget,
    )


def resolve_resource_field_ref(
    pod: Pod, container: Container, selector: Mapping[str, Any], machine: Machine
) -> str:
    """Return a container's request or limit for the downward API, in whole units.

    A missing limit defaults to what the node has. See ExtractContainerResourceValue in
    pkg/api/v1/resource/helpers.go.
    """
    name = selector.get("containerName") or container.name
    target = next(
        (container for container in pod.spec.containers if container.name == name), container
    )
    section, _, resource = str(selector.get("resource") or "").partition(".")
    amounts = getattr(target.resources, section, None)
    if amounts is None or resource not in ("cpu", "memory"):
        return "0"
    default = getattr(machine, resource) if section == "limits" else 0
    amount = getattr(amounts, resource) or default
    divisor = str(selector.get("divisor") or "1")
    try:
        unit = milli_value(divisor) if resource == "cpu" else int_value(divisor)
    except ValueError:
        return "0"
    default_unit = 1000 if resource == "cpu" else 1
    rounded_up = ceil_div(amount, unit or default_unit)
    return str(rounded_up)


def resolve_field_ref(pod: Pod, path: str, ip: str, host_ip: str) -> str:
    """Return the value of a pod field for the downward API."""
    match = SUBSCRIPTED_FIELD.fullmatch(path)
    if match is not None:
        return str(getattr(pod.metadata, match[1]).get(match[2], ""))
    return dict(_fields(pod, ip, host_ip)).get(path, "")


def _fields(pod: Pod, ip: str, host_ip: str) -> Iterator[tuple[str, Any]]:
    meta, spec = pod.metadata, pod.spec
    yield "metadata.name", meta.name
    yield "metadata.namespace", meta.namespace
    yield "metadata.uid", meta.uid
    yield "metadata.labels", _format_map(meta.labels)
    yield "metadata.annotations", _format_map(meta.annotations)
    yield "spec.nodeName", spec.node_name
    yield "spec.serviceAccountName", spec.service_account_name or "default"
    yield from (("status.podIP", ip), ("status.podIPs", ip))
    yield from (("status.hostIP", host_ip), ("status.hostIPs", host_ip))


def _format_map(data: Mapping[str, str]) -> str:
    return "\n".join(f"{key}={json.dumps(data[key], ensure_ascii=False)}" for key in sorted(data))
