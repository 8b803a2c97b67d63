"""Kustomize patches: selects each patch's targets and applies it."""

from typing import Any

from simulation.kernel.budget import charge_value
from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.patches.strategic_merge import apply_strategic_patch
from simulation.kube.objects.kinds import KINDS
from simulation.kubectl.kustomize.objects import Json, object_name
from simulation.shell.errors import CommandError


def apply_patch(found: list[Json], body: Any, target: Json) -> None:
    """Apply a patch to every object that it targets."""
    is_merge = isinstance(body, dict)
    about = target or ({"kind": body.get("kind"), "name": object_name(body)} if is_merge else {})
    if not about.get("kind") and not about.get("name") and not about.get("labelSelector"):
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
            found[place] = apply_json_patch(each, body)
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


def _is_meant(each: Json, about: Json) -> bool:
    labels = (each.get("metadata") or {}).get("labels") or {}
    pairs = [
        one.split("=") for one in str(about.get("labelSelector") or "").split(",") if "=" in one
    ]
    return (
        about.get("kind") in (None, "", each.get("kind"))
        and about.get("name") in (None, "", object_name(each))
        and all(labels.get(key) == value for key, value in pairs)
    )
