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

ResourceAmounts = dict[str, Decimal]
IN_BYTES = ("memory", "storage")
MILLI = 1000


def parse_amounts(given: dict[str, Any] | None) -> ResourceAmounts:
    """Parse the quantities in a manifest's resource list."""
    return {name: quantities.parse_quantity(text) for name, text in (given or {}).items()}


def to_amounts(resources: Resources) -> ResourceAmounts:
    """Convert a list of resources to amounts by name."""
    plain = {
        "memory": resources.memory,
        "ephemeral-storage": resources.ephemeral_storage,
        **resources.extended,
    }
    found = {name: Decimal(amount) for name, amount in plain.items() if amount is not None}
    if resources.cpu is not None:
        found["cpu"] = Decimal(resources.cpu) / MILLI
    return found


def format_amount(name: str, amount: Decimal) -> str:
    """Format an amount as the API does: binary suffixes for bytes, decimal suffixes for everything else."""
    last = name.rpartition(".")[2].rpartition("/")[2]
    if last.endswith(IN_BYTES) or last.startswith("hugepages-"):
        return quantities.format_binary_si(quantities.round_up(amount))
    return quantities.format_milli(quantities.round_up(amount * MILLI))


def sum_amounts(several: Iterable[ResourceAmounts]) -> ResourceAmounts:
    """Add up resource lists. A missing resource counts as zero."""
    found: ResourceAmounts = {}
    for each in several:
        for name, amount in each.items():
            found[name] = found.get(name, Decimal(0)) + amount
    return found


def highest(one: ResourceAmounts, other: ResourceAmounts) -> ResourceAmounts:
    """Return the larger amount of each resource."""
    return {name: max(one.get(name, other[name]), other[name]) for name in other} | {
        name: one[name] for name in one if name not in other
    }


def effective_pod_amounts(pod: Pod, field: str) -> ResourceAmounts:
    """Return a pod's peak requests or limits (component-helpers/resource)."""
    spec = pod.spec
    running = sum_amounts(to_amounts(getattr(each.resources, field)) for each in spec.containers)
    sidecars: ResourceAmounts = {}
    starting: ResourceAmounts = {}
    for each in spec.init_containers:
        own = to_amounts(getattr(each.resources, field))
        if each.restart_policy == "Always":
            running, sidecars = sum_amounts((running, own)), sum_amounts((sidecars, own))
            starting = highest(starting, sidecars)
        else:
            starting = highest(starting, sum_amounts((sidecars, own)))
    needed = {**highest(running, starting), **pod_level_amounts(spec, field)}
    return sum_amounts((needed, to_amounts(spec.overhead))) if spec.overhead is not None else needed


def pod_level_amounts(spec: PodSpec, field: str) -> ResourceAmounts:
    """Return a pod's pod-level requests or limits (spec.resources)."""
    return parse_amounts((spec.rest.get("resources") or {}).get(field))
