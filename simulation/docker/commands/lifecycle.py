"""Container lifecycle commands: run, create, start, stop, kill, rm, pause, exec and others."""

import msgspec

from simulation.containers import docker_networks, engine
from simulation.containers.docker_invocation import Step
from simulation.containers.docker_shell import ExecRequest
from simulation.containers.images.profiles import invalid_reference_message, parse_reference
from simulation.containers.infrastructure import Infrastructure
from simulation.containers.process_model import reads_input
from simulation.containers.registry import familiar_name
from simulation.containers.runtime import SIGKILL_EXIT_CODE
from simulation.containers.signals import signal_name
from simulation.docker.commands.container_info import format_logs, last_lines
from simulation.docker.commands.environment import variables
from simulation.docker.commands.network import requested_endpoints
from simulation.docker.commands.run_options import build_spec, run_error, validate_options
from simulation.docker.invocation import PROGRESS, Task
from simulation.docker.lookup import find_container, find_image, get_container, require_reference
from simulation.docker.parser import DockerError, ParsedCommand, not_simulated_error
from simulation.kernel.messages import phrase
from simulation.kernel.units import SECOND, Duration
from simulation.machines.engine_state import CREATED, EXITED, PAUSED, RUNNING, Container, digest
from simulation.machines.machine import Machine
from simulation.shell.output import Output
from simulation.shell.streams import STDERR

POLL_INTERVAL: Duration = 200
"""How often a command polls a container that it's waiting for."""
STOP_TIMEOUT: Duration = 10 * SECOND
"""The default for `docker stop --timeout`."""
STOP_SIGNALS = ("INT", "QUIT", "TERM")
"""The signals that ask a process to exit. A container keeps running after any other, such as HUP."""


# --- run, create, start


def run(task: Task) -> Duration:
    """Validate the options and pull the image if necessary. Later steps create and start the container."""
    _refuse_interactive_shell(task)
    validate_options(task)
    if parse_reference(task.call.args[0]) is None:
        raise run_error(task.call, invalid_reference_message(task.call.args[0]))
    if find_image(task.machine, task.call.args[0]) is None:
        task.print(
            f"Unable to find image '{familiar_name(require_reference(task.call.args[0]))}' locally",
            PROGRESS,
        )
        task.queue_next(Step("pull", (task.call.args[0],)))
    elif task.call.flag("pull") == "always":
        task.queue_next(Step("pull", (task.call.args[0],)))
    return 0


def _refuse_interactive_shell(task: Task) -> None:
    """Raise DockerError if the terminal would have to pass the user's next lines to the container."""
    call = task.call
    if call.verb != "run" or not call.bool_flag("interactive") or call.bool_flag("detach"):
        return
    profile, entrypoint = task.infra.images.profile(call.args[0]), call.flag("entrypoint")
    words: tuple[str, ...]
    if entrypoint:
        words = (entrypoint, *call.args[1:])
    else:
        words = call.args[1:] or profile.command
    if words and reads_input(words):
        shell = phrase("interactive-shell", shell=words[0].rpartition("/")[2])
        raise not_simulated_error(shell, f"docker run {call.args[0]} ls /")


def create(task: Task) -> Duration:
    """Create a container."""
    image = find_image(task.machine, task.call.args[0])
    assert image is not None, f"{task.call.args[0]} is missing after its pull"
    endpoints = requested_endpoints(task.machine, task.call)
    container = engine.create(task.infra, task.machine, build_spec(task, image), image)
    if list(endpoints) != [docker_networks.BRIDGE]:
        container.networks = endpoints
    task.invocation.container = container.id
    if task.call.verb == "create" or task.call.bool_flag("detach"):
        task.print(container.id)
    return 0


def start(task: Task, ref: str = "") -> Duration:
    """Start a container. Raise DockerError if its port is taken or its executable is missing."""
    container = task.container(ref or task.invocation.container)
    if container.is_running:
        return 0
    error = docker_networks.start_error(task.machine, container)
    if error:
        if container.spec.auto_remove:
            engine.remove(task.machine, container)
        raise run_error(task.call, f"Error response from daemon: {error}")
    port = _conflicting_port(task, container)
    if port:
        endpoint = digest("endpoint", container.id)
        raise run_error(
            task.call,
            "Error response from daemon: failed to set up container networking: driver failed programming "
            f"external connectivity on endpoint {container.spec.name} ({endpoint}): Bind for "
            f"0.0.0.0:{port} failed: port is already allocated",
        )
    init_error = engine.start(task.infra, task.machine, container)
    if init_error:
        # Each layer wraps the error, from the daemon down to runc.
        text = (
            "Error response from daemon: failed to create task for container: failed to create shim task: "
            "OCI runtime create failed: runc create failed: unable to start container process: "
            f"error during container init: {init_error}: unknown"
        )
        if container.spec.auto_remove:
            engine.remove(task.machine, container)
        raise run_error(task.call, text, container.exit_code)
    return 0


def _conflicting_port(task: Task, container: Container) -> int:
    """Return the first of a container's host ports that another running container has, or 0."""
    used_ports = {
        host_port
        for each in task.engine.containers.values()
        if each.is_running and each.id != container.id
        for host_port, _ in each.spec.ports
    }
    return next((host_port for host_port, _ in container.spec.ports if host_port in used_ports), 0)


def report_start_failures(task: Task, *refs: str) -> Duration:
    """List the containers that failed to start."""
    task.print_error(f"Error: failed to start containers: {', '.join(refs)}")
    return 0


def report_started(task: Task, ref: str) -> Duration:
    """Print the name of a container that has started."""
    task.print(ref)
    return 0


# --- following a container's output


def attach(task: Task, ref: str = "") -> Duration:
    """Stream a container's output until it exits, then exit with its exit code."""
    container = _followed_container(task, ref)
    if container is None:
        task.invocation.exit_code = SIGKILL_EXIT_CODE
        return 0
    if task.call.verb == "attach" and task.invocation.log_printed_until < 0:
        if not container.is_running:
            raise DockerError("cannot attach to a stopped container, start it first")
        task.invocation.log_printed_until = task.infra.now - 1
    task.invocation.log_printed_until = max(
        task.invocation.log_printed_until, container.started - 1
    )
    _print_new_lines(task, container)
    if container.is_running:
        return task.repeat_after(POLL_INTERVAL)
    task.invocation.exit_code = container.exit_code
    return 0


def follow_logs(task: Task, ref: str) -> Duration:
    """Print a container's log, then stream new lines until it exits."""
    container = _followed_container(task, ref)
    if container is None:
        return 0
    _print_new_lines(task, container)
    return task.repeat_after(POLL_INTERVAL) if container.is_running else 0


def _followed_container(task: Task, ref: str) -> Container | None:
    """Return the container that a command follows, or None if it has been removed since."""
    task.invocation.container = task.invocation.container or task.container(ref).id
    return task.engine.containers.get(task.invocation.container)


def _print_new_lines(task: Task, container: Container) -> None:
    # A running container can still log more at this instant, so those lines wait for the next poll.
    until = task.infra.now - 1 if container.is_running else task.infra.now
    since = task.invocation.log_printed_until
    log = engine.read_logs(task.infra, task.machine, container)
    lines = [each for each in log if since < each.at <= until]
    task.invocation.log_printed_until = max(until, 0)
    is_first_poll = since < 0
    if is_first_poll:
        lines = last_lines(task.call, lines)
    text = format_logs(task.infra, task.call, lines)
    if text:
        task.print(text.removesuffix("\n"))


def wait(task: Task, ref: str) -> Duration:
    """Wait for a container to exit, and print its exit code."""
    container = task.container(ref)
    if container.is_running:
        return task.repeat_after(POLL_INTERVAL)
    task.print(str(container.exit_code))
    return 0


# --- stopping and removing


def stop(task: Task, *refs: str) -> Duration:
    """Signal containers to stop, then wait for each to exit."""
    grace = task.call.int_flag("timeout", task.call.int_flag("time", STOP_TIMEOUT // SECOND))
    stopping_refs = []
    for ref in refs:
        try:
            container = task.container(ref)
            signal = _parse_signal(task, ref, "TERM")
        except DockerError as error:
            task.print_error(error.text)
            steps = task.invocation.steps
            steps[:] = [step for step in steps if step.arguments != (ref,)]
            continue
        stopping_refs.append(ref)
        if container.state in (EXITED, CREATED):
            continue
        if signal == "KILL":
            _kill_now(task, container)
        else:
            engine.stop(task.infra, task.machine, container, max(0, grace) * SECOND)
    task.queue_next(*(Step("gone", (ref,)) for ref in stopping_refs))
    return 0


def wait_until_stopped(task: Task, ref: str) -> Duration:
    """Wait until a container has exited."""
    container = find_container(task.machine, ref)
    if container is not None and container.is_running:
        return task.repeat_after(50)
    if task.call.verb != "restart":
        task.print(ref)
    return 0


def kill(task: Task, ref: str) -> Duration:
    """Kill a container immediately, or send it another signal."""
    signal = _parse_signal(task, ref, "KILL")
    container = task.container(ref)
    if not container.is_running:
        raise DockerError(
            f"Error response from daemon: cannot kill container: {ref}: container {container.id} is not running"
        )
    if signal in STOP_SIGNALS:
        engine.stop(task.infra, task.machine, container, 3_600 * SECOND)
    elif signal == "KILL":
        _kill_now(task, container)
    task.print(ref)
    return 0


def _kill_now(task: Task, container: Container) -> None:
    container.stopped = True
    engine.handle_exit(task.infra, task.machine, container, SIGKILL_EXIT_CODE)


def _parse_signal(task: Task, ref: str, default: str) -> str:
    """Return the name of the signal in --signal. Raise the daemon's error if there is no such signal."""
    text = task.call.flag("signal") or default
    if name := signal_name(text):
        return name
    is_number = text.isdigit() and text.strip("0")
    reason = (
        f"the linux daemon does not support signal {text}"
        if is_number
        else f"invalid signal: {text}"
    )
    raise DockerError(
        f"Error response from daemon: cannot {task.call.verb} container: {ref}: {reason}"
    )


def remove(task: Task, ref: str) -> Duration:
    """Remove a container and its writable layer."""
    container = task.container(ref)
    if container.is_running and not task.call.bool_flag("force"):
        state = "paused" if container.state == PAUSED else "running"
        hint = "stop the container before removing or force remove"
        if state == "paused":
            hint = "unpause and then stop the container before removing or force remove"
        raise DockerError(
            f'Error response from daemon: cannot remove container "/{container.spec.name}": container is {state}: {hint}'
        )
    container.stopped = True
    engine.handle_exit(task.infra, task.machine, container, SIGKILL_EXIT_CODE)
    if container.id in task.engine.containers:
        engine.remove(task.machine, container)
    task.print(ref)
    return 0


def pause(task: Task, ref: str) -> Duration:
    """Pause a container's processes."""
    container = task.container(ref)
    if container.state != RUNNING:
        state = "is already paused" if container.state == PAUSED else "is not running"
        raise DockerError(f"Error response from daemon: container {container.id} {state}")
    engine.set_paused(task.infra, task.machine, container, True)
    task.print(ref)
    return 0


def unpause(task: Task, ref: str) -> Duration:
    """Resume a paused container."""
    container = task.container(ref)
    if container.state != PAUSED:
        raise DockerError(f"Error response from daemon: container {container.id} is not paused")
    engine.set_paused(task.infra, task.machine, container, False)
    task.print(ref)
    return 0


def rename(task: Task, ref: str, name: str) -> Duration:
    """Rename a container."""
    container = find_container(task.machine, ref)
    other = next((e for e in task.engine.containers.values() if e.spec.name == name), None)
    reason = f"No such container: {ref}" if container is None else ""
    if container is not None and other is not None:
        reason = (
            f'Error when allocating new name: Conflict. The container name "/{name}" is already in use by '
            f'container "{other.id}". You have to remove (or rename) that container to be able to reuse that name.'
        )
    if container is None or reason:
        failed = f"Error: failed to rename container named {ref}"
        raise DockerError(f"Error response from daemon: {reason}\n{failed}")
    container.spec = msgspec.structs.replace(container.spec, name=name)
    return 0


# --- exec


def execute(task: Task, ref: str) -> Duration:
    """Run `docker exec` and print its output."""
    output = exec_result(task.infra, task.machine, task.call, variables(task))
    if output.stdout and not task.call.bool_flag("detach"):
        task.print(output.stdout.removesuffix("\n"))
    if output.stderr and not task.call.bool_flag("detach"):
        task.print(output.stderr.removesuffix("\n"), STDERR)
    task.invocation.exit_code = output.exit_code
    return 0


def exec_result(
    infra: Infrastructure, machine: Machine, call: ParsedCommand, env: tuple[str, ...]
) -> Output:
    """Run a command in a container. Raise DockerError if it can't run."""
    ref, words = call.args[0], call.args[1:]
    container = get_container(machine, ref)
    if not container.is_running:
        raise DockerError(f"Error response from daemon: container {container.id} is not running")
    if container.state == PAUSED:
        text = f"Container {ref} is paused, unpause the container before exec"
        raise DockerError(f"Error response from daemon: {text}")
    request = ExecRequest(
        words,
        env,
        call.flag("workdir"),
        call.bool_flag("interactive"),
        call.bool_flag("tty"),
        call.flag("user"),
    )
    return infra.enter_docker_container(machine, container).exec(request)
