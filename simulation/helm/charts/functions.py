"""The template functions that Helm adds to Sprig's to convert between formats."""

from collections.abc import Callable
from typing import Any

from simulation.formats.errors import UnsupportedTemplate
from simulation.formats.gotemplate.values import TYPE_NAMES, Functions, to_plain, to_unicode
from simulation.helm.charts.documents import (
    JSON_TYPES,
    format_yaml,
    parse_document,
    parse_json,
    type_error,
    with_floats,
)
from simulation.helm.errors import HelmError
from simulation.kernel.messages import not_simulated


def _to_yaml(value: Any) -> str:
    return format_yaml(to_plain(value)).removesuffix("\n")


def _from_yaml(text: str, kind: type) -> Any:
    value = parse_document(text)
    if value is not None and not isinstance(value, kind):
        raise type_error(value, TYPE_NAMES[kind])
    return with_floats(value)


def _from_json(text: str, kind: type) -> Any:
    value, end = parse_json(text, len(text) - len(text.lstrip()))
    if rest := text[end:].strip():
        raise HelmError(f"invalid character '{rest[0]}' after top-level value")
    if value is not None and not isinstance(value, kind):
        found, wanted = JSON_TYPES[type(value)], TYPE_NAMES[kind]
        raise HelmError(f"json: cannot unmarshal {found} into Go value of type {wanted}")
    return value


def _reader(parse: Callable[[str, type], Any], kind: type) -> Callable[[str], Any]:
    """Return a function that puts a parse error in its result, where a template can check for it."""

    def read(text: str) -> Any:
        try:
            return parse(to_unicode(text), kind) or kind()
        except HelmError as error:
            return {"Error": error.reason} if kind is dict else [error.reason]

    return read


def _missing(name: str) -> Callable[..., Any]:
    def refuse(*_: Any) -> Any:
        raise UnsupportedTemplate(not_simulated(name))

    return refuse


FORMAT_FUNCTIONS: Functions = {
    "toYaml": _to_yaml,
    "mustToYaml": _to_yaml,
    "fromYaml": _reader(_from_yaml, dict),
    "fromYamlArray": _reader(_from_yaml, list),
    "fromJson": _reader(_from_json, dict),
    "fromJsonArray": _reader(_from_json, list),
    **{name: _missing(name) for name in ("toYamlPretty", "toToml", "mustToToml", "fromToml")},
}
