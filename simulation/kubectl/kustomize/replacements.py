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

Named = list[tuple[Json, str]]
"""Objects, each with the name that it had before prefixes and suffixes."""
Reader = Callable[[str], list[Any]]
"""Returns what a file beside the kustomization holds."""
SELECTORS = {"labelSelector": "labels", "annotationSelector": "annotations"}
STEP = re.compile(r"(?:\\.|\[[^\]]*\]|[^.\[])+")


def apply_replacements(objects: Named, listed: Any, read: Reader) -> None:
    """Apply a kustomization's replacements. Raise CommandError with kustomize's message."""
    trouble = unmarshal_error(listed, "[]types.ReplacementField", "Kustomization.replacements")
    if trouble:
        raise CommandError(f"error: invalid Kustomization: {trouble}")
    found: list[Json] = []
    for given in listed or ():
        try:
            found += _of_file(given or {}, read) if (given or {}).get("path") else [given or {}]
        except CommandError as problem:
            config = to_yaml({"Replacements": listed})
            does = "trouble configuring builtin ReplacementTransformer with config"
            raise CommandError(f"error: {does}: `\n{config}`: {problem.text}") from None
    for each in found:
        _replace(objects, each)


def _of_file(given: Json, read: Reader) -> list[Json]:
    """Return the replacements of a file: one, or a list."""
    if given.get("source") or given.get("targets"):
        raise CommandError("cannot specify both path and inline replacement")
    content = (read(given["path"]) or [None])[0]
    if not isinstance(content, dict | list):
        sort = "invalid" if content is None else "string"
        text = f"unsupported replacement type encountered within replacement path: {sort}"
        raise CommandError(text)
    found = content if isinstance(content, list) else [content]
    trouble = unmarshal_error(found, "[]types.Replacement", "Replacement", takes_unknown=True)
    if trouble:
        raise CommandError(f"error unmarshaling JSON: while decoding JSON: {trouble}")
    return [each or {} for each in found]


def _replace(objects: Named, given: Json) -> None:
    source, targets = given.get("source"), given.get("targets")
    if source is None or not targets:
        raise CommandError("error: replacements must specify a source and at least one target")
    value = _value_of(objects, source)
    for target in filter(None, targets):
        if target.get("select") is None:
            raise CommandError("error: target must specify resources to select")
        rejected = target.get("reject") or ()
        charge(len(objects) * (1 + len(rejected)) * 10)
        meant = [
            each
            for each, name in objects
            if _is_meant(each, name, target["select"])
            and not any(_is_meant(each, name, other or {}) for other in rejected)
        ]
        for field in target.get("fieldPaths") or ("metadata.name",):
            for each in meant:
                _put(each, field or "", value, target.get("options") or {})


def _value_of(objects: Named, source: Json) -> Any:
    """Return what is copied; raise CommandError unless just one object has it."""
    chosen = [each for each, name in objects if _is_meant(each, name, source)]
    path = source.get("fieldPath") or "metadata.name"
    if len(chosen) != 1:
        place = f":{path}" if source.get("fieldPath") else ""
        text = "multiple matches for selector" if chosen else "nothing selected by"
        raise CommandError(f"error: {text} {_shown(source)}{place}")
    steps = _steps(path)
    try:
        if "*" in steps:
            raise CommandError("wildcard is not supported in PathGetter")
        found = next(_holders({"": chosen[0]}, ["", *steps], False), None)
    except OutOfList:
        found = None
    except CommandError as problem:
        raise CommandError(f"error: error looking up replacement source: {problem.text}") from None
    if found is None:
        text = f"fieldPath `{path}` is missing for replacement source {_shown(source)}"
        raise CommandError(f"error: {text}")
    return _part(found[0][found[1]], source.get("options") or {})


def _is_meant(each: Json, name: str, about: Json) -> bool:
    meta, (group, _, version) = each["metadata"], str(each.get("apiVersion")).rpartition("/")
    wanted = (
        ("kind", (each.get("kind"),)),
        ("name", (name, meta.get("name"))),
        ("namespace", (meta.get("namespace"),)),
        ("group", (group,)),
        ("version", (version,)),
    )
    chosen = all(
        matches_selector(parse_label_selector(about[selector]), meta.get(field) or {})
        for selector, field in SELECTORS.items()
        if about.get(selector)
    )
    return chosen and all(about.get(field) in (None, "", *had) for field, had in wanted)


def _shown(about: Json) -> str:
    """Return what is looked for as kustomize writes it."""
    kind, version = about.get("kind") or "[noKind]", about.get("version") or "[noVer]"
    group, namespace = about.get("group") or "[noGrp]", about.get("namespace") or "[noNs]"
    return f"{kind}.{version}.{group}/{about.get('name') or '[noName]'}.{namespace}"


def _steps(path: str) -> list[str]:
    """Return the steps of a path such as `spec.template.spec.containers.[name=web].image`."""
    return [
        part.replace("\\.", ".")
        for step in STEP.findall(path)
        for part in re.findall(r"\[[^\]]*\]|(?:\\.|[^\[])+", step)
    ]


class OutOfList(CommandError):
    """A path counts further than a list goes."""


def _holders(value: Any, steps: list[str], makes: bool) -> Iterator[tuple[Any, Any]]:
    """Yield each map or list that holds what a path leads to, and under which key.

    makes: whether fields that are missing are made.
    """
    step, *rest = steps
    for key in _keys(value, step, makes):
        if not rest:
            yield value, key
            continue
        if makes and (value.get(key) if isinstance(value, dict) else value[key]) is None:
            value[key] = [] if rest[0].startswith("[") or is_unsigned_int(rest[0]) else {}
        if value[key] is not None:
            yield from _holders(value[key], rest, makes)


def _keys(value: Any, step: str, makes: bool) -> list[Any]:
    """Return which fields of a map, or elements of a list, a step means."""
    if step != "*" and not step.startswith("[") and not is_unsigned_int(step):
        _expect("MappingNode", value)
        return [step] if makes or step in value else []
    _expect("SequenceNode", value)
    if step == "*":
        return list(range(len(value)))
    made: Any = None
    if step.startswith("["):
        field, equals, wanted = step[1:-1].partition("=")
        if not equals:
            text = "list path element must contain fieldName=fieldValue for element to match"
            raise CommandError(text)
        found = [number for number, one in enumerate(value) if _has(one, field, wanted)]
        made = {field: wanted} if field else wanted
    else:
        found = [int(step)] if int(step) < len(value) else []
        if int(step) > len(value) or not (found or makes):
            raise OutOfList(f"index {step} specified but only {len(value)} elements found")
    if not found and makes:
        value.append(made)
        return [len(value) - 1]
    return found


def _has(one: Any, field: str, wanted: str) -> bool:
    """Tell whether an element has a value in a field, or is it if no field is named."""
    if not field:
        return _text(one) == wanted
    return isinstance(one, dict) and field in one and _text(one[field]) == wanted


def _node(value: Any) -> str:
    if isinstance(value, dict):
        return "MappingNode"
    return "SequenceNode" if isinstance(value, list) else "ScalarNode"


def _expect(wanted: str, value: Any) -> None:
    if _node(value) != wanted:
        text = f"wrong node kind: expected {wanted} but got {_node(value)}: node contents:"
        raise CommandError(f"{text}\n{to_yaml(value).rstrip()}")


def _text(value: Any) -> str:
    """Return a scalar as it appears in YAML, or "" for a map or a list."""
    if value is None or isinstance(value, dict | list):
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)


def _parts(value: Any, options: Json) -> list[str]:
    if _node(value) != "ScalarNode":
        raise CommandError("error: delimiter option can only be used with scalar nodes")
    return _text(value).split(options["delimiter"])


def _part(value: Any, options: Json) -> Any:
    if not options.get("delimiter"):
        return value
    parts, number = _parts(value, options), options.get("index") or 0
    if not 0 <= number < len(parts):
        text = f"options.index {number} is out of bounds for value {_text(value)}"
        raise CommandError(f"error: {text}")
    return parts[number]


def _put(each: Json, path: str, value: Any, options: Json) -> None:
    makes, steps = bool(options.get("create")), _steps(path)
    text = f'unable to find{" or create" if makes else ""} field "{path}" in replacement target'
    try:
        if not steps:
            _expect("ScalarNode", each)
        found = list(_holders(each, steps, makes))
    except CommandError as problem:
        raise CommandError(f"error: {text}: {problem.text}") from None
    if not found:
        raise CommandError(f"error: {text}")
    for holder, key in found:
        before = holder.get(key) if isinstance(holder, dict) else holder[key]
        holder[key] = _copied(before, _splice_value(before, value, options))


def _splice_value(before: Any, value: Any, options: Json) -> Any:
    """Return the new field value. With a delimiter, only the part at the given index changes."""
    if not options.get("delimiter"):
        return value
    parts, number = _parts(before, options), options.get("index") or 0
    if number < 0:
        parts.insert(0, _text(value))
    elif number >= len(parts):
        parts.append(_text(value))
    else:
        parts[number] = _text(value)
    return str(options["delimiter"]).join(parts)


def _copied(before: Any, value: Any) -> Any:
    """Return a value as it is copied: where a scalar stands, its type stays."""
    if before is None or _node(before) != "ScalarNode":
        return deepcopy(value)
    text = _text(value)
    if isinstance(before, str):
        return text
    try:
        found = json.loads(text)
    except (ValueError, RecursionError):
        found = None
    if type(found) is not type(before):
        wanted = {bool: "bool", int: "int"}.get(type(before), "float")
        why = f"yaml: cannot decode !!str `{text}` as a !!{wanted}"
        raise CommandError(f"error: map[string]interface {{}}(nil): {why}")
    return found
