"""The objects that Helm passes to templates: .Chart, .Files, .Capabilities and so on."""

import base64
import re
from typing import Any

from simulation.formats.gotemplate.errors import CallError
from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.values import (
    Int,
    StringMap,
    Strings,
    Struct,
    Typed,
    from_bytes,
    to_bytes,
    to_plain,
)
from simulation.formats.regex import InvalidPattern, Pattern, UnsupportedPattern
from simulation.helm.charts.chart import Chart
from simulation.helm.charts.context import HELM_VERSION, Capabilities, RenderContext
from simulation.helm.charts.documents import format_yaml
from simulation.helm.charts.metadata import METADATA
from simulation.helm.charts.values import value_at
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.records import Json

GO_NAMES = {"apiVersion": "APIVersion", "url": "URL", "import-values": "ImportValues"}
GLOB_TOKEN = re.compile(r"\*\*|\[!|\\?.", re.DOTALL)
GLOB_PATTERNS = {"**": ".*", "*": "[^/]*", "?": "[^/]", "[!": "[^", "{": "(", "}": ")"}


class Values(Typed, dict[str, Any]):
    """.Values, and the top-level context."""

    go_type = "common.Values"

    def AsMap(self) -> Json:
        charge(len(self) // 8)
        return dict(self)

    def Table(self, path: str) -> Values:
        table: Any = self
        for key in path.split("."):
            charge(1)
            if not isinstance(table := table.get(key), dict):
                raise CallError(f"{quote(key)} is not a table")
        charge(len(table) // 8)
        return Values(table)

    def PathValue(self, path: str) -> Any:
        if not path:
            raise CallError("YAML path cannot be empty")
        parent, dot, key = path.rpartition(".")
        table = value_at(self, parent) if dot else self
        if not isinstance(table, dict) or isinstance(table.get(key, {}), dict):
            raise CallError(f"{quote(key)} is not a value")
        return table[key]

    def YAML(self) -> str:
        return format_yaml(to_plain(self))


class Files(Typed, dict[str, bytes]):
    """.Files: a chart's files other than its templates."""

    go_type, zero = "engine.files", b""

    def GetBytes(self, name: str) -> bytes:
        return self.get(name, b"")

    def Get(self, name: str) -> str:
        return from_bytes(self.GetBytes(name))

    def Lines(self, name: str) -> Strings:
        text = self.Get(name)
        charge(2 * text.count("\n"))
        return Strings(text.removesuffix("\n").split("\n") if text else ())

    def Glob(self, pattern: str) -> Files:
        charge(len(pattern))
        try:
            regex = Pattern(f"^({_glob_as_regex(pattern)})$")
        except InvalidPattern, UnsupportedPattern:
            # Helm falls back on every file.
            return self
        return Files({name: data for name, data in self.items() if regex.matches(name)})

    def AsConfig(self) -> str:
        return self._by_base_name(from_bytes)

    def AsSecrets(self) -> str:
        return self._by_base_name(lambda data: base64.b64encode(data).decode())

    def _by_base_name(self, encode: Any) -> str:
        entries = {name.rpartition("/")[2]: encode(data) for name, data in self.items()}
        return format_yaml(to_plain(entries)).removesuffix("\n")


def _glob_as_regex(pattern: str) -> str:
    parts, braces = [], 0
    for token in GLOB_TOKEN.findall(pattern):
        braces += (token == "{") - (token == "}")
        if token == "," and braces:
            parts.append("|")
        elif token in ("[", "]", "-"):
            parts.append(token)
        else:
            parts.append(GLOB_PATTERNS.get(token) or re.escape(token[-1]))
    return "".join(parts)


class _CapabilitiesObject(Struct):
    go_type = "*common.Capabilities"


class _KubeVersion(Struct):
    go_type = "common.KubeVersion"

    def String(self) -> str:
        return str(self["Version"])

    GitVersion = String


class _VersionSet(Strings):
    go_type = "common.VersionSet"

    def Has(self, version: str) -> bool:
        return version in self


class _BuildInfo(Struct):
    go_type = "version.BuildInfo"


def shared_objects(context: RenderContext) -> Json:
    """Return .Release and .Capabilities, which are the same in every subchart."""
    return {
        "Release": {
            "Name": context.name,
            "Namespace": context.namespace,
            "Revision": Int(context.revision),
            "IsInstall": context.is_install,
            "IsUpgrade": not context.is_install,
            "Service": "Helm",
        },
        "Capabilities": _capabilities(context.capabilities),
    }


def _capabilities(capabilities: Capabilities) -> Struct:
    major, minor, *_ = [*re.findall(r"[0-9]+", capabilities.kube_version), "", ""]
    return _CapabilitiesObject(
        KubeVersion=_KubeVersion(Version=capabilities.kube_version, Major=major, Minor=minor),
        APIVersions=_VersionSet(capabilities.api_versions),
        HelmVersion=_BuildInfo(Version=HELM_VERSION, GitCommit="", GitTreeState="", GoVersion=""),
    )


def chart_objects(chart: Chart, is_root: bool) -> Json:
    """Return .Chart and .Files."""
    for text in chart.files.values():
        charge_text(text)
    return {
        "Chart": {**_go_fields(chart.metadata, METADATA), "IsRoot": is_root},
        "Files": Files({name: to_bytes(text) for name, text in chart.files.items()}),
    }


def _go_fields(value: Any, shape: Any) -> Any:
    """Return Chart.yaml's fields under their Go names, with zero values for those that are absent."""
    charge(1)
    if isinstance(shape, dict):
        return {
            GO_NAMES.get(key, key[0].upper() + key[1:]): _go_fields(value.get(key), inner)
            for key, inner in shape.items()
        }
    if isinstance(shape, list):
        return [_go_fields(item, shape[0]) for item in value or ()]
    if shape is object:
        return to_plain(value)
    return StringMap(value or {}) if shape is dict else value or shape()
