"""Container engine, modeled on the Docker daemon: starts and stops containers, and records their exits.

An engine knows only its own machine. Restart policies restart containers on that machine. If it is off,
nothing restarts them and nothing is notified. Clients send one request at a time (`simulation.docker`).
"""

import msgspec
from msgspec import UNSET

from simulation.containers import (
    docker_apps,
    docker_networks,
    docker_requests,
    docker_scripts,
    runtime,
    virtual_machines,
)
from simulation.containers.apps import source
from simulation.containers.apps.protocol import Startup, describe_error
from simulation.containers.apps.registry import SERVERS
from simulation.containers.behavior import Behavior
from simulation.containers.docker_apps import DockerApp
from simulation.containers.docker_container import (
    MAIN,
    engine_of,
    image_files_in,
    keep_notes,
    print_lines,
    process_of,
    set_timer,
)
from simulation.containers.exec_commands import NOT_FOUND
from simulation.containers.images.profiles import QUICK_EXIT_DELAY, QUICK_STOP
from simulation.containers.infrastructure import Infrastructure
from simulation.containers.process_model import ProcessModel, process_model_of
from simulation.containers.runtime import SIGKILL_EXIT_CODE
from simulation.containers.scripts import runner
from simulation.containers.scripts.commands import NOT_EXECUTABLE
from simulation.containers.scripts.host import LaunchResult
from simulation.kernel.messages import collect_messages, phrase, record
from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import FOREVER, SECOND, Duration
from simulation.machines import memory
from simulation.machines.engine_state import (
    CREATED,
    EXITED,
    PAUSED,
    RESTARTING,
    RUNNING,
    AppState,
    Container,
    ContainerSpec,
    Image,
    ImageOperation,
    LogLine,
    digest,
)
from simulation.machines.limits import CONTAINERS_MAX, LOG_LINES_KEPT_MAX
from simulation.machines.machine import Machine

LOST_EXIT_CODE = 255
"""The exit code that the daemon reports for a container that was running when the machine lost power."""
INITIAL_BACKOFF: Duration = 100
MAX_BACKOFF: Duration = 60 * SECOND
"""As in Moby's `restartmanager`, the delay starts at 100 ms and doubles with each restart, up to a minute."""
BACKOFF_RESET_AFTER: Duration = 10 * SECOND
"""After a container has run this long, its restart back-off resets."""
AUTO_REMOVE_DELAY: Duration = 500
"""The delay before an exited `--rm` container is removed, so that its client can read the last log lines."""
RETRY_DELAY: Duration = SECOND
"""How long an app takes to notice that a dependency has failed or recovered."""
LEAK_INTERVAL: Duration = 5 * SECOND
BOOT_RESTART_DELAY: Duration = 2 * SECOND
"""The delay between a machine's boot and the daemon restarting its containers."""


# --- starting


def create(infra: Infrastructure, machine: Machine, spec: ContainerSpec, image: Image) -> Container:
    """Create a container without starting it, like `docker create`."""
    engine = engine_of(machine)
    if len(engine.containers) >= CONTAINERS_MAX:
        raise Refused("too-many-containers", node=machine.name, limit=CONTAINERS_MAX)
    engine.containers_created += 1
    used_slots = {each.slot for each in engine.containers.values()}
    container = Container(
        id=digest("container", infra.dice.seed, machine.name, engine.containers_created),
        spec=spec,
        image=image.id,
        created=infra.now,
        slot=next(slot for slot in range(len(used_slots) + 1) if slot not in used_slots),
    )
    for volume, root in spec.volumes:
        if not engine.volumes.get(volume):
            engine.volumes[volume] = image_files_in(infra, machine, container, root)
    engine.containers[container.id] = container
    return container


def start(infra: Infrastructure, machine: Machine, container: Container) -> str:
    """Start a container's process. Return the error if it can't start, or else an empty string."""
    model = process_model_of(infra, machine, container)
    container.attempt += 1
    container.stopped, container.out_of_memory, container.pending_exit_code = False, False, 0
    if model.start_error:
        is_denied = model.start_error.endswith("permission denied")
        container.start_error = model.start_error
        container.exit_code = NOT_EXECUTABLE if is_denied else NOT_FOUND
        return model.start_error
    container.earlier_log = read_logs(infra, machine, container)[-LOG_LINES_KEPT_MAX:]
    container.start_error, container.state, container.started = "", RUNNING, infra.now
    container.app = container.log = UNSET
    address = docker_networks.assign_addresses(machine, container)
    config = runtime.ContainerConfig(
        container.id, container.spec.name, MAIN, container.spec.image, address
    )
    process = runtime.start(machine, config, model.behavior, infra.now, infra.images)
    pending_exit = _start_program(infra, machine, container, model, {})
    if container.app and (pending_exit is not None or model.is_daemon):
        process.ports = ()
    if pending_exit is not None or model.is_daemon:
        exit_after(infra, machine, container, *(pending_exit or (0, QUICK_EXIT_DELAY)))
    if model.is_assumed:
        note = phrase("container-assumed", image=container.spec.image)
        print_lines(infra, container, [note.text])
        keep_notes(container, [note])
    if model.is_script:
        docker_scripts.start(infra, machine, container, model.words)
    return ""


def start_from_script(
    infra: Infrastructure,
    machine: Machine,
    container: Container,
    model: ProcessModel,
    env: dict[str, str],
) -> LaunchResult | None:
    """Start a server for a container's script. Return None if the lab can't model it."""
    state = AppState(infra.now, model.server, model.words, env)
    is_source = model.server == source.NAME
    if container.app or (
        is_source and not source.can_model(DockerApp(infra, machine, container, state))
    ):
        return None
    pending_exit = _start_program(infra, machine, container, model, env)
    if pending_exit is not None:
        container.app = UNSET
        return LaunchResult(*pending_exit)
    return LaunchResult(0 if model.is_daemon else None)


def _start_program(
    infra: Infrastructure,
    machine: Machine,
    container: Container,
    model: ProcessModel,
    env: dict[str, str],
) -> tuple[int, Duration] | None:
    """Start a program in a running container. If it will exit, return its exit code and how long it runs."""
    process, behavior = process_of(machine, container), model.behavior
    assert process is not None, f"{container.spec.name} isn't running"
    print_lines(infra, container, model.log)
    process.memory = model.memory
    startup = _start_app(
        infra, machine, container, AppState(infra.now, model.server, model.words, env)
    )
    set_timer(infra, machine, container, "takes-memory", runtime.ALLOCATION_DELAY)
    if startup.exit_code is not None:
        return startup.exit_code, (startup.ready_after or 0) + QUICK_EXIT_DELAY
    process.ports = behavior.ports if startup.ports is None else startup.ports
    process.loopback_ports = startup.loopback_ports or UNSET
    ready_after = behavior.ready_after if startup.ready_after is None else startup.ready_after
    process.serves_from = infra.now + ready_after
    if ready_after:
        set_timer(infra, machine, container, "serves", ready_after)
    reachability_changed(infra)
    return None if behavior.exits_after is None else (behavior.exit_code, behavior.exits_after)


def exit_after(
    infra: Infrastructure, machine: Machine, container: Container, exit_code: int, delay: Duration
) -> None:
    """Schedule a container's process to exit after a delay."""
    data = (container.id, container.attempt, exit_code)
    infra.timeline.at(infra.now + delay, "docker/process-ends", machine.name, data, Phase.REALITY)


def run_script(infra: Infrastructure, event: Event) -> None:
    """Run the next step of a container's script."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    script = infra.docker_scripts.get(container.id)
    if script is None or script.wakes_at > infra.now:
        return
    exit_code = docker_scripts.resume(infra, machine, container)
    if exit_code is not None:
        docker_scripts.end(infra, machine, container)
        exit_after(infra, machine, container, exit_code, QUICK_EXIT_DELAY)


# --- apps


def _start_app(
    infra: Infrastructure, machine: Machine, container: Container, state: AppState
) -> Startup:
    """Start the server that handles a container's requests, if the lab models one."""
    if state.server not in SERVERS:
        return Startup()
    container.app = state
    process, app = process_of(machine, container), DockerApp(infra, machine, container, state)
    with collect_messages([]) as notes:
        startup = app.server.start(app, docker_requests.connect_from(infra, machine, container))
    keep_notes(container, notes)
    docker_apps.apply_changes(infra, machine, container, startup.changes)
    if process is not None and state.server == source.NAME:
        process.memory = source.memory_of(app)
    if startup.leak_per_second:
        state.leak_per_second = startup.leak_per_second
        set_timer(infra, machine, container, "leaks", LEAK_INTERVAL)
    if startup.exit_code is None and app.server.dependencies(app):
        state.failing = {}
    return startup


def leak_memory(infra: Infrastructure, event: Event) -> None:
    """Grow the memory of an app that leaks, until the kernel kills it."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    process = process_of(machine, container)
    if process is None or container.app is UNSET:
        return
    if container.state == RUNNING:
        process.memory += container.app.leak_per_second * LEAK_INTERVAL // SECOND
    set_timer(infra, machine, container, "leaks", LEAK_INTERVAL)
    _enforce_memory_limits(infra, machine, container)


def reachability_changed(infra: Infrastructure) -> None:
    """Recompute the traffic, and schedule a dependency check for each running app."""
    infra.traffic_changed()
    for name in infra.servers():
        machine = infra.machines[name]
        docker_scripts.on_network_changed(infra, machine)
        if not machine.is_on:
            continue
        for container in engine_of(machine).containers.values():
            app = container.app
            if container.is_running and app and app.failing is not None and not app.is_check_due:
                app.is_check_due = True
                set_timer(infra, machine, container, "checks-dependencies", RETRY_DELAY)


def check_dependencies(infra: Infrastructure, event: Event) -> None:
    """Call an app's dependencies, and log the ones that have started to fail or have recovered."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    state = container.app
    if state is UNSET:
        return
    state.is_check_due = False
    process, app = process_of(machine, container), docker_apps.app_of(infra, machine, container)
    if process is None or app is None or process.stopping or container.state != RUNNING:
        return
    previous_errors, state.failing = state.failing or {}, {}
    for dependency in app.server.dependencies(app):
        call = dependency.call
        reply = docker_requests.send_from(infra, machine, container, call).reply
        error = "" if reply.is_ok else describe_error(call, reply)
        if error != previous_errors.get(call.name, ""):
            print_lines(infra, container, app.server.log_dependency(app, call, reply))
        if error and dependency.exit_code is not None:
            exit_after(infra, machine, container, dependency.exit_code, 0)
            return
        if error:
            state.failing[call.name] = error


# --- stopping


def stop(infra: Infrastructure, machine: Machine, container: Container, grace: Duration) -> None:
    """Send SIGTERM to a container, and SIGKILL if it's still running after the grace period."""
    container.stopped = True
    if not container.is_running:
        # The container may be waiting for a restart. Cancel that.
        container.state = EXITED
        return
    end = runtime.stop(
        machine, container.id, MAIN, _on_sigterm(infra, machine, container), 0, grace
    )
    script = infra.docker_scripts.get(container.id)
    if script is not None and script.handles_term:
        runner.terminate(script, infra.now + 1)
        docker_scripts.wake(infra, machine, container)
    container.pending_exit_code = end.exit_code
    set_timer(infra, machine, container, "stopped", end.after)


def _on_sigterm(infra: Infrastructure, machine: Machine, container: Container) -> Behavior:
    """Return the behavior that decides whether a container stops on SIGTERM. A script as PID 1 ignores it."""
    script = infra.docker_scripts.get(container.id)
    if script is not None and container.app and not script.handles_term:
        return Behavior(0, QUICK_STOP)
    return process_model_of(infra, machine, container).behavior


def handles_signals(infra: Infrastructure, machine: Machine, container: Container) -> bool:
    """Return whether a container's first process has signal handlers, without which PID 1 ignores signals."""
    script = infra.docker_scripts.get(container.id)
    has_trap = script is not None and script.handles_term
    return has_trap or _on_sigterm(infra, machine, container).stops_after is not None


def on_stopped(infra: Infrastructure, event: Event) -> None:
    """Handle the exit of a process that was told to stop."""
    target = _timer_target(infra, event)
    if target is not None:
        machine, container = target
        handle_exit(infra, machine, container, container.pending_exit_code)


def handle_exit(
    infra: Infrastructure, machine: Machine, container: Container, exit_code: int
) -> None:
    """Record that a container's process exited, and apply its restart policy."""
    if not container.is_running:
        return
    docker_scripts.end(infra, machine, container)
    runtime.remove_process(machine, container.id, MAIN)
    container.state, container.exit_code, container.finished = EXITED, exit_code, infra.now
    reachability_changed(infra)
    if should_restart(container):
        container.state = RESTARTING
        uptime = infra.now - container.started
        container.restarts = 1 if uptime > BACKOFF_RESET_AFTER else container.restarts + 1
        backoff = min(INITIAL_BACKOFF << min(container.restarts - 1, 20), MAX_BACKOFF)
        set_timer(infra, machine, container, "restarts", backoff)
    elif container.spec.auto_remove:
        set_timer(infra, machine, container, "removes", AUTO_REMOVE_DELAY)


def on_auto_remove(infra: Infrastructure, event: Event) -> None:
    """Remove a `--rm` container that has exited."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    if not container.is_running:
        remove(machine, container)


def should_restart(container: Container) -> bool:
    """Return whether an exited container's restart policy calls for a restart."""
    spec = container.spec
    if container.stopped or spec.restart == "no":
        return False
    if spec.restart != "on-failure":
        return True
    return container.exit_code != 0 and (not spec.retries or container.restarts < spec.retries)


def remove(machine: Machine, container: Container) -> None:
    """Remove a container and its writable layer."""
    del engine_of(machine).containers[container.id]


def set_paused(
    infra: Infrastructure, machine: Machine, container: Container, is_paused: bool
) -> None:
    """Pause or resume a container's processes."""
    docker_scripts.settle(infra, machine, container)
    docker_scripts.wake(infra, machine, container)
    container.state = PAUSED if is_paused else RUNNING
    process = process_of(machine, container)
    if process is not None:
        process.serves_from = FOREVER if is_paused else infra.now
    reachability_changed(infra)


# --- logs


def read_logs(infra: Infrastructure, machine: Machine, container: Container) -> list[LogLine]:
    """Return a container's log so far, including earlier runs."""
    for note in container.notes or ():
        record(note)
    current_lines = [*(container.log or ()), *docker_scripts.pending_log(infra, machine, container)]
    return [*container.earlier_log, *sorted(current_lines, key=lambda line: line.at)]


# --- events


def _timer_target(infra: Infrastructure, event: Event) -> tuple[Machine, Container] | None:
    """Return the machine and container that a timer was set for, or None if the timer is stale."""
    machine = infra.machines.get(event.subject)
    if machine is None or machine.docker is None or not machine.is_on:
        return None
    container_id, attempt = event.data[:2]
    container = machine.docker.containers.get(str(container_id))
    if container is None or container.attempt != attempt:
        return None
    return machine, container


def on_process_exit(infra: Infrastructure, event: Event) -> None:
    """Record that a program exited by itself."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    # The data is (container ID, attempt, exit code), but a timer in a stored lab may have no exit code.
    if len(event.data) > 2:
        exit_code = int(event.data[2])
    elif container.id in infra.docker_scripts:
        return  # A script that has been resumed ends by itself.
    else:
        exit_code = process_model_of(infra, machine, container).behavior.exit_code
    if container.state == PAUSED:
        # A paused process can't exit. Check again later, in case it has been resumed.
        exit_after(infra, machine, container, exit_code, SECOND)
    else:
        handle_exit(infra, machine, container, exit_code)


def on_ready(infra: Infrastructure, event: Event) -> None:
    """Handle a program becoming ready to serve requests."""
    if _timer_target(infra, event) is not None:
        reachability_changed(infra)


def on_allocate_memory(infra: Infrastructure, event: Event) -> None:
    """Allocate a program's memory, and kill processes if that exceeds a limit."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    model = process_model_of(infra, machine, container)
    runtime.allocate_memory(machine, container.id, MAIN, model.behavior)
    _enforce_memory_limits(infra, machine, container)


def _enforce_memory_limits(infra: Infrastructure, machine: Machine, container: Container) -> None:
    process, limit = process_of(machine, container), container.spec.memory
    if process is not None and limit and process.memory > limit:
        oom_kill(infra, machine, container)
    run_oom_killer(infra, machine)


def on_backoff_expired(infra: Infrastructure, event: Event) -> None:
    """Restart a container whose back-off has expired."""
    target = _timer_target(infra, event)
    if target is None:
        return
    machine, container = target
    if container.state != RESTARTING:
        return
    container.start_error = docker_networks.start_error(machine, container)
    if container.start_error or start(infra, machine, container):
        container.state = EXITED


# --- memory and power


def run_oom_killer(infra: Infrastructure, machine: Machine) -> None:
    """Simulate the kernel's OOM killer: kill the largest process until the machine has enough memory."""
    while memory.free_bytes(machine) < 0:
        victim = memory.select_oom_victim(machine)
        if victim is None:
            return
        container = engine_of(machine).containers.get(victim.owner)
        if container is None:
            virtual_machines.handle_oom_kill(infra, victim)
            continue
        oom_kill(infra, machine, container)


def oom_kill(infra: Infrastructure, machine: Machine, container: Container) -> None:
    """Kill a container's process because it, or its machine, ran out of memory."""
    container.out_of_memory = True
    subject = f"Container/{machine.name}/{container.spec.name}"
    infra.add_to_ledger(
        "container-out-of-memory", subject, (), container=container.spec.name, node=machine.name
    )
    handle_exit(infra, machine, container, SIGKILL_EXIT_CODE)


def cancel_image_operations(machine: Machine, *canceled: ImageOperation) -> None:
    """Cancel unfinished builds, pulls and pushes."""
    operations = engine_of(machine).operations
    for kind, operation in operations.items():
        if operation in canceled:
            operations[kind] = msgspec.structs.replace(operation, is_done=True, has_failed=True)


def handle_power_off(infra: Infrastructure, machine: Machine) -> None:
    """Handle a power loss: the processes are gone, but the state on disk still says that they run."""
    engine = engine_of(machine)
    cancel_image_operations(
        machine, *(operation for operation in engine.operations.values() if not operation.is_done)
    )
    if engine.filling is not None and not engine.filling.is_full:
        engine.filling = None
    for container in engine.containers.values():
        docker_scripts.end(infra, machine, container)
    reachability_changed(infra)


def handle_boot(infra: Infrastructure, machine: Machine) -> None:
    """Restore the daemon's state after a boot. Only containers with a restart policy start again."""
    for container in list(engine_of(machine).containers.values()):
        if container.is_running or container.state == RESTARTING:
            container.state, container.exit_code = EXITED, LOST_EXIT_CODE
            # The real exit time is unknown, so the daemon records the time at which it noticed.
            container.finished = infra.now
            needs_restart = container.spec.restart in ("always", "unless-stopped", "on-failure")
        else:
            needs_restart = container.spec.restart == "always" and container.state != CREATED
        if container.spec.auto_remove:
            remove(machine, container)
            continue
        if needs_restart:
            container.state = RESTARTING
            set_timer(infra, machine, container, "restarts", BOOT_RESTART_DELAY)


HANDLERS = {
    "docker/checks-dependencies": check_dependencies,
    "docker/leaks": leak_memory,
    "docker/process-ends": on_process_exit,
    "docker/removes": on_auto_remove,
    "docker/restarts": on_backoff_expired,
    "docker/script": run_script,
    "docker/serves": on_ready,
    "docker/stopped": on_stopped,
    "docker/takes-memory": on_allocate_memory,
}
