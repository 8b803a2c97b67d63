"""`crictl`: queries a node's container runtime, which works without an API server."""

from collections.abc import Callable
from hashlib import sha256

from simulation.docker.formatter import human_duration, human_size
from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.kubelet.logs import list_stored_logs
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, effective_spec
from simulation.kube.kubelet.state import RUNTIME
from simulation.kube.kubelet.status.pod_status import container_id
from simulation.kube.world import World
from simulation.machines.machine import Machine
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.programs.node.options import ParsedArgs, parse_args

PADDING, WIDTH_MIN, ID = 3, 20, 13
"""Columns as crictl sets them up, and how many digits it shows of a number."""
NO_SOCKET = (
    'FATA[0000] validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/'
    'containerd.sock": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while '
    'dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'
)


def crictl(world: World, machine: Machine, words: list[str]) -> Output:
    """Run crictl."""
    line = parse_args("crictl", words[1:], OPTIONS)
    verb = line.words[0] if line.words else ""
    answer = _VERBS.get(verb)
    if answer is None:
        raise not_simulated_error(
            f"crictl {verb}".strip(), "crictl ps -a, crictl pods, crictl images, crictl logs ID"
        )
    if RUNTIME in machine.stopped:
        raise CommandError(NO_SOCKET, 1)
    return answer(world, machine, line)


OPTIONS = {
    "--all": "all", "-a": "all", "--quiet": "quiet", "-q": "quiet", "--name": "name=", "--pod": "pod=", "-p": "pod=",
    "--namespace": "namespace=", "--state": "state=", "-s": "state=", "--latest": "latest", "-l": "latest",
    "--last": "last=", "-n": "last=", "--tail": "tail=", "--timestamps": "timestamps", "-t": "timestamps",
    "--runtime-endpoint": "endpoint=", "-r": "endpoint=", "--no-trunc": "whole",
}  # fmt: skip
"""Letters mean the same in all commands that are known here."""


def _columns(rows: list[list[str]]) -> str:
    widths = [max(WIDTH_MIN, max(map(len, column)) + PADDING) for column in zip(*rows, strict=True)]
    return "".join(
        "".join(cell.ljust(width) for cell, width in zip(row[:-1], widths[:-1], strict=True))
        + f"{row[-1]}\n"
        for row in rows
    )


def _number(text: str) -> str:
    return sha256(text.encode()).hexdigest()


class Made(Record):
    """A container that the runtime knows, running or not."""

    run: PodRun
    own: ContainerRun
    number: str
    attempt: int
    started: Instant
    state: str


def _containers(world: World, machine: Machine) -> list[Made]:
    """Return all containers that are still there, the newest first: each that ended last is kept."""
    found = []
    for run in world.kubelets.get(machine.name).pods.values():
        for each in run.runs():
            runs, attempt = each.stage in ("running", "stopping"), each.creations - 1
            if runs:
                number = container_id(run, each).rpartition("/")[2]
                found.append(Made(run, each, number, attempt, each.started, "Running"))
            ended = each.last if runs else each.ended
            if ended is not None:
                number, before = ended.container_id.rpartition("/")[2], attempt - int(runs)
                found.append(Made(run, each, number, before, ended.started, "Exited"))
    return sorted(found, key=lambda made: -made.started)


def _ps(world: World, machine: Machine, line: ParsedArgs) -> Output:
    given = line.options
    with_ended = any(map(line.on, ("all", "latest", "last", "state")))
    found = [
        each
        for each in _containers(world, machine)
        if (with_ended or each.state == "Running")
        and each.state.lower().startswith(given.get("state", "").lower())
        and given.get("name", "") in each.own.name
        and _pod_number(each.run).startswith(given.get("pod", ""))
    ]
    count = (
        1 if line.on("latest") else int(given["last"]) if given.get("last", "").isdigit() else None
    )
    found = found[:count]
    if line.on("quiet"):
        return Output("".join(f"{each.number}\n" for each in found))
    rows = [
        ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"]
    ]
    rows += [
        [
            each.number[:ID],
            _number(effective_spec(each.run, each.own).image)[:ID],
            f"{human_duration(world.now - each.started)} ago",
            each.state,
            each.own.name,
            str(each.attempt),
            _pod_number(each.run)[:ID],
            each.run.pod.metadata.name,
            each.run.pod.metadata.namespace,
        ]
        for each in found
    ]
    return Output(_columns(rows))


def _pod_number(run: PodRun) -> str:
    return _number(f"{run.uid}/{run.sandboxes}")


def _pods(world: World, machine: Machine, line: ParsedArgs) -> Output:
    rows = [["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"]]
    for run in reversed(world.kubelets.get(machine.name).pods.values()):
        meta = run.pod.metadata
        is_meant = line.options.get("name", "") in meta.name
        is_meant = is_meant and line.options.get("namespace", "") in meta.namespace
        if run.sandboxes and is_meant:
            state = "NotReady" if run.stage in ("stopped", "removing") else "Ready"
            made = f"{human_duration(world.now - run.admitted)} ago"
            attempt, number = str(run.sandboxes - 1), _pod_number(run)[:ID]
            rows.append([number, made, state, meta.name, meta.namespace, attempt, "(default)"])
    if line.on("quiet"):
        return Output("".join(f"{row[0]}\n" for row in rows[1:]))
    return Output(_columns(rows))


def _images(world: World, machine: Machine, line: ParsedArgs) -> Output:
    rows = [["IMAGE", "TAG", "IMAGE ID", "SIZE"]]
    for name in sorted(machine.images):
        path, _, tag = name.rpartition(":")
        rows.append([path, tag, _number(name)[:ID], human_size(machine.images[name])])
    return Output(_columns(rows))


def _logs(world: World, machine: Machine, line: ParsedArgs) -> Output:
    """Return the log of a container; an API server is not asked."""
    named = line.words[1] if len(line.words) > 1 else ""
    if not named:
        raise CommandError("FATA[0000] ID cannot be empty", 1)
    made = next((e for e in _containers(world, machine) if e.number.startswith(named)), None)
    if made is None:
        what = f'an error occurred when try to find container "{named}": not found'
        raise CommandError(f"FATA[0000] rpc error: code = NotFound desc = {what}", 1)
    kept = {
        number: lines
        for name, number, lines in list_stored_logs(world, made.run.pod)
        if name == made.own.name
    }
    lines = kept.get(made.attempt, [])
    tail = line.options.get("tail", "")
    lines = lines[-int(tail) :] if tail.isdigit() and int(tail) else lines
    return Output("".join(f"{each.text}\n" for each in lines))


_VERBS: dict[str, Callable[[World, Machine, ParsedArgs], Output]] = {
    "images": _images,
    "img": _images,
    "logs": _logs,
    "pods": _pods,
    "ps": _ps,
}
