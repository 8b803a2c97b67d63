"""Checks a server-side apply's manifest against its schema, which the API server does before it decodes anything.

The walk and its wording follow typed/validate.go in sigs.k8s.io/structured-merge-diff.
"""

import re
from collections.abc import Iterator
from typing import Any

from simulation.formats.gotemplate.printing import format_go_syntax, format_go_value
from simulation.formats.gotemplate.values import type_name
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.records import Json
from simulation.kube.api.patches.field_sets import format_field_path
from simulation.kube.api.patches.topology import Field, Shape, describe_field, root_shape
from simulation.kube.api.schema.known_fields import struct_fields
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.schema.structural import IMPLICIT_FIELDS, allows_unknown_fields
from simulation.kube.objects.kinds import KINDS
from simulation.kube.store.writes import Patch, Refused

TABLE_TYPES = {"*": "array", "{": "object", "b": "boolean", "i": "number", "q": "scalar", "s": "string"}  # fmt: skip
"""The schema's type for each code in the field table. The others accept any value."""
MISMATCH = re.compile(
    r"json: cannot unmarshal (?P<given>\w+)(?P<number> \S+)? into .* of type (?P<wanted>\S+)"
)


def check_typed_patch(kind: str, patch: Patch) -> Refused | None:
    """Return the error for an applied manifest that breaks its schema, or whose values Go's types can't hold."""
    if patch.type != "apply":
        return None
    content, shape = patch.body, root_shape(kind)
    if isinstance(shape, dict):
        shape = {**shape, "properties": dict.fromkeys(IMPLICIT_FIELDS, "a") | shape["properties"]}
    elif shape not in struct_fields():
        shape = {"properties": {"metadata": "ObjectMeta"}, "additionalProperties": True}
    problems = list(_check_value(shape, Field(shape, None, False), content, ""))
    causes = tuple(strict_errors(kind, content))
    if not problems and not causes:
        return None
    meta = content["metadata"] if isinstance(content.get("metadata"), dict) else {}
    group, _, version = str(content.get("apiVersion")).rpartition("/")
    namespace = meta.get("namespace", "") if KINDS[kind].namespaced else ""
    target = f"{group}/{version}, Kind={kind}"
    name = f"{namespace}/{meta.get('name', '')}; {target}"
    if problems:
        listed = problems[0] if len(problems) == 1 else "\n  ".join(["errors:", *problems])
        text = f"failed to create typed patch object ({name}): {listed}"
    else:
        text = (
            f"failed to convert new object ({name}) to proper version: unable to convert "
            f"unstructured object to {target}: {_conversion_error(causes[0][1])}"
        )
    return Refused(500, "", text, causes)


def _conversion_error(decoding_error: str) -> str:
    """Return the unstructured converter's words for a value that the JSON decoder refuses."""
    if decoding_error.startswith("illegal base64"):
        return f"error decoding from json: {decoding_error}"
    mismatch = MISMATCH.fullmatch(decoding_error)
    if mismatch is None:
        return decoding_error
    given, number, wanted = mismatch.groups("")
    if "." in number:
        return f"cannot convert float64 to {wanted}"
    return f"json: cannot unmarshal {given}{number} into Go value of type {wanted}"


def _check_value(shape: Shape, field: Field, value: Any, path: str) -> Iterator[str]:
    """Yield the mistakes in a field's value, or in one of its items. Null fits every type."""
    charge(2)
    wanted = "" if value is None else _schema_type(shape)
    if wanted == "array" and isinstance(value, list):
        yield from _check_list(shape, field, value, path)
    elif wanted == "object" and isinstance(value, dict):
        yield from _check_map(shape, value, path)
    elif problem := _type_problem(wanted, value):
        charge_text(path + problem, 10)
        yield f"{path}: {problem}"


def _schema_type(shape: Shape) -> str:
    if isinstance(shape, dict):
        return str(shape.get("type") or ("object" if shape.get("properties") else ""))
    return "object" if shape in struct_fields() else TABLE_TYPES.get(shape[0], "")


def _type_problem(wanted: str, value: Any) -> str:
    if wanted == "string" and not isinstance(value, str):
        return f"expected string, got &value.valueUnstructured{{Value:{format_go_syntax(value)}}}"
    if wanted in ("integer", "number") and type(value) not in (int, float):
        return f"expected numeric (int or float), got {type_name(value)}"
    expected = {
        "array": "list",
        "object": "map",
        "boolean": not isinstance(value, bool) and "boolean",
        "scalar": isinstance(value, dict | list) and "any scalar",
    }.get(wanted)
    return f"expected {expected}, got &{{{format_go_value(value)}}}" if expected else ""


def _check_map(shape: Shape, content: Json, path: str) -> Iterator[str]:
    for name in sorted(content, key=str):
        inner = _field_shape(shape, name)
        if inner is None:
            charge_text(path, 10)
            # The API server stops reading a map at its first unknown field.
            yield f"{path}.{name}: field not declared in schema"
            return
        yield from _check_value(inner, describe_field(shape, name), content[name], f"{path}.{name}")


def _field_shape(owner: Shape, name: str) -> Shape | None:
    """Return the type of a struct's field or of a map's values, or None if there is no such field."""
    if isinstance(owner, str):
        return owner[1:-1] if owner[0] == "{" else struct_fields()[owner].get(name)
    properties: dict[str, Shape] = owner.get("properties") or {}
    additional = owner.get("additionalProperties")
    if name in properties:
        return properties[name]
    if isinstance(additional, dict):
        return additional
    return "a" if allows_unknown_fields(owner) else None


def _check_list(shape: Shape, field: Field, items: list[Any], path: str) -> Iterator[str]:
    inner = shape[1:] if isinstance(shape, str) else shape.get("items") or "a"
    seen = set()
    for index, item in enumerate(items):
        if field.keys and not isinstance(item, dict):
            problem = "a null element" if item is None else "non-map elements"
            yield f"{path}: element {index}: associative list with keys may not have {problem}"
            return
        step = f"[{index}]" if field.keys is None else format_field_path((field.item_step(item),))
        if step in seen:
            charge_text(path + step, 10)
            yield f"{path}: duplicate entries for key {step}"
        seen.add(step)
        yield from _check_value(inner, Field(inner, None, False), item, path + step)
