"""REST paths of the metrics APIs, as used by `kubectl get --raw` and other clients.

/apis/metrics.k8s.io/v1beta1/nodes, …/namespaces/default/pods/web-1
/apis/custom.metrics.k8s.io/v1beta1/namespaces/default/pods/*/requests-per-second
/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue_messages_ready
"""

from simulation.formats import quantities
from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.metrics.server import (
    MetricsApi,
    PodMetrics,
    get_node_metrics,
    get_pod_metrics,
    get_scrape_schedule,
)
from simulation.kube.objects.kinds import KINDS
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.autoscaling.replica_calculator import MetricsError
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.kube.store.writes import Refused

RESOURCE, CUSTOM, EXTERNAL = (
    f"{name}.k8s.io/v1beta1" for name in ("metrics", "custom.metrics", "external.metrics")
)
NANO = 1_000_000
"""Of a thousandth of a core."""
READING_WORK = 60


class NotThere(Exception):
    """No metric has such a path, or nothing is known of it; the text is the API server's."""


def serve_metrics_path(cluster: NetworkCluster, path: str) -> Json | Refused | None:
    """Return the response for a metrics API path, or None for any other path."""
    root, _, rest = path.strip("/").partition("/")
    for api, read in ((RESOURCE, _resource), (CUSTOM, _custom), (EXTERNAL, _external)):
        if root == "apis" and rest.startswith(f"{api}/"):
            try:
                return read(cluster, [word for word in rest.removeprefix(api).split("/") if word])
            except NotThere as problem:
                return Refused(404, "NotFound", str(problem))
    return None


def _stamp(cluster: NetworkCluster, at: int) -> str:
    return cluster.calendar.rfc3339(at - at % SECOND)


# --- metrics.k8s.io


def _resource(cluster: NetworkCluster, words: list[str]) -> Json:
    if words[0] == "nodes" and len(words) < 3:
        names = words[1:] or [each.metadata.name for each in cluster.store.list(Node)]
        charge(len(names) * READING_WORK)
        found = [each for name in names if (each := _node(cluster, name)) is not None]
        return _one_or_all(found, "NodeMetrics", "nodes", "/".join(words[1:]))
    namespace = ""
    if len(words) > 2 and words[0] == "namespaces":
        _, namespace, *words = words
    if words[0] != "pods" or len(words) > 2:
        raise NotThere("the server could not find the requested resource")
    if len(words) == 2:
        one = cluster.store.get(Pod, f"{namespace}/{words[1]}")
        pods = [one] if one is not None else []
    elif namespace:
        pods = [each for _, each in cluster.store.by(PODS_BY_NAMESPACE, namespace)]
    else:
        pods = cluster.store.list(Pod)
    charge(len(pods) * READING_WORK)
    measured = [(pod, get_pod_metrics(cluster, pod)) for pod in pods]
    items = [_pod(cluster, pod, reading) for pod, reading in measured if reading is not None]
    name = f"{namespace}/{words[1]}" if len(words) == 2 else ""
    return _one_or_all(items, "PodMetrics", "pods", name)


def _one_or_all(items: list[Json], kind: str, plural: str, name: str) -> Json:
    if not name:
        return {"kind": f"{kind}List", "apiVersion": RESOURCE, "metadata": {}, "items": items}
    if not items:
        raise NotThere(f'{kind.lower()}.metrics.k8s.io "{name}" not found')
    return {"kind": kind, "apiVersion": RESOURCE, **items[0]}


def _meta(cluster: NetworkCluster, meta: ObjectMeta) -> Json:
    found: Json = {"name": meta.name}
    if meta.namespace:
        found["namespace"] = meta.namespace
    found["creationTimestamp"] = _stamp(cluster, cluster.now)
    return {**found, "labels": dict(meta.labels)} if meta.labels else found


def _usage(cpu: int, memory: int) -> Json:
    return {"cpu": f"{cpu * NANO}n" if cpu else "0", "memory": f"{memory // 1024}Ki"}


def _pod(cluster: NetworkCluster, pod: Pod, reading: PodMetrics) -> Json:
    return {
        "metadata": _meta(cluster, pod.metadata),
        "timestamp": _stamp(cluster, reading.at),
        "window": f"{reading.window / SECOND:g}s",
        "containers": [
            {"name": name, "usage": _usage(use.cpu, use.memory)}
            for name, use in reading.containers.items()
        ],
    }


def _node(cluster: NetworkCluster, name: str) -> Json | None:
    node, used, scrapes = (
        cluster.store.get(Node, name),
        get_node_metrics(cluster, name),
        get_scrape_schedule(cluster),
    )
    if node is None or used is None:
        return None
    return {
        "metadata": _meta(cluster, node.metadata),
        "timestamp": _stamp(cluster, scrapes.latest(cluster.now)),
        "window": f"{scrapes.period / SECOND:g}s",
        "usage": _usage(used.cpu, used.memory),
    }


# --- other numbers


def _custom(cluster: NetworkCluster, words: list[str]) -> Json:
    if len(words) != 5 or words[0] != "namespaces":
        raise NotThere("the server could not find the requested resource")
    _, namespace, plural, name, metric = words
    kinds = {info.plural: kind for kind, info in KINDS.items()}
    kind, api = kinds.get(plural.partition(".")[0], plural), MetricsApi(cluster)
    try:
        if kind == "Pod":
            every = [
                each.metadata.name for _, each in cluster.store.by(PODS_BY_NAMESPACE, namespace)
            ]
            names = every if name == "*" else [name]
            values = {
                each: sample.value
                for each, sample in api.of_pods(namespace, names, metric, {}).items()
            }
        else:
            values = {name: api.of_object(namespace, kind, name, metric, {})}
    except MetricsError as problem:
        raise NotThere(str(problem).rpartition("API: ")[2]) from None
    items = [
        {
            "describedObject": {"kind": kind, "namespace": namespace, "name": each},
            "metricName": metric,
            "timestamp": _stamp(cluster, cluster.now),
            "value": quantities.format_milli(value),
            "selector": None,
        }
        for each, value in values.items()
    ]
    return {"kind": "MetricValueList", "apiVersion": CUSTOM, "metadata": {}, "items": items}


def _external(cluster: NetworkCluster, words: list[str]) -> Json:
    if len(words) != 3 or words[0] != "namespaces":
        raise NotThere("the server could not find the requested resource")
    metric = words[2]
    known = cluster.traffic.state.numbers
    items = [
        {
            "metricName": metric,
            "metricLabels": {},
            "timestamp": _stamp(cluster, cluster.now),
            "value": quantities.format_milli(known[metric]),
        }
        for metric in (metric,)
        if metric in known
    ]
    return {
        "kind": "ExternalMetricValueList", "apiVersion": EXTERNAL, "metadata": {}, "items": items,
    }  # fmt: skip
