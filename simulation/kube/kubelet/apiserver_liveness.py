"""Liveness probes for the API server, whose health depends on etcd.

Most probe results are computed when a container starts (see `prober`). An API server's result depends on its
etcd, which can fail and recover at any time. So `api/health.py` calls this module to find out when the
failure threshold will be reached, and again when it is.
"""

from simulation.kernel.units import Instant
from simulation.kube.kubelet import containers
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun, spec_of
from simulation.kube.kubelet.prober import probes
from simulation.machines.machine import process_of


def _run_of(
    cluster: KubeletCluster, node: str, container: str
) -> tuple[KubeletState, PodRun, ContainerRun] | None:
    process = process_of(cluster.machines[node], container)
    if process is None:
        return None
    kubelet = cluster.kubelets.get(node)
    run = kubelet.pods.get(process.owner)
    each = run.container(container) if run is not None else None
    return None if run is None or each is None else (kubelet, run, each)


def liveness_failure_time(
    cluster: KubeletCluster, node: str, container: str, since: Instant
) -> Instant | None:
    """Return when a liveness probe that starts failing at an instant reaches its failure threshold."""
    found = _run_of(cluster, node, container)
    probe = spec_of(found[1], container).liveness_probe if found else None
    if found is None or probe is None:
        return None
    return probes.threshold_reached_at(probe, found[2].started, since, probe.failure_threshold)


def fail_liveness_probe(cluster: KubeletCluster, node: str, container: str, text: str) -> None:
    """Restart a container whose liveness probe reached its failure threshold."""
    found = _run_of(cluster, node, container)
    if found is not None:
        containers.on_probe_failed(cluster, *found, "Liveness", text)
