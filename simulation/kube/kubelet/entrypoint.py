"""Container entrypoint: starts a container's script or its image's default program."""

from msgspec import UNSET

from simulation.containers.behavior import START_ERROR_PREFIX, Behavior, describe_missing_executable
from simulation.containers.images.catalog import ImageCatalog
from simulation.kernel.messages import phrase
from simulation.kernel.units import SECOND
from simulation.kube.kubelet import environment
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import (
    ContainerRun,
    KubeletState,
    PodRun,
    ProgramResult,
    effective_spec,
    spec_of,
)
from simulation.kube.kubelet.programs import apps, described, permissions, scripts, startup_errors
from simulation.kube.kubelet.programs.exits import current_behavior
from simulation.kube.kubelet.programs.script_hosts import ExecHost
from simulation.kube.kubelet.volumes import references
from simulation.kube.objects.pod import Container
from simulation.kube.rules.container_process import infer_process, is_mounted
from simulation.kube.rules.pods import is_sidecar
from simulation.machines.machine import process_key
from simulation.shell.coreutils.exec_context import resolve_path
from simulation.shell.errors import NotSimulatedError
from simulation.shell.host import FILE

ONE_SHOT_TIME = (3 * SECOND, 10 * SECOND)
"""How long an unknown program in a Job or an init container is assumed to take."""


def resolve_environment(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Store the variables that are fixed when a container starts."""
    spec = spec_of(run, container.name)
    container.resolved_env = {}
    if references.has_config_env(spec):
        view = cluster.watches.view(cluster, kubelet.node)
        container.resolved_env = environment.resolve_config_env(view, run.pod, spec)
    container.resolved_env |= environment.resolve_file_env(spec, run.written)
    referenced_names = environment.referenced_variables(spec)
    if referenced_names:
        machine = cluster.machines[kubelet.node]
        variables = environment.make_environment_variables(
            run.pod, spec, container.resolved_env, run.ip, machine
        )
        container.resolved_env |= {
            name: text for name, text in variables.items() if name in referenced_names
        }


def check_mounted_executable(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    program: str,
) -> str:
    """Return the runtime's error if a container's executable is in a volume and can't be run."""
    host = ExecHost(cluster, kubelet, run, container, allow_side_effects=False)
    if not is_mounted(host.container, host.profile, program):
        return ""
    path = resolve_path(host.workdir, program)
    try:
        kind = host.file_type(path)
    except NotSimulatedError:
        return ""
    # An unknown program may have put the file into a writable volume, whose files are all executable.
    if host.is_executable(path) and (kind == FILE or not kind):
        return ""
    cause = (
        f'exec: "{program}": permission denied' if kind else describe_missing_executable(program)
    )
    return f"{START_ERROR_PREFIX}{cause}: unknown"


def run_entrypoint(
    cluster: KubeletCluster,
    kubelet: KubeletState,
    run: PodRun,
    container: ContainerRun,
    spec: Container,
    behavior: Behavior,
) -> None:
    """Run a new container's script or app, unless a startup error makes it exit immediately."""
    if behavior.exits_after is None:
        context = cluster, kubelet, run, container, spec
        container.result = permissions.find_permission_error(*context)
        container.result = container.result or startup_errors.find_startup_error(*context)
    if container.result is not None:
        return
    if behavior.script:
        scripts.start_script(cluster, kubelet, run, container, behavior.script)
    elif is_assumed_one_shot(run, spec, behavior, cluster.images):
        duration = cluster.dice.between(*ONE_SHOT_TIME, "one thing done", run.uid, container.name)
        note = phrase("image-assumed-success", image=spec.image)
        container.result = ProgramResult(note.text, 0, duration, (0,), is_script=True)
    else:
        start_default_program(cluster, kubelet, run, container)


def start_default_program(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, container: ContainerRun
) -> None:
    """Start the default program of a container's image."""
    default_behavior = infer_process(effective_spec(run, container), cluster.images)
    if default_behavior.exits_after is not None or default_behavior.is_shell:
        return
    apps.start_app(cluster, kubelet, run, container)
    described.on_program_started(cluster, run, container)
    if container.app is not UNSET or container.resolved_env:
        behavior = current_behavior(cluster.images, run, container)
        process = cluster.machines[kubelet.node].processes[process_key(run.uid, container.name)]
        process.ports, process.serves_from = behavior.ports, cluster.now + behavior.ready_after


def is_assumed_one_shot(
    run: PodRun, container: Container, behavior: Behavior, images: ImageCatalog
) -> bool:
    """Return whether an unknown image's program is assumed to succeed and exit.

    That applies in Jobs, init containers and one-off pods, unless the container has ports or probes.
    """
    is_init = container.name in run.init_containers and not is_sidecar(container)
    is_job_pod = any(owner.kind == "Job" for owner in run.pod.metadata.owner_references)
    is_one_off = _is_one_off(run, container, images)
    has_ports_or_probes = container.ports or container.readiness_probe or container.liveness_probe
    is_known = behavior.exits_after is not None or behavior.ports is not None
    return (is_init or is_job_pod or is_one_off) and not (has_ports_or_probes or is_known)


def _is_one_off(run: PodRun, container: Container, images: ImageCatalog) -> bool:
    # Older tutorials also start servers with --restart=Never, but without a command.
    spec = run.pod.spec
    is_app_container = any(each.name == container.name for each in spec.containers)
    if spec.restart_policy == "Always" or not is_app_container:
        return False
    if "helm.sh/hook" in run.pod.metadata.annotations:
        return True
    return bool(container.command or container.args) and images.profile(container.image).is_assumed
