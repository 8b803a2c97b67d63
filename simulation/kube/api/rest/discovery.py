"""API discovery: the server's version, paths, groups and resources, in the legacy and aggregated forms.

Follows staging/src/k8s.io/apiserver/pkg/endpoints/discovery.
"""

import re
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.registry.catalog import REVIEW_KINDS, Subresource, subresources_of
from simulation.kube.api.rest.health_checks import HEALTH_PATHS
from simulation.kube.api.rest.messages import JSON, ApiRequest, ApiResponse, json_response
from simulation.kube.api.rest.paths import served_versions
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kind_info import KindInfo
from simulation.kube.objects.kinds import KINDS

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

SERVER_VERSION = {
    "major": "1",
    "minor": "36",
    "emulationMajor": "1",
    "emulationMinor": "36",
    "minCompatibilityMajor": "1",
    "minCompatibilityMinor": "35",
    "gitVersion": "v1.36.2",
    "gitCommit": "",
    "gitTreeState": "",
    "buildDate": "1970-01-01T00:00:00Z",
    "goVersion": "go1.26",
    "compiler": "gc",
    "platform": "linux/amd64",
}
"""The response to /version. The server is simulated, so it has no commit or build date."""

AGGREGATED = "APIGroupDiscoveryList"
AGGREGATED_TYPE = f"{JSON};g=apidiscovery.k8s.io;v=v2;as={AGGREGATED}"
NODE_METRICS, POD_METRICS = (
    KindInfo(kind, "metrics.k8s.io", "v1beta1", plural, "", (), plural == "pods", (), Unsimulated)
    for kind, plural in (("NodeMetrics", "nodes"), ("PodMetrics", "pods"))
)
ALL_VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")
LIMITED_VERBS = {
    **dict.fromkeys(("Binding", *(each.kind for each in REVIEW_KINDS)), ("create",)),
    **dict.fromkeys(("ComponentStatus", NODE_METRICS.kind, POD_METRICS.kind), ("get", "list")),
    "Namespace": tuple(each for each in ALL_VERBS if each != "deletecollection"),
}
EXTENSION_GROUPS = (
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "apiregistration.k8s.io",
)
"""Groups whose kinds are in the category api-extensions."""
KUBERNETES_STYLE_VERSION = re.compile(r"v([0-9]+)(?:(alpha|beta)([0-9]+))?")

Versions = dict[str, list[KindInfo]]
"""The kinds in each version of a group. The preferred version comes first."""


def verbs_of(info: KindInfo) -> tuple[str, ...]:
    """Return the verbs that a kind supports."""
    return ALL_VERBS if info.definition else LIMITED_VERBS.get(info.kind, ALL_VERBS)


def categories_of(info: KindInfo) -> tuple[str, ...]:
    """Return a kind's categories, such as "all" in `kubectl get all`."""
    if info.group in EXTENSION_GROUPS and not info.kind.startswith("MutatingAdmission"):
        return ("api-extensions",)
    return info.categories


def served_kinds() -> list[KindInfo]:
    """Return the kinds that the API server serves itself, each in its stored version."""
    return [*KINDS.built_in.values(), *REVIEW_KINDS, *KINDS.custom.values()]


def api_resource(info: KindInfo) -> Json:
    """Return a kind as a metav1.APIResource."""
    return {
        "name": info.plural,
        "singularName": info.singular,
        "namespaced": info.namespaced,
        "kind": info.kind,
        **_common_fields(info),
    }


def serve_discovery(cluster: ApiCluster, server: str, request: ApiRequest) -> ApiResponse | None:
    """Return the discovery document at a request's path, or None if there is none."""
    segments = request.path.strip("/").split("/")
    if segments == ["version"]:
        return ApiResponse(200, msgspec.json.format(msgspec.json.encode(SERVER_VERSION)))
    groups = _groups()
    core = groups.pop("")
    match segments:
        case ["api" | "apis" as root] if request.accept_as == AGGREGATED:
            content = _aggregated(groups if root == "apis" else {"": core})
            return replace(json_response(content), content_type=AGGREGATED_TYPE)
        case [""]:
            group_paths = [f"/apis/{name}" for name in groups]
            group_paths += [f"/apis/{name}/{each}" for name in groups for each in groups[name]]
            paths = ["/api", "/api/v1", "/apis", *group_paths, *HEALTH_PATHS, "/version"]
            return json_response({"paths": sorted(paths)})
        case ["api"]:
            addresses = []
            if server:
                address = f"{cluster.machines[server].address}:6443"
                addresses.append({"clientCIDR": "0.0.0.0/0", "serverAddress": address})
            content = {"kind": "APIVersions", "versions": list(core)}
            return json_response({**content, "serverAddressByClientCIDRs": addresses})
        case ["api", version] if version in core:
            return json_response(_resource_list(core[version]))
        case ["apis"]:
            group_list = [_group(*each) for each in groups.items()]
            return json_response({"kind": "APIGroupList", "apiVersion": "v1", "groups": group_list})
        case ["apis", name] if name in groups:
            content = _group(name, groups[name])
            return json_response({"kind": "APIGroup", "apiVersion": "v1", **content})
        case ["apis", name, version] if version in groups.get(name, ()):
            return json_response(_resource_list(groups[name][version]))
    return None


def _groups() -> dict[str, Versions]:
    """Return all groups. Built-in groups come first, so that they win if a name is ambiguous."""
    kinds = [*served_kinds(), NODE_METRICS, POD_METRICS]
    groups: dict[str, Versions] = {}
    for info in sorted(kinds, key=lambda each: (each.is_custom, each.group, each.plural)):
        for version in served_versions(info):
            charge(10)
            versioned_info = replace(info, version=version)
            groups.setdefault(info.group, {}).setdefault(version, []).append(versioned_info)
    return {
        name: {each: versions[each] for each in sorted(versions, key=_version_rank)}
        for name, versions in groups.items()
    }


def _version_rank(version: str) -> tuple[int, int, int, str]:
    """Sort key for versions: v2, v1, v2beta1, v1beta2, v1beta1, v1alpha1, then other names."""
    match = KUBERNETES_STYLE_VERSION.fullmatch(version)
    if match is None:
        return 3, 0, 0, version
    major, stage, stage_number = match.groups()
    return (None, "beta", "alpha").index(stage), -int(major), -int(stage_number or 0), version


def _common_fields(info: KindInfo) -> Json:
    """Return the fields that both forms of discovery share."""
    fields = {
        "verbs": verbs_of(info),
        "shortNames": info.short_names,
        "categories": categories_of(info),
    }
    return {name: list(values) for name, values in fields.items() if values}


def _group(name: str, versions: Versions) -> Json:
    version_list = [{"groupVersion": f"{name}/{each}", "version": each} for each in versions]
    return {"name": name, "versions": version_list, "preferredVersion": version_list[0]}


def _resource_list(kinds: list[KindInfo]) -> Json:
    resources = []
    for info in kinds:
        resources.append(api_resource(info))
        resources += [
            {
                "name": f"{info.plural}/{each.name}",
                "singularName": "",
                "namespaced": info.namespaced,
                **({"group": each.group, "version": each.version} if each.version else {}),
                "kind": each.kind or info.kind,
                "verbs": each.verbs,
            }
            for each in subresources_of(info).values()
        ]
    return {
        "kind": "APIResourceList",
        "apiVersion": "v1",
        "groupVersion": kinds[0].api_version,
        "resources": resources,
    }


def _aggregated(groups: dict[str, Versions]) -> Json:
    """Return the discovery document that lists every group's versions and resources in one response."""
    items = [
        {
            "metadata": {"name": name} if name else {},
            "versions": [
                {
                    "version": version,
                    "resources": [_aggregated_resource(info) for info in kinds],
                    "freshness": "Current",
                }
                for version, kinds in versions.items()
            ],
        }
        for name, versions in groups.items()
    ]
    return {
        "kind": AGGREGATED,
        "apiVersion": "apidiscovery.k8s.io/v2",
        "metadata": {},
        "items": items,
    }


def _aggregated_resource(info: KindInfo) -> Json:
    subresources = [
        {"subresource": each.name, "responseKind": _response_kind(info, each), "verbs": each.verbs}
        for each in subresources_of(info).values()
    ]
    return {
        "resource": info.plural,
        "responseKind": _response_kind(info, Subresource("")),
        "scope": "Namespaced" if info.namespaced else "Cluster",
        "singularResource": info.singular,
        **_common_fields(info),
        **({"subresources": subresources} if subresources else {}),
    }


def _response_kind(info: KindInfo, part: Subresource) -> Json:
    source = part if part.version else info
    return {"group": source.group, "version": source.version, "kind": part.kind or info.kind}
