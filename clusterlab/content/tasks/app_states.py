"""Finds the apps that a task lists under `healthy`, and reads what state each one is in."""

from collections.abc import Iterator

from simulation.chaos.apps import find_autoscaler, is_live, wanted_pods
from simulation.kernel.budget import charge_each
from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.api.printing.pods import pod_status
from simulation.kube.kubelet.history import fatal_probe
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import DaemonSet, Deployment, StatefulSet
from simulation.kube.rules.pods import is_active, ready_since
from simulation.kube.world import World
from simulation.lab.workloads import Workload, list_workloads
from simulation.machines.engine_state import CREATED, EXITED, RUNNING, Container
from simulation.machines.machine import processes_of

OPTIONAL = "?"
"""Ends the name of an app that a solution may remove."""


class Trouble(Record):
    """What is wrong with an app. The key names a sentence in shared_text.py."""

    key: str
    app: str
    status: str = ""


class Replica(Record):
    """A pod or a Docker container that is ready."""

    restarts: int
    ready_since: Instant | None


class AppState(Record):
    """An app at one instant."""

    name: str
    wanted: int = 0
    ready: dict[str, Replica] = {}
    """By the pod's UID or the container's ID."""
    trouble: Trouble | None = None
    """What keeps the app from being fully rolled out and ready."""
    is_autoscaled: bool = False


def read_apps(world: World, apps: list[str]) -> Iterator[tuple[str, AppState]]:
    """Yield a key and a state for everything that the names refer to."""
    workloads = list_workloads(world.store)
    for app in apps:
        place, _, name = app.removesuffix(OPTIONAL).rpartition("/")
        found = {
            each.key: read_workload(world, each)
            for each in find_workloads(workloads, place or "default", name)
        }
        if not world.control_plane():
            found[app] = _read_containers(world, place, name)
        if running := [(key, state) for key, state in found.items() if state.wanted]:
            yield from running
        elif not app.endswith(OPTIONAL):
            yield app, AppState(name, trouble=Trouble("gone", name))


def list_listed_workloads(world: World, apps: list[str]) -> list[Workload]:
    """Return the workloads that the names refer to."""
    workloads = list_workloads(world.store)
    names = (app.removesuffix(OPTIONAL).rpartition("/") for app in apps)
    return [
        e for place, _, name in names for e in find_workloads(workloads, place or "default", name)
    ]


def is_deaf(world: World, workload: Workload) -> bool:
    """Return whether a pod has a server's image, but none of that image's containers listens on a port."""
    for pod in (each for each in workload.pods if is_live(world, each)):
        processes = processes_of(world.machines[pod.spec.node_name], pod.metadata.uid)
        listening = {each.image for each in processes if each.ports != () or each.loopback_ports}
        if any(world.images.profile(e.image).ports for e in processes if e.image not in listening):
            return True
    return False


def find_workloads(workloads: list[Workload], namespace: str, name: str) -> list[Workload]:
    """Return the workloads with a name. If the learner chose another name, go by the `app` label or the image."""
    lasting = [
        each
        for each in charge_each(workloads)
        if each.namespace == namespace and each.kind not in ("CronJob", "Job")
    ]
    found = [each for each in lasting if each.name == name] or [
        each
        for each in lasting
        if each.template.metadata.labels.get("app") == name
        or any(_image_name(one.image) == name for one in each.template.spec.containers)
    ]
    # A bare pod beside a controller is left over from an experiment.
    return [each for each in found if each.kind != "Pod"] or found


def _image_name(image: str) -> str:
    return image.partition("@")[0].rpartition("/")[2].partition(":")[0]


def read_workload(world: World, workload: Workload) -> AppState:
    """Return the state of one workload."""
    name, wanted = workload.name, wanted_pods(workload)
    pods = [each for each in charge_each(workload.pods) if is_active(each)]
    ready = {
        each.metadata.uid: Replica(_restarts(each), ready_since(each))
        for each in pods
        if is_live(world, each)
    }
    waiting = [each for each in pods if each.metadata.uid not in ready]
    is_autoscaled, is_updated = bool(find_autoscaler(world, workload)), _is_updated(workload)
    if is_autoscaled and is_updated and ready:
        # Under heavy traffic, an autoscaler may ask for more pods than the cluster has room for.
        waiting = [each for each in waiting if each.spec.node_name]
    trouble = None
    if not is_updated and getattr(workload.obj.spec, "paused", False):
        trouble = Trouble("paused", name)
    elif waiting:
        trouble = _explain_pod(world, name, max(waiting, key=_restarts))
    elif not is_updated:
        trouble = Trouble("rollout", name)
    elif len(pods) < wanted:
        trouble = Trouble("too-few", name)
    return AppState(name, wanted, ready, trouble, is_autoscaled)


def _is_updated(workload: Workload) -> bool:
    """Return whether every pod has the workload's current template."""
    obj = workload.obj
    if not isinstance(obj, DaemonSet | Deployment | StatefulSet):
        return True
    if obj.status.observed_generation < obj.metadata.generation:
        return False
    if isinstance(obj, DaemonSet):
        return obj.status.updated_number_scheduled >= obj.status.current_number_scheduled
    return obj.status.updated_replicas >= obj.status.replicas


def _restarts(pod: Pod) -> int:
    return sum(each.restart_count for each in pod.status.all_containers)


def _explain_pod(world: World, app: str, pod: Pod) -> Trouble:
    if not pod.spec.node_name:
        return Trouble("unscheduled", app)
    if not world.is_up(pod.spec.node_name):
        return Trouble("node-down", app, pod.spec.node_name)
    status = pod_status(pod)
    if _restarts(pod):
        return Trouble("restarts", app)
    return Trouble("unready", app) if status == "Running" else Trouble("not-started", app, status)


def explain_restarts(world: World, key: str, app: str) -> Trouble:
    """Return why the containers of an app from `read_apps` restart."""
    pods = [pod for each in list_workloads(world.store) if each.key == key for pod in each.pods]
    containers = (each for pod in pods for each in pod.status.all_containers)
    exits = (state.terminated for each in containers for state in (each.state, each.last_state))
    if any(each and each.reason == "OOMKilled" for each in exits):
        return Trouble("memory", app)
    for run in filter(None, map(world.kubelets.run_of, pods)):
        for container in run.containers.values():
            ended = container.current_exit or container.previous_exit
            if ended and (probe := fatal_probe(container, ended)):
                return Trouble("probe", app, f"{probe.lower()}Probe")
    return Trouble("restarts", app)


def find_containers(world: World, server: str, name: str) -> list[tuple[str, Container]]:
    """Return the Docker containers with a name or an image, each with its server. Stopped ones are left out."""
    return [
        (machine.name, each)
        for machine in world.machines.values()
        if machine.docker and machine.is_on and server in ("", machine.name)
        for each in charge_each(machine.docker.containers.values())
        if name in (each.spec.name, _image_name(each.spec.image))
        and each.state not in (CREATED, EXITED)
    ]


def _read_containers(world: World, server: str, name: str) -> AppState:
    containers = [each for _, each in find_containers(world, server, name)]
    ready = {e.id: Replica(e.restarts, e.started) for e in containers if e.state == RUNNING}
    troubles = (Trouble("container", name, e.state) for e in containers if e.id not in ready)
    return AppState(name, len(containers), ready, next(troubles, None))
