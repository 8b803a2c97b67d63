"""Table rows for custom resources, from their CRD's additionalPrinterColumns."""

import re
from typing import Any

from simulation.kernel.units import Instant
from simulation.kube.api.printing.common import age_cell
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kind_info import KindInfo

Json = dict[str, Any]

CREATED = ".metadata.creationTimestamp"
STEP = re.compile(
    r"""\.?(?P<name>[\w-]+(?:\\\.[\w-]+)*)|\[(?P<number>[0-9]{1,4}|\*)\]|\['(?P<key>[^']+)'\]"""
    r"""|\[\?\(@\.(?P<field>\w+)\s*==\s*["'](?P<text>[^"']*)["']\)\]"""
)


def custom_columns(info: KindInfo, wide: bool) -> list[Json]:
    """Return the columns after NAME: either the default ones or those for -o wide."""
    asked = info.definition.get("additionalPrinterColumns") or ()
    if not asked:
        return [] if wide else [{"name": "Age", "type": "date", "jsonPath": CREATED}]
    return [each for each in asked if bool(each.get("priority")) == wide]


def custom_row(info: KindInfo, obj: Unsimulated, now: Instant) -> list[Any]:
    """Return the cells of a custom object, those of -o wide included."""
    meta = obj.metadata
    known = {"name": meta.name, "namespace": meta.namespace, "generation": meta.generation}
    content = {
        **obj.rest,
        "metadata": {**known, "labels": meta.labels, "annotations": meta.annotations},
    }
    cells: list[Any] = [meta.name]
    for column in (*custom_columns(info, False), *custom_columns(info, True)):
        path = str(column.get("jsonPath") or "")
        cells.append(age_cell(obj, now) if path == CREATED else _text(_found(content, path)))
    return cells


def _found(content: Any, path: str) -> list[Any]:
    """Return the values at a path such as .spec.items[0].name."""
    values, place = [content], 0
    while place < len(path):
        step = STEP.match(path, place)
        if step is None:
            return []
        values, place = [one for each in values for one in _taken(each, step)], step.end()
    return values


def _taken(value: Any, step: re.Match[str]) -> list[Any]:
    name = step["key"] or (step["name"] or "").replace("\\.", ".")
    if isinstance(value, dict) and name:
        return [value[name]] if name in value else []
    if not isinstance(value, list):
        return []
    if step["field"]:
        wanted = step["text"]
        return [one for one in value if isinstance(one, dict) and one.get(step["field"]) == wanted]
    number = step["number"]
    if number == "*":
        return value
    return value[int(number) : int(number) + 1] if number else []


def _text(values: list[Any]) -> Any:
    if not values or values[0] is None:
        return ""
    value = values[0]
    return str(value).lower() if isinstance(value, bool) else value
