"""Sessions for ssh commands that change something on a node."""

from typing import TYPE_CHECKING

from simulation.kubectl.commands.session import STDERR, Session
from simulation.kubectl.grammar.errors import CommandError
from simulation.kubectl.pipes import pipeline, split
from simulation.kubectl.shell.away import Acting, typed
from simulation.kubectl.shell.nodes import ssh
from simulation.kubectl.shell.nodes.node import ON_NODE, Node, without_kubeconfig
from simulation.kubectl.shell.paths import named
from simulation.kubectl.terminal import answer_program
from simulation.machines.machines import CONTROL_PLANE

if TYPE_CHECKING:
    from simulation.kube.world import World


def hand_on(world: "World", session: Session) -> bool:
    """If the line only runs kubectl on a control plane node, make it a kubectl session and return True.

    kubectl takes lab time there, as it does anywhere else.
    """
    try:
        words, *filters = pipeline(list(session.argv))
        host, command = ssh.understood(words)
        before, _, line = " ".join(command).rpartition("\n")
        asked = split(line)
        asked = asked[1:] if asked[:1] == ["sudo"] else asked
        machine = ssh.machine_of(world, host)
        if asked[:1] not in (["kubectl"], ["k"]) or machine.role != CONTROL_PLANE:
            return False
        node = Node(world, machine, answer_program, None)
        if before:
            typed(node, before, ON_NODE)
    except (CommandError, Acting):
        return False
    asked = without_kubeconfig(asked)
    for word in asked:
        text = node.read(word)
        if text is not None:
            session.files[named(word)] = text
    session.argv = (*asked, *(word for each in filters for word in ("|", *each)))
    return True


def run(world: "World", session: Session) -> None:
    """Run the line, which takes no lab time."""
    try:
        words, *filters = pipeline(list(session.argv))
        session.pipes = [tuple(each) for each in filters]
        output = ssh.ssh(world, words, answer_program, session.files.get("-", ""))
    except CommandError as problem:
        session.say(world.now, problem.text, STDERR)
        session.status = problem.exit_code
        return
    if output.stdout:
        session.say(world.now, output.stdout)
    if output.stderr:
        session.say(world.now, output.stderr, STDERR)
    session.status = output.exit_code
