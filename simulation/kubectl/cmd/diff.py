"""`kubectl diff`: shows what applying manifests would change."""

import difflib

from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.records import Json
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.registry.dry_run import dry_run
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.conversion import convert_to_version
from simulation.kube.store.writes import Refused, Write
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cmd.apply import compute_apply_patch, require_files
from simulation.kubectl.cmd.util.manifests import (
    Manifest,
    RejectedError,
    admit_manifest,
    load_manifests,
)
from simulation.kubectl.cmd.util.writes import USER_REQUEST_REASON, dry_run_patch
from simulation.kubectl.errors import refusal_text
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError

FAILED = 2
"""The status of `diff` when it could not compare."""


def diff(world: World, session: Session, call: ParsedCommand) -> None:
    """Show what `apply` of the same files would change; the status is 1 if it is anything."""
    try:
        require_files(call)
        compared = [
            (given, _before_and_after(world, given)) for given in load_manifests(session, call)
        ]
    except CommandError as problem:
        if isinstance(problem, RejectedError):
            session.problems += problem.problems
        raise CommandError(problem.text, FAILED) from None
    for given, (before, after) in compared:
        name = f"{given.resource.api_version.replace('/', '.')}.{given.resource.kind}.{given.namespace}.{given.name}"
        lines = difflib.unified_diff(
            before.splitlines(),
            after.splitlines(),
            f"/tmp/LIVE/{name}",
            f"/tmp/MERGED/{name}",
            lineterm="",
        )
        for number, line in enumerate(lines):
            if number == 0:
                session.say(world.now, f"diff -u -N /tmp/LIVE/{name} /tmp/MERGED/{name}")
                session.failed = True
            session.say(world.now, line)


def _before_and_after(world: World, given: Manifest) -> tuple[str, str]:
    live, version = lookup_by_key(world, given.resource.kind, given.key), given.resource.api_version
    if live is None:
        # What a dry run of the creation on the server gives back.
        obj = admit_manifest(world, given.resource, given.document, "")
        made = dry_run(world, Write("create", obj, USER_REQUEST_REASON))
        if isinstance(made, Refused):
            raise CommandError(refusal_text(made))
        # Masking turns a missing Secret into null.
        missing = "null" if given.resource.kind == "Secret" else ""
        return missing, _shown(to_json(made.object, world.calendar), {}, version)
    before = to_json(live, world.calendar)
    patch = compute_apply_patch(world, given, live, is_noted=False)
    after = to_json(
        dry_run_patch(world, live, patch, document=given.document).object, world.calendar
    )
    return _shown(before, after, version), _shown(after, before, version, "after")


def _shown(content: Json, other: Json, version: str, side: str = "before") -> str:
    """Return one side of a diff. A Secret's data only shows which values change."""
    if content["kind"] == "Secret" and content.get("data"):
        others = other.get("data") or {}
        masked = {
            key: "***" if others.get(key, value) == value else f"*** ({side})"
            for key, value in content["data"].items()
        }
        content = {**content, "data": masked}
    return to_yaml(convert_to_version(content, version))
