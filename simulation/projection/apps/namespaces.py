"""Rows of the `namespace` table."""

from simulation.kube.objects.config import Namespace
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.resource_list import parse_amounts
from simulation.kube.store.store import Store
from simulation.projection.apps.pods import PodGroup
from simulation.projection.deltas import Row
from simulation.projection.limits import APP_ROW_PARTS_MAX


def namespace_row(
    store: Store, name: str, pods: PodGroup | None, quotas: list[ResourceQuota], omitted: int
) -> Row | None:
    """Return a namespace's row, or None if it doesn't exist. `omitted` counts what its apps left out."""
    namespace = store.get(Namespace, name)
    if namespace is None:
        return None
    limits = [entry for quota in quotas for entry in _quota_entries(quota)]
    return {
        "name": name,
        "system": name in SYSTEM_NAMESPACES,
        "created": namespace.metadata.creation_timestamp or 0,
        "terminating": namespace.metadata.deletion_timestamp is not None,
        "pods": pods.unfinished if pods else 0,
        "ready": pods.ready if pods else 0,
        "quotas": limits[:APP_ROW_PARTS_MAX],
        "omitted": omitted + max(0, len(limits) - APP_ROW_PARTS_MAX),
    }


def _quota_entries(quota: ResourceQuota) -> list[Row]:
    hard = quota.status.get("hard") or quota.spec.get("hard") or {}
    used = {name: (quota.status.get("used") or {}).get(name, "0") for name in hard}
    hard_amounts, used_amounts = parse_amounts(hard), parse_amounts(used)
    return [
        {
            "name": quota.metadata.name,
            "resource": name,
            "used": str(used[name]),
            "hard": str(hard[name]),
            "full": used_amounts[name] >= hard_amounts[name],
        }
        for name in sorted(hard)
    ]
