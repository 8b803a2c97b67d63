"""Storage migration: converts Unsimulated objects from an earlier release once their kind has a struct."""

from typing import Any

from simulation.kernel.calendar import Calendar
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.serialization.codec import DecodeError, from_json, to_json
from simulation.kube.limits import INVALID_VALUES_MAX
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS, AnyObject


def migrate_object(obj: AnyObject, calendar: Calendar) -> AnyObject:
    """Decode an Unsimulated object into its kind's struct, if the kind now has one."""
    if not isinstance(obj, Unsimulated) or obj.actual_kind not in KINDS:
        return obj
    if KINDS[obj.actual_kind].struct is Unsimulated:
        return obj
    return with_defaults(_decode_leniently(to_json(obj, calendar), calendar))


def migrate_objects(objects: dict[str, dict[str, AnyObject]], calendar: Calendar) -> None:
    """Migrate every object in a store."""
    for kind, by_key in objects.items():
        if kind in KINDS and KINDS[kind].struct is not Unsimulated:
            for key in [key for key, obj in by_key.items() if isinstance(obj, Unsimulated)]:
                by_key[key] = migrate_object(by_key[key], calendar)


def _decode_leniently(content: dict[str, Any], calendar: Calendar) -> AnyObject:
    """Decode an object, dropping its invalid fields. Objects of unsimulated kinds were never validated."""
    minimal: dict[str, Any] = {
        key: content[key] for key in ("apiVersion", "kind", "metadata") if key in content
    }
    for _ in range(INVALID_VALUES_MAX):
        try:
            return from_json(content, calendar)
        except DecodeError as problem:
            content = _remove_path(content, problem.path) or minimal
    return from_json(minimal, calendar)


def _remove_path(value: Any, path: str) -> Any:
    """Return a value without the field at a path, or without the field's parent if it's missing.

    Return None if that removes the value itself.
    """
    items = {f"[{index}]": each for index, each in enumerate(value)} if _is_list(value) else value
    if not isinstance(items, dict):
        return None
    for key, each in items.items():
        if path == key or path.startswith((f"{key}.", f"{key}[")):
            new_child = (
                _remove_path(each, path[len(key) :].removeprefix(".")) if path != key else None
            )
            remaining = {**items, key: new_child}
            if new_child is None:
                del remaining[key]
            return list(remaining.values()) if _is_list(value) else remaining
    return None


def _is_list(value: Any) -> bool:
    return isinstance(value, list)
