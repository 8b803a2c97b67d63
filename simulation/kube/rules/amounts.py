"""Resource lists: the amounts that quotas and limit ranges add up and compare.

Amounts are in whole units (cores, bytes, counts), so values from different objects can be compared
directly.
"""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from simulation.kube.objects.meta import Resources
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.machines import quantities

Amounts = dict[str, Decimal]
IN_BYTES = ("memory", "storage")
MILLI = 1000


def read(given: dict[str, Any] | None) -> Amounts:
    """Parse the quantities in a manifest's resource list."""
    return {name: quantities.parse_quantity(text) for name, text in (given or {}).items()}


def of(resources: Resources) -> Amounts:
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


def printed(name: str, amount: Decimal) -> str:
    """Format an amount as the API does: binary suffixes for bytes, decimal suffixes for everything else."""
    last = name.rpartition(".")[2].rpartition("/")[2]
    if last.endswith(IN_BYTES) or last.startswith("hugepages-"):
        return quantities.format_binary_si(quantities.round_up(amount))
    return quantities.format_milli(quantities.round_up(amount * MILLI))


def total(several: Iterable[Amounts]) -> Amounts:
    """Add up resource lists. A missing resource counts as zero."""
    found: Amounts = {}
    for each in several:
        for name, amount in each.items():
            found[name] = found.get(name, Decimal(0)) + amount
    return found


def highest(one: Amounts, other: Amounts) -> Amounts:
    """Return the larger amount of each resource."""
    return {name: max(one.get(name, other[name]), other[name]) for name in other} | {
        name: one[name] for name in one if name not in other
    }


def of_pod(pod: Pod, field: str) -> Amounts:
    """Return a pod's peak requests or limits (component-helpers/resource)."""
    spec = pod.spec
    running = total(of(getattr(each.resources, field)) for each in spec.containers)
    sidecars: Amounts = {}
    starting: Amounts = {}
    for each in spec.init_containers:
        own = of(getattr(each.resources, field))
        if each.restart_policy == "Always":
            running, sidecars = total((running, own)), total((sidecars, own))
            starting = highest(starting, sidecars)
        else:
            starting = highest(starting, total((sidecars, own)))
    needed = {**highest(running, starting), **of_whole(spec, field)}
    return total((needed, of(spec.overhead))) if spec.overhead is not None else needed


def of_whole(spec: PodSpec, field: str) -> Amounts:
    """Return a pod's pod-level requests or limits (spec.resources)."""
    return read((spec.rest.get("resources") or {}).get(field))
