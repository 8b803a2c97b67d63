"""Describers for the volume sources of pods and PersistentVolumes."""

from collections.abc import Callable
from typing import Any

from simulation.kube.api.printing.config import format_access_modes
from simulation.kubectl.describe.tabwriter import NONE, UNSET, Json, Lines, format_bool

Told = list[tuple[str, Any]]


def describe_volumes(given: Any, before: str = "") -> Lines:
    """Describe the volumes of a pod or of a template."""
    if not given:
        return [f"{before}Volumes:\t{NONE}"]
    lines = [f"{before}Volumes:"]
    for each in given:
        indent = "   " if before else "  "
        lines += [f"{indent}{each.get('name')}:", *describe_volume_source(each)]
    return lines


def describe_volume_source(volume: Json) -> Lines:
    """Describe a volume's source."""
    name = next((each for each in volume if each != "name"), "")
    inside = volume.get(name) or {}
    teller = SOURCES.get(name)
    told = teller(inside) if teller is not None else [("Type", name[:1].upper() + name[1:])]
    lines = [f"    {title}:\t{text}" for title, text in told]
    if name == "downwardAPI":
        lines += ["    Items:", *(_item(each) for each in inside.get("items") or ())]
    return lines + (_attributes(inside.get("volumeAttributes") or {}) if name == "csi" else [])


def _item(each: Json) -> str:
    """Return which field of the pod becomes which file."""
    if each.get("fieldRef"):
        return f"      {each['fieldRef'].get('fieldPath')} -> {each.get('path')}"
    return f"      {(each.get('resourceFieldRef') or {}).get('resource')} -> {each.get('path')}"


def _attributes(given: Json) -> Lines:
    texts = [f"{key}={given[key]}" for key in sorted(given)] or [NONE]
    # kubectl writes the margin twice.
    return [
        f"    VolumeAttributes:\t    {texts[0]}",
        *(f"        \t    {text}" for text in texts[1:]),
    ]


def _empty_dir(given: Json) -> Told:
    kind = "EmptyDir (a temporary directory that shares a pod's lifetime)"
    limit = given.get("sizeLimit") or UNSET
    return [("Type", kind), ("Medium", given.get("medium", "")), ("SizeLimit", limit)]


def _host_path(given: Json) -> Told:
    kind = "HostPath (bare host directory volume)"
    return [
        ("Type", kind),
        ("Path", given.get("path", "")),
        ("HostPathType", given.get("type", "")),
    ]


def _config_map(given: Json) -> Told:
    kind = "ConfigMap (a volume populated by a ConfigMap)"
    return [("Type", kind), ("Name", given.get("name", "")), _optional(given)]


def _secret(given: Json) -> Told:
    kind = "Secret (a volume populated by a Secret)"
    return [("Type", kind), ("SecretName", given.get("secretName", "")), _optional(given)]


def _optional(given: Json) -> tuple[str, Any]:
    return "Optional", format_bool(given.get("optional"))


def _claim(given: Json) -> Told:
    kind = "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)"
    read_only = format_bool(given.get("readOnly"))
    return [("Type", kind), ("ClaimName", given.get("claimName", "")), ("ReadOnly", read_only)]


def _projected(given: Json) -> Told:
    found: Told = [
        ("Type", "Projected (a volume that contains injected data from multiple sources)")
    ]
    for each in given.get("sources") or ():
        if each.get("secret"):
            found += [("SecretName", each["secret"].get("name")), _optional(each["secret"])]
        elif "downwardAPI" in each:
            found.append(("DownwardAPI", "true"))
        elif each.get("configMap"):
            found += [
                ("ConfigMapName", each["configMap"].get("name")),
                _optional(each["configMap"]),
            ]
        elif each.get("serviceAccountToken"):
            seconds = each["serviceAccountToken"].get("expirationSeconds", 3600)
            found.append(("TokenExpirationSeconds", seconds))
    return found


def _nfs(given: Json) -> Told:
    return [
        ("Type", "NFS (an NFS mount that lasts the lifetime of a pod)"),
        ("Server", given.get("server", "")),
        ("Path", given.get("path", "")),
        ("ReadOnly", format_bool(given.get("readOnly"))),
    ]


def _local(given: Json) -> Told:
    kind = "LocalVolume (a persistent volume backed by local storage on a node)"
    return [("Type", kind), ("Path", given.get("path", ""))]


def _ephemeral(given: Json) -> Told:
    spec = (given.get("volumeClaimTemplate") or {}).get("spec") or {}
    asked = (spec.get("resources") or {}).get("requests") or {}
    return [
        (
            "Type",
            "EphemeralVolume (an inline specification for a volume that gets created and deleted with "
            "the pod)",
        ),
        ("StorageClass", spec.get("storageClassName") or ""),
        ("Capacity", asked.get("storage", "")),
        ("Access Modes", format_access_modes(spec.get("accessModes"))),
        ("VolumeMode", spec.get("volumeMode") or "Filesystem"),
    ]


def _csi(given: Json) -> Told:
    return [
        ("Type", "CSI (a Container Storage Interface (CSI) volume source)"),
        ("Driver", given.get("driver", "")),
        ("FSType", given.get("fsType", "")),
        *([("VolumeHandle", given["volumeHandle"])] if "volumeHandle" in given else []),
        ("ReadOnly", format_bool(given.get("readOnly"))),
    ]


SOURCES: dict[str, Callable[[Json], Told]] = {
    "configMap": _config_map,
    "csi": _csi,
    "downwardAPI": lambda given: [
        ("Type", "DownwardAPI (a volume populated by information about the pod)")
    ],
    "emptyDir": _empty_dir,
    "ephemeral": _ephemeral,
    "hostPath": _host_path,
    "local": _local,
    "nfs": _nfs,
    "persistentVolumeClaim": _claim,
    "projected": _projected,
    "secret": _secret,
}
