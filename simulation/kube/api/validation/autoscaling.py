"""HorizontalPodAutoscaler validation (pkg/apis/autoscaling/validation)."""

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation.common import check_nonempty, require, validate_path_segment
from simulation.kube.api.validation.containers import validate_resource_name
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    ErrorList,
    forbidden,
    invalid_value,
    required,
    validate_dns_label,
    validate_enum,
)

WINDOW_SECONDS, PERIOD_SECONDS = 3_600, 1_800
METRIC_SORTS = {
    "ContainerResource": "containerResource",
    "External": "external",
    "Object": "object",
    "Pods": "pods",
    "Resource": "resource",
}
ENOUGH = {
    "containerResource": "must set either a target raw value or a target utilization",
    "external": "must set either a target value for metric or a per-pod target",
    "object": "must set either a target value or averageValue",
    "pods": "must specify a positive target averageValue",
    "resource": "must set either a target raw value or a target utilization",
}
"""What is said of a target without an amount."""
EXCLUSIVE = {
    "containerResource": "may not set both a target raw value and a target utilization",
    "external": "may not set both a target value for metric and a per-pod target",
    "resource": "may not set both a target raw value and a target utilization",
}
AMOUNTS = {
    **dict.fromkeys(("containerResource", "resource"), ("averageUtilization", "averageValue")),
    **dict.fromkeys(("external", "object"), ("averageValue", "value")),
    "pods": ("averageValue",),
}
"""The amounts of which one is needed; the first is missed."""


def validate_autoscaler(content: Json) -> ErrorList:
    """Return what is wrong with a HorizontalPodAutoscaler."""
    spec = content.get("spec") or {}
    found: ErrorList = []
    least, most = spec.get("minReplicas"), spec.get("maxReplicas") or 0
    least = 1 if least is None else least
    if least < 1:
        found.append(invalid_value("spec.minReplicas", least, "must be greater than or equal to 1"))
    if most < 1:
        found.append(invalid_value("spec.maxReplicas", most, "must be greater than 0"))
    if most < least:
        text = "must be greater than or equal to `minReplicas`"
        found.append(invalid_value("spec.maxReplicas", most, text))
    found += _reference("spec.scaleTargetRef", spec.get("scaleTargetRef") or {})
    metrics = spec.get("metrics") or ()
    for number, each in enumerate(metrics):
        found += _metric(f"spec.metrics[{number}]", each)
    if least == 0 and not any(each.get("type") in ("External", "Object") for each in metrics):
        text = "must specify at least one Object or External metric to support scaling to zero replicas"
        found.append(forbidden("spec.metrics", text))
    for way in ("scaleUp", "scaleDown"):
        found += _behavior(f"spec.behavior.{way}", (spec.get("behavior") or {}).get(way) or {})
    return found


def _reference(path: str, given: Json) -> ErrorList:
    found = _needed(path, given, ("kind", "name"))
    version = given.get("apiVersion") or ""
    if "/" not in version and given.get("kind") != "ReplicationController":
        found.append(
            invalid_value(f"{path}.apiVersion", version, "apiVersion must specify API group")
        )
    return found


def _needed(path: str, given: Json, names: tuple[str, ...]) -> ErrorList:
    found = require(path, given, *names)
    for name in names:
        found += waivable(check_nonempty(path, given, name, validate_path_segment))
    if (version := given.get("apiVersion", "")).count("/") > 1:
        text = f"unexpected GroupVersion string: {version}"
        found += waivable([invalid_value(f"{path}.apiVersion", version, text)])
    return found


def _metric(path: str, each: Json) -> ErrorList:
    sort = each.get("type") or ""
    found = [] if sort else [required(f"{path}.type", "must specify a metric source type")]
    found += validate_enum(f"{path}.type", sort, METRIC_SORTS)
    field, given = METRIC_SORTS.get(sort), [name for name in METRIC_SORTS.values() if name in each]
    if field in given:
        found += _source(f"{path}.{field}", each[field], field)
    elif field:
        found.append(
            required(f"{path}.{field}", "must populate information for the given metric source")
        )
    if len(given) > 1:
        text = "must populate the given metric source only"
        found += waivable([forbidden(f"{path}.{name}", text) for name in given if name != field])
    return found


def _source(where: str, source: Json, field: str) -> ErrorList:
    found = waivable(
        check_nonempty(f"{where}.metric", source.get("metric", {}), "name", validate_path_segment)
    )
    if field == "object":
        described = source.get("describedObject") or {}
        found += _needed(f"{where}.describedObject", described, ("kind", "name"))
    if field not in ("containerResource", "resource"):
        if not (source.get("metric") or {}).get("name"):
            found.append(required(f"{where}.metric.name", "must specify a metric name"))
    elif not source.get("name"):
        found.append(required(f"{where}.name", "must specify a resource name"))
    if field == "containerResource":
        found += waivable(check_nonempty(where, source, "name", validate_resource_name))
        name = source.get("container")
        text = "must specify a container"
        found += (
            validate_dns_label(f"{where}.container", name)
            if name
            else [required(f"{where}.container", text)]
        )
    return found + _target(f"{where}.target", source.get("target") or {}, field)


def _target(path: str, target: Json, field: str) -> ErrorList:
    sort = target.get("type") or ""
    found = [] if sort else [required(f"{path}.type", "must specify a metric target type")]
    if sort not in ("AverageValue", "Utilization", "Value"):
        text = "must be either Utilization, Value, or AverageValue"
        found.append(invalid_value(f"{path}.type", sort, text))
    for name in ("value", "averageValue"):
        if target.get(name) is not None and quantities.parse_quantity(target[name]) <= 0:
            amount = quantities.canonicalize(target[name])
            found.append(invalid_value(f"{path}.{name}", amount, "must be positive"))
    share = target.get("averageUtilization")
    if share is not None and share < 1:
        found.append(invalid_value(f"{path}.averageUtilization", share, "must be greater than 0"))
    if all(target.get(name) is None for name in AMOUNTS[field]):
        found.append(required(f"{path}.{AMOUNTS[field][0]}", ENOUGH[field]))
    elif field in EXCLUSIVE and all(name in target for name in AMOUNTS[field]):
        found += waivable([forbidden(f"{path}.{AMOUNTS[field][1]}", EXCLUSIVE[field])])
    return found


def _behavior(path: str, given: Json) -> ErrorList:
    """Return what is wrong with how fast it may scale."""
    found: ErrorList = []
    window, policies = given.get("stabilizationWindowSeconds"), given.get("policies")
    if window is not None:
        where = f"{path}.stabilizationWindowSeconds"
        if window < 0:
            found.append(invalid_value(where, window, "must be greater than or equal to zero"))
        found += _at_most(where, window, WINDOW_SECONDS)
    if given.get("selectPolicy") is not None:
        found += validate_enum(
            f"{path}.selectPolicy", given["selectPolicy"], ("Disabled", "Max", "Min")
        )
    if policies == []:
        found.append(required(f"{path}.policies", "must specify at least one Policy"))
    for number, policy in enumerate(policies or ()):
        where = f"{path}.policies[{number}]"
        found += validate_enum(f"{where}.type", policy.get("type") or "", ("Percent", "Pods"))
        for name in ("value", "periodSeconds"):
            amount = policy.get(name) or 0
            if amount <= 0:
                found.append(invalid_value(f"{where}.{name}", amount, "must be greater than zero"))
        period = policy.get("periodSeconds") or 0
        found += _at_most(f"{where}.periodSeconds", period, PERIOD_SECONDS)
    return found


def _at_most(path: str, number: int, most: int) -> ErrorList:
    return (
        [invalid_value(path, number, f"must be less than or equal to {most}")]
        if number > most
        else []
    )
