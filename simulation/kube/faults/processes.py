"""Process faults: kill a process, start it or make it leak memory.

A container is one process of a pod; a service is a process that runs on every machine. For control plane
processes, see `faults/control_plane.py`.
"""

from typing import TYPE_CHECKING

from msgspec import UNSET

from simulation.containers.runtime import SIGKILL_EXIT_CODE
from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event
from simulation.kernel.units import SECOND, Duration
from simulation.kube.faults import control_plane
from simulation.kube.kubelet import kubelet, outages
from simulation.kube.kubelet.config_file import find_config_error
from simulation.kube.kubelet.state import KUBELET, RUNTIME
from simulation.kube.network.traffic import solver
from simulation.kube.objects.pod import Pod
from simulation.machines.machine import CONTROL_PLANE, Machine, processes_of

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

KUBE_PROXY = "kube-proxy"
SERVICES = (KUBELET, RUNTIME, KUBE_PROXY)
"""The services that run on every machine and can be killed individually."""
KUBELET_RESTART_DELAY: Duration = 10 * SECOND
"""RestartSec in kubelet.service."""


def leak_memory(cluster: FaultsCluster, pod_key: str, memory: int) -> None:
    """Increase a pod's memory use to simulate a leak."""
    pod = cluster.store.get(Pod, pod_key)
    if pod is None:
        cluster.refuse_missing("Pod", pod_key)
    machine = cluster.machines.get(pod.spec.node_name)
    processes = processes_of(machine, pod.metadata.uid) if machine else []
    if machine is None or not processes:
        raise Refused("container-not-running", pod=pod_key)
    if not 0 < memory <= machine.memory:
        raise Refused("leak-out-of-range", node=machine.name, limit_bytes=machine.memory)
    cluster.fault("memory-leaks", f"Pod/{pod_key}", pod=pod_key, bytes=memory)
    processes[0].memory += memory
    cluster.on_usage_increased(machine.name)


def kill_container(
    cluster: FaultsCluster, pod_key: str, container: str, code: int = SIGKILL_EXIT_CODE
) -> None:
    """Kill a container's process; the kubelet sees it and restarts the container."""
    pod = cluster.store.get(Pod, pod_key)
    if pod is None:
        cluster.refuse_missing("Pod", pod_key)
    machine = cluster.machines.get(pod.spec.node_name)
    processes = processes_of(machine, pod.metadata.uid) if machine else []
    matching_processes = [
        each for each in processes if not container or each.container == container
    ]
    if machine is None or not matching_processes:
        raise Refused("container-not-running", pod=pod_key)
    cause = cluster.fault("container-killed", f"Pod/{pod_key}", pod=pod_key)
    kubelet.kill_container_process(
        cluster, machine.name, pod.metadata.uid, matching_processes[0].container, cause, code
    )
    cluster.traffic_changed(cause)


def kill_process(cluster: FaultsCluster, name: str, process: str) -> None:
    """Kill a system service on a machine. Whatever it managed keeps running."""
    machine = _require_machine(cluster, name, process)
    if process in control_plane.PROCESSES:
        control_plane.kill_component(cluster, name, process)
        return
    if process == KUBELET and cluster.kubelets.get(name).start_error:
        # It isn't running, but systemd stops trying to start it.
        cluster.kubelets.get(name).start_error = UNSET
        machine.stopped[process] = cluster.now
        return
    if process in machine.stopped:
        since = machine.stopped[process]
        raise Refused("process-not-running", process=process, node=name, since=since)
    cause = cluster.fault("process-killed", f"Machine/{name}", process=process, node=name)
    machine.stopped[process] = cluster.now
    if process == KUBE_PROXY:
        _kill_proxy(cluster, machine, cause)
    else:
        outages.on_service_stopped(cluster, name, process)
    cluster.reality_changed(cause)


def start_process(cluster: FaultsCluster, name: str, process: str) -> None:
    """Restart a service that was killed."""
    machine = _require_machine(cluster, name, process)
    if process not in machine.stopped:
        raise Refused("process-runs", process=process, node=name)
    if process in control_plane.PROCESSES:
        raise Refused("process-started-by-kubelet", process=process, node=name)
    if process == KUBELET and fail_on_bad_config(cluster, machine, ()):
        return
    cause = cluster.fault("process-started", f"Machine/{name}", process=process, node=name)
    del machine.stopped[process]
    if process == KUBE_PROXY:
        _unfreeze_proxy(cluster, name)
    else:
        outages.on_service_started(cluster, name, process)
    cluster.reality_changed(cause)


def fail_on_bad_config(cluster: FaultsCluster, machine: Machine, causes: tuple[int, ...]) -> bool:
    """Fail a kubelet's startup if its configuration is invalid. Return whether it failed."""
    state = cluster.kubelets.state.kubelets.get(machine.name)
    if state is None:
        return False
    state.start_error = find_config_error(state) or UNSET
    if state.start_error:
        machine.stopped[KUBELET] = cluster.now
        cluster.add_to_ledger(
            "kubelet-config-invalid", f"Machine/{machine.name}", causes, node=machine.name
        )
    return bool(state.start_error)


def write_kubelet_config(cluster: FaultsCluster, name: str, text: str | None) -> None:
    """Write or remove a kubelet's configuration file, which takes effect when the kubelet next starts."""
    state = cluster.kubelets.get(name)
    state.config = text
    if state.start_error:
        # systemd keeps retrying, but only the first attempt after a change needs to be simulated.
        elapsed = (cluster.now - cluster.machines[name].stopped[KUBELET]) % KUBELET_RESTART_DELAY
        due = cluster.now + KUBELET_RESTART_DELAY - elapsed
        cluster.timeline.at(due, "machine/kubelet-retry", name)


def _retry_kubelet(cluster: FaultsCluster, event: Event) -> None:
    state = cluster.kubelets.state.kubelets.get(event.subject)
    if state is not None and state.start_error and state.start_error != find_config_error(state):
        start_process(cluster, event.subject, KUBELET)


def _require_machine(cluster: FaultsCluster, name: str, process: str) -> Machine:
    machine = cluster.machine(name)
    is_control_plane = machine.role == CONTROL_PLANE
    if process not in (*SERVICES, *(control_plane.PROCESSES if is_control_plane else ())):
        raise Refused("process-unknown", process=process, node=name)
    if not machine.is_on:
        raise Refused("process-on-machine-off", node=name)
    return machine


def _kill_proxy(cluster: FaultsCluster, machine: Machine, cause: int) -> None:
    """Kill kube-proxy. Its iptables rules stay in place until the kubelet restarts it."""
    solver.freeze_proxy_cache(cluster, machine.name)
    for key in sorted(machine.processes):
        process = machine.processes[key]
        if process.container == KUBE_PROXY:
            kubelet.kill_container_process(cluster, machine.name, process.owner, KUBE_PROXY, cause)


def _unfreeze_proxy(cluster: FaultsCluster, name: str) -> None:
    if cluster.watches.is_connected(name):
        solver.unfreeze_proxy_cache(cluster, name)


def on_watch_connected(cluster: FaultsCluster, name: str) -> None:
    """Resume updates for a machine whose watch has reconnected, including its kube-proxy if that is running."""
    processes = cluster.machines[name].processes.values()
    if any(each.container == KUBE_PROXY for each in processes):
        solver.unfreeze_proxy_cache(cluster, name)


def on_container_started(cluster: FaultsCluster, name: str, container: str) -> None:
    """Resume syncing a machine's proxy rules if the started container is kube-proxy."""
    if container != KUBE_PROXY:
        return
    if cluster.machines[name].stopped.pop(KUBE_PROXY, None) is not None:
        cluster.add_to_ledger(
            "process-started", f"Machine/{name}", (), process=KUBE_PROXY, node=name
        )
    _unfreeze_proxy(cluster, name)


def on_container_exited(cluster: FaultsCluster, name: str, container: str) -> None:
    """Freeze a machine's proxy rules if it no longer has a running kube-proxy."""
    if container == KUBE_PROXY and name not in cluster.traffic.state.frozen:
        solver.freeze_proxy_cache(cluster, name)


HANDLERS = {"machine/kubelet-retry": _retry_kubelet}
