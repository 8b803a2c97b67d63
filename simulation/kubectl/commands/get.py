"""`kubectl get`: prints objects as a table or in another output format."""

from typing import TYPE_CHECKING

from simulation.kube.objects.kinds import AnyObject
from simulation.kubectl.commands.parts import parts, refuse_bulk
from simulation.kubectl.commands.requests import managers_shown
from simulation.kubectl.grammar.errors import CommandError
from simulation.kubectl.grammar.parse import Call
from simulation.kubectl.grammar.resources import Resource, Target, targets
from simulation.kubectl.output.forms import Found, Output, print_as, sorted_by
from simulation.kubectl.output.notes import notes_about
from simulation.kubectl.output.tables import layout, table
from simulation.kubectl.reading import collect, warnings_about

if TYPE_CHECKING:
    from simulation.kube.world import World

NO_RESOURCE = (
    'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list '
    "of supported resources.\n\nerror: Required resource not specified.\n"
    'Use "kubectl explain <resource>" for a detailed description of that resource '
    "(e.g. kubectl explain pods).\nSee 'kubectl get -h' for help and examples"
)


def get(world: "World", call: Call) -> Output:
    """Print the objects that a call asks for."""
    wanted = targets(call)
    if not wanted:
        raise CommandError(NO_RESOURCE)
    refuse_bulk(call, wanted)
    found, problems = collect(world, call, wanted)
    found = parts(call, found)
    if call.flag("output") not in ("", "wide", "name"):
        found = [(resource, managers_shown(world, call, obj)) for resource, obj in found]
    if call.on("ignore-not-found"):
        problems = []
    form = call.flag("output")
    if call.given("sort-by"):
        try:
            found = sorted_by(world, call.flag("sort-by"), found)
        except CommandError:
            if form not in ("", "wide"):
                raise
            # kubectl drops the rows of a table that it cannot sort; one alone needs no order.
            found = found if len(found) == 1 else []
    exit_code = 1 if problems else 0
    stderr = "".join(f"{text}\n" for text in problems)
    stderr = warnings_about([each.resource for each in wanted]) + stderr
    if form not in ("", "wide"):
        if not found and (problems or (wanted[0].name and call.on("ignore-not-found"))):
            return Output("", stderr, exit_code)
        as_list = len(wanted) > 1 or not wanted[0].name
        text = print_as(world, form, found, as_list, not call.on("no-headers"))
        return Output(text, stderr, exit_code)
    if not found and not problems and not call.on("ignore-not-found"):
        return Output("", stderr + nothing_found(call, wanted), 0)
    notes = "".join(f"{note}\n" for note in notes_about(found))
    return Output(tables_text(world, call, wanted, found), stderr + notes, exit_code)


def nothing_found(call: Call, wanted: list[Target]) -> str:
    """Return the words about an empty answer."""
    if call.on("all-namespaces") or not all(each.resource.namespaced for each in wanted):
        return "No resources found\n"
    return f"No resources found in {call.namespace} namespace.\n"


def tables_text(world: "World", call: Call, wanted: list[Target], found: Found) -> str:
    """Return a table for each kind, an empty line between them."""
    groups: list[tuple[Resource, list[AnyObject]]] = []
    for resource, obj in found:
        if not groups or groups[-1][0] != resource:
            groups.append((resource, []))
        groups[-1][1].append(obj)
    # A kind that was listed counts even if there is none of it; one of a name only if it was found.
    kinds = {each.resource.kind for each in wanted if not each.name}
    kinds |= {resource.kind for resource, _ in found}
    several = len(kinds) > 1 or call.on("show-kind")
    blocks = []
    for resource, objects in groups:
        with_namespace = call.on("all-namespaces") and resource.namespaced
        rows = table(
            resource,
            objects,
            world.now,
            wide=call.flag("output") == "wide",
            with_namespace=with_namespace,
            with_labels=call.on("show-labels"),
            label_columns=call.every("label-columns"),
            with_kind=several,
            no_headers=call.on("no-headers"),
            calendar=world.calendar,
        )
        blocks.append("".join(f"{line}\n" for line in layout(rows)))
    return ("" if call.on("no-headers") else "\n").join(blocks)
