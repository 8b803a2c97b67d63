"""metrics-server: pod and node resource usage, plus custom and external metrics.

metrics-server scrapes every kubelet every 15 s and reports usage between its last two scrapes. So its values
lag, and a new container has none. Follows pkg/storage/pod.go in metrics-server. The values in
custom.metrics.k8s.io come from the lab's own traffic.
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import Any

from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Bytes, Duration, Instant, MilliCpu
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.cpu_counters import ScrapeSchedule
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.autoscaling.metric_sources import PodMetricsInfo
from simulation.kube.rules.autoscaling.replica_calculator import CPU, MetricsError, Milli, PodMetric
from simulation.machines.machine import (
    Machine,
    Process,
    Usage,
    process_key,
    processes_of,
    resource_usage,
)

MIN_CONTAINER_AGE: Duration = 10 * SECOND
"""A younger container has no metrics yet (freshContainerMinMetricsResolution)."""
KUBELET = "kubelet"

METRIC_UNITS_PER_REQUEST = {
    "http_requests_per_second": 1,
    "packets-per-second": 10,
    "requests-per-second": 1,
}
"""The custom metrics, and how much each request adds to them. One HTTP exchange takes about ten packets."""


class ContainerUsage(Record):
    """A container's CPU and memory usage."""

    cpu: MilliCpu
    memory: Bytes


class PodMetrics(Record):
    """The resource usage of a pod's containers in a window that ended at an instant."""

    at: Instant
    window: Duration
    containers: dict[str, ContainerUsage]

    @property
    def total(self) -> ContainerUsage:
        """Return the pod's total usage."""
        usages = self.containers.values()
        return ContainerUsage(
            sum(usage.cpu for usage in usages), sum(usage.memory for usage in usages)
        )


def get_scrape_schedule(cluster: NetworkCluster) -> ScrapeSchedule:
    """Return metrics-server's scrape schedule."""
    return _roll_schedule(cluster.dice, cluster.settings.metrics_resolution)


@lru_cache(maxsize=1)
def _roll_schedule(dice: Dice, period: Duration) -> ScrapeSchedule:
    return ScrapeSchedule(dice.below(period, "metrics-server"), period)


def get_pod_metrics(cluster: NetworkCluster, pod: Pod) -> PodMetrics | None:
    """Return a pod's latest metrics, or None if none are available."""
    machine = _scrapable_machine(cluster, pod.spec.node_name)
    if machine is None:
        return None
    scrapes = get_scrape_schedule(cluster)
    latest = scrapes.latest(cluster.now)
    processes = [
        process for process in processes_of(machine, pod.metadata.uid) if process.started < latest
    ]
    if not processes or any(latest - process.started < MIN_CONTAINER_AGE for process in processes):
        return None
    window_start = max(latest - scrapes.period, *(process.started for process in processes))
    counter = cluster.traffic.state.cpu_counters.get(_key(pod))
    request_cpu = counter.between_scrapes(cluster.now, scrapes) if counter is not None else 0
    return PodMetrics(
        latest,
        latest - window_start,
        _container_usage(cluster, processes, request_cpu // (latest - window_start)),
    )


def current_pod_metrics(cluster: NetworkCluster, pod: Pod) -> PodMetrics | None:
    """Return a pod's instantaneous usage, which no real kubelet reports, or None if it isn't running."""
    machine = cluster.machines.get(pod.spec.node_name)
    running = processes_of(machine, pod.metadata.uid) if machine is not None else []
    request_cpu = cluster.traffic.state.load.get(_key(pod), 0)
    return (
        PodMetrics(cluster.now, 0, _container_usage(cluster, running, request_cpu))
        if running
        else None
    )


def current_cpu_usage(cluster: NetworkCluster, pod: Pod) -> MilliCpu:
    """Return the CPU that a pod uses at this instant."""
    machine = cluster.machines.get(pod.spec.node_name)
    if machine is None:
        return 0
    keys = [process_key(pod.metadata.uid, container.name) for container in pod.spec.containers]
    running = [machine.processes[key] for key in keys if key in machine.processes]
    request_cpu = cluster.traffic.state.load.get(_key(pod), 0) if running else 0
    background = sum(each.idle_cpu for each in running)
    if throttled := cluster.traffic.state.throttled:
        background = min(background, throttled.get(_key(pod), background))
    return background + request_cpu


def get_node_metrics(cluster: NetworkCluster, name: str) -> Usage | None:
    """Return a node's latest metrics, or None if its kubelet is unreachable."""
    machine, scrapes = _scrapable_machine(cluster, name), get_scrape_schedule(cluster)
    if machine is None or scrapes.latest(cluster.now) - scrapes.period < machine.since:
        return None
    request_cpu = {}
    for process in machine.processes.values():
        counter = cluster.traffic.state.cpu_counters.get(process.owner_name)
        if counter is not None:
            request_cpu[process.owner] = (
                counter.between_scrapes(cluster.now, scrapes) // scrapes.period
            )
    return resource_usage(machine, request_cpu)


def _scrapable_machine(cluster: NetworkCluster, name: str) -> Machine | None:
    """Return a machine if its kubelet can be scraped."""
    is_reachable = cluster.is_process_running(name, KUBELET) and cluster.watches.is_connected(name)
    return cluster.machines[name] if is_reachable else None


def _container_usage(
    cluster: NetworkCluster, processes: list[Process], request_cpu: MilliCpu
) -> dict[str, ContainerUsage]:
    """Return each container's usage. The CPU for serving requests goes to the first container that listens."""
    servers = [process for process in processes if process.ports or len(processes) == 1]
    server = (servers or processes)[0]
    wanted = granted = 1
    if (throttled := cluster.traffic.state.throttled) and server.owner_name in throttled:
        wanted = sum(process.idle_cpu for process in processes)
        granted = min(throttled[server.owner_name], wanted)
    return {
        process.container: ContainerUsage(
            process.idle_cpu * granted // wanted + (request_cpu if process is server else 0),
            process.memory,
        )
        for process in processes
    }


def _key(pod: Pod) -> str:
    return f"{pod.metadata.namespace}/{pod.metadata.name}"


class MetricsApi:
    """The metrics client that the HorizontalPodAutoscaler controller uses."""

    __slots__ = ("_cluster", "_reading")

    def __init__(self, cluster: NetworkCluster, is_present: bool = False) -> None:
        """is_present: return instantaneous usage instead of scraped values, which no real API can do."""
        self._cluster = cluster
        self._reading = current_pod_metrics if is_present else get_pod_metrics

    def get_resource_metric(
        self, namespace: str, pods: Sequence[str], resource: str, container: str
    ) -> PodMetricsInfo:
        """metrics.k8s.io: return the usage of each pod, or of one container in each pod."""
        metrics = {}
        for name in pods:
            pod = self._cluster.store.get(Pod, f"{namespace}/{name}")
            reading = self._reading(self._cluster, pod) if pod is not None else None
            if reading is None:
                continue
            usage = reading.containers.get(container) if container else reading.total
            if usage is not None:
                value = usage.cpu if resource == CPU else usage.memory * 1_000
                metrics[name] = PodMetric(value, reading.at, reading.window)
        if not metrics:
            raise MetricsError("no metrics returned from resource metrics API")
        return metrics

    def get_pods_metric(
        self, namespace: str, pods: Sequence[str], metric: str, selector: dict[str, Any]
    ) -> PodMetricsInfo:
        """custom.metrics.k8s.io: return a metric for each pod."""
        if metric not in METRIC_UNITS_PER_REQUEST:
            raise _fetch_error("custom", f"the server could not find the metric {metric} for pods")
        pod_rates = self._pod_rates()
        names = [name for name in pods if self._cluster.store.get(Pod, f"{namespace}/{name}")]
        per_request = METRIC_UNITS_PER_REQUEST[metric]
        return {
            name: PodMetric(
                pod_rates.get(f"{namespace}/{name}", 0) * per_request, self._cluster.now
            )
            for name in names
        }

    def get_object_metric(
        self, namespace: str, kind: str, name: str, metric: str, selector: dict[str, Any]
    ) -> Milli:
        """custom.metrics.k8s.io: return a metric for one object."""
        rate = None
        if metric in METRIC_UNITS_PER_REQUEST and self._cluster.store.get(
            kind, f"{namespace}/{name}"
        ):
            rate = self._object_rate(namespace, kind, name)
        if rate is None:
            text = f"the server could not find the metric {metric} for {kind.lower()}s {name}"
            raise _fetch_error("custom", text)
        return rate * METRIC_UNITS_PER_REQUEST[metric]

    def get_external_metric(
        self, namespace: str, metric: str, selector: dict[str, Any]
    ) -> Sequence[Milli]:
        """external.metrics.k8s.io: return the values of an external metric."""
        value = self._cluster.traffic.state.external_metrics.get(metric)
        if value is None:
            raise _fetch_error("external", f"the server could not find the metric {metric} for ")
        return (value,)

    def _pod_rates(self) -> dict[str, Milli]:
        """Return the rate that each pod serves, in thousandths of a request per second."""
        rates: dict[str, Milli] = {}
        for route in self._cluster.traffic.state.routes.values():
            for pod, rate in route.rates.pods:
                rates[pod] = rates.get(pod, 0) + rate
        return rates

    def _object_rate(self, namespace: str, kind: str, name: str) -> Milli | None:
        """Return the rate through a Service or an Ingress, in thousandths of a request per second."""
        routes = self._cluster.traffic.state.routes.values()
        if kind == "Service":
            services = {f"{namespace}/{name}"}
        elif kind == "Ingress":
            ingress = self._cluster.store.get("Ingress", f"{namespace}/{name}")
            paths = [
                path
                for rule in ingress.spec.rules  # type: ignore[union-attr]
                for path in (rule.http.paths if rule.http else ())
            ]
            backends = [path.backend.service for path in paths]
            services = {f"{namespace}/{backend.name}" for backend in backends if backend}
        else:
            return None
        return sum(route.rps * 1_000 for route in routes if route.service in services)


def _fetch_error(api: str, text: str) -> MetricsError:
    return MetricsError(f"unable to fetch metrics from {api} metrics API: {text}")
