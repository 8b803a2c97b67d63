"""Reads the arguments that every command with a chart shares."""

from contextlib import suppress

from simulation.formats.gotemplate.printing import quote
from simulation.helm.charts.chart import Chart
from simulation.helm.charts.dependencies import resolve_dependencies
from simulation.helm.charts.locate import locate_chart
from simulation.helm.charts.values import ValueFlags, mismatch_warnings, user_values
from simulation.helm.cli.workspace import Workspace
from simulation.helm.errors import HelmError
from simulation.kernel.messages import message
from simulation.kernel.records import Json
from simulation.kubectl.cli.parser import ParsedCommand


def chart_argument(reference: str, call: ParsedCommand, workspace: Workspace) -> Chart:
    """Return the chart that an argument names, with --version and --repo."""
    return locate_chart(
        reference, workspace.files, call.flag("version"), workspace.folder, call.flag("repo")
    )


def values_arguments(call: ParsedCommand, workspace: Workspace) -> Json:
    """Return the values from -f and the --set flags."""
    flags = ValueFlags(
        call.split_values("values"),
        *map(call.values, ("set-json", "set", "set-string", "set-file", "set-literal")),
    )
    return user_values(flags, workspace.read)


def chart_warnings(chart: Chart, values: Json, call: ParsedCommand) -> str:
    """Return what a command that renders a chart prints on stderr first."""
    lines = [f"level=INFO msg={quote(each)}" for each in chart.warnings]
    lines += ['level=WARN msg="this chart is deprecated"'] * bool(chart.metadata.get("deprecated"))
    # Rendering reports the values that can't be combined at all.
    with suppress(HelmError):
        mismatches = mismatch_warnings(resolve_dependencies(chart, values), values)
        lines += [f"level=INFO msg={quote(each)}" for each in mismatches]
    if _has_schema(chart) and not call.bool_flag("skip-schema-validation"):
        lines.append(message("helm-schema-not-checked"))
    return "".join(f"{line}\n" for line in lines)


def _has_schema(chart: Chart) -> bool:
    return bool(chart.schema) or any(map(_has_schema, chart.subcharts))
