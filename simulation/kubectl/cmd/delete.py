"""`kubectl delete`: deletes objects, then waits until they are gone."""

from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.registry.dry_run import dry_run
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.store.writes import Refused, Write
from simulation.kube.world import World
from simulation.kubectl.cli.durations import parse_duration
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import parse_targets
from simulation.kubectl.client import deletion_note, fetch_targets
from simulation.kubectl.cmd.util.manifests import Manifest, load_manifests
from simulation.kubectl.cmd.util.writes import USER_REQUEST_REASON, dry_run_suffix
from simulation.kubectl.errors import NO_RESOURCES, refusal_text
from simulation.kubectl.printers.output import ResourceInfos
from simulation.kubectl.session import Session, WaitTarget
from simulation.shell.errors import CommandError
from simulation.shell.integers import parse_int
from simulation.shell.streams import STDERR

FORCED = (
    "Warning: Immediate deletion does not wait for confirmation that the running resource has been "
    "terminated. The resource may continue to run on the cluster indefinitely."
)


def _aims(world: World, session: Session, call: ParsedCommand) -> ResourceInfos:
    if call.has_files:
        given = load_manifests(session, call)
        return _given(world, session, call, given)
    if call.on("all") and call.given("selector"):
        raise CommandError("error: setting 'all' parameter but found a non empty selector. ")
    wanted = parse_targets(call)
    if not wanted:
        raise CommandError(NO_RESOURCES)
    if any(not each.name for each in wanted) and not (
        call.on("all") or call.given("selector") or call.given("field-selector")
    ):
        raise CommandError("error: resource(s) were provided, but no name was specified")
    if call.on("all") and any(each.name for each in wanted):
        # --all is a selector that everything matches.
        text = "name cannot be provided when a selector is specified"
        if any("/" in each for each in call.args):
            text = "selectors and the all flag cannot be used when passing resource/name arguments"
        raise CommandError(f"error: {text}")
    found, problems = fetch_targets(world, call, wanted)
    for problem in problems:
        if not call.on("ignore-not-found"):
            session.complain(world.now, problem)
    if not any(each.name for each in wanted):
        # The lab's own quota is shown with the others and stays.
        found = [
            each
            for each in found
            if each[0].kind != "ResourceQuota" or world.store.get("ResourceQuota", key_of(each[1]))
        ]
    return found


def _given(
    world: World, session: Session, call: ParsedCommand, given: list[Manifest]
) -> ResourceInfos:
    found: ResourceInfos = []
    for each in given:
        live = lookup_by_key(world, each.resource.kind, each.key)
        if call.dry_run == "client":
            # The server is not asked: what the file names is taken to be there.
            meta = ObjectMeta(name=each.name, namespace=each.namespace)
            found.append(
                (
                    each.resource,
                    Unsimulated(meta, each.resource.api_version, {}, each.resource.kind),
                )
            )
        elif live is not None and (_lingers(live) or (each.resource, live) not in found):
            found.append((each.resource, live))
        elif not call.on("ignore-not-found"):
            session.complain(
                world.now,
                f'Error from server (NotFound): error when deleting "{each.document.file}": '
                f'{each.resource.full} "{each.name}" not found',
            )
            note = deletion_note(
                world, each.resource.kind, each.key, f"{each.resource.typed}/{each.name}"
            )
            if note:
                session.say(world.now, note, STDERR)
    return found


def _lingers(obj: AnyObject) -> bool:
    """Tell whether an object is still there after its deletion, and can be deleted again."""
    return bool(obj.metadata.finalizers) or kind_of(obj) in ("Namespace", "Pod")


CASCADES = {
    "background": "Background",
    "foreground": "Foreground",
    "orphan": "Orphan",
    "true": "Background",
    "false": "Orphan",
}


def _check(call: ParsedCommand, grace: int) -> None:
    """Raise CommandError about flags of `delete` that do not go together."""
    form, cascade = call.flag("output"), call.flag("cascade", "background")
    if form not in ("", "name"):
        raise CommandError(f"error: unexpected -o output mode: {form}. We only support '-o name'")
    if cascade not in CASCADES:
        raise CommandError(
            f'error: invalid cascade value ({cascade}). Must be "background", "foreground", or "orphan"'
        )
    if call.on("now") and call.given("grace-period"):
        raise CommandError("error: --now and --grace-period cannot be specified together")
    if call.on("force") and (grace > 0 or call.on("now")):
        raise CommandError(
            "error: --force and --grace-period greater than 0 cannot be specified together"
        )


def _grace(call: ParsedCommand) -> int:
    """Return the seconds that `delete` asks for; below 0 each pod has its own."""
    grace = parse_int(call.flag("grace-period", "-1"), "--grace-period")
    _check(call, grace)
    if call.on("now"):
        return 1
    if call.on("force"):
        return max(grace, 0)
    # kubectl turns 0 without --force into 1: only --force may drop a pod unconfirmed.
    return 1 if grace == 0 else grace


def delete(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan the deletion of objects, and wait for their end unless --wait=false."""
    grace, forced = _grace(call), call.on("force")
    if forced:
        session.say(world.now, FORCED, STDERR)
    found = _aims(world, session, call)
    if not found and not session.failed and not call.on("ignore-not-found"):
        session.say(world.now, "No resources found")
        return
    dry = dry_run_suffix(call)
    for resource, obj in found:
        meta = obj.metadata
        where = f" from {meta.namespace} namespace" if meta.namespace else ""
        word = "force deleted" if forced else "deleted"
        said = f'{resource.typed} "{meta.name}" {word}{where}{dry}'
        if call.flag("output") == "name":
            said = f"{resource.typed}/{meta.name}"
        # The controller that keeps Endpoints alongside EndpointSlices recreates them immediately.
        is_recreated = resource.kind == "Endpoints" and not world.store.get(
            "Endpoints", key_of(obj)
        )
        if call.dry_run != "client" and not is_recreated:
            outcome = dry_run(world, Write("delete", obj, USER_REQUEST_REASON))
            if isinstance(outcome, Refused):
                session.complain(world.now, refusal_text(outcome))
                continue
        if dry or is_recreated:
            session.say(world.now, said)
            continue
        propagation = CASCADES[call.flag("cascade", "background")]
        session.act("delete", obj, said, "", None if grace < 0 else grace, propagation)
        session.aims.append(
            WaitTarget(resource.kind, key_of(obj), meta.uid, f"{resource.plural}/{meta.name}")
        )
    if call.on("wait", not forced) and not dry:
        session.goal = "deleted"
        if call.given("timeout") and parse_duration(call.flag("timeout")) > 0:
            session.deadline = world.now + parse_duration(call.flag("timeout"))
