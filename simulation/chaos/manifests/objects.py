"""Accessors for unvalidated manifests. A field of the wrong type is treated as missing."""

from collections.abc import Iterator
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.objects.kinds import KINDS
from simulation.kube.store.owners import CONTROLLER_KINDS

BUILT_IN_GROUPS = {"", "extensions", *(each.group for each in KINDS.values())}
GATEWAY_GROUP = "gateway.networking.k8s.io"


class BadInput(Exception):
    """A file can't be tested. The message starts with its name, and the line if there is one."""


def mapping(value: object, *path: str) -> Json:
    """Return the mapping at a path, or an empty one."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value if isinstance(value, dict) else {}


def mappings(value: object, name: str) -> list[Json]:
    """Return the mappings in a field that holds a list."""
    items = mapping(value).get(name)
    return [each for each in items if isinstance(each, dict)] if isinstance(items, list) else []


def walk(value: object) -> Iterator[Json]:
    """Yield every mapping in a value, at any depth."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for each in value:
            yield from walk(each)


def kind_of(obj: Json) -> str:
    """Return an object's kind."""
    return str(obj.get("kind"))


def name_of(obj: Json) -> str:
    """Return an object's name."""
    return str(mapping(obj, "metadata").get("name"))


def namespace_of(obj: Json) -> str:
    """Return the namespace that an object is applied to."""
    return str(mapping(obj, "metadata").get("namespace") or "default")


def kind_and_name_of(obj: Json) -> str:
    """Return "Kind/name"."""
    return f"{kind_of(obj)}/{name_of(obj)}"


def group_of(obj: Json) -> str:
    """Return an object's API group."""
    return str(obj.get("apiVersion")).rpartition("/")[0]


def is_custom(obj: Json) -> bool:
    """Return whether an object belongs to an add-on or a tool. A misspelled built-in kind doesn't."""
    group = group_of(obj)
    if group == GATEWAY_GROUP or "." not in group:
        return kind_of(obj) not in KINDS and group not in BUILT_IN_GROUPS - {GATEWAY_GROUP}
    return group not in BUILT_IN_GROUPS


def of_kind(objects: list[Json], kind: str) -> list[Json]:
    """Return the built-in objects of one kind."""
    return [each for each in objects if each.get("kind") == kind and not is_custom(each)]


def pod_spec(obj: Json) -> Json:
    """Return the spec of a built-in workload's pods, or an empty one."""
    kind = kind_of(obj)
    if kind not in CONTROLLER_KINDS or is_custom(obj):
        return {}
    template_paths = {"Pod": (), "CronJob": ("spec", "jobTemplate", "spec", "template")}
    return mapping(obj, *template_paths.get(kind, ("spec", "template")), "spec")


def containers_of(obj: Json) -> list[Json]:
    """Return a workload's containers, including its init containers."""
    return [*mappings(pod_spec(obj), "initContainers"), *mappings(pod_spec(obj), "containers")]


def new_object(version: str, kind: str, name: str, namespace: str = "", **fields: Any) -> Json:
    """Return a manifest."""
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}
