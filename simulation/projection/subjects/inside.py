"""The `inside` table: each pod's own containers and volumes, which can differ from its workload's template."""

from simulation.kube.api.serialization.token_volumes import TOKEN_VOLUME_PREFIX
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.pods import is_sidecar
from simulation.kube.rules.unstructured import get_string
from simulation.kube.world import World
from simulation.machines.machine import OTHER_PORTS, Process, processes_of
from simulation.projection.deltas import Row, Rows
from simulation.projection.subjects.parts import shorten, truncate_list, user_objects


def read(world: World) -> Rows:
    """Return a row for each pod."""
    return {key_of(pod): _pod(world, pod) for pod in user_objects(world.store.list(Pod))}


def _pod(world: World, pod: Pod) -> Row:
    machine = world.machines.get(pod.spec.node_name)
    running = processes_of(machine, pod.metadata.uid) if machine and machine.is_on else []
    processes = {each.container: each for each in running}
    specs = truncate_list((*pod.spec.containers, *filter(is_sidecar, pod.spec.init_containers)))
    volumes = (
        each
        for each in pod.spec.rest.get("volumes") or ()
        if not each["name"].startswith(TOKEN_VOLUME_PREFIX)
    )
    return {
        "containers": [_container(pod, spec, processes.get(spec.name)) for spec in specs],
        "volumes": [
            {
                "name": each["name"],
                "type": next((key for key in each if key != "name"), "emptyDir"),
                "mounts": _mount_paths(specs, each["name"]),
            }
            for each in truncate_list(volumes)
        ],
    }


def _container(pod: Pod, spec: Container, process: Process | None) -> Row:
    statuses = (*pod.status.container_statuses, *pod.status.init_container_statuses)
    status = next((each for each in statuses if each.name == spec.name), None)
    listening = [each for each in process.ports or () if each != OTHER_PORTS] if process else []
    return {
        "name": spec.name,
        "image": shorten(spec.image),
        "ports": truncate_list(listening or (each.container_port for each in spec.ports)),
        "cpu": spec.resources.requests.cpu or 0,
        "started": process.started if process else None,
        "restarts": status.restart_count if status else 0,
    }


def _mount_paths(specs: list[Container], volume: str) -> dict[str, str]:
    """Return the path at which each container mounts a volume."""
    return {
        spec.name: shorten(get_string(mount, "mountPath"))
        for spec in specs
        for mount in spec.rest.get("volumeMounts") or ()
        if mount.get("name") == volume
    }
