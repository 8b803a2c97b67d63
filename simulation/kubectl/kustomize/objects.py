"""Accessors for a manifest's name, pod templates and pod specs."""

from collections.abc import Iterator

from simulation.kernel.records import Json


def object_name(each: Json) -> str:
    """Return the name of an object."""
    return str((each.get("metadata") or {}).get("name") or "")


def pod_templates(each: Json) -> Iterator[Json]:
    """Return the pod templates of an object."""
    spec = each.get("spec") or {}
    if isinstance(spec.get("template"), dict):
        yield spec["template"]
    if isinstance(spec.get("jobTemplate"), dict):
        yield from pod_templates(spec["jobTemplate"])


def pod_specs(each: Json) -> Iterator[Json]:
    """Return the specifications of pods in an object."""
    if each["kind"] == "Pod":
        yield each.get("spec") or {}
    for template in pod_templates(each):
        yield template.get("spec") or {}
