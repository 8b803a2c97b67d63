"""`kubectl top`: node and pod resource usage, as reported by metrics-server.

Follows kubectl's pkg/cmd/top and pkg/metricsutil.
"""

from collections.abc import Sequence

from simulation.kernel.records import Record
from simulation.kernel.units import MIB, MINUTE, SECOND, Bytes, Duration, MilliCpu
from simulation.kube.network.metrics.server import PodMetrics, get_node_metrics, get_pod_metrics
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.client import list_objects, lookup_error
from simulation.kubectl.printers.tables import render_table
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

UNKNOWN = "<unknown>"
NOT_YET = "error: metrics not available yet"
CREATION_DELAY: Duration = 2 * MINUTE
"""metricsCreationDelay: a pod that is older should have figures."""


class Measured(Record):
    """One line of the table, with what it is sorted by."""

    cpu: MilliCpu
    memory: Bytes
    cells: list[str]


def _check(call: ParsedCommand) -> None:
    if call.flag("sort-by", "cpu") not in ("cpu", "memory"):
        raise CommandError("error: --sort-by accepts only cpu or memory")


def top_node(world: World, call: ParsedCommand) -> Output:
    """Print what each node used; one that cannot be asked shows <unknown>."""
    _check(call)
    nodes = [
        each for each in list_objects(world, call, RESOURCES["Node"]) if isinstance(each, Node)
    ]
    if call.args:
        nodes = [each for each in nodes if each.metadata.name == call.args[0]]
        if not nodes:
            raise lookup_error(world, RESOURCES["Node"], call.namespace, call.args[0])
    measured = [_node(world, node) for node in nodes]
    if not any(each.cpu >= 0 for each in measured):
        raise CommandError(NOT_YET)
    return _print(call, ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"], measured)


def _node(world: World, node: Node) -> Measured:
    name, used = node.metadata.name, get_node_metrics(world, node.metadata.name)
    if used is None:
        return Measured(-1, -1, [name, *[UNKNOWN] * 4])
    machine, room = world.machines[name], node.status.allocatable
    cpu = used.cpu * 100 // (room.cpu or machine.cpu)
    memory = used.memory * 100 // (room.memory or machine.memory)
    cells = [name, f"{used.cpu}m", f"{cpu}%", f"{used.memory // MIB}Mi", f"{memory}%"]
    return Measured(used.cpu, used.memory, cells)


def top_pod(world: World, call: ParsedCommand) -> Output:
    """Print what each pod used; a new one has no figures yet."""
    _check(call)
    pods = [each for each in list_objects(world, call, RESOURCES["Pod"]) if isinstance(each, Pod)]
    if call.args:
        pods = [each for each in pods if each.metadata.name == call.args[0]]
        if not pods:
            raise lookup_error(world, RESOURCES["Pod"], call.namespace, call.args[0])
    everywhere = call.on("all-namespaces")
    measured: list[Measured] = []
    for pod in pods:
        reading = get_pod_metrics(world, pod)
        if reading is not None:
            measured += _pod(pod, reading, call.on("containers"), everywhere)
    if not measured:
        _explain(world, call, pods)
        where = "" if everywhere else f" in {call.namespace} namespace."
        return Output("", f"No resources found{where}\n")
    head = ["POD", "NAME"] if call.on("containers") else ["NAME"]
    head = [*(["NAMESPACE"] if everywhere else []), *head, "CPU(cores)", "MEMORY(bytes)"]
    return _print(call, head, measured, _total(head, measured) if call.on("sum") else [])


def _explain(world: World, call: ParsedCommand, pods: Sequence[Pod]) -> None:
    """Raise CommandError if there are pods without any figures."""
    if call.args:
        name = f"{call.namespace}/{call.args[0]}"
        text = f'podmetrics.metrics.k8s.io "{name}" not found'
        raise CommandError(f"Error from server (NotFound): {text}")
    for pod in pods:
        age = world.now - (pod.metadata.creation_timestamp or 0)
        if age > CREATION_DELAY:
            name = f"{pod.metadata.namespace}/{pod.metadata.name}"
            minutes, seconds = divmod(age // SECOND, 60)
            text = f"Metrics not available for pod {name}, age: {minutes}m{seconds}s"
            raise CommandError(f"error: {text}")
    if pods:
        raise CommandError(NOT_YET)


def _pod(pod: Pod, reading: PodMetrics, by_container: bool, everywhere: bool) -> list[Measured]:
    """Return the line of a pod, or one for each of its containers."""
    named = reading.containers if by_container else {"": reading.whole}
    before = [pod.metadata.namespace] if everywhere else []
    return [
        Measured(
            use.cpu,
            use.memory,
            [
                *before,
                pod.metadata.name,
                *([name] if by_container else []),
                f"{use.cpu}m",
                f"{use.memory // MIB}Mi",
            ],
        )
        for name, use in named.items()
    ]


def _total(head: list[str], measured: list[Measured]) -> list[list[str]]:
    """Return the two lines below a table that --sum asks for."""
    cpu, memory = sum(each.cpu for each in measured), sum(each.memory for each in measured)
    before = [""] * (len(head) - 2)
    return [[*before, "________", "________"], [*before, f"{cpu}m", f"{memory // MIB}Mi"]]


def _print(
    call: ParsedCommand, head: list[str], measured: list[Measured], below: list[list[str]] = []
) -> Output:
    if call.flag("sort-by") == "cpu":
        measured.sort(key=lambda each: -each.cpu)
    elif call.flag("sort-by") == "memory":
        measured.sort(key=lambda each: -each.memory)
    rows = [*(each.cells for each in measured), *below]
    return Output(
        "".join(
            f"{line}\n" for line in render_table(rows if call.on("no-headers") else [head, *rows])
        )
    )
