"""ResourceQuota validation: rejects unknown resource names and incompatible scopes.

Follows ValidateResourceQuotaSpec in pkg/apis/core/validation/validation.go.
"""

from collections.abc import Collection, Iterable

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    NON_NEGATIVE_MESSAGE,
    RESOURCE_NAME_MESSAGE,
    ErrorList,
    GoStruct,
    invalid_value,
    required,
    validate_label_key,
)

OBJECTS = frozenset(
    (
        *("configmaps", "persistentvolumeclaims", "pods", "replicationcontrollers"),
        *("resourcequotas", "secrets", "services", "services.loadbalancers", "services.nodeports"),
    )
)
"""What is counted by the piece, beside all names that begin with `count/`."""
COMPUTE = frozenset(
    f"{field}{name}" for field in ("", "requests.", "limits.") for name in ("cpu", "memory")
)
STORAGE = frozenset(
    ("requests.storage", *(f"{field}ephemeral-storage" for field in ("", "requests.", "limits.")))
)
NAMES = OBJECTS | COMPUTE | STORAGE

OF_PODS = frozenset(("pods", *COMPUTE))
COUNTED_BY_SCOPE = {
    "BestEffort": frozenset(("pods",)),
    "CrossNamespacePodAffinity": OF_PODS,
    "NotBestEffort": OF_PODS,
    "NotTerminating": OF_PODS,
    "PriorityClass": OF_PODS,
    "Terminating": OF_PODS,
    "VolumeAttributesClass": frozenset(("persistentvolumeclaims", "requests.storage")),
}
"""What a quota may count of the objects in each scope; any name with a slash is always allowed."""
CONTRARY = (("BestEffort", "NotBestEffort"), ("Terminating", "NotTerminating"))
WITHOUT_VALUES = (
    *("BestEffort", "CrossNamespacePodAffinity", "NotBestEffort", "NotTerminating", "Terminating"),
)

UNKNOWN = "unsupported scope"
NOT_COUNTED = "unsupported scope applied to resource"
ONLY_EXISTS = (
    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
    "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, "
    "ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
)
NO_VALUE = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
SOME_VALUE = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"


def validate_resource_quota(content: Json) -> ErrorList:
    """Return what is wrong with a ResourceQuota."""
    spec = content.get("spec") or {}
    hard = spec.get("hard") or {}
    found = [problem for name, value in hard.items() for problem in _amount(name, value)]
    found += _scopes(spec.get("scopes") or [], hard)
    # Upstream's errors are a set, in which each stands once.
    return list(dict.fromkeys(found + _selector(spec, hard)))


def _amount(name: str, value: str) -> ErrorList:
    path, amount = f"spec.hard[{name}]", quantities.parse_quantity(value)
    found = waivable(validate_label_key(path, name))
    if "/" not in name and name not in NAMES and "hugepages-" not in name:
        if name != "storage" and not found:
            found.append(invalid_value(path, name, RESOURCE_NAME_MESSAGE))
        found.append(invalid_value(path, name, "must be a standard resource for quota"))
    if amount < 0:
        found.append(invalid_value(path, quantities.canonicalize(value), NON_NEGATIVE_MESSAGE))
    is_extended = "/" in name and "kubernetes.io/" not in name and not name.startswith("requests.")
    is_count = name in OBJECTS or name.startswith("count/")
    if (is_count or is_extended) and amount != amount.to_integral_value():
        wrong = [invalid_value(path, quantities.canonicalize(value), "must be an integer")]
        found += wrong if is_count else waivable(wrong)
    return found


def _scopes(scopes: list[str], hard: Collection[str]) -> ErrorList:
    found: ErrorList = []
    for each in scopes:
        if each not in COUNTED_BY_SCOPE:
            found.append(invalid_value("spec.scopes", scopes, UNKNOWN))
        if not _fits(each, hard):
            found.append(invalid_value("spec.scopes", scopes, NOT_COUNTED))
    return found + _contrary("spec.scopes", scopes, scopes)


def _selector(spec: Json, hard: Collection[str]) -> ErrorList:
    found: ErrorList = []
    path = "spec.scopeSelector.matchExpressions"
    wanted = (spec.get("scopeSelector") or {}).get("matchExpressions") or ()
    for each in wanted:
        scope, operator = each.get("scopeName") or "", each.get("operator") or ""
        if scope not in COUNTED_BY_SCOPE:
            found.append(invalid_value(f"{path}.scopeName", scope, UNKNOWN))
        if not _fits(scope, hard):
            found.append(invalid_value(path, _in_go(wanted), NOT_COUNTED))
        if scope in WITHOUT_VALUES and operator != "Exists":
            found.append(invalid_value(f"{path}.operator", operator, ONLY_EXISTS))
        found += _values(path, operator, each.get("values") or [])
    names = [each.get("scopeName") for each in wanted]
    return found + _contrary(path, names, spec.get("scopes"))


def _values(path: str, operator: str, values: list[str]) -> ErrorList:
    if operator in ("In", "NotIn"):
        return [] if values else [required(f"{path}.values", NO_VALUE)]
    if operator in ("Exists", "DoesNotExist"):
        return [invalid_value(f"{path}.values", values, SOME_VALUE)] if values else []
    return [invalid_value(f"{path}.operator", operator, "not a valid selector operator")]


def _fits(scope: str, hard: Collection[str]) -> bool:
    """Tell whether a quota counts nothing that objects of a scope do not have."""
    counted = COUNTED_BY_SCOPE.get(scope)
    return counted is None or all(name in counted for name in hard if name in NAMES)


def _contrary(path: str, scopes: list[str], shown: list[str] | None) -> ErrorList:
    """Return a problem for each pair of scopes of which an object can only be in one."""
    pairs = [pair for pair in CONTRARY if set(pair) <= set(scopes)]
    return [invalid_value(path, shown, "conflicting scopes") for _ in pairs]


def _in_go(wanted: Iterable[Json]) -> GoStruct:
    """Return a selector as the server's own structs name its fields, which have no names in JSON."""
    return GoStruct(
        MatchExpressions=[
            GoStruct(
                ScopeName=each.get("scopeName") or "",
                Operator=each.get("operator") or "",
                Values=each.get("values"),
            )
            for each in wanted
        ]
    )
