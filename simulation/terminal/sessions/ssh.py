"""Sessions for ssh commands that change something on a node."""

from simulation.kubectl.paths import home_relative
from simulation.kubectl.session import Session
from simulation.machines.machine import CONTROL_PLANE
from simulation.shell.errors import CommandError
from simulation.shell.streams import STDERR
from simulation.terminal.hosts import ssh
from simulation.terminal.hosts.node import NODE_BUILTINS, NodeHost, without_kubeconfig
from simulation.terminal.hosts.remote import NeedsSession, run_line
from simulation.terminal.pipelines import split_line, split_pipeline
from simulation.terminal.terminal import run_program
from simulation.terminal.world import TerminalWorld


def delegate_to_kubectl(world: TerminalWorld, session: Session) -> bool:
    """If the line only runs kubectl on a control plane node, make it a kubectl session and return True.

    kubectl takes lab time there, as it does anywhere else.
    """
    try:
        words, *filters = split_pipeline(list(session.argv))
        host, command = ssh.parse_ssh_args(words)
        preceding_lines, _, line = " ".join(command).rpartition("\n")
        argv = split_line(line)
        argv = argv[1:] if argv[:1] == ["sudo"] else argv
        machine = ssh.resolve_host(world, host)
        if argv[:1] not in (["kubectl"], ["k"]) or machine.role != CONTROL_PLANE:
            return False
        node = NodeHost(world, machine, run_program, None)
        if preceding_lines:
            run_line(node, preceding_lines, NODE_BUILTINS)
    except CommandError, NeedsSession:
        return False
    argv = without_kubeconfig(argv)
    for word in argv:
        text = node.read(word)
        if text is not None:
            session.files[home_relative(word)] = text
    session.argv = (*argv, *(word for each in filters for word in ("|", *each)))
    return True


def run(world: TerminalWorld, session: Session) -> None:
    """Run the line, which takes no lab time."""
    try:
        words, *filters = split_pipeline(list(session.argv))
        session.pipes = [tuple(each) for each in filters]
        output = ssh.ssh(world, words, run_program, session.files.get("-", ""))
    except CommandError as problem:
        session.print(world.now, problem.text, STDERR)
        session.status = problem.exit_code
        return
    if output.stdout:
        session.print(world.now, output.stdout)
    if output.stderr:
        session.print(world.now, output.stderr, STDERR)
    session.status = output.exit_code
