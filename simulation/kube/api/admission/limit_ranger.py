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


def with_default_resources(pod: Pod, store: Store) -> Pod:
    """Return a pod with its namespace's default requests and limits where its containers set none."""
    for items in _limit_ranges(pod, store):
        requests: Json = {}
        limits: Json = {}
        for item in items:
            if item.get("type") == "Container":
                requests |= item.get("defaultRequest") or {}
                limits |= item.get("default") or {}
        notes: list[str] = []
        spec = replace(
            pod.spec,
            containers=tuple(
                _default_container(container, requests, limits, "container", notes)
                for container in pod.spec.containers
            ),
            init_containers=tuple(
                _default_container(container, requests, limits, "init container", notes)
                for container in pod.spec.init_containers
            ),
        )
        if notes:
            annotation = {ANNOTATION: f"LimitRanger plugin set: {'; '.join(notes)}"}
            meta = replace(pod.metadata, annotations={**pod.metadata.annotations, **annotation})
            pod = replace(pod, metadata=meta, spec=spec)
    return pod


def _default_container(
    container: Container, requests: Json, limits: Json, container_type: str, notes: list[str]
) -> Container:
    resources = container.resources
    for field, default in (("requests", requests), ("limits", limits)):
        current = format_resources(getattr(resources, field))
        missing_names = sorted(name for name in default if name not in current)
        if missing_names:
            notes.append(
                f"{', '.join(missing_names)} {field.removesuffix('s')} for {container_type} {container.name}"
            )
            with_defaults = parse_resources(
                {**{name: default[name] for name in missing_names}, **current}
            )
            resources = replace(resources, **{field: with_defaults})
    return replace(container, resources=resources)


def validate_defaulted_limits(pod: Pod) -> list[str]:
    """Return an error for each request that exceeds its limit after defaults are applied."""
    errors: list[str] = []
    for field in ("containers", "init_containers"):
        for index, container in enumerate(getattr(pod.spec, field)):
            requests = to_amounts(container.resources.requests)
            limits = to_amounts(container.resources.limits)
            for name in sorted(requests):
                if name in limits and requests[name] > limits[name]:
                    path = "initContainers" if field == "init_containers" else field
                    errors.append(
                        f'spec.{path}[{index}].resources.requests: Invalid value: "'
                        f'{format_amount(name, requests[name])}": must be less than or equal to {name} limit '
                        f"of {format_amount(name, limits[name])}"
                    )
    return errors


def check_limit_ranges(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod or a claim violates a LimitRange, or an empty string."""
    if not isinstance(obj, Pod | PersistentVolumeClaim):
        return ""
    errors = [
        text
        for items in _limit_ranges(obj, store)
        for item in items
        for text in _violations(item, obj)
    ]
    if not errors:
        return ""
    return errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"


def _limit_ranges(obj: AnyObject, store: Store) -> list[list[Json]]:
    """Return the items of each LimitRange in an object's namespace."""
    if not store.state.objects.get("LimitRange"):
        return []
    return [
        (each.rest.get("spec") or {}).get("limits") or []
        for each in store.list("LimitRange")
        if each.metadata.namespace == obj.metadata.namespace
    ]


def _violations(item: Json, obj: Pod | PersistentVolumeClaim) -> Iterator[str]:
    """Yield an object's violations of one LimitRange item."""
    limit_type = item.get("type")
    if isinstance(obj, PersistentVolumeClaim):
        if limit_type == "PersistentVolumeClaim":
            requests = parse_amounts((obj.spec.get("resources") or {}).get("requests"))
            yield from _min_constraint(item, requests, {})
            yield from _max_constraint(item, requests, None)
    elif limit_type == "Container":
        for container in obj.spec.containers + obj.spec.init_containers:
            yield from _check_constraints(
                item,
                to_amounts(container.resources.requests),
                to_amounts(container.resources.limits),
            )
    elif limit_type == "Pod":
        yield from _check_constraints(
            item, effective_pod_amounts(obj, "requests"), effective_pod_amounts(obj, "limits")
        )


def _check_constraints(
    item: Json, requests: ResourceAmounts, limits: ResourceAmounts
) -> Iterator[str]:
    yield from _min_constraint(item, requests, limits)
    yield from _max_constraint(item, requests, limits)
    yield from _ratio_constraint(item, requests, limits)


def _min_constraint(
    item: Json, requests: ResourceAmounts, limits: ResourceAmounts
) -> Iterator[str]:
    for name, minimum in sorted(parse_amounts(item.get("min")).items()):
        text = f"minimum {name} usage per {item.get('type')} is {format_amount(name, minimum)}"
        if name not in requests:
            yield f"{text}.  No request is specified"
        elif requests[name] < minimum:
            yield f"{text}, but request is {format_amount(name, requests[name])}"
        elif name in limits and limits[name] < minimum:
            yield f"{text}, but limit is {format_amount(name, limits[name])}"


def _max_constraint(
    item: Json, requests: ResourceAmounts, limits: ResourceAmounts | None
) -> Iterator[str]:
    """Yield violations of the maximum. `limits` is None for a claim, which only has requests."""
    for name, maximum in sorted(parse_amounts(item.get("max")).items()):
        text = f"maximum {name} usage per {item.get('type')} is {format_amount(name, maximum)}"
        if limits is None and name not in requests:
            yield f"{text}.  No request is specified"
        elif limits is not None and name not in limits:
            yield f"{text}.  No limit is specified"
        elif limits is not None and limits[name] > maximum:
            yield f"{text}, but limit is {format_amount(name, limits[name])}"
        elif name in requests and requests[name] > maximum:
            yield f"{text}, but request is {format_amount(name, requests[name])}"


def _ratio_constraint(
    item: Json, requests: ResourceAmounts, limits: ResourceAmounts
) -> Iterator[str]:
    for name, max_ratio in sorted(parse_amounts(item.get("maxLimitRequestRatio")).items()):
        text = f"{name} max limit to request ratio per {item.get('type')} is {format_amount('', max_ratio)}"
        if not requests.get(name):
            yield f"{text}, but no request is specified or request is 0"
        elif not limits.get(name):
            yield f"{text}, but no limit is specified or limit is 0"
        elif limits[name] / requests[name] > max_ratio:
            yield f"{text}, but provided ratio is {float(limits[name] / requests[name]):f}"
