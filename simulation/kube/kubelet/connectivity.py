"""Connectivity from an API server to a kubelet, for logs, exec, port-forward and similar requests.

These requests depend on the real network, not on the Node's status: a Ready node may refuse them, and an
Unknown node may respond.
"""

from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.state import RUNTIME

KUBELET_PORT = 10250


def dial_error(cluster: KubeletCluster, server: str, node: str) -> str:
    """Return what dialling a node's kubelet from an API server ends with, empty if it answers."""
    machine = cluster.machines.get(node)
    if machine is None:
        return f"dial tcp: lookup {node}: no such host"
    prefix = f"dial tcp {machine.address}:{KUBELET_PORT}: "
    if not machine.is_on or not cluster.links.both_ways(server, node):
        # ARP finds no neighbour with the machine's address.
        return prefix + "connect: no route to host"
    if not cluster.kubelets.is_alive(cluster, node):
        return prefix + "connect: connection refused"
    return ""


def runtime_error(cluster: KubeletCluster, node: str) -> str:
    """Return what a kubelet that answers says when its container runtime does not."""
    machine = cluster.machines.get(node)
    if machine is None or RUNTIME not in machine.stopped:
        return ""
    return (
        'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while '
        'dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'
    )


def logs_error(cluster: KubeletCluster, server: str, node: str, pod: str, container: str) -> str:
    """Return what an API server answers when a kubelet cannot be asked for a log, empty if it can.

    pod: namespace/name.
    """
    trouble = dial_error(cluster, server, node)
    if not trouble:
        return ""
    machine = cluster.machines.get(node)
    address = machine.address if machine is not None else node
    url = f"https://{address}:{KUBELET_PORT}/containerLogs/{pod}/{container}"
    return f'Get "{url}": {trouble}'


def exec_error(cluster: KubeletCluster, server: str, node: str) -> str:
    """Return the line kubectl exec prints when a container cannot be entered, empty if it can."""
    trouble = dial_error(cluster, server, node)
    if trouble:
        return f"Error from server: error dialing backend: {trouble}"
    trouble = runtime_error(cluster, node)
    return f"error: Internal error occurred: {trouble}" if trouble else ""
