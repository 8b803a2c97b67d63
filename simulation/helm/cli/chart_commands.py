"""`helm create`, `template`, `lint` and `show`."""

import re
from contextlib import suppress

from simulation.helm.charts.bundled import starter_files
from simulation.helm.charts.chart import Chart, crd_files
from simulation.helm.charts.context import Capabilities, RenderContext
from simulation.helm.charts.documents import format_yaml
from simulation.helm.charts.ignore import matches_path
from simulation.helm.charts.limits import CHART_NAME_MAX
from simulation.helm.charts.lint import ERROR, INFO, lint_chart
from simulation.helm.charts.locate import check_folder_path, files_in
from simulation.helm.charts.manifests import join_manifests, split_documents
from simulation.helm.charts.render import Rendered, RenderError, render_chart
from simulation.helm.cli.chart_arguments import chart_argument, chart_warnings, values_arguments
from simulation.helm.cli.connection import open_client
from simulation.helm.cli.workspace import Workspace
from simulation.helm.errors import HelmError
from simulation.helm.releases.revisions import NAME, NAME_LENGTH, is_valid_name
from simulation.kernel.messages import message
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.paths import absolute_path
from simulation.kubectl.terminal import KubectlWorld
from simulation.shell.output import Output

CHART_NAME = re.compile(r"[a-zA-Z0-9._-]+")
KUBE_VERSION = re.compile(r"v?[0-9]{1,9}(\.[0-9]{1,9})+([-+].*)?")
README_NAMES = ("readme.md", "readme.txt", "readme")


def create(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Write a new chart's files."""
    typed = call.args[0]
    path, heading = absolute_path(typed, workspace.folder).rstrip("/"), f"Creating {typed}\n"
    name = path.rpartition("/")[2]
    try:
        _check_chart_name(name)
        check_folder_path(path, workspace.files)
    except HelmError as error:
        return Output(heading, f"{error.text}\n", 1)
    written: dict[str, str | None] = {
        f"{path}/{each}": text for each, text in starter_files(name).items()
    }
    warnings = "".join(
        f'WARNING: File "{each}" already exists. Overwriting.\n'
        for each in written
        if workspace.read(each) is not None
    )
    return Output(heading, warnings, written=written | {f"{path}/charts/": ""})


def _check_chart_name(name: str) -> None:
    if not 0 < len(name) <= CHART_NAME_MAX:
        raise HelmError(f"chart name must be between 1 and {CHART_NAME_MAX} characters")
    if not CHART_NAME.fullmatch(name):
        raise HelmError(f'chart name must match the regular expression "^{CHART_NAME.pattern}$"')


def template(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Print a chart's manifests and hooks."""
    context = _context(world, call, _release_name(call))
    chart = chart_argument(call.args[-1], call, workspace)
    values = values_arguments(call, workspace)
    warnings = chart_warnings(chart, values, call)
    try:
        text = _all_manifests(render_chart(chart, values, context), call)
    except RenderError as error:
        if call.bool_flag("debug"):
            return Output(f"{error.output.strip()}\n", f"{warnings}{error.text}\n", 1)
        hint = "Use --debug flag to render out invalid YAML"
        return Output("", f"{warnings}{error.text}\n\n{hint}\n", 1)
    patterns = call.values("show-only")
    return Output("".join(_only(text, each) for each in patterns) if patterns else text, warnings)


def _release_name(call: ParsedCommand) -> str:
    if len(call.args) > 2:
        extra = ", ".join(call.args[2:])
        raise HelmError(f"expected at most two arguments, unexpected arguments: {extra}")
    if len(call.args) == 1:
        return "release-name"
    name = call.args[0]
    if call.bool_flag("generate-name"):
        raise HelmError("cannot set --generate-name and also specify a name")
    if not is_valid_name(name):
        raise HelmError(
            f'release name check failed: release name "{name}": invalid release name, must match '
            f"regex {NAME} and the length must not be longer than {NAME_LENGTH}"
        )
    return name


def _context(world: KubectlWorld, call: ParsedCommand, name: str) -> RenderContext:
    assumed = Capabilities()
    version = call.flag("kube-version") or assumed.kube_version
    if not KUBE_VERSION.fullmatch(version):
        raise HelmError(
            f"invalid kube version '{version}': could not parse \"{version}\" as version"
        )
    namespace = call.namespace
    # Rendering also works when the kubeconfig leads nowhere.
    with suppress(HelmError):
        namespace = open_client(world, call).namespace
    return RenderContext(
        name,
        namespace,
        is_install=not call.bool_flag("is-upgrade"),
        capabilities=Capabilities(
            f"v{version.removeprefix('v')}",
            assumed.api_versions + call.split_values("api-versions"),
        ),
        now=world.calendar.unix_of(world.now) * 1000,
        seed=world.dice.roll("helm-template", world.now),
    )


def _all_manifests(rendered: Rendered, call: ParsedCommand) -> str:
    crds = crd_files(rendered.chart) if call.bool_flag("include-crds") else {}
    hooks = [
        (hook.path, hook.manifest)
        for hook in (() if call.bool_flag("no-hooks") else rendered.hooks)
        if not (call.bool_flag("skip-tests") and "test" in hook.events)
    ]
    return f"{(join_manifests(crds.items()) + rendered.manifest).strip()}\n{join_manifests(hooks)}"


def _only(text: str, pattern: str) -> str:
    """Return the documents that came from some templates."""
    found = [
        document
        for document in split_documents(text)
        if document.startswith("# Source: ")
        and matches_path(pattern, document.partition("\n")[0].partition("/")[2])
    ]
    if not found:
        raise HelmError(f"could not find template {pattern} in chart")
    return "".join(f"---\n{document}\n" for document in found)


def lint(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Report the problems in some charts."""
    context, values = _context(world, call, "test-release"), values_arguments(call, workspace)
    paths = list(call.args)
    if call.bool_flag("with-subcharts"):
        paths += [
            f"{path.rstrip('/')}/{name.removesuffix('/Chart.yaml')}"
            for path in call.args
            for name in sorted(files_in(path, workspace.files, workspace.folder))
            if name.startswith("charts/") and name.endswith("/Chart.yaml")
        ]
    is_quiet, report, failed = call.bool_flag("quiet"), "", 0
    log: list[str] = []
    for path in paths:
        files = files_in(path, workspace.files, workspace.folder)
        if "Chart.yaml" not in files:
            missing = f"{path.rstrip('/')}/Chart.yaml".removeprefix("./")
            report += (
                f"==> Linting {path}\nError unable to check Chart.yaml file in chart: "
                f"stat {missing}: no such file or directory\n\n"
            )
            failed += 1
            continue
        folder = absolute_path(path, workspace.folder).rstrip("/")
        findings = lint_chart(files, folder, values, context, log)
        if "values.schema.json" in files and not call.bool_flag("skip-schema-validation"):
            log.append(f"{message('helm-schema-not-checked')}\n")
        serious = [each for each in findings if each.severity != INFO]
        failed += any(call.bool_flag("strict") or each.severity == ERROR for each in serious)
        if serious or not is_quiet:
            shown = serious if is_quiet else findings
            lines = "".join(f"[{each.severity}] {each.path}: {each.text}\n" for each in shown)
            report += f"==> Linting {path}\n{lines}\n"
    summary = f"{len(paths)} chart(s) linted, {failed} chart(s) failed\n"
    if failed:
        return Output(report, f"{''.join(log)}Error: {summary}", 1)
    return Output(report and report + summary, "".join(log))


def show(world: KubectlWorld, call: ParsedCommand, workspace: Workspace) -> Output:
    """Print one part of a chart, or all of them."""
    parts, wanted = _parts(chart_argument(call.args[0], call, workspace)), call.verb.split()[1]
    if wanted != "all":
        return Output(parts[wanted])
    crds = parts.pop("crds")
    return Output("---\n".join(filter(None, parts.values())) + crds)


def _parts(chart: Chart) -> dict[str, str]:
    readme = next((text for name, text in chart.files.items() if name.lower() in README_NAMES), "")
    crds = crd_files(chart).values()
    return {
        "chart": f"{format_yaml(chart.metadata)}\n",
        "values": chart.values_text and f"{chart.values_text}\n",
        "readme": readme and f"{readme}\n",
        "crds": "".join(
            f"{text}\n" if text.startswith("---") else f"---\n{text}\n" for text in crds
        ),
    }
