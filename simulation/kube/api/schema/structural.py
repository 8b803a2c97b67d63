"""Structural schemas: validates, prunes and defaults a custom resource using its openAPIV3Schema.

Follows apiextensions-apiserver, with the messages of kube-openapi's validation. CEL rules are checked
separately.
"""

from collections.abc import Callable, Iterator
from typing import Any

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.cel import programs, regexes
from simulation.kube.api.schema.sizes import charge_for_size
from simulation.kube.limits import RULE_WORK_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    forbidden,
    invalid_value,
    required,
    validate_enum,
)

FREE = "x-kubernetes-preserve-unknown-fields"
INT_OR_STRING = "x-kubernetes-int-or-string"
IMPLICIT_FIELDS = ("apiVersion", "kind", "metadata")
"""Fields that every object has, whatever its schema says."""
COMBINATORS: dict[str, Callable[[int, int], bool]] = {
    "allOf": lambda fitting, every: fitting == every,
    "anyOf": lambda fitting, every: fitting > 0,
    "oneOf": lambda fitting, every: fitting == 1,
}
"""Ways to combine schemas, and whether it is enough that so many of them fit."""
SAID = {
    "allOf": "must validate all the schemas (allOf)",
    "anyOf": "must validate at least one schema (anyOf)",
    "oneOf": "must validate one and only one schema (oneOf). Found {}",
}


def _is_whole(value: Any) -> bool:
    if isinstance(value, float):
        return value.is_integer()
    return isinstance(value, int) and not isinstance(value, bool)


SORTS: dict[str, Callable[[Any], bool]] = {
    "array": lambda value: isinstance(value, list),
    "boolean": lambda value: isinstance(value, bool),
    "integer": _is_whole,
    "number": lambda value: isinstance(value, int | float) and not isinstance(value, bool),
    "object": lambda value: isinstance(value, dict),
    "string": lambda value: isinstance(value, str),
}


def iter_children(schema: Json, value: Any) -> Iterator[tuple[str, str | int, Json, Any]]:
    """Yield the path suffix, key, schema and value of each child that a schema describes."""
    if isinstance(value, list):
        items = schema.get("items") or {}
        yield from ((f"[{n}]", n, items, each) for n, each in enumerate(value) if items)
    elif isinstance(value, dict):
        known, others = schema.get("properties") or {}, schema.get("additionalProperties")
        for key, each in value.items():
            if key in known:
                yield f".{key}", key, known[key], each
            elif isinstance(others, dict):
                yield f".{key}", key, others, each


def charge_for_errors(errors: ErrorList) -> ErrorList:
    """Charge for keeping error messages: each can repeat a long path, value or pattern."""
    for _, text in errors:
        charge(20 + len(text))
    return errors


def is_open(schema: Json) -> bool:
    """Tell whether an object may have fields that its schema does not name."""
    is_described = bool(schema.get("properties")) or schema.get("type") == "object"
    return bool(schema.get(FREE) or schema.get("additionalProperties")) or not is_described


def unknown_fields(schema: Json, value: Any, path: str = "") -> Iterator[str]:
    """Return the paths of the fields that aren't in a schema."""
    charge(2 + len(path) // 100)
    if isinstance(value, dict) and not is_open(schema):
        known = schema.get("properties") or {}
        for key in value:
            if key not in known and (path or key not in IMPLICIT_FIELDS):
                charge(5 + len(path))
                yield f"{path}.{key}".lstrip(".")
    for step, key, below, each in iter_children(schema, value):
        if path or key not in IMPLICIT_FIELDS:
            yield from unknown_fields(below, each, f"{path}{step}".lstrip("."))


def prune_and_default(schema: Json, value: Any, is_top: bool = True) -> Any:
    """Return a value with unknown fields removed and the schema's defaults applied."""
    charge(2)
    if not isinstance(value, dict | list):
        return value
    known = schema.get("properties") or {}
    charge(5 + len(value) + len(known) // 5)
    if isinstance(value, list):
        made: Any = list(value)
    else:
        kept = {*known, *(IMPLICIT_FIELDS if is_top else ())}
        made = {key: each for key, each in value.items() if is_open(schema) or key in kept}
        for key, each in known.items():
            if "default" in each and made.get(key) is None:
                # A default is repeated in every item of a list, and may contain more such lists.
                charge_for_size({key: each["default"]}, per_value=10, bytes_per_unit=1)
                made[key] = each["default"]
    for _, key, below, each in iter_children(schema, made):
        if not is_top or key not in IMPLICIT_FIELDS:
            made[key] = prune_and_default(below, each, False)
    return made


def validate_value(schema: Json, value: Any, path: str = "") -> ErrorList:
    """Validate a value against its schema."""
    charge(6 + len(path) // 100)
    found: ErrorList = []
    sort = schema.get("type")
    if value is None and schema.get("nullable"):
        return []
    if sort in SORTS and not schema.get(INT_OR_STRING) and not SORTS[sort](value):
        given = next((name for name, fits in SORTS.items() if fits(value)), "null")
        text = f'{path} in body must be of type {sort}: "{given}"'
        return charge_for_errors([(path, f'{path}: Invalid value: "{given}": {text}')])
    found += charge_for_errors(
        _enum(schema.get("enum") or [], value, path) + _bounds(schema, value, path)
    )
    if not schema.keys().isdisjoint((*COMBINATORS, "not")):
        found += charge_for_errors(_combined(schema, value, path))
    for step, key, below, each in iter_children(schema, value):
        if path or key not in IMPLICIT_FIELDS:
            found += validate_value(below, each, f"{path}{step}".lstrip("."))
    if isinstance(value, dict):
        for key in schema.get("required") or ():
            charge(1)
            if key not in value:
                found += charge_for_errors([required(f"{path}.{key}".lstrip("."))])
        charge(len(value) // 5)
    return found


def _enum(allowed: list[Any], value: Any, path: str) -> ErrorList:
    if isinstance(value, dict | list):
        charge_for_size(allowed)
    charge(len(allowed) // 20)
    if not allowed or value in allowed:
        return []
    return validate_enum(path, value, [str(each) for each in allowed])


def _combined(schema: Json, value: Any, path: str) -> ErrorList:
    """Return what is wrong with a value of which several schemas speak (validateOneOf and the like)."""
    found: ErrorList = []
    for field, fits in COMBINATORS.items():
        each = [validate_value(one, value, path) for one in schema.get(field) or ()]
        fitting = sum(not one for one in each)
        if not each or fits(fitting, len(each)):
            continue
        number = f"{fitting} valid alternatives" if fitting else "none valid"
        said = SAID[field].format(number)
        found.append((path, f'<nil>: Invalid value: "": "{path}" {said}'))
        if not fitting or field == "allOf":
            # It also tells what the nearest of them misses.
            found += next(one for one in sorted(each, key=len) if one)
    if schema.get("not") is not None and not validate_value(schema["not"], value, path):
        text = f'"{path}" must not validate the schema (not)'
        found.append((path, f'<nil>: Invalid value: "": {text}'))
    return found


def _bounds(schema: Json, value: Any, path: str) -> ErrorList:
    found: ErrorList = []
    said = f"{path} in body should"
    if isinstance(value, str):
        shortest, longest = schema.get("minLength", 0), schema.get("maxLength", len(value))
        if len(value) < shortest:
            found.append(invalid_value(path, value, f"{said} be at least {shortest} chars long"))
        if len(value) > longest:
            found.append((path, f"{path}: Too long: may not be more than {longest} bytes"))
        if pattern := schema.get("pattern"):
            found += _pattern(str(pattern), value, path)
    elif isinstance(value, int | float) and not isinstance(value, bool):
        least, most = schema.get("minimum", value), schema.get("maximum", value)
        if value < least or (value == least and schema.get("exclusiveMinimum")):
            than = "greater than" if schema.get("exclusiveMinimum") else "greater than or equal to"
            found.append(invalid_value(path, value, f"{said} be {than} {least}"))
        if value > most or (value == most and schema.get("exclusiveMaximum")):
            than = "less than" if schema.get("exclusiveMaximum") else "less than or equal to"
            found.append(invalid_value(path, value, f"{said} be {than} {most}"))
    elif isinstance(value, list):
        fewest, most = schema.get("minItems", 0), schema.get("maxItems", len(value))
        if len(value) < fewest:
            found.append(invalid_value(path, len(value), f"{said} have at least {fewest} items"))
        if len(value) > most:
            found.append((path, f"{path}: Too many: {len(value)}: must have at most {most} items"))
    return found


def _pattern(pattern: str, text: str, path: str) -> ErrorList:
    """Return an error unless the text matches. An invalid pattern accepts everything."""
    cost = regexes.estimate_cost(text, pattern)
    charge(min(cost, RULE_WORK_MAX))
    if cost > RULE_WORK_MAX:
        why = "checking this value against its pattern exceeds the cost limit"
        return [forbidden(path, f"{why}; shorten the value or simplify the pattern")]
    try:
        is_match = programs.matches(text, pattern)
    except ValueError:
        return []
    return (
        [] if is_match else [invalid_value(path, text, f"{path} in body should match '{pattern}'")]
    )
