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
    """The store, or a client's cached view of it."""

    def list(self, kind: str) -> Any:
        """Return all objects of a kind."""


def check_quotas(
    obj: AnyObject, store: Store, now: Instant, before: AnyObject | None = None
) -> str:
    """Return the error message if an object would exceed a quota, or an empty string."""
    for quota in _matching_quotas(obj, store):
        hard = parse_amounts(quota.status.get("hard"))
        if isinstance(obj, Pod) and before is None:
            missing = describe_missing_resources(obj, list(hard))
            if missing:
                return f"failed quota: {quota.metadata.name}: must specify {missing}"
        requested = _usage_delta(obj, before, hard, now)
        used = parse_amounts(quota.status.get("used"))
        exceeded = [name for name in sorted(requested) if used[name] + requested[name] > hard[name]]
        if exceeded:
            formatted = (_format_amounts(exceeded, each) for each in (requested, used, hard))
            requested_text, used_text, hard_text = formatted
            return (
                f"exceeded quota: {quota.metadata.name}, requested: {requested_text}, used: {used_text}, "
                f"limited: {hard_text}"
            )
    return ""


def charge_quotas(
    obj: AnyObject, store: Store, now: Instant, before: AnyObject | None = None
) -> list[ResourceQuota]:
    """Return the quotas that an object counts against, with its usage added."""
    updated_quotas: list[ResourceQuota] = []
    for quota in _matching_quotas(obj, store):
        requested = _usage_delta(obj, before, parse_amounts(quota.status.get("hard")), now)
        if requested:
            used = sum_amounts((parse_amounts(quota.status.get("used")), requested))
            updated_quotas.append(_with_usage(quota, used))
    return updated_quotas


def recalculate_usage(quota: ResourceQuota, reader: Reader, now: Instant) -> ResourceQuota:
    """Return a quota with its namespace's current usage."""
    hard = parse_amounts(quota.spec.get("hard"))
    namespace, name = quota.metadata.namespace, quota.metadata.name
    matching_objects = [
        obj
        for kind, info in KINDS.items()
        if info.namespaced
        for obj in reader.list(kind)
        if obj.metadata.namespace == namespace and matches_scopes(quota.spec, obj)
    ]
    if matches_scopes(quota.spec, quota) and not any(
        isinstance(each, ResourceQuota) and each.metadata.name == name for each in matching_objects
    ):
        # A new quota isn't stored yet, but it counts toward its own usage.
        matching_objects.append(quota)
    used = sum_amounts(
        (
            {name: Decimal(0) for name in hard},
            *(calculate_usage(each, now) for each in matching_objects),
        )
    )
    amounts = quota.spec.get("hard") or {}
    return _with_usage(
        replace(quota, status={"hard": amounts}), {name: used[name] for name in hard}
    )


def _matching_quotas(obj: AnyObject, store: Store) -> list[ResourceQuota]:
    """Return the quotas in an object's namespace whose scopes match it."""
    if not store.state.objects.get("ResourceQuota"):
        return []
    namespace = obj.metadata.namespace
    return [
        each
        for each in store.list(ResourceQuota)
        if each.metadata.namespace == namespace and matches_scopes(each.spec, obj)
    ]


def _usage_delta(
    obj: AnyObject, before: AnyObject | None, hard: ResourceAmounts, now: Instant
) -> ResourceAmounts:
    """Return how much a write increases each resource that a quota tracks."""
    old_usage = calculate_usage(before, now) if before is not None else {}
    deltas = {
        name: amount - old_usage.get(name, 0) for name, amount in calculate_usage(obj, now).items()
    }
    return {name: amount for name, amount in deltas.items() if amount > 0 and name in hard}


def _with_usage(quota: ResourceQuota, used: ResourceAmounts) -> ResourceQuota:
    texts = {name: format_amount(name, amount) for name, amount in sorted(used.items())}
    return replace(quota, status={**quota.status, "used": texts})


def _format_amounts(names: list[str], amounts: ResourceAmounts) -> str:
    return ",".join(f"{name}={format_amount(name, amounts[name])}" for name in names)
