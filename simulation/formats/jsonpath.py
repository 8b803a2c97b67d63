"""JSONPath templates and custom columns, in kubectl's dialect.

A template is text with expressions in braces, and `{range …}…{end}` loops. Each expression is parsed once
into steps, which are evaluated against plain JSON values. Nested ranges multiply the work, so one step count
and one output count cover a command's whole output.
"""

import json
import re
from typing import Any

from simulation.formats.errors import TemplateError
from simulation.formats.gotemplate.functions import format_go_syntax, format_go_value
from simulation.formats.limits import (
    COLUMNS_MAX,
    EXPLAINED_CHARACTERS_MAX,
    RENDER_CHARACTERS_MAX,
    TEMPLATE_CHARACTERS_MAX,
)
from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.kernel.records import Record, State


class Step(Record):
    """One step of a path: into a field, an index, a slice, a filter, everything below."""

    sort: str
    name: str = ""
    low: int | None = None
    high: int | None = None
    stride: int = 1
    operator: str = ""
    wanted: Any = None
    inner: tuple["Step", ...] = ()


class EvaluationCost(State):
    """The steps and output that a command has used so far."""

    characters: int = 0
    read: dict[str, tuple[Step, ...]] = {}
    """Expressions that have been read already: a range passes the same one again and again."""

    def print(self, text: str) -> str:
        """Count what is printed and return it; raise TemplateError if it is too much."""
        charge(2 + len(text) // 4)
        self.characters += len(text)
        if self.characters > RENDER_CHARACTERS_MAX:
            raise TemplateError(message("output-too-large", program="error"))
        return text

    def steps_of(self, path: str) -> tuple[Step, ...]:
        """Return the steps of a path, which is read once."""
        if path not in self.read:
            self.read[path] = parse_jsonpath(path)
        return self.read[path]


BLANKS = re.compile(r"\s{9}")
"""Blanks may stand at five places within brackets, and a pattern tries every way to share them out."""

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
NO_INDEX = re.compile(r'\[\s*("[^"]*"|[A-Za-z_][\w.-]*)')
FILTER = re.compile(r"^@?(?P<path>.*?)\s*(?:(?P<op>==|!=|<=|>=|<|>)\s*(?P<value>.+))?$")


def parse_jsonpath(path: str) -> tuple[Step, ...]:
    """Parse a path such as ".items[*].metadata.name" into steps. Raise TemplateError if it is malformed."""
    if len(path) > TEMPLATE_CHARACTERS_MAX or BLANKS.search(path):
        raise TemplateError(message("template-too-long"))
    text = path.strip().removeprefix("$").removeprefix("@")
    if text and text[0] not in ".[":
        text = "." + text
    steps: list[Step] = []
    position = 0
    while position < len(text):
        found = TOKEN.match(text, position)
        name = NO_INDEX.match(text, position)
        if name is not None:
            # A name in brackets must be in single quotes.
            raise TemplateError(
                f"error: error parsing jsonpath {{{path}}}, invalid array index {name[1]}"
            )
        if found is None or found.end() == position:
            raise TemplateError(
                f"error: error parsing jsonpath {{{path}}}, unrecognized character in action: "
                f"U+{ord(text[position]):04X} {text[position]!r}"
            )
        position = found.end()
        step = _step(found)
        if step is not None:
            steps.append(step)
    return tuple(steps)


def _step(found: re.Match[str]) -> Step | None:
    group = found.groupdict()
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
        return _filter(group["filter"])
    low = int(group["low"]) if group["low"] else None
    high = int(group["high"]) if group["high"] else None
    if group["colon"]:
        stride = int(group["stride"] or 1)
        if stride < 1:
            raise TemplateError("error: error executing jsonpath: step must be > 0")
        return Step("slice", "", low, high, stride)
    return Step("index", "", low or 0)


def _filter(text: str) -> Step:
    found = FILTER.match(text.strip())
    if found is None:
        raise TemplateError(f"error: error parsing jsonpath, unrecognized filter ?({text})")
    wanted: Any = found["value"]
    if wanted is not None:
        wanted = wanted.strip()
        if wanted[:1] in "'\"" and wanted[-1:] == wanted[:1]:
            wanted = wanted[1:-1]
        elif wanted in ("true", "false"):
            wanted = wanted == "true"
        elif re.fullmatch(r"-?[0-9]{1,18}", wanted):
            wanted = int(wanted)
    return Step(
        "filter", operator=found["op"] or "", wanted=wanted, inner=parse_jsonpath(found["path"])
    )


def find_values(
    steps: tuple[Step, ...], value: Any, walk: EvaluationCost | None = None
) -> list[Any]:
    """Return all values that a path matches. A missing field matches nothing."""
    walk = walk or EvaluationCost()
    found = [value]
    for step in steps:
        if step.sort == "union":
            # All that the first path leads to, then all that the second does.
            paths = [each.inner for each in step.inner]
            found = [
                one for path in paths for each in found for one in find_values(path, each, walk)
            ]
            continue
        further: list[Any] = []
        for each in found:
            reached = _WALK[step.sort](step, each, walk)
            charge(3 + len(reached))
            further += reached
        found = further
    return found


def _field(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    if isinstance(value, dict) and step.name in value:
        return [value[step.name]]
    return []


def _star(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    if isinstance(value, list):
        return value
    return [value[key] for key in sorted(value)] if isinstance(value, dict) else []


class Broken(TemplateError):
    """A template that can be read and leads nowhere, as to an item that a list has not."""

    def __init__(self, why: str) -> None:
        super().__init__(f"error: error executing jsonpath: {why}")
        self.why = why


def _index(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    if not isinstance(value, list):
        return []
    assert step.low is not None
    if not -len(value) <= step.low < len(value):
        raise Broken(f"array index out of bounds: index {step.low}, length {len(value)}")
    return [value[step.low]]


def _slice(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    return value[step.low : step.high : step.stride] if isinstance(value, list) else []


def _deep(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    found: list[Any] = []
    waiting = [value]
    while waiting:
        # Depth first, as client-go walks: all of one item before anything of the next.
        each = waiting.pop()
        if isinstance(each, dict):
            if step.name == "*":
                found += [each[key] for key in sorted(each)]
            elif step.name in each:
                found.append(each[step.name])
            waiting += [each[key] for key in sorted(each, reverse=True)]
        elif isinstance(each, list):
            waiting += reversed(each)
        charge(3)
    return found


def _matching(step: Step, value: Any, walk: EvaluationCost) -> list[Any]:
    items = value if isinstance(value, list) else [value]
    return [each for each in items if _holds(step, each, walk)]


def _holds(step: Step, each: Any, walk: EvaluationCost) -> bool:
    values = find_values(step.inner, each, walk)
    if not step.operator:
        return bool(values)
    if not values:
        return False
    left, right = values[0], step.wanted
    if step.operator in ("==", "!="):
        return (left == right) == (step.operator == "==")
    if not (isinstance(left, int | float) and isinstance(right, int | float)):
        return False
    return {"<": left < right, "<=": left <= right, ">": left > right, ">=": left >= right}[
        step.operator
    ]


_WALK = {
    "field": _field,
    "star": _star,
    "index": _index,
    "slice": _slice,
    "deep": _deep,
    "filter": _matching,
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
        inner = ",".join(f"{_quoted(key)}:{compact_json(value[key])}" for key in sorted(value))
        return "{" + inner + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(compact_json, value)) + "]"
    if isinstance(value, str):
        return _quoted(value)
    if value is None:
        return "null"
    return format_result(value)


HTML_ESCAPES = str.maketrans({each: f"\\u{ord(each):04x}" for each in "&<>\u2028\u2029"})
"""Characters that Go's JSON encoder escapes so that its output is safe to embed in HTML."""


def _quoted(text: str) -> str:
    escaped = (
        text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n").replace("\t", "\\t")
    )
    return f'"{escaped.translate(HTML_ESCAPES)}"'


def render_jsonpath(template: str, value: Any) -> str:
    """Render a JSONPath template with a value. Raise TemplateError if it is malformed."""
    if len(template) > TEMPLATE_CHARACTERS_MAX:
        raise TemplateError(message("template-too-long"))
    parts = _parts(template)
    depth = 0
    for is_expression, text in parts:
        depth += is_expression and text.startswith("range")
        depth -= is_expression and text == "end"
        if depth < 0:
            raise TemplateError(
                f"error: error parsing jsonpath {template}, not in range, nothing to end"
            )
    try:
        return _render(parts, 0, value, value, EvaluationCost())[0]
    except Broken as trouble:
        raise TemplateError(_explained(template, value, trouble.why)) from None


def _explained(template: str, value: Any, why: str) -> str:
    """Return kubectl's words about a template that broke off, and what it prints to help."""
    quoted = json.dumps(template, ensure_ascii=False)
    return (
        f"error: error executing jsonpath {quoted}: Error executing template: {why}. Printing more "
        f"information for debugging the template:\n\ttemplate was:\n\t\t{template}\n\tobject given "
        f"to jsonpath engine was:\n\t\t{format_go_syntax(value)[:EXPLAINED_CHARACTERS_MAX]}\n\n"
    )


def _parts(template: str) -> list[tuple[bool, str]]:
    """Split into (is an expression, text)."""
    parts: list[tuple[bool, str]] = []
    position = 0
    while position < len(template):
        begin = template.find("{", position)
        if begin < 0:
            parts.append((False, template[position:]))
            break
        if begin > position:
            parts.append((False, template[position:begin]))
        end = _closing(template, begin)
        if end < 0:
            left = template[begin:]
            what = "unterminated array" if left.count("[") > left.count("]") else "unclosed action"
            raise TemplateError(f"error: error parsing jsonpath {template}, {what}")
        parts.append((True, template[begin + 1 : end].strip()))
        position = end + 1
    return parts


def _closing(template: str, begin: int) -> int:
    quote = ""
    for position in range(begin + 1, len(template)):
        letter = template[position]
        if quote:
            if letter == quote and template[position - 1] != "\\":
                quote = ""
        elif letter in "'\"":
            quote = letter
        elif letter == "}":
            return position
    return -1


def _render(
    parts: list[tuple[bool, str]], at: int, root: Any, here: Any, walk: EvaluationCost
) -> tuple[str, int]:
    out: list[str] = []
    while at < len(parts):
        charge(3)
        is_expression, text = parts[at]
        at += 1
        if not is_expression:
            out.append(walk.print(text))
        elif text == "end":
            return "".join(out), at
        elif text.startswith("range"):
            end = at
            _refuse_identifier(text[5:].strip())
            items = find_values(walk.steps_of(text[5:]), _base(text[5:], root, here), walk)
            for item in items:
                inner, end = _render(parts, at, root, item, walk)
                out.append(inner)
            at = end if items else _after(parts, at)
        elif text in ("true", "false"):
            out.append(walk.print(text))
        elif text[:1] in "'\"":
            out.append(walk.print(_literal(text)))
        else:
            _refuse_identifier(text)
            values = find_values(walk.steps_of(text), _base(text, root, here), walk)
            out.append(" ".join(walk.print(format_result(each)) for each in values))
    return "".join(out), at


def _refuse_identifier(path: str) -> None:
    """Raise Broken if a path begins with a name and no dot, as in {metadata.name}."""
    found = re.match(r"[A-Za-z]\w*", path)
    if found:
        raise Broken(f"unrecognized identifier {found[0]}")


def _after(parts: list[tuple[bool, str]], at: int) -> int:
    """Return where a range ends that nothing goes through."""
    depth = 1
    while at < len(parts) and depth:
        is_expression, text = parts[at]
        depth += is_expression and text.startswith("range")
        depth -= is_expression and text == "end"
        at += 1
    return at


def _base(text: str, root: Any, here: Any) -> Any:
    return root if text.strip().startswith("$") else here


def _literal(text: str) -> str:
    body = text[1:-1]
    return body.replace("\\n", "\n").replace("\\t", "\t").replace('\\"', '"').replace("\\\\", "\\")


def parse_custom_columns(specification: str) -> list[tuple[str, tuple[Step, ...]]]:
    """Return (header, path) of "-o custom-columns=NAME:.metadata.name,…"."""
    if not specification:
        raise TemplateError("error: custom-columns format specified but no custom columns given")
    if len(specification) > TEMPLATE_CHARACTERS_MAX:
        raise TemplateError(message("template-too-long"))
    found = []
    parts = re.split(r",(?![^\[]*\])", specification)
    if len(parts) > COLUMNS_MAX:
        raise TemplateError(message("too-many-columns", limit=COLUMNS_MAX))
    for part in parts:
        header, colon, path = part.partition(":")
        if not colon:
            raise TemplateError(
                f"error: unexpected custom-columns spec: {part}, expected <header>:<json-path-expr>"
            )
        found.append((header, parse_jsonpath(path.strip().strip("{}"))))
    return found


def format_column(steps: tuple[Step, ...], value: Any, walk: EvaluationCost | None = None) -> str:
    """Return the cell of a custom column."""
    walk = walk or EvaluationCost()
    values = find_values(steps, value, walk)
    return ",".join(walk.print(format_go_value(each)) for each in values) or "<none>"
