"""docker and file commands in the terminal of a lab that has no orchestrator.

The client itself is `simulation.docker`. This module connects it to the terminal's pipes, sessions and output.
"""

from simulation.containers import published_ports
from simulation.docker import client, workdir
from simulation.docker.parser import DockerError
from simulation.kernel.messages import Text, phrase
from simulation.kube.world import World
from simulation.shell.errors import CommandError, UsageError
from simulation.shell.output import Output
from simulation.terminal.programs.curl import parse_url
from simulation.terminal.programs.curl_options import parse_curl_options

WATCHED = "watched"
"""The goal of a session that only Ctrl-C ends, as for `kubectl get -w`."""
NAMES = (client.NAME, "curl", *workdir.NAMES)


def is_docker_lab_command(world: World, words: tuple[str, ...] | list[str]) -> bool:
    """Return whether a command is one that only a lab without an orchestrator supports."""
    return bool(words) and words[0] in NAMES and bool(world.servers())


def writes_file(words: list[str]) -> bool:
    """Return whether a line changes a file; raise CommandError if it is invalid."""
    try:
        line = workdir.parse_file_command(words)
    except DockerError as problem:
        raise _error(problem) from None
    return line is not None and workdir.writes(line)


DOCKER_ALTERNATIVES: dict[str, Text] = {
    "docker-compose": phrase("run-each"), "podman": "docker", "ssh": "docker -c SERVER ps",
    "systemctl": "docker restart CONTAINER", "top": "docker stats", "free": "docker stats",
    "vi": "nano FILE", "cd": "ls",
}  # fmt: skip
"""What comes near, in a lab without Kubernetes, to commands that are real and not here."""


def run_read_only(world: World, words: list[str]) -> Output:
    """Run a read-only command. A command that changes something needs a session."""
    if words[0] == "curl":
        return curl(world, words)
    try:
        line = workdir.parse_file_command(words)
        if line is not None:
            said = workdir.run(world, line)
            return Output(said.stdout, said.stderr, said.exit_code)
    except DockerError as problem:
        raise _error(problem) from None
    printed = client.run_read_only(world, tuple(words))
    return Output(
        printed.stdout, printed.stderr, printed.exit_code, printed.waits, printed.mistyped
    )


def curl(world: World, words: list[str]) -> Output:
    """Answer a curl command line: a port of a server, or the way that users go."""
    options = parse_curl_options(words[1:])
    if not options.url:
        return Output("", "curl: (2) no URL specified\n", 2)
    request = parse_url(options.url)
    servers = _asked(world, request.host, request.port, request.path)
    if not servers:
        return Output("", f"curl: (6) Could not resolve host: {request.host}\n", 6)
    found = [(server, published_ports.connect(world, server, port)) for server, port in servers]
    answering = [(server, each) for server, each in found if each.state == published_ports.ANSWERS]
    if answering:
        server, answer = answering[0]
        head = "HTTP/1.1 200 OK\n"
        page = f"{published_ports.response_body(world, server, answer.container)}\n"
        return Output(
            head if options.head_only else f"{head}\n{page}" if options.with_head else page
        )
    where = f"{request.host} port {request.port}"
    if all(each.state == published_ports.SILENT for _, each in found):
        return Output(
            "", f"curl: (28) Failed to connect to {where} after 3000 ms: Timeout was reached\n", 28
        )
    return Output(
        "", f"curl: (7) Failed to connect to {where} after 1 ms: Could not connect to server\n", 7
    )


def _asked(world: World, host: str, port: int, path: str) -> list[tuple[str, int]]:
    """Return the servers and ports that a name leads to; localhost is the server that docker means."""
    if host == "localhost" or host.startswith("127."):
        return [(world.outside.context, port)]
    named = [name for name in world.servers() if host in (name, world.machines[name].address)]
    if named:
        return [(named[0], port)]
    routes = [route for route in world.outside.balancer if route.partition("/")[0] == host]
    fitting = [route for route in routes if path.startswith(f"/{route.partition('/')[2]}")]
    best = max(fitting, key=len, default="")
    return [(name, world.outside.balancer[best]) for name in world.servers()] if best else []


def _error(problem: DockerError) -> CommandError:
    return (UsageError if problem.mistyped else CommandError)(problem.text, problem.exit_code)
