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
OUTPUT_FORMATS = (
    "custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,"
    "jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml"
)


EARLY_STDERR_PREFIXES = (
    "bash: printf: ", "Warning: ", "Defaulted container ", "Found ", "Flag --", "level=",
)  # fmt: skip
"""Prefixes of the stderr lines that kubectl and Helm print before their results. Errors come after them."""


def split_stderr(output: Output) -> tuple[str, str]:
    """Split stderr into the lines printed before stdout and the lines printed after it."""
    lines = output.stderr.splitlines(keepends=True)
    count = next(
        (n for n, line in enumerate(lines) if not line.startswith(EARLY_STDERR_PREFIXES)),
        len(lines),
    )
    return "".join(lines[:count]), "".join(lines[count:])


ENCODER = json.JSONEncoder(indent=4, sort_keys=True, ensure_ascii=False)
ORDERED_ENCODER = json.JSONEncoder(indent=4, ensure_ascii=False)


def format_json(content: Any, is_declared: bool = False) -> str:
    """Return JSON as kubectl prints it, indented by four spaces. Long output is truncated.

    With `is_declared`, fields are in declaration order instead of sorted.
    """
    pieces = (
        ORDERED_ENCODER.iterencode(order_fields(content))
        if is_declared
        else ENCODER.iterencode(content)
    )
    return "".join(_up_to_limit(pieces)).translate(HTML_ESCAPES) + "\n"


def format_kyaml(content: Any, is_declared: bool = False) -> str:
    """Return KYAML as kubectl prints it, with the same field order as its JSON."""
    ordered = order_fields(content) if is_declared else order_fields(content, ANY_TYPE)
    return "".join(_up_to_limit(kyaml.encode_kyaml(ordered)))


def _up_to_limit(pieces: Iterable[str]) -> Iterator[str]:
    """Yield chunks of text until the output limit is reached."""
    length = 0
    for piece in pieces:
        if length > PRINTED_CHARACTERS_MAX:
            return
        charge_text(piece)
        length += len(piece)
        yield piece


def join_up_to_limit(blocks: Iterable[str], between: str) -> str:
    """Join blocks of text until the output limit is reached. Later blocks are never generated."""
    return between.join(_up_to_limit(blocks))


def _content(world: World, resource: Resource, obj: AnyObject) -> Any:
    """Return an object's JSON in the requested API version."""
    return convert_to_version(to_json_with_charge(world, obj), resource.api_version)


def to_json_with_charge(world: World, obj: AnyObject) -> Any:
    """Convert an object to JSON, and charge the cost to the work budget."""
    content = to_json(obj, world.calendar)
    charge_value(content)
    return content


def _object_or_list(world: World, found: ResourceInfos, as_list: bool) -> Any:
    """Return the JSON of a single object, or a List of the objects."""
    items = [_content(world, resource, obj) for resource, obj in found]
    if not as_list and len(items) == 1:
        return items[0]
    return {**EMPTY_LIST, "items": items}


EMPTY_LIST = {"apiVersion": "v1", "items": [], "kind": "List", "metadata": {"resourceVersion": ""}}


def _format_yaml(world: World, found: ResourceInfos, as_list: bool) -> str:
    """Format objects as YAML, one at a time until the output limit is reached."""
    if not found or (not as_list and len(found) == 1):
        return to_yaml_truncated(_object_or_list(world, found, as_list), PRINTED_CHARACTERS_MAX)
    items = (
        to_yaml_truncated([_content(world, resource, obj)], PRINTED_CHARACTERS_MAX)
        for resource, obj in found
    )
    header, _, tail = to_yaml(EMPTY_LIST).partition(" []\n")
    return f"{header}\n{join_up_to_limit(items, '')}{tail}"


def format_value(world: World, output_format: str, content: Any, is_declared: bool = False) -> str:
    """Format a value that isn't an API object in an -o format. Raise CommandError on failure."""
    name, _, argument = output_format.partition("=")
    if name == "yaml":
        return to_yaml(content)
    if name == "json":
        return format_json(content, is_declared)
    if name == "kyaml":
        return format_kyaml(content, is_declared)
    if name in ("jsonpath", "jsonpath-as-json") and argument:
        return _format_jsonpath(name, argument, content)
    if name in ("go-template", "template") and argument:
        return render_template(argument, content)
    raise CommandError(
        f'error: unable to match a printer suitable for the output format "{output_format}", allowed '
        f"formats are: {OUTPUT_FORMATS}"
    )


def format_objects(
    world: World,
    output_format: str,
    found: ResourceInfos,
    as_list: bool,
    headers: bool = True,
    is_declared: bool = False,
) -> str:
    """Format objects in an -o format. Raise CommandError if the format is unknown."""
    name, _, argument = output_format.partition("=")
    if name in FILE_FORMATS:
        name, argument = FILE_FORMATS[name], _read_template(world, name, argument)
    if name == "name":
        return "".join(
            f"{resource.qualified_singular}/{obj.metadata.name}\n" for resource, obj in found
        )
    if name == "json":
        return format_json(_object_or_list(world, found, as_list), is_declared)
    if name == "kyaml":
        return format_kyaml(_object_or_list(world, found, as_list), is_declared)
    if name == "yaml":
        return _format_yaml(world, found, as_list)
    if name in ("jsonpath", "jsonpath-as-json"):
        if not argument:
            raise CommandError("error: template format specified but no template given")
        return _format_jsonpath(name, argument, _object_or_list(world, found, as_list))
    if name in ("go-template", "template"):
        if not argument:
            raise CommandError("error: template format specified but no template given")
        return render_template(argument, _object_or_list(world, found, as_list))
    if name == "custom-columns":
        return _format_custom_columns(world, argument, found, headers)
    raise CommandError(
        f'error: unable to match a printer suitable for the output format "{output_format}", allowed '
        f"formats are: {OUTPUT_FORMATS}"
    )


FILE_FORMATS = {
    "custom-columns-file": "custom-columns",
    "go-template-file": "go-template",
    "jsonpath-file": "jsonpath",
    "templatefile": "go-template",
}
"""Formats that read their template from a file, mapped to their inline equivalents."""


def _read_template(world: World, output_format: str, name: str) -> str:
    """Read an output template from a file on the workstation."""
    text = world.outside.files.get(name.removeprefix("./"))
    if text is None:
        label = "template" if output_format == "custom-columns-file" else "--template"
        reason = f"open {name}: no such file or directory"
        raise CommandError(f"error: error reading {label} {name}, {reason}")
    return _columns_from_file(text) if output_format == "custom-columns-file" else text


def _columns_from_file(text: str) -> str:
    """Convert a custom-columns file, a line of headers and a line of fields, to the inline syntax."""
    headers, fields = (line.split() for line in (*text.splitlines(), "", "")[:2])
    if not headers or not fields:
        missing = "spec" if headers else "header"
        expected = "one line of space separated headers, one line of space separated column specs."
        raise CommandError(
            f"error: invalid template, missing {missing} line. Expected format is {expected}"
        )
    if len(headers) != len(fields):
        counts = f"headers ({len(headers)}) and field specifications ({len(fields)})"
        raise CommandError(f"error: number of {counts} don't match")
    return ",".join(f"{header}:{field}" for header, field in zip(headers, fields, strict=True))


@template_errors()
def _format_jsonpath(name: str, argument: str, content: Any) -> str:
    if name == "jsonpath":
        return render_jsonpath(argument, content)
    cost = EvaluationCost()
    values = find_values(parse_jsonpath(argument.strip("{}")), content, cost)
    # Charge for each chunk, because nested matches can repeat the same value many times.
    text = "".join(cost.count_output(piece) for piece in ENCODER.iterencode(values))
    return text.translate(HTML_ESCAPES) + "\n"


@template_errors()
def _format_custom_columns(world: World, argument: str, found: ResourceInfos, headers: bool) -> str:
    columns = parse_custom_columns(argument)
    rows = [[header for header, _ in columns]] if headers else []
    cost = EvaluationCost()
    for resource, obj in found:
        content = _content(world, resource, obj)
        rows.append([format_column(steps, content, cost) for _, steps in columns])
    return "".join(f"{line}\n" for line in render_table(rows))


@template_errors()
def sort_by_jsonpath(world: World, path: str, found: ResourceInfos) -> ResourceInfos:
    """Return the objects ordered by a JSONPath; raise CommandError if no object has it."""
    steps, cost = parse_jsonpath(path.strip("{}")), EvaluationCost()
    matches = [find_values(steps, to_json_with_charge(world, obj), cost) for _, obj in found]
    if found and not any(matches):
        raise CommandError(
            f'error: couldn\'t find any field with path "{{{path.strip("{}")}}}" in the list of objects'
        )
    order = sorted(range(len(found)), key=lambda index: _sort_key(matches[index]))
    return [found[index] for index in order]


def _sort_key(values: list[Any]) -> tuple[int, int, list[Any]]:
    """Return a sort key: missing values first, then numbers, then strings in natural order."""
    if not values:
        return (0, 0, [])
    value = values[0]
    if isinstance(value, bool | int | float):
        return (1, int(value), [])
    parts = re.split(r"([0-9]+)", str(value))
    return (2, 0, [(int(part), "") if is_unsigned_int(part) else (-1, part) for part in parts])
