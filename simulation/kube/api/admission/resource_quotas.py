"""ResourceQuota admission plugin: rejects objects that would exceed a quota, and charges the rest immediately.

The plugin only increases usage. A controller recalculates it after deletions, so nothing is released while no
kube-controller-manager runs. Each namespace's built-in quota is in `lab_quota.py`. Follows
staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota.
"""

from decimal import Decimal
from typing import TYPE_CHECKING, Any, Protocol

from msgspec.structs import replace

from simulation.kernel.units import Instant
from simulation.kube.api.admission.quota_evaluator import (
    calculate_usage,
    describe_missing_resources,
    matches_scopes,
)
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.rules.resource_list import (
    ResourceAmounts,
    format_amount,
    parse_amounts,
    sum_amounts,
)

if TYPE_CHECKING:
    from simulation.kube.store.store import Store

KINDS_CHARGED_ON_UPDATE = ("PersistentVolumeClaim", "Service")
"""Kinds whose usage can increase in an update."""


class Reader(Protocol):
    """The store, or what a client knows of it."""

    def list(self, kind: str) -> Any:
        """Return all objects of a kind."""


def check_quotas(
    obj: AnyObject, store: "Store", now: Instant, before: AnyObject | None = None
) -> str:
    """Return the error message if an object would exceed a quota, or an empty string."""
    for quota in _quotas(obj, store):
        hard = parse_amounts(quota.status.get("hard"))
        if isinstance(obj, Pod) and before is None:
            missing = describe_missing_resources(obj, list(hard))
            if missing:
                return f"failed quota: {quota.metadata.name}: must specify {missing}"
        asked = _added(obj, before, hard, now)
        used = parse_amounts(quota.status.get("used"))
        beyond = [name for name in sorted(asked) if used[name] + asked[name] > hard[name]]
        if beyond:
            sums = (_listed(beyond, each) for each in (asked, used, hard))
            wanted, had, limit = sums
            return (
                f"exceeded quota: {quota.metadata.name}, requested: {wanted}, used: {had}, "
                f"limited: {limit}"
            )
    return ""


def charge_quotas(
    obj: AnyObject, store: "Store", now: Instant, before: AnyObject | None = None
) -> list[ResourceQuota]:
    """Return the quotas that an object counts against, with its usage added."""
    found: list[ResourceQuota] = []
    for quota in _quotas(obj, store):
        asked = _added(obj, before, parse_amounts(quota.status.get("hard")), now)
        if asked:
            used = sum_amounts((parse_amounts(quota.status.get("used")), asked))
            found.append(_with(quota, used))
    return found


def recalculate_usage(quota: ResourceQuota, reader: Reader, now: Instant) -> ResourceQuota:
    """Return a quota with its namespace's current usage."""
    hard = parse_amounts(quota.spec.get("hard"))
    namespace, name = quota.metadata.namespace, quota.metadata.name
    inside = [
        obj
        for kind, info in KINDS.items()
        if info.namespaced
        for obj in reader.list(kind)
        if obj.metadata.namespace == namespace and matches_scopes(quota.spec, obj)
    ]
    if matches_scopes(quota.spec, quota) and not any(
        isinstance(each, ResourceQuota) and each.metadata.name == name for each in inside
    ):
        # A new quota is one of those that it counts.
        inside.append(quota)
    used = sum_amounts(
        ({name: Decimal(0) for name in hard}, *(calculate_usage(each, now) for each in inside))
    )
    amounts = quota.spec.get("hard") or {}
    return _with(replace(quota, status={"hard": amounts}), {name: used[name] for name in hard})


def _quotas(obj: AnyObject, store: "Store") -> list[ResourceQuota]:
    """Return the quotas of an object's namespace that are about it."""
    if not store.state.objects.get("ResourceQuota"):
        return []
    namespace = obj.metadata.namespace
    return [
        each
        for each in store.list(ResourceQuota)
        if each.metadata.namespace == namespace and matches_scopes(each.spec, obj)
    ]


def _added(
    obj: AnyObject, before: AnyObject | None, hard: ResourceAmounts, now: Instant
) -> ResourceAmounts:
    """Return what a write adds to what a quota counts."""
    had = calculate_usage(before, now) if before is not None else {}
    added = {name: amount - had.get(name, 0) for name, amount in calculate_usage(obj, now).items()}
    return {name: amount for name, amount in added.items() if amount > 0 and name in hard}


def _with(quota: ResourceQuota, used: ResourceAmounts) -> ResourceQuota:
    texts = {name: format_amount(name, amount) for name, amount in sorted(used.items())}
    return replace(quota, status={**quota.status, "used": texts})


def _listed(names: list[str], amounts: ResourceAmounts) -> str:
    return ",".join(f"{name}={format_amount(name, amounts[name])}" for name in names)
