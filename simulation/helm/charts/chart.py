"""A chart, loaded from its files or from a release record."""

import base64
import binascii
from collections.abc import Mapping
from typing import Any

import msgspec

from simulation.helm.charts.documents import (
    parse_document,
    parse_documents,
    type_error,
    with_floats,
    with_integers,
)
from simulation.helm.charts.ignore import without_ignored
from simulation.helm.charts.limits import SUBCHART_DEPTH_MAX
from simulation.helm.charts.metadata import parse_metadata, validate_metadata
from simulation.helm.errors import HelmError
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.messages import phrase
from simulation.kernel.records import Json, Record
from simulation.shell.errors import not_simulated_error

SPECIAL_FILES = ("Chart.yaml", "Chart.lock", "values.yaml", "values.schema.json")
V1_FILES = {
    "requirements.lock": 'Warning: Dependency locking is handled in Chart.lock since apiVersion "v2". '
    "We recommend migrating to Chart.lock.",
    "requirements.yaml": 'Warning: Dependencies are handled in Chart.yaml since apiVersion "v2". '
    "We recommend migrating dependencies to Chart.yaml.",
}
"""Where a chart with apiVersion v1 keeps its dependencies, and Helm's warning in any other chart."""


class Chart(Record):
    """A chart. File names are relative to its folder, such as "templates/service.yaml"."""

    metadata: Json
    """Chart.yaml, without empty or unknown fields."""
    values: Json = {}
    """The default values. Their numbers are floats."""
    templates: dict[str, str] = {}
    files: dict[str, str] = {}
    """What templates see as `.Files`, including crds/."""
    schema: str = ""
    lock: Json | None = None
    subcharts: tuple[Chart, ...] = ()
    """Helm's release record leaves these out."""
    values_text: str = ""
    """values.yaml with its comments. Helm's release record leaves it out."""
    warnings: tuple[str, ...] = ()
    """What Helm logs when it loads the chart."""

    @property
    def name(self) -> str:
        return str(self.metadata.get("name", ""))

    @property
    def version(self) -> str:
        return str(self.metadata.get("version", ""))

    @property
    def app_version(self) -> str:
        return str(self.metadata.get("appVersion", ""))


def load_chart(files: Mapping[str, str]) -> Chart:
    """Return the chart in a folder, given its files by their relative names. Raise HelmError."""
    return _load(without_ignored(files), 0)


def _load(files: Mapping[str, str], depth: int) -> Chart:
    if "Chart.yaml" not in files:
        raise HelmError("Chart.yaml file is missing")
    loaded: Json = {}
    for name, parse in (
        ("Chart.yaml", parse_metadata),
        ("Chart.lock", parse_document),
        ("requirements.yaml", parse_metadata),
        ("requirements.lock", parse_document),
        ("values.yaml", parse_values),
    ):
        try:
            loaded[name] = parse(files.get(name, ""))
        except HelmError as error:
            raise HelmError(f"cannot load {name}: {error.reason}") from None
    metadata = {"apiVersion": "v1", **loaded["Chart.yaml"], **loaded["requirements.yaml"]}
    validate_metadata(metadata)
    lock = loaded["requirements.lock"] or loaded["Chart.lock"]
    outdated = [name for name in V1_FILES if name in files and metadata["apiVersion"] != "v1"]
    templates, others = {}, {}
    folders: dict[str, dict[str, str]] = {}
    for name in sorted(files, key=lambda name: name.split("/")):
        charge(3)
        top, _, rest = name.partition("/")
        if top == "templates" and rest:
            templates[name] = files[name]
        elif top == "charts" and rest:
            folder, _, inner = rest.partition("/")
            folders.setdefault(folder, {})[inner] = files[name]
        elif name not in (*SPECIAL_FILES, *outdated):
            others[name] = files[name]
    return Chart(
        metadata,
        loaded["values.yaml"],
        templates,
        others,
        files.get("values.schema.json", ""),
        lock if isinstance(lock, dict) else None,
        tuple(
            _load_subchart(metadata["name"], folder, inner, depth + 1)
            for folder, inner in folders.items()
            if not folder.startswith(("_", "."))
        ),
        files.get("values.yaml", ""),
        tuple(V1_FILES[name] for name in outdated),
    )


def _load_subchart(parent: str, folder: str, files: Mapping[str, str], depth: int) -> Chart:
    if folder.endswith(".tgz"):
        raise not_simulated_error(phrase("helm-archive", name=folder))
    if depth > SUBCHART_DEPTH_MAX:
        raise not_simulated_error(phrase("helm-subchart-depth", most=SUBCHART_DEPTH_MAX))
    try:
        return _load(files, depth)
    except HelmError as error:
        raise HelmError(f"error unpacking subchart {folder} in {parent}: {error.reason}") from None


def parse_values(text: str) -> Json:
    """Return the values in a file, with its documents merged. Raise HelmError."""
    values: Json = {}
    try:
        for document in parse_documents(text):
            if not isinstance(document, dict | None):
                raise type_error(document, "map[string]interface {}")
            values = merge_maps(values, with_floats(document or {}))
    except HelmError as error:
        raise HelmError(f"cannot unmarshal yaml document: {error.reason}") from None
    return values


def merge_maps(earlier: Json, later: Json) -> Json:
    """Return two values files combined. Maps merge, and anything else in `later` replaces."""
    charge(1 + len(earlier) // 8 + len(later))
    merged = dict(earlier)
    for key, value in later.items():
        are_maps = isinstance(value, dict) and isinstance(merged.get(key), dict)
        merged[key] = merge_maps(merged[key], value) if are_maps else value
    return merged


def crd_files(chart: Chart, parent: str = "") -> dict[str, str]:
    """Return the manifests in the crds/ folders of a chart and its subcharts, by their full paths."""
    path = f"{parent}{chart.name}/"
    found = {
        path + name: text
        for name, text in chart.files.items()
        if name.startswith("crds/") and name.lower().endswith((".yaml", ".yml", ".json"))
    }
    for subchart in chart.subcharts:
        found |= crd_files(subchart, f"{path}charts/")
    return found


def chart_to_json(chart: Chart) -> Json:
    """Return the `chart` field of a release record."""
    return {
        "metadata": chart.metadata,
        "lock": chart.lock,
        "templates": _files_to_json(chart.templates),
        "values": with_integers(chart.values),
        "schema": _encode(chart.schema) if chart.schema else None,
        "files": _files_to_json(chart.files),
    }


class _StoredFile(Record):
    name: str = ""
    data: str | None = None


class _StoredChart(Record):
    metadata: Json | None = None
    lock: Json | None = None
    templates: list[_StoredFile] | None = None
    values: Json | None = None
    schema: str | None = None
    files: list[_StoredFile] | None = None


def chart_from_json(fields: Any) -> Chart:
    """Return the chart in a release record. Raise HelmError, because anyone can write its Secret."""
    try:
        stored = msgspec.convert(fields or {}, _StoredChart)
        return Chart(
            stored.metadata or {},
            with_floats(stored.values or {}),
            {each.name: _decode(each.data) for each in stored.templates or ()},
            {each.name: _decode(each.data) for each in stored.files or ()},
            _decode(stored.schema),
            stored.lock,
        )
    except msgspec.ValidationError, binascii.Error, ValueError, OverflowError:
        raise HelmError("the release's chart is not valid") from None


def _files_to_json(files: Mapping[str, str]) -> list[Json] | None:
    return [{"name": name, "data": _encode(text)} for name, text in files.items()] or None


def _encode(text: str) -> str:
    charge_text(text, 3)
    return base64.b64encode(text.encode(errors="replace")).decode()


def _decode(data: str | None) -> str:
    charge_text(data or "", 3)
    return base64.b64decode(data or "", validate=True).decode(errors="replace")
