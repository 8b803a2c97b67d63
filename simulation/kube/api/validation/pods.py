"""Pod and pod template validation.

Follows ValidatePodSpec in pkg/apis/core/validation/validation.go, including the order in which errors are
reported.
"""

import re
from collections.abc import Callable
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.defaults import pod_level_resources
from simulation.kube.api.validation import containers, dns_config, security_context
from simulation.kube.api.validation.common import (
    check_items,
    check_optional,
    check_required,
    items,
    one_of,
    require,
)
from simulation.kube.api.validation.pod_platform import validate_platform
from simulation.kube.api.validation.resource_claims import validate_resource_claims
from simulation.kube.api.validation.volumes import validate_volumes
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import AFFINITY_TERMS_MAX, INT32_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    duplicate,
    forbidden,
    invalid_value,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_ip_address,
    validate_label_key,
    validate_label_selector,
    validate_label_value,
    validate_labels,
    validate_max_items,
    validate_toleration,
)
from simulation.kube.rules.label_selectors import parse_selector
from simulation.kube.rules.pods import DELETION_COST

COST = re.compile(r"0|-[0-9]{1,10}|[1-9][0-9]{0,9}")
RESTART_POLICIES = ("Always", "OnFailure", "Never")


def validate_pod(content: Json) -> ErrorList:
    """Return what is wrong with a Pod."""
    spec = content.get("spec") or {}
    given = spec.get("containers") or ()
    found = pod_spec("spec", {**spec, "containers": [_with_requests(each) for each in given]})
    for number, each in enumerate(given):
        image = each.get("image") or ""
        if image != image.strip():
            text = "must not have leading or trailing whitespace"
            found.append(invalid_value(f"spec.containers[{number}].image", image, text))
    if spec.get("nodeName") and spec.get("schedulingGates"):
        text = "cannot be set until all schedulingGates have been cleared"
        found += waivable([forbidden("spec.nodeName", text)])
    return _cost("metadata.annotations", content.get("metadata") or {}) + found


def _cost(path: str, meta: Json) -> ErrorList:
    """Return what is wrong with what a pod says of the order in which a ReplicaSet deletes its pods."""
    value = (meta.get("annotations") or {}).get(DELETION_COST)
    if value is None or (COST.fullmatch(value) and -(2**31) <= int(value) < 2**31):
        return []
    return [invalid_value(f"{path}[{DELETION_COST}]", value, "must be a 32bit integer")]


def _with_requests(container: Json) -> Json:
    """Return a container of a pod as it is judged: what it may have is what it asks for, if unsaid."""
    resources = container.get("resources") or {}
    limits = resources.get("limits") or {}
    requests = {**limits, **(resources.get("requests") or {})}
    return {**container, "resources": {**resources, "requests": requests}} if limits else container


def validate_pod_template(path: str, given: Json) -> ErrorList:
    """Validate a pod template."""
    meta = given.get("metadata") or {}
    # The API server leaves out "metadata" here.
    found = validate_labels(f"{path}.labels", meta.get("labels") or {})
    for key in meta.get("annotations") or {}:
        found += validate_label_key(f"{path}.annotations", key.lower())
    found += _cost(f"{path}.annotations", meta)
    found += pod_spec(f"{path}.spec", given.get("spec") or {})
    if (given.get("spec") or {}).get("ephemeralContainers"):
        for where, each in items(f"{path}.spec", given["spec"], "ephemeralContainers"):
            found += require(where, each, "name", "image")
        text = "ephemeral containers not allowed in pod template"
        found.append(forbidden(f"{path}.spec.ephemeralContainers", text))
    return found


def pod_spec(path: str, spec: Json) -> ErrorList:
    """Return what is wrong with what a pod is to run."""
    volumes, found = validate_volumes(f"{path}.volumes", spec.get("volumes") or ())
    found += containers.validate_containers(path, spec, volumes)
    found += containers.validate_resources(f"{path}.resources", spec.get("resources") or {})
    found += pod_level_resources.validate_pod_resources(path, spec)
    for name, allowed in (("restartPolicy", RESTART_POLICIES), ("dnsPolicy", dns_config.POLICIES)):
        if spec.get(name):
            found += validate_enum(f"{path}.{name}", spec[name], allowed)
    found += validate_labels(f"{path}.nodeSelector", spec.get("nodeSelector") or {})
    context = spec.get("securityContext") or {}
    found += security_context.validate_pod_context(f"{path}.securityContext", context, spec)
    found += _affinity(
        f"{path}.affinity", spec.get("affinity") or {}
    ) + dns_config.validate_dns_config(path, spec)
    for number, gate in enumerate(spec.get("readinessGates") or ()):
        where = f"{path}.readinessGates[{number}].conditionType"
        found += validate_label_key(where, gate.get("conditionType") or "")
    found += _gates(f"{path}.schedulingGates", spec.get("schedulingGates") or ())
    found += _spreads(f"{path}.topologySpreadConstraints", spec.get("topologySpreadConstraints"))
    found += waivable(validate_resource_claims(path, spec) + validate_platform(path, spec))
    return found + _names(path, spec) + waivable(_optional_fields(path, spec))


def _optional_fields(path: str, spec: Json) -> ErrorList:
    errors = containers.validate_resources(f"{path}.overhead", {"limits": spec.get("overhead")})
    if "preemptionPolicy" in spec:
        errors += check_required(
            path, spec, "preemptionPolicy", one_of("PreemptLowerPriority", "Never")
        )
    if spec.get("runtimeClassName") == "":
        errors += validate_dns_subdomain(f"{path}.runtimeClassName", "")
    if spec.get("serviceAccount") and not spec.get("serviceAccountName"):
        errors += validate_dns_subdomain(f"{path}.serviceAccountName", spec["serviceAccount"])
    return errors


def _names(path: str, spec: Json) -> ErrorList:
    """Return what is wrong with where a pod runs, as whom and under which names."""
    found: ErrorList = []
    for name in ("serviceAccountName", "nodeName"):
        if spec.get(name):
            found += validate_dns_subdomain(f"{path}.{name}", spec[name])
    deadline = spec.get("activeDeadlineSeconds")
    if isinstance(deadline, int) and not 1 <= deadline <= INT32_MAX:
        text = f"must be between 1 and {INT32_MAX}, inclusive"
        found.append(invalid_value(f"{path}.activeDeadlineSeconds", deadline, text))
    for name in ("hostname", "subdomain"):
        if spec.get(name):
            found += validate_dns_label(f"{path}.{name}", spec[name])
    found += _each(f"{path}.tolerations", spec.get("tolerations"), validate_toleration)
    found += _each(f"{path}.hostAliases", spec.get("hostAliases"), _alias)
    for name in ("priorityClassName", "runtimeClassName"):
        if spec.get(name):
            found += validate_dns_subdomain(f"{path}.{name}", spec[name])
    if spec.get("os") is not None and not spec["os"].get("name"):
        found.append(required(f"{path}.os.name"))
    elif spec.get("os") is not None:
        found += validate_enum(f"{path}.os", spec["os"].get("name") or "", ("linux", "windows"))
    return found


def _each(path: str, items: Any, check: Callable[[str, Json], ErrorList]) -> ErrorList:
    return [
        problem
        for number, item in enumerate(items or ())
        for problem in check(f"{path}[{number}]", item or {})
    ]


def _alias(path: str, alias: Json) -> ErrorList:
    found = validate_ip_address(f"{path}.ip", alias.get("ip") or "")
    for number, name in enumerate(alias.get("hostnames") or ()):
        found += validate_dns_subdomain(f"{path}.hostnames[{number}]", name or "")
    return found


def _gates(path: str, gates: Any) -> ErrorList:
    found: ErrorList = []
    names: set[str] = set()
    for number, gate in enumerate(gates):
        name = gate.get("name") or ""
        found += validate_label_key(f"{path}[{number}]", name)
        if name in names:
            found.append(duplicate(f"{path}[{number}]", name))
        names.add(name)
    return found


# --- where a pod may run


def _spreads(path: str, given: Any) -> ErrorList:
    found = _each(path, given, _spread)
    taken = [(each.get("topologyKey"), each.get("whenUnsatisfiable")) for each in given or ()]
    last = {pair: number for number, pair in enumerate(taken)}
    for number, (key, manner) in enumerate(taken):
        if number < last[key, manner]:
            where = f"{path}[{number}].{{topologyKey, whenUnsatisfiable}}"
            found.append(duplicate(where, f"{{{key}, {manner}}}"))
    return found


def _spread(path: str, each: Json) -> ErrorList:
    found: ErrorList = []
    if (each.get("maxSkew") or 0) <= 0:
        found.append(
            invalid_value(f"{path}.maxSkew", each.get("maxSkew") or 0, "must be greater than zero")
        )
    if not each.get("topologyKey"):
        found.append(required(f"{path}.topologyKey", "can not be empty"))
    manner, domains = each.get("whenUnsatisfiable") or "", each.get("minDomains")
    found += validate_enum(f"{path}.whenUnsatisfiable", manner, ("DoNotSchedule", "ScheduleAnyway"))
    if domains is not None and domains <= 0:
        found.append(invalid_value(f"{path}.minDomains", domains, "must be greater than zero"))
    elif domains is not None and manner != "DoNotSchedule":
        text = f"can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {manner}"
        found.append(invalid_value(f"{path}.minDomains", domains, text))
    for name in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
        if each.get(name) is not None:
            found += validate_enum(f"{path}.{name}", each[name], ("Honor", "Ignore"))
    found += waivable(_label_keys(path, each, "matchLabelKeys"))
    return found + validate_label_selector(f"{path}.labelSelector", each.get("labelSelector") or {})


HARD, SOFT = (
    "requiredDuringSchedulingIgnoredDuringExecution",
    "preferredDuringSchedulingIgnoredDuringExecution",
)


def _affinity(path: str, affinity: Json) -> ErrorList:
    found: ErrorList = []
    node = affinity.get("nodeAffinity") or {}
    if node.get(HARD) is not None:
        found += validate_node_selector(f"{path}.nodeAffinity.{HARD}", node[HARD])
    for number, each in enumerate(node.get(SOFT) or ()):
        where = f"{path}.nodeAffinity.{SOFT}[{number}]"
        found += _weight(where, each) + _node_term(
            f"{where}.preference", each.get("preference") or {}, is_required=False
        )
    for kind in ("podAffinity", "podAntiAffinity"):
        given = affinity.get(kind) or {}
        for name in (HARD, SOFT):
            count = len(given.get(name) or ())
            found += validate_max_items(f"{path}.{kind}.{name}", count, AFFINITY_TERMS_MAX)
        found += _each(f"{path}.{kind}.{HARD}", given.get(HARD), _pod_term)
        for number, each in enumerate(given.get(SOFT) or ()):
            where = f"{path}.{kind}.{SOFT}[{number}]"
            term = each.get("podAffinityTerm") or {}
            found += _weight(where, each) + _pod_term(f"{where}.podAffinityTerm", term)
    return found


def selector_matches(given: Json, labels: Json) -> bool:
    """Return whether a selector matches a template's labels.

    The selector may be invalid. Unknown operators are skipped, because they get their own error.
    """
    expressions = [
        {"key": "", **each}
        for each in given.get("matchExpressions") or ()
        if each.get("operator") in ("In", "NotIn", "Exists", "DoesNotExist")
    ]
    return parse_selector({**given, "matchExpressions": expressions}).matches(labels)


def validate_node_selector(path: str, given: Json) -> ErrorList:
    """Validate the nodeSelectorTerms of a node selector."""
    where, terms = f"{path}.nodeSelectorTerms", given.get("nodeSelectorTerms")
    if not terms:
        return [required(where, "must have at least one node selector term")]
    return _each(where, terms, _node_term)


def _weight(path: str, each: Json) -> ErrorList:
    weight = each.get("weight") or 0
    right = 1 <= weight <= 100
    return [] if right else [invalid_value(f"{path}.weight", weight, "must be in the range 1-100")]


def _node_term(path: str, term: Json, is_required: bool = True) -> ErrorList:
    found: ErrorList = []
    for number, each in enumerate(term.get("matchExpressions") or ()):
        where = f"{path}.matchExpressions[{number}]"
        operator, values = each.get("operator") or "", each.get("values") or ()
        if operator in ("In", "NotIn") and not values:
            text = "must be specified when `operator` is 'In' or 'NotIn'"
            found.append(required(f"{where}.values", text))
        elif operator in ("Exists", "DoesNotExist") and values:
            text = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
            found.append(forbidden(f"{where}.values", text))
        elif operator in ("Gt", "Lt") and len(values) != 1:
            text = "must be specified single value when `operator` is 'Lt' or 'Gt'"
            found.append(required(f"{where}.values", text))
        elif operator not in ("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"):
            found.append(
                invalid_value(f"{where}.operator", operator, "not a valid selector operator")
            )
        found += validate_label_key(f"{where}.key", str(each.get("key") or ""))
        wrong = check_items(where, each, "values", validate_label_value) if is_required else []
        found += wrong if operator in ("In", "NotIn") else waivable(wrong)
    for number, each in enumerate(term.get("matchFields") or ()):
        if each.get("key") != "metadata.name":
            where = f"{path}.matchFields[{number}].key"
            found.append(
                invalid_value(where, each.get("key") or "", "not a valid field selector key")
            )
    return found + waivable(check_items(path, term, "matchFields", _field_requirement))


def _field_requirement(path: str, requirement: Json) -> ErrorList:
    errors: ErrorList = []
    operator = requirement.get("operator", "")
    if operator not in ("In", "NotIn"):
        errors.append(invalid_value(f"{path}.operator", operator, "not a valid selector operator"))
    elif len(requirement.get("values", ())) != 1:
        text = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
        errors.append(required(f"{path}.values", text))
    if requirement.get("key") == "metadata.name":
        errors += check_items(path, requirement, "values", validate_dns_subdomain)
    return errors


def _label_keys(path: str, term: Json, field: str) -> ErrorList:
    if term.get(field) and "labelSelector" not in term:
        return [forbidden(f"{path}.{field}", "must not be specified when labelSelector is not set")]
    return check_items(path, term, field, validate_label_key)


def _affinity_label_keys(path: str, term: Json) -> ErrorList:
    errors = _label_keys(path, term, "matchLabelKeys") + _label_keys(
        path, term, "mismatchLabelKeys"
    )
    mismatched = set(term.get("mismatchLabelKeys", ()))
    return errors + [
        invalid_value(where, key, "exists in both matchLabelKeys and mismatchLabelKeys")
        for where, key in items(path, term, "matchLabelKeys")
        if key in mismatched
    ]


def _pod_term(path: str, term: Json) -> ErrorList:
    found = validate_label_selector(f"{path}.labelSelector", term.get("labelSelector") or {})
    found += waivable(check_optional(path, term, "namespaceSelector", validate_label_selector))
    for name in term.get("namespaces") or ():
        found += validate_dns_label(f"{path}.namespace", name)
    found += waivable(_affinity_label_keys(path, term))
    key = term.get("topologyKey") or ""
    if not key:
        found.append(required(f"{path}.topologyKey", "can not be empty"))
    return found + validate_label_key(f"{path}.topologyKey", key)
