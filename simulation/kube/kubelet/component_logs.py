"""Log storage for the cluster's own components, and the lines that they print when they start."""

from collections.abc import Sequence
from zlib import crc32

from msgspec import UNSET

from simulation.kernel.messages import message
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.log_buffer import append_log
from simulation.kube.limits import COMPONENT_LOG_LINES_MAX
from simulation.kube.rules.log_formats import json_log, klog
from simulation.machines.machine import process_key

LEASE_ATTEMPT_PREFIX = klog(
    "I", "leaderelection.go:257", "attempting to acquire leader lease kube-system/"
)
INGRESS_IMAGE = "registry.k8s.io/ingress-nginx/controller"
STARTUP_LINES = {
    "registry.k8s.io/coredns/coredns": (".:53", "CoreDNS-VERSION", "linux/amd64"),
    "registry.k8s.io/etcd": (
        json_log("info", "starting etcd server", {"local-server-version": "VERSION"}),
    ),
    INGRESS_IMAGE: (
        "NGINX Ingress controller",
        "  Release:       vVERSION",
        klog("I", "nginx.go:273", '"Starting NGINX Ingress controller"'),
    ),
    "registry.k8s.io/kube-controller-manager": (
        klog("I", "controllermanager.go:191", '"Starting" version="vVERSION"'),
        f"{LEASE_ATTEMPT_PREFIX}kube-controller-manager...",
    ),
    "registry.k8s.io/kube-scheduler": (
        klog("I", "server.go:175", '"Starting Kubernetes Scheduler" version="vVERSION"'),
        f"{LEASE_ATTEMPT_PREFIX}kube-scheduler...",
    ),
}


def startup_lines(image: str) -> list[str]:
    """Return the first lines of a component's log, or nothing if the image isn't a component's."""
    name, _, tag = image.partition("@")[0].partition(":")
    version = tag.removeprefix("v").partition("-")[0]
    note = [message("ingress-logs-failures")] if name == INGRESS_IMAGE else []
    return note + [line.replace("VERSION", version) for line in STARTUP_LINES.get(name, ())]


def write_log(
    cluster: KubeletCluster, node: str, pod: str, lines: Sequence[str], topic: str
) -> None:
    """Add lines to a component's log if it's running. See `NetworkCluster.log`."""
    kubelet = cluster.kubelets.state.kubelets.get(node)
    run = next((run for run in kubelet.pods.values() if run.key == pod), None) if kubelet else None
    if run is None or node not in cluster.machines:
        return
    spec = run.pod.spec.containers[0]
    container = run.container(spec.name)
    is_running = process_key(run.uid, spec.name) in cluster.machines[node].processes
    if container is None or not is_running or spec.image.partition(":")[0] not in STARTUP_LINES:
        return
    if not lines and topic not in (container.log_topics or ()):
        return
    if topic:
        topics = dict(container.log_topics or {})
        current_lines = {_checksum(line): line for line in lines}
        logged_checksums = set(topics.pop(topic, ()))
        lines = [
            line for checksum, line in current_lines.items() if checksum not in logged_checksums
        ]
        if current_lines:
            topics[topic] = list(current_lines)
        container.log_topics = dict(sorted(topics.items())) or UNSET
    append_log(container, cluster.now, lines)
    if container.log:
        del container.log[:-COMPONENT_LOG_LINES_MAX]


def drop_resolved_failures(cluster: KubeletCluster) -> None:
    """Remove resolved errors from the ingress controllers' logs, so that a new lab's warm-up doesn't look like an
    outage.
    """
    for kubelet in cluster.kubelets.state.kubelets.values():
        for run in kubelet.pods.values():
            for container in run.containers.values():
                if container.log and container.image.startswith(INGRESS_IMAGE):
                    topics = container.log_topics or {}
                    active_checksums = {checksum for topic in topics.values() for checksum in topic}
                    active_lines = [
                        line for line in container.log if _checksum(line.text) in active_checksums
                    ]
                    container.log = active_lines or UNSET


def _checksum(line: str) -> int:
    return crc32(line.encode(errors="replace"))
