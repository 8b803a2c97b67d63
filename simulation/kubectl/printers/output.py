"""Command output, and the printers for the formats that `-o` selects."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

from simulation.formats.jsonpath import (
    HTML_ESCAPES,
    EvaluationCost,
    find_values,
    format_column,
    parse_custom_columns,
    parse_jsonpath,
    render_jsonpath,
)
from simulation.formats.yaml_emitter import to_yaml, to_yaml_truncated
from simulation.kernel.budget import charge_text, charge_value
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.conversion import convert_to_version
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.world import World
from simulation.kubectl.cli.resources import Resource
from simulation.kubectl.limits import PRINTED_CHARACTERS_MAX
from simulation.kubectl.printers import kyaml
from simulation.kubectl.printers.field_order import ANY_TYPE, order_fields
from simulation.kubectl.printers.tables import render_table
from simulation.kubectl.printers.templates import render_template, template_errors
from simulation.shell.errors import CommandError
from simulation.shell.integers import is_unsigned_int
from simulation.shell.output import Output

ResourceInfos = list[tuple[Resource, AnyObject]]
FORMS = (
    "custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,"
    "jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml"
)


EARLY = ("Warning: ", "Defaulted container ", "Found ", "Flag --")
"""How lines on stderr begin that kubectl prints before what it found; its complaints come after."""


def split_stderr(output: Output) -> tuple[str, str]:
    """Split stderr into the lines printed before stdout and the lines printed after it."""
    lines = output.stderr.splitlines(keepends=True)
    count = next((n for n, line in enumerate(lines) if not line.startswith(EARLY)), len(lines))
    return "".join(lines[:count]), "".join(lines[count:])


ENCODER = json.JSONEncoder(indent=4, sort_keys=True, ensure_ascii=False)
DECLARED = json.JSONEncoder(indent=4, ensure_ascii=False)


def format_json(content: Any, is_declared: bool = False) -> str:
    """Return JSON as kubectl prints it, indented by four spaces. Long output is truncated.

    With `is_declared`, fields are in declaration order instead of sorted.
    """
    pieces = (
        DECLARED.iterencode(order_fields(content)) if is_declared else ENCODER.iterencode(content)
    )
    return "".join(_up_to_enough(pieces)).translate(HTML_ESCAPES) + "\n"


def format_kyaml(content: Any, is_declared: bool = False) -> str:
    """Return KYAML as kubectl prints it, in the order of its JSON."""
    ordered = order_fields(content) if is_declared else order_fields(content, ANY_TYPE)
    return "".join(_up_to_enough(kyaml.encode_kyaml(ordered)))


def _up_to_enough(pieces: Iterable[str]) -> Iterator[str]:
    """Yield pieces of a text until there is more than a terminal shows."""
    printed = 0
    for piece in pieces:
        if printed > PRINTED_CHARACTERS_MAX:
            return
        charge_text(piece)
        printed += len(piece)
        yield piece


def join_up_to_limit(blocks: Iterable[str], between: str) -> str:
    """Join blocks of text until the output limit is reached. Later blocks are never generated."""
    return between.join(_up_to_enough(blocks))


def _content(world: World, resource: Resource, obj: AnyObject) -> Any:
    """Return the JSON of an object in the version that was asked for."""
    return convert_to_version(charged_json(world, obj), resource.api_version)


def charged_json(world: World, obj: AnyObject) -> Any:
    """Return the JSON of an object, and charge for building it."""
    content = to_json(obj, world.calendar)
    charge_value(content)
    return content


def content_of(world: World, found: ResourceInfos, as_list: bool) -> Any:
    """Return the JSON of what was found: one object, or a List."""
    items = [_content(world, resource, obj) for resource, obj in found]
    if not as_list and len(items) == 1:
        return items[0]
    return {**LIST, "items": items}


LIST = {"apiVersion": "v1", "items": [], "kind": "List", "metadata": {"resourceVersion": ""}}


def _yaml(world: World, found: ResourceInfos, as_list: bool) -> str:
    """Return what was found as YAML, object by object until it is too long."""
    if not found or (not as_list and len(found) == 1):
        return to_yaml_truncated(content_of(world, found, as_list), PRINTED_CHARACTERS_MAX)
    items = (
        to_yaml_truncated([_content(world, resource, obj)], PRINTED_CHARACTERS_MAX)
        for resource, obj in found
    )
    head, _, foot = to_yaml(LIST).partition(" []\n")
    return f"{head}\n{join_up_to_limit(items, '')}{foot}"


def format_value(world: World, form: str, content: Any, is_declared: bool = False) -> str:
    """Format a value that isn't an API object in an -o format. Raise CommandError on failure."""
    name, _, argument = form.partition("=")
    if name == "yaml":
        return to_yaml(content)
    if name == "json":
        return format_json(content, is_declared)
    if name == "kyaml":
        return format_kyaml(content, is_declared)
    if name in ("jsonpath", "jsonpath-as-json") and argument:
        return _jsonpath(name, argument, content)
    if name in ("go-template", "template") and argument:
        return render_template(argument, content)
    raise CommandError(
        f'error: unable to match a printer suitable for the output format "{form}", allowed '
        f"formats are: {FORMS}"
    )


def format_objects(
    world: World,
    form: str,
    found: ResourceInfos,
    as_list: bool,
    headers: bool = True,
    is_declared: bool = False,
) -> str:
    """Format objects in an -o format. Raise CommandError if the format is unknown."""
    name, _, argument = form.partition("=")
    if name in FROM_FILES:
        name, argument = FROM_FILES[name], _text_of(world, name, argument)
    if name == "name":
        return "".join(f"{resource.typed}/{obj.metadata.name}\n" for resource, obj in found)
    if name == "json":
        return format_json(content_of(world, found, as_list), is_declared)
    if name == "kyaml":
        return format_kyaml(content_of(world, found, as_list), is_declared)
    if name == "yaml":
        return _yaml(world, found, as_list)
    if name in ("jsonpath", "jsonpath-as-json"):
        if not argument:
            raise CommandError("error: template format specified but no template given")
        return _jsonpath(name, argument, content_of(world, found, as_list))
    if name in ("go-template", "template"):
        if not argument:
            raise CommandError("error: template format specified but no template given")
        return render_template(argument, content_of(world, found, as_list))
    if name == "custom-columns":
        return _columns(world, argument, found, headers)
    raise CommandError(
        f'error: unable to match a printer suitable for the output format "{form}", allowed '
        f"formats are: {FORMS}"
    )


FROM_FILES = {
    "custom-columns-file": "custom-columns",
    "go-template-file": "go-template",
    "jsonpath-file": "jsonpath",
    "templatefile": "go-template",
}
"""Formats that read their template from a file, mapped to their inline equivalents."""


def _text_of(world: World, form: str, name: str) -> str:
    """Return the template that a file beside the terminal holds."""
    text = world.outside.files.get(name.removeprefix("./"))
    if text is None:
        what = "template" if form == "custom-columns-file" else "--template"
        why = f"open {name}: no such file or directory"
        raise CommandError(f"error: error reading {what} {name}, {why}")
    return _in_columns(text) if form == "custom-columns-file" else text


def _in_columns(text: str) -> str:
    """Return the template of a file as -o takes it: it has a line of headers and one of fields."""
    headers, fields = (line.split() for line in (*text.splitlines(), "", "")[:2])
    if not headers or not fields:
        lacks = "spec" if headers else "header"
        form = "one line of space separated headers, one line of space separated column specs."
        raise CommandError(
            f"error: invalid template, missing {lacks} line. Expected format is {form}"
        )
    if len(headers) != len(fields):
        counts = f"headers ({len(headers)}) and field specifications ({len(fields)})"
        raise CommandError(f"error: number of {counts} don't match")
    return ",".join(f"{header}:{field}" for header, field in zip(headers, fields, strict=True))


@template_errors()
def _jsonpath(name: str, argument: str, content: Any) -> str:
    if name == "jsonpath":
        return render_jsonpath(argument, content)
    walk = EvaluationCost()
    values = find_values(parse_jsonpath(argument.strip("{}")), content, walk)
    # Piece by piece: one value may be found below another many times over.
    text = "".join(walk.print(piece) for piece in ENCODER.iterencode(values))
    return text.translate(HTML_ESCAPES) + "\n"


@template_errors()
def _columns(world: World, argument: str, found: ResourceInfos, headers: bool) -> str:
    wanted = parse_custom_columns(argument)
    rows = [[header for header, _ in wanted]] if headers else []
    walk = EvaluationCost()
    for resource, obj in found:
        content = _content(world, resource, obj)
        rows.append([format_column(steps, content, walk) for _, steps in wanted])
    return "".join(f"{line}\n" for line in render_table(rows))


@template_errors()
def sort_by_jsonpath(world: World, path: str, found: ResourceInfos) -> ResourceInfos:
    """Return the objects ordered by a JSONPath; raise CommandError if no object has it."""
    steps, walk = parse_jsonpath(path.strip("{}")), EvaluationCost()
    keyed = [
        (find_values(steps, charged_json(world, obj), walk), number)
        for number, (_, obj) in enumerate(found)
    ]
    if found and not any(values for values, _ in keyed):
        raise CommandError(
            f'error: couldn\'t find any field with path "{{{path.strip("{}")}}}" in the list of objects'
        )
    return [
        found[number] for _, number in sorted(keyed, key=lambda each: (_order(each[0]), each[1]))
    ]


def _order(values: list[Any]) -> tuple[int, int, list[Any]]:
    """Order missing first, numbers by size, texts with their numbers read as numbers."""
    if not values:
        return (0, 0, [])
    value = values[0]
    if isinstance(value, bool | int | float):
        return (1, int(value), [])
    parts = re.split(r"([0-9]+)", str(value))
    return (2, 0, [(int(part), "") if is_unsigned_int(part) else (-1, part) for part in parts])
