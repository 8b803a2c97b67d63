"""Admission by size: whether there's memory for another lab, overall and for its owner.

Each host reports what its labs use. A web process asks before it creates a lab, so that a visitor is refused
immediately. Only a host's answer is binding, because it also covers forks, reopened labs and simultaneous requests.
"""

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

import msgspec

from clusterlab.runtime import keys, limits
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.memory import Pool
from clusterlab.transactions import unlocked

NO_MEMORY, OWNER_AT_LIMIT = "no-memory", "owner-at-limit"
"""The reasons for a refusal."""


class Demand(NamedTuple):
    """What a lab needs."""

    size: int
    owner: int | None = None
    """The ID of the person who opened it. The labs of tasks and classes have none."""

    @property
    def is_large(self) -> bool:
        """Whether it's larger than the labs that courses use."""
        return self.size > limits.SMALL_LAB_BYTES_MAX

    @property
    def account(self) -> str:
        """What it's charged to. Large labs count separately, so that their owner can still take a lesson."""
        return f"{self.owner}:{self.is_large}" if self.owner else ""

    @property
    def share(self) -> float:
        """How full memory may be with this lab in it."""
        return limits.LARGE_LABS_SHARE if self.is_large else 1.0


class Usage(msgspec.Struct):
    """The bytes that one host's labs use, by account."""

    pool: Pool
    accounts: dict[str, int]

    @classmethod
    def of(cls, pool: Pool, demands: Iterable[Demand]) -> Usage:
        """Add up a host's labs."""
        accounts: Counter[str] = Counter()
        for each in demands:
            accounts[each.account] += each.size
        return cls(pool, accounts)


def report(host: str, usage: Usage) -> None:
    """Tell the other processes what a host uses."""
    content = msgspec.json.encode(usage)
    keys.connection().set(keys.memory_usage(host), content, ex=limits.HOST_FORGOTTEN_S)


def read_usages(without: str = "") -> list[Usage]:
    """Return the live hosts' reports."""
    names = [keys.memory_usage(host) for host in ownership.live_hosts() - {without}]
    return [msgspec.json.decode(each, type=Usage) for each in keys.connection().mget(names) if each]


def find_refusal(demand: Demand, pool: Pool, usages: list[Usage]) -> str:
    """Return why a lab can't run in a pool, or "" if it can."""
    owned = sum(each.accounts.get(demand.account, 0) for each in usages) if demand.owner else 0
    if owned >= min(limits.OWNER_BYTES_MAX, pool.budget * limits.OWNER_SHARE):
        return OWNER_AT_LIMIT
    used = sum(sum(each.accounts.values()) for each in usages if each.pool.name == pool.name)
    return NO_MEMORY if used + demand.size > pool.budget * demand.share else ""


@unlocked
def why_refused(demand: Demand | None = None) -> str:
    """Return why a new lab can't run anywhere, or "". With no hosts at all, the lab is admitted, and waits."""
    demand = demand or Demand(limits.LAB_BASE_BYTES)
    redis = keys.connection().info("memory")
    if 0 < redis.get("maxmemory", 0) * limits.REDIS_SHARE * demand.share < redis["used_memory"]:
        return NO_MEMORY
    usages = read_usages()
    return min((find_refusal(demand, each.pool, usages) for each in usages), default="")
