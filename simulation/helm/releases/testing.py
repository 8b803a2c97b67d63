"""`helm test`: runs a release's test hooks, and prints their results."""

from simulation.helm.errors import HelmError
from simulation.helm.releases.hooks import is_selected, run_hooks
from simulation.helm.releases.printing import format_status
from simulation.helm.releases.revisions import check_name
from simulation.helm.releases.run import Outcome, Run, action, guard
from simulation.helm.releases.steps import collect_error, raise_collected, show
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cmd.logs import logs
from simulation.kubectl.operation import Step
from simulation.shell.errors import CommandError


def plan_test(run: Run) -> list[Step]:
    """Return the command's steps."""
    return [_test(run.call.args[0])]


@action("test")
def _test(run: Run, name: str) -> Outcome:
    run.client.connect()
    check_name(name, "releaseTest: Release")
    revision = run.client.release(name).revision
    return [
        guard([run_hooks(name, revision, "test")], collect_error()),
        _report(name, revision),
        raise_collected(""),
    ]


@action("report-tests")
def _report(run: Run, name: str, revision: int) -> Outcome:
    release = run.client.recall(name, revision)
    is_debug = run.call.bool_flag("debug")
    steps = [show(format_status(release, run.client.world.calendar, is_debug=is_debug))]
    if run.call.bool_flag("logs"):
        pods = [each for each in release.hooks if "test" in each.events and each.kind == "Pod"]
        pods.sort(key=lambda each: (each.weight, each.name))
        steps += [show("\n"), *(_show_log(each.name) for each in pods if is_selected(run, each))]
    return steps


@action("test-log")
def _show_log(run: Run, pod: str) -> Outcome:
    client, context = run.client, f"unable to get pod logs for {pod}: "
    if client.get(["v1", "Pod", client.namespace, pod], context) is None:
        raise HelmError(f'{context}pods "{pod}" not found')
    client.authorize("get", "Pod", client.namespace, pod, "log", context=context)
    try:
        output = logs(
            client.world, ParsedCommand("logs", (pod,), context_namespace=client.namespace)
        )
    except CommandError as error:
        raise HelmError(context + error.text.partition(": ")[2]) from None
    return [show(f"POD LOGS: {pod}\n{output.stdout}\n")]
