"""Recovery of running containers after a kubelet outage or a change to their files."""

from collections.abc import Mapping

from simulation.kernel.units import Instant
from simulation.kube.kubelet import (
    probing,
    waiting,
)
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.containers import (
    WAITING_IN_VAIN,
    advance,
    await_program,
    catch_up,
    with_settings,
)
from simulation.kube.kubelet.outcomes import answered
from simulation.kube.kubelet.pages import is_web_server
from simulation.kube.kubelet.probes import file_of
from simulation.kube.kubelet.reports import quiet, report
from simulation.kube.kubelet.restarting import restart_later, starts_again
from simulation.kube.kubelet.stages import (
    ContainerRun,
    KubeletState,
    PodRun,
    definition_of,
    spec_of,
)
from simulation.kube.kubelet.steps import notice
from simulation.kube.rules.programs import program_of


def resume(cluster: KubeletCluster, kubelet: KubeletState, run: PodRun) -> None:
    """Resume managing a pod's containers after a kubelet outage.

    Running containers keep running and are probed from now on. Exits during the outage are handled now, and
    interrupted operations start over.
    """
    for each in run.runs():
        if each.ended_at >= 0:
            each.attempt += 1
            notice(cluster, kubelet, run, each)
        elif each.stage == "running":
            _rearm(cluster, kubelet, run, each)
            catch_up(cluster, kubelet, run, each)
        elif each.stage in UNDER_WAY:
            each.attempt += 1
            each.stage = "waiting"
        elif each.stage in ("exited", "crash-backoff") and each.ended is not None:
            if starts_again(run, each, each.ended.exit_code):
                each.attempt += 1
                restart_later(cluster, kubelet, run, each, each.ended.finished)
    advance(cluster, kubelet, run)
    report(cluster, kubelet, run)


UNDER_WAY = ("pulling", "starting", *(each for each in WAITING_IN_VAIN if each != "crash-backoff"))


def look_again(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    writer: ContainerRun,
    written: Mapping[str, str | None],
) -> None:
    """Recompute probe results after files were written in a container."""
    for each in run.runs():
        container = spec_of(run, each.name)
        probes = (container.startup_probe, container.liveness_probe, container.readiness_probe)
        known = [probe for probe in probes if probe is not None]
        by_file = each is writer and any(file_of(probe) in written for probe in known)
        by_page = any(probe.http_get for probe in known) and is_web_server(run, each)
        if each.stage == "running" and each.ended_at < 0 and (by_file or by_page):
            quiet(cluster, run, each.name)
            _rearm(cluster, kubelet, run, each, each.started)


def _rearm(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    probed_since: Instant | None = None,
) -> None:
    """Set the timers of a container that runs, counted from when it was started."""
    container = definition_of(run, each)
    usual = program_of(container, cluster.dice)
    behaviour = with_settings(cluster, kubelet, run, each, usual)
    each.attempt += 1
    await_program(cluster, kubelet, run, each, answered(each, behaviour))
    if behaviour.waits is not None and each.wait is not None:
        waiting.ask(cluster, kubelet, run, each, behaviour.waits)
    probing.begin(cluster, kubelet, run, each, container, behaviour, probed_since)
