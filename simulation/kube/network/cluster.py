"""The cluster interface for networking."""

from collections.abc import Sequence
from typing import Protocol

from simulation.containers.apps.protocol import (
    AppRequest,
    AppResponse,
    Call,
    Changes,
    Connect,
    FailureLog,
)
from simulation.containers.infrastructure import Infrastructure
from simulation.kube.api.server import Api
from simulation.kube.api.watches import Watches
from simulation.kube.cluster import CoreCluster
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.routes import Traffic
from simulation.kube.objects.pod import Pod
from simulation.kube.shutdown_log import ShutdownLog


class NetworkCluster(CoreCluster, Infrastructure, Protocol):
    """The parts of the cluster that proxies, DNS, ingress and user traffic depend on."""

    api: Api
    watches: Watches
    traffic: Traffic

    def serve_from_pod(self, pod: Pod, request: AppRequest, connect: Connect) -> AppResponse | None:
        """Return a pod's response to a request, or None if it's unknown."""

    def serves_plain_http(self, pod: Pod, port: int) -> bool:
        """Return whether a pod's port is known to serve HTTP without TLS."""

    def send_from_pod(self, pod: Pod, request: Request) -> Trace:
        """Trace a call that an app makes while it handles a request."""

    def on_request_served(self, pod: Pod, port: int, changes: Changes) -> None:
        """Called with the side effects of a request that was really sent."""

    def log(self, node: str, pod: str, lines: Sequence[str], topic: str = "") -> None:
        """Append lines to a cluster component's log.

        If `topic` is set, the lines describe an ongoing state, and lines already logged for that topic are
        skipped.
        """

    def dependencies_of(self, pod: Pod, container: str) -> list[Call]:
        """Return the calls that a container's app keeps making."""

    def check_dependencies(self, pod: Pod, container: str, connect: Connect) -> None:
        """Let an app call its dependencies and react to the results."""

    def log_failures(self, pod: Pod, container: str, failures: list[FailureLog]) -> None:
        """Let an app keep logging the requests that are failing now."""

    def shutdown_log(self) -> ShutdownLog:
        """Return the shutdown log, which is created on first use."""

    def on_endpoints_removed(self) -> None:
        """Called when the proxies stop using stale endpoints."""

    def set_load_memory(self, amounts: dict[str, int]) -> None:
        """Set how many bytes the app in each of these pods uses for requests."""

    def on_traffic_solved(self) -> None:
        """Called after the solver has computed the current request rates."""
