"""Sizes the test's cluster, so that no app fails only because the lab is smaller than its real cluster."""

import math
from contextlib import suppress

from simulation.chaos import limits
from simulation.chaos.manifests.objects import (
    containers_of,
    kind_of,
    mapping,
    mappings,
    name_of,
    namespace_of,
    of_kind,
    pod_spec,
)
from simulation.chaos.placement_rules import HOST, REQUIRED, topology_label_of
from simulation.chaos.report import reason
from simulation.formats.quantities import milli_value
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kernel.units import ceil_div
from simulation.kube.api.admission.lab_quota import ALL_NAMESPACES

ZONES, DEFAULT_WORKERS, DEFAULT_PODS_PER_NODE = "abc", 6, 110
UNITS = {"cpu": 1_000, "memory": 1_000 * 2**30}
"""The size of one CPU and one GiB, in milli-units."""
DEFAULT_WORKER_SIZE = {"cpu": 2, "memory": 4}
SYSTEM_RESERVED = {"cpu": 0.4, "memory": 0.8}
"""The CPUs and GiB that a worker reserves for itself and the system pods."""


def size_cluster(objects: list[Json], notes: list[Reason]) -> Json:
    """Return scenario fields for a cluster that fits every pod, including rollout surge, with one zone down."""
    workloads = [(each, _count_replicas(each, objects)) for each in objects if pod_spec(each)]
    dedicated_nodes = max((count for each, count in workloads if _needs_own_node(each)), default=0)
    workers = (
        DEFAULT_WORKERS
        if dedicated_nodes <= DEFAULT_WORKERS
        else min(3 * (dedicated_nodes // 3 + 1), limits.CHAOS_WORKERS_MAX)
    )
    pods = min(2 * sum(count for _, count in workloads) + 200, limits.CHAOS_PODS_MAX)
    workers = max(workers, 3 * ceil_div(pods, 2 * limits.CHAOS_PODS_PER_WORKER_MAX))
    surviving_workers = workers * 2 // 3
    size = {
        name: max(_worker_capacity(workloads, name, surviving_workers), default_size)
        for name, default_size in DEFAULT_WORKER_SIZE.items()
    }
    if size != DEFAULT_WORKER_SIZE or workers != DEFAULT_WORKERS:
        notes.append(reason("assumed-workers", count=workers, **size))
    fields: Json = {
        "quota": dict.fromkeys((*map(namespace_of, objects), ALL_NAMESPACES), pods + 20 * workers)
    }
    fields["worker"] = {"cpu": str(size["cpu"]), "memory": f"{size['memory']}Gi"}
    fields["settings"] = {
        "max_pods_per_node": max(DEFAULT_PODS_PER_NODE, pods // surviving_workers),
        # The manifests say nothing about the ingress controller, so it has its real default.
        "proxy_connect_timeout_s": 0,
    }
    return fields | {"workers": [{"zone": ZONES[each % 3]} for each in range(workers)]}


def _worker_capacity(workloads: list[tuple[Json, int]], resource: str, workers: int) -> int:
    """Return the CPUs or GiB that each worker needs. Extra room for the largest pod allows for uneven packing."""
    requests = [(_request(each, resource), count, kind_of(each)) for each, count in workloads]
    daemon_requests = sum(request for request, _, kind in requests if kind == "DaemonSet")
    others = [(request, count) for request, count, kind in requests if kind != "DaemonSet"]
    average_load = sum(request * count for request, count in others) * 1.25 / workers
    largest_request = max((request for request, _ in others), default=0)
    return math.ceil(SYSTEM_RESERVED[resource] + daemon_requests + average_load + largest_request)


def _request(obj: Json, resource: str) -> float:
    total = 0
    for each in (pod_spec(obj), *containers_of(obj)):
        amounts = mapping(each, "resources", "limits") | mapping(each, "resources", "requests")
        with suppress(ValueError):
            total += max(milli_value(amounts.get(resource, 0)), 0)
    return min(total / UNITS[resource], limits.CHAOS_REQUEST_MAX[resource])


def _count_replicas(obj: Json, objects: list[Json]) -> int:
    counts = [mapping(obj, "spec").get("replicas")]
    for autoscaler in of_kind(objects, "HorizontalPodAutoscaler"):
        if mapping(autoscaler, "spec", "scaleTargetRef").get("name") == name_of(obj):
            counts.append(mapping(autoscaler, "spec").get("minReplicas"))
    max_replicas = max((each for each in counts if isinstance(each, int)), default=1)
    return min(max(max_replicas, 0), limits.CHAOS_PODS_MAX)


def _needs_own_node(obj: Json) -> bool:
    rules = mapping(pod_spec(obj), "affinity", "podAntiAffinity")
    has_host_anti_affinity = any(
        topology_label_of(e.get("topologyKey")) == HOST for e in mappings(rules, REQUIRED)
    )
    return has_host_anti_affinity or "hostPort" in str(containers_of(obj))
