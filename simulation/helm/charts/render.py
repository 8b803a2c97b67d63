"""Renders a chart with its values into a release's manifest, hooks and notes."""

from simulation.helm.charts.chart import Chart
from simulation.helm.charts.context import RenderContext
from simulation.helm.charts.dependencies import missing_dependencies, resolve_dependencies
from simulation.helm.charts.engine import run_templates
from simulation.helm.charts.manifests import Document, Hook, join_manifests, sort_manifests
from simulation.helm.charts.values import coalesce_values
from simulation.helm.charts.versions import satisfies
from simulation.helm.errors import HelmError
from simulation.kernel.records import Json, Record

NOTES = "NOTES.txt"


class Rendered(Record):
    """The result of rendering a chart."""

    manifest: str
    hooks: tuple[Hook, ...]
    """In install order by kind. Helm sorts them by weight and name only when it runs them."""
    notes: str
    documents: tuple[Document, ...]
    """The manifest's documents, already parsed."""
    chart: Chart
    """The chart without its disabled subcharts. Record this one, and install its `crd_files`."""


class RenderError(HelmError):
    """A template failed, or its output isn't valid. `output` is what --debug shows."""

    def __init__(self, reason: str, output: str = "") -> None:
        super().__init__(reason)
        self.output = output


def check_installable(chart: Chart) -> None:
    """Raise HelmError for an unknown format, a library chart, or dependencies that aren't in charts/."""
    if (version := chart.metadata.get("apiVersion", "v1")) not in ("v1", "v2"):
        # Helm can load the experimental v3, but not install it.
        raise HelmError(
            "invalid chart apiVersion" if version == "v3" else "unsupported chart version"
        )
    if chart.metadata.get("type") == "library":
        raise HelmError("library charts are not installable")
    if missing := missing_dependencies(chart):
        raise HelmError(
            "an error occurred while checking for chart dependencies. You may need to run "
            "'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but "
            f"missing in charts/ directory: {', '.join(missing)}"
        )


def render_chart(chart: Chart, values: Json, context: RenderContext) -> Rendered:
    """Render a chart with the user's values, which don't include its defaults. Raise HelmError."""
    check_installable(chart)
    chart = resolve_dependencies(chart, values)
    combined = coalesce_values(chart, values)
    wanted, actual = chart.metadata.get("kubeVersion"), context.capabilities.kube_version
    if wanted and not satisfies(actual, wanted):
        raise RenderError(
            f"chart requires kubeVersion: {wanted} which is incompatible with Kubernetes {actual}"
        )
    files: dict[str, str] = {}
    try:
        output = run_templates(chart, combined, context)
        files = {path: text for path, text in output.items() if not path.endswith(NOTES)}
        documents, hooks = sort_manifests(files)
    except HelmError as error:
        shown = ((path, text) for path, text in sorted(files.items()) if text.strip())
        raise RenderError(error.reason, join_manifests(shown)) from None
    return Rendered(
        join_manifests((each.path, each.text) for each in documents),
        tuple(hooks),
        output.get(f"{chart.name}/templates/{NOTES}", ""),
        tuple(documents),
        chart,
    )
