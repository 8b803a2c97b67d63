"""World creation: machines, an elected control plane and a cluster in a steady state.

The scenario's objects are committed together, and then the cluster runs for a while before the lab opens.
The learner therefore starts with a cluster that came up by its own rules.
"""

from typing import Any

import msgspec
from msgspec.structs import replace

from simulation.containers.images.index import ImageIndex, built_in_index
from simulation.containers.images.validation import validate_entries
from simulation.formats import quantities, scenario_yaml
from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE, Instant
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.api.registry.manifests import decode_manifest
from simulation.kube.api.server import Server
from simulation.kube.api.validation.waivers import waive_rules
from simulation.kube.controllers.framework import history
from simulation.kube.faults.inventory import addresses_of_worker, connect_machine
from simulation.kube.kubelet.bootstrap import add_running_pod
from simulation.kube.kubelet.static_pods.kubeadm import make_control_plane_pods
from simulation.kube.kubelet.status.node_status import make_initial_node, record_starting_event
from simulation.kube.network.dns import public_hosts
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import DaemonSet
from simulation.kube.rules.zones import POOL_LABEL
from simulation.kube.settings import Settings
from simulation.kube.store.writes import Committed, Refused, Write
from simulation.kube.system_logs import log_etcd
from simulation.kube.world import World
from simulation.kube.world_state import WorldState
from simulation.kubectl.envoy_gateway_files import render_installation
from simulation.lab.setup import entry_nodes, initial_pods, servers
from simulation.lab.setup.bootstrap import storage_classes, system_objects
from simulation.lab.setup.certificates import make_tls_secret
from simulation.lab.setup.ingress_nginx import with_standard_installation
from simulation.machines.machine import CONTROL_PLANE, WORKER, Machine
from simulation.raft.limits import MEMBERS_MAX
from simulation.terminal.world import TerminalWorld

START: Instant = 0
OPENS_AT: Instant = 2 * MINUTE
"""The cluster warms up for two minutes before the lab opens. The learner's clock starts at this instant."""

NAMESPACES = ("default", "kube-node-lease", "kube-public", "kube-system")
SCENARIO_REASON = Reason("lab-born")


def create_world(seed: int, content: str, calendar: Calendar) -> TerminalWorld:
    """Return a new world as a scenario describes it, at instant START."""
    scenario = scenario_yaml.load(content)
    dice = Dice(seed)
    settings = msgspec.convert(scenario.get("settings", {}), Settings)
    if scenario.get("envoyGateway"):
        settings = replace(settings, load_balancers=True)
    state = WorldState(now=START, settings=settings)
    if "images" in scenario:
        index = ImageIndex((), built_in_index())
        state.outside.images = validate_entries(scenario["images"], index)
    world = TerminalWorld(dice, calendar, state)
    world.traffic.state.solved_at = START
    world.outside.files = {str(k): str(v) for k, v in scenario.get("files", {}).items()}
    if "servers" in scenario:
        servers.set_up_servers(world, scenario)
    else:
        _create_cluster(world, scenario, calendar)
    for route, rps in scenario.get("load", {}).items():
        world.set_load(str(route), int(rps))
    return world


def _create_cluster(world: World, scenario: dict[str, Any], calendar: Calendar) -> None:
    """Create a cluster's machines, its etcd members and its initial objects."""
    members = len(scenario["controlPlane"])
    assert 1 <= members <= MEMBERS_MAX, f"a scenario with {members} control plane nodes"
    world.quota.update({str(name): int(pods) for name, pods in scenario.get("quota", {}).items()})
    _add_machines(world, scenario)
    _start_etcd(world)
    has_entry_nodes = bool(scenario.get("entryNodes"))
    objects = _decode_manifests(world, scenario.get("manifests", ""), has_entry_nodes)
    # A scenario can define a built-in namespace, to give it labels.
    own = {
        e.metadata.name: e
        for e in objects
        if isinstance(e, Namespace) and e.metadata.name in NAMESPACES
    }
    for name in NAMESPACES:
        _commit(world, own.get(name) or with_defaults(Namespace(metadata=ObjectMeta(name=name))))
    pools = [str(each.get("pool", "")) for each in workers_of(scenario)]
    pool_of = {f"worker-{number}": pool for number, pool in enumerate(pools, 1)}
    for name in sorted(world.machines):
        _register_node(world, world.machines[name], pool_of.get(name, ""))
    for obj in system_objects([world.machines[name].address for name in world.control_plane()]):
        _commit(world, obj)
    envoy_objects = (
        _decode_manifests(world, render_installation()) if scenario.get("envoyGateway") else []
    )
    for obj in (
        *envoy_objects,
        *(each for each in objects if each is not own.get(each.metadata.name)),
        *storage_classes(),
    ):
        _commit(world, obj)
    for name, host in scenario.get("certificates", {}).items():
        _commit(world, make_tls_secret(name, host, calendar, world.now))
    for host, gateway in scenario.get("dns", {}).items():
        public_hosts.set_record_during_warm_up(world, host.lower(), gateway, OPENS_AT)
    for daemonset in world.store.list(DaemonSet):
        _, writes = history.ensure_update_revision(daemonset, [], world.calendar)
        for write in writes:
            _commit(world, write.object)
    if scenario.get("settled"):
        initial_pods.create_initial_pods(world)
    placement = scenario.get("placement", {}) | (entry_nodes.PLACEMENT if has_entry_nodes else {})
    world.scheduler.placement = {key: list(nodes) for key, nodes in placement.items()}
    for server in world.api.state.servers.values():
        server.seen_version = world.store.version
    _elect_component_leaders(world)
    log_etcd(world)


def _add_machines(world: World, scenario: dict[str, Any]) -> None:
    for number, member in enumerate(scenario["controlPlane"], 1):
        spec = {**scenario.get("controlPlaneNode", {}), **member}
        address, pod_cidr = f"10.0.0.{10 + number}", f"10.244.{number}.0/24"
        machine = _machine(f"cp-{number}", CONTROL_PLANE, spec, address, pod_cidr)
        connect_machine(world, machine)
        world.api.state.servers[machine.name] = Server(machine.name)
    for number, member in enumerate(workers_of(scenario), 1):
        spec = {**scenario.get("worker", {}), **member}
        connect_machine(
            world, _machine(f"worker-{number}", WORKER, spec, *addresses_of_worker(number))
        )
        world.workers_made = number
    if scenario.get("entryNodes"):
        for machine in entry_nodes.make_machines():
            connect_machine(world, machine)


def _machine(name: str, role: str, spec: dict[str, Any], address: str, pod_cidr: str) -> Machine:
    return Machine(
        name=name,
        role=role,
        zone=str(spec.get("zone", "")),
        cpu=quantities.milli_value(spec.get("cpu", "2")),
        memory=quantities.int_value(spec.get("memory", "4Gi")),
        since=START,
        address=address,
        pod_cidr=pod_cidr,
    )


def workers_of(scenario: dict[str, Any]) -> list[dict[str, Any]]:
    """Return one entry per worker in a scenario, expanding the entries that have a `count`."""
    return [each for each in scenario["workers"] for _ in range(int(each.get("count", 1)))]


def _start_etcd(world: World) -> None:
    names = world.control_plane()
    first = world.dice.below(len(names), "first leader of etcd")
    world.consensus.start(names, world.now, leader=names[first])


def _elect_component_leaders(world: World) -> None:
    """Elect the scheduler and controller manager. With three nodes, they and etcd each lead on a different one."""
    names = world.control_plane()
    first = names.index(world.consensus.leader() or names[0])
    for step, process in enumerate(sorted(world.leader_election.state.leases), 1):
        holder = names[(first + step) % len(names)]
        world.leader_election.acquire(world, process, holder)


def _register_node(world: World, machine: Machine, pool: str) -> None:
    node = make_initial_node(machine, world.now, world.settings.max_pods_per_node)
    if pool:
        # The provisioner labels the nodes, as cloud providers do. The kubelet keeps existing labels.
        labels = {**node.metadata.labels, POOL_LABEL: pool}
        node = replace(node, metadata=replace(node.metadata, labels=labels))
    node_uid = _commit(world, node).metadata.uid
    world.kubelets.add(world, machine.name)
    record_starting_event(world, machine.name)
    world.watches.add(world, machine.name, machine.name)
    if machine.role == CONTROL_PLANE:
        for static in make_control_plane_pods(machine, node_uid):
            pod = _commit(world, with_defaults(static))
            assert isinstance(pod, Pod)
            _patch_status(world, add_running_pod(world, pod, world.now))


def _decode_manifests(world: World, text: str, has_entry_nodes: bool = False) -> list[AnyObject]:
    """Decode a scenario's manifests as the API server would."""
    objects = []
    manifests = list(filter(None, scenario_yaml.load_all(text)))
    if world.settings.load_balancers:
        manifests = list(with_standard_installation(manifests))
    if has_entry_nodes:
        manifests = list(map(entry_nodes.pin, manifests))
    for content in manifests:
        meta = content["metadata"]
        if KINDS[content["kind"]].namespaced:
            meta = {"namespace": "default", **meta}
        with waive_rules():
            obj = decode_manifest(world, content["kind"], {**content, "metadata": meta})
        assert not isinstance(obj, Refused), f"{meta['name']}: {obj}"
        objects.append(obj)
    return objects


def _commit(world: World, obj: AnyObject) -> AnyObject:
    result = commit(world, Write("create", obj, SCENARIO_REASON), "lab", ())
    assert isinstance(result, Committed), f"{obj.metadata.name}: {result}"
    return result.object


def _patch_status(world: World, pod: Pod) -> None:
    write = Write("patch", pod, SCENARIO_REASON, ("status",))
    result = commit(world, write, "lab", ())
    assert isinstance(result, Committed), f"{pod.metadata.name}: {result}"
