"""Validation of ConfigMaps, Secrets, policy objects and RBAC objects."""

import base64

from simulation.formats import quantities
from simulation.formats.json_stream import json_object_error
from simulation.kernel.records import Json
from simulation.kube.api.validation import resource_quotas
from simulation.kube.api.validation.common import (
    check_nonempty,
    check_optional,
    items,
    one_of,
    repeats,
    validate_path_segment,
)
from simulation.kube.api.validation.containers import validate_resource_name
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import CONFIG_BYTES_MAX, USER_PRIORITY_MAX
from simulation.kube.objects.field_errors import (
    RESOURCE_NAME_MESSAGE,
    ErrorList,
    GoStruct,
    duplicate,
    forbidden,
    invalid_value,
    required,
    selector_as_struct,
    validate_config_key,
    validate_dns_subdomain,
    validate_enum,
    validate_int_or_percent,
    validate_label_key,
    validate_label_selector,
    validate_max_100_percent,
)

RBAC_GROUP = "rbac.authorization.k8s.io"
REGISTRY_KEYS = {
    "kubernetes.io/dockercfg": ".dockercfg",
    "kubernetes.io/dockerconfigjson": ".dockerconfigjson",
}
LIMIT_TYPES = ("Container", "PersistentVolumeClaim", "Pod")
TOKEN, ACCOUNT = "kubernetes.io/service-account-token", "kubernetes.io/service-account.name"


def validate_config_data(content: Json) -> ErrorList:
    """Return what is wrong with the data of a ConfigMap or a Secret."""
    found: ErrorList = []
    size = 0
    for field in ("data", "binaryData"):
        for key, value in (content.get(field) or {}).items():
            text = str(value or "")
            is_base64 = field == "binaryData" or content.get("kind") == "Secret"
            size += len(text.rstrip("=")) * 3 // 4 if is_base64 else len(text.encode())
            path = f"{field}[{key}]"
            found += validate_config_key(path, key)
            if field == "data" and key in (content.get("binaryData") or ()):
                text = "duplicate of key present in binaryData"
                found.append(invalid_value(path, key, text))
    if size > CONFIG_BYTES_MAX:
        found.append(("data", f"data: Too long: may not be more than {CONFIG_BYTES_MAX} bytes"))
    return found


def validate_secret(content: Json) -> ErrorList:
    """Return what is wrong with a Secret."""
    found = validate_config_data(content)
    annotations = (content.get("metadata") or {}).get("annotations") or {}
    if content.get("type") == TOKEN and not annotations.get(ACCOUNT):
        found.append(required(f"metadata.annotations[{ACCOUNT}]"))
    keys = {**(content.get("data") or {}), **(content.get("stringData") or {})}
    wanted = {
        "kubernetes.io/basic-auth": ("username", "password"),
        "kubernetes.io/dockerconfigjson": (".dockerconfigjson",),
        "kubernetes.io/ssh-auth": ("ssh-privatekey",),
        "kubernetes.io/tls": ("tls.crt", "tls.key"),
    }
    missing = [key for key in wanted.get(str(content.get("type")), ()) if key not in keys]
    if content.get("type") == "kubernetes.io/basic-auth" and len(missing) == 1:
        # One of them is enough.
        return found
    return (
        found + [required(f"data[{key}]") for key in missing] + waivable(_secret_content(content))
    )


def _secret_content(content: Json) -> ErrorList:
    type, data = content.get("type", ""), content.get("data", {})
    if type == "kubernetes.io/ssh-auth" and data.get("ssh-privatekey") == "":
        return [required("data[ssh-privatekey]")]
    if type == "kubernetes.io/dockercfg" and ".dockercfg" not in data:
        return [required("data[.dockercfg]")]
    key = REGISTRY_KEYS.get(type)
    if key not in data:
        return []
    problem = json_object_error(base64.b64decode(data[key]).decode(errors="replace"))
    return [invalid_value(f"data[{key}]", "<secret contents redacted>", problem)] if problem else []


def validate_disruption_budget(content: Json) -> ErrorList:
    """Return what is wrong with a PodDisruptionBudget."""
    spec = content.get("spec") or {}
    found: ErrorList = []
    if spec.get("minAvailable") is not None and spec.get("maxUnavailable") is not None:
        text = "minAvailable and maxUnavailable cannot be both set"
        given = GoStruct(
            MinAvailable=spec["minAvailable"],
            Selector=selector_as_struct(spec["selector"]) if spec.get("selector") else None,
            MaxUnavailable=spec["maxUnavailable"],
            UnhealthyPodEvictionPolicy=spec.get("unhealthyPodEvictionPolicy"),
        )
        found.append(invalid_value("spec", given, text))
    for name in ("minAvailable", "maxUnavailable"):
        if spec.get(name) is not None:
            found += validate_int_or_percent(f"spec.{name}", spec[name])
            found += validate_max_100_percent(f"spec.{name}", spec[name])
    policy = spec.get("unhealthyPodEvictionPolicy")
    if policy is not None:
        path, allowed = "spec.unhealthyPodEvictionPolicy", ("AlwaysAllow", "IfHealthyBudget")
        found += validate_enum(path, policy, allowed)
    return found + validate_label_selector("spec.selector", spec.get("selector") or {})


def validate_priority_class(content: Json) -> ErrorList:
    """Return what is wrong with a PriorityClass."""
    found: ErrorList = []
    name = (content.get("metadata") or {}).get("name") or ""
    if name.startswith("system-"):
        text = "priority class names with 'system-' prefix are reserved for system use only"
        text += f". error: {name} is not a known system priority class"
        found.append(forbidden("metadata.name", text))
    value = content.get("value") or 0
    if not found and value > USER_PRIORITY_MAX:
        text = f"maximum allowed value of a user defined priority is {USER_PRIORITY_MAX}"
        found.append(forbidden("value", text))
    if content.get("preemptionPolicy"):
        allowed = ("PreemptLowerPriority", "Never")
        found += validate_enum("preemptionPolicy", content["preemptionPolicy"], allowed)
    elif "preemptionPolicy" in content:
        found += waivable([required("preemptionPolicy")])
    return found


def validate_role(content: Json) -> ErrorList:
    """Return what is wrong with a Role or a ClusterRole."""
    found: ErrorList = []
    for number, each in enumerate(content.get("rules") or ()):
        path = f"rules[{number}]"
        if not each.get("verbs"):
            found.append(required(f"{path}.verbs", "verbs must contain at least one value"))
        urls = each.get("nonResourceURLs")
        if urls:
            text = "rules cannot apply to both regular resources and non-resource URLs"
            if content.get("kind") == "Role":
                text = "namespaced rules cannot apply to non-resource URLs"
            elif not any(each.get(field) for field in ("apiGroups", "resources", "resourceNames")):
                continue
            found.append(invalid_value(f"{path}.nonResourceURLs", urls, text))
            continue
        if not each.get("apiGroups"):
            text = "resource rules must supply at least one api group"
            found.append(required(f"{path}.apiGroups", text))
        if not each.get("resources"):
            text = "resource rules must supply at least one resource"
            found.append(required(f"{path}.resources", text))
    return found + waivable(check_optional("", content, "aggregationRule", _aggregation_rule))


def _aggregation_rule(path: str, rule: Json) -> ErrorList:
    if not rule.get("clusterRoleSelectors"):
        text = "at least one clusterRoleSelector required if aggregationRule is non-nil"
        return [required(f"{path}.clusterRoleSelectors", text)]
    errors: ErrorList = []
    for where, selector in items(path, rule, "clusterRoleSelectors"):
        if wrong := validate_label_selector(where, selector):
            errors += [*wrong, invalid_value(where, None, "invalid label selector.")]
    return errors


def _subject(path: str, subject: Json) -> ErrorList:
    if subject.get("kind") == "ServiceAccount":
        errors = check_nonempty(path, subject, "name", validate_dns_subdomain)
        return errors + check_nonempty(path, subject, "apiGroup", one_of(""))
    is_known = subject.get("kind") in ("Group", "User")
    return check_nonempty(path, subject, "apiGroup", one_of(RBAC_GROUP)) if is_known else []


def validate_role_binding(content: Json) -> ErrorList:
    """Return what is wrong with a RoleBinding or a ClusterRoleBinding."""
    reference = content.get("roleRef") or {}
    is_wide = content.get("kind") == "ClusterRoleBinding"
    allowed = ("ClusterRole",) if is_wide else ("Role", "ClusterRole")
    group = reference.get("apiGroup") or RBAC_GROUP
    found = validate_enum("roleRef.apiGroup", group, (RBAC_GROUP,))
    found += validate_enum("roleRef.kind", reference.get("kind") or "", allowed)
    if not reference.get("name"):
        found.append(required("roleRef.name"))
    found += waivable(check_nonempty("roleRef", reference, "name", validate_path_segment))
    for number, each in enumerate(content.get("subjects") or ()):
        path = f"subjects[{number}]"
        if not each.get("name"):
            found.append(required(f"{path}.name"))
        kinds = ("ServiceAccount", "User", "Group")
        found += validate_enum(f"{path}.kind", each.get("kind") or "", kinds)
        found += waivable(_subject(path, each))
        if is_wide and each.get("kind") == "ServiceAccount" and not each.get("namespace"):
            found.append(required(f"{path}.namespace"))
    return found


def validate_limit_range(content: Json) -> ErrorList:
    """Return what is wrong with a LimitRange."""
    types = (each.get("type", "") for each in content.get("spec", {}).get("limits", ()))
    found = waivable(
        [duplicate(f"spec.limits[{index}].type", type) for index, type in repeats(types)]
    )
    for number, each in enumerate((content.get("spec") or {}).get("limits") or ()):
        most, least = each.get("max") or {}, each.get("min") or {}
        usual, asked = each.get("default") or {}, each.get("defaultRequest") or {}
        if each.get("type") == "Container":
            usual = {**most, **usual}
            asked = {**least, **usual, **asked}
        path = f"spec.limits[{number}]"
        item = {**each, "default": usual, "defaultRequest": asked}
        found += waivable(
            _limit_type(path, item) + _limit_names(path, item) + _limit_ratios(path, item)
        )
        for name in dict.fromkeys((*most, *least, *usual, *asked)):
            amounts = {
                "min": least.get(name),
                "max": most.get(name),
                "default": usual.get(name),
                "defaultRequest": asked.get(name),
            }
            found += _contradictions(path, name, amounts)
    return found


def _limit_type(path: str, item: Json) -> ErrorList:
    type = item.get("type", "")
    errors = validate_label_key(f"{path}.type", type)
    if not errors and "/" not in type and type not in LIMIT_TYPES:
        errors.append(
            invalid_value(f"{path}.type", type, "must be a standard limit type or fully qualified")
        )
    if type == "Pod":
        text = "may not be specified when `type` is 'Pod'"
        errors += [
            forbidden(f"{path}.{field}", text)
            for field in ("default", "defaultRequest")
            if item[field]
        ]
    if type == "PersistentVolumeClaim" and "storage" not in item.get("min", {}) | item.get(
        "max", {}
    ):
        text = "either minimum or maximum storage value is required, but neither was provided"
        errors.append(required(f"{path}.limits", text))
    return errors


def _limit_names(path: str, item: Json) -> ErrorList:
    errors: ErrorList = []
    for field in ("max", "min", "default", "defaultRequest", "maxLimitRequestRatio"):
        for name in item.get(field, ()):
            where = f"{path}.{field}[{name}]"
            if item.get("type") in ("Container", "Pod"):
                errors += validate_resource_name(where, name)
            elif "/" in name or name.startswith("hugepages-"):
                errors += validate_label_key(where, name)
            elif name != "storage" and name not in resource_quotas.NAMES:
                errors.append(invalid_value(where, name, RESOURCE_NAME_MESSAGE))
    return errors


def _limit_ratios(path: str, item: Json) -> ErrorList:
    errors: ErrorList = []
    for name, value in item.get("maxLimitRequestRatio", {}).items():
        where, shown = f"{path}.maxLimitRequestRatio[{name}]", quantities.canonicalize(value)
        ratio = quantities.parse_quantity(value)
        if ratio < 1:
            errors.append(invalid_value(where, shown, f"ratio {shown} is less than 1"))
        if name in item.get("min", ()) and name in item.get("max", ()):
            low, high = (quantities.parse_quantity(item[field][name]) for field in ("min", "max"))
            if low and ratio > high / low:
                errors.append(
                    invalid_value(
                        where,
                        shown,
                        f"ratio {shown} is greater than max/min = {float(high / low):f}",
                    )
                )
    return errors


CONTRADICTIONS = (
    ("min", "max", "min", "min", "min value {} is greater than max value {}"),
    (
        *("min", "defaultRequest", "defaultRequest", "defaultRequest"),
        "min value {} is greater than default request value {}",
    ),
    (
        *("defaultRequest", "max", "defaultRequest", "defaultRequest"),
        "default request value {} is greater than max value {}",
    ),
    (
        *("defaultRequest", "default", "defaultRequest", "defaultRequest"),
        "default request value {} is greater than default limit value {}",
    ),
    ("min", "default", "default", "min", "min value {} is greater than default value {}"),
    ("default", "max", "default", "max", "default value {} is greater than max value {}"),
)
"""What may not be greater than what, which field is at fault, whose amount is shown, and the words."""


def _contradictions(path: str, name: str, amounts: Json) -> ErrorList:
    found: ErrorList = []
    for low, high, field, of, text in CONTRADICTIONS:
        if amounts[low] is None or amounts[high] is None:
            continue
        if quantities.parse_quantity(amounts[low]) > quantities.parse_quantity(amounts[high]):
            words = text.format(*(quantities.canonicalize(amounts[each]) for each in (low, high)))
            found.append(
                invalid_value(
                    f"{path}.{field}[{name}]", quantities.canonicalize(amounts[of]), words
                )
            )
    return found
