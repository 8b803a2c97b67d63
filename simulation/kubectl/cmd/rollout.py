"""`kubectl rollout restart`, `pause`, `resume`, `undo` and `history`.

Follows kubectl's pkg/polymorphichelpers (rollback.go, history.go, objectrestarter.go).
"""

from msgspec.structs import replace

from simulation.kube.api.serialization.codec import to_json
from simulation.kube.controllers.deployment.revisions import (
    annotations_to_copy,
    annotations_to_keep,
    has_template,
    revision_of,
    without_hash,
)
from simulation.kube.controllers.framework.history import (
    RevisionOwner,
    list_revisions,
    revision_number,
)
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.workload import DaemonSet, Deployment, ReplicaSet, StatefulSet
from simulation.kube.rules.app_description import PREFIX, read_annotations
from simulation.kube.store.indexes import REPLICA_SETS_BY_OWNER
from simulation.kube.store.view import View
from simulation.kube.store.writes import Patch
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES, group_kind, parse_targets
from simulation.kubectl.client import fetch_targets
from simulation.kubectl.cmd import rollout_revisions
from simulation.kubectl.cmd.util.manifests import resolve_objects
from simulation.kubectl.cmd.util.writes import (
    CHANGE_CAUSE,
    compute_patch,
    format_write_result,
    try_plan_patch,
    with_template,
)
from simulation.kubectl.describe.pods import describe_pod_template
from simulation.kubectl.printers.output import format_objects
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError
from simulation.shell.integers import parse_int
from simulation.shell.output import Output

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
Restartable = Deployment | DaemonSet | StatefulSet


def restart(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan a restart. A timestamp annotation changes the pod template, which triggers a rollout."""
    for resource, obj in resolve_objects(world, session, call, names_needed=False):
        if not isinstance(obj, Restartable):
            session.print_error(
                world.now,
                f'error: {resource.qualified_plural} "{obj.metadata.name}" restarting is not supported',
            )
            continue
        if getattr(obj.spec, "paused", False):
            session.print_error(
                world.now,
                f'error: {resource.qualified_plural} "{obj.metadata.name}" can\'t restart paused deployment '
                "(run rollout resume first)",
            )
            continue
        template = obj.spec.template
        annotations = {
            **template.metadata.annotations,
            RESTARTED_AT: world.calendar.rfc3339(world.now),
        }
        template = replace(template, metadata=replace(template.metadata, annotations=annotations))
        new = with_template(obj, template)
        try_plan_patch(world, session, call, obj, compute_patch(world, obj, new), "restarted")


def pause_or_resume(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to pause or resume a Deployment's rollout."""
    pause = call.verb == "rollout pause"
    for resource, obj in resolve_objects(world, session, call, names_needed=False):
        name = obj.metadata.name
        if not isinstance(obj, Deployment):
            action = "pausing" if pause else "resuming"
            session.print_error(
                world.now, f'error: {resource.qualified_plural} "{name}" {action} is not supported'
            )
        elif obj.spec.paused == pause:
            state = "already paused" if pause else "not paused"
            session.print_error(
                world.now, f'error: {resource.qualified_plural} "{name}" is {state}'
            )
        else:
            patch = Patch("strategic", {"spec": {"paused": pause or None}})
            try_plan_patch(world, session, call, obj, patch, "paused" if pause else "resumed")


def _revisions(world: World, obj: Deployment) -> list[ReplicaSet]:
    replicasets = [
        each
        for _, each in world.store.by(REPLICA_SETS_BY_OWNER, obj.metadata.uid)
        if isinstance(each, ReplicaSet)
    ]
    return sorted(replicasets, key=revision_of)


def undo(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan a rollback to an earlier revision's pod template."""
    to_revision = parse_int(call.flag("to-revision", "0"), "--to-revision")
    found = resolve_objects(world, session, call, names_needed=False)
    has_multiple_targets = len(found) > 1
    for resource, obj in found:
        name = obj.metadata.name
        if isinstance(obj, RevisionOwner):
            rollout_revisions.roll_back(world, session, call, obj, to_revision)
            continue
        if not isinstance(obj, Deployment):
            error = f'error: no rollbacker has been implemented for "{group_kind(resource)}"'
            session.print_error(world.now, error)
            continue
        revisions = _revisions(world, obj)
        if to_revision:
            target_revisions = [each for each in revisions if revision_of(each) == to_revision]
            if not target_revisions:
                session.print_error(
                    world.now, f"error: unable to find specified revision {to_revision} in history"
                )
                continue
        else:
            target_revisions = revisions[-2:-1]
            if not target_revisions:
                prefix = "" if has_multiple_targets else "error: "
                session.print_error(
                    world.now, f'{prefix}no rollout history found for deployment "{name}"'
                )
                continue
        if call.dry_run == "client":
            description = f"deployment.apps/{name} {_describe_template(world, target_revisions[0])}\n (dry run)"
            formatted = format_write_result(world, session, call, resource, obj, "")
            session.print(world.now, formatted if call.has_flag("output") else description)
            continue
        if obj.spec.paused:
            session.print_error(
                world.now,
                "error: you cannot rollback a paused deployment; resume it first with 'kubectl "
                "rollout resume' and try again",
            )
            continue
        if has_template(target_revisions[0], obj.spec.template):
            rollout_revisions.skip_rollback(world, session, call, obj, to_revision)
            continue
        patch = _rollback_patch(world, obj, target_revisions[0])
        try_plan_patch(world, session, call, obj, patch, "rolled back")


def _rollback_patch(world: World, obj: Deployment, replicaset: ReplicaSet) -> Patch:
    """Return the patch that restores a ReplicaSet's template and annotations (rollback.go)."""
    annotations = {
        **annotations_to_keep(obj.metadata.annotations),
        **annotations_to_copy(replicaset.metadata.annotations),
        # These tell the lab how the app behaves, which no rollback changes on a real cluster.
        **{
            PREFIX + name: text for name, text in read_annotations(obj.metadata.annotations).items()
        },
    }
    without_template_hash = replace(
        replicaset, spec=replace(replicaset.spec, template=without_hash(replicaset.spec.template))
    )
    template = to_json(without_template_hash, world.calendar)["spec"]["template"]
    return Patch(
        "json",
        [
            {"op": "replace", "path": "/spec/template", "value": template},
            {"op": "add", "path": "/metadata/annotations", "value": annotations},
        ],
    )


def history(world: World, call: ParsedCommand) -> Output:
    """Print the revisions of Deployments, DaemonSets and StatefulSets."""
    found, problems = fetch_targets(world, call, parse_targets(call))
    if not found and not problems:
        raise CommandError("error: required resource not specified")
    revision = parse_int(call.flag("revision", "0"), "--revision")
    if revision < 0:
        raise CommandError(f"error: revision must be a positive integer: {revision}")
    blocks = []
    for resource, obj in found:
        if revision and call.has_flag("output"):
            blocks.append(_format_revision_object(world, call, obj, revision))
            continue
        if isinstance(obj, RevisionOwner):
            blocks.append(rollout_revisions.format_history(world, call, obj))
            continue
        if not isinstance(obj, Deployment):
            raise CommandError(
                f'error: no history viewer has been implemented for "{group_kind(resource)}"'
            )
        revisions = _revisions(world, obj)
        if revision:
            blocks.append(_describe_revision(world, call, obj, revisions) + "\n")
            continue
        causes = [each.metadata.annotations.get(CHANGE_CAUSE, "<none>") for each in revisions]
        lines = rollout_revisions.format_revision_table(
            list(zip(map(revision_of, revisions), causes, strict=True))
        )
        blocks.append(f"deployment.apps/{obj.metadata.name} \n{lines}\n\n")
    stderr = "".join(f"{problem}\n" for problem in problems)
    return Output("".join(blocks), stderr, 1 if problems else 0)


def _format_revision_object(world: World, call: ParsedCommand, obj: AnyObject, number: int) -> str:
    """Format a revision's ReplicaSet or ControllerRevision according to -o."""
    revisions: dict[int, AnyObject] = {}
    if isinstance(obj, RevisionOwner):
        revisions = {revision_number(each): each for each in list_revisions(obj, View(world.store))}
    elif isinstance(obj, Deployment):
        revisions = {revision_of(each): each for each in _revisions(world, obj)}
    if number not in revisions:
        raise CommandError("error: unable to find the specified revision")
    found = [(RESOURCES[kind_of(revisions[number])], revisions[number])]
    return format_objects(world, call.flag("output"), found, False, is_declared=True)


def _describe_revision(
    world: World, call: ParsedCommand, obj: Deployment, revisions: list[ReplicaSet]
) -> str:
    number = parse_int(call.flag("revision"), "--revision")
    for each in revisions:
        if revision_of(each) == number:
            return f"deployment.apps/{obj.metadata.name} with revision #{number}\n{_describe_template(world, each)}\n"
    raise CommandError("error: unable to find the specified revision")


def _describe_template(world: World, replicaset: ReplicaSet) -> str:
    """Describe a revision's pod template. Unlike `describe`, this leaves the tabs unaligned."""
    content = to_json(replicaset, world.calendar)
    cause = replicaset.metadata.annotations.get(CHANGE_CAUSE)
    template = content["spec"]["template"]
    if cause:
        meta = template["metadata"]
        annotated = {**meta, "annotations": {**meta.get("annotations", {}), CHANGE_CAUSE: cause}}
        template = {**template, "metadata": annotated}
    return "\n".join(describe_pod_template(world, template))
