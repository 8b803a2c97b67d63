"""Cluster context for fault injection: the physical state and the record of its faults."""

from abc import abstractmethod
from typing import NoReturn

from simulation.kernel.change_tracker import ChangeTracker
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.units import Instant
from simulation.kube.faults import impact
from simulation.kube.faults.impact import AftermathCluster
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.objects.pod import Pod
from simulation.kube.scheduler.cluster import SchedulerCluster
from simulation.machines.machine import Machine


class FaultsCluster(AftermathCluster, KubeletCluster, SchedulerCluster):
    """The parts of a cluster that can be broken and repaired."""

    removed: dict[str, Instant]
    """Machines that were taken away, and when, the earliest first."""
    workers_made: int
    marks: ChangeTracker
    """Machines on which something really happened, for those who show what runs there."""

    def machine(self, name: str) -> Machine:
        """Return the machine that a command means, or refuse the command, saying since when it is gone."""
        found = self.machines.get(name)
        if found is not None:
            return found
        since = self.removed.get(name)
        if since is None:
            raise Refused("machine-unknown", node=name)
        raise Refused("machine-removed", node=name, since=since)

    def refuse_missing(self, kind: str, key: str) -> NoReturn:
        """Reject a command whose target is missing, and report since when."""
        since = self.store.deleted_at(kind, key)
        if since is None:
            raise Refused("not-found", kind=kind, key=key)
        raise Refused("not-found-since", kind=kind, key=key, since=since)

    def fault(self, key: str, subject: str, **params: str | int) -> int:
        """Write down an act upon reality: the first cause of what follows."""
        self.last_fault = self.story(key, subject, (), **params)
        pod = self.store.get(Pod, str(params.get("pod", "")))
        self.marks.add(pod.spec.node_name if pod is not None else str(params.get("node", "")))
        # Without a control plane nobody listens, and so nobody falls silent.
        if self.control_plane() and impact.stops_heartbeats(Reason(key, params)):
            self.aftermath = impact.capture_baseline(self, self.last_fault)
        return self.last_fault

    @abstractmethod
    def reality_changed(self, cause: int = 0, before_ticks: bool = False) -> None:
        """Power or cables changed.

        before_ticks: called from an event of phase REALITY, so that this instant's ticks and
        messages have yet to happen; a command comes when they have.
        """

    @abstractmethod
    def cables_changed(self, cause: int) -> None:
        """Something was done to a cable."""
