"""GET handler: serves objects, lists and health checks by URL path.

A list with `resourceVersion=0` may be stale, so the server answers it from the watch cache even if etcd has no
quorum. Everything else needs a quorum. Sources: staging/apiserver/pkg/storage/cacher/delegator.go and ready.go
("storage is (re)initializing").
"""

from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qs

import msgspec

from simulation.kernel.budget import charge_value
from simulation.kube.api.reads import VIRTUAL_KINDS, list_kind, lookup_object
from simulation.kube.api.rest.discovery import discovery_document
from simulation.kube.api.rest.paths import RequestInfo, parse_request_path
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.conversion import convert_to_version
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.view import View
from simulation.kube.store.writes import Refused, not_found

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


CHECKS = ("/healthz", "/livez", "/readyz")
FIRST_CHECKS = ("ping", "log", "etcd")
READY_CHECKS = ("etcd-readiness", "informer-sync")
LATER_CHECKS = (
    "poststarthook/start-apiserver-admission-initializer",
    "poststarthook/generic-apiserver-start-informers",
    "poststarthook/priority-and-fairness-config-consumer",
    "poststarthook/priority-and-fairness-filter",
    "poststarthook/storage-object-count-tracker-hook",
    "poststarthook/start-apiextensions-informers",
    "poststarthook/start-apiextensions-controllers",
    "poststarthook/crd-informer-synced",
    "poststarthook/start-system-namespaces-controller",
    "poststarthook/start-cluster-authentication-info-controller",
    "poststarthook/start-kube-apiserver-identity-lease-controller",
    "poststarthook/start-kube-apiserver-identity-lease-garbage-collector",
    "poststarthook/start-legacy-token-tracking-controller",
    "poststarthook/start-service-ip-repair-controllers",
    "poststarthook/rbac/bootstrap-roles",
    "poststarthook/scheduling/bootstrap-system-priority-classes",
    "poststarthook/priority-and-fairness-config-producer",
    "poststarthook/bootstrap-controller",
    "poststarthook/start-kubernetes-service-cidr-controller",
    "poststarthook/aggregator-reload-proxy-client-cert",
    "poststarthook/start-kube-aggregator-informers",
    "poststarthook/apiservice-status-local-available-controller",
    "poststarthook/apiservice-status-remote-available-controller",
    "poststarthook/apiservice-registration-controller",
    "poststarthook/apiservice-discovery-controller",
    "poststarthook/kube-apiserver-autoregistration",
    "autoregister-completion",
    "poststarthook/apiservice-openapi-controller",
    "poststarthook/apiservice-openapiv3-controller",
)
"""What an API server asks itself, in its own order."""


VERSION = '{\n  "major": "1",\n  "minor": "36",\n  "gitVersion": "v1.36.2"\n}'


def handle_get(cluster: "ApiCluster", server: str, url: str) -> str | Refused | None:
    """Return a server's response, or None if the request needs an etcd quorum and there is none."""
    path, _, query = url.partition("?")
    asked = parse_qs(query, keep_blank_values=True)
    has_quorum = cluster.api.can_write_from(server)
    if path in CHECKS:
        return _health(path, "verbose" in asked) if has_quorum else _unhealthy(path)
    if path == "/version":
        return VERSION
    place = parse_request_path(path)
    if place is None or place.subresource:
        found = cluster.serve_aggregated_api(path) or discovery_document(
            path, f"{cluster.machines[server].address}:6443"
        )
        if found is None:
            return Refused(404, "NotFound", "the server could not find the requested resource")
        return found if isinstance(found, Refused) else _line(found)
    any_age = asked.get("resourceVersion") == ["0"]
    if any_age and cluster.server_health.has_cache(server):
        seen = cluster.api.state.servers[server].seen
        return _text(cluster, place, View(cluster.store, seen))
    if has_quorum:
        return _text(cluster, place, View(cluster.store))
    if any_age and not place.name:
        return Refused(429, "TooManyRequests", "storage is (re)initializing")
    return None


def _health(path: str, verbose: bool) -> str:
    """Return what a healthy server says; ?verbose adds each check that was made."""
    if not verbose:
        return "ok"
    made = (*FIRST_CHECKS, *(READY_CHECKS if path == "/readyz" else ()), *LATER_CHECKS)
    made = (*made, "shutdown") if path == "/readyz" else made
    return "".join(f"[+]{each} ok\n" for each in made) + f"{path[1:]} check passed\n"


def _unhealthy(path: str) -> Refused:
    """Return what the health checks say while etcd has no quorum."""
    said = f"[+]ping ok\\n[+]log ok\\n[-]etcd failed: reason withheld\\n{path[1:]} check failed"
    text = f'an error on the server ("{said}") has prevented the request from succeeding'
    return Refused(500, "InternalError", text)


def _text(cluster: "ApiCluster", place: RequestInfo, view: View) -> str | Refused:
    """Return the JSON of what is there, on one line as the API server writes it."""
    info = place.kind
    if place.name:
        found = _one(cluster, place, view)
        if found is None:
            return not_found(info.full, place.name)
        return to_json_line(cluster, found, info.api_version)
    made = info.kind in VIRTUAL_KINDS
    objects = list_kind(cluster, info.kind) if made else view.list(info.kind)
    items: list[Any] = []
    for each in objects:
        if place.namespace in ("", each.metadata.namespace):
            content = convert_to_version(to_json(each, cluster.calendar), info.api_version)
            charge_value(content)
            items.append(
                {key: content[key] for key in content if key not in ("apiVersion", "kind")}
            )
    return _line(
        {
            "kind": f"{info.kind}List",
            "apiVersion": info.api_version,
            "metadata": {"resourceVersion": str(view.version)},
            "items": items,
        }
    )


def _one(cluster: "ApiCluster", place: RequestInfo, view: View) -> AnyObject | None:
    if place.kind.kind in VIRTUAL_KINDS:
        return lookup_object(cluster, place.kind.kind, place.namespace, place.name)
    key = f"{place.namespace}/{place.name}" if place.namespace else place.name
    return view.get(place.kind.kind, key)


def to_json_line(cluster: "ApiCluster", obj: AnyObject, api_version: str) -> str:
    """Return an object as one line of JSON, as the API server writes it."""
    content = convert_to_version(to_json(obj, cluster.calendar), api_version)
    return _line({"kind": content["kind"], **content})


def _line(content: dict[str, Any]) -> str:
    return msgspec.json.encode(content).decode() + "\n"
