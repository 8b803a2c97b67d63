"""`kubectl apply`, `create -f` and `replace`: turn manifests into writes.

Follows kubectl's pkg/cmd/apply/apply.go. Client-side apply sends a three-way patch, computed from the last
applied manifest, the new manifest and the live object. `--prune` and `--force` aren't simulated.
"""

from typing import Any

import msgspec

from simulation.formats.jsonpath import compact_json
from simulation.kube.api.patches.patcher import apply_patch
from simulation.kube.api.patches.typed_patch import check_typed_patch
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.registry.dry_run import dry_run
from simulation.kube.api.rest.mutations import is_generated
from simulation.kube.api.serialization.codec import from_json, to_json
from simulation.kube.api.serialization.loader import Document
from simulation.kube.controllers.deployment.revisions import LAST_APPLIED
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.store.writes import Patch, Refused, Write
from simulation.kube.world import World
from simulation.kubectl.cli.durations import parse_duration
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cmd.create_raw import post_raw
from simulation.kubectl.cmd.edit import edit_last_applied
from simulation.kubectl.cmd.last_applied import (
    get_by_name,
    get_last_applied,
    set_last_applied,
    view_last_applied,
    with_last_applied,
)
from simulation.kubectl.cmd.replace_raw import finalize_namespace
from simulation.kubectl.cmd.util.manifests import (
    Manifest,
    RejectedError,
    admit_manifest,
    apply_validate_flag,
    load_manifests,
    rejection_error,
)
from simulation.kubectl.cmd.util.omitted_values import has_omitted_value
from simulation.kubectl.cmd.util.strategic_patch import (
    create_json_merge_patch,
    create_three_way_patch,
)
from simulation.kubectl.cmd.util.subresource import parse_subresource, subresource_replace_patch
from simulation.kubectl.cmd.util.writes import (
    CHANGE_CAUSE,
    USER_REQUEST_REASON,
    change_cause,
    format_write_result,
    make_merge_patch,
    plan_patch,
    plan_write,
)
from simulation.kubectl.errors import usage_error
from simulation.kubectl.impersonation import authorize
from simulation.kubectl.printers.notes import format_problem_locations
from simulation.kubectl.session import Session, WaitTarget
from simulation.kubectl.sightings import report_reads
from simulation.shell.errors import CommandError
from simulation.shell.integers import parse_int
from simulation.shell.streams import STDERR


def require_files(call: ParsedCommand) -> None:
    """Raise CommandError if there is no -f or -k, or if `apply` has extra arguments."""
    if call.args and call.verb == "apply":
        raise usage_error(f"Unexpected args: [{' '.join(call.args)}]", call.verb)
    if not call.has_flag("filename") and not call.has_flag("kustomize"):
        raise CommandError("error: must specify one of -f and -k")


def apply(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan a write for each manifest that differs from its live object."""
    if call.args[:1] == ("view-last-applied",):
        view_last_applied(world, session, msgspec.structs.replace(call, args=call.args[1:]))
        return
    if call.args[:1] == ("set-last-applied",):
        set_last_applied(world, session, call)
        return
    if call.args[:1] == ("edit-last-applied",):
        edit_last_applied(world, session, msgspec.structs.replace(call, args=call.args[1:]))
        return
    require_files(call)
    if call.bool_flag("server-side") and call.dry_run == "client":
        hint = "did you mean --dry-run=server instead?"
        raise CommandError(f"error: --dry-run=client doesn't work with --server-side ({hint})")
    if call.bool_flag("force-conflicts") and not call.bool_flag("server-side"):
        raise CommandError("error: --force-conflicts only works with --server-side")
    if parse_subresource(call) and not call.bool_flag("server-side"):
        raise CommandError("error: --subresource can only be specified for --server-side")
    for manifest in load_manifests(session, call):
        _visit_manifest(
            world,
            session,
            call,
            manifest,
            _apply_server_side if call.bool_flag("server-side") else _apply_one,
        )


def create(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to create each manifest's object."""
    if call.has_flag("raw") and not call.has_files:
        raise CommandError("error: must specify one of -f and -k")
    if call.has_flag("raw"):
        post_raw(world, session, call)
        return
    require_files(call)
    for manifest in load_manifests(session, call):
        _visit_manifest(world, session, call, manifest, _create_one)


def replace(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to replace each live object with its manifest."""
    require_files(call)
    if call.has_flag("raw"):
        finalize_namespace(world, session, call)
        return
    for flag in ("grace-period", "timeout"):
        if call.has_flag(flag) and not call.bool_flag("force"):
            raise CommandError(f"error: --{flag} must have --force specified")
    if call.bool_flag("force") and not call.dry_run:
        _force_replace(world, session, call)
        return
    for manifest in load_manifests(session, call):
        _visit_manifest(world, session, call, manifest, _replace_one)


def _visit_manifest(
    world: World, session: Session, call: ParsedCommand, manifest: Manifest, plan: Any
) -> None:
    try:
        manifest = apply_validate_flag(world, session, call, manifest)
        plan(world, session, call, _with_change_cause(world, session, call, manifest))
    except RejectedError as error:
        session.problems += error.problems
        lines = [error.text, *format_problem_locations(error.problems)]
        session.defer_error(len(session.planned_writes), "\n".join(lines))
    except CommandError as problem:
        session.defer_error(len(session.planned_writes), problem.text)


def _with_change_cause(
    world: World, session: Session, call: ParsedCommand, manifest: Manifest
) -> Manifest:
    """Add the annotation for --record. It becomes part of what was last applied, so the next apply removes it."""
    content = manifest.document.content
    annotations = content["metadata"].get("annotations") or {}
    if not (call.bool_flag("record") and world.records_commands and isinstance(annotations, dict)):
        return manifest
    meta = {
        **content["metadata"],
        "annotations": {**annotations, CHANGE_CAUSE: change_cause(session)},
    }
    document = msgspec.structs.replace(manifest.document, content={**content, "metadata": meta})
    return msgspec.structs.replace(manifest, document=document)


def _create_one(world: World, session: Session, call: ParsedCommand, manifest: Manifest) -> None:
    file = manifest.document.file
    context = f'error when creating "{file}"'
    obj = admit_manifest(
        world, manifest.resource, _with_saved_config(call, manifest.document), context
    )
    plan_write(world, session, call, "create", manifest.resource, obj, "created", context)


def _with_saved_config(call: ParsedCommand, document: Document) -> Document:
    """Add the last-applied annotation if --save-config is set, or update it if the manifest has one."""
    annotations = (document.content.get("metadata") or {}).get("annotations") or {}
    if not call.bool_flag("save-config") and LAST_APPLIED not in annotations:
        return document
    return msgspec.structs.replace(
        document, content=with_last_applied(document.content, document.typed)
    )


def _replace_one(world: World, session: Session, call: ParsedCommand, manifest: Manifest) -> None:
    context = f'error when replacing "{manifest.document.file}"'
    live = lookup_by_key(world, manifest.resource.kind, manifest.key)
    if parse_subresource(call):
        live = live or get_by_name(world, call, manifest.resource, manifest.name)
        patch = subresource_replace_patch(call, manifest.document)
        plan_patch(world, session, call, live, patch, "replaced", None, context, manifest.document)
        return
    obj = admit_manifest(
        world, manifest.resource, _with_saved_config(call, manifest.document), context, live
    )
    if live is not None:
        new = dry_run(world, Write("update", obj, USER_REQUEST_REASON))
        if isinstance(new, Refused):
            raise rejection_error(new, context, manifest.document)
    plan_write(world, session, call, "update", manifest.resource, obj, "replaced", context)


def _force_replace(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan the deletes for `replace --force`. `recreate` runs once the objects are gone."""
    grace = parse_int(call.flag("grace-period", "-1"), "--grace-period")
    is_orphaning = call.flag("cascade", "background") in ("orphan", "false")
    for manifest in load_manifests(session, call):
        live = lookup_by_key(world, manifest.resource.kind, manifest.key)
        if live is not None:
            result = f'{manifest.resource.qualified_singular} "{manifest.name}" deleted'
            if manifest.namespace:
                result += f" from {manifest.namespace} namespace"
            seconds = None if grace < 0 else max(grace, 1)
            propagation = "Orphan" if is_orphaning else "Background"
            session.plan_write("delete", live, result, "", seconds, propagation)
            session.wait_targets.append(
                WaitTarget(
                    manifest.resource.kind,
                    key_of(live),
                    live.metadata.uid,
                    f"{manifest.resource.plural}/{manifest.name}",
                )
            )
    session.goal = "recreated"
    if call.has_flag("timeout") and parse_duration(call.flag("timeout")) > 0:
        session.deadline = world.now + parse_duration(call.flag("timeout"))


def recreate(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan the creates for `replace --force`, after the old objects are gone."""
    for manifest in load_manifests(session, call):
        _visit_manifest(world, session, call, manifest, _recreate_one)


def _recreate_one(world: World, session: Session, call: ParsedCommand, manifest: Manifest) -> None:
    context = f'error when creating "{manifest.document.file}"'
    obj = admit_manifest(
        world, manifest.resource, _with_saved_config(call, manifest.document), context
    )
    plan_write(world, session, call, "create", manifest.resource, obj, "replaced", context)


def _apply_one(world: World, session: Session, call: ParsedCommand, manifest: Manifest) -> None:
    content = manifest.document.content
    _require_name(manifest)
    live = _get_live(world, call, manifest)
    planned_object = _after_planned_writes(world, session, manifest, live)
    if planned_object is not None and planned_object is not live:
        _apply_to_planned(
            world,
            session,
            call,
            manifest,
            planned_object,
            compute_apply_patch(world, manifest, planned_object),
        )
        return
    if live is None or is_generated(world, manifest.resource.kind, manifest.key, "patch"):
        context = f'error when creating "{manifest.document.file}"'
        annotated = msgspec.structs.replace(
            manifest.document, content=with_last_applied(content, manifest.document.typed)
        )
        obj = admit_manifest(world, manifest.resource, annotated, context)
        plan_write(world, session, call, "create", manifest.resource, obj, "created", context)
        return
    if LAST_APPLIED not in live.metadata.annotations:
        session.print(
            world.now,
            f"Warning: resource {manifest.resource.plural}/{manifest.name} is missing the {LAST_APPLIED} "
            "annotation which is required by kubectl apply. kubectl apply should only be used on "
            "resources created declaratively by either kubectl create --save-config or kubectl "
            "apply. The missing annotation will be patched automatically.",
            STDERR,
        )
    patch, document = compute_apply_patch(world, manifest, live), manifest.document
    is_sent = bool(patch.body) or _has_omitted_value(manifest)
    # A client-side dry run can't detect that nothing would change.
    if not is_sent and call.dry_run != "client":
        result = format_write_result(world, session, call, manifest.resource, live, "unchanged")
        session.print_after_writes(world.now, result)
        return
    context = (
        f"error when applying patch:\n{compact_json(patch.body)}\nto:\n{_format_info(manifest)}\n"
        f'for: "{document.file}": error when patching "{document.file}"'
    )
    if is_sent and call.dry_run != "client":
        authorize(
            world, call, "patch", manifest.resource, manifest.namespace, manifest.name, "", context
        )
    # kubectl prints "configured" whenever it sends a patch, even if the stored object stays the same.
    no_change_operation = "configured" if is_sent or call.dry_run == "client" else "unchanged"
    plan_patch(
        world, session, call, live, patch, "configured", no_change_operation, context, document
    )


def _has_omitted_value(manifest: Manifest) -> bool:
    content = with_last_applied(manifest.document.content)
    return not manifest.resource.is_custom and has_omitted_value(manifest.resource.kind, content)


def _after_planned_writes(
    world: World, session: Session, manifest: Manifest, live: AnyObject | None
) -> AnyObject | None:
    """Return the object as it will be after the writes that this command has already planned."""
    for write in (act.write for act in session.planned_writes):
        if (kind_of(write.object), key_of(write.object)) != (manifest.resource.kind, manifest.key):
            continue
        if write.verb == "create" or live is None:
            live = write.object
        elif write.patch is not None:
            content = apply_patch(
                manifest.resource.kind, to_json(live, world.calendar), write.patch
            )
            live = live if isinstance(content, Refused) else from_json(content, world.calendar)
    return live


def _apply_to_planned(
    world: World,
    session: Session,
    call: ParsedCommand,
    manifest: Manifest,
    planned_object: AnyObject,
    patch: Patch,
) -> None:
    """Plan the patch for an object that an earlier manifest in this command also writes."""
    operation = "configured" if patch.body else "unchanged"
    result = format_write_result(world, session, call, manifest.resource, planned_object, operation)
    session.plan_write("patch", planned_object, result, word=operation, patch=patch)


def _get_live(world: World, call: ParsedCommand, manifest: Manifest) -> AnyObject | None:
    """Return a manifest's live object, or None. Raise ForbiddenError if the user may not get it."""
    resource = manifest.resource
    authorize(
        world,
        call,
        "get",
        resource,
        manifest.namespace,
        manifest.name,
        context=f"error when retrieving current configuration of:\n{_format_get_context(manifest)}",
    )
    live = lookup_by_key(world, resource.kind, manifest.key)
    report_reads([live] if live is not None else [])
    return live


def _format_get_context(manifest: Manifest) -> str:
    """Return the object and file as kubectl names them when a GET fails."""
    return f'{_format_info(manifest)}\nfrom server for: "{manifest.document.file}"'


def _format_info(manifest: Manifest) -> str:
    resource = manifest.resource
    return (
        f'Resource: "{resource.group_version_resource}", GroupVersionKind: '
        f'"{resource.group}/{resource.version}, Kind={resource.kind}"\n'
        f'Name: "{manifest.name}", Namespace: "{manifest.namespace}"'
    )


def _require_name(manifest: Manifest) -> None:
    """Raise CommandError if a manifest has no name, because apply needs one to find the live object."""
    if manifest.name:
        return
    generate_name = (manifest.document.content.get("metadata") or {}).get("generateName")
    if generate_name:
        raise CommandError(f"error: from {generate_name}: cannot use generate name with apply")
    raise CommandError(
        f"error: error when retrieving current configuration of:\n{_format_get_context(manifest)}: "
        "resource name may not be empty"
    )


def _apply_server_side(
    world: World, session: Session, call: ParsedCommand, manifest: Manifest
) -> None:
    """Plan a server-side apply, in which the API server merges the manifest and tracks field managers."""
    _require_name(manifest)
    live = lookup_by_key(world, manifest.resource.kind, manifest.key)
    operation = "serverside-applied"
    if parse_subresource(call):
        live = live or get_by_name(world, call, manifest.resource, manifest.name)
    manager = call.flag("field-manager") or "kubectl"
    force = call.bool_flag("force-conflicts")
    patch = Patch(
        "apply",
        manifest.document.content,
        True,
        parse_subresource(call),
        manager,
        force,
        migrate=True,
    )
    if patch.subresource != "scale" and (
        refused := check_typed_patch(manifest.resource.kind, patch)
    ):
        raise rejection_error(refused, "", manifest.document)
    planned_object = _after_planned_writes(world, session, manifest, live)
    if live is None and planned_object is not None:
        session.plan_write(
            "patch",
            planned_object,
            format_write_result(world, session, call, manifest.resource, planned_object, operation),
            patch=patch,
        )
        return
    if live is None or is_generated(world, manifest.resource.kind, manifest.key, "patch"):
        # Its namespace may be created by an earlier manifest, so only the manifest is checked now.
        obj = admit_manifest(world, manifest.resource, manifest.document, "")
        plan_write(world, session, call, "patch", manifest.resource, obj, operation, patch=patch)
        return
    plan_patch(world, session, call, live, patch, operation, operation, "", manifest.document)


def compute_apply_patch(
    world: World, manifest: Manifest, live: AnyObject, update_annotation: bool = True
) -> Patch:
    """Return the patch that `apply` sends to make a live object match a manifest.

    `update_annotation` controls whether the patch updates the last-applied annotation, which `diff` doesn't do.
    """
    last_applied = get_last_applied(live)
    original = with_last_applied(last_applied) if last_applied else {}
    modified = with_last_applied(manifest.document.content, manifest.document.typed)
    current = to_json(live, world.calendar)
    if manifest.resource.is_custom:
        body = create_json_merge_patch(original, modified, current)
    else:
        body = create_three_way_patch(manifest.resource.kind, original, modified, current)
    if not update_annotation:
        (body.get("metadata", {}).get("annotations") or {}).pop(LAST_APPLIED, None)
        # `diff` retries without the resourceVersion if the object has changed.
        (body.get("metadata") or {}).pop("resourceVersion", None)
    return make_merge_patch(live, body, is_strict=True)
