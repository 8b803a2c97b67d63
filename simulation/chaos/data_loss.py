"""Finds the data that a failure destroyed. It knows where databases usually keep their files."""

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from simulation.chaos.apps import is_live, pods_of
from simulation.chaos.configuration import image_name, mounts_of, settings_of
from simulation.chaos.report import App, reason
from simulation.kernel.reasons import Reason
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.pods import is_active
from simulation.kube.world import World
from simulation.projection.problems.data_directories import data_directory

TEMPORARY_VOLUMES = {"configMap", "downwardAPI", "emptyDir", "ephemeral", "projected", "secret"}
DATABASES = (
    "cassandra|clickhouse|couchdb|elasticsearch|etcd|influxdb2?|kafka|mariadb|mongo(db)?|mssql|mysql|neo4j"
    "|opensearch|pgsql|postgres(ql)?|rabbitmq|redis|scylla|valkey|zookeeper"
)
USUAL_DIRECTORY = re.compile(
    rf"(/var/lib|/var/opt|/bitnami)/({DATABASES})(/(data|pgdata|\d+/docker))?/|/data/db/|/cassandra_data/"
    r"|(/usr/share/(elastic|open)search|/vault|/consul|/kafka)/data/|/cockroach/cockroach-data/"
)
DATABASE_IMAGE = re.compile(rf"(.*[-_])?(db|database|postgis|timescaledb|pgvector|{DATABASES})")
DIRECTORY_BY_PORT = {
    3306: "/var/lib/mysql",
    5432: "/var/lib/postgresql/data",
    27017: "/data/db",
    9042: "/var/lib/cassandra",
}
"""Where an image keeps its data, if both its name and its port are a database's."""
NO_SNAPSHOTS = re.compile(r"""(?:^|--)\s*save\s+(?:""|'')""", re.MULTILINE)
APPEND_ONLY = re.compile(r"^[^#\n]*appendonly\W+yes", re.MULTILINE)
EVICTS_ANY_KEY = re.compile(r"(?:^|--)\s*maxmemory-policy\W+allkeys", re.MULTILINE)


class FragileData(NamedTuple):
    """Data that only lasts as long as its pod, or that can't leave its node."""

    pod: Pod
    path: str
    is_on_node: bool


def is_cache(world: World, pod: Pod) -> bool:
    """Return whether a pod runs a Redis that is meant to forget its data."""
    for container in pod.spec.containers:
        if re.fullmatch("redis|valkey", image_name(container)):
            settings = settings_of(world, pod, container)
            is_unsaved = NO_SNAPSHOTS.search(settings) and not APPEND_ONLY.search(settings)
            return bool(is_unsaved or EVICTS_ANY_KEY.search(settings))
    return False


def list_data_volumes(world: World, pod: Pod) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each data directory of a pod, and its volume. The volume is empty if it has none."""
    for container in pod.spec.containers:
        mounts = mounts_of(pod, container)
        if path := _find_directory(world, pod, container, mounts):
            deepest = max(filter(f"{path}/".startswith, mounts), key=len, default="")
            yield path, mounts.get(deepest, {})


def _find_directory(
    world: World, pod: Pod, container: Container, mounts: dict[str, dict[str, Any]]
) -> str:
    if known := data_directory(world, pod.metadata.namespace, container):
        return known
    usual = [path[:-1] for path in mounts if USUAL_DIRECTORY.fullmatch(path)]
    # A sidecar may only share a socket there, so a lasting volume goes first.
    lasting = [path[:-1] for path, volume in mounts.items() if not _is_temporary(volume)]
    if lasting:
        return next((each for each in usual if each in lasting), "")
    if usual:
        return max(usual, key=len)
    # Wherever this one keeps its data, it isn't on a volume that lasts.
    ports = [each.container_port for each in container.ports]
    entry = world.images.profile(container.image).entry
    if entry.data and not set(entry.ports or ()).isdisjoint(ports):
        return entry.data
    paths = (DIRECTORY_BY_PORT[each] for each in ports if each in DIRECTORY_BY_PORT)
    return next(paths, "") if DATABASE_IMAGE.fullmatch(image_name(container)) else ""


def _is_temporary(volume: dict[str, Any]) -> bool:
    return volume.keys() <= {"name", *TEMPORARY_VOLUMES}


def _is_host_path(world: World, pod: Pod, volume: dict[str, Any]) -> bool:
    """Return whether a volume is a directory on whichever node the pod happens to run on."""
    name = (volume.get("persistentVolumeClaim") or {}).get("claimName")
    claim = world.store.get(PersistentVolumeClaim, f"{pod.metadata.namespace}/{name}")
    bound = claim and world.store.get("PersistentVolume", str(claim.spec.get("volumeName")))
    source = bound.rest.get("spec") or {} if bound else volume
    return "hostPath" in source and not source.get("nodeAffinity")


def find_fragile_data(world: World, app: App) -> Iterator[FragileData]:
    """Yield each of an app's data directories that isn't on a lasting volume."""
    for pod in (each for each in pods_of(world, app.key) if app.has_data and is_live(world, each)):
        for path, volume in list_data_volumes(world, pod):
            if (is_on_node := _is_host_path(world, pod, volume)) or _is_temporary(volume):
                yield FragileData(pod, path, is_on_node)


def explain_data_loss(world: World, app: App, fragile: list[FragileData]) -> Reason | None:
    """Return which of an app's data is gone, or None if it still has all of it."""
    pods = [each for each in pods_of(world, app.key) if is_active(each)] if fragile else []
    uids, nodes = {each.metadata.uid for each in pods}, {each.spec.node_name for each in pods}
    has_moved = nodes - {"", *(each.pod.spec.node_name for each in fragile)}
    for pod, path, is_on_node in fragile:
        if is_on_node and has_moved and pod.spec.node_name not in nodes:
            return reason("data-left-behind", app=app.name, path=path, node=pod.spec.node_name)
        if not is_on_node and pod.metadata.uid not in uids:
            return reason("data-lost", app=app.name, path=path)
    return None
