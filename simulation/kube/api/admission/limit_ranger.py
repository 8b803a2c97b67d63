"""LimitRanger admission plugin: sets default container resources and enforces limits on pods and claims.

Follows plugin/pkg/admission/limitranger.
"""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.api.serialization.codec import format_resources, parse_resources
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.resource_list import (
    ResourceAmounts,
    effective_pod_amounts,
    format_amount,
    parse_amounts,
    to_amounts,
)

if TYPE_CHECKING:
    from simulation.kube.store.store import Store

ANNOTATION = "kubernetes.io/limit-ranger"


def with_default_resources(pod: Pod, store: "Store") -> Pod:
    """Return a pod with its namespace's default requests and limits where its containers set none."""
    for items in _ranges(pod, store):
        requests: Json = {}
        limits: Json = {}
        for item in items:
            if item.get("type") == "Container":
                requests |= item.get("defaultRequest") or {}
                limits |= item.get("default") or {}
        told: list[str] = []
        spec = replace(
            pod.spec,
            containers=tuple(
                _filled(each, requests, limits, "container", told) for each in pod.spec.containers
            ),
            init_containers=tuple(
                _filled(each, requests, limits, "init container", told)
                for each in pod.spec.init_containers
            ),
        )
        if told:
            noted = {ANNOTATION: f"LimitRanger plugin set: {'; '.join(told)}"}
            meta = replace(pod.metadata, annotations={**pod.metadata.annotations, **noted})
            pod = replace(pod, metadata=meta, spec=spec)
    return pod


def _filled(
    container: Container, requests: Json, limits: Json, what: str, told: list[str]
) -> Container:
    resources = container.resources
    for field, default in (("requests", requests), ("limits", limits)):
        has = format_resources(getattr(resources, field))
        new = sorted(name for name in default if name not in has)
        if new:
            told.append(f"{', '.join(new)} {field[:-1]} for {what} {container.name}")
            filled = parse_resources({**{name: default[name] for name in new}, **has})
            resources = replace(resources, **{field: filled})
    return replace(container, resources=resources)


def validate_defaulted_limits(pod: Pod) -> list[str]:
    """Return an error for each request that exceeds its limit after defaults are applied."""
    found: list[str] = []
    for field in ("containers", "init_containers"):
        for number, each in enumerate(getattr(pod.spec, field)):
            asked, most = to_amounts(each.resources.requests), to_amounts(each.resources.limits)
            for name in sorted(asked):
                if name in most and asked[name] > most[name]:
                    path = "initContainers" if field == "init_containers" else field
                    found.append(
                        f'spec.{path}[{number}].resources.requests: Invalid value: "'
                        f'{format_amount(name, asked[name])}": must be less than or equal to {name} limit '
                        f"of {format_amount(name, most[name])}"
                    )
    return found


def check_limit_ranges(obj: AnyObject, store: "Store") -> str:
    """Return the error message if a pod or a claim violates a LimitRange, or an empty string."""
    if not isinstance(obj, Pod | PersistentVolumeClaim):
        return ""
    found = [
        text for items in _ranges(obj, store) for item in items for text in _against(item, obj)
    ]
    return found[0] if len(found) == 1 else f"[{', '.join(found)}]" if found else ""


def _ranges(obj: AnyObject, store: "Store") -> list[list[Json]]:
    """Return the limits of each LimitRange of an object's namespace."""
    if not store.state.objects.get("LimitRange"):
        return []
    return [
        (each.rest.get("spec") or {}).get("limits") or []
        for each in store.list("LimitRange")
        if each.metadata.namespace == obj.metadata.namespace
    ]


def _against(item: Json, obj: Pod | PersistentVolumeClaim) -> Iterator[str]:
    """Yield what one limit says against an object."""
    sort = item.get("type")
    if isinstance(obj, PersistentVolumeClaim):
        if sort == "PersistentVolumeClaim":
            asked = parse_amounts((obj.spec.get("resources") or {}).get("requests"))
            yield from _too_little(item, asked, {})
            yield from _too_much(item, asked, None)
    elif sort == "Container":
        for each in obj.spec.containers + obj.spec.init_containers:
            yield from _wrong(
                item, to_amounts(each.resources.requests), to_amounts(each.resources.limits)
            )
    elif sort == "Pod":
        yield from _wrong(
            item, effective_pod_amounts(obj, "requests"), effective_pod_amounts(obj, "limits")
        )


def _wrong(item: Json, asked: ResourceAmounts, most: ResourceAmounts) -> Iterator[str]:
    yield from _too_little(item, asked, most)
    yield from _too_much(item, asked, most)
    yield from _too_far_apart(item, asked, most)


def _too_little(item: Json, asked: ResourceAmounts, most: ResourceAmounts) -> Iterator[str]:
    for name, least in sorted(parse_amounts(item.get("min")).items()):
        text = f"minimum {name} usage per {item.get('type')} is {format_amount(name, least)}"
        if name not in asked:
            yield f"{text}.  No request is specified"
        elif asked[name] < least:
            yield f"{text}, but request is {format_amount(name, asked[name])}"
        elif name in most and most[name] < least:
            yield f"{text}, but limit is {format_amount(name, most[name])}"


def _too_much(item: Json, asked: ResourceAmounts, most: ResourceAmounts | None) -> Iterator[str]:
    """Yield what is above the maximum; a claim has no limits (None), only a request."""
    for name, highest in sorted(parse_amounts(item.get("max")).items()):
        text = f"maximum {name} usage per {item.get('type')} is {format_amount(name, highest)}"
        if most is None and name not in asked:
            yield f"{text}.  No request is specified"
        elif most is not None and name not in most:
            yield f"{text}.  No limit is specified"
        elif most is not None and most[name] > highest:
            yield f"{text}, but limit is {format_amount(name, most[name])}"
        elif name in asked and asked[name] > highest:
            yield f"{text}, but request is {format_amount(name, asked[name])}"


def _too_far_apart(item: Json, asked: ResourceAmounts, most: ResourceAmounts) -> Iterator[str]:
    for name, highest in sorted(parse_amounts(item.get("maxLimitRequestRatio")).items()):
        text = f"{name} max limit to request ratio per {item.get('type')} is {format_amount('', highest)}"
        if not asked.get(name):
            yield f"{text}, but no request is specified or request is 0"
        elif not most.get(name):
            yield f"{text}, but no limit is specified or limit is 0"
        elif most[name] / asked[name] > highest:
            yield f"{text}, but provided ratio is {float(most[name] / asked[name]):f}"
