"""The cluster interface for API clients."""

from abc import abstractmethod
from typing import Any

from simulation.kube.api.health import HealthCluster, ServerHealth
from simulation.kube.etcd.leadership import LeadershipObserver
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Refused


class ApiCluster(HealthCluster):
    """What can be reached through an API."""

    leadership: LeadershipObserver
    server_health: ServerHealth

    def can_write_from(self, name: str) -> bool:
        """Tell whether writes through a control plane node's API server can be committed."""
        server = self.api.state.servers.get(name)
        if server is None or not server.alive or self.leadership.state.is_missed:
            return False
        return self.is_in_quorum(name)

    def has_quorum(self) -> bool:
        """Tell whether any control plane node can get a write committed."""
        return any(map(self.can_write_from, self.control_plane()))

    def server_has_news(self, server: str) -> None:
        self.watches.news(self, server)

    def server_lost(self, server: str) -> None:
        self.watches.server_lost(self, server)

    def connections_changed(self) -> None:
        self.watches.connections_changed(self)

    # --- what is read and never stored

    @abstractmethod
    def silent_leases(self) -> list[AnyObject]:
        """Return the leases whose renewals are silent writes."""

    @abstractmethod
    def aggregated(self, path: str) -> dict[str, Any] | Refused | None:
        """Return what a server behind the API server answers to a path; None if it is none of theirs."""
