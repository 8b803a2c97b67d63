"""Docker client.

Turns a command line into a sequence of calls to a server's engine. `run_read_only` handles read-only
commands. Any other command becomes an invocation, which the caller drives in lab time: it calls
`create_invocation`, then `resume_invocation` after each pause until no steps are left.
"""

from collections.abc import Callable

from simulation.containers import engine
from simulation.containers.docker_invocation import Invocation, Step
from simulation.containers.infrastructure import Infrastructure
from simulation.docker import formatter
from simulation.docker.commands import build, lifecycle, network, pull_push, system
from simulation.docker.commands.lifecycle import STOP_TIMEOUT
from simulation.docker.commands.read_only import READ_ONLY_COMMANDS, needs_invocation
from simulation.docker.invocation import StepHandler, Task
from simulation.docker.lookup import find_container, get_server
from simulation.docker.parser import DockerError, ParsedCommand, not_simulated_error, parse
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Record
from simulation.kernel.units import Duration
from simulation.machines.machine import Machine
from simulation.shell.streams import STDERR

NAME = "docker"
INTERRUPTED = 130

STEP_HANDLERS: dict[str, StepHandler] = {
    "build": build.start_build,
    "build/base": build.pull_base_layers,
    "build/done": build.finish_instruction,
    "build/export": build.export_image,
    "build/next": build.run_instruction,
    "build/stands": build.finish_base_image,
    "context use": system.context_use,
    "create": lifecycle.create,
    "exec": lifecycle.execute,
    "follow": lifecycle.attach,
    "gone": lifecycle.wait_until_stopped,
    "kill": lifecycle.kill,
    "login": system.login,
    "logout": system.logout,
    "logs": lifecycle.follow_logs,
    "network connect": network.connect,
    "network create": network.create,
    "network disconnect": network.disconnect,
    "network prune": network.prune,
    "network rm": network.remove,
    "not started": lifecycle.report_start_failures,
    "pause": lifecycle.pause,
    "prune": system.prune_containers,
    "prune images": pull_push.prune_images,
    "prune volumes": system.prune_volumes,
    "pull": pull_push.pull,
    "push": pull_push.push,
    "reclaimed": system.print_reclaimed_space,
    "rename": lifecycle.rename,
    "rm": lifecycle.remove,
    "rmi": pull_push.remove_image,
    "run": lifecycle.run,
    "say": lifecycle.report_started,
    "start": lifecycle.start,
    "stats": system.watch_stats,
    "stop": lifecycle.stop,
    "tag": pull_push.tag,
    "unpause": lifecycle.unpause,
    "volume create": system.volume_create,
    "volume rm": system.volume_remove,
    "wait": lifecycle.wait,
}

PER_ARGUMENT_VERBS = ("kill", "network rm", "pause", "rm", "rmi", "unpause", "volume rm", "wait")
"""Commands that run once for each argument, and continue if one fails."""
Plan = Callable[[ParsedCommand], list[Step]]


def _plan_run(call: ParsedCommand) -> list[Step]:
    steps = [Step("run"), Step("create"), Step("start")]
    return steps if call.bool_flag("detach") else [*steps, Step("follow")]


def _plan_start(call: ParsedCommand) -> list[Step]:
    if call.bool_flag("attach") or call.bool_flag("interactive"):
        return [Step("start", call.args[:1]), Step("follow", call.args[:1])]
    return [step for ref in call.args for step in (Step("start", (ref,)), Step("say", (ref,)))]


def _plan_restart(call: ParsedCommand) -> list[Step]:
    starts = [step for ref in call.args for step in (Step("start", (ref,)), Step("say", (ref,)))]
    return [Step("stop", call.args), *starts]


def _plan_prune(call: ParsedCommand) -> list[Step]:
    steps = {
        "container prune": ["prune"],
        "image prune": ["prune images"],
        "system prune": [
            "prune",
            "network prune",
            "prune images",
            *(["prune volumes"] if call.bool_flag("volumes") else []),
        ],
    }
    return [*(Step(each) for each in steps[call.typed_name]), Step("reclaimed")]


PLANS: dict[str, Plan] = {
    "attach": lambda call: [Step("follow", call.args)],
    "create": lambda call: [Step("run"), Step("create")],
    "exec": lambda call: [Step("exec", call.args[:1])],
    "logs": lambda call: [Step("logs", call.args)],
    "prune": _plan_prune,
    "restart": _plan_restart,
    "run": _plan_run,
    "start": _plan_start,
    "stats": lambda call: [Step("stats")],
    "stop": lambda call: [Step("stop", call.args)],
}
"""Custom plans. By default, a command is a single step of the same name with all its arguments."""
NO_STEP_ARGUMENT_VERBS = ("build", "login", "logout", "volume create")


def _plan(call: ParsedCommand) -> list[Step]:
    if call.verb in PLANS:
        return PLANS[call.verb](call)
    if call.verb in PER_ARGUMENT_VERBS:
        return [Step(call.verb, (ref,)) for ref in call.args]
    return [Step(call.verb, () if call.verb in NO_STEP_ARGUMENT_VERBS else call.args)]


class ReadResult(Record):
    """The output of a read-only command."""

    stdout: str = ""
    stderr: str = ""
    exit_code: int = 0
    needs_invocation: bool = False
    """The command takes lab time or changes state, so it has to run as an invocation."""
    mistyped: bool = False


def run_read_only(infra: Infrastructure, words: tuple[str, ...]) -> ReadResult:
    """Run a read-only command and return its output."""
    try:
        call = parse(words)
        # Only an invocation knows the working directory, where an env file is.
        if call.verb == "exec" and not call.bool_flag("detach") and "env-file" not in call.flags:
            server, env = get_server(infra, call), call.flag_values("env")
            output = lifecycle.exec_result(infra, server, call, env)
            return ReadResult(output.stdout, output.stderr, output.exit_code, output.waits)
        if needs_invocation(call):
            return ReadResult(needs_invocation=True)
        return ReadResult(READ_ONLY_COMMANDS[call.verb](infra, call))
    except DockerError as error:
        return ReadResult("", f"{error.text}\n", error.exit_code, mistyped=error.mistyped)


class StepResult(Record):
    """The result of resuming an invocation."""

    lines: tuple[tuple[str, str], ...]
    """The output, as (stream, text) pairs."""
    pause: Duration | None
    """How long to wait before resuming, or None if the command has finished."""


def create_invocation(words: tuple[str, ...]) -> Invocation:
    """Plan the steps of a command line. Raise DockerError if it is invalid."""
    call = parse(words)
    invocation = Invocation(tuple(words), steps=_plan(call))
    invocation.is_endless = call.verb in ("logs", "stats")
    return invocation


def refuse_piped_input(words: tuple[str, ...], stdin: str) -> None:
    """Raise DockerError if stdin is piped to `docker run -i` or `docker start -i`, which isn't simulated."""
    call = parse(words)
    if stdin and call.verb in ("run", "start") and call.bool_flag("interactive"):
        raise not_simulated_error(
            f"… | docker {call.verb} -i", "… | docker exec -i CONTAINER COMMAND"
        )


def resume_invocation(infra: Infrastructure, invocation: Invocation) -> StepResult:
    """Run the steps that are due now."""
    call = parse(invocation.argv)
    needs_server = call.verb != "context use" or not infra.servers()
    try:
        machine = get_server(infra, call) if needs_server else _first_server(infra)
    except DockerError as error:
        invocation.steps, invocation.exit_code = [], error.exit_code
        return StepResult(((STDERR, error.text),), None)
    task = Task(infra, machine, invocation, call)
    while invocation.steps:
        task.step = invocation.steps.pop(0)
        try:
            pause = STEP_HANDLERS[task.step.action](task, *task.step.arguments)
        except DockerError as error:
            task.print_error(error.text, error.exit_code)
            if call.verb == "start" and task.step.action == "start":
                _record_start_failure(invocation, task.step.arguments)
            elif call.verb not in PER_ARGUMENT_VERBS:
                invocation.steps = []
            pause = 0
        except Refused as refused:
            task.print_error(formatter.limit_message(refused.reason))
            invocation.steps, pause = [], 0
        if pause:
            return StepResult(tuple(task.lines), pause)
    return StepResult(tuple(task.lines), None)


def _record_start_failure(invocation: Invocation, refs: tuple[str, ...]) -> None:
    """Continue with the remaining containers, and report all failures together at the end."""
    remaining_steps = [step for step in invocation.steps if step.arguments != refs]
    failed_refs: tuple[str, ...] = ()
    if remaining_steps and remaining_steps[-1].action == "not started":
        failed_refs = remaining_steps.pop().arguments
    invocation.steps = [*remaining_steps, Step("not started", failed_refs + refs)]


def interrupt_invocation(infra: Infrastructure, invocation: Invocation) -> None:
    """Handle Ctrl-C: cancel a build, pull or push, or stop the attached container."""
    call = parse(invocation.argv)
    machine = infra.machines.get(call.context or infra.outside.context)
    if machine is None or machine.docker is None or not machine.is_on or not invocation.steps:
        return
    if invocation.image_operation is not None:
        engine.cancel_image_operations(machine, invocation.image_operation)
        return
    if call.verb not in ("attach", "run", "start"):
        return
    container = find_container(
        machine, invocation.container or (call.args[0] if call.verb != "run" else "")
    )
    if container is None or not container.is_running:
        return
    if engine.handles_signals(infra, machine, container):
        engine.stop(infra, machine, container, STOP_TIMEOUT)


def is_mutating(words: tuple[str, ...]) -> bool:
    """Return whether a command line changes something, rather than only reading or watching."""
    return parse(words).verb not in (*READ_ONLY_COMMANDS, "wait", "attach")


def _first_server(infra: Infrastructure) -> Machine:
    return infra.machines[infra.servers()[0]]
