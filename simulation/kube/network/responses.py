"""HTTP responses from simulated web servers."""

import msgspec

from simulation.containers.images.web_servers import NGINX, status_response
from simulation.kube.network import proxy_health
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.hops import Trace
from simulation.kube.objects.pod import Pod

READING = ("GET", "HEAD")
NOT_ALLOWED = 405


def attach_response(cluster: NetworkCluster, done: Trace, path: str, method: str = "GET") -> Trace:
    """Return a trace with the serving pod's response for a path."""
    pod = cluster.store.get(Pod, done.pod) if done.code == 200 and done.body is None else None
    if pod is None:
        return done
    is_proxy = done.pod.startswith(proxy_health.KUBE_PROXY_POD_PREFIX)
    page = (
        proxy_health.serve_proxy_path(cluster, pod, done.port, path)
        if is_proxy
        else cluster.serve_from_pod(pod, done.port, path, done.client)
    )
    if page is None:
        return done
    if method not in READING and page.headers.get("Server") == NGINX.name and page.is_file:
        page = status_response(NGINX, NOT_ALLOWED)
    headers = {**page.headers, **done.headers}
    return msgspec.structs.replace(done, code=page.code, body=page.body, headers=headers)
