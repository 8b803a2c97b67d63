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
from simulation.kubectl.kustomize.objects import Json, object_name
from simulation.shell.errors import CommandError

FIRST_NAME, FIRST_NAMESPACE = "first name", "first namespace"
"""During a build, an object remembers these, because an overlay may target it by either."""
PLAIN_NAME = re.compile(r"[\w-]+")


def apply_patch(found: list[Json], body: Any, target: Json) -> None:
    """Apply a patch to every object that it targets."""
    is_merge = isinstance(body, dict)
    about = target or ({"kind": body.get("kind"), "name": object_name(body)} if is_merge else {})
    if not any(about.values()):
        raise CommandError("error: must specify a target for JSON patch")
    meant = [place for place, each in enumerate(found) if _is_meant(each, about)]
    if not meant and not target:
        raise CommandError(
            f'error: no resource matches strategic merge patch "{about["kind"]}.v1.[noGrp]/{about["name"]}.[noNs]": no matches for Id'
        )
    for place in meant:
        each = found[place]
        charge_value([each, body], 4)
        if not is_merge:
            found[place] = _apply_operations(each, body)
            continue
        body = {key: value for key, value in body.items() if key not in ("apiVersion", "kind")}
        if body.get("$patch") == "delete":
            found[place] = {}
        elif each["kind"] in KINDS and not KINDS[each["kind"]].custom:
            found[place] = {
                **apply_strategic_patch(
                    each["kind"],
                    each,
                    {
                        **body,
                        "metadata": {**(body.get("metadata") or {}), "name": object_name(each)},
                    },
                )
            }
        else:
            found[place] = apply_merge_patch(each, body)
    found[:] = [each for each in found if each]


def _apply_operations(obj: Json, operations: Any) -> Json:
    try:
        patched: Json = apply_json_patch(obj, operations)
    except ValueError as problem:
        raise CommandError(
            f"error: patching {obj.get('kind')}/{object_name(obj)}: {problem}"
        ) from None
    return patched


def _is_meant(each: Json, about: Json) -> bool:
    """Return whether a target selects an object. Its names are regular expressions."""
    metadata = each.get("metadata") or {}
    group, _, version = str(each.get("apiVersion")).rpartition("/")
    fields: dict[str, list[Any]] = {
        "kind": [each.get("kind")],
        "name": [object_name(each), each.get(FIRST_NAME)],
        "namespace": [metadata.get("namespace") or "default", each.get(FIRST_NAMESPACE)],
        "group": [group],
        "version": [version],
    }
    selectors = {"labelSelector": "labels", "annotationSelector": "annotations"}
    return all(
        not about.get(field) or any(_matches(str(about[field]), e) for e in values if e is not None)
        for field, values in fields.items()
    ) and all(
        matches_selector(parse_label_selector(str(about[field])), metadata.get(name) or {})
        for field, name in selectors.items()
        if about.get(field)
    )


def _matches(pattern: str, value: object) -> bool:
    if pattern == value or PLAIN_NAME.fullmatch(pattern):
        return pattern == value
    try:
        return search_with_budget(f"^(?:{pattern})$", str(value), False) is not None
    except (InvalidPattern, UnsupportedPattern):
        raise CommandError(f"error: error parsing regexp: `{pattern}`") from None
