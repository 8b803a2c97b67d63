"""Describer for HorizontalPodAutoscalers: current and target metrics, and the resulting status."""

from simulation.kube.world import World
from simulation.kubectl.describe.pods import format_timestamp
from simulation.kubectl.describe.tabwriter import (
    UNSET,
    Json,
    Lines,
    format_annotations,
    format_labels,
)

UNKNOWN = "<unknown>"


def describe_autoscaler(world: World, content: Json) -> Lines:
    """Describe a HorizontalPodAutoscaler."""
    spec, status = content.get("spec") or {}, content.get("status") or {}
    target = spec.get("scaleTargetRef") or {}
    meta = content["metadata"]
    lines = [f"Name:\t{meta['name']}", f"Namespace:\t{meta.get('namespace', '')}"]
    lines += format_labels("Labels", meta.get("labels"))
    lines += format_annotations("Annotations", meta.get("annotations"))
    lines.append(
        f"CreationTimestamp:\t{format_timestamp(world, content['metadata'].get('creationTimestamp'))}"
    )
    lines.append(f"Reference:\t{target.get('kind')}/{target.get('name')}")
    lines.append("Metrics:\t( current / target )")
    current = status.get("currentMetrics") or ()
    for number, each in enumerate(spec.get("metrics") or ()):
        lines.append(_metric(each, current[number] if number < len(current) else {}))
    least = spec.get("minReplicas")
    lines += [
        f"Min replicas:\t{UNSET if least is None else least}",
        f"Max replicas:\t{spec.get('maxReplicas', 0)}",
    ]
    for way, title in (("scaleUp", "Scale Up"), ("scaleDown", "Scale Down")):
        rules = (spec.get("behavior") or {}).get(way)
        if rules:
            lines += (["Behavior:"] if "Behavior:" not in lines else []) + _rules(title, rules)
    lines.append(
        f"{target.get('kind')} pods:\t{status.get('currentReplicas', 0)} current / "
        f"{status.get('desiredReplicas', 0)} desired"
    )
    conditions = status.get("conditions") or ()
    if conditions:
        lines += [
            "Conditions:",
            "  Type\tStatus\tReason\tMessage",
            "  ----\t------\t------\t-------",
        ]
        lines += [
            f"  {each.get('type')}\t{each.get('status')}\t{each.get('reason', '')}"
            f"\t{each.get('message', '')}"
            for each in conditions
        ]
    return lines


def _metric(metric: Json, status: Json) -> str:
    """Return what is measured of a metric against what is wanted, as kubectl words each sort."""
    sort = str(metric.get("type", ""))
    field = sort[:1].lower() + sort[1:]
    source = metric.get(field) or {}
    target, now_there = source.get("target") or {}, (status.get(field) or {}).get("current") or {}
    if sort in ("Resource", "ContainerResource"):
        inner = f' of container "{source.get("container")}"' if sort != "Resource" else ""
        what = f"  resource {source.get('name')}{inner} on pods"
        if target.get("averageValue") is not None:
            return f"{what}:\t{now_there.get('averageValue', UNKNOWN)} / {target['averageValue']}"
        used, wanted = now_there.get("averageUtilization"), target.get("averageUtilization")
        left = UNKNOWN if used is None else f"{used}% ({now_there.get('averageValue', '')})"
        right = "<auto>" if wanted is None else f"{wanted}%"
        return f"{what}  (as a percentage of request):\t{left} / {right}"
    name = f'"{(source.get("metric") or {}).get("name", "")}"'
    if sort == "Pods":
        left = now_there.get("averageValue", UNKNOWN)
        return f"  {name} on pods:\t{left} / {target.get('averageValue')}"
    if sort not in ("External", "Object"):
        return f'  <unknown metric type "{sort}">'
    described = source.get("describedObject") or {}
    where = f" on {described.get('kind')}/{described.get('name')}" if sort == "Object" else ""
    kind, word = ("averageValue", "average ") if target.get("averageValue") else ("value", "")
    left = now_there.get(kind, UNKNOWN)
    return f"  {name}{where} (target {word}value):\t{left} / {target.get(kind, '')}"


def _rules(title: str, rules: Json) -> Lines:
    lines = [f"  {title}:"]
    if rules.get("stabilizationWindowSeconds") is not None:
        lines.append(f"    Stabilization Window: {rules['stabilizationWindowSeconds']} seconds")
    if rules.get("policies"):
        lines += [f"    Select Policy: {rules.get('selectPolicy', 'Max')}", "    Policies:"]
    for each in rules.get("policies") or ():
        value, period = each.get("value"), each.get("periodSeconds")
        lines.append(f"      - Type: {each.get('type')}\tValue: {value}\tPeriod: {period} seconds")
    return lines
