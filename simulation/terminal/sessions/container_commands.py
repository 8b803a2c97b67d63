"""Runs containers' commands with the terminal's shell and programs.

The kubelet calls this when a container starts, and so does anything that reads the container's log.
"""

from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kernel.limits import SCRIPT_WORK_MAX
from simulation.kernel.messages import message
from simulation.kernel.reasons import Refused
from simulation.kernel.units import Instant
from simulation.kube.kubelet.pod_state import ProgramResult, ScriptResult
from simulation.kube.objects.pod import Pod
from simulation.kubectl.errors import internal_error_text, summarize_exception
from simulation.kubectl.printers.message_size import truncate_to_bytes
from simulation.shell.errors import CommandError
from simulation.terminal.hosts import entrypoint
from simulation.terminal.limits import ANSWER_BYTES_MAX
from simulation.terminal.programs import network
from simulation.terminal.programs.urls import parse_url
from simulation.terminal.world import TerminalWorld


def run_network_command(
    world: TerminalWorld, pod: Pod, words: tuple[str, ...]
) -> ProgramResult | None:
    """Return the result of a pod's one-off network command, or None if it is unknown.

    A ClusterLab bug ends the program, not the lab.
    """
    try:
        if network.calls_external_site(world, pod, words):
            return _brought(words)
        with use_budget(Budget(SCRIPT_WORK_MAX)):
            output = network.run_network_program(world, pod, words)
    except BudgetExceeded:
        return ProgramResult(message("over-budget") + "\n", 1, 0)
    except CommandError as problem:
        return ProgramResult(f"{problem.text}\n", problem.exit_code, 0)
    except (AssertionError, Refused):
        raise
    except Exception as problem:
        return ProgramResult(f"{internal_error_text(summarize_exception(problem))}\n", 1, 0)
    text = truncate_to_bytes(output.stderr + output.stdout, ANSWER_BYTES_MAX)
    saved = {path: text or "" for path, text in output.written.items()}
    return ProgramResult(text, output.exit_code, output.took_ms, saved=saved)


def _brought(words: tuple[str, ...]) -> ProgramResult | None:
    """Return a stand-in for a page of the world outside that a program saves, None if it saves none."""
    name = network.download_path(words)
    if not name:
        return None
    host = parse_url(words[-1]).host
    page = f"<html><head><title>http://{host}</title></head></html>\n"
    return ProgramResult(f"Connecting to {host}\n'{name}' saved\n", 0, 0, saved={name: page})


def run_entrypoint(
    world: TerminalWorld,
    pod: Pod,
    name: str,
    words: tuple[str, ...],
    begun: Instant,
    until: Instant,
) -> ScriptResult | None:
    """Return what a container's command does between two instants, or None if it is unknown."""
    try:
        return entrypoint.simulate_entrypoint(world, pod, name, words, begun, until)
    except RecursionError:
        # The limits on nesting apply to each language separately, so a script can still exhaust the stack.
        return None
