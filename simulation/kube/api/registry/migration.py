"""Storage migration: converts Unsimulated objects from an earlier release once their kind has a struct."""

from typing import Any

from simulation.kernel.calendar import Calendar
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.serialization.codec import DecodeError, from_json, to_json
from simulation.kube.limits import WRONG_VALUES_MAX
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS, AnyObject


def migrate_object(obj: AnyObject, calendar: Calendar) -> AnyObject:
    """Decode an Unsimulated object into its kind's struct, if the kind now has one."""
    if not isinstance(obj, Unsimulated) or obj.actual_kind not in KINDS:
        return obj
    if KINDS[obj.actual_kind].struct is Unsimulated:
        return obj
    return with_defaults(_read(to_json(obj, calendar), calendar))


def migrate_objects(objects: dict[str, dict[str, AnyObject]], calendar: Calendar) -> None:
    """Migrate every object in a store."""
    for kind, held in objects.items():
        if kind in KINDS and KINDS[kind].struct is not Unsimulated:
            for key in [key for key, obj in held.items() if isinstance(obj, Unsimulated)]:
                held[key] = migrate_object(held[key], calendar)


def _read(content: dict[str, Any], calendar: Calendar) -> AnyObject:
    """Read an object without what its kind cannot have: nobody checked a kind that was only stored."""
    bare = {key: content[key] for key in ("apiVersion", "kind", "metadata") if key in content}
    for _ in range(WRONG_VALUES_MAX):
        try:
            return from_json(content, calendar)
        except DecodeError as problem:
            content = _without(content, problem.path) or bare
    return from_json(bare, calendar)


def _without(value: Any, path: str) -> Any:
    """Leave out what stands at a path, or what lacks it; return None if that is the value itself."""
    items = {f"[{place}]": each for place, each in enumerate(value)} if _is_list(value) else value
    for key, each in items.items() if isinstance(items, dict) else ():
        if path == key or path.startswith((f"{key}.", f"{key}[")):
            inner = _without(each, path[len(key) :].removeprefix(".")) if path != key else None
            kept = {**items, key: inner}
            if inner is None:
                del kept[key]
            return list(kept.values()) if _is_list(value) else kept
    return None


def _is_list(value: Any) -> bool:
    return isinstance(value, list)
