"""What the lab assumes about a container instead of simulating it."""

from msgspec import UNSET

from simulation.kernel.messages import Message, phrase
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.entrypoint import is_assumed_one_shot
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, effective_spec
from simulation.kube.kubelet.prober import results, worker
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.security_context import is_assumed_non_root
from simulation.kube.rules.container_process import infer_process, memory_budget
from simulation.machines.machine import OTHER_PORTS


def assumptions_of(cluster: KubeletCluster, run: PodRun, each: ContainerRun) -> list[Message]:
    """Return the lab's assumptions about a container's image, commands and probes."""
    container = effective_spec(run, each)
    guess = cluster.images.guess_about(container.image)
    found = [
        *([guess] if guess else []),
        *(program_notes(cluster, run, each) if each.creations else []),
    ]
    if is_assumed_non_root(run.pod, container, cluster.images):
        found.append(phrase("image-assumed-non-root", image=container.image))
    profile, budget = cluster.images.profile(container.image), memory_budget(run.pod, container)
    if budget and profile.memory_under(budget) <= budget < profile.memory:
        found.append(phrase("memory-assumed-enough", image=container.image))
    if each.stage != "running" or each.ended_at >= 0:
        return found
    kubelet = cluster.kubelets.get(run.pod.spec.node_name)
    behavior = current_behavior(cluster.images, run, each)
    for kind, probe in results.probes_of(container).items():
        if worker.predict_probe(cluster, kubelet, run, each, kind, probe, behavior).is_assumed:
            found.append(phrase("probe-assumed-success", probe=f"{kind.lower()}Probe"))
    return found


def program_notes(cluster: KubeletCluster, run: PodRun, each: ContainerRun) -> list[Message]:
    """Return the assumptions about what a container runs. They also appear in its log."""
    if each.script is not UNSET:
        return each.script.notes
    container = effective_spec(run, each)
    behavior = infer_process(container, cluster.images)
    if is_assumed_one_shot(run, container, behavior, cluster.images):
        return [phrase("image-assumed-success", image=container.image)]
    is_own = not (behavior.script or behavior.is_shell or behavior.trouble)
    if not is_own or not cluster.images.profile(container.image).is_assumed:
        return []
    if not behavior.ports or OTHER_PORTS in behavior.ports:
        return [phrase("image-assumed-running", image=container.image)]
    ports = ", ".join(map(str, behavior.ports))
    return [phrase("image-assumed-listening", image=container.image, ports=ports)]
