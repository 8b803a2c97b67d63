"""Initial pods of a large lab, which are already running when it opens.

In a small lab, the controllers, scheduler and kubelets create the first pods normally during warm-up. With
a thousand machines that would take an hour, because real clients are rate-limited. A scenario can therefore
ask for pods that exist from the start. The same controllers define them, they are assigned to the nodes
round-robin, and from then on the cluster manages them like any other pods.
"""

from collections import deque

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.controllers.daemonset.controller import DaemonSetController, target_node_name
from simulation.kube.controllers.deployment import controller
from simulation.kube.controllers.framework import replicas
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.kubelet.bootstrap import add_running_pod
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import DaemonSet, Deployment, ReplicaSet
from simulation.kube.scheduler.conversion import requests_of
from simulation.kube.store.view import View
from simulation.kube.store.writes import Committed, Refused, Write
from simulation.kube.world import World

SETTLED = Reason("lab-born")


class Room:
    """Workers in turn, each as long as it has room: pods of a workload end up on different ones."""

    def __init__(self, world: World) -> None:
        self._free = {
            name: [node.status.allocatable.cpu or 0, node.status.allocatable.memory or 0]
            for name in _by_zones(world)
            if (node := world.store.get(Node, name)) is not None
        }
        self._turn = deque(self._free)

    def is_for_others(self, name: str) -> bool:
        """Tell whether a node is none of the workers: only what belongs to every node runs there."""
        return bool(name) and name not in self._free

    def take(self, pod: Pod, on: str = "") -> str:
        """Reserve what a pod requests, on one node or on the next that has it; return which, if any."""
        wanted = requests_of(pod)
        cpu, memory = wanted.get("cpu", 0), wanted.get("memory", 0)
        for _ in range(1 if on else len(self._turn)):
            name = on or self._turn[0]
            free = self._free.get(name)
            if not on:
                self._turn.rotate(-1)
            if free is None or free[0] < cpu or free[1] < memory:
                continue
            free[0] -= cpu
            free[1] -= memory
            return name
        return ""


def _by_zones(world: World) -> list[str]:
    """Return the workers, those of one zone never side by side if there are several."""
    names = sorted(world.workers(), key=lambda name: int(name.rpartition("-")[2]))
    zones: dict[str, deque[str]] = {}
    for name in names:
        zones.setdefault(world.machines[name].zone, deque()).append(name)
    found: list[str] = []
    while len(found) < len(names):
        found += [queue.popleft() for queue in zones.values() if queue]
    return found


def create_initial_pods(world: World) -> None:
    """Create running, ready pods for every workload of a new lab."""
    room = Room(world)
    daemons, deployments = DaemonSetController(), controller.DeploymentController()
    for daemonset in world.store.list(DaemonSet):
        key = f"{daemonset.metadata.namespace}/{daemonset.metadata.name}"
        for pod in _created(daemons.reconcile(key, View(world.store), world.now, _tools(world))):
            assert isinstance(pod, Pod), "a DaemonSet creates pods"
            _run(world, pod, room, target_node_name(pod))
    for each in world.store.list(Deployment):
        key = f"{each.metadata.namespace}/{each.metadata.name}"
        outcome = deployments.reconcile(key, View(world.store), world.now, _tools(world))
        for owner in _created(outcome):
            made = _commit(world, owner)
            assert isinstance(made, ReplicaSet), "a Deployment creates ReplicaSets"
            for _ in range(made.spec.replicas):
                _run(world, replicas.new_pod(made), room)


def _created(outcome: SyncResult) -> list[AnyObject]:
    return [each.object for batch in outcome.batches for each in batch if each.verb == "create"]


def _tools(world: World) -> SyncContext:
    """Return what controllers may use; what they tell now happened long ago, and is forgotten."""
    return SyncContext(world.dice, world.settings, lambda *told: None, calendar=world.calendar)


def _run(world: World, pod: Pod, room: Room, on: str = "") -> None:
    """Create a pod on a node that has room, running there; one that fits nowhere waits."""
    node = on if room.is_for_others(on) else room.take(pod, on)
    made = _commit(world, replace(pod, spec=replace(pod.spec, node_name=node)))
    if node:
        assert isinstance(made, Pod), "it was one"
        write = Write("patch", add_running_pod(world, made, world.now), SETTLED, ("status",))
        result = commit(world, write, "lab", ())
        assert isinstance(result, Committed), "it was there"
        # Its kubelet has reported it: a thousand of them need not do so again when the lab opens.
        world.kubelets.get(node).pods[made.metadata.uid].posted_version = result.version


def _commit(world: World, obj: AnyObject) -> AnyObject:
    write = Write("create", obj, SETTLED)
    result = commit(world, write, "lab", ())
    while isinstance(result, Refused) and result.reason == "AlreadyExists":
        # Among thousands of pods two are given the same five letters; who makes them asks once more.
        result = commit(world, write, "lab", ())
    assert isinstance(result, Committed), f"{obj.metadata.name}: {result}"
    return result.object
