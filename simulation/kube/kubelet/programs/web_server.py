"""Web servers in containers: builds HTTP responses from the files that the container sees."""

from simulation.containers.images.demo_apps import DemoRequest, demo_response
from simulation.containers.images.nginx import listen_ports
from simulation.containers.images.profiles import parse_reference
from simulation.containers.images.web_servers import (
    NGINX,
    OK,
    WebResponse,
    serve_path,
    web_server_of,
)
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun, effective_spec
from simulation.kube.kubelet.programs import interpreters
from simulation.kube.kubelet.volumes.filesystem import make_exec_context
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.hostnames import pod_hostname
from simulation.machines.machine import processes_of


def serve_from_pod(
    cluster: KubeletCluster, pod: Pod, port: int, path: str, client: str = ""
) -> WebResponse | None:
    """Return a pod's response to a client on a port, or None if it is unknown."""
    kubelet = cluster.kubelets.state.kubelets.get(pod.spec.node_name)
    run = kubelet.pods.get(pod.metadata.uid) if kubelet is not None else None
    if kubelet is None or run is None:
        return None
    for process in processes_of(cluster.machines[kubelet.node], run.uid):
        each = run.container(process.container)
        if each is not None and (process.ports is None or port in process.ports):
            return serve_from_container(cluster, kubelet, run, each, port, path, client)
    return None


def is_web_server(run: PodRun, each: ContainerRun) -> bool:
    """Return whether a container serves files from its filesystem."""
    return web_server_of(parse_reference(effective_spec(run, each).image)) is not None


def serve_from_container(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    each: ContainerRun,
    port: int,
    path: str,
    client: str = "",
) -> WebResponse | None:
    """Return the response of a container's program, or None if it is unknown."""
    container = effective_spec(run, each)
    reference = parse_reference(container.image)
    server = web_server_of(reference)
    if server is not None:
        return serve_path(server, make_exec_context(cluster, kubelet, run, each).files, port, path)
    source = interpreters.analyze_source_program(cluster, kubelet, run, each, container)
    if source is not None and source.answer:
        return WebResponse(OK, source.answer)
    visit = DemoRequest(pod_hostname(run.pod), run.ip, path, client)
    text = demo_response(reference, container.args, visit)
    return None if text is None or container.command else WebResponse(OK, text)


def configured_ports(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> tuple[int, ...]:
    """Return the ports in a web server's custom configuration, which are empty if it has none."""
    server = web_server_of(parse_reference(effective_spec(run, each).image))
    if server is not NGINX:
        return ()
    return listen_ports(make_exec_context(cluster, kubelet, run, each).files)
