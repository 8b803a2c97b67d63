"""JSON merge patch (RFC 7386) and JSON patch (RFC 6902). Neither depends on the Kubernetes schema."""

import re
from typing import Any

import msgspec

from simulation.formats.limits import MANIFEST_BYTES_MAX, MANIFEST_DEPTH_MAX
from simulation.kernel.budget import charge
from simulation.kube.api.schema.sizes import charge_for_size

INDEX = re.compile(r"[0-9]{1,9}")
"""A place in a list; none is longer than nine digits can say."""


def apply_merge_patch(live: Any, patch: Any) -> Any:
    """Return a value with a JSON merge patch (RFC 7386) applied."""
    if not isinstance(patch, dict):
        return patch
    merged = dict(live) if isinstance(live, dict) else {}
    charge(1 + len(patch) + len(merged) // 20)
    for key, value in patch.items():
        if value is None:
            merged.pop(key, None)
        else:
            merged[key] = apply_merge_patch(merged.get(key), value)
    return merged


def apply_json_patch(live: Any, operations: list[Any]) -> Any:
    """Return a value with a JSON patch (RFC 6902) applied; raise ValueError where it cannot be."""
    copied = 0
    for operation in operations:
        if not isinstance(operation, dict) or "op" not in operation or "path" not in operation:
            raise ValueError("each operation needs op and path")
        verb, path, value = str(operation["op"]), _path(operation["path"]), operation.get("value")
        if verb not in VERBS:
            raise ValueError(f"Unexpected kind: {verb[:200]}")
        if verb in ("copy", "move"):
            source = _path(operation.get("from", ""))
            value = _at(live, source)
        # Each operation could nest the result of the one before it.
        if len(path) + charge_for_size(value) > MANIFEST_DEPTH_MAX:
            raise ValueError("the result is nested too deeply")
        if verb in ("copy", "move"):
            # Twenty copies of a whole into a part of itself would be a million times as much.
            copied += len(msgspec.json.encode(value))
            if copied > MANIFEST_BYTES_MAX:
                raise ValueError(f"the accumulated size increase of copy is {copied}")
            live = _operated(live, source, "remove", None) if verb == "move" else live
            verb = "add"
        live = _operated(live, path, verb, value)
    return live


VERBS = ("add", "copy", "move", "remove", "replace", "test")


def _path(text: Any) -> list[str]:
    path = [part.replace("~1", "/").replace("~0", "~") for part in str(text).split("/")[1:]]
    if len(path) > MANIFEST_DEPTH_MAX:
        # An operation that nests what the one before it nested could go down without end.
        raise ValueError(f"the path {str(text)[:200]} is too deep")
    return path


def _at(target: Any, path: list[str]) -> Any:
    """Return what lies at a path; raise ValueError if nothing does."""
    for name in path:
        if isinstance(target, list) and INDEX.fullmatch(name) and int(name) < len(target):
            target = target[int(name)]
        elif isinstance(target, dict) and name in target:
            target = target[name]
        else:
            raise ValueError(f"the path /{'/'.join(path)} does not exist")
    return target


def _operated(target: Any, path: list[str], verb: str, value: Any) -> Any:
    if not path:
        if verb == "test" and target != value:
            raise ValueError("testing value failed")
        return target if verb == "test" else value
    head, *tail = path
    charge(3 + (len(target) // 10 if isinstance(target, dict | list) else 0))
    if isinstance(target, list):
        place = len(target) if head == "-" else int(head) if INDEX.fullmatch(head) else -1
        if not 0 <= place <= len(target) or (place == len(target) and (tail or verb != "add")):
            raise ValueError(f"the index {head} is out of bounds")
        if tail or verb == "test":
            changed = _operated(target[place], tail, verb, value)
            return [*target[:place], changed, *target[place + 1 :]]
        rest = target[place + (verb != "add") :]
        return [*target[:place], *([] if verb == "remove" else [value]), *rest]
    if not isinstance(target, dict) or (head not in target and (tail or verb != "add")):
        raise ValueError(f"the path /{'/'.join(path)} does not exist")
    if not tail and verb == "remove":
        return {key: each for key, each in target.items() if key != head}
    return {**target, head: _operated(target.get(head), tail, verb, value)}
