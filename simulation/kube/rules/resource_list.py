"""Resource lists: the amounts that quotas and limit ranges add up and compare.

Amounts are in whole units (cores, bytes, counts), so values from different objects can be compared
directly.
"""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from simulation.formats import quantities
from simulation.kube.objects.meta import Resources
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.kube.rules.pods import is_sidecar

ResourceAmounts = dict[str, Decimal]
"""The scheduler counts in integers: millicores and bytes."""
IN_BYTES = ("memory", "storage")
MILLI = 1000


def parse_amounts(raw: dict[str, Any] | None) -> ResourceAmounts:
    """Parse the quantities in a manifest's resource list."""
    return {name: quantities.parse_quantity(text) for name, text in (raw or {}).items()}


def to_amounts(resources: Resources) -> ResourceAmounts:
    """Convert a list of resources to amounts by name."""
    raw_amounts = {
        "memory": resources.memory,
        "ephemeral-storage": resources.ephemeral_storage,
        **resources.extended,
    }
    amounts = {name: Decimal(amount) for name, amount in raw_amounts.items() if amount is not None}
    if resources.cpu is not None:
        amounts["cpu"] = Decimal(resources.cpu) / MILLI
    return amounts


def format_amount(name: str, amount: Decimal) -> str:
    """Format an amount as the API does: binary suffixes for bytes, decimal suffixes for everything else."""
    base_name = name.rpartition(".")[2].rpartition("/")[2]
    if base_name.endswith(IN_BYTES) or base_name.startswith("hugepages-"):
        return quantities.format_binary_si(quantities.round_up(amount))
    return quantities.format_milli(quantities.round_up(amount * MILLI))


def sum_amounts(lists: Iterable[ResourceAmounts]) -> ResourceAmounts:
    """Add up resource lists. A missing resource counts as zero."""
    total: ResourceAmounts = {}
    for each in lists:
        add_amounts(total, each)
    return total


def add_amounts[Amount: (int, Decimal)](total: dict[str, Amount], more: dict[str, Amount]) -> None:
    """Add a resource list to a total, in place."""
    for name, amount in more.items():
        total[name] = total.get(name, 0) + amount


def peak_amounts[Amount: (int, Decimal)](
    containers: Iterable[dict[str, Amount]],
    init_containers: Iterable[tuple[dict[str, Amount], bool]],
) -> dict[str, Amount]:
    """Return the peak concurrent resource amounts of a pod's containers (component-helpers/resource).

    Init containers come in order, each with whether it's a sidecar.
    """
    totals: dict[str, Amount] = {}
    for amounts in containers:
        add_amounts(totals, amounts)
    sidecars: dict[str, Amount] = {}
    init_peak: dict[str, Amount] = {}
    for amounts, keeps_running in init_containers:
        concurrent = dict(sidecars)
        add_amounts(concurrent, amounts)
        if keeps_running:
            add_amounts(totals, amounts)
            sidecars = concurrent
        for name, amount in concurrent.items():
            init_peak[name] = max(init_peak.get(name, amount), amount)
    for name, amount in init_peak.items():
        totals[name] = max(totals.get(name, amount), amount)
    return totals


def effective_pod_amounts(pod: Pod, field: str) -> ResourceAmounts:
    """Return a pod's peak requests or limits, including overhead."""
    spec = pod.spec
    peak = peak_amounts(
        (to_amounts(getattr(container.resources, field)) for container in spec.containers),
        (
            (to_amounts(getattr(container.resources, field)), is_sidecar(container))
            for container in spec.init_containers
        ),
    )
    peak.update(pod_level_amounts(spec, field))
    return sum_amounts((peak, to_amounts(spec.overhead))) if spec.overhead is not None else peak


def pod_level_amounts(spec: PodSpec, field: str) -> ResourceAmounts:
    """Return a pod's pod-level requests or limits (spec.resources)."""
    return parse_amounts((spec.rest.get("resources") or {}).get(field))


def resizable_requests(pod: Pod) -> dict[str, int]:
    """Return a pod's CPU request in thousandths and its memory request in bytes."""
    requests = effective_pod_amounts(pod, "requests")
    return {"cpu": int(requests.get("cpu", 0) * MILLI), "memory": int(requests.get("memory", 0))}
