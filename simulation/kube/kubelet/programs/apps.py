"""Apps in pods: starts a container's server, passes requests to it and applies its side effects."""

from collections.abc import Mapping
from functools import cached_property

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers.apps.protocol import (
    AppRequest,
    AppResponse,
    Changes,
    Connect,
    Dependency,
    Server,
    Startup,
)
from simulation.containers.apps.registry import SERVERS
from simulation.containers.behavior import Behavior
from simulation.containers.images.profiles import QUICK_EXIT_DELAY, Reference, parse_reference
from simulation.kube.kubelet import environment
from simulation.kube.kubelet.app_state import AppRun
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.log_buffer import append_log
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    effective_spec,
    image_of,
)
from simulation.kube.kubelet.programs import described
from simulation.kube.kubelet.programs.prepared_volumes import PREPARED_NOTE, lacks_prepared_file
from simulation.kube.kubelet.volumes import filesystem
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.hostnames import pod_hostname
from simulation.machines.machine import listens_on, process_key, processes_of


class PodApp:
    """An app's view of its container in a pod."""

    def __init__(
        self, cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
    ) -> None:
        self.cluster, self.kubelet, self.run, self.container_run = cluster, kubelet, run, container
        self.container = spec = effective_spec(run, container)
        self.app_run = stored = container.app or AppRun(container.started)
        self.profile = cluster.images.profile(spec.image)
        self.reference = parse_reference(spec.image) or Reference("", "", "")
        self.words = stored.words or spec.command + spec.args
        self.hostname, self.ip = pod_hostname(run.pod), run.ip
        self.calendar, self.started, self.now = cluster.calendar, stored.started, cluster.now
        self.state: Mapping[str, str] = stored.state
        mounts = spec.rest.get("volumeMounts") or ()
        self.mounts = tuple(str(mount.get("mountPath") or "").rstrip("/") for mount in mounts)
        self.is_stock = not container.written and not mounts

    @cached_property
    def env(self) -> Mapping[str, str]:
        """Return the app's environment variables."""
        pod, machine = self.run.pod, self.cluster.machines[self.kubelet.node]
        container_env = environment.make_environment_variables(
            pod, self.container, self.container_run.resolved_env, self.ip, machine
        )
        service_env = environment.make_service_env(self.cluster.store.list(Service), pod)
        workdir = str(self.container.rest.get("workingDir") or self.profile.workdir or "/")
        return {
            "PWD": workdir,
            **self.profile.env,
            **service_env,
            **container_env,
            **self.app_run.env,
        }

    @cached_property
    def files(self) -> Mapping[str, str]:
        """Return the files that the app sees now."""
        container = self.cluster, self.kubelet, self.run, self.container_run
        return filesystem.visible_files(*container, filesystem.list_mounts(*container))


def server_of(cluster: KubeletCluster, run: PodRun, container: ContainerRun) -> Server | None:
    """Return the server that handles a container's requests, or None if the lab doesn't model it."""
    script_server = container.app.server if container.app is not UNSET else ""
    if script_server == described.NAME:
        return described.server_for(cluster.store, run.pod)
    return SERVERS.get(script_server or cluster.images.profile(image_of(run, container)).server)


def start_app(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    by_script: AppRun | None = None,
) -> None:
    """Start a container's server. Call `apply_app_startup` afterward, to get its ports and whether it exits.

    `by_script` describes how a script started the server, if it isn't the container's own command.
    """
    container.app = by_script or UNSET
    server = server_of(cluster, run, container)
    if server is None:
        return
    app = PodApp(cluster, kubelet, run, container)
    startup = server.start(app, cluster.connect_from(run.pod, allow_side_effects=True))
    if startup.exit_code and lacks_prepared_file(
        cluster.images, run, container, startup.changes.log
    ):
        startup = Startup(Changes((*startup.changes.log, PREPARED_NOTE.text)))
    if startup != Startup():
        container.app = replace(app.app_run, startup=replace(startup, changes=Changes()))
        apply_changes(cluster, kubelet, run, container, startup.changes)
    if startup.loopback_ports:
        process = cluster.machines[kubelet.node].processes[process_key(run.uid, container.name)]
        process.loopback_ports = startup.loopback_ports
    changes_over_time = (
        startup.leak_per_second or startup.growing_file or startup.changes_after is not None
    )
    is_watched = (
        changes_over_time or startup.can_fail or dependencies_of(cluster, kubelet, run, container)
    )
    if startup.exit_code is None and is_watched:
        cluster.on_app_started(run.pod, container.name)


def apply_app_startup(container: ContainerRun, behavior: Behavior) -> Behavior:
    """Return a container's behavior, updated with how its app started."""
    if container.app is UNSET:
        return behavior
    startup, delay = container.app.startup, container.app.started - container.started
    if startup.exit_code is not None:
        return replace(
            behavior,
            ports=(),
            exits_after=delay + (startup.ready_after or 0) + QUICK_EXIT_DELAY,
            exit_code=startup.exit_code,
        )
    ports = behavior.ports if startup.ports is None else startup.ports
    ready_after = behavior.ready_after
    if startup.ready_after is not None:
        ready_after = delay + startup.ready_after
    return replace(behavior, ports=ports, ready_after=ready_after)


def dependencies_of(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> tuple[Dependency, ...]:
    """Return the recurring calls that a container's app makes to its dependencies."""
    server = server_of(cluster, run, container)
    return () if server is None else server.dependencies(PodApp(cluster, kubelet, run, container))


def apply_changes(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    changes: Changes,
) -> None:
    """Store an app's log lines, files and memory."""
    append_log(container, cluster.now, changes.log)
    if changes.written:
        filesystem.write_files(cluster, kubelet, run, container, changes.written)
    if changes.state:
        container.app = container.app or AppRun(container.started)
        merged_state = {**container.app.state, **changes.state}
        container.app.state = {key: text for key, text in merged_state.items() if text is not None}


def find_listener(
    cluster: KubeletCluster, pod: Pod, port: int
) -> tuple[KubeletState, PodRun, ContainerRun] | None:
    """Return the container of a pod that listens on a port."""
    run = cluster.kubelets.run_of(pod)
    if run is None:
        return None
    processes = processes_of(cluster.machines[pod.spec.node_name], run.uid)
    explicit_listeners = [
        process
        for process in processes
        if port in (*(process.ports or ()), *(process.loopback_ports or ()))
    ]
    listeners = explicit_listeners or [
        process for process in processes if listens_on(process.ports, port)
    ]
    container = run.container(listeners[0].container) if listeners else None
    return None if container is None else (cluster.kubelets.get(pod.spec.node_name), run, container)


def serve_from_pod(
    cluster: KubeletCluster, pod: Pod, request: AppRequest, connect: Connect
) -> AppResponse | None:
    """Return a pod's response to a request, or None if the lab doesn't know it."""
    listener = find_listener(cluster, pod, request.port)
    return None if listener is None else serve_from_container(cluster, *listener, request, connect)


def serves_plain_http(cluster: KubeletCluster, pod: Pod, port: int) -> bool:
    """Return whether a pod's port is known to serve HTTP without TLS."""
    listener = find_listener(cluster, pod, port)
    if listener is None:
        return False
    kubelet, run, container = listener
    server = server_of(cluster, run, container)
    return server is not None and server.is_plain(PodApp(cluster, kubelet, run, container), port)


def serve_from_container(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    request: AppRequest,
    connect: Connect,
) -> AppResponse | None:
    """Return a container's response to a request, or None if the lab doesn't know it."""
    server = server_of(cluster, run, container)
    if server is None:
        return None
    return server.respond(PodApp(cluster, kubelet, run, container), request, connect)
