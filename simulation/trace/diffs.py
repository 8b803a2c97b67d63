"""Shows a write as a short YAML diff. A Secret's values never appear in it."""

from collections.abc import Iterator
from itertools import islice
from typing import Any

from simulation.formats.yaml_emitter import to_yaml_truncated
from simulation.kernel.calendar import Calendar
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.store.store import Change
from simulation.trace import limits

IGNORED_FIELDS = {
    "apiVersion",
    "containerID",
    "creationTimestamp",
    "generateName",
    "generation",
    "imageID",
    "lastProbeTime",
    "lastTransitionTime",
    "lastUpdateTime",
    "managedFields",
    "observedGeneration",
    "resourceVersion",
    "uid",
}
SYSTEM_ANNOTATIONS = (
    "deployment.kubernetes.io/",
    "endpoints.kubernetes.io/",
    "kubectl.kubernetes.io/last-applied",
)
LINE_WIDTH = 100


def diff_lines(change: Change, calendar: Calendar) -> list[str]:
    """Return lines that start with "+", "-" or a space."""
    old: dict[str, Any]
    new: dict[str, Any]
    old, new = (
        _clean(to_json(each, calendar)) if each else {} for each in (change.old, change.new)
    )
    if change.kind == "Secret":
        _hide_values(old, new)
    if not new:
        old = {"kind": change.kind, "metadata": {"name": change.new_or_old.metadata.name}}
    max_lines = limits.TRACE_DIFF_LINES_MAX
    lines = list(islice(_compare(old, new, " "), max_lines + 1))
    shortened = [each if len(each) <= LINE_WIDTH else f"{each[:LINE_WIDTH]}…" for each in lines]
    if len(lines) > max_lines:
        return [*shortened[:max_lines], "  …"]
    return shortened


def _clean(value: Any) -> Any:
    if isinstance(value, list):
        return [_clean(each) for each in value]
    if not isinstance(value, dict):
        return value
    return {
        key: each if key in ("data", "labels") else _clean(each)
        for key, each in value.items()
        if key not in IGNORED_FIELDS and not key.startswith(SYSTEM_ANNOTATIONS)
    }


def _hide_values(old: dict[str, Any], new: dict[str, Any]) -> None:
    before = old.get("data") or {}
    for secret in filter(None, (old, new)):
        # Tools copy a whole manifest into an annotation.
        secret["metadata"].pop("annotations", None)
        secret.pop("stringData", None)
        secret["data"] = {
            key: "(hidden)" if before.get(key, value) == value else "(hidden, changed)"
            for key, value in (secret.get("data") or {}).items()
        }


def _compare(old: dict[str, Any], new: dict[str, Any], indent: str) -> Iterator[str]:
    for key in old | new:
        old_value, new_value = old.get(key), new.get(key)
        if old_value == new_value:
            continue
        if isinstance(old_value, dict) and isinstance(new_value, dict):
            yield f" {indent}{key}:"
            yield from _compare(old_value, new_value, f"{indent}  ")
        elif isinstance(old_value, list) and isinstance(new_value, list):
            yield f" {indent}{key}:"
            yield from _compare_lists(old_value, new_value, indent)
        else:
            if key in old:
                yield from _lines(f"-{indent}", {key: old_value})
            if key in new:
                yield from _lines(f"+{indent}", {key: new_value})


def _compare_lists(old: list[Any], new: list[Any], indent: str) -> Iterator[str]:
    before, after = ({_identity(each): each for each in items} for items in (old, new))
    for name in sorted(before | after, key=lambda name: name != "type: Ready"):
        if name not in after:
            yield from _lines(f"-{indent}", [before[name]])
        elif name not in before:
            yield from _lines(f"+{indent}", [after[name]])
        elif before[name] != after[name]:
            yield f" {indent}- {name}"
            yield from _compare(before[name], after[name], f"{indent}  ")


def _identity(item: Any) -> str:
    keys = (key for key in ("name", "type", "addresses") if isinstance(item, dict) and key in item)
    return next((f"{key}: {item[key]}" for key in keys), repr(item))


def _lines(prefix: str, value: Any) -> Iterator[str]:
    text = to_yaml_truncated(value, LINE_WIDTH * limits.TRACE_DIFF_LINES_MAX)
    return (prefix + line for line in text.splitlines())
