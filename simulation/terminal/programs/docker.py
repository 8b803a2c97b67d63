"""The terminal's `docker` command, and the HTTP client of a lab that has no orchestrator.

The client itself is `simulation.docker`. This module connects it to the terminal's output.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from simulation.docker import client
from simulation.kernel.messages import Text, phrase
from simulation.kube.network.hops import Request, Trace
from simulation.kube.world import World
from simulation.shell.output import Output
from simulation.terminal.limits import REQUESTS_MAX
from simulation.terminal.programs.docker_network import trace_docker_request
from simulation.terminal.programs.hosts_file import HOSTS_FILE, with_hosts_entry
from simulation.terminal.world import TerminalWorld

WATCHED = "watched"
"""The goal of a session that runs until Ctrl-C, like `kubectl get -w`."""


def is_docker(words: Sequence[str]) -> bool:
    """Return whether a command runs the Docker client."""
    return bool(words) and words[0] == client.NAME


DOCKER_ALTERNATIVES: dict[str, Text] = {
    "docker-compose": phrase("run-each"), "podman": "docker", "ssh": "docker -c SERVER ps",
    "systemctl": "docker restart CONTAINER", "top": "docker stats", "free": "docker stats",
    "vi": "nano FILE",
}  # fmt: skip
"""What to try instead of an unsupported command, in a lab without Kubernetes."""


def run_read_only(world: World, words: list[str]) -> Output:
    """Run a read-only command. A command that changes something needs a session."""
    result = client.run_read_only(world, tuple(words))
    return Output(
        result.stdout, result.stderr, result.exit_code, result.needs_invocation, result.mistyped
    )


def send_request(world: TerminalWorld, request: Request) -> Trace:
    """Send a request from the workstation of a Docker lab."""
    repeats = world.sessions.repeats
    request = with_hosts_entry(request, world.outside.files.get(HOSTS_FILE))
    request = replace(request, connection=repeats.repeat_count * REQUESTS_MAX + request.connection)
    trace = trace_docker_request(world, request, allow_side_effects=repeats.is_acting)
    if trace.has_side_effects:
        repeats.note_side_effects()
    if trace.code == 200 and trace.body is None:
        server, _, container = trace.pod.partition("/")
        note = "" if "Content-Type" in trace.headers else f"{phrase('response-assumed')}\n"
        return replace(trace, body=f"{container} on {server} answered\n{note}")
    return trace
