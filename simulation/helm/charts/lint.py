"""The checks behind `helm lint`."""

import re
from collections.abc import Iterator, Mapping

from simulation.formats.gotemplate.printing import quote
from simulation.helm.charts.chart import Chart, load_chart
from simulation.helm.charts.context import RenderContext
from simulation.helm.charts.dependencies import missing_dependencies, resolve_dependencies
from simulation.helm.charts.documents import parse_document, type_error
from simulation.helm.charts.engine import run_templates
from simulation.helm.charts.manifests import split_documents
from simulation.helm.charts.metadata import METADATA, parse_metadata, scalar_text
from simulation.helm.charts.values import coalesce_values, mismatch_warnings, value_at
from simulation.helm.charts.versions import is_version
from simulation.helm.errors import HelmError
from simulation.kernel.records import Json, Record
from simulation.kube.objects import field_errors

INFO, WARNING, ERROR = "INFO", "WARNING", "ERROR"
STRICT_VERSION = re.compile(r"(0|[1-9][0-9]*)(\.(0|[1-9][0-9]*)){2}([-+].+)?")
URL = re.compile(r"[A-Za-z][\w+.-]*:\S+")
EMAIL = re.compile(r"[^@\s]+@[^@\s.]+\.[^@\s]+")
KNOWN_FIELDS = {key.lower() for key in METADATA}
NOT_STRICT = (
    "failed to strictly parse chart metadata file\n\terror unmarshaling JSON: while decoding JSON: "
)
EXTENSIONS = (".yaml", ".yml", ".tpl", ".txt")
SELECTING_KINDS = ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet")
RBAC_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")
NAME_RULES = {
    "Service": field_errors.validate_dns_1035_label,
    "Namespace": field_errors.validate_dns_label,
}
REMOVED_APIS = {
    "extensions/v1beta1 Deployment": (8, 16, "apps/v1"),
    "extensions/v1beta1 DaemonSet": (8, 16, "apps/v1"),
    "extensions/v1beta1 Ingress": (14, 22, "networking.k8s.io/v1"),
    "apps/v1beta1 Deployment": (8, 16, "apps/v1"),
    "apps/v1beta2 Deployment": (9, 16, "apps/v1"),
    "apps/v1beta1 StatefulSet": (8, 16, "apps/v1"),
    "apps/v1beta2 StatefulSet": (9, 16, "apps/v1"),
    "networking.k8s.io/v1beta1 Ingress": (19, 22, "networking.k8s.io/v1"),
    "batch/v1beta1 CronJob": (21, 25, "batch/v1"),
    "policy/v1beta1 PodDisruptionBudget": (21, 25, "policy/v1"),
}
"""The minor versions that deprecated and removed the APIs in old tutorials, and their replacements."""


class Finding(Record):
    """One line of the report."""

    severity: str
    path: str
    text: str


def lint_chart(
    files: Mapping[str, str], folder: str, values: Json, context: RenderContext, log: list[str]
) -> list[Finding]:
    """Return what is wrong with the chart in a folder. Helm's log lines are added to `log`."""
    findings = [Finding(level, "Chart.yaml", text) for level, text in _check_chart_file(files)]
    findings += [Finding(level, "values.yaml", text) for level, text in _check_values_file(files)]
    has_templates = any(name.startswith("templates/") for name in files)
    if not has_templates:
        findings.append(Finding(WARNING, "templates/", "directory does not exist"))
    try:
        chart = load_chart(files)
    except HelmError as error:
        findings += [Finding(ERROR, "templates/", error.reason)] * has_templates
        return [*findings, Finding(ERROR, "", f"unable to load chart\n\t{error.reason}")]
    if has_templates:
        findings += _check_templates(chart, values, context, log)
    listed = {each.get("name") for each in chart.metadata.get("dependencies", ())}
    unlisted = [each.name for each in chart.subcharts if each.name not in listed]
    for level, where, names in (
        (ERROR, "metadata", unlisted),
        (WARNING, "directory", missing_dependencies(chart)),
    ):
        text = f"chart {where} is missing these dependencies: {','.join(names)}"
        findings += [Finding(level, folder, text)] * bool(names)
    crds = ((path, _crd_problem(text)) for path, text in chart.files.items() if path[:5] == "crds/")
    return findings + [Finding(ERROR, path, problem) for path, problem in crds if problem]


def _crd_problem(text: str) -> str:
    for document in split_documents(text, keeps_start=True):
        try:
            content = _parse_map(document, "rules.k8sYamlStruct")
        except HelmError as error:
            return f"unable to parse YAML: {error.reason}"
        if content and not str(content.get("apiVersion")).startswith("apiextensions.k8s.io"):
            return "apiVersion is not in 'apiextensions.k8s.io'"
        if content and content.get("kind") != "CustomResourceDefinition":
            return "object kind is not 'CustomResourceDefinition'"
    return ""


def _check_chart_file(files: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    try:
        fields, typed = parse_metadata(files["Chart.yaml"]), parse_document(files["Chart.yaml"])
    except HelmError as error:
        yield ERROR, f"unable to parse YAML\n\t{error.reason}"
        return
    api, version, icon = (fields.get(key, "") for key in ("apiVersion", "version", "icon"))
    allowed = 'The value must be either "v1" or "v2"'
    not_in = f"not valid in the Chart file with apiVersion '{api}'"
    unknown = next((key for key in sorted(typed or {}) if key.lower() not in KNOWN_FIELDS), None)
    checks = (
        (WARNING, unknown is not None and f'{NOT_STRICT}json: unknown field "{unknown}"'),
        (ERROR, "name" not in fields and "name is required"),
        (ERROR, not api and f"apiVersion is required. {allowed}"),
        (ERROR, api not in ("", "v1", "v2") and f"apiVersion '{api}' is not valid. {allowed}"),
        (ERROR, _unquoted_field(typed, "version")),
        (ERROR, not version and "version is required"),
        (ERROR, version and not is_version(version) and f"version '{version}' is not a valid SemVer"),
        (ERROR, _unquoted_field(typed, "appVersion")),
        (ERROR, next(filter(None, map(_maintainer_problem, fields.get("maintainers", ()))), "")),
        (ERROR, next((f"invalid source URL '{each or ''}'" for each in fields.get("sources", ()) if not URL.fullmatch(each or "")), "")),
        (INFO, not icon and "icon is recommended"),
        (ERROR, icon and not URL.fullmatch(icon) and f"invalid icon URL '{icon}'"),
        (ERROR, api != "v2" and "type" in fields and f"chart type is not valid in apiVersion '{api}'. It is valid in apiVersion 'v2'"),
        (ERROR, api != "v2" and "dependencies" in fields and f"dependencies are {not_in}. They are valid in apiVersion 'v2'"),
        (WARNING, not STRICT_VERSION.fullmatch(version) and f"version '{version}' is not a valid SemVerV2"),
    )  # fmt: skip
    yield from ((level, text) for level, text in checks if text)


def _unquoted_field(content: Json | None, key: str) -> str:
    value = (content or {}).get(key)
    if not isinstance(value, int | float):
        return ""
    found = "bool" if isinstance(value, bool) else "float64"
    return f"{key} should be of type string but it's of type {found}"


def _maintainer_problem(maintainer: Json | None) -> str:
    if maintainer is None:
        return "a maintainer entry is empty"
    if "name" not in maintainer:
        return "each maintainer requires a name"
    for key, pattern in (("email", EMAIL), ("url", URL)):
        if key in maintainer and not pattern.fullmatch(maintainer[key]):
            return f"invalid {key} '{maintainer[key]}' for maintainer '{maintainer['name']}'"
    return ""


def _check_values_file(files: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    if "values.yaml" not in files:
        yield INFO, "file does not exist"
    try:
        _parse_map(files.get("values.yaml", ""), "common.Values")
    except HelmError as error:
        yield ERROR, f"unable to parse YAML: {error.reason}"


def _parse_map(text: str, go_type: str) -> Json | None:
    content = parse_document(text)
    if not isinstance(content, dict | None):
        raise type_error(content, go_type)
    return content


def _check_templates(
    chart: Chart, values: Json, context: RenderContext, log: list[str]
) -> Iterator[Finding]:
    try:
        chart = resolve_dependencies(chart, values)
        log += [f"level=INFO msg={quote(each)}\n" for each in mismatch_warnings(chart, values)]
        output = run_templates(chart, coalesce_values(chart, values), context, log)
    except HelmError as error:
        yield Finding(ERROR, "templates/", error.reason)
        return
    for path in chart.templates:
        _, dot, suffix = path.rpartition("/")[2].rpartition(".")
        extension, text = dot and dot + suffix, output.get(f"{chart.name}/{path}", "")
        if extension not in EXTENSIONS:
            valid = "Valid extensions are .yaml, .yml, .tpl, or .txt"
            yield Finding(ERROR, path, f"file extension '{extension}' not valid. {valid}")
        if extension not in (".yaml", ".yml"):
            continue
        try:
            yield from (Finding(level, path, problem) for level, problem in _check_output(text))
        except HelmError as error:
            yield Finding(ERROR, path, f"unable to parse YAML: {error.reason}")
            return


def _check_output(text: str) -> Iterator[tuple[str, str]]:
    first = next((line for line in text.split("\n") if line.strip()), "")
    if first.startswith((" ", "\t")):
        shown = field_errors.format_value(first)
        yield (
            WARNING,
            f"document starts with an illegal indent: {shown}, which may cause parsing problems",
        )
    for document in split_documents(text, keeps_start=True):
        content = _parse_map(document, "rules.k8sYamlStruct")
        if content is None:
            continue
        api, kind, name = (
            scalar_text(value_at(content, path) or "")
            for path in ("apiVersion", "kind", "metadata.name")
        )
        if problem := _name_problem(kind, name):
            yield (
                WARNING,
                f'object name does not conform to Kubernetes naming requirements: "{name}": {problem}',
            )
        if removed := REMOVED_APIS.get(f"{api} {kind}"):
            since, until, successor = removed
            yield (
                WARNING,
                f"{api} {kind} is deprecated in v1.{since}+, unavailable in v1.{until}+; use {successor} {kind}",
            )
        if kind in SELECTING_KINDS and "matchLabels" not in text and "matchExpressions" not in text:
            yield ERROR, f'a {kind} must contain matchLabels or matchExpressions, and "{name}" does not'  # fmt: skip


def _name_problem(kind: str, name: str) -> str:
    if kind in RBAC_KINDS:
        found = next((each for each in "/%" if each in name), "")
        return found and f"metadata.name: Invalid value: \"{name}\": may not contain '{found}'"
    errors = NAME_RULES.get(kind, field_errors.validate_dns_subdomain)("metadata.name", name)
    return errors[0][1] if errors else ""
