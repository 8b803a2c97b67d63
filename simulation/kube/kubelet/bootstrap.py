"""Bootstraps a new lab's initial pods, already running and known to every component."""

import msgspec

from simulation.containers import runtime
from simulation.kernel.units import Instant
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import set_process_timer
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun
from simulation.kube.kubelet.status.pod_status import generate_pod_status
from simulation.kube.kubelet.volumes.references import has_config_env
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.container_process import infer_process, memory_budget
from simulation.kube.rules.pods import MIRROR_ANNOTATION
from simulation.machines.machine import next_pod_ip


def add_running_pod(cluster: KubeletCluster, pod: Pod, since: Instant) -> Pod:
    """Add an already running pod to a new lab, and return its API object.

    Used only for a lab's initial state: every container is started and ready.
    """
    kubelet = cluster.kubelets.state.kubelets[pod.spec.node_name]
    machine = cluster.machines[kubelet.node]
    run = PodRun(
        pod=pod,
        stage="started",
        sandboxes=1,
        ip=machine.address if pod.spec.host_network else next_pod_ip(machine),
        admitted=since,
        containers={each.name: ContainerRun(each.name) for each in pod.spec.containers},
        is_static=MIRROR_ANNOTATION in pod.metadata.annotations,
    )
    for container in pod.spec.containers:
        each = run.containers[container.name]
        each.stage, each.creations, each.started, each.ready = "running", 1, since, True
        each.image = container.image
        runtime.load_image(machine, container.image, cluster.images)
        wanted = runtime.ContainerConfig(
            run.uid, run.key, each.name, container.image, run.ip, memory_budget(run.pod, container)
        )
        program = infer_process(container, cluster.images)
        runtime.start(machine, wanted, program, since, cluster.images).serves_from = since
        if program.script or has_config_env(container) or cluster.images.profile(each.image).server:
            # The objects that it refers to may not exist yet.
            set_process_timer(cluster, kubelet, run, each, "kubelet/start-initial", cluster.now)
    kubelet.pods[run.uid] = run
    kubelet.listed = True
    status = generate_pod_status(run, machine.address, since)
    run.pod = msgspec.structs.replace(pod, status=status)
    run.posted = status
    return run.pod
