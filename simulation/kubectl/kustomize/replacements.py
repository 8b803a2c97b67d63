"""Kustomize `replacements`: copies a field of one object into fields of other objects.

Follows kustomize 5, including its error messages.
"""

import json
import re
from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import Any

from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.rules.pods import matches_selector
from simulation.kubectl.cli.selectors import parse_label_selector
from simulation.kubectl.kustomize.replacement_schema import unmarshal_error
from simulation.shell.errors import CommandError
from simulation.shell.integers import is_unsigned_int

NamedObjects = list[tuple[Json, str]]
"""Objects, each with the name that it had before prefixes and suffixes."""
DocumentLoader = Callable[[str], list[Any]]
"""Loads a file's documents, given its path relative to the kustomization."""
SELECTORS = {"labelSelector": "labels", "annotationSelector": "annotations"}
PATH_STEP = re.compile(r"(?:\\.|\[[^\]]*\]|[^.\[])+")


def apply_replacements(objects: NamedObjects, entries: Any, read: DocumentLoader) -> None:
    """Apply a kustomization's replacements. Raise CommandError with kustomize's message."""
    error = unmarshal_error(entries, "[]types.ReplacementField", "Kustomization.replacements")
    if error:
        raise CommandError(f"error: invalid Kustomization: {error}")
    replacements: list[Json] = []
    for entry in entries or ():
        try:
            if entry and entry.get("path"):
                replacements += _load_replacements(entry, read)
            else:
                replacements.append(entry or {})
        except CommandError as problem:
            config = to_yaml({"Replacements": entries})
            context = "trouble configuring builtin ReplacementTransformer with config"
            raise CommandError(f"error: {context}: `\n{config}`: {problem.text}") from None
    for each in replacements:
        _replace(objects, each)


def _load_replacements(entry: Json, read: DocumentLoader) -> list[Json]:
    """Load a file that holds one replacement or a list of them."""
    if entry.get("source") or entry.get("targets"):
        raise CommandError("cannot specify both path and inline replacement")
    documents = read(entry["path"])
    content = documents[0] if documents else None
    if not isinstance(content, dict | list):
        type_name = "invalid" if content is None else "string"
        text = f"unsupported replacement type encountered within replacement path: {type_name}"
        raise CommandError(text)
    found = content if isinstance(content, list) else [content]
    error = unmarshal_error(found, "[]types.Replacement", "Replacement", takes_unknown=True)
    if error:
        raise CommandError(f"error unmarshaling JSON: while decoding JSON: {error}")
    return [each or {} for each in found]


def _replace(objects: NamedObjects, replacement: Json) -> None:
    """Copy the source's value into each target's fields, in place. The default field is metadata.name."""
    source, targets = replacement.get("source"), replacement.get("targets")
    if source is None or not targets:
        raise CommandError("error: replacements must specify a source and at least one target")
    value = _source_value(objects, source)
    for target in targets:
        if not target:
            continue
        if target.get("select") is None:
            raise CommandError("error: target must specify resources to select")
        reject_selectors = target.get("reject") or ()
        charge(len(objects) * (1 + len(reject_selectors)) * 10)
        selected = [
            each
            for each, name in objects
            if _is_selected(each, name, target["select"])
            and not any(_is_selected(each, name, other or {}) for other in reject_selectors)
        ]
        for field in target.get("fieldPaths") or ("metadata.name",):
            for each in selected:
                _set_field(each, field or "", value, target.get("options") or {})


def _source_value(objects: NamedObjects, source: Json) -> Any:
    """Return the source's value. Raise CommandError unless the source selects exactly one object."""
    source_objects = [each for each, name in objects if _is_selected(each, name, source)]
    path = source.get("fieldPath") or "metadata.name"
    if len(source_objects) != 1:
        path_suffix = f":{path}" if source.get("fieldPath") else ""
        text = "multiple matches for selector" if source_objects else "nothing selected by"
        raise CommandError(f"error: {text} {_format_selector(source)}{path_suffix}")
    steps = _split_path(path)
    try:
        if "*" in steps:
            raise CommandError("wildcard is not supported in PathGetter")
        found = next(_walk_path({"": source_objects[0]}, ["", *steps], False), None)
    except IndexOutOfRange:
        found = None
    except CommandError as problem:
        raise CommandError(f"error: error looking up replacement source: {problem.text}") from None
    if found is None:
        text = f"fieldPath `{path}` is missing for replacement source {_format_selector(source)}"
        raise CommandError(f"error: {text}")
    parent, key = found
    return _select_part(parent[key], source.get("options") or {})


def _is_selected(obj: Json, name: str, spec: Json) -> bool:
    meta = obj["metadata"]
    group, _, version = str(obj.get("apiVersion")).rpartition("/")
    identity = (
        ("kind", (obj.get("kind"),)),
        ("name", (name, meta.get("name"))),
        ("namespace", (meta.get("namespace"),)),
        ("group", (group,)),
        ("version", (version,)),
    )
    matches_labels = all(
        matches_selector(parse_label_selector(spec[selector]), meta.get(field) or {})
        for selector, field in SELECTORS.items()
        if spec.get(selector)
    )
    return matches_labels and all(
        spec.get(field) in (None, "", *values) for field, values in identity
    )


def _format_selector(spec: Json) -> str:
    """Format a selector as kustomize does in errors."""
    kind = spec.get("kind") or "[noKind]"
    version = spec.get("version") or "[noVer]"
    group = spec.get("group") or "[noGrp]"
    name = spec.get("name") or "[noName]"
    namespace = spec.get("namespace") or "[noNs]"
    return f"{kind}.{version}.{group}/{name}.{namespace}"


def _split_path(path: str) -> list[str]:
    """Return the steps of a path such as `spec.template.spec.containers.[name=web].image`."""
    return [
        part.replace("\\.", ".")
        for step in PATH_STEP.findall(path)
        for part in re.findall(r"\[[^\]]*\]|(?:\\.|[^\[])+", step)
    ]


class IndexOutOfRange(CommandError):
    """A path has an index beyond the end of a list."""


def _walk_path(value: Any, steps: list[str], create: bool) -> Iterator[tuple[Any, Any]]:
    """Yield (parent, key) for each field that a path matches.

    create: whether to create missing fields.
    """
    step, *rest = steps
    for key in _matching_keys(value, step, create):
        if not rest:
            yield value, key
            continue
        if create and (value.get(key) if isinstance(value, dict) else value[key]) is None:
            value[key] = [] if rest[0].startswith("[") or is_unsigned_int(rest[0]) else {}
        if value[key] is not None:
            yield from _walk_path(value[key], rest, create)


def _matching_keys(value: Any, step: str, create: bool) -> list[Any]:
    """Return the map keys or list indexes that one step of a path matches."""
    if step != "*" and not step.startswith("[") and not is_unsigned_int(step):
        _require_node_kind("MappingNode", value)
        return [step] if create or step in value else []
    _require_node_kind("SequenceNode", value)
    if step == "*":
        return list(range(len(value)))
    new_element: Any = None
    if step.startswith("["):
        field, equals, expected = step[1:-1].partition("=")
        if not equals:
            text = "list path element must contain fieldName=fieldValue for element to match"
            raise CommandError(text)
        found = [
            index
            for index, element in enumerate(value)
            if _element_matches(element, field, expected)
        ]
        new_element = {field: expected} if field else expected
    else:
        found = [int(step)] if int(step) < len(value) else []
        if int(step) > len(value) or not (found or create):
            raise IndexOutOfRange(f"index {step} specified but only {len(value)} elements found")
    if not found and create:
        value.append(new_element)
        return [len(value) - 1]
    return found


def _element_matches(element: Any, field: str, expected: str) -> bool:
    """Return whether a list element matches `[field=value]`, or equals the value if the field is empty."""
    if not field:
        return _scalar_text(element) == expected
    return (
        isinstance(element, dict) and field in element and _scalar_text(element[field]) == expected
    )


def _node_kind(value: Any) -> str:
    if isinstance(value, dict):
        return "MappingNode"
    return "SequenceNode" if isinstance(value, list) else "ScalarNode"


def _require_node_kind(kind: str, value: Any) -> None:
    if _node_kind(value) != kind:
        text = f"wrong node kind: expected {kind} but got {_node_kind(value)}: node contents:"
        raise CommandError(f"{text}\n{to_yaml(value).rstrip()}")


def _scalar_text(value: Any) -> str:
    """Return a scalar as it appears in YAML, or "" for a map or a list."""
    if value is None or isinstance(value, dict | list):
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)


def _split_value(value: Any, options: Json) -> list[str]:
    if _node_kind(value) != "ScalarNode":
        raise CommandError("error: delimiter option can only be used with scalar nodes")
    return _scalar_text(value).split(options["delimiter"])


def _select_part(value: Any, options: Json) -> Any:
    if not options.get("delimiter"):
        return value
    parts, index = _split_value(value, options), options.get("index") or 0
    if not 0 <= index < len(parts):
        text = f"options.index {index} is out of bounds for value {_scalar_text(value)}"
        raise CommandError(f"error: {text}")
    return parts[index]


def _set_field(obj: Json, path: str, value: Any, options: Json) -> None:
    create, steps = bool(options.get("create")), _split_path(path)
    text = f'unable to find{" or create" if create else ""} field "{path}" in replacement target'
    try:
        if not steps:
            _require_node_kind("ScalarNode", obj)
        found = list(_walk_path(obj, steps, create))
    except CommandError as problem:
        raise CommandError(f"error: {text}: {problem.text}") from None
    if not found:
        raise CommandError(f"error: {text}")
    for parent, key in found:
        old_value = parent.get(key) if isinstance(parent, dict) else parent[key]
        parent[key] = _coerce(old_value, _splice_value(old_value, value, options))


def _splice_value(old_value: Any, value: Any, options: Json) -> Any:
    """Return the new field value. With a delimiter, only the part at the given index changes."""
    if not options.get("delimiter"):
        return value
    parts, index = _split_value(old_value, options), options.get("index") or 0
    if index < 0:
        parts.insert(0, _scalar_text(value))
    elif index >= len(parts):
        parts.append(_scalar_text(value))
    else:
        parts[index] = _scalar_text(value)
    return str(options["delimiter"]).join(parts)


def _coerce(old_value: Any, value: Any) -> Any:
    """Return the value to store. A scalar field keeps its existing type."""
    if old_value is None or _node_kind(old_value) != "ScalarNode":
        return deepcopy(value)
    text = _scalar_text(value)
    if isinstance(old_value, str):
        return text
    try:
        found = json.loads(text)
    except ValueError, RecursionError:
        found = None
    if type(found) is not type(old_value):
        yaml_type = {bool: "bool", int: "int"}.get(type(old_value), "float")
        reason = f"yaml: cannot decode !!str `{text}` as a !!{yaml_type}"
        raise CommandError(f"error: map[string]interface {{}}(nil): {reason}")
    return found
