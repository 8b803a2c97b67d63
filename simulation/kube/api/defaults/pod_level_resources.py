"""Pod-level resources: defaulting and validation.

Follows setDefaultPodRequests in pkg/apis/core/v1/defaults.go and validatePodResources in
pkg/apis/core/validation.
"""

from collections.abc import Sequence
from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.objects.field_errors import ErrorList, invalid_value, validate_enum
from simulation.kube.rules.pod_resources import is_pod_level_resource


def validate_pod_resources(path: str, spec: Json) -> ErrorList:
    """Validate a pod's own resources against those of its containers."""
    given = spec.get("resources") or {}
    containers = [each.get("resources") or {} for each in spec.get("containers") or ()]
    found: ErrorList = []
    for field in ("limits", "requests"):
        for name in given.get(field) or {}:
            if not is_pod_level_resource(name):
                where = f"{path}.resources.{field}[{name}]"
                found += validate_enum(where, name, ("cpu", "hugepages-", "memory"))
    for name, text in (given.get("requests") or {}).items():
        total = asked(containers, name)
        if total is not None and quantities.parse_quantity(text) < quantities.parse_quantity(total):
            words = f"must be greater than or equal to aggregate container requests of {total}"
            where = f"{path}.resources.requests[{name}]"
            found.append(invalid_value(where, quantities.canonicalize(text), words))
    return found + _beyond(path, containers, given.get("limits") or {})


def _beyond(path: str, containers: Sequence[Json], most: Json) -> ErrorList:
    found: ErrorList = []
    for number, each in enumerate(containers):
        for name, text in (each.get("limits") or {}).items():
            if name in most and quantities.parse_quantity(text) > quantities.parse_quantity(
                most[name]
            ):
                limit = quantities.canonicalize(most[name])
                where = f"{path}.resources.containers[{number}][{name}].limits"
                words = f"must be less than or equal to pod limits of {limit}"
                found.append(invalid_value(where, quantities.canonicalize(text), words))
    return found


def asked(containers: Sequence[Json], name: str) -> str | None:
    """Return what containers ask for of a resource, all together; None if none of them does."""
    texts = [(each.get("requests") or {}).get(name) for each in containers]
    known = [quantities.parse_quantity(text) for text in texts if text is not None]
    if not known:
        return None
    total = sum(known)
    if name == "cpu":
        return quantities.format_milli(quantities.round_up(total * 1000))  # type: ignore[arg-type]
    return quantities.format_binary_si(quantities.round_up(total))  # type: ignore[arg-type]


def default_pod_requests(given: Json, containers: Sequence[Json]) -> Json:
    """Return pod-level resources where each missing request is the containers' total, or else the limit."""
    requests: dict[str, Any] = dict(given.get("requests") or {})
    for name, most in (given.get("limits") or {}).items():
        requests.setdefault(name, asked(containers, name) or most)
    return {**given, **({"requests": requests} if requests else {})}
