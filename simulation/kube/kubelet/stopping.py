"""Pod termination: SIGTERM, SIGKILL after the grace period, then cleanup.

The grace period starts when the kubelet sees the deletion, and includes the preStop hook. A process exits on
its own or from the signal. The kubelet then notices the exit and calls `finish_termination`.
"""

from simulation.kernel.dice import Dice
from simulation.kernel.timeline import Phase
from simulation.kernel.units import SECOND, Duration
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.outcomes import ends_in, exit_code_of
from simulation.kube.kubelet.reports import event, quiet, report
from simulation.kube.kubelet.stages import (
    CLEANUP_TIME,
    TERM_MINIMUM,
    ContainerRun,
    KubeletState,
    PodRun,
    definition_of,
)
from simulation.kube.kubelet.steps import notice
from simulation.kube.limits import SECONDS_MAX
from simulation.kube.objects.pod import Container
from simulation.kube.rules.programs import program_of
from simulation.machines import runtime
from simulation.machines.images import Behavior, behavior_of

_NO_DICE = Dice(0)
"""Well-known images need no roll."""


def grace_of(run: PodRun) -> Duration:
    """Return how long a pod's containers have to exit after SIGTERM."""
    if run.grace >= 0:
        return max(run.grace, TERM_MINIMUM)
    asked = run.pod.metadata.deletion_grace_period_seconds
    if asked is None:
        asked = run.pod.spec.termination_grace_period_seconds
    return grace_from(30 if asked is None else asked)


def grace_from(seconds: int) -> Duration:
    """Convert a grace period in seconds to a duration."""
    return max(min(seconds, SECONDS_MAX) * SECOND, TERM_MINIMUM)


def stop(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Stop all containers of a pod. The grace period starts when the kubelet sees the request."""
    run.stage = "stopping"
    run.attempt += 1
    quiet(cluster, run)
    grace = grace_of(run)
    alive = [each for each in run.runs() if each.stage in ("running", "stopping")]
    for each in alive:
        if each.stage == "running":
            text = f"Stopping container {each.name}"
            event(cluster, run, "Normal", "Killing", text)
        terminate(cluster, kubelet, run, each, grace)
    for each in run.runs():
        if each not in alive:
            quiet(cluster, run, each.name)
            each.attempt += 1
    if not alive:
        finish_stop(cluster, kubelet, run)
    report(cluster, kubelet, run)


def terminate(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    grace: Duration,
) -> None:
    """Send SIGTERM, then SIGKILL when the grace period expires."""
    container = definition_of(run, each)
    behaviour = program_of(container, cluster.dice)
    hook = hook_time(container, "preStop")
    if hook_fails(container, "preStop", behaviour):
        event(cluster, run, "Warning", "FailedPreStopHook", "PreStopHook failed")
    quiet(cluster, run, each.name)
    each.attempt += 1
    each.stage = "stopping"
    machine = cluster.machines[kubelet.node]
    if each.ended_at >= 0:
        # It had ended by itself, and nobody had noticed yet.
        notice(cluster, kubelet, run, each)
        return
    ending = runtime.stop(machine, run.uid, each.name, behaviour, hook, grace)
    if ending.was_running:
        cluster.serves_otherwise(run.key)
    own = ends_in(cluster, each, behaviour)
    if own is not None and own < ending.after:
        after, code = own, exit_code_of(cluster, run, each)
    else:
        after, code = ending.after, ending.exit_code
    data = (run.uid, each.name, each.attempt, code)
    due = cluster.now + after
    cluster.timeline.at(due, "kubelet/process-killed", kubelet.node, data, Phase.REALITY)


def hook_time(container: Container, name: str) -> Duration:
    """Return how long a hook takes, preStop or postStart, as far as it only sleeps."""
    hook = (container.rest.get("lifecycle") or {}).get(name) or {}
    if "sleep" in hook:
        return int((hook["sleep"] or {}).get("seconds") or 0) * SECOND
    command = tuple(map(str, (hook.get("exec") or {}).get("command") or ()))
    if not command:
        return 0
    behaviour = behavior_of("busybox:1", command, (), _NO_DICE)
    return behaviour.exits_after or 0


def hook_fails(container: Container, name: str, program: Behavior) -> bool:
    """Tell whether a hook ends with an error: a command that does, or a port where nobody listens."""
    hook = (container.rest.get("lifecycle") or {}).get(name) or {}
    asked = (hook.get("httpGet") or {}).get("port")
    if asked is not None:
        named = {each.name: each.container_port for each in container.ports if each.name}
        port = asked if isinstance(asked, int) else named.get(str(asked), 0)
        return program.ports is not None and port not in program.ports
    command = tuple(map(str, (hook.get("exec") or {}).get("command") or ()))
    if not command:
        return False
    behaviour = behavior_of("busybox:1", command, (), _NO_DICE)
    return behaviour.exits_after is not None and behaviour.exit_code != 0


def finish_stop(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Clean up after all containers have exited, then report to the API server."""
    run.stage = "stopped"
    run.attempt += 1
    wait = cluster.dice.between(*CLEANUP_TIME, "pod cleanup", run.uid)
    data = (run.uid, "", run.attempt)
    cluster.timeline.at(cluster.now + wait, "kubelet/cleaned-up", kubelet.node, data)
