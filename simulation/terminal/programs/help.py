"""The terminal's `help` command. Each row is a separate message, so that it is translated separately."""

from typing import get_args

from simulation.kernel.messages import Message, message, record
from simulation.kube.faults.declaration import Group
from simulation.kube.objects.workload import Deployment
from simulation.machines.machine import WORKER
from simulation.shell.output import Output
from simulation.terminal.restrictions import is_turned_off, refuse_if_turned_off
from simulation.terminal.world import TerminalWorld

COMMAND_WIDTH = 42


def show_help(world: TerminalWorld, words: list[str]) -> Output:
    """Print the overview, or the usage and description of one lab command."""
    command = world.fault_declarations.get(words[1]) if len(words) > 1 else None
    if command is not None:
        verb = words[1]
        refuse_if_turned_off(world, verb)
        description = Message(description_key(verb), {}, command.description)
        rows = [command.usage, record(description)]
    elif world.servers():
        rows = [*_docker_tools(), *_lab_commands(world, "docker")]
    else:
        rows = [*_kubernetes_tools(world), *_lab_commands(world, "kubernetes")]
    return Output("".join(f"{row}\n" for row in rows))


def description_key(verb: str) -> str:
    """Return the message key of a lab command's description."""
    return f"about-{verb}"


def _suggest_changes(world: TerminalWorld) -> list[str]:
    """Return a command that adds pods and one that fails a node, both for this lab's own objects."""
    deployments = [e for e in world.store.list(Deployment) if e.metadata.namespace == "default"]
    scale = "kubectl create deploy web --image=nginx"
    if app := min(deployments, key=lambda each: each.metadata.name != "web", default=None):
        replicas = max(8, app.spec.replicas + 2)
        scale = f"kubectl scale deployment {app.metadata.name} --replicas={replicas}"
    workers = [name for name, each in world.machines.items() if each.role == WORKER]
    node = max(workers[:3] or world.machines, default="NODE")
    return [
        message("help-try-scale", command=scale.ljust(COMMAND_WIDTH)),
        message("help-try-power-off", command=f"power-off {node}".ljust(COMMAND_WIDTH)),
    ]


def _kubernetes_tools(world: TerminalWorld) -> list[str]:
    if world.sessions.state.is_restricted:
        # An exam gets no introduction, because running the commands that it suggests could lower a grade.
        # Its rows also leave out `trace` and `request`, which are turned off.
        intro = []
        watch_and_curl = ("exam-watch", "exam-curl")
    else:
        intro = [message("help-start"), message("help-try-get"), *_suggest_changes(world), ""]
        watch_and_curl = ("watch", "curl")
    tools = ("kubectl", "helm", *watch_and_curl, "etcdctl", "ssh", "build")
    return [
        *intro,
        *(message(f"help-{row}") for row in ("tools", *tools)),
        message("help-pipes", commands="| grep WORD, | jq, | kubectl apply -f -, | xargs kubectl"),
        message("help-files", commands="ls, cat, vi, kubectl get deploy web -o yaml > web.yaml"),
        message("help-bash"),
    ]


def _docker_tools() -> list[str]:
    tools = ("docker", "docker-once", "docker-switch", "docker-curl", "docker-files", "docker-edit")
    return [
        *(message(f"help-{row}") for row in ("tools", *tools)),
        message("help-filters", commands="| grep WORD, | head, | tail, | wc, | sort, | uniq"),
    ]


def _lab_commands(world: TerminalWorld, lab: str) -> list[str]:
    # Omit the heading in On call mode, where the only lab commands are those that power machines on and off.
    rows = [] if world.is_on_call else ["", message("help-lab")]
    available_commands = {
        verb: each
        for verb, each in world.fault_declarations.items()
        if lab in each.labs and not is_turned_off(world, verb)
    }
    for group in get_args(Group):
        if verbs := [verb for verb, each in available_commands.items() if each.group == group]:
            rows.append(message(f"help-{group}", commands=", ".join(verbs)))
    return rows
