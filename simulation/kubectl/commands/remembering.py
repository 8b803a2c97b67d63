"""The last-applied-configuration annotation, with `apply view-last-applied` and `set-last-applied`."""

from typing import TYPE_CHECKING, Any

from simulation.kube.api.manifests.reading import LoadError, load_value
from simulation.kube.api.manifests.versions import to_storage_version
from simulation.kube.objects.kinds import AnyObject
from simulation.kubectl.commands.requests import amend, merge_of
from simulation.kubectl.commands.session import Session
from simulation.kubectl.commands.sources import Given, manifests
from simulation.kubectl.grammar.errors import NO_RESOURCES, CommandError
from simulation.kubectl.grammar.parse import Call
from simulation.kubectl.grammar.resources import Resource, targets
from simulation.kubectl.output.forms import print_content
from simulation.kubectl.output.jsonpath import compact
from simulation.kubectl.reading import fetched, missing

if TYPE_CHECKING:
    from simulation.kube.world import World

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def remembered(content: dict[str, Any], typed: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return the manifest with its last-applied annotation added.

    `typed` is the manifest in its original API version, if that differs.
    """
    meta = content.get("metadata") or {}
    if not isinstance(meta, dict) or not isinstance(meta.get("annotations") or {}, dict):
        # The API server will say what is wrong with it.
        return content
    annotations = dict(meta.get("annotations") or {})
    annotations.pop(LAST_APPLIED, None)
    bare = {**(typed or content), "metadata": {**meta, "annotations": annotations}}
    annotations = {**annotations, LAST_APPLIED: compact(bare) + "\n"}
    return {**content, "metadata": {**meta, "annotations": annotations}}


def last_applied(live: AnyObject) -> dict[str, Any]:
    """Return the last applied manifest. Raise CommandError if the annotation holds something else."""
    text = live.metadata.annotations.get(LAST_APPLIED)
    if not text:
        return {}
    try:
        found = load_value("last-applied", text)
    except LoadError as unreadable:
        raise CommandError(f"error: {unreadable.problem.text}") from None
    if not isinstance(found, dict):
        return {}
    return {key: value for key, value in to_storage_version(found).items() if key != "status"}


def view(world: "World", session: Session, call: Call) -> None:
    """Print the last applied manifest of each object."""
    wanted = [each for each in targets(call, names_needed=True) if each.name]
    if not wanted and not call.has_files:
        raise CommandError("error: resource(s) were provided, but no name was specified")
    found = [named(world, call, each.resource, each.name) for each in wanted]
    if call.has_files:
        found = [named(world, call, each.resource, each.name) for each in manifests(session, call)]
    for each in found:
        text = each.metadata.annotations.get(LAST_APPLIED)
        if text is None:
            # kubectl means to complain, and says nothing (apply_view_last_applied.go).
            continue
        form = call.flag("output", "yaml")
        session.say(world.now, print_content(world, form, load_value("last-applied", text)))


def remember(world: "World", session: Session, call: Call) -> None:
    """Plan to record the call's manifests as last applied, without applying them."""
    if not call.has_files:
        raise CommandError(NO_RESOURCES)
    for given in manifests(session, call):
        _remember_one(world, session, call, given)


def _remember_one(world: "World", session: Session, call: Call, given: Given) -> None:
    live = named(world, call, given.resource, given.name)
    noted = live.metadata.annotations.get(LAST_APPLIED)
    if noted is None and not call.on("create-annotation"):
        raise CommandError(
            f"error: no last-applied-configuration annotation found on resource: {given.name}, to "
            "create the annotation, run the command with --create-annotation"
        )
    text = compact(given.document.typed or given.document.content) + "\n"
    if text == noted:
        session.say(world.now, f"set-last-applied {given.name}: no changes required.")
        return
    patch = merge_of(live, {"metadata": {"annotations": {LAST_APPLIED: text}}})
    amend(world, session, call, live, patch, "configured")


def named(world: "World", call: Call, resource: Resource, name: str) -> AnyObject:
    """Return a stored object by name; raise CommandError if there is none."""
    found = fetched(world, call, resource, name)
    if found is None:
        raise missing(world, resource, call.namespace, name)
    return found
