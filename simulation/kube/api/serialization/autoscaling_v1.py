"""HorizontalPodAutoscaler conversion to autoscaling/v1.

That version has a single metric, a percentage of requested CPU. Everything that it has no field for goes into
annotations. Follows pkg/apis/autoscaling/v1/conversion.go.
"""

import json

from simulation.kernel.records import Json

BEFORE = "autoscaling.alpha.kubernetes.io"
"""Where the annotations begin that hold what the version has no field for."""
VERSION = "autoscaling/v1"


def convert_to_v1(content: Json) -> Json:
    """Convert an autoscaler from autoscaling/v2 to autoscaling/v1."""
    meta, spec, status = (dict(content.get(part) or {}) for part in ("metadata", "spec", "status"))
    metrics = spec.pop("metrics", None) or []
    percent = next((each for each in metrics if _is_cpu(each)), None)
    kept = {
        "behavior": _in_go(spec.pop("behavior", None)),
        "conditions": [_condition(each) for each in status.pop("conditions", None) or ()],
        "current-metrics": [_current(each) for each in status.pop("currentMetrics", None) or ()],
        "metrics": [_wanted(each) for each in metrics if each is not percent],
    }
    notes = {
        f"{BEFORE}/{name}": json.dumps(value, separators=(",", ":"))
        for name, value in kept.items()
        if value
    }
    if notes:
        meta["annotations"] = {**notes, **(meta.get("annotations") or {})}
    if percent is not None:
        target = percent["resource"]["target"]
        spec["targetCPUUtilizationPercentage"] = target["averageUtilization"]
    counts = {"currentReplicas": 0, "desiredReplicas": 0}
    return {
        **content,
        "apiVersion": VERSION,
        "metadata": meta,
        "spec": spec,
        "status": counts | status,
    }


def restore_from_v1(content: Json, stored: Json) -> Json:
    """Replace the annotations that `convert_to_v1` added with the stored fields that they represent."""
    meta, spec = content.get("metadata"), content.get("spec")
    annotations = meta.get("annotations") if isinstance(meta, dict) else None
    if not (isinstance(meta, dict) and isinstance(spec, dict) and isinstance(annotations, dict)):
        return content
    before, spec = stored.get("spec") or {}, dict(spec)
    if f"{BEFORE}/behavior" in annotations:
        spec["behavior"] = before.get("behavior")
    if f"{BEFORE}/metrics" in annotations:
        spec["metrics"] = [each for each in before.get("metrics") or () if not _is_cpu(each)]
    kept = {key: value for key, value in annotations.items() if not key.startswith(f"{BEFORE}/")}
    return {**content, "metadata": {**meta, "annotations": kept}, "spec": spec}


def _is_cpu(metric: Json) -> bool:
    resource = metric.get("resource") or {}
    return resource.get("name") == "cpu" and "averageUtilization" in (resource.get("target") or {})


def _wanted(metric: Json) -> Json:
    """Return a metric with the fields that the first versions had."""
    sort, field = metric["type"], metric["type"][0].lower() + metric["type"][1:]
    source = metric.get(field) or {}
    target, measured = source.get("target") or {}, source.get("metric") or {}
    found: Json = {}
    if sort == "Object":
        described = source.get("describedObject") or {}
        names = ("kind", "name", "apiVersion")
        found["target"] = {name: described[name] for name in names if name in described}
    found["name" if "name" in source else "metricName"] = source.get("name") or measured.get("name")
    if measured.get("selector"):
        found["metricSelector" if sort == "External" else "selector"] = measured["selector"]
    for name, value in target.items():
        if name != "type":
            found[f"target{name[0].upper()}{name[1:]}"] = value
    if "container" in source:
        found["container"] = source["container"]
    return {"type": sort, field: found}


def _current(metric: Json) -> Json:
    sort, field = metric["type"], metric["type"][0].lower() + metric["type"][1:]
    source = metric.get(field) or {}
    found = {name: source[name] for name in ("name", "container") if name in source}
    if "metric" in source:
        found["metricName"] = source["metric"].get("name")
    for name, value in (source.get("current") or {}).items():
        found[f"current{name[0].upper()}{name[1:]}"] = value
    return {"type": sort, field: found}


def _condition(condition: Json) -> Json:
    names = ("type", "status", "lastTransitionTime", "reason", "message")
    return {name: condition[name] for name in names if name in condition}


RULES = ("stabilizationWindowSeconds", "selectPolicy", "policies", "tolerance")
POLICY = ("type", "value", "periodSeconds")


def _in_go(behavior: Json | None) -> Json | None:
    """Return a behaviour as the server's own structs name its fields."""
    if not behavior:
        return None
    found: Json = {}
    for way in ("scaleUp", "scaleDown"):
        rules = behavior.get(way)
        found[_capital(way)] = rules and {
            _capital(name): [_capitals(each) for each in rules.get(name) or ()]
            if name == "policies"
            else rules.get(name)
            for name in RULES
        }
    return found


def _capitals(policy: Json) -> Json:
    return {_capital(name): policy.get(name) for name in POLICY}


def _capital(name: str) -> str:
    return name[0].upper() + name[1:]
