"""`kubectl explain`: describes a kind or a field, its subfields and their allowed values.

The layout follows k8s.io/kubectl/pkg/explain/v2. The descriptions are ClusterLab's own.
"""

import textwrap
from collections.abc import Iterator

from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import Resource, resolve_resource
from simulation.kubectl.cmd.explain.custom_resources import explain_custom_resource
from simulation.kubectl.cmd.explain.descriptions import KIND_DESCRIPTIONS, field_description
from simulation.kubectl.cmd.explain.schema import Field, load_schema, lookup_field
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

WIDTH, MARGIN = 80, "    "
VALUES_SHOWN = 4
"""Values that are listed beside a field; the page of the field has them all."""


def explain(world: World, call: ParsedCommand) -> Output:
    """Print what a kind or a field is."""
    if not call.args:
        raise CommandError(
            'error: You must specify the type of resource to explain. Use "kubectl api-resources" '
            "for a complete list of supported resources."
        )
    if len(call.args) > 1:
        raise CommandError("error: We accept only this format: explain RESOURCE")
    name, *path = call.args[0].split(".")
    try:
        resource = resolve_resource(name)
    except CommandError as problem:
        raise CommandError(problem.text.removeprefix("error: ")) from None
    if call.given("api-version") and call.flag("api-version") != resource.api_version:
        version = call.flag("api-version")
        version = version if "/" in version else f"/{version}"
        asked = f"{version}, Resource={resource.plural}"
        raise CommandError(f'error: couldn\'t find resource for "{asked}"')
    if resource.definition:
        return Output(explain_custom_resource(resource, path))
    head = [f"KIND:       {resource.kind}", f"VERSION:    {resource.version}", ""]
    if resource.group:
        head.insert(0, f"GROUP:      {resource.group}")
    found = lookup_field(resource.kind, tuple(path))
    if found is None:
        trouble = f'error: field "{path[-1] if path else name}" does not exist'
        return Output("".join(f"{line}\n" for line in head), f"{trouble}\n", 1)
    lines = [*head, *_told(resource, tuple(path), found)]
    fields = load_schema().get(found.below, {})
    if fields and call.on("recursive"):
        lines += ["FIELDS:", *_below(found.below, 1, (found.below,)), ""]
    elif fields:
        lines += ["FIELDS:", *_fields(found.below), ""]
    else:
        lines.append("")
    return Output("".join(f"{line}\n" for line in lines))


def _told(resource: Resource, path: tuple[str, ...], found: Field) -> list[str]:
    """Return what a kind or a field is for."""
    lines: list[str] = []
    if path:
        owner = lookup_field(resource.kind, path[:-1])
        lines = [f"FIELD: {path[-1]} <{found.shown}>"]
        lines += ["ENUM:", *(f"{MARGIN}{each}" for each in found.values)] if found.values else [""]
        lines.append("")
        text = field_description(owner.below if owner else "", path[-1])
    else:
        text = KIND_DESCRIPTIONS.get(resource.kind, "")
    return [*lines, "DESCRIPTION:", *_wrapped(text or "<empty>"), MARGIN]


def _wrapped(text: str) -> list[str]:
    return textwrap.wrap(text, WIDTH, initial_indent=MARGIN, subsequent_indent=MARGIN)


def _line(name: str, field: Field, margin: str) -> Iterator[str]:
    """Yield a field with its type, and the values that it may have."""
    yield f"{margin}{name}\t<{field.shown}>{' -required-' if field.is_required else ''}"
    if field.values:
        more = ", ...." if len(field.values) > VALUES_SHOWN else ""
        values = [each or '""' for each in field.values[:VALUES_SHOWN]]
        yield f"{margin}enum: {', '.join(values)}{more}"


def _fields(structure: str) -> Iterator[str]:
    """Yield the fields of a structure and what each is for."""
    for name, field in sorted(load_schema()[structure].items()):
        yield from _line(name, field, "  ")
        yield from _wrapped(field_description(structure, name) or "<no description>")
        yield ""


def _below(structure: str, depth: int, above: tuple[str, ...]) -> Iterator[str]:
    """Yield the fields of a structure and all that lies below them.

    above: the enclosing structures. A recursive structure isn't expanded a second time.
    """
    for name, field in sorted(load_schema()[structure].items()):
        yield from _line(name, field, "  " * depth)
        if field.below in load_schema() and field.below not in above:
            yield from _below(field.below, depth + 1, (*above, field.below))
