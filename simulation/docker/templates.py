"""Go templates for --format, limited to the subset commonly used with docker.

Supports fields, `json`, `index`, `len`, `join`, `split`, `lower`, `upper`, `title`, parentheses and a plain
`range`. Anything else is rejected with an error that names it.
"""

import json
import re
from collections.abc import Callable
from typing import Any

from simulation.docker.parser import DockerError, not_simulated_error
from simulation.kernel.messages import phrase
from simulation.kernel.records import Record

ACTION = re.compile(r"\{\{-?\s*(.*?)\s*-?\}\}", re.DOTALL)
RANGE = re.compile(r"\{\{\s*range\s+((?:\.\w+)+)\s*\}\}(.*?)\{\{\s*end\s*\}\}", re.DOTALL)
TOKEN = re.compile(r'\s*(\(|\)|"(?:[^"\\]|\\.)*"|-?\d+|(?:\.\w+)+|\.|\w+)')
FIELD = re.compile(r"[A-Z]\w*")
HTML = {"&": "\\u0026", "<": "\\u003c", ">": "\\u003e"}


class Source(Record):
    """What a template is filled from, as far as errors name it."""

    type: str = ""
    """The client's own type for a row of a list; empty for an object of the engine's API."""


OBJECT = Source()


class _Strange(Exception):
    """An expression that is not known here."""


def render_template(template: str, content: Any, source: Source = OBJECT) -> str:
    """Render a template. Raise DockerError if it is invalid."""
    text = template.replace("\\t", "\t").replace("\\n", "\n")
    if text.count("{{") > text.count("}}"):
        raise _unreadable("unclosed action", source)
    try:
        text = RANGE.sub(
            lambda found: _each(_evaluated(found[1], content, template, source), found[2], source),
            text,
        )
        return ACTION.sub(
            lambda found: _said(_evaluated(found[1], content, template, source)), text
        )
    except _Strange:
        raise not_simulated_error(
            f"--format '{template}'",
            phrase("either", first="--format '{{.Name}}'", second="--format json"),
        ) from None


def _unreadable(why: str, source: Source) -> DockerError:
    begins = "failed to parse template" if source.type else "template parsing error"
    return DockerError(f"{begins}: template: :1: {why}")


def _each(items: Any, inner: str, source: Source) -> str:
    values = items.values() if isinstance(items, dict) else items or ()
    return "".join(render_template(inner, each, source) for each in values)


def _evaluated(expression: str, dot: Any, template: str, source: Source) -> Any:
    tokens = TOKEN.findall(expression)
    if "".join(tokens) != re.sub(r'("(?:[^"\\]|\\.)*")|\s+', r"\1", expression) or not tokens:
        raise _Strange
    value = _pipeline(tokens, dot, lambda path, name: _missing(path, name, template, source))
    if tokens:
        raise _Strange
    return value


Missing = Callable[[str, str], DockerError]


def _pipeline(tokens: list[str], dot: Any, missing: Missing) -> Any:
    """Take a function with what it is given, or one value, off the front of the tokens."""
    if re.fullmatch(r"[a-z]\w*", tokens[0]) and tokens[0] not in ("true", "false"):
        name = tokens.pop(0)
        given = []
        while tokens and tokens[0] != ")":
            given.append(_operand(tokens, dot, missing))
        if name not in FUNCTIONS or not given:
            raise _Strange
        try:
            return FUNCTIONS[name](*given)
        except (TypeError, LookupError, AttributeError):
            raise _Strange from None
    return _operand(tokens, dot, missing)


def _operand(tokens: list[str], dot: Any, missing: Missing) -> Any:
    token = tokens.pop(0)
    if token == "(":
        value = _pipeline(tokens, dot, missing)
        if not tokens or tokens.pop(0) != ")":
            raise _Strange
        return _at(value, tokens.pop(0), missing) if tokens and tokens[0][0] == "." else value
    if token.startswith("."):
        return _at(dot, token, missing)
    if token[0] in '"-' or token.isdigit():
        return json.loads(token)
    raise _Strange


def _at(value: Any, path: str, missing: Missing) -> Any:
    for name in filter(None, path.split(".")):
        if not isinstance(value, dict) or name not in value:
            raise missing(path, name)
        value = value[name]
    return value


def _missing(path: str, name: str, template: str, source: Source) -> DockerError:
    where = f'template: :1:{max(0, template.find(path))}: executing "" at <{path}>'
    if source.type:
        why = f"can't evaluate field {name} in type *{source.type}"
        return DockerError(f"failed to execute template: {where}: {why}")
    # The inspector has begun a line by then.
    return DockerError(f'\ntemplate parsing error: {where}: map has no entry for key "{name}"')


def _index(value: Any, *keys: Any) -> Any:
    for key in keys:
        value = value.get(key) if isinstance(value, dict) else value[key]
    return value


def compact_json(value: Any) -> str:
    """Return JSON as Go writes it."""
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False)


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "index": _index,
    "join": lambda items, between: between.join(items),
    "json": compact_json,
    "len": len,
    "lower": lambda text: text.lower(),
    "split": lambda text, between: text.split(between),
    "title": lambda text: text.title(),
    "upper": lambda text: text.upper(),
}


def _said(value: Any) -> str:
    """Return a value as Go prints it: lists in brackets, maps with their keys, records without."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, list):
        return f"[{' '.join(map(_said, value))}]"
    if isinstance(value, dict) and value and all(map(FIELD.fullmatch, value)):
        return f"{{{' '.join(map(_said, value.values()))}}}"
    if isinstance(value, dict):
        return f"map[{' '.join(f'{key}:{_said(value[key])}' for key in sorted(value))}]"
    return "<no value>" if value is None else str(value)


def render_rows(template: str, rows: list[dict[str, Any]], type: str) -> list[str]:
    """Render one line per row, as JSON or with a template."""
    if template in ("json", "{{json .}}"):
        return [
            "".join(HTML.get(sign, sign) for sign in compact_json(_sorted(row))) for row in rows
        ]
    return [render_template(template, row, Source(type)) for row in rows]


def _sorted(row: dict[str, Any]) -> dict[str, Any]:
    return {name: row[name] for name in sorted(row)}
