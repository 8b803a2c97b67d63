"""Table rows for custom resources, from their CRD's additionalPrinterColumns."""

from typing import Any

from simulation.formats.errors import TemplateError
from simulation.formats.jsonpath import find_values, parse_jsonpath
from simulation.kernel.budget import Budget, BudgetExceeded, charge, use_budget
from simulation.kernel.records import Json
from simulation.kernel.units import Instant
from simulation.kube.api.printing.common import age_cell
from simulation.kube.limits import PRINTER_COLUMN_WORK_MAX
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kind_info import KindInfo

CREATED = ".metadata.creationTimestamp"


def custom_columns(info: KindInfo, wide: bool) -> list[Json]:
    """Return the columns after NAME: either the default ones or those for -o wide."""
    columns = info.definition.get("additionalPrinterColumns") or ()
    if not columns:
        return [] if wide else [{"name": "Age", "type": "date", "jsonPath": CREATED}]
    return [each for each in columns if bool(each.get("priority")) == wide]


def custom_row(info: KindInfo, obj: Unsimulated, now: Instant) -> list[Any]:
    """Return a custom resource's cells, including those for -o wide."""
    meta = obj.metadata
    basic_metadata = {"name": meta.name, "namespace": meta.namespace, "generation": meta.generation}
    content = {
        **obj.rest,
        "metadata": {**basic_metadata, "labels": meta.labels, "annotations": meta.annotations},
    }
    cells: list[Any] = [meta.name]
    for column in (*custom_columns(info, False), *custom_columns(info, True)):
        path = str(column.get("jsonPath") or "")
        cells.append(
            age_cell(obj, now)
            if path == CREATED
            else _format_cell(_find_column_values(content, path))
        )
    return cells


def _find_column_values(content: Any, path: str) -> list[Any]:
    """Return the values at a column's path, or none if the path is invalid or too costly."""
    charge(len(path))
    try:
        with use_budget(Budget(PRINTER_COLUMN_WORK_MAX)):
            return find_values(parse_jsonpath(path), content)
    except TemplateError, BudgetExceeded:
        return []


def _format_cell(values: list[Any]) -> Any:
    if not values or values[0] is None:
        return ""
    value = values[0]
    return str(value).lower() if isinstance(value, bool) else value
