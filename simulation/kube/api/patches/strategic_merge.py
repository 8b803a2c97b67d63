"""Strategic merge patch.

Follows StrategicMergePatch in apimachinery/pkg/util/strategicpatch. A list with a merge key, such as containers
by name, is merged item by item, and all other lists are replaced. The directives are `$patch` (replace,
delete), `$retainKeys`, `$deleteFromPrimitiveList/FIELD` and `$setElementOrder/FIELD`.
"""

from typing import Any

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.patches.merge_keys import REPLACE_FIELDS, field_type, merge_key
from simulation.kube.api.schema.sizes import charge_for_size

PATCH_DIRECTIVE = "$patch"
RETAIN_KEYS_DIRECTIVE = "$retainKeys"
DELETE_FROM_LIST_PREFIX = "$deleteFromPrimitiveList/"
SET_ORDER_PREFIX = "$setElementOrder/"


class MergeError(ValueError):
    """A patch can't be merged. The message is the API server's response."""


def apply_strategic_patch(of: str, live: Json, patch: Json) -> Json:
    """Return a struct with a patch applied. Raise MergeError.

    of: the struct's type in the field table, or the kind for a whole object.
    """
    charge(3 + 2 * len(patch) + len(live) // 20)
    verb = patch.get(PATCH_DIRECTIVE)
    if verb == "delete":
        return {}
    if verb == "replace":
        return {key: value for key, value in patch.items() if key != PATCH_DIRECTIVE}
    retained = patch.get(RETAIN_KEYS_DIRECTIVE)
    merged = dict(live)
    if isinstance(retained, list):
        names = {each for each in retained if isinstance(each, str)}
        merged = {key: value for key, value in live.items() if key in names}
    for key, value in patch.items():
        if key.startswith("$"):
            continue
        if value is None:
            merged.pop(key, None)
        else:
            merged[key] = _value(of, key, merged.get(key), value, patch)
    for directive in (DELETE_FROM_LIST_PREFIX, SET_ORDER_PREFIX):
        for key in [key.removeprefix(directive) for key in patch if key.startswith(directive)]:
            if key not in patch and isinstance(merged.get(key), list):
                merged[key] = _list(of, key, merged[key], [], patch)
    return merged


def _value(of: str, key: str, live: Any, value: Any, patch: Json) -> Any:
    if isinstance(value, dict):
        whole = (of, key) in REPLACE_FIELDS or not isinstance(live, dict)
        return apply_strategic_patch(field_type(of, key), {} if whole else live, value)
    if isinstance(value, list) and merge_key(of, key) is not None:
        return _list(of, key, live if isinstance(live, list) else [], value, patch)
    return value


def _list(of: str, field: str, live: list[Any], items: list[Any], patch: Json) -> list[Any]:
    """Merge a list whose items are told apart, and put them in order."""
    key = merge_key(of, field)
    if key is None:
        return items
    order = patch.get(f"{SET_ORDER_PREFIX}{field}")
    charge(3 * (len(live) + len(items)))
    if not key:
        removed = patch.get(f"{DELETE_FROM_LIST_PREFIX}{field}")
        charge_for_size([live, items, removed])
        gone = set(map(repr, removed if isinstance(removed, list) else ()))
        kept = [each for each in live if repr(each) not in gone]
        present = set(map(repr, kept))
        merged = kept + [each for each in items if repr(each) not in present]
        return _ordered(merged, order if isinstance(order, list) else items, live, "")
    for each in (*live, *items):
        _check_key(each, key)
    if any(each.get(PATCH_DIRECTIVE) == "replace" for each in items):
        return [each for each in items if PATCH_DIRECTIVE not in each]
    merged = _items(field_type(of, field), key, live, items)
    order = order if isinstance(order, list) else items
    return _ordered(merged, order, live, key)


def _check_key(item: Any, key: str) -> None:
    if not isinstance(item, dict):
        raise MergeError("expected a struct, but received a primitive")
    if item.get(PATCH_DIRECTIVE) != "replace" and not isinstance(item.get(key), str | int):
        raise MergeError(f"map: {format_go_value(item)} does not contain declared merge key: {key}")


def _items(of: str, key: str, live: list[Any], items: list[Any]) -> list[Any]:
    # Two items may share a key, port 53 over TCP and over UDP: a patch changes the first of them.
    merged: list[Any] = list(live)
    places: dict[str | int, list[int]] = {}
    for number, old in enumerate(live):
        places.setdefault(old[key], []).append(number)
    for each in items:
        held = places.get(each[key])
        if each.get(PATCH_DIRECTIVE) == "delete":
            for number in places.pop(each[key], ()):
                merged[number] = None
        elif held:
            merged[held[0]] = apply_strategic_patch(of, merged[held[0]], each)
        else:
            places[each[key]] = [len(merged)]
            merged.append(apply_strategic_patch(of, {}, each))
    return [each for each in merged if each is not None]


def _ordered(merged: list[Any], order: list[Any], live: list[Any], key: str) -> list[Any]:
    """Return items in the order of the patch; those that it does not name stay between them.

    An item that only the API server has comes before one of the patch if it stood before it in the
    live list, so a new item comes first: `kubectl patch` puts a new container before the others.
    """
    wanted = _places(order, key)
    before = _places(live, key)
    named = [each for each in merged if _name(each, key) in wanted]
    named.sort(key=lambda each: wanted[_name(each, key)])
    others = [each for each in merged if _name(each, key) not in wanted]
    found: list[Any] = []
    for each in named:
        place = before.get(_name(each, key), -1)
        while others and before.get(_name(others[0], key), -1) < place:
            found.append(others.pop(0))
        found.append(each)
    return found + others


def _places(items: list[Any], key: str) -> dict[Any, int]:
    places: dict[Any, int] = {}
    for number, each in enumerate(items):
        places.setdefault(_name(each, key), number)
    return places


def _name(item: Any, key: str) -> Any:
    name = item.get(key) if key and isinstance(item, dict) else str(item)
    return str(name) if isinstance(name, dict | list) else name


def format_go_value(value: Any) -> str:
    """Format a value like Go's %+v."""
    if isinstance(value, dict):
        inner = " ".join(f"{key}:{format_go_value(value[key])}" for key in sorted(value))
        return f"map[{inner}]"
    if isinstance(value, list):
        return f"[{' '.join(map(format_go_value, value))}]"
    if value is None or isinstance(value, bool):
        return {None: "<nil>", True: "true", False: "false"}[value]
    return str(value)
