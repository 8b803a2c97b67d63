"""Script hosts that run a container's command, probes and hooks inside a pod's container."""

from collections.abc import Iterable, Mapping
from functools import cached_property

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers import behavior, executables
from simulation.containers.apps import source
from simulation.containers.behavior import Behavior
from simulation.containers.images import installed_servers
from simulation.containers.images.profiles import QUICK_STOP
from simulation.containers.languages.commands import is_source_program
from simulation.containers.languages.program import Context
from simulation.containers.languages.python import is_missing
from simulation.containers.scripts import programs, python, runner
from simulation.containers.scripts.builtins import NOT_FOUND
from simulation.containers.scripts.host import Invocation, LaunchResult
from simulation.containers.scripts.interpreter import CONTAINER_LOG
from simulation.containers.scripts.limits import EXEC_WORK_MAX
from simulation.containers.scripts.state import NEVER
from simulation.containers.scripts.steady_loops import WRITES_FILES
from simulation.kernel.budget import charge
from simulation.kernel.messages import Message
from simulation.kernel.records import Record
from simulation.kernel.units import Duration, Instant
from simulation.kube.kubelet import environment
from simulation.kube.kubelet.app_state import AppRun
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.command_runner import ContainerAccess
from simulation.kube.kubelet.log_buffer import append_log
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    Listener,
    PodRun,
    effective_spec,
)
from simulation.kube.kubelet.programs import apps, described
from simulation.kube.kubelet.volumes import file_modes
from simulation.kube.objects.service import Service
from simulation.kube.rules.container_process import (
    assumed_ports,
    is_mounted,
    with_ports,
    workdir_of,
)
from simulation.kube.rules.hostnames import pod_hostname
from simulation.kube.rules.pods import is_sidecar
from simulation.machines.machine import OTHER_PORTS, process_key
from simulation.shell.errors import CommandError, NotSimulatedError
from simulation.shell.host import CommandResult
from simulation.shell.output import Output
from simulation.shell.streams import Input

NGINX_CONFIG = "/etc/nginx/nginx.conf"


class ExecHost:
    """The script host for a probe or hook. It collects the command's output. See `ScriptHost`."""

    is_service = False

    def __init__(
        self,
        cluster: KubeletCluster,
        kubelet: KubeletState,
        run: PodRun,
        container: ContainerRun,
        allow_side_effects: bool = True,
    ) -> None:
        self.cluster, self.kubelet, self.pod_run, self.container_run = (
            cluster,
            kubelet,
            run,
            container,
        )
        self.calendar, self.allow_side_effects = cluster.calendar, allow_side_effects
        self.container = effective_spec(run, container)
        self.profile = cluster.images.profile(self.container.image)
        self.workdir = workdir_of(self.container, self.profile)
        self.output: list[str] = []
        self.uses_network = self.has_failed_network_call = False

    @cached_property
    def container_access(self) -> ContainerAccess:
        """Return the container's files and programs. Many scripts never need them."""
        return self.cluster.enter_container(
            self.pod_run.pod, self.container_run.name, self.allow_side_effects
        )

    @property
    def has_accessed_container(self) -> bool:
        """Return whether a command has used the container's files or programs."""
        return "container_access" in vars(self)

    @cached_property
    def _env(self) -> Mapping[str, str]:
        pod, machine = self.pod_run.pod, self.cluster.machines[self.kubelet.node]
        container_env = environment.make_environment_variables(
            pod, self.container, self.container_run.resolved_env, self.pod_run.ip, machine
        )
        service_env = environment.make_service_env(self.cluster.store.list(Service), pod)
        defaults = {"PATH": environment.PATH, "HOSTNAME": pod_hostname(pod), **self.profile.env}
        env = {**defaults, **container_env, **(service_env | container_env)}
        return env | {"HOME": env.get("HOME", "/root")}

    def defaults(self) -> Mapping[str, str]:
        return self._env

    def has_program(self, name: str) -> bool | None:
        if behavior.is_executable_missing(self.profile, name):
            return self.container_run.written.get(f"/usr/bin/{name}") is not None
        return self.cluster.images.has_program(self.container.image, name) or None

    def is_executable(self, path: str) -> bool:
        if is_mounted(self.container, self.profile, path):
            return file_modes.is_executable(self.pod_run.pod, self.container, path)
        words = behavior.command_line(self.profile, self.container.command, self.container.args)
        return executables.may_run(self.profile, path, words)

    def list_paths(self) -> Iterable[str]:
        return self.container_access.list_paths()

    def file_type(self, path: str) -> str:
        return self.container_access.file_type(path)

    def read(self, path: str) -> str | None:
        return self.container_access.read(path)

    def write(self, path: str, text: str, append: bool) -> CommandResult:
        if path not in CONTAINER_LOG:
            return self.container_access.write(path, text, append)
        if self.allow_side_effects:
            append_log(self.container_run, self.cluster.now, text.splitlines())
        return CommandResult()

    def run(self, command: Invocation, stdin: Input) -> Output:
        name = command.words[0]
        if name == "curl" and self.has_program(name) is False:
            raise CommandError(f"sh: {name}: not found", NOT_FOUND)
        if error := python.find_import_error(command.words, self._lacks_module):
            return Output(stderr=error, exit_code=1)
        is_client = programs.program_name(name) in programs.NETWORK_CLIENTS
        self.uses_network |= is_client
        output = self.container_access.execute(command, stdin)
        if is_client and output.exit_code and not output.is_partial:
            self.has_failed_network_call = True
        return output

    def _lacks_module(self, module: str) -> bool:
        # A command that the lab only assumed to succeed may have installed it.
        is_certain = self.container_run.script is UNSET or not self.container_run.script.notes
        app = apps.PodApp(self.cluster, self.kubelet, self.pod_run, self.container_run)
        has_all_files = is_certain and app.reference.path in source.LANGUAGE_IMAGES
        return is_missing(
            module,
            Context(
                files=app.files,
                env=app.env,
                workdir=self.workdir,
                hostname=app.hostname,
                has_all_files=has_all_files,
            ),
        )

    def start_server(self, command: Invocation) -> LaunchResult | None:
        return None

    def listen(self, ports: tuple[int, ...] | None) -> None:
        return

    def log(self, at: Instant, lines: list[str]) -> None:
        self.output += lines

    def files_stable_until(self) -> Instant:
        return NEVER


class EntrypointHost(ExecHost):
    """The script host for a container's main command."""

    def __init__(
        self,
        cluster: KubeletCluster,
        kubelet: KubeletState,
        run: PodRun,
        container: ContainerRun,
        allow_side_effects: bool = True,
    ) -> None:
        super().__init__(cluster, kubelet, run, container, allow_side_effects)
        is_init_or_ephemeral = (
            container.name in run.init_containers or container.name in run.ephemeral_containers
        )
        is_restarted = run.pod.spec.restart_policy in ("", "Always") and not is_init_or_ephemeral
        is_probed = self.container.readiness_probe or self.container.liveness_probe
        self.is_service = bool(
            is_restarted or is_sidecar(self.container) or self.container.ports or is_probed
        )

    def log(self, at: Instant, lines: list[str]) -> None:
        charge(len(self.container_run.log or ()) // 16)
        append_log(self.container_run, at, lines)

    def files_stable_until(self) -> Instant:
        sharers = find_file_sharers(self.cluster, self.kubelet, self.pod_run)
        scripts = (each.script for _, _, each in sharers if each.script is not UNSET)
        is_changing = any(runner.has_steady_loop(script, WRITES_FILES) for script in scripts)
        return self.cluster.now if is_changing else NEVER

    def listen(self, ports: tuple[int, ...] | None) -> None:
        if ports is None:
            exposed_ports = (self.profile.ports or None) if self.profile.is_built else None
            ports = assumed_ports(self.container)
            if exposed_ports:
                ports = tuple(port for port in ports or exposed_ports if port != OTHER_PORTS)
            self._serve(Behavior(0, QUICK_STOP, ports=ports), 0)
            described.on_program_started(self.cluster, self.pod_run, self.container_run)
        else:
            self._serve(Behavior(0, None, ports=ports), 0)

    def start_server(self, command: Invocation) -> LaunchResult | None:
        words = behavior.without_entrypoint(self.profile, command.words)
        env = {**command.variables, "PWD": command.folder}
        app_run = AppRun(self.cluster.now, words=words, env=env)
        if not words or self.container_run.app is not UNSET:
            return None
        target = (self.cluster, self.kubelet, self.pod_run, self.container_run)
        user = self.profile.entry.user
        if server := installed_servers.server_for(words, user, lambda: apps.PodApp(*target).files):
            return self._launch(replace(app_run, server=server), behavior.INSTALLED_SERVER)
        if behavior.is_own_server(self.profile, words):
            return self._launch(app_run, behavior.default_program_behavior(self.profile, words[1:]))
        if is_source_program(words) and self._is_source_visible(app_run):
            server_behavior = Behavior(0, self.profile.stops_after, ports=None)
            return self._launch(replace(app_run, server=source.NAME), server_behavior)
        is_known_server = self.profile.exits_after is None and not self.profile.is_assumed
        is_other_program = programs.is_utility(words[0]) or bool(self.profile.command)
        is_other_program = is_other_program or self.has_program(words[0]) is False
        if command.is_last and self.is_service and is_known_server and not is_other_program:
            return self._launch(app_run, behavior.default_program_behavior(self.profile, words[1:]))
        return None

    def _is_source_visible(self, app_run: AppRun) -> bool:
        container = replace(self.container_run, app=app_run)
        return source.can_model(apps.PodApp(self.cluster, self.kubelet, self.pod_run, container))

    def _launch(self, app_run: AppRun, server_behavior: Behavior) -> LaunchResult:
        """Start a server from a script. The result has no exit code while the server stays in the foreground."""
        container = self.container_run
        container_ref = (self.cluster, self.kubelet, self.pod_run, container)
        server_behavior = with_ports(
            server_behavior,
            self.container,
            self.profile,
            app_run.words,
            {**self._env, **app_run.env},
        )
        apps.start_app(*container_ref, app_run)
        vars(self).pop("container_access", None)
        startup = (container.app or app_run).startup
        if startup.exit_code is not None:
            container.app = UNSET
            return LaunchResult(startup.exit_code, startup.ready_after or 0)
        if server_behavior.exits_after is not None:
            container.app = UNSET
            return LaunchResult(server_behavior.exit_code, server_behavior.exits_after)
        if app_run.server == source.NAME:
            server_behavior = replace(
                server_behavior, memory=source.memory_of(apps.PodApp(*container_ref))
            )
        if startup.ports is not None:
            server_behavior = replace(server_behavior, ports=startup.ports)
        delay = server_behavior.ready_after if startup.ready_after is None else startup.ready_after
        self._serve(server_behavior, delay)
        return LaunchResult(
            0 if programs.is_daemon(app_run.words, self._read_nginx_config) else None
        )

    def _read_nginx_config(self) -> str:
        try:
            return self.read(NGINX_CONFIG) or ""
        except NotSimulatedError:
            return ""

    def _serve(self, server: Behavior, delay: Duration) -> None:
        container, ports = self.container_run, server.ports
        previous_ports = container.listener.ports if container.listener is not UNSET else ()
        if ports is None or previous_ports is None:
            ports = None
        else:
            ports = tuple(sorted({*previous_ports, *ports}))
        container.listener = Listener(
            self.cluster.now + delay, ports, server.stops_after, server.memory
        )
        machine = self.cluster.machines[self.kubelet.node]
        process = machine.processes.get(process_key(self.pod_run.uid, container.name))
        if process is not None:
            process.ports, process.serves_from = ports, container.listener.since
            process.idle_cpu = server.cpu or process.idle_cpu


ContainerRef = tuple[KubeletState, PodRun, ContainerRun]


def has_shared_volume(run: PodRun) -> bool:
    """Return whether a pod has a volume that other pods can mount too."""
    volumes = run.pod.spec.rest.get("volumes") or ()
    return any("persistentVolumeClaim" in volume or "hostPath" in volume for volume in volumes)


def find_file_sharers(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun
) -> list[ContainerRef]:
    """Return the containers with a running script that may see some of a pod's files."""
    sharers = [
        (kubelet, run, container)
        for container in run.all_containers()
        if container.script and container.script.jobs
    ]
    if cluster.kubelets.scripts_with_volumes and has_shared_volume(run):
        candidates = cluster.kubelets.find_containers(cluster.kubelets.scripts_with_volumes)
        sharers += [
            (other_kubelet, other_run, container)
            for other_kubelet, other_run, container in candidates
            if other_run is not run and has_shared_volume(other_run)
        ]
    return [sharer for sharer in sharers if _has_running_script(sharer)]


def _has_running_script(container_ref: ContainerRef) -> bool:
    _, _, container = container_ref
    return bool(container.script and container.script.jobs)


class ExecResult(Record):
    """The result of a probe or hook command."""

    exit_code: int | None
    """None if it didn't end in time."""
    output: str
    took: Duration
    notes: list[Message]
    uses_network: bool
    reads_clock: bool


def execute(host: ExecHost, words: Iterable[object], timeout: Duration) -> ExecResult:
    """Run the command of a probe or a hook."""
    now = host.cluster.now
    command = tuple(map(str, words))
    script = runner.run_to_end(command, host.workdir, host, now, timeout, EXEC_WORK_MAX)
    output = "\n".join(host.output)
    return ExecResult(
        exit_code=script.exit_code,
        output=output,
        took=script.ran_at - now,
        notes=script.notes,
        uses_network=host.uses_network,
        reads_clock=script.reads_clock,
    )
