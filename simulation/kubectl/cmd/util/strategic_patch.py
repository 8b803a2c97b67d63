"""Two-way and three-way strategic merge patch generation.

kubectl sends only the fields that differ, so concurrent changes to other fields survive. Follows
CreateThreeWayMergePatch in apimachinery/pkg/util/strategicpatch. The API server applies the patch
(`kube/api/patches`).
"""

from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.patches.merge_keys import (
    REPLACE_FIELDS,
    RETAIN_KEYS_FIELDS,
    field_type,
    merge_key,
)
from simulation.kube.api.patches.strategic_merge import (
    DELETE_FROM_LIST_PREFIX,
    PATCH_DIRECTIVE,
    RETAIN_KEYS_DIRECTIVE,
    SET_ORDER_PREFIX,
)


def create_two_way_patch(of: str, before: Json, after: Json) -> Json:
    """Return the patch that turns `before` into `after`. It is empty if they are equal."""
    return create_three_way_patch(of, before, after, before)


def create_json_merge_patch(last: Json, new: Json, live: Json) -> Json:
    """Return the three-way patch for a custom resource. It has no directives, and replaces whole lists."""
    patch: Json = {key: None for key in last if key not in new and key in live}
    for key, value in new.items():
        held = live.get(key)
        if isinstance(value, dict) and isinstance(held, dict):
            if inner := create_json_merge_patch(_as(dict, last.get(key)), value, held):
                patch[key] = inner
        elif value is None and key in last and last[key] is None:
            continue
        elif value != held or isinstance(value, bool) != isinstance(held, bool):
            patch[key] = value
    return patch


def create_three_way_patch(of: str, last: Json, new: Json, live: Json) -> Json:
    """Return the patch that `apply` sends to make `live` match the manifest `new`.

    Fields that are in `last`, the previously applied manifest, but not in `new` are deleted. Fields in neither
    are left alone. `of` is the structure's type in the field table, or the kind for a whole object.
    """
    patch: Json = {key: None for key in last if key not in new and key in live}
    for key, value in new.items():
        held = live.get(key)
        if value is None or held is None:
            if value is not held or key not in live:
                patch[key] = value
        elif isinstance(value, dict) and isinstance(held, dict):
            _add_structure(patch, of, key, _as(dict, last.get(key)), value, held)
        elif isinstance(value, list) and isinstance(held, list):
            _add_list(patch, of, key, _as(list, last.get(key)), value, held)
        elif value != held or isinstance(value, bool) != isinstance(held, bool):
            patch[key] = value
    return patch


def _as(wanted: type, value: Any) -> Any:
    return value if isinstance(value, wanted) else wanted()


def _add_structure(patch: Json, of: str, key: str, last: Json, new: Json, live: Json) -> None:
    if (of, key) in REPLACE_FIELDS:
        # kubectl apply always sends such a field. In a two-way patch, `last` is `live`.
        if new != live or last is not live:
            patch[key] = new
        return
    if inner := _field_patch(of, key, last, new, live):
        patch[key] = inner


def _field_patch(of: str, field: str, last: Json, new: Json, live: Json) -> Json:
    """Return the patch for a struct or a list's item, with the fields to keep if its type needs them."""
    patch = create_three_way_patch(field_type(of, field), last, new, live)
    if (of, field) in RETAIN_KEYS_FIELDS and (patch or live.keys() - new.keys()):
        kept = sorted(key for key, value in new.items() if value is not None)
        return {RETAIN_KEYS_DIRECTIVE: kept, **patch} if kept else patch
    return patch


def _add_list(patch: Json, of: str, field: str, last: list[Any], new: list[Any], live: Any) -> None:
    """Add what differs between two lists, item by item if the API server merges them so."""
    if new == live:
        return
    key = merge_key(of, field)
    if key == "":
        added = [each for each in new if each not in live]
        gone = [each for each in last if each not in new and each in live]
        parts = {
            field: added,
            f"{DELETE_FROM_LIST_PREFIX}{field}": gone,
            f"{SET_ORDER_PREFIX}{field}": new,
        }
        patch.update({name: items for name, items in parts.items() if items})
    elif key is None:
        patch[field] = new
    elif not _have_unique_keys(key, new, live):
        # Port 53 over TCP and over UDP: such a list can only be sent as a whole.
        if new != last or not _items_match(of, field, new, live):
            patch[field] = [*new, {PATCH_DIRECTIVE: "replace"}]
    else:
        _add_items(patch, of, field, key, last, new, live)


def _items_match(of: str, field: str, new: list[Any], live: list[Any]) -> bool:
    """Return whether two lists differ only in fields that the manifest leaves out."""
    return len(new) == len(live) and not any(
        _field_patch(of, field, {}, _as(dict, wanted), _as(dict, held))
        for wanted, held in zip(new, live, strict=True)
    )


def _add_items(
    patch: Json, of: str, field: str, key: str, last: list[Any], new: list[Any], live: list[Any]
) -> None:
    held = {each[key]: each for each in live}
    before = {each[key]: each for each in last if isinstance(each, dict) and key in each}
    wanted = {each[key] for each in new}
    items: list[Any] = []
    for each in new:
        if each[key] not in held:
            items.append(each)
            continue
        old = before.get(each[key], {})
        if inner := _field_patch(of, field, old, each, held[each[key]]):
            items.append({key: each[key], **inner})
    items += [
        {PATCH_DIRECTIVE: "delete", key: name}
        for name in before
        if name in held and name not in wanted
    ]
    if new and (items or list(held) != [each[key] for each in new]):
        patch[f"{SET_ORDER_PREFIX}{field}"] = [{key: each[key]} for each in new]
    if items:
        patch[field] = items


def _have_unique_keys(key: str, *lists: list[Any]) -> bool:
    """Return whether the items of each list have distinct merge keys."""
    for items in lists:
        names = [each.get(key) if isinstance(each, dict) else None for each in items]
        if not all(isinstance(name, str | int) for name in names) or len(set(names)) < len(names):
            return False
    return True
