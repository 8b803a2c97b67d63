"""Pod volume validation.

Follows validateVolumes in pkg/apis/core/validation/validation.go, including its paths and the order of errors.
"""

from collections.abc import Callable
from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation import downward_api
from simulation.kube.api.validation.common import Check, check_optional, require
from simulation.kube.api.validation.csi import validate_driver_name, validate_token_lifetime
from simulation.kube.api.validation.storage import validate_claim_spec
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    ErrorList,
    duplicate,
    forbidden,
    invalid_value,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_label_key,
    validate_labels,
)

MODE_TEXT = "must be a number between 0 and 0777 (octal), both inclusive"
HOST_PATHS = (
    *("", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate"),
    "Socket",
)
SOURCE_ORDER = (
    *("emptyDir", "hostPath", "gitRepo", "gcePersistentDisk", "awsElasticBlockStore", "secret"),
    *("nfs", "iscsi", "glusterfs", "flocker", "persistentVolumeClaim", "rbd", "cinder", "cephfs"),
    *("quobyte", "downwardAPI", "fc", "flexVolume", "configMap", "azureFile", "vsphereVolume"),
    *("photonPersistentDisk", "portworxVolume", "azureDisk", "storageos", "projected", "scaleIO"),
    *("local", "csi", "ephemeral", "image"),
)
"""If a volume has several sources, the first of these counts and the others are errors."""
NAMES_IN_ERRORS = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
"""How the API server spells a surplus source."""
REQUIRED_FIELDS = {
    "awsElasticBlockStore": ("volumeID",),
    "azureDisk": ("diskName", "diskURI"),
    "azureFile": ("secretName", "shareName"),
    "cephfs": ("monitors",),
    "cinder": ("volumeID",),
    "flexVolume": ("driver",),
    "gcePersistentDisk": ("pdName",),
    "gitRepo": ("repository",),
    "glusterfs": ("endpoints", "path"),
    "iscsi": ("targetPortal", "iqn"),
    "photonPersistentDisk": ("pdID",),
    "portworxVolume": ("volumeID",),
    "quobyte": ("registry", "volume"),
    "rbd": ("monitors", "image"),
    "scaleIO": ("gateway", "system", "volumeName"),
    "storageos": ("volumeName",),
    "vsphereVolume": ("volumePath",),
}
"""All that is checked of the sources that a lab doesn't act on."""


def validate_volumes(path: str, given: Any) -> tuple[dict[str, Json], ErrorList]:
    """Return the volumes that containers can mount, by name, and any errors."""
    names: dict[str, Json] = {}
    found: ErrorList = []
    for number, each in enumerate(given):
        where, name = f"{path}[{number}]", each.get("name")
        wrong = validate_volume_sources(where, each)
        wrong += validate_dns_label(f"{where}.name", name) if name else [required(f"{where}.name")]
        if name in names:
            wrong.append(duplicate(f"{where}.name", name))
        if not wrong:
            names[str(name)] = each
        found += wrong
    return names, found


def validate_volume_sources(
    path: str, volume: Json, overrides: dict[str, Check] | None = None
) -> ErrorList:
    """Validate a volume's source, such as `hostPath`. `overrides` replaces the checks of some sources."""
    given = [name for name in SOURCE_ORDER if name in volume]
    if not given:
        return []
    first = given[0]
    where = f"{path}.{'persistentDisk' if first == 'gcePersistentDisk' else first}"
    if check := (overrides or {}).get(first) or _SOURCES.get(first):
        found = check(where, volume[first])
    else:
        found = waivable(require(where, volume[first], *REQUIRED_FIELDS.get(first, ())))
    text = "may not specify more than 1 volume type"
    return found + [
        forbidden(f"{path}.{NAMES_IN_ERRORS.get(name, name)}", text) for name in given[1:]
    ]


def _empty_dir(path: str, given: Json) -> ErrorList:
    size = given.get("sizeLimit")
    if size is None or quantities.parse_quantity(size) >= 0:
        return []
    return [forbidden(f"{path}.sizeLimit", "SizeLimit field must be a valid resource quantity")]


def _host_path(path: str, given: Json) -> ErrorList:
    place = given.get("path")
    if not place:
        return [required(f"{path}.path")]
    found: ErrorList = []
    if ".." in place.split("/"):
        found.append(invalid_value(f"{path}.path", place, "must not contain '..'"))
    return found + validate_enum(f"{path}.type", given.get("type") or "", HOST_PATHS)


def _nfs(path: str, given: Json) -> ErrorList:
    found = [required(f"{path}.{name}") for name in ("server", "path") if not given.get(name)]
    place = given.get("path") or ""
    if not place.startswith("/"):
        found.append(invalid_value(f"{path}.path", place, "must be an absolute path"))
    return found


def _claim(path: str, given: Json) -> ErrorList:
    return [] if given.get("claimName") else [required(f"{path}.claimName")]


def _secret(path: str, given: Json) -> ErrorList:
    return _files(path, given, "secretName")


def _config_map(path: str, given: Json) -> ErrorList:
    return _files(path, given, "name")


def _files(path: str, given: Json, name: str) -> ErrorList:
    found = [] if given.get(name) else [required(f"{path}.{name}")]
    found += _mode(f"{path}.defaultMode", given.get("defaultMode"))
    for number, each in enumerate(given.get("items") or ()):
        where = f"{path}.items[{number}]"
        if not each.get("key"):
            found.append(required(f"{where}.key"))
        found += _place(f"{where}.path", each.get("path") or "")
        found += _mode(f"{where}.mode", each.get("mode"))
    return found


def _mode(path: str, mode: int | None) -> ErrorList:
    return [] if mode is None or 0 <= mode <= 0o777 else [invalid_value(path, mode, MODE_TEXT)]


def _place(path: str, place: str) -> ErrorList:
    """Return what is wrong with the path of a file in a volume."""
    if not place:
        return [required(path)]
    found = [invalid_value(path, place, "must be a relative path")] if place.startswith("/") else []
    if ".." in place.split("/"):
        found.append(invalid_value(path, place, "must not contain '..'"))
    elif place.startswith(".."):
        found.append(invalid_value(path, place, "must not start with '..'"))
    return found


def _downward(path: str, given: Json) -> ErrorList:
    found = _mode(f"{path}.defaultMode", given.get("defaultMode"))
    for each in given.get("items") or ():
        # The API server does not say which of them.
        found += _place(f"{path}.path", each.get("path") or "")
        if each.get("fieldRef") is not None:
            where = f"{path}.fieldRef"
            found += downward_api.validate_field_ref(
                where, each["fieldRef"], downward_api.VOLUME_FIELD_PATHS
            )
            if "resourceFieldRef" in each:
                text = "fieldRef and resourceFieldRef can not be specified simultaneously"
                found += waivable([invalid_value(path, "resource", text)])
        elif each.get("resourceFieldRef") is not None:
            where = f"{path}.resourceFieldRef"
            found += downward_api.validate_resource_field_ref(
                where, each["resourceFieldRef"], in_volume=True
            )
        else:
            found.append(required(path, "one of fieldRef and resourceFieldRef is required"))
        found += _mode(f"{path}.mode", each.get("mode"))
    return found


def _projected(path: str, given: Json) -> ErrorList:
    found = _mode(f"{path}.defaultMode", given.get("defaultMode"))
    places: set[str] = set()
    for number, source in enumerate(given.get("sources") or ()):
        where = f"{path}.sources[{number}]"
        names = [name for name in _PROJECTED if source.get(name) is not None]
        for name in names:
            found += _PROJECTED[name](f"{where}.{name}", source[name])
        text = "may not specify more than 1 volume type per source"
        found += [forbidden(where, text) for _ in names[1:]]
        files = [(source[name], each) for name in names for each in source[name].get("items", ())]
        for given_source, each in files:
            if each.get("path") in places:
                shown = given_source.get("name") or each.get("path", "")
                found.append(invalid_value(path, shown, "conflicting duplicate paths"))
            places.add(str(each.get("path")))
    return found


def _token(path: str, given: Json) -> ErrorList:
    found = check_optional(path, given, "expirationSeconds", validate_token_lifetime)
    # Upstream names the volume's path, not the source's.
    wrong = _place(f"{path.partition('.sources[')[0]}.path", given.get("path", ""))
    return found + (waivable(wrong) if given.get("path") else wrong)


def _ephemeral(path: str, given: Json) -> ErrorList:
    template = given.get("volumeClaimTemplate")
    if template is None:
        return [required(f"{path}.volumeClaimTemplate")]
    path = f"{path}.volumeClaimTemplate"
    found = waivable(check_optional(path, template, "metadata", _claim_metadata))
    return found + validate_claim_spec(f"{path}.spec", template.get("spec") or {})


def _claim_metadata(path: str, meta: Json) -> ErrorList:
    errors = check_optional(path, meta, "labels", validate_labels)
    for key in meta.get("annotations", ()):
        errors += validate_label_key(f"{path}.annotations", key.lower())
    others = [field for field in meta if meta[field] and field not in ("annotations", "labels")]
    return errors + [forbidden(f"{path}.{field}", "cannot be set") for field in others]


def _csi(path: str, given: Json) -> ErrorList:
    found = validate_driver_name(f"{path}.driver", given.get("driver", ""))
    if (secret := given.get("nodePublishSecretRef")) is not None:
        # For an invalid name, upstream leaves nodePublishSecretRef out of the path.
        found += waivable(
            require(f"{path}.nodePublishSecretRef", secret, "name")
            or validate_dns_subdomain(f"{path}.name", secret["name"])
        )
    return found


_SOURCES: dict[str, Callable[[str, Json], ErrorList]] = {
    "emptyDir": _empty_dir,
    "hostPath": _host_path,
    "secret": _secret,
    "nfs": _nfs,
    "persistentVolumeClaim": _claim,
    "downwardAPI": _downward,
    "configMap": _config_map,
    "projected": _projected,
    "csi": _csi,
    "ephemeral": _ephemeral,
}
_PROJECTED: dict[str, Callable[[str, Json], ErrorList]] = {
    "secret": _config_map,
    "configMap": _config_map,
    "downwardAPI": _downward,
    "serviceAccountToken": _token,
}
