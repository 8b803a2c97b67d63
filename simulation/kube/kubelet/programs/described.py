"""The server of an unknown app whose annotations say which Services it needs.

A request fails if one of them does. Otherwise, the response is still unknown.
"""

import re
from collections.abc import Iterator
from functools import partial

from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import (
    App,
    AppRequest,
    AppResponse,
    Call,
    Changes,
    Connect,
    Dependency,
    Server,
)
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, spec_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.app_addresses import parse_addresses
from simulation.kube.rules.app_description import NEEDS, is_unknown
from simulation.kube.store.descriptions import described_fields, leads_nowhere
from simulation.kube.store.store import Store

NAME = "described"
APPLY = "kubelet/app-described"
HEALTH_PATH = re.compile(r"/_?(?:health\w*|read(?:y|yz|iness)|live(?:z|ness)?|ping)(?:[/?]|$)")


def on_program_started(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> None:
    """Have a program follow its description, if it's unknown and has one."""
    spec = spec_of(run, container.name)
    if is_unknown(spec, cluster.images) and described_fields(cluster.store, run.pod):
        schedule_update(cluster, run, container)


def schedule_update(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> None:
    """Have a running program follow its current description."""
    data = (run.uid, container.name, container.creations)
    cluster.timeline.at(cluster.now, APPLY, run.pod.spec.node_name, data)


def server_for(store: Store, pod: Pod) -> Server:
    """Return the server for a pod. It looks up Services, which may come and go while the app runs."""
    context = store, pod
    return Server(
        partial(_handle, *context),
        dependencies=lambda app: tuple(map(Dependency, _calls(*context, app))),
    )


def _calls(store: Store, pod: Pod, app: App) -> Iterator[Call]:
    """Yield an app's calls. Hosts outside the cluster are assumed to work."""
    for address in (e for text in app.state.get(NEEDS, "").split() for e in parse_addresses(text)):
        service = store.get(Service, address.locate(pod.metadata.namespace)[0])
        if service.spec.selector if service else leads_nowhere(store, pod, address):
            ports = [each.port for each in service.spec.ports] if service else []
            request = AppRequest(
                address.port or next(iter(ports), 80),
                protocol=protocol.HTTP if address.is_http else protocol.TCP,
            )
            yield Call(address.host, address.host, request)


def _handle(
    store: Store, pod: Pod, app: App, request: AppRequest, connect: Connect
) -> AppResponse | None:
    # Whether the app's health check covers its dependencies is unknown, and failing it would restart the app.
    is_probe = request.headers.get("user-agent", "").startswith("kube-probe/")
    if is_probe or HEALTH_PATH.search(request.path):
        return None
    for call in _calls(store, pod, app):
        reply = connect(call)
        if reply.response is None or reply.response.code >= protocol.SERVER_ERROR:
            error = f"cannot reach {call.name}: {protocol.describe_error(call, reply)}"
            headers = {"Content-Type": "text/plain; charset=utf-8"}
            return AppResponse(protocol.SERVER_ERROR, f"{error}\n", headers, Changes((error,)))
    return None
