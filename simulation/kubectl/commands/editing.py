"""`kubectl edit` and `apply edit-last-applied`: send the text saved in the page's editor as a patch."""

from typing import TYPE_CHECKING

from simulation.kernel.messages import phrase
from simulation.kube.api.manifests.codec import to_json
from simulation.kube.api.manifests.reading import Document, LoadError, load_documents
from simulation.kube.objects.kinds import AnyObject
from simulation.kubectl.commands.parts import part_replaced, subresource
from simulation.kubectl.commands.remembering import LAST_APPLIED, named
from simulation.kubectl.commands.requests import amend, difference, merge_of, would_be
from simulation.kubectl.commands.session import STDERR, Session
from simulation.kubectl.commands.sources import Rejected
from simulation.kubectl.grammar.errors import NO_RESOURCES, CommandError
from simulation.kubectl.grammar.parse import Call, not_here
from simulation.kubectl.grammar.resources import Resource, targets
from simulation.kubectl.output.jsonpath import compact
from simulation.kubectl.reading import collect

if TYPE_CHECKING:
    from simulation.kube.world import World

UNCHANGED = "Edit cancelled, no changes made."


def edit(world: "World", session: Session, call: Call) -> None:
    """Plan the change of an object to the text that the editor gave back."""
    plan = part_edited if subresource(call) else _edited
    wanted = targets(call, names_needed=True)
    if not wanted:
        raise CommandError(NO_RESOURCES)
    found, problems = collect(world, call, wanted)
    if problems:
        raise CommandError(problems[0])
    for (resource, live), document in zip(found, written(session), strict=False):
        plan(world, session, call, resource, live, document)


def written(session: Session) -> list[Document]:
    """Return what the page's editor gave back; raise CommandError if there is none."""
    if not session.files:
        raise not_here(
            phrase("edit-without-editor"),
            phrase("either", first="kubectl patch", second="kubectl apply -f FILE"),
        )
    texts = [session.files[name] for name in sorted(session.files)]
    try:
        return [each for text in texts for each in load_documents("edit", text)]
    except LoadError as unreadable:
        session.problems.append(unreadable.problem)
        raise CommandError(f"error: {unreadable.problem.text}") from None


def edit_last_applied(world: "World", session: Session, call: Call) -> None:
    """Plan the change of what apply remembers of an object to the text that the editor gave back."""
    wanted = [each for each in targets(call, names_needed=True) if each.name]
    if not wanted:
        raise CommandError(NO_RESOURCES)
    live = named(world, call, wanted[0].resource, wanted[0].name)
    if LAST_APPLIED not in live.metadata.annotations:
        raise CommandError(
            "error: no last-applied-configuration annotation found on resources, to create the "
            "annotation, use command `kubectl apply set-last-applied --create-annotation`"
        )
    text = "".join(f"{compact(each.content)}\n" for each in written(session)[:1])
    if text in ("", live.metadata.annotations[LAST_APPLIED]):
        session.say(world.now, UNCHANGED, STDERR)
        return
    patch = merge_of(live, {"metadata": {"annotations": {LAST_APPLIED: text}}})
    amend(world, session, call, live, patch, "edited")


def _edited(
    world: "World",
    session: Session,
    call: Call,
    resource: Resource,
    live: AnyObject,
    document: Document,
) -> None:
    """Plan the change of one object; what its text leaves out of the status stays as it is."""
    content = document.content
    meta = content.get("metadata")
    meta = meta if isinstance(meta, dict) else {}
    same = content.get("apiVersion") == live.api_version and content.get("kind") == resource.kind
    if not same or meta.get("name") != live.metadata.name:
        raise CommandError("error: At least one of apiVersion, kind and name was changed")
    given = {key: value for key, value in content.items() if key != "status"}
    before = to_json(live, world.calendar)
    kept = {**before["metadata"], **meta}
    for name in ("labels", "annotations", "finalizers", "ownerReferences"):
        if name not in meta:
            kept.pop(name, None)
    given = {**given, "metadata": kept, **{k: before[k] for k in ("status",) if k in before}}
    patch = difference(world, live, given, is_strict=True)
    if not patch.body:
        session.say(world.now, UNCHANGED, STDERR)
        return
    try:
        amend(world, session, call, live, patch, "edited", document=document)
    except Rejected as rejected:
        session.problems += rejected.problems
        raise CommandError(rejected.text) from None


def part_edited(
    world: "World",
    session: Session,
    call: Call,
    resource: Resource,
    live: AnyObject,
    document: Document,
) -> None:
    """Plan the change of an object's status or scale to what a text says of it."""
    patch = part_replaced(call, document)
    if would_be(world, live, patch) == live:
        session.say(world.now, UNCHANGED, STDERR)
        return
    amend(world, session, call, live, patch, "edited", document=document)
