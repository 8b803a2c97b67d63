"""Describer for Nodes: conditions, resources and the pods on the node."""

from typing import Any

from simulation.formats import quantities
from simulation.kernel.units import MINUTE
from simulation.kube.api.printing.pods import node_roles
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.ages import format_age_since
from simulation.kube.rules.pods import is_finished, is_sidecar
from simulation.kube.store.indexes import PODS_BY_NODE
from simulation.kube.world import World
from simulation.kubectl.describe.pods import format_timestamp
from simulation.kubectl.describe.tabwriter import (
    NONE,
    UNSET,
    Json,
    Lines,
    format_annotations,
    format_bool,
    format_labels,
)

STATUS_REPORT_PERIOD = 5 * MINUTE
"""How often a kubelet posts an unchanged status (nodeStatusReportFrequency)."""
SYSTEM_INFO_FIELDS = (
    ("Machine ID", "machineID"),
    ("System UUID", "systemUUID"),
    ("Boot ID", "bootID"),
    ("Kernel Version", "kernelVersion"),
    ("OS Image", "osImage"),
    ("Operating System", "operatingSystem"),
    ("Architecture", "architecture"),
    ("Container Runtime Version", "containerRuntimeVersion"),
    ("Kubelet Version", "kubeletVersion"),
)


def describe_node(world: World, content: Json) -> Lines:
    """Describe a Node."""
    meta, spec, status = content["metadata"], content.get("spec") or {}, content.get("status") or {}
    name = meta["name"]
    stored = world.store.get(Node, name)
    assert isinstance(stored, Node), f"{name} is not a Node"
    renewed_at = None
    if name in world.heartbeats.state.leases:
        renewed_at = world.heartbeats.last_renewal(world, name)
    lines = [f"Name:\t{name}", f"Roles:\t{','.join(node_roles(stored)) or NONE}"]
    lines += format_labels("Labels", meta.get("labels"))
    lines += format_annotations("Annotations", meta.get("annotations"))
    lines.append(f"CreationTimestamp:\t{format_timestamp(world, meta.get('creationTimestamp'))}")
    sorted_taints = sorted(spec.get("taints") or (), key=_taint_sort_key)
    taints = [_format_taint(each) for each in sorted_taints] or [NONE]
    lines += [f"Taints:\t{taints[0]}", *(f"\t{each}" for each in taints[1:])]
    lines.append(f"Unschedulable:\t{format_bool(spec.get('unschedulable'))}")
    if renewed_at is not None:
        lines += ["Lease:", f"  HolderIdentity:\t{name}", f"  AcquireTime:\t{UNSET}"]
        lines.append(f"  RenewTime:\t{format_timestamp(world, world.calendar.rfc3339(renewed_at))}")
    lines += _describe_conditions(world, status.get("conditions") or (), renewed_at)
    lines.append("Addresses:")
    lines += [f"  {each['type']}:\t{each['address']}" for each in status.get("addresses") or ()]
    for title in ("Capacity", "Allocatable"):
        amounts = status.get(title.lower()) or {}
        lines += [f"{title}:", *(f"  {each}:\t{amounts[each]}" for each in sorted(amounts))]
    info = status.get("nodeInfo") or {}
    lines += [
        "System Info:",
        *(f"  {title}:\t{info.get(field, '')}" for title, field in SYSTEM_INFO_FIELDS),
    ]
    if spec.get("podCIDR"):
        cidrs = spec.get("podCIDRs") or [spec["podCIDR"]]
        lines += [f"PodCIDR:\t{spec['podCIDR']}", f"PodCIDRs:\t{','.join(cidrs)}"]
    if spec.get("providerID"):
        lines.append(f"ProviderID:\t{spec['providerID']}")
    return lines + _describe_node_resources(world, stored)


def _taint_sort_key(taint: Json) -> tuple[str, str]:
    """Sort taints by their effect and their key (printTaintsMultilineWithIndent)."""
    return str(taint.get("effect")), str(taint.get("key"))


def _format_taint(taint: Json) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key')}{value}:{taint.get('effect')}"


def _describe_conditions(world: World, conditions: Any, renewed_at: int | None) -> Lines:
    lines = [
        "Conditions:",
        "  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage",
        "  ----\t------\t-----------------\t------------------\t------\t-------",
    ]
    for each in conditions:
        heartbeat = _last_heartbeat(world, each.get("lastHeartbeatTime"), renewed_at)
        transition = format_timestamp(world, each.get("lastTransitionTime"))
        lines.append(
            f"  {each['type']} \t{each.get('status', '')} \t{heartbeat} \t{transition} "
            f"\t{each.get('reason', '')} \t{each.get('message', '')}"
        )
    return lines


def _last_heartbeat(world: World, stored: Any, renewed_at: int | None) -> str:
    """Return a condition's last heartbeat time. It's computed, because unchanged reports aren't stored."""
    if not stored or renewed_at is None:
        return format_timestamp(world, stored)
    posted_at = world.calendar.instant_of(str(stored))
    posted_at += max(renewed_at - posted_at, 0) // STATUS_REPORT_PERIOD * STATUS_REPORT_PERIOD
    return format_timestamp(world, world.calendar.rfc3339(posted_at))


# --- pods


def _describe_node_resources(world: World, node: Node) -> Lines:
    pods = [
        pod
        for _, pod in world.store.by(PODS_BY_NODE, node.metadata.name)
        if isinstance(pod, Pod) and not is_finished(pod)
    ]
    allocatable = node.status.allocatable
    capacity = (
        allocatable.cpu or 1,
        allocatable.memory or 1,
        allocatable.ephemeral_storage or 1,
    )
    lines = [
        f"Non-terminated Pods:\t({len(pods)} in total)",
        "  Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge",
        "  ---------\t----\t\t------------\t----------\t---------------\t-------------\t---",
    ]
    totals = [0] * 6
    for pod in sorted(pods, key=lambda each: (each.metadata.namespace, each.metadata.name)):
        used = _requests_and_limits(pod)
        totals = [total + amount for total, amount in zip(totals, used, strict=True)]
        usage_cells = "\t".join(_format_with_percentages(used[:4], capacity))
        age = format_age_since(pod.metadata.creation_timestamp, world.now)
        lines.append(f"  {pod.metadata.namespace}\t{pod.metadata.name}\t\t{usage_cells}\t{age}")
    cpu, cpu_limit, memory, memory_limit, disk, disk_limit = _format_with_percentages(
        totals, capacity
    )
    return [
        *lines,
        "Allocated resources:",
        "  (Total limits may be over 100 percent, i.e., overcommitted.)",
        "  Resource\tRequests\tLimits",
        "  --------\t--------\t------",
        f"  cpu\t{cpu}\t{cpu_limit}",
        f"  memory\t{memory}\t{memory_limit}",
        f"  ephemeral-storage\t{disk}\t{disk_limit}",
    ]


def _requests_and_limits(pod: Pod) -> list[int]:
    """Return a pod's effective request and limit for CPU, memory and ephemeral storage.

    Each is the sum of its containers and sidecars, or its largest init container if that's higher. The pod's
    overhead is added to every request, and to every limit that is set.
    """
    amounts: list[int] = []
    for name in ("cpu", "memory", "ephemeral_storage"):
        for field in ("requests", "limits"):
            running = sum(
                getattr(getattr(each.resources, field), name) or 0
                for each in (*pod.spec.containers, *_sidecars(pod))
            )
            largest_init = max(
                (
                    getattr(getattr(each.resources, field), name) or 0
                    for each in pod.spec.init_containers
                ),
                default=0,
            )
            effective = max(running, largest_init)
            overhead = getattr(pod.spec.overhead, name, None) or 0
            amounts.append(effective + overhead if effective or field == "requests" else 0)
    return amounts


def _sidecars(pod: Pod) -> list[Any]:
    return [each for each in pod.spec.init_containers if is_sidecar(each)]


def _format_with_percentages(used: list[int], capacity: tuple[int, int, int]) -> list[str]:
    """Format amounts, in the order of `_requests_and_limits`, each with its percentage of the capacity."""
    texts = []
    for index, amount in enumerate(used):
        # Each resource has two amounts, a request and a limit. CPU comes first.
        resource_index = index // 2
        is_cpu = resource_index == 0
        quantity = (
            quantities.format_milli(amount) if is_cpu else quantities.format_binary_si(amount)
        )
        texts.append(f"{quantity} ({amount * 100 // capacity[resource_index]}%)")
    return texts
