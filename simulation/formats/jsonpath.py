"""JSONPath templates and custom columns, in kubectl's dialect.

A template is text with expressions in braces, and `{range …}…{end}` loops. Each expression is parsed
once into steps, which are evaluated against plain JSON values. Nested ranges multiply the work, so one
step count and one output count cover a command's whole output. Follows k8s.io/client-go/util/jsonpath.
"""

import json
import re
from typing import Any

from simulation.formats.errors import TemplateError
from simulation.formats.gotemplate.printing import format_go_syntax, format_go_value
from simulation.formats.limits import (
    COLUMNS_MAX,
    ERROR_DUMP_CHARACTERS_MAX,
    RENDER_CHARACTERS_MAX,
    TEMPLATE_CHARACTERS_MAX,
)
from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.kernel.records import Record, State


class Step(Record):
    """One step of a path: a field, wildcard, index, slice, filter, union or recursive descent."""

    kind: str
    name: str = ""
    low: int | None = None
    high: int | None = None
    stride: int = 1
    operator: str = ""
    operand: Any = None
    inner: tuple[Step, ...] = ()


class EvaluationCost(State):
    """The steps and output that a command has used so far."""

    characters: int = 0
    parsed_paths: dict[str, tuple[Step, ...]] = {}
    """A cache of parsed expressions, because a range evaluates the same ones repeatedly."""

    def count_output(self, text: str) -> str:
        """Count text toward the output limit, and return it. Raise TemplateError if it exceeds the limit."""
        charge(2 + len(text) // 4)
        self.characters += len(text)
        if self.characters > RENDER_CHARACTERS_MAX:
            raise TemplateError(message("output-too-large", program="error"))
        return text

    def steps_of(self, path: str) -> tuple[Step, ...]:
        """Return a path's steps, parsing it on first use."""
        if path not in self.parsed_paths:
            self.parsed_paths[path] = parse_jsonpath(path)
        return self.parsed_paths[path]


LONG_WHITESPACE = re.compile(r"\s{9}")
"""Long runs of whitespace are rejected, because TOKEN would backtrack over its five optional gaps."""

TOKEN = re.compile(
    r"""(?P<deep>\.\.)(?P<deepname>[\w\-/]*|\*)?
      | \.(?P<field>(?:\\.|[^.\[\]\s{}()=<>!'"\\])+)
      | (?P<dot>\.)
      | \[\s*(?P<quoted>'(?:[^'\\]|\\.)*')\s*\]
      | \[\s*(?P<union>'[^']*'(?:\s*,\s*'[^']*')+)\s*\]
      | \[\s*\*\s*\] (?P<star>)
      | \[\s*(?P<low>-?[0-9]{1,18})?\s*(?P<colon>:)?\s*(?P<high>-?[0-9]{1,18})?\s*(?::\s*(?P<stride>[0-9]{1,18}))?\s*\]
      | \[\?\(\s*(?P<filter>(?:[^()'"]|'[^']*'|"[^"]*")*)\s*\)\]
    """,
    re.X,
)
INVALID_INDEX = re.compile(r'\[\s*("[^"]*"|[A-Za-z_][\w.-]*)')
FILTER = re.compile(r"^@?(?P<path>.*?)\s*(?:(?P<op>==|!=|<=|>=|<|>)\s*(?P<value>.+))?$")


def parse_jsonpath(path: str) -> tuple[Step, ...]:
    """Parse a path such as ".items[*].metadata.name" into steps. Raise TemplateError if it is malformed."""
    if len(path) > TEMPLATE_CHARACTERS_MAX or LONG_WHITESPACE.search(path):
        raise TemplateError(message("template-too-long"))
    text = path.strip().removeprefix("$").removeprefix("@")
    if text and text[0] not in ".[":
        text = "." + text
    steps: list[Step] = []
    position = 0
    while position < len(text):
        match = TOKEN.match(text, position)
        name = INVALID_INDEX.match(text, position)
        if name is not None:
            # A name in brackets must be in single quotes.
            raise TemplateError(
                f"error: error parsing jsonpath {{{path}}}, invalid array index {name[1]}"
            )
        if match is None or match.end() == position:
            raise TemplateError(
                f"error: error parsing jsonpath {{{path}}}, unrecognized character in action: "
                f"U+{ord(text[position]):04X} {text[position]!r}"
            )
        position = match.end()
        step = _parse_step(match)
        if step is not None:
            steps.append(step)
    return tuple(steps)


def _parse_step(match: re.Match[str]) -> Step | None:
    group = match.groupdict()
    if group["deep"]:
        return Step("deep", group["deepname"] or "*")
    if group["field"]:
        name = re.sub(r"\\(.)", r"\1", group["field"])
        return Step("star") if name == "*" else Step("field", name)
    if group["dot"]:
        return None
    if group["quoted"]:
        return Step("field", re.sub(r"\\(.)", r"\1", group["quoted"][1:-1]))
    if group["union"]:
        paths = re.findall(r"'([^']*)'", group["union"])
        return Step(
            "union", inner=tuple(Step("path", inner=parse_jsonpath(each)) for each in paths)
        )
    if group["star"] is not None:
        return Step("star")
    if group["filter"] is not None:
        return _parse_filter(group["filter"])
    low = int(group["low"]) if group["low"] else None
    high = int(group["high"]) if group["high"] else None
    if group["colon"]:
        stride = int(group["stride"] or 1)
        if stride < 1:
            raise TemplateError("error: error executing jsonpath: step must be > 0")
        return Step("slice", "", low, high, stride)
    return Step("index", "", low or 0)


def _parse_filter(text: str) -> Step:
    match = FILTER.match(text.strip())
    if match is None:
        raise TemplateError(f"error: error parsing jsonpath, unrecognized filter ?({text})")
    operand: Any = match["value"]
    if operand is not None:
        operand = operand.strip()
        if operand[:1] in "'\"" and operand[-1:] == operand[:1]:
            operand = operand[1:-1]
        elif operand in ("true", "false"):
            operand = operand == "true"
        elif re.fullmatch(r"-?[0-9]{1,18}", operand):
            operand = int(operand)
    return Step(
        "filter", operator=match["op"] or "", operand=operand, inner=parse_jsonpath(match["path"])
    )


def find_values(
    steps: tuple[Step, ...], value: Any, cost: EvaluationCost | None = None
) -> list[Any]:
    """Return all values that a path matches. A missing field matches nothing."""
    cost = cost or EvaluationCost()
    matches = [value]
    for step in steps:
        if step.kind == "union":
            # Return all matches of the first path, then all matches of the second, and so on.
            paths = [item.inner for item in step.inner]
            matches = [
                match
                for path in paths
                for item in matches
                for match in find_values(path, item, cost)
            ]
            continue
        next_values: list[Any] = []
        for item in matches:
            step_matches = _EVALUATORS[step.kind](step, item, cost)
            charge(3 + len(step_matches))
            next_values += step_matches
        matches = next_values
    return matches


def _eval_field(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    if isinstance(value, dict) and step.name in value:
        return [value[step.name]]
    return []


def _eval_wildcard(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    if isinstance(value, list):
        return value
    return [value[key] for key in sorted(value)] if isinstance(value, dict) else []


class EvaluationError(TemplateError):
    """A valid template failed during evaluation, for example on an index that is out of bounds."""

    def __init__(self, why: str) -> None:
        super().__init__(f"error: error executing jsonpath: {why}")
        self.reason = why


def _eval_index(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    if not isinstance(value, list):
        return []
    assert step.low is not None
    if not -len(value) <= step.low < len(value):
        raise EvaluationError(f"array index out of bounds: index {step.low}, length {len(value)}")
    return [value[step.low]]


def _eval_slice(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    return value[step.low : step.high : step.stride] if isinstance(value, list) else []


def _eval_recursive(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    matches: list[Any] = []
    stack = [value]
    while stack:
        # Depth first, like client-go: all of one item's matches come before the next item's.
        node = stack.pop()
        if isinstance(node, dict):
            if step.name == "*":
                matches += [node[key] for key in sorted(node)]
            elif step.name in node:
                matches.append(node[step.name])
            stack += [node[key] for key in sorted(node, reverse=True)]
        elif isinstance(node, list):
            stack += reversed(node)
        charge(3)
    return matches


def _eval_filter(step: Step, value: Any, cost: EvaluationCost) -> list[Any]:
    items = value if isinstance(value, list) else [value]
    return [item for item in items if _passes_filter(step, item, cost)]


def _passes_filter(step: Step, item: Any, cost: EvaluationCost) -> bool:
    values = find_values(step.inner, item, cost)
    if not step.operator:
        return bool(values)
    if not values:
        return False
    left, right = values[0], step.operand
    if step.operator == "==":
        return bool(left == right)
    if step.operator == "!=":
        return bool(left != right)
    if not (isinstance(left, int | float) and isinstance(right, int | float)):
        return False
    results = {"<": left < right, "<=": left <= right, ">": left > right, ">=": left >= right}
    return results[step.operator]


_EVALUATORS = {
    "field": _eval_field,
    "star": _eval_wildcard,
    "index": _eval_index,
    "slice": _eval_slice,
    "deep": _eval_recursive,
    "filter": _eval_filter,
}


def format_result(value: Any) -> str:
    """Return a value as kubectl prints it inside a template."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return "true" if value else "false"
    if value is None:
        return ""
    if isinstance(value, dict | list):
        return compact_json(value)
    return str(value)


def compact_json(value: Any) -> str:
    """Return JSON without spaces, keys sorted, as Go's encoder prints maps."""
    if isinstance(value, dict):
        inner = ",".join(f"{_quote(key)}:{compact_json(value[key])}" for key in sorted(value))
        return "{" + inner + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(compact_json, value)) + "]"
    if isinstance(value, str):
        return _quote(value)
    if value is None:
        return "null"
    return format_result(value)


HTML_ESCAPES = str.maketrans({each: f"\\u{ord(each):04x}" for each in "&<>\u2028\u2029"})
"""Characters that Go's JSON encoder escapes so that its output is safe to embed in HTML."""


def _quote(text: str) -> str:
    escaped = (
        text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n").replace("\t", "\\t")
    )
    return f'"{escaped.translate(HTML_ESCAPES)}"'


def render_jsonpath(template: str, value: Any) -> str:
    """Render a JSONPath template with a value. Raise TemplateError if it is malformed."""
    if len(template) > TEMPLATE_CHARACTERS_MAX:
        raise TemplateError(message("template-too-long"))
    parts = _split_expressions(template)
    depth = 0
    for is_expression, text in parts:
        if is_expression:
            depth += _depth_change(text)
        if depth < 0:
            raise TemplateError(
                f"error: error parsing jsonpath {template}, not in range, nothing to end"
            )
    try:
        return _render(parts, 0, value, value, EvaluationCost())[0]
    except EvaluationError as error:
        raise TemplateError(_execution_error(template, value, error.reason)) from None


def _depth_change(expression: str) -> int:
    """Return 1 if an expression opens a range, -1 if it closes one, and 0 otherwise."""
    if expression.startswith("range"):
        return 1
    return -1 if expression == "end" else 0


def _execution_error(template: str, value: Any, why: str) -> str:
    """Return kubectl's error for a failed evaluation, including its dump of the template and the object."""
    quoted = json.dumps(template, ensure_ascii=False)
    return (
        f"error: error executing jsonpath {quoted}: Error executing template: {why}. Printing more "
        f"information for debugging the template:\n\ttemplate was:\n\t\t{template}\n\tobject given "
        f"to jsonpath engine was:\n\t\t{format_go_syntax(value)[:ERROR_DUMP_CHARACTERS_MAX]}\n\n"
    )


def _split_expressions(template: str) -> list[tuple[bool, str]]:
    """Split a template into (is an expression, text) parts."""
    parts: list[tuple[bool, str]] = []
    position = 0
    while position < len(template):
        begin = template.find("{", position)
        if begin < 0:
            parts.append((False, template[position:]))
            break
        if begin > position:
            parts.append((False, template[position:begin]))
        end = _find_closing_brace(template, begin)
        if end < 0:
            remainder = template[begin:]
            reason = (
                "unterminated array"
                if remainder.count("[") > remainder.count("]")
                else "unclosed action"
            )
            raise TemplateError(f"error: error parsing jsonpath {template}, {reason}")
        parts.append((True, template[begin + 1 : end].strip()))
        position = end + 1
    return parts


def _find_closing_brace(template: str, begin: int) -> int:
    quote = ""
    for position in range(begin + 1, len(template)):
        char = template[position]
        if quote:
            if char == quote and template[position - 1] != "\\":
                quote = ""
        elif char in "'\"":
            quote = char
        elif char == "}":
            return position
    return -1


def _render(
    parts: list[tuple[bool, str]], position: int, root: Any, current: Any, cost: EvaluationCost
) -> tuple[str, int]:
    """Render the parts from `position` up to the matching `end`. Return the text and the position after it."""
    out: list[str] = []
    while position < len(parts):
        charge(3)
        is_expression, text = parts[position]
        position += 1
        if not is_expression:
            out.append(cost.count_output(text))
        elif text == "end":
            return "".join(out), position
        elif text.startswith("range"):
            end = position
            path = text.removeprefix("range")
            _reject_bare_identifier(path.strip())
            items = find_values(cost.steps_of(path), _path_root(path, root, current), cost)
            for item in items:
                inner, end = _render(parts, position, root, item, cost)
                out.append(inner)
            position = end if items else _skip_range(parts, position)
        elif text in ("true", "false"):
            out.append(cost.count_output(text))
        elif text[:1] in "'\"":
            out.append(cost.count_output(_literal(text)))
        else:
            _reject_bare_identifier(text)
            values = find_values(cost.steps_of(text), _path_root(text, root, current), cost)
            out.append(" ".join(cost.count_output(format_result(each)) for each in values))
    return "".join(out), position


def _reject_bare_identifier(path: str) -> None:
    """Raise EvaluationError if a path starts with a name instead of a dot, as in {metadata.name}."""
    match = re.match(r"[A-Za-z]\w*", path)
    if match:
        raise EvaluationError(f"unrecognized identifier {match[0]}")


def _skip_range(parts: list[tuple[bool, str]], position: int) -> int:
    """Return the index after a range's {end}, to skip a range that has no items."""
    depth = 1
    while position < len(parts) and depth:
        is_expression, text = parts[position]
        if is_expression:
            depth += _depth_change(text)
        position += 1
    return position


def _path_root(text: str, root: Any, current: Any) -> Any:
    return root if text.strip().startswith("$") else current


def _literal(text: str) -> str:
    body = text[1:-1]
    return body.replace("\\n", "\n").replace("\\t", "\t").replace('\\"', '"').replace("\\\\", "\\")


def parse_custom_columns(specification: str) -> list[tuple[str, tuple[Step, ...]]]:
    """Parse "NAME:.metadata.name,…" into (header, path) pairs."""
    if not specification:
        raise TemplateError("error: custom-columns format specified but no custom columns given")
    if len(specification) > TEMPLATE_CHARACTERS_MAX:
        raise TemplateError(message("template-too-long"))
    columns = []
    parts = re.split(r",(?![^\[]*\])", specification)
    if len(parts) > COLUMNS_MAX:
        raise TemplateError(message("too-many-columns", limit=COLUMNS_MAX))
    for part in parts:
        header, colon, path = part.partition(":")
        if not colon:
            raise TemplateError(
                f"error: unexpected custom-columns spec: {part}, expected <header>:<json-path-expr>"
            )
        columns.append((header, parse_jsonpath(path.strip().strip("{}"))))
    return columns


def format_column(steps: tuple[Step, ...], value: Any, cost: EvaluationCost | None = None) -> str:
    """Return the cell of a custom column."""
    cost = cost or EvaluationCost()
    values = find_values(steps, value, cost)
    return ",".join(cost.count_output(format_go_value(each)) for each in values) or "<none>"
