"""Makes an unknown program behave as its workload's annotations describe it.

A description states what was true of the app all along, so it applies to running containers without a restart.
"""

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers.apps.protocol import Startup
from simulation.kernel.timeline import Event
from simulation.kube.kubelet import environment, history, recovery
from simulation.kube.kubelet.app_state import AppRun
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    effective_spec,
    spec_of,
)
from simulation.kube.kubelet.programs import described
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.objects.kinds import key_of, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.app_description import (
    NEEDS,
    NO_DESCRIPTION,
    Description,
    find_unknown_app,
    is_unknown,
    list_probed_ports,
    read_annotations,
    resolve_needs,
)
from simulation.kube.rules.container_process import assumed_ports, memory_budget
from simulation.kube.store.descriptions import description_of
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.kube.store.owners import top_level_of
from simulation.kube.store.store import Change
from simulation.machines.machine import process_key


def on_commit(cluster: KubeletCluster, change: Change) -> None:
    """Update the programs of a workload whose description has changed."""
    old, new = change.old, change.new
    if old is None or new is None or old.metadata.annotations == new.metadata.annotations:
        return
    if read_annotations(old.metadata.annotations) == read_annotations(new.metadata.annotations):
        return
    for _, pod in cluster.store.by(PODS_BY_NAMESPACE, new.metadata.namespace):
        owners = (pod, top_level_of(cluster.store, pod))
        is_affected = any((kind_of(e), key_of(e)) == (change.kind, change.key) for e in owners)
        if is_affected and (run := cluster.kubelets.run_of(pod)):
            for container in run.all_containers():
                described.schedule_update(cluster, run, container)


def environment_of(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> dict[str, str]:
    """Return the variables that a container's manifest gave it when it started."""
    spec, machine = spec_of(run, container.name), cluster.machines[run.pod.spec.node_name]
    return environment.make_environment_variables(
        run.pod, spec, container.resolved_env, run.ip, machine
    )


def _on_update(cluster: KubeletCluster, event: Event) -> None:
    uid, name, creations = event.data
    kubelet = cluster.kubelets.state.kubelets.get(event.subject)
    run = kubelet.pods.get(str(uid)) if kubelet else None
    container = run.container(str(name)) if run else None
    if not (kubelet and run and container) or container.creations != creations:
        return
    if _is_unknown_server(cluster, run, container):
        _apply(cluster, kubelet, run, container, _describe(cluster, run, container))


def _is_unknown_server(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> bool:
    """Return whether a container is running a program that the lab knows nothing about."""
    processes = cluster.machines[run.pod.spec.node_name].processes
    process = processes.get(process_key(run.uid, container.name))
    return (
        process is not None
        and not process.stopping
        and is_unknown(effective_spec(run, container), cluster.images)
        and (container.app is UNSET or container.app.server == described.NAME)
        and (container.script is UNSET or container.listener is not UNSET)
        and current_behavior(cluster.images, run, container).exits_after is None
    )


def _describe(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> Description:
    description = description_of(cluster.store, cluster.store.get(Pod, run.key) or run.pod)
    app = find_unknown_app(run.pod.spec, cluster.images)
    if app is not None and app.name == container.name:
        return description
    if app is None or description.ports is None:
        return NO_DESCRIPTION
    # An unknown sidecar would otherwise accept the connections that the app refuses.
    spec = spec_of(run, container.name)
    declared_ports = (each.container_port for each in spec.ports)
    return Description(ports=(*declared_ports, *list_probed_ports(spec)))


def _apply(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    description: Description,
) -> None:
    if description == NO_DESCRIPTION and container.app is UNSET:
        return
    spec, listener = effective_spec(run, container), container.listener
    needs = resolve_needs(description.needs or (), environment_of(cluster, run, container))
    addresses = " ".join(dict.fromkeys(each.text for each in needs))
    launched = container.started if listener is UNSET else listener.since
    container.app = AppRun(
        launched if container.app is UNSET else container.app.started,
        Startup(ports=description.ports, ready_after=description.startup_time),
        described.NAME,
        state={NEEDS: addresses},
    )
    if listener is not UNSET:
        container.listener = replace(
            listener,
            since=container.app.started + (description.startup_time or 0),
            ports=assumed_ports(spec) if description.ports is None else description.ports,
        )
    machine, behavior = (
        cluster.machines[kubelet.node],
        current_behavior(cluster.images, run, container),
    )
    process = machine.processes[process_key(run.uid, container.name)]
    process.ports, process.serves_from = behavior.ports, container.started + behavior.ready_after
    guessed_memory = cluster.images.profile(spec.image).memory_under(memory_budget(run.pod, spec))
    idle_memory = min(description.memory or guessed_memory, machine.memory)
    process.memory = idle_memory + (process.load_memory or 0)
    history.record_memory(cluster, run, container)
    if addresses:
        cluster.on_app_started(run.pod, container.name)
    recovery.probe_again(cluster, kubelet, run, container)
    cluster.on_listening_changed(run.key)
    cluster.traffic_changed()
    cluster.on_usage_increased(kubelet.node, run.uid)


HANDLERS = {described.APPLY: _on_update}
