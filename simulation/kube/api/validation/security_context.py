"""Validation of pod and container security contexts."""

import re
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.validation.common import check_optional, one_of, validate_descending_path
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import INT32_MAX, SYSCTL_NAME_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    GoStruct,
    duplicate,
    invalid_value,
    required,
    validate_dns_subdomain,
    validate_enum,
)

SECCOMP = ("Localhost", "RuntimeDefault", "Unconfined")
SYSCTL = r"^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$"
FIELDS = (
    *("capabilities", "privileged", "seLinuxOptions", "windowsOptions", "runAsUser", "runAsGroup"),
    *("runAsNonRoot", "readOnlyRootFilesystem", "allowPrivilegeEscalation", "procMount"),
    *("seccompProfile", "appArmorProfile"),
)

NAMED = {"SeLinuxOptions": "SELinuxOptions"}


def validate_pod_context(path: str, given: Json, spec: Json) -> ErrorList:
    """Return what is wrong with a pod's security context."""
    found = _ids(path, given, "fsGroup", "runAsUser", "runAsGroup")
    for number, group in enumerate(given.get("supplementalGroups") or ()):
        found += _id(f"{path}.supplementalGroups[{number}]", group)
    if spec.get("shareProcessNamespace") and spec.get("hostPID"):
        text = "ShareProcessNamespace and HostPID cannot both be enabled"
        found.append(invalid_value(f"{path}.shareProcessNamespace", True, text))
    found += _sysctls(f"{path}.sysctls", given.get("sysctls") or ())
    if given.get("fsGroupChangePolicy") is not None:
        allowed = ("Always", "OnRootMismatch")
        found += validate_enum(f"{path}.fsGroupChangePolicy", given["fsGroupChangePolicy"], allowed)
    found += _seccomp(f"{path}.seccompProfile", given.get("seccompProfile"))
    if given.get("supplementalGroupsPolicy") is not None:
        where = f"{path}.supplementalGroupsPolicy"
        found += validate_enum(where, given["supplementalGroupsPolicy"], ("Merge", "Strict"))
    found += waivable(
        check_optional(path, given, "seLinuxChangePolicy", one_of("MountOption", "Recursive"))
    )
    return found + waivable(_shared_options(path, given))


def validate_container_context(path: str, given: Json) -> ErrorList:
    """Return what is wrong with a container's security context."""
    found = _ids(path, given, "runAsUser", "runAsGroup")
    if given.get("procMount") is not None:
        found += validate_enum(f"{path}.procMount", given["procMount"], ("Default", "Unmasked"))
    found += _seccomp(f"{path}.seccompProfile", given.get("seccompProfile"))
    found += waivable(_shared_options(path, given))
    if given.get("allowPrivilegeEscalation") is not False:
        return found
    added = (given.get("capabilities") or {}).get("add") or ()
    if given.get("privileged"):
        text = "cannot set `allowPrivilegeEscalation` to false and `privileged` to true"
        found.append(invalid_value(path, _shown(given), text))
    if "CAP_SYS_ADMIN" in added:
        text = "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN"
        found.append(invalid_value(path, _shown(given), text))
    return found


def _shown(given: Json) -> GoStruct:
    """Return a context as Go prints what has no names in JSON."""
    shown = GoStruct({f"{name[:1].upper()}{name[1:]}": given.get(name) for name in FIELDS})
    shown = GoStruct({NAMED.get(name, name): value for name, value in shown.items()})
    named = given.get("capabilities")
    if named is not None:
        shown["Capabilities"] = GoStruct(Add=named.get("add"), Drop=named.get("drop"))
    return shown


def _ids(path: str, given: Json, *names: str) -> ErrorList:
    return [wrong for name in names for wrong in _id(f"{path}.{name}", given.get(name))]


def _id(path: str, number: int | None) -> ErrorList:
    if number is None or 0 <= number <= INT32_MAX:
        return []
    return [invalid_value(path, number, f"must be between 0 and {INT32_MAX}, inclusive")]


def _sysctls(path: str, given: Any) -> ErrorList:
    found: ErrorList = []
    names: set[str] = set()
    for number, each in enumerate(given):
        where, name = f"{path}[{number}].name", each.get("name")
        if not name:
            found.append(required(where))
        elif len(name) > SYSCTL_NAME_MAX or not re.match(SYSCTL, name):
            text = f"must have at most {SYSCTL_NAME_MAX} characters and match regex {SYSCTL}"
            found.append(invalid_value(where, name, text))
        elif name in names:
            found.append(duplicate(where, name))
        names.add(name)
    return found


def _seccomp(path: str, given: Json | None) -> ErrorList:
    if given is None:
        return []
    sort, profile = given.get("type"), given.get("localhostProfile")
    found = [required(f"{path}.type", "type is required when seccompProfile is set")]
    if sort:
        found = validate_enum(f"{path}.type", sort, SECCOMP)
    where = f"{path}.localhostProfile"
    if sort == "Localhost" and profile is None:
        return [required(where, "must be set when seccomp type is Localhost")]
    if sort != "Localhost" and profile is not None:
        shown = GoStruct(Type=sort or "", LocalhostProfile=profile)
        return [
            *found,
            invalid_value(where, shown, "can only be set when seccomp type is Localhost"),
        ]
    return found + waivable(validate_descending_path(where, profile or ""))


def _shared_options(path: str, context: Json) -> ErrorList:
    errors = check_optional(path, context, "windowsOptions", _windows_options)
    return errors + check_optional(path, context, "appArmorProfile", _app_armor)


def _windows_options(path: str, options: Json) -> ErrorList:
    return check_optional(path, options, "gmsaCredentialSpecName", validate_dns_subdomain) + [
        invalid_value(f"{path}.{field}", "", f"{field} cannot be an empty string")
        for field in ("gmsaCredentialSpec", "runAsUserName")
        if options.get(field) == ""
    ]


def _app_armor(path: str, profile: Json) -> ErrorList:
    type, name = profile.get("type"), profile.get("localhostProfile")
    if not type:
        return [required(f"{path}.type", "type is required when appArmorProfile is set")]
    where = f"{path}.localhostProfile"
    if type == "Localhost" and not name:
        return [required(where, "must be set when AppArmor type is Localhost")]
    if type in ("RuntimeDefault", "Unconfined") and name is not None:
        return [invalid_value(where, name, "can only be set when AppArmor type is Localhost")]
    return validate_enum(f"{path}.type", type, SECCOMP)
