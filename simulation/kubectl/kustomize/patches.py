"""Kustomize patches: selects each patch's targets and applies it."""

import re
from typing import Any

from simulation.formats.regex import InvalidPattern, UnsupportedPattern, search_with_budget
from simulation.kernel.budget import charge_value
from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.patches.strategic_merge import apply_strategic_patch
from simulation.kube.objects.kinds import KINDS
from simulation.kube.rules.pods import matches_selector
from simulation.kubectl.cli.selectors import parse_label_selector
from simulation.kubectl.kustomize.objects import Json, all_ids, format_id, matches_id, object_name
from simulation.shell.errors import CommandError

PLAIN_NAME = re.compile(r"[\w-]+")


def apply_patch(objects: list[Json], body: Any, target: Json) -> None:
    """Apply a patch to every object that it targets."""
    is_merge = isinstance(body, dict)
    if not any(target.values()) and not is_merge:
        raise CommandError("error: must specify a target for JSON patch")
    matches = [
        index
        for index, each in enumerate(objects)
        if (_matches_target(each, target) if target else matches_id(each, body))
    ]
    if len(matches) != 1 and not target:
        name, count = format_id(body), "multiple" if matches else "no"
        raise CommandError(
            f'error: no resource matches strategic merge patch "{name}": {count} matches for Id '
            f"{name}; failed to find unique target for patch {name}"
        )
    for index in matches:
        each = objects[index]
        charge_value([each, body], 4)
        if not is_merge:
            objects[index] = _apply_operations(each, body)
            continue
        # A merge patch can't change an object's type, name or namespace.
        body = {key: value for key, value in body.items() if key not in ("apiVersion", "kind")}
        body["metadata"] = {**(body.get("metadata") or {}), "name": object_name(each)}
        body["metadata"].pop("namespace", None)
        if body.get("$patch") == "delete":
            objects[index] = {}
        elif each["kind"] in KINDS and not KINDS[each["kind"]].is_custom:
            objects[index] = {**apply_strategic_patch(each["kind"], each, body)}
        else:
            objects[index] = apply_merge_patch(each, body)
    objects[:] = [each for each in objects if each]


def _apply_operations(obj: Json, operations: Any) -> Json:
    try:
        patched: Json = apply_json_patch(obj, operations)
    except ValueError as problem:
        raise CommandError(
            f"error: patching {obj.get('kind')}/{object_name(obj)}: {problem}"
        ) from None
    return patched


def _matches_target(obj: Json, target: Json) -> bool:
    """Return whether a target selects an object. Its names are regular expressions."""
    metadata = obj.get("metadata") or {}
    group, _, version = str(obj.get("apiVersion")).rpartition("/")
    first_name, first_namespace = all_ids(obj)[0]
    fields: dict[str, list[Any]] = {
        "kind": [obj.get("kind")],
        "name": [object_name(obj), first_name],
        "namespace": [metadata.get("namespace") or "default", first_namespace],
        "group": [group],
        "version": [version],
    }
    selectors = {"labelSelector": "labels", "annotationSelector": "annotations"}
    for field, values in fields.items():
        pattern = target.get(field)
        if pattern and not any(
            _matches(str(pattern), value) for value in values if value is not None
        ):
            return False
    return all(
        matches_selector(parse_label_selector(str(target[field])), metadata.get(name) or {})
        for field, name in selectors.items()
        if target.get(field)
    )


def _matches(pattern: str, value: object) -> bool:
    if pattern == value or PLAIN_NAME.fullmatch(pattern):
        return pattern == value
    try:
        return search_with_budget(f"^(?:{pattern})$", str(value), False) is not None
    except InvalidPattern, UnsupportedPattern:
        raise CommandError(f"error: error parsing regexp: `{pattern}`") from None
