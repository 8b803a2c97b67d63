"""`kubectl run --overrides='{…}'`: patches a generated manifest before it is sent."""

import json
from typing import Any

from simulation.formats.json_stream import json_value_error
from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.patches.strategic_merge import apply_strategic_patch
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.shell.errors import CommandError

OVERRIDE_TYPES = ("json", "merge", "strategic")


def apply_overrides(call: ParsedCommand, content: dict[str, Any]) -> dict[str, Any]:
    """Return the manifest with --overrides applied. Raise CommandError if the value can't be parsed."""
    patch_type = call.flag("override-type", "merge")
    if patch_type not in OVERRIDE_TYPES:
        raise CommandError(f"error: invalid merge type: {patch_type}")
    patch = _parse_patch(call.flag("overrides"))
    try:
        if patch_type == "json":
            patched = apply_json_patch(content, patch)
        elif patch_type == "strategic":
            patched = apply_strategic_patch(content["kind"], content, patch)
        else:
            patched = apply_merge_patch(content, patch)
    except ValueError as problem:
        raise CommandError(f"error: invalid --overrides: {problem}") from None
    except AttributeError, KeyError, TypeError:
        raise CommandError(f"error: invalid --overrides: not a {patch_type} patch") from None
    if not isinstance(patched, dict) or patched.get("kind") != content["kind"]:
        raise CommandError(f"error: --overrides must leave a {content['kind']}")
    return patched


def _parse_patch(text: str) -> Any:
    if error := json_value_error(text):
        raise CommandError(f"error: invalid --overrides: {error}")
    try:
        return json.loads(text)
    except ValueError:
        raise CommandError("error: invalid --overrides: a number is too long") from None
