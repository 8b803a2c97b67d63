"""Which of a pod's containers does the work for its requests."""

from simulation.kube.objects.pod import Container, Pod


def server_of(pod: Pod) -> Container:
    """Return the first container with a port, or else the first container."""
    containers = pod.spec.containers
    if len(containers) == 1:
        return containers[0]
    return next((each for each in containers if each.ports), containers[0])
