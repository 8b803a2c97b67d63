"""How a clue's witness reads in a terminal.

Nobody writes down how kubectl shows a field. It's the part of each printer's output that changes when the field does.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from difflib import SequenceMatcher
from typing import Any

from clusterlab.content.alerts.schema import Witness
from simulation.formats.jsonpath import find_values, format_result, parse_jsonpath
from simulation.kernel.records import Json, Record
from simulation.kernel.sequences import common_prefix_length
from simulation.kube.api.reads import list_kind
from simulation.kube.api.serialization.codec import DecodeError, from_json, to_json
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.world import World
from simulation.kubectl.describe.describe import describe_content
from simulation.kubectl.printers.tables import row_cells

PUNCTUATION = r"""[\s"'\\:=,{}\[\]|-]+"""
"""What one format or another puts between two words."""
START, END = r"(?<!\w)(?<!\w[-./])", r"(?!\w)(?![-./]\w)"
"""A value is whole, so `ingress` isn't found in `ingress-nginx`."""
LISTED = re.compile(r"\S+: [\w./-]+(=|: )")
NUMBER, GAP = "#", "..."


class Wording(Record):
    """One way in which a witness can appear."""

    pattern: re.Pattern[str]
    asked_by: str = ""
    """It only counts if the command contains this."""


def split_name(name: str) -> tuple[str, str, str]:
    """Return the kind, the namespace and the name in `Kind/name` or `Kind/namespace/name`."""
    kind, *namespace, own = name.split("/")
    return kind, namespace[0] if namespace else "default", own


def list_objects(world: World, name: str) -> list[AnyObject]:
    """Return the object with a name, or else those whose generated names start with it."""
    kind, namespace, own = split_name(name)
    found = [each for each in list_kind(world, kind) if each.metadata.namespace in (namespace, "")]
    return [each for each in found if each.metadata.name == own] or [
        each for each in found if each.metadata.name.startswith(f"{own}-")
    ]


def find_field(world: World, witness: Witness) -> tuple[Json, Any] | None:
    """Return the first object that has a witness's field, and the field's value."""
    for each in list_objects(world, witness.of):
        content = to_json(each, world.calendar)
        if values := find_values(parse_jsonpath(witness.field), content):
            return content, values[0]
    return None


def list_wordings(world: World, witness: Witness) -> list[Wording]:
    """Return the ways in which a witness can appear, the most telling first. A field has its value in `world`."""
    if not witness.field:
        return [Wording(_compile_phrase(witness.phrase), witness.by)]
    found = find_field(world, witness)
    if found is None:
        return []
    content, value = found
    key = [each.name for each in parse_jsonpath(witness.field) if each.kind == "field"][-1]
    words = list(_flatten(value))
    is_single = len(words) == 1
    keyed = rf"""{re.escape(key)}"?[:=](?:{PUNCTUATION})?""" * is_single + _join(words)
    patterns = [keyed, *map(_join, list_described(world, witness))]
    name = re.escape(content["metadata"]["name"])
    with suppress(DecodeError):
        own, other = (_list_cells(world, e) for e in (content, _alter(content, witness.field)))
        cells = [_join(a.split()) for a, b in zip(own, other, strict=True) if a != b]
        patterns += [rf"{name} .{{0,400}}?{START}{each}" for each in cells if each]
    wordings = [Wording(re.compile(rf"(?<![\w-]){each}{END}")) for each in patterns]
    # JSONPath, jq and custom columns print a value without its key.
    return wordings + [Wording(re.compile(START + _join(words) + END), f".{key}")] * is_single


def list_described(world: World, witness: Witness) -> list[list[str]]:
    """Return the lines of `kubectl describe` that show a field, each up to the last word that does."""
    content, _ = find_field(world, witness) or ({}, None)
    own, other = (
        [tuple(line.split()) for line in describe_content(world, each).splitlines()]
        for each in (content, _alter(content, witness.field))
    )
    lines = []
    for change, start, end, other_start, _ in SequenceMatcher(None, own, other).get_opcodes():
        if change in ("replace", "delete"):
            for line, altered in zip(own[start:end], [*other[other_start:], ()], strict=False):
                same = common_prefix_length(line[::-1], altered[::-1])
                lines.append(list(line[: len(line) - same] or line))
    # Only the first of several labels or tolerations shares a line with the heading.
    lines += [each[1:] for each in lines if LISTED.match(" ".join(each))]
    return [each for each in lines if _join(each)]


def _list_cells(world: World, content: Json) -> list[str]:
    return row_cells(from_json(content, world.calendar), world.now, True, world.calendar)


def _alter(content: Json, field: str) -> Json:
    """Return a copy of an object in which a field has another value."""
    copy, (*path, last) = deepcopy(content), parse_jsonpath(field)
    key = last.name or last.low
    for parent in find_values(tuple(path), copy):
        if find_values((last,), parent):
            parent[key] = _vary(parent[key])
    return copy


def _vary(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _vary(each) for key, each in value.items()}
    if isinstance(value, list):
        return [_vary(each) for each in value]
    if isinstance(value, str):
        # A quantity stays a quantity, and base64 stays base64.
        return f"1{value}" if value[:1].isdigit() else f"{value}xxxx"
    return not value if isinstance(value, bool) else value + 1


def _flatten(value: Any) -> Iterator[str]:
    """Yield keys and values in the order in which YAML and JSON print them."""
    if isinstance(value, dict):
        for key in sorted(value):
            yield from (key, *_flatten(value[key]))
    elif isinstance(value, list):
        for each in value:
            yield from _flatten(each)
    else:
        yield format_result(value)


def _join(words: list[str]) -> str:
    """Return a pattern for some words, however they're quoted, aligned or wrapped."""
    parts = (part for word in words for part in re.split(r"""[\s"']+""", word))
    kept = (each for each in parts if each and not re.fullmatch(PUNCTUATION, each))
    return PUNCTUATION.join(map(re.escape, kept))


def _compile_phrase(phrase: str) -> re.Pattern[str]:
    # YAML wraps a long message.
    pattern = r"(?:.|\n(?= )){0,200}?".join(_join([part]) for part in phrase.split(GAP))
    pattern = pattern.replace(re.escape(NUMBER), r"(?<![\d.])(\d{1,12}(?:\.\d{1,12})?)")
    return re.compile(rf"(?<!\w){pattern}(?!\w)")
