"""Plans the `helm` commands that take lab time, and prepares what their steps see."""

from collections.abc import Callable
from functools import partial

from simulation.helm.charts.chart import Chart
from simulation.helm.cli import envoy_gateway
from simulation.helm.cli.chart_arguments import chart_argument, chart_warnings, values_arguments
from simulation.helm.cli.parser import parse
from simulation.helm.cli.release_commands import read
from simulation.helm.cli.workspace import Workspace
from simulation.helm.releases.client import Client
from simulation.helm.releases.install import plan_install
from simulation.helm.releases.objects import RELEASE_NAME
from simulation.helm.releases.rollback import plan_rollback
from simulation.helm.releases.run import Outcome, Run, action
from simulation.helm.releases.steps import log, show
from simulation.helm.releases.testing import plan_test
from simulation.helm.releases.uninstall import plan_uninstall
from simulation.helm.releases.upgrade import plan_upgrade
from simulation.kernel.messages import message
from simulation.kernel.records import Json
from simulation.kube.rules.envoy_gateway import NAMESPACE as GATEWAY_NAMESPACE
from simulation.kube.rules.envoy_gateway import VERSION as GATEWAY_VERSION
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.operation import Operation, Step
from simulation.kubectl.paths import HOME_DIR
from simulation.kubectl.session import Session
from simulation.kubectl.terminal import KubectlWorld
from simulation.shell.streams import STDERR

PLANNERS: dict[str, Callable[[Run], list[Step]]] = {
    "install": plan_install,
    "rollback": plan_rollback,
    "test": plan_test,
    "uninstall": plan_uninstall,
    "upgrade": plan_upgrade,
}
"""The commands that change the cluster."""


def open_run(world: KubectlWorld, session: Session, operation: Operation) -> Run:
    """Return what the steps of a session's command see."""
    call, client = parse(session.argv), Client(world, operation.namespace, operation.user)
    return Run(client, call, session, operation, partial(_load, client, call, session))


def _load(
    client: Client, call: ParsedCommand, session: Session, reference: str
) -> tuple[Chart, Json]:
    workspace = Workspace(session.files, session.folder or HOME_DIR, session.files.get("-", ""))
    if reference == envoy_gateway.REFERENCE:
        values = values_arguments(call, workspace)
        return envoy_gateway.gateway_chart(
            call.flag("version"), client.namespace, bool(values)
        ), values
    chart, values = chart_argument(reference, call, workspace), values_arguments(call, workspace)
    for line in chart_warnings(chart, values, call).splitlines():
        if all(each.text != line for each in session.lines):
            session.print(client.world.now, line, STDERR)
    return chart, values


@action("plan")
def plan(run: Run) -> Outcome:
    """Return a command's steps. A read only gets here if it has to wait for a quorum."""
    call = run.call
    if call.verb not in PLANNERS:
        return [show(read(run.client, call))]
    steps = PLANNERS[call.verb](run)
    if envoy_gateway.REFERENCE in call.args and not run.dry_run:
        steps.append(_note("note-release-envoy-gateway"))
        if call.flag("version").removeprefix("v") not in ("", GATEWAY_VERSION.removeprefix("v")):
            steps.append(_version_note())
    if call.verb == "uninstall" and not run.dry_run and _removes_gateway(run):
        steps.append(_note("helm-gateway-removed"))
    return [*_deprecations(run), *steps]


def _removes_gateway(run: Run) -> bool:
    controller = run.client.peek(["apps/v1", "Deployment", GATEWAY_NAMESPACE, "envoy-gateway"])
    owner = controller and controller.metadata.annotations.get(RELEASE_NAME)
    return run.client.namespace == GATEWAY_NAMESPACE and owner in run.call.args


@action("note")
def _note(run: Run, key: str) -> Outcome:
    return [show(message(key), STDERR)]


@action("version-note")
def _version_note(run: Run) -> Outcome:
    version = run.call.flag("version")
    return [show(message("helm-gateway-version", version=version, modeled=GATEWAY_VERSION), STDERR)]


def _deprecations(run: Run) -> list[Step]:
    call, steps = run.call, []
    if strategy := {"true": "watcher", "false": "hookOnly"}.get(call.flag("wait")):
        text = f"is deprecated (boolean value) and can be replaced with --wait={strategy}"
        steps.append(log("WARN", f"--wait={call.flag('wait')} {text}"))
    if call.has_flag("atomic"):
        steps.append(
            show("Flag --atomic has been deprecated, use --rollback-on-failure instead", STDERR)
        )
    mode, strategy = call.flag("dry-run"), run.dry_run or "none"
    if call.verb != "uninstall" and mode not in ("", strategy):
        typed = "--dry-run" if mode == "unset" else f"boolean '--dry-run={mode}' flag"
        verb = "should" if mode == "unset" else "must"
        steps.append(
            log("WARN", f"{typed} is deprecated and {verb} be replaced with '--dry-run={strategy}'")
        )
    return steps
