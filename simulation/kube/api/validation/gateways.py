"""Gateway API validation: the CRDs' checks for mistakes that would otherwise misroute requests."""

from simulation.kernel.records import Json
from simulation.kube.limits import ROUTE_BACKENDS_MAX, ROUTE_HOSTNAMES_MAX, ROUTE_MATCHES_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    invalid_value,
    required,
    validate_enum,
    validate_max_items,
)
from simulation.kube.rules.unstructured import get_map, get_maps, get_string, get_strings

PATH_TYPES = ("Exact", "PathPrefix", "RegularExpression")
VALUE_TYPES = ("Exact", "RegularExpression")
METHODS = ("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH")
GRANT_FIELDS = {"from": ("group", "kind", "namespace"), "to": ("group", "kind")}


def validate_http_route(content: Json) -> ErrorList:
    """Return what is wrong with an HTTPRoute's matches and backends."""
    spec = get_map(content, "spec")
    rules, hostnames = get_maps(spec, "rules"), get_strings(spec, "hostnames")
    matches = sum(len(get_maps(each, "matches")) or 1 for each in rules)
    found = validate_max_items("spec.hostnames", len(hostnames), ROUTE_HOSTNAMES_MAX)
    found += validate_max_items("spec.rules[*].matches", matches, ROUTE_MATCHES_MAX)
    for number, rule in enumerate(rules):
        count = len(get_maps(rule, "backendRefs"))
        found += validate_max_items(f"spec.rules[{number}].backendRefs", count, ROUTE_BACKENDS_MAX)
        for at, match in enumerate(get_maps(rule, "matches")):
            found += _validate_match(f"spec.rules[{number}].matches[{at}]", match)
        for at, backend in enumerate(get_maps(rule, "backendRefs")):
            if get_string(backend, "kind", "Service") == "Service" and "port" not in backend:
                path = f"spec.rules[{number}].backendRefs[{at}]"
                found.append(invalid_value(path, "object", "Must have port for Service reference"))
    return found


def _validate_match(path: str, match: Json) -> ErrorList:
    choices: list[tuple[str, str, tuple[str, ...]]] = [
        ("path.type", get_string(get_map(match, "path"), "type"), PATH_TYPES),
        ("method", get_string(match, "method"), METHODS),
    ]
    choices += [
        (f"{field}[{at}].type", get_string(each, "type"), VALUE_TYPES)
        for field in ("headers", "queryParams")
        for at, each in enumerate(get_maps(match, field))
    ]
    return [
        error
        for field, value, allowed in choices
        if value
        for error in validate_enum(f"{path}.{field}", value, allowed)
    ]


def validate_reference_grant(content: Json) -> ErrorList:
    """Return the fields that a ReferenceGrant lacks."""
    spec = get_map(content, "spec")
    return [required(f"spec.{side}") for side in GRANT_FIELDS if not spec.get(side)] + [
        required(f"spec.{side}[{at}].{field}")
        for side, fields in GRANT_FIELDS.items()
        for at, each in enumerate(get_maps(spec, side))
        for field in fields
        if field not in each
    ]
