"""The `resourceVersion` parameter of reads.

A read that names a version may be stale, so the server answers it from its watch cache even if etcd has no
quorum. Other reads need a quorum. Follows staging/apiserver/pkg/storage/cacher/delegator.go and ready.go.
"""

from typing import TYPE_CHECKING

from simulation.kube.api.history import history_of
from simulation.kube.api.reads import VIRTUAL_KINDS
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import NO_QUORUM, bad_request, check_available
from simulation.kube.api.serialization.codec import RESOURCE_VERSION_PATTERN
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

CACHE_NOT_READY = Refused(429, "TooManyRequests", "storage is (re)initializing")


def version_to_read(
    cluster: ApiCluster, server: str, target: RequestInfo, requested: str, is_exact: bool = False
) -> int | Refused | None:
    """Return the version to serve a read from. None means the latest.

    requested: the oldest version that the client accepts, or empty for a consistent read.
    is_exact: whether it accepts only that version.
    """
    if not requested:
        return check_available(cluster, server)
    if not RESOURCE_VERSION_PATTERN.fullmatch(requested):
        return bad_request(
            f'invalid resource version: resourceVersion: Invalid value: "{requested}": '
            f'strconv.ParseUint: parsing "{requested}": invalid syntax'
        )
    min_version, kind = int(requested), target.kind.kind
    if min_version and min_version > (latest := history_of(cluster, kind).version):
        # A real server answers 504 and expects to catch up. Here the lab has gone back in time.
        return Refused(
            410, "Expired", f"Too large resource version: {min_version}, current: {latest}"
        )
    if server and not is_exact and cluster.server_health.has_cache(server):
        cached_version = cluster.api.state.servers[server].seen_version
        if kind in VIRTUAL_KINDS or cluster.store.changes_since(cached_version) is None:
            return None
        if cached_version >= min_version:
            return cached_version
    error = check_available(cluster, server)
    if error == NO_QUORUM and not min_version and not target.name:
        return CACHE_NOT_READY
    return error or (min_version if is_exact else None)
