"""Pod volume validation.

Follows validateVolumes in pkg/apis/core/validation/validation.go, including its paths and the order of errors.
"""

from collections.abc import Callable
from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation import downward_api
from simulation.kube.api.validation.storage import validate_claim_spec
from simulation.kube.objects.field_errors import (
    ErrorList,
    duplicate,
    forbidden,
    invalid_value,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
)

MODE_TEXT = "must be a number between 0 and 0777 (octal), both inclusive"
HOST_PATHS = (
    *("", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate"),
    "Socket",
)
TOKEN_SECONDS_MIN = 600


def validate_volumes(path: str, given: Any) -> tuple[set[str], ErrorList]:
    """Return the names of the volumes that containers can mount, and any errors."""
    names: set[str] = set()
    found: ErrorList = []
    for number, each in enumerate(given):
        where, name = f"{path}[{number}]", each.get("name")
        wrong = _source(where, each)
        wrong += validate_dns_label(f"{where}.name", name) if name else [required(f"{where}.name")]
        if name in names:
            wrong.append(duplicate(f"{where}.name", name))
        if not wrong:
            names.add(str(name))
        found += wrong
    return names, found


def validate_volume_source(path: str, name: str, given: Json) -> ErrorList:
    """Return what is wrong with one source of a volume, such as `hostPath`."""
    return _SOURCES[name](f"{path}.{name}", given) if name in _SOURCES else []


def _source(where: str, volume: Json) -> ErrorList:
    known = [*_SOURCES, *(name for name in volume if name not in _SOURCES)]
    given = [name for name in known if name != "name" and volume.get(name) is not None]
    if not given:
        return []
    check = _SOURCES.get(given[0])
    found = check(f"{where}.{given[0]}", volume[given[0]]) if check else []
    text = "may not specify more than 1 volume type"
    return found + [forbidden(f"{where}.{name}", text) for name in given[1:]]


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
    places: list[str] = []
    for number, source in enumerate(given.get("sources") or ()):
        where = f"{path}.sources[{number}]"
        names = [name for name in _PROJECTED if source.get(name) is not None]
        for name in names[:1]:
            found += _PROJECTED[name](f"{where}.{name}", source[name])
        text = "may not specify more than 1 volume type per source"
        found += [forbidden(where, text) for _ in names[1:]]
        given_source = source.get(names[0]) or {} if names else {}
        for each in given_source.get("items") or ():
            if each.get("path") in places:
                shown = given_source.get("name") or each["path"]
                found.append(invalid_value(path, shown, "conflicting duplicate paths"))
            places.append(str(each.get("path")))
    return found


def _token(path: str, given: Json) -> ErrorList:
    found: ErrorList = []
    seconds = given.get("expirationSeconds")
    if seconds is not None and seconds < TOKEN_SECONDS_MIN:
        text = "may not specify a duration less than 10 minutes"
        found.append(invalid_value(f"{path}.expirationSeconds", seconds, text))
    if not given.get("path"):
        # Upstream names the volume's path, not the source's.
        found.append(required(f"{path.partition('.sources[')[0]}.path"))
    return found


def _ephemeral(path: str, given: Json) -> ErrorList:
    template = given.get("volumeClaimTemplate")
    if template is None:
        return [required(f"{path}.volumeClaimTemplate")]
    return validate_claim_spec(f"{path}.volumeClaimTemplate.spec", template.get("spec") or {})


def _csi(path: str, given: Json) -> ErrorList:
    driver = given.get("driver") or ""
    found = [] if driver else [required(f"{path}.driver")]
    return found + validate_dns_subdomain(f"{path}.driver", driver.lower())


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
