"""Control plane process faults.

A control plane node runs four processes, each a static pod that can fail independently. An exit takes effect
immediately: the etcd member stops responding, the API server's connections break, or the elected leader stops
working. The kubelet restarts the container after a delay, like any other, and counts a restart. Power loss is
different: all four run again once the machine has booted.
"""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Refused
from simulation.kube.api.health import API_SERVER
from simulation.kube.kubelet import kubelet
from simulation.kube.kubelet.state import KUBELET
from simulation.kube.kubelet.static_pods import file_source
from simulation.machines.machine import CONTROL_PLANE, process_of

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

ETCD = "etcd"
PROCESSES = (ETCD, API_SERVER, "kube-controller-manager", "kube-scheduler")


def kill_component(cluster: FaultsCluster, node: str, process: str) -> None:
    """Kill a control plane process. `on_component_exited` handles the effects."""
    machine = cluster.machines[node]
    if process in machine.stopped:
        since = machine.stopped[process]
        raise Refused("process-not-running", process=process, node=node, since=since)
    cause = cluster.fault("process-killed", f"Machine/{node}", process=process, node=node)
    stop_component(cluster, node, process, cause)


def stop_component(cluster: FaultsCluster, node: str, process: str, cause: int) -> None:
    """Stop a control plane process and its container."""
    machine = cluster.machines[node]
    for key in sorted(machine.processes):
        running_process = machine.processes.get(key)
        if running_process is not None and running_process.container == process:
            kubelet.kill_container_process(cluster, node, running_process.owner, process, cause)
    on_component_exited(cluster, node, process, cause)


def on_component_exited(cluster: FaultsCluster, node: str, process: str, cause: int = 0) -> None:
    """Take a control plane component out of service when its container exits. Ignore other containers."""
    machine = cluster.machines[node]
    is_component = machine.role == CONTROL_PLANE and process in PROCESSES
    if not is_component or process in machine.stopped:
        return
    machine.stopped[process] = cluster.now
    if process == ETCD and cluster.consensus.is_running(node):
        cluster.consensus.power_off(node, cluster.now)
    if process == API_SERVER and node in cluster.api.state.servers:
        cluster.api.on_server_crashed(cluster, node)
        cluster.server_health.process_ended(node)
    cluster.reality_changed(cause)


def on_component_started(cluster: FaultsCluster, node: str, process: str) -> None:
    """Put a stopped control plane component back in service when its container starts."""
    machine = cluster.machines[node]
    if process not in PROCESSES or process not in machine.stopped:
        return
    running_process = process_of(machine, process)
    if running_process is not None and f"/{process}:" not in running_process.image:
        # The static pod's manifest was edited, so the container runs a different image.
        return
    del machine.stopped[process]
    cause = cluster.add_to_ledger(
        "process-started", f"Machine/{node}", (), process=process, node=node
    )
    member = cluster.consensus.state.instances.get(node)
    if process == ETCD and member is not None and not member.running:
        cluster.consensus.power_on(node, cluster.now)
    if process == API_SERVER and node in cluster.api.state.servers:
        cluster.server_health.process_started(cluster, node, cause)
    cluster.reality_changed(cause)


def on_booted(cluster: FaultsCluster, node: str) -> None:
    """Start a booted machine's control plane processes, depending on how far it has joined."""
    machine = cluster.machines[node]
    if machine.role != CONTROL_PLANE:
        return
    instances = cluster.consensus.state.instances
    # These processes only come back if the kubelet gets as far as starting their containers.
    has_kubelet = KUBELET not in machine.stopped
    not_started = (
        file_source.changed_components(cluster, node, PROCESSES) if has_kubelet else PROCESSES
    )
    stopped_since = dict.fromkeys(not_started, cluster.now)
    if node in instances and not instances[node].running and ETCD not in stopped_since:
        cluster.consensus.power_on(node, cluster.now, before_ticks=True)
    if node in cluster.api.state.servers:
        machine.stopped |= stopped_since
        if API_SERVER not in stopped_since:
            cluster.server_health.process_started(cluster, node)
        return
    unjoined_processes = PROCESSES[1:] if node in instances else PROCESSES
    machine.stopped |= dict.fromkeys(unjoined_processes, cluster.now)


def on_power_lost(cluster: FaultsCluster, node: str) -> None:
    """Handle power loss on a control plane node."""
    if cluster.consensus.is_running(node):
        cluster.consensus.power_off(node, cluster.now)
    if node in cluster.api.state.servers:
        cluster.api.on_server_crashed(cluster, node)
        cluster.server_health.process_ended(node)
