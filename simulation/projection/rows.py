"""Row builders: one plain dict per visible object, with instants in lab milliseconds.

Three views are kept separate. *machine* and *link* are the actual state. *node*, *pod*, *workload* and
*service* are what the API reports. *member* and *office* are the control plane.
"""

from simulation.kernel.units import SECOND, Instant, MilliCpu
from simulation.kube.api.printing.pods import pod_status
from simulation.kube.controllers.deployment.revisions import revision_of
from simulation.kube.network.ingress.annotations.options import parse_canary
from simulation.kube.network.ingress.ingresses import (
    build_ingress_certificates,
    ingress_key,
    list_served_ingresses,
)
from simulation.kube.network.metrics.server import current_cpu_usage
from simulation.kube.network.service_colors import assign_colors, is_system_service
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import ContainerStatus, Pod
from simulation.kube.objects.service import Ingress, IngressBackend, Service
from simulation.kube.objects.workload import DaemonSet, Deployment, StatefulSet
from simulation.kube.rules.ingress_class import CLASS_ANNOTATION
from simulation.kube.rules.names import HASH_LABEL, SYSTEM_NAMESPACES
from simulation.kube.rules.pods import get_condition, is_finished, is_ready
from simulation.kube.rules.zones import POOL_LABEL
from simulation.kube.scheduler.binding import other_scheduler
from simulation.kube.scheduler.conversion import requests_of
from simulation.kube.store.indexes import PODS_BY_NODE, REPLICA_SETS_BY_OWNER, SLICES_BY_SERVICE
from simulation.kube.store.owners import workload_of
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.lab.countdowns import is_monitoring_nodes, next_eviction_at, not_ready_at
from simulation.lab.inspect.releases import release_behind_template
from simulation.machines.machine import BOOTING, Machine, Process, processes_of, resource_usage
from simulation.projection.deltas import Row, Rows
from simulation.projection.latest_change import latest_change
from simulation.projection.pod_state import state_of


def machine_row(world: World, machine: Machine, is_detailed: bool = True) -> Row:
    """Return a machine's actual state. `is_detailed` adds resource usage, which changes with the traffic."""
    row = {
        "role": machine.role,
        "zone": machine.zone,
        "address": machine.address,
        "power": machine.power,
        "since": machine.since,
        "ready_at": machine.ready_at if machine.power == BOOTING else None,
        "cut": world.links.is_cut(machine.name, "*"),
        "stopped": sorted(machine.stopped),
        "cpu": machine.cpu,
        "memory": machine.memory,
    }
    if _is_joining(world, machine):
        row["joining"] = True
    if not is_detailed:
        return row
    used = resource_usage(machine, _load_on(world, machine))
    return {**row, "used_cpu": used.cpu, "used_memory": used.memory}


def _is_joining(world: World, machine: Machine) -> bool:
    """Return whether a new control plane node's components have yet to start for the first time."""
    server = world.api.state.servers.get(machine.name)
    return "kube-apiserver" in machine.stopped and (server is None or not server.joined)


def _load_on(world: World, machine: Machine) -> dict[str, MilliCpu]:
    """Return the CPU that serving requests uses on a machine, by pod UID."""
    load, by_uid = world.traffic.state.load, {}
    for process in machine.processes.values():
        if process.owner_name in load:
            pod = world.store.get(Pod, process.owner_name)
            if pod is not None and pod.metadata.uid == process.owner:
                by_uid[process.owner] = load[process.owner_name]
    return by_uid


def node_row(world: World, node: Node) -> Row:
    """Return a node as the API reports it."""
    name = node.metadata.name
    requested_cpu, requested_memory = _requested(world, name)
    ready = get_condition(node, "Ready")
    pool = node.metadata.labels.get(POOL_LABEL)
    return {
        "ready": ready.status if ready else "Unknown",
        **({"pool": pool} if pool else {}),
        **node_timer_fields(world, name),
        "unschedulable": node.spec.unschedulable,
        "taints": [f"{each.key}:{each.effect}" for each in node.spec.taints],
        "requested_cpu": requested_cpu,
        "requested_memory": requested_memory,
        "allocatable_cpu": node.status.allocatable.cpu or 0,
        "allocatable_memory": node.status.allocatable.memory or 0,
        "version": node.status.node_info.kubelet_version,
    }


def node_timer_fields(world: World, name: str) -> Row:
    """Return a node's timers: its heartbeats, when it will be marked NotReady, and when its pods will be
    evicted.
    """
    lease = world.heartbeats.state.leases.get(name)
    is_silent = lease is not None and not lease.renewing
    is_timed = is_silent and is_monitoring_nodes(world)
    return {
        "heartbeat": world.heartbeats.last_renewal(world, name) if is_silent else None,
        "beats_from": lease.since if lease is not None and lease.renewing else None,
        "noticed": world.heartbeats.probe_timestamp(world, name) if is_timed else None,
        "judged_at": not_ready_at(world, name) if is_timed else None,
        "evicts_at": next_eviction_at(world, name),
    }


def _requested(world: World, node: str) -> tuple[int, int]:
    cpu = memory = 0
    for _, pod in world.store.by(PODS_BY_NODE, node):
        if isinstance(pod, Pod) and not is_finished(pod):
            requests = requests_of(pod)
            cpu += requests.get("cpu", 0)
            memory += requests.get("memory", 0)
    return cpu, memory


def member_rows(world: World) -> Rows:
    """Return the members of etcd, including learners."""
    membership = world.consensus.membership()
    rows = world.consensus.rows(world.now)
    return {name: {**row, "votes": membership.is_voter(name)} for name, row in rows.items()}


def leader_rows(world: World) -> Rows:
    """Return the leaders of etcd, the scheduler and the controller manager, and whether etcd can write."""
    leader = world.consensus.leader()
    etcd = {"holder": leader, "lost": not leader, "writes": world.has_quorum()}
    rows: Rows = {"etcd": {**etcd, "change": latest_change(world)}}
    for name, lease in sorted(world.leader_election.state.leases.items()):
        lost = not lease.renewing
        rows[name] = {"holder": lease.holder, "since": lease.since, "lost": lost}
    return rows


def owner_of(world: World, pod: Pod) -> str:
    """Return the workload a pod belongs to: "namespace/Deployment/name"."""
    owner = workload_of(world.store, pod)
    return f"{pod.metadata.namespace}/{owner.kind}/{owner.name}" if owner else ""


def pod_row(world: World, key: str, pod: Pod, slot: int, services: list[str]) -> Row:
    """Return a pod's row, with both its reported state and its actual state."""
    meta = pod.metadata
    reality = _reality_of(world, pod)
    processes = _processes_in(world, pod)
    discrepancy = pod_discrepancy(world, pod)
    workload = owner_of(world, pod)
    status = pod_status(pod)
    requests = requests_of(pod)
    unscheduled = get_condition(pod, "PodScheduled") if not pod.spec.node_name else None
    return {
        "name": meta.name,
        "ns": meta.namespace,
        "uid": meta.uid,
        "workload": workload,
        "owner": next(
            (f"{each.kind}/{each.name}" for each in meta.owner_references if each.controller), ""
        ),
        "app": workload.rpartition("/")[2] or meta.name,
        "node": pod.spec.node_name,
        "unfit": unscheduled is not None and unscheduled.reason == "Unschedulable",
        **({"scheduler": scheduler} if (scheduler := other_scheduler(pod)) else {}),
        "phase": pod.status.phase,
        "status": status,
        "ready": is_ready(pod),
        "restarts": sum(each.restart_count for each in pod.status.container_statuses),
        "created": meta.creation_timestamp,
        "deleting": meta.deletion_timestamp,
        "grace": meta.deletion_grace_period_seconds,
        "slot": slot,
        "services": services,
        "system": meta.namespace in SYSTEM_NAMESPACES,
        "cpu": requests.get("cpu", 0),
        "memory": requests.get("memory", 0),
        "used_cpu": world.traffic.state.load.get(key, 0),
        "cpu_now": current_cpu_usage(world, pod),
        "ip": pod.status.pod_ip,
        "ports": sorted({port for each in processes for port in each.ports or ()}),
        "image": pod.spec.containers[0].image if pod.spec.containers else "",
        "labels": {name: value for name, value in meta.labels.items() if name != HASH_LABEL},
        "containers": _containers_of(pod) if len(pod.spec.containers) > 1 else [],
        "runs": bool(processes) and world.is_up(pod.spec.node_name),
        "state": state_of(world, pod, status),
        "reality": reality,
        "ghost": discrepancy == GHOST,
        "orphan": discrepancy == ORPHAN,
    }


def _reality_of(world: World, pod: Pod) -> str:
    """Return a pod's actual state, including exits that a stopped or disconnected kubelet hasn't noticed."""
    reality, machine = world.kubelets.actual_state_of(pod), world.machines.get(pod.spec.node_name)
    if reality != "running" or machine is None:
        return reality
    if "kubelet" in machine.stopped or not world.watches.is_connected(machine.name):
        return reality if processes_of(machine, pod.metadata.uid) else "stopped"
    return reality


def _processes_in(world: World, pod: Pod) -> list[Process]:
    machine = world.machines.get(pod.spec.node_name)
    return processes_of(machine, pod.metadata.uid) if machine else []


GHOST = "ghost"
"""The API reports the pod as Running, but its machine is off or gone."""
ORPHAN = "orphan"
"""The pod is running on a machine that is disconnected from the API server."""


def pod_discrepancy(world: World, pod: Pod) -> str:
    """Return how a pod's actual state differs from its reported state, or an empty string if they agree."""
    node = pod.spec.node_name
    machine = world.machines.get(node)
    if machine is None or not machine.is_on:
        is_reported_running = bool(node) and pod.status.phase == "Running"
        if is_reported_running and world.kubelets.actual_state_of(pod) in ("stopped", "none"):
            return GHOST
        return ""
    if world.watches.is_connected(node):
        return ""
    return ORPHAN if _reality_of(world, pod) == "running" else ""


def _containers_of(pod: Pod) -> list[Row]:
    """Return a row for each container. Single-container pods don't need these, because the pod's row has the data."""
    statuses = {each.name: each for each in pod.status.container_statuses}
    return [
        {
            "name": name,
            "ready": name in statuses and statuses[name].ready,
            "restarts": statuses[name].restart_count if name in statuses else 0,
            "started": _started_at(statuses.get(name)),
        }
        for name in (each.name for each in pod.spec.containers)
    ]


def _started_at(status: ContainerStatus | None) -> Instant | None:
    """Return when a container's current run started, or None if it isn't running."""
    running = status.state.running if status is not None else None
    return running.started_at if running is not None else None


def workload_rows(world: World) -> Rows:
    """Return the Deployments, DaemonSets and StatefulSets with their replica counts."""
    rows: Rows = {}
    for deployment in world.store.list(Deployment):
        meta, status = deployment.metadata, deployment.status
        replica_sets = world.store.by(REPLICA_SETS_BY_OWNER, meta.uid)
        release = release_behind_template(world.store, deployment)
        rows[f"{meta.namespace}/Deployment/{meta.name}"] = {
            "kind": "Deployment",
            "ns": meta.namespace,
            "name": meta.name,
            "wanted": deployment.spec.replicas,
            "replicas": status.replicas,
            "updated": status.updated_replicas,
            "ready": status.ready_replicas,
            "available": status.available_replicas,
            "paused": deployment.spec.paused,
            "stuck": _is_stuck(deployment),
            "revision": max((revision_of(each) for _, each in replica_sets), default=0),
            "containers": [each.name for each in deployment.spec.template.spec.containers],
            "images": [each.image for each in deployment.spec.template.spec.containers],
            "system": meta.namespace in SYSTEM_NAMESPACES,
            **({"release": release} if release else {}),
        }
    for daemonset in world.store.list(DaemonSet):
        meta, counts = daemonset.metadata, daemonset.status
        rows[f"{meta.namespace}/DaemonSet/{meta.name}"] = {
            "kind": "DaemonSet",
            "ns": meta.namespace,
            "name": meta.name,
            "wanted": counts.desired_number_scheduled,
            "replicas": counts.current_number_scheduled,
            "updated": counts.updated_number_scheduled,
            "ready": counts.number_ready,
            "available": counts.number_available,
            "revision": 1,
            "images": [each.image for each in daemonset.spec.template.spec.containers],
            "system": meta.namespace in SYSTEM_NAMESPACES,
        }
    for stateful_set in world.store.list(StatefulSet):
        meta, set_status = stateful_set.metadata, stateful_set.status
        rows[f"{meta.namespace}/StatefulSet/{meta.name}"] = {
            "kind": "StatefulSet",
            "ns": meta.namespace,
            "name": meta.name,
            "wanted": stateful_set.spec.replicas,
            "replicas": set_status.replicas,
            "updated": set_status.updated_replicas,
            "ready": set_status.ready_replicas,
            "available": set_status.available_replicas,
            "revision": 1,
            "images": [each.image for each in stateful_set.spec.template.spec.containers],
            "system": meta.namespace in SYSTEM_NAMESPACES,
        }
    return rows


def _is_stuck(deployment: Deployment) -> bool:
    """Return whether a rollout has exceeded its progress deadline."""
    progressing = get_condition(deployment, "Progressing")
    return progressing is not None and progressing.reason == "ProgressDeadlineExceeded"


def service_rows(world: World, is_detailed: bool = True) -> Rows:
    """Return the Services with their ready endpoints. Without `is_detailed`, the endpoints are only counted."""
    rows: Rows = {}
    services = sorted(
        world.store.list(Service), key=lambda each: each.metadata.creation_timestamp or 0
    )
    lanes = assign_colors(services, world.traffic.state.service_colors)
    for service in services:
        meta, spec = service.metadata, service.spec
        key = f"{meta.namespace}/{meta.name}"
        ready_targets = [
            each.target_ref
            for _, endpoint_slice in world.store.by(SLICES_BY_SERVICE, key)
            for each in endpoint_slice.endpoints
            if each.conditions.ready and each.target_ref is not None
        ]
        endpoints = sorted(f"{each.namespace}/{each.name}" for each in ready_targets if is_detailed)
        rows[key] = {
            "name": meta.name,
            "ns": meta.namespace,
            "type": spec.type,
            "cluster_ip": spec.cluster_ip,
            "external_ip": next((each.ip for each in service.status.load_balancer.ingress), ""),
            "ports": [each.port for each in spec.ports],
            "target_ports": [each.target_port or each.port for each in spec.ports],
            "node_ports": [each.node_port for each in spec.ports if each.node_port],
            "selector": spec.selector or {},
            **({"endpoints": endpoints} if is_detailed else {"listed": len(ready_targets)}),
            "created": meta.creation_timestamp,
            "lane": lanes.get(key, 0),
            "system": is_system_service(service),
        }
    return rows


def ingress_rows(world: World) -> Rows:
    """Return the Ingresses with their rules.

    `tls` maps each host to the Secret with its certificate, or to "" for the controller's fake certificate.
    `canary` is the percentage of requests that a canary Ingress gets.
    """
    rows: Rows = {}
    view = View(world.store)
    ingresses = list_served_ingresses(view)
    certificates = build_ingress_certificates(view, ingresses)
    names = {ingress_key(each) for each in ingresses}
    for ingress in world.store.list(Ingress):
        meta = ingress.metadata
        canary = parse_canary(ingress, "")
        rules = [
            {
                "host": rule.host,
                "path": path.path,
                "path_type": path.path_type,
                "service": path.backend.service.name if path.backend.service else "",
                "port": _backend_port(path.backend),
            }
            for rule in ingress.spec.rules
            for path in (rule.http.paths if rule.http else ())
        ]
        hosts = [rule.host for rule in ingress.spec.rules if ingress.spec.tls]
        rows[ingress_key(ingress)] = {
            "rules": rules,
            "class": ingress.spec.ingress_class_name or meta.annotations.get(CLASS_ANNOTATION, ""),
            "served": ingress_key(ingress) in names,
            "created": meta.creation_timestamp,
            "tls": {host: certificates[host].secret for host in hosts if host in certificates},
            "canary": canary.weight * 100 // canary.total if canary else None,
        }
    return rows


def _backend_port(backend: IngressBackend) -> int | str:
    return (backend.service.port.number or backend.service.port.name) if backend.service else ""


def route_rows(world: World, is_detailed: bool = True) -> Rows:
    """Return each route's user traffic and its outcome, in thousandths of a request per second.

    `is_detailed` adds the rate that each pod serves.
    """
    rows: Rows = {}
    for name, route in sorted(world.traffic.state.routes.items()):
        host, _, path = name.partition("/")
        rates = route.rates
        rows[name] = {
            "host": host,
            "path": f"/{path}",
            "service": route.service,
            "canary": route.canary,
            "rps": route.rps * 1000,
            "goal": (route.load_pattern.high if route.load_pattern else route.rps) * 1000,
            "shape": route.load_pattern.shape if route.load_pattern else "",
            "keeps": route.keep_alive,
            "ok": rates.ok,
            "slow": rates.slow,
            "failed": rates.failed,
            "latency_ms": rates.latency_ms,
            "pods": [[pod, rate] for pod, rate in rates.pods] if is_detailed else [],
        }
    return rows


def client_rows(world: World) -> Rows:
    """Return the pods that generate their own traffic, with the outcome of their requests."""
    return {
        each.pod: {
            "url": f"http://{each.request.host}:{each.request.port}{each.request.path}",
            "service": each.service,
            "rps": each.rates.total(),
            "ok": each.rates.ok,
            "slow": each.rates.slow,
            "failed": each.rates.failed,
            "latency_ms": each.rates.latency_ms,
            "pods": [[pod, rate] for pod, rate in each.rates.pods],
        }
        for _, each in sorted(world.traffic.state.clients.items())
    }


def totals_row(world: World) -> Row:
    """Return the request totals as of the last traffic change. The page extrapolates from the current rates."""
    state = world.traffic.state
    failed: dict[str, int] = {}
    for route in state.routes.values():
        for cause, amount in route.failed.items():
            failed[cause] = failed.get(cause, 0) + amount
    return {
        "at": state.solved_at,
        "ok": sum(each.ok for each in state.routes.values()) // 1_000_000,
        "slow": sum(each.slow for each in state.routes.values()) // 1_000_000,
        "failed": {cause: amount // 1_000_000 for cause, amount in sorted(failed.items())},
        # In millionths, so that the page can subtract a mark and round only once, as `failed()` does.
        "failed_parts": sum(failed.values()),
    }


def link_rows(world: World) -> Rows:
    """Return the links that have a fault.

    `cut` and `held` are true if they apply in either direction. `one_way` is "from>to" if only that direction
    is cut. `delay_ms` and `loss` are the larger of the two directions' values.
    """
    return {
        f"{source}|{target}": _link_row(world, source, target)
        for source, target in world.links.faulty_pairs()
    }


def _link_row(world: World, source: str, target: str) -> Row:
    forward, backward = (
        world.links.get_direction(source, target),
        world.links.get_direction(target, source),
    )
    one_way = f"{source}>{target}" if forward.cut else f"{target}>{source}"
    return {
        "cut": forward.cut or backward.cut,
        "one_way": one_way if forward.cut != backward.cut else "",
        "delay_ms": max(forward.delay, backward.delay),
        "loss": max(forward.loss, backward.loss),
        "held": forward.held or backward.held,
    }


def settings_row(world: World, scenario: str, seed: int, opened: int) -> Row:
    """Return the lab's timing settings, scenario and seed."""
    settings = world.settings
    return {
        "grace_s": settings.node_monitor_grace // SECOND,
        "heartbeat_s": settings.lease_renew_interval // SECOND,
        "toleration_s": settings.toleration_seconds,
        "shortened": settings.has_custom_eviction_timing(),
        "scenario": scenario,
        "seed": seed,
        "opened": opened,
    }
