"""API discovery: the server's paths, groups, versions and kinds.

Follows staging/src/k8s.io/apiserver/pkg/endpoints/discovery.
"""

from simulation.kernel.records import Json
from simulation.kube.objects.kind_info import KindInfo
from simulation.kube.objects.kinds import KINDS

VERBS = ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"]
OTHER_PATHS = ("/healthz", "/livez", "/metrics", "/readyz", "/version")


def discovery_document(path: str, address: str) -> Json | None:
    """Return the discovery document at a path, or None if there is none.

    address: the address at which clients reach the server.
    """
    root, *words = path.strip("/").split("/")
    versions: dict[str, set[str]] = {}
    for each in KINDS.values():
        versions.setdefault(each.group, set()).add(each.version)
    groups = {group: _group(group, versions[group]) for group in sorted(versions) if group}
    if not root:
        return {"paths": _paths(versions)}
    if root == "api" and not words:
        reached = [{"clientCIDR": "0.0.0.0/0", "serverAddress": address}]
        return {"kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": reached}
    if root == "apis" and not words:
        return {"kind": "APIGroupList", "apiVersion": "v1", "groups": list(groups.values())}
    if root == "apis" and len(words) == 1 and words[0] in groups:
        return {"kind": "APIGroup", "apiVersion": "v1", **groups[words[0]]}
    group, version = ("", *words) if root == "api" and len(words) == 1 else (*words, "", "")[:2]
    kinds = [each for each in KINDS.values() if (each.group, each.version) == (group, version)]
    if root not in ("api", "apis") or len(words) != (1 if root == "api" else 2) or not kinds:
        return None
    listed = [_resource(each) for each in sorted(kinds, key=lambda each: each.plural)]
    name = f"{group}/{version}".lstrip("/")
    return {
        "kind": "APIResourceList",
        "apiVersion": "v1",
        "groupVersion": name,
        "resources": listed,
    }


def _paths(versions: dict[str, set[str]]) -> list[str]:
    named = [f"/apis/{group}" for group in versions if group]
    named += [f"/apis/{group}/{each}" for group in versions if group for each in versions[group]]
    return sorted(["/api", "/api/v1", "/apis", *named, *OTHER_PATHS])


def _group(name: str, versions: set[str]) -> Json:
    listed = [{"groupVersion": f"{name}/{each}", "version": each} for each in sorted(versions)]
    return {"name": name, "versions": listed, "preferredVersion": listed[0]}


def _resource(info: KindInfo) -> Json:
    found: Json = {
        "name": info.plural,
        "singularName": info.kind.lower(),
        "namespaced": info.namespaced,
        "kind": info.kind,
        "verbs": VERBS,
    }
    return found | ({"shortNames": list(info.short_names)} if info.short_names else {})
