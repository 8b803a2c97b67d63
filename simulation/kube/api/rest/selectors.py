"""Label and field selector parser: `app=web,tier in (a, b)`, `status.phase!=Running`.

Follows apimachinery/pkg/labels and pkg/fields. Each kind lists its selectable fields in `KindInfo.selectable`.
"""

import re
from collections.abc import Iterator
from typing import Any

from simulation.kube.api.serialization.codec import fields_of
from simulation.kube.objects.field_errors import validate_label_key, validate_label_value
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.meta import LabelSelector, SelectorExpression
from simulation.kube.rules.pods import matches_selector
from simulation.kube.store.writes import Refused

TOKEN = re.compile(r"\s*(==|!=|[=!<>(),]|[^\s=!<>(),]+)")
OPERATORS = {
    **{"=": "In", "==": "In", "!=": "NotIn", "in": "In", "notin": "NotIn"},
    **{"<": "Lt", ">": "Gt"},
}
SIGNS = frozenset(["=", "==", "!=", "!", "<", ">", "(", ")", ","])
BINARY = "in, notin, =, ==, !=, gt, lt"
FIELD = re.compile(r"([^=!]+)(!=|==?)\s*(.*)")
OF_ALL_KINDS = ("metadata.name", "metadata.namespace")


class SelectorError(ValueError):
    """A selector is invalid. The message is the API server's response."""

    def __init__(self, message: str) -> None:
        super().__init__(message)
        self.refused = Refused(400, "BadRequest", message)


def parse_label_selector(text: str) -> LabelSelector:
    """Parse a label selector. Raise SelectorError if it is invalid."""
    return LabelSelector(match_expressions=tuple(_Parser(text).expressions()))


class _Parser:
    """Reads a selector sign by sign, as Parser of apimachinery/pkg/labels does, with its complaints."""

    def __init__(self, text: str) -> None:
        self.tokens = [*TOKEN.findall(text), ""]
        self.at = 0

    def next(self) -> str:
        """Consume and return the next token, or an empty string at the end."""
        token = self.tokens[self.at]
        self.at = min(self.at + 1, len(self.tokens) - 1)
        return token

    def expressions(self) -> Iterator[SelectorExpression]:
        """Yield what is asked for, one after the other; raise BadSelector."""
        token = self.tokens[self.at]
        while token:
            if token in SIGNS - {"!"}:
                raise SelectorError(f"found '{token}', expected: !, identifier, or 'end of string'")
            try:
                yield self.expression()
            except SelectorError as bad:
                raise SelectorError(f"unable to parse requirement: {bad}") from None
            end = self.next()
            token = self.tokens[self.at]
            if end not in ("", ","):
                raise SelectorError(f"found '{end}', expected: ',' or 'end of string'")
            if end and (not token or token in SIGNS - {"!"}):
                raise SelectorError(f"found '{token}', expected: identifier after ','")

    def expression(self) -> SelectorExpression:
        """Return one thing that is asked for; raise BadSelector."""
        key = self.next()
        is_missing = key == "!"
        key = self.next() if is_missing else key
        if not key or key in SIGNS:
            raise SelectorError(f"found '{key}', expected: identifier")
        for _, text in validate_label_key("<nil>", key):
            raise SelectorError(text)
        if is_missing or self.tokens[self.at] in ("", ","):
            return SelectorExpression(key, "DoesNotExist" if is_missing else "Exists", ())
        operator = self.next()
        if operator not in OPERATORS:
            raise SelectorError(f"found '{operator}', expected: {BINARY}")
        values = self.listed() if operator in ("in", "notin") else (self.exact(),)
        for number, value in enumerate(values):
            for _, text in validate_label_value(f"values[{number}][{key}]", value):
                raise SelectorError(text)
        return SelectorExpression(key, OPERATORS[operator], values)

    def exact(self) -> str:
        """Return the one value behind an operator, which may be empty; raise BadSelector."""
        if self.tokens[self.at] in ("", ","):
            return ""
        value = self.next()
        if value in SIGNS:
            raise SelectorError(f"found '{value}', expected: identifier")
        return value

    def listed(self) -> tuple[str, ...]:
        """Return the values in brackets; raise BadSelector."""
        token = self.next()
        if token != "(":
            raise SelectorError(f"found '{token}' expected: '('")
        values, value = [], ""
        while (token := self.next()) != ")":
            if token == ",":
                values.append(value)
                value = ""
            elif not token or token in SIGNS or value:
                raise SelectorError(f"found '{token}', expected: ',' or ')'")
            else:
                value = token
        return tuple(sorted({*values, value}))


def select_objects(
    objects: list[AnyObject], kind: str, labels: str = "", fields: str = ""
) -> list[AnyObject]:
    """Return the objects that match both selectors. Raise SelectorError."""
    info = KINDS[kind]
    asked = (
        f'Unable to find "{info.located}" that match label selector "{labels}", field selector '
        f'"{fields}": '
    )
    if labels:
        try:
            selector = parse_label_selector(labels)
        except SelectorError as bad:
            raise SelectorError(f"{asked}{bad}") from None
        objects = [each for each in objects if matches_selector(selector, each.metadata.labels)]
    for part in filter(None, fields.split(",")):
        found = FIELD.fullmatch(part)
        if found is None:
            raise SelectorError(f"invalid field selector {part!r}; can't understand it")
        name, operator, wanted = found[1].strip(), found[2], found[3]
        if name not in (*OF_ALL_KINDS, *info.selectable):
            text = f"field label not supported: {name}"
            if not info.selectable:
                text = f'"{name}" is not a known field selector: only "metadata.name", "metadata.namespace"'
            raise SelectorError(f"{asked}{text}")
        is_meant = operator != "!="
        objects = [each for each in objects if (_text_at(each, name) == wanted) == is_meant]
    return objects


def _text_at(obj: AnyObject, path: str) -> str:
    """Return what lies at a path of the API, as the API server compares it."""
    value: Any = obj
    for name in path.split("."):
        struct: type = type(value)
        value = getattr(value, fields_of(struct)[name][0])
    return str(value).lower() if isinstance(value, bool) else str(value)
