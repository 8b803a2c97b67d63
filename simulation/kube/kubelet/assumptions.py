"""Lists the assumptions that the lab makes about a container where it can't simulate it."""

from msgspec import UNSET

from simulation.kernel.messages import Message, phrase
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.entrypoint import is_assumed_one_shot
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, effective_spec
from simulation.kube.kubelet.prober import results, worker
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.security_context import is_assumed_non_root
from simulation.kube.rules.app_description import is_unknown
from simulation.kube.rules.container_process import infer_process, memory_budget


def assumptions_of(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> list[Message]:
    """Return the lab's assumptions about a container's image, commands and probes."""
    spec = effective_spec(run, container)
    image_assumption = cluster.images.existence_assumption(spec.image)
    assumptions = [image_assumption] if image_assumption else []
    if container.was_created:
        assumptions.extend(program_assumptions(cluster, run, container))
    if is_assumed_non_root(run.pod, spec, cluster.images):
        assumptions.append(phrase("image-assumed-non-root", image=spec.image))
    profile, budget = cluster.images.profile(spec.image), memory_budget(run.pod, spec)
    # An image's estimated memory usage is lowered if it would exceed the container's budget.
    is_lowered_to_fit = budget and profile.memory_under(budget) <= budget < profile.memory
    # The workload's inspector shows that guess for an unknown app.
    if is_lowered_to_fit and not is_unknown(spec, cluster.images):
        assumptions.append(phrase("memory-assumed-enough", image=spec.image))
    if container.stage != "running" or container.has_unnoticed_exit:
        return assumptions
    kubelet = cluster.kubelets.get(run.pod.spec.node_name)
    behavior = current_behavior(cluster.images, run, container)
    for kind, probe in results.probes_of(spec).items():
        if worker.predict_probe(cluster, kubelet, run, container, kind, probe, behavior).is_assumed:
            assumptions.append(phrase("probe-assumed-success", probe=f"{kind.lower()}Probe"))
    return assumptions


def program_assumptions(
    cluster: KubeletCluster, run: PodRun, container: ContainerRun
) -> list[Message]:
    """Return the assumptions about what a container runs. They also appear in its log."""
    if container.script is not UNSET:
        return container.script.notes
    spec = effective_spec(run, container)
    behavior = infer_process(spec, cluster.images)
    if is_assumed_one_shot(run, spec, behavior, cluster.images):
        return [phrase("image-assumed-success", image=spec.image)]
    runs_image_program = not (behavior.script or behavior.is_shell or behavior.start_error)
    if not runs_image_program or not cluster.images.profile(spec.image).is_assumed:
        return []
    return [phrase("image-assumed-running", image=spec.image)]
