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

RESTARTED = "kubectl.kubernetes.io/restartedAt"
Restartable = Deployment | DaemonSet | StatefulSet


def restart(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan a rollout of the same template: an annotation makes it a new one."""
    for resource, obj in resolve_objects(world, session, call, names_needed=False):
        if not isinstance(obj, Restartable):
            session.complain(
                world.now,
                f'error: {resource.full} "{obj.metadata.name}" restarting is not supported',
            )
            continue
        if getattr(obj.spec, "paused", False):
            session.complain(
                world.now,
                f'error: {resource.full} "{obj.metadata.name}" can\'t restart paused deployment '
                "(run rollout resume first)",
            )
            continue
        template = obj.spec.template
        annotations = {
            **template.metadata.annotations,
            RESTARTED: world.calendar.rfc3339(world.now),
        }
        template = replace(template, metadata=replace(template.metadata, annotations=annotations))
        new = with_template(obj, template)
        try_plan_patch(world, session, call, obj, compute_patch(world, obj, new), "restarted")


def pause_or_resume(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to pause or resume a Deployment's rollout."""
    wanted = call.verb == "rollout pause"
    for resource, obj in resolve_objects(world, session, call, names_needed=False):
        name = obj.metadata.name
        if not isinstance(obj, Deployment):
            action = "pausing" if wanted else "resuming"
            session.complain(
                world.now, f'error: {resource.full} "{name}" {action} is not supported'
            )
        elif obj.spec.paused == wanted:
            state = "already paused" if wanted else "not paused"
            session.complain(world.now, f'error: {resource.full} "{name}" is {state}')
        else:
            patch = Patch("strategic", {"spec": {"paused": wanted or None}})
            try_plan_patch(world, session, call, obj, patch, "paused" if wanted else "resumed")


def _revisions(world: World, obj: Deployment) -> list[ReplicaSet]:
    owned = [
        each
        for _, each in world.store.by(REPLICA_SETS_BY_OWNER, obj.metadata.uid)
        if isinstance(each, ReplicaSet)
    ]
    return sorted(owned, key=revision_of)


def undo(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan to go back to the template of an earlier revision."""
    wanted = parse_int(call.flag("to-revision", "0"), "--to-revision")
    found = resolve_objects(world, session, call, names_needed=False)
    several = len(found) > 1
    for resource, obj in found:
        name = obj.metadata.name
        if isinstance(obj, RevisionOwner):
            rollout_revisions.roll_back(world, session, call, obj, wanted)
            continue
        if not isinstance(obj, Deployment):
            none = f'error: no rollbacker has been implemented for "{group_kind(resource)}"'
            session.complain(world.now, none)
            continue
        known = _revisions(world, obj)
        if wanted:
            chosen = [each for each in known if revision_of(each) == wanted]
            if not chosen:
                session.complain(
                    world.now, f"error: unable to find specified revision {wanted} in history"
                )
                continue
        else:
            chosen = known[-2:-1]
            if not chosen:
                before = "" if several else "error: "
                session.complain(
                    world.now, f'{before}no rollout history found for deployment "{name}"'
                )
                continue
        if call.dry_run == "client":
            shown = f"deployment.apps/{name} {_template(world, chosen[0])}\n (dry run)"
            in_form = format_write_result(world, session, call, resource, obj, "")
            session.say(world.now, in_form if call.given("output") else shown)
            continue
        if obj.spec.paused:
            session.complain(
                world.now,
                "error: you cannot rollback a paused deployment; resume it first with 'kubectl "
                "rollout resume' and try again",
            )
            continue
        if has_template(chosen[0], obj.spec.template):
            rollout_revisions.skip_rollback(world, session, call, obj, wanted)
            continue
        patch = _back_to(world, obj, chosen[0])
        try_plan_patch(world, session, call, obj, patch, "rolled back")


def _back_to(world: World, obj: Deployment, to: ReplicaSet) -> Patch:
    """Return the patch that puts an earlier template and its annotations back (rollback.go)."""
    annotations = {
        **annotations_to_keep(obj.metadata.annotations),
        **annotations_to_copy(to.metadata.annotations),
    }
    bare = replace(to, spec=replace(to.spec, template=without_hash(to.spec.template)))
    template = to_json(bare, world.calendar)["spec"]["template"]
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
    number = parse_int(call.flag("revision", "0"), "--revision")
    if number < 0:
        raise CommandError(f"error: revision must be a positive integer: {number}")
    text = []
    for resource, obj in found:
        if number and call.given("output"):
            text.append(_printed(world, call, obj, number))
            continue
        if isinstance(obj, RevisionOwner):
            text.append(rollout_revisions.format_history(world, call, obj))
            continue
        if not isinstance(obj, Deployment):
            raise CommandError(
                f'error: no history viewer has been implemented for "{group_kind(resource)}"'
            )
        known = _revisions(world, obj)
        if number:
            text.append(_revision(world, call, obj, known) + "\n")
            continue
        causes = [each.metadata.annotations.get(CHANGE_CAUSE, "<none>") for each in known]
        lines = rollout_revisions.format_revision_table(
            list(zip(map(revision_of, known), causes, strict=True))
        )
        text.append(f"deployment.apps/{obj.metadata.name} \n{lines}\n\n")
    stderr = "".join(f"{problem}\n" for problem in problems)
    return Output("".join(text), stderr, 1 if problems else 0)


def _printed(world: World, call: ParsedCommand, obj: AnyObject, number: int) -> str:
    """Return the ReplicaSet or ControllerRevision of a revision in a form of -o."""
    known: dict[int, AnyObject] = {}
    if isinstance(obj, RevisionOwner):
        known = {revision_number(each): each for each in list_revisions(obj, View(world.store))}
    elif isinstance(obj, Deployment):
        known = {revision_of(each): each for each in _revisions(world, obj)}
    if number not in known:
        raise CommandError("error: unable to find the specified revision")
    found = [(RESOURCES[kind_of(known[number])], known[number])]
    return format_objects(world, call.flag("output"), found, False, is_declared=True)


def _revision(world: World, call: ParsedCommand, obj: Deployment, known: list[ReplicaSet]) -> str:
    wanted = parse_int(call.flag("revision"), "--revision")
    for each in known:
        if revision_of(each) == wanted:
            return f"deployment.apps/{obj.metadata.name} with revision #{wanted}\n{_template(world, each)}\n"
    raise CommandError("error: unable to find the specified revision")


def _template(world: World, replicaset: ReplicaSet) -> str:
    """Return a revision's template as `describe` words it; here its tabs stay tabs."""
    content = to_json(replicaset, world.calendar)
    cause = replicaset.metadata.annotations.get(CHANGE_CAUSE)
    given = content["spec"]["template"]
    if cause:
        meta = given["metadata"]
        marked = {**meta, "annotations": {**meta.get("annotations", {}), CHANGE_CAUSE: cause}}
        given = {**given, "metadata": marked}
    return "\n".join(describe_pod_template(world, given))
