"""metrics-server: pod and node resource usage, plus custom and external metrics.

metrics-server scrapes every kubelet every 15 s and reports usage between its last two scrapes. So its values
lag, and a new container has none. Follows pkg/storage/pod.go in metrics-server. The values in
custom.metrics.k8s.io come from the lab's own traffic.
"""

from collections.abc import Sequence
from typing import Any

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

FRESH: Duration = 10 * SECOND
"""A container that is younger has no figures: freshContainerMinMetricsResolution."""
KUBELET = "kubelet"

PER_REQUEST = {
    "http_requests_per_second": 1,
    "packets-per-second": 10,
    "requests-per-second": 1,
}
"""Numbers of a pod, a Service or an Ingress that follow from the lab's own requests; to open a
connection, ask, answer and close takes about ten packets."""


class Use(Record):
    """What a container uses."""

    cpu: MilliCpu
    memory: Bytes


class PodMetrics(Record):
    """The resource usage of a pod's containers in a window that ended at an instant."""

    at: Instant
    window: Duration
    containers: dict[str, Use]

    @property
    def whole(self) -> Use:
        """Return what the pod uses."""
        uses = self.containers.values()
        return Use(sum(each.cpu for each in uses), sum(each.memory for each in uses))


def get_scrape_schedule(cluster: NetworkCluster) -> ScrapeSchedule:
    """Return when the metrics-server scrapes."""
    period = cluster.settings.metrics_resolution
    return ScrapeSchedule(cluster.dice.below(period, "metrics-server"), period)


def get_pod_metrics(cluster: NetworkCluster, pod: Pod) -> PodMetrics | None:
    """Return a pod's latest metrics, or None if none are available."""
    machine = _reached(cluster, pod.spec.node_name)
    if machine is None:
        return None
    scrapes = get_scrape_schedule(cluster)
    latest = scrapes.latest(cluster.now)
    known = [each for each in processes_of(machine, pod.metadata.uid) if each.started < latest]
    if not known or any(latest - each.started < FRESH for each in known):
        return None
    begun = max(latest - scrapes.period, *(each.started for each in known))
    meter = cluster.traffic.state.meters.get(_key(pod))
    taken = meter.between_scrapes(cluster.now, scrapes) if meter is not None else 0
    return PodMetrics(latest, latest - begun, _uses(known, taken // (latest - begun)))


def present_of(cluster: NetworkCluster, pod: Pod) -> PodMetrics | None:
    """Return what a pod uses at this instant, which no kubelet measures; None if it does not run."""
    machine = cluster.machines.get(pod.spec.node_name)
    running = processes_of(machine, pod.metadata.uid) if machine is not None else []
    taken = cluster.traffic.state.load.get(_key(pod), 0)
    return PodMetrics(cluster.now, 0, _uses(running, taken)) if running else None


def current_cpu_usage(cluster: NetworkCluster, pod: Pod) -> MilliCpu:
    """Return the CPU that a pod uses at this instant."""
    machine = cluster.machines.get(pod.spec.node_name)
    if machine is None:
        return 0
    keys = [process_key(pod.metadata.uid, each.name) for each in pod.spec.containers]
    running = [machine.processes[key] for key in keys if key in machine.processes]
    taken = cluster.traffic.state.load.get(_key(pod), 0) if running else 0
    return sum(each.idle_cpu for each in running) + taken


def get_node_metrics(cluster: NetworkCluster, name: str) -> Usage | None:
    """Return a node's latest metrics, or None if its kubelet is unreachable."""
    machine, scrapes = _reached(cluster, name), get_scrape_schedule(cluster)
    if machine is None or scrapes.latest(cluster.now) - scrapes.period < machine.since:
        return None
    taken = {}
    for process in machine.processes.values():
        meter = cluster.traffic.state.meters.get(process.owner_name)
        if meter is not None:
            taken[process.owner] = meter.between_scrapes(cluster.now, scrapes) // scrapes.period
    return resource_usage(machine, taken)


def _reached(cluster: NetworkCluster, name: str) -> Machine | None:
    """Return a machine whose kubelet answers."""
    answers = cluster.runs(name, KUBELET) and cluster.watches.connected(name)
    return cluster.machines[name] if answers else None


def _uses(processes: list[Process], taken: MilliCpu) -> dict[str, Use]:
    """Return what each container uses; what requests take is the work of the one that listens."""
    servers = [each for each in processes if each.ports or len(processes) == 1]
    server = (servers or processes)[0]
    return {
        each.container: Use(each.idle_cpu + (taken if each is server else 0), each.memory)
        for each in processes
    }


def _key(pod: Pod) -> str:
    return f"{pod.metadata.namespace}/{pod.metadata.name}"


class MetricsApi:
    """Answers an autoscaler."""

    __slots__ = ("_cluster", "_reading")

    def __init__(self, cluster: NetworkCluster, is_present: bool = False) -> None:
        """is_present: answer with what is used at this instant, as no real API can."""
        self._cluster = cluster
        self._reading = present_of if is_present else get_pod_metrics

    def of_resource(
        self, namespace: str, pods: Sequence[str], resource: str, container: str
    ) -> PodMetricsInfo:
        """metrics.k8s.io: return what pods use, or one container of each."""
        found = {}
        for name in pods:
            pod = self._cluster.store.get(Pod, f"{namespace}/{name}")
            reading = self._reading(self._cluster, pod) if pod is not None else None
            use = reading.containers.get(container) if reading and container else None
            use = reading.whole if reading and not container else use
            if reading is not None and use is not None:
                value = use.cpu if resource == CPU else use.memory * 1_000
                found[name] = PodMetric(value, reading.at, reading.window)
        if not found:
            raise MetricsError("no metrics returned from resource metrics API")
        return found

    def of_pods(
        self, namespace: str, pods: Sequence[str], metric: str, selector: dict[str, Any]
    ) -> PodMetricsInfo:
        """custom.metrics.k8s.io: return a number of each pod."""
        if metric not in PER_REQUEST:
            raise _unknown("custom", f"the server could not find the metric {metric} for pods")
        served = self._served()
        names = [name for name in pods if self._cluster.store.get(Pod, f"{namespace}/{name}")]
        each = PER_REQUEST[metric]
        return {
            name: PodMetric(served.get(f"{namespace}/{name}", 0) * each, self._cluster.now)
            for name in names
        }

    def of_object(
        self, namespace: str, kind: str, name: str, metric: str, selector: dict[str, Any]
    ) -> Milli:
        """custom.metrics.k8s.io: return a number of one object."""
        found = None
        if metric in PER_REQUEST and self._cluster.store.get(kind, f"{namespace}/{name}"):
            found = self._asked(namespace, kind, name)
        if found is None:
            text = f"the server could not find the metric {metric} for {kind.lower()}s {name}"
            raise _unknown("custom", text)
        return found * PER_REQUEST[metric]

    def external(self, namespace: str, metric: str, selector: dict[str, Any]) -> Sequence[Milli]:
        """external.metrics.k8s.io: return the numbers of something outside the cluster."""
        found = self._cluster.traffic.state.numbers.get(metric)
        if found is None:
            raise _unknown("external", f"the server could not find the metric {metric} for ")
        return (found,)

    def _served(self) -> dict[str, Milli]:
        """Return the thousandths of requests a second that reach each pod."""
        found: dict[str, Milli] = {}
        for route in self._cluster.traffic.state.routes.values():
            for pod, rate in route.rates.pods:
                found[pod] = found.get(pod, 0) + rate
        return found

    def _asked(self, namespace: str, kind: str, name: str) -> Milli | None:
        """Return the thousandths of requests a second that an object leads on."""
        routes = self._cluster.traffic.state.routes.values()
        if kind == "Service":
            meant = {f"{namespace}/{name}"}
        elif kind == "Ingress":
            ingress = self._cluster.store.get("Ingress", f"{namespace}/{name}")
            paths = [
                path
                for rule in ingress.spec.rules  # type: ignore[union-attr]
                for path in (rule.http.paths if rule.http else ())
            ]
            meant = {f"{namespace}/{e.backend.service.name}" for e in paths if e.backend.service}
        else:
            return None
        return sum(route.rps * 1_000 for route in routes if route.service in meant)


def _unknown(api: str, text: str) -> MetricsError:
    return MetricsError(f"unable to fetch metrics from {api} metrics API: {text}")
