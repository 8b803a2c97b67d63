"""Well-known files on a node: those of kubeadm, the kubelet and the container runtime.

They are generated on each read, so they show the current state. Nothing depends on them, so they are read-only.
"""

from collections.abc import Iterator
from typing import Any

from msgspec import UNSET

from simulation.formats.yaml_emitter import to_yaml
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.kubelet.logs import list_stored_logs
from simulation.kube.kubelet.pod_state import PodRun
from simulation.kube.kubelet.static_pods.file_source import STATIC_POD_PATH
from simulation.kube.kubelet.volumes.filesystem import Mount
from simulation.kube.network.dns.pod_config import (
    NAMESERVER,
    UPSTREAM_NAMESERVER,
    render_hosts_file,
)
from simulation.kube.rules.hostnames import CLUSTER_DOMAIN
from simulation.kube.world import World
from simulation.kubectl.errors import API_ENDPOINT
from simulation.machines.machine import CONTROL_PLANE

KEPT = ("/etc/kubernetes/", "/var/lib/kubelet/", "/var/log/containers/", "/var/log/pods/")
"""Folders whose files belong to the node's own programs."""
SOCKET = "unix:///run/containerd/containerd.sock"
HASH = "kubernetes.io/config.hash"
GIVEN_BY_SERVER = (
    "nodeName",
    "preemptionPolicy",
    "tolerations",
    "serviceAccount",
    "serviceAccountName",
)
"""Fields of a static pod that its file has not."""


def mounted_paths(mount: Mount) -> Iterator[str]:
    """Return where these files appear in a container that mounts one of the node's directories."""
    for folder in KEPT:
        if folder.startswith(f"{mount.below}/"):
            yield mount.path + folder.removeprefix(mount.below)
        elif mount.below.startswith(folder):
            yield f"{mount.path}/"


def files_of(world: World, node: str) -> dict[str, str]:
    """Return the files of a node by their paths."""
    machine, kubelet = world.machines[node], world.kubelets.get(node)
    found = {
        f"{STATIC_POD_PATH}/": "",
        "/etc/hosts": f"127.0.0.1 localhost\n{machine.address} {node}\n",
        "/etc/kubernetes/kubelet.conf": to_yaml(_client(f"system:node:{node}")),
        "/etc/resolv.conf": f"nameserver {UPSTREAM_NAMESERVER}\n",
        "/var/lib/kubelet/config.yaml": to_yaml(CONFIG),
    }
    if machine.role == CONTROL_PLANE:
        found["/etc/kubernetes/admin.conf"] = to_yaml(_client("kubernetes-admin"))
    for run in kubelet.pods.values():
        found |= _of_pod(world, run)
    return found | default_manifests(world, node)


def default_manifests(world: World, node: str) -> dict[str, str]:
    """Return a node's original static pod manifests. Once one is changed, all become ordinary files."""
    kubelet, found = world.kubelets.get(node), dict[str, str]()
    for run in kubelet.pods.values() if kubelet.manifests is UNSET else ():
        if run.is_static:
            name = run.pod.spec.containers[0].name
            found[f"{STATIC_POD_PATH}/{name}.yaml"] = _manifest(world, run, name)
    return found


CONFIG: dict[str, Any] = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "cgroupDriver": "systemd",
    "clusterDNS": [NAMESERVER],
    "clusterDomain": CLUSTER_DOMAIN,
    "containerRuntimeEndpoint": SOCKET,
    "kind": "KubeletConfiguration",
    "rotateCertificates": True,
    "staticPodPath": STATIC_POD_PATH,
}


def _client(user: str) -> dict[str, Any]:
    """Return how a program of the node finds the API server; the certificates are in no file here."""
    return {
        "apiVersion": "v1",
        "clusters": [{"cluster": {"server": f"https://{API_ENDPOINT}"}, "name": "kubernetes"}],
        "contexts": [
            {"context": {"cluster": "kubernetes", "user": user}, "name": f"{user}@kubernetes"}
        ],
        "current-context": f"{user}@kubernetes",
        "kind": "Config",
        "users": [{"name": user, "user": {}}],
    }


def _of_pod(world: World, run: PodRun) -> dict[str, str]:
    """Return the files that a node has for one of its pods."""
    meta = run.pod.metadata
    uid = meta.annotations.get(HASH, meta.uid)
    found = {f"/var/lib/kubelet/pods/{uid}/etc-hosts": render_hosts_file(run.pod, run.ip)}
    for path, text in run.written.items():
        found[f"/var/lib/kubelet/pods/{uid}/volumes/kubernetes.io~empty-dir{path}"] = text
    for name, number, text in _logs(world, run):
        found[f"/var/log/pods/{meta.namespace}_{meta.name}_{uid}/{name}/{number}.log"] = text
        found[f"/var/log/containers/{meta.name}_{meta.namespace}_{name}.log"] = text
    return found


def _manifest(world: World, run: PodRun, name: str) -> str:
    content = to_json(run.pod, world.calendar)
    spec = {
        field: value for field, value in content["spec"].items() if field not in GIVEN_BY_SERVER
    }
    meta = {"labels": run.pod.metadata.labels, "name": name, "namespace": "kube-system"}
    return to_yaml({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec})


def _logs(world: World, run: PodRun) -> Iterator[tuple[str, int, str]]:
    """Return the logs of a pod's containers as the container runtime writes them."""
    if any("hostPath" in each for each in run.pod.spec.rest.get("volumes") or ()):
        # Its program may read the logs of others, and they would be read for its own log.
        return
    for name, number, lines in list_stored_logs(world, run.pod):
        text = "".join(
            f"{world.calendar.rfc3339(line.at)[:-1]}.{line.at % 1000:03d}000000Z stdout F {line.text}\n"
            for line in lines
        )
        yield name, number, text
