"""Cluster state that the scheduler uses."""

from simulation.kube.api.cluster import ApiCluster
from simulation.kube.objects.pod import Pod


class SchedulerCluster(ApiCluster):
    """What has pods to be placed."""

    placement: dict[str, list[str]]
    """Where a scenario wants the first pods of a workload, while the lab is being created."""

    def placed_at_start(self, pod: Pod) -> str:
        """Return where the scenario wants a pod of a new lab, or an empty text."""
        meta = pod.metadata
        owner = next((each.name for each in meta.owner_references if each.controller), meta.name)
        workload = owner.rpartition("-")[0] if meta.owner_references else owner
        wanted = self.placement.get(f"{meta.namespace}/{workload}")
        return wanted.pop(0) if wanted else ""
