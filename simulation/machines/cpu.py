"""CPU sharing, as Linux's fair scheduler does it for cgroups.

Everyone gets the CPU that they want until the machine is full. From then on, those who want more than their
share divide what the others leave, in proportion to their weights (weighted max-min fairness).
"""

from collections.abc import Mapping
from operator import attrgetter
from typing import NamedTuple

from simulation.kernel.units import MilliCpu
from simulation.machines.machine import SYSTEM_CPU, Machine

_IDLE_CPU = attrgetter("idle_cpu")
_PRECISION = 10**12


class Claim(NamedTuple):
    """The CPU that a cgroup wants, and its weight."""

    demand: MilliCpu
    weight: int


def usable_cpu(machine: Machine) -> MilliCpu:
    """Return the CPU that the operating system leaves for containers."""
    return max(machine.cpu - SYSTEM_CPU, 1)


def spare_cpu(machine: Machine) -> MilliCpu:
    """Return the CPU that a machine's processes leave for serving requests. It's negative if they want too much."""
    return usable_cpu(machine) - sum(map(_IDLE_CPU, machine.processes.values()))


def fair_shares(total: MilliCpu, claims: Mapping[str, Claim]) -> dict[str, MilliCpu]:
    """Return the most CPU that each claimant can get while the others' demands stay the same.

    If each one uses the lesser of its demand and its share, together they use no more than `total`.
    """
    modest_first = sorted(claims.items(), key=lambda e: e[1].demand * _PRECISION // e[1].weight)
    total_weight = sum(claim.weight for claim in claims.values())
    shares = {}
    for name, claim in claims.items():
        left, weights = total, total_weight
        for other, (demand, weight) in modest_first:
            if demand * weights > left * weight and other != name:
                break
            if other != name:
                left, weights = left - demand, weights - weight
        shares[name] = left * claim.weight // weights
    return shares
