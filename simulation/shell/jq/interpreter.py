"""jq interpreter. Each filter maps one value to any number of values.

A value carries its path, the keys that lead to it from the input, for as long as it has one. Updates (`|=`,
`del`) therefore find their targets with the same traversal as reads.
"""

import json
import sys
from bisect import bisect_left
from collections.abc import Callable, Iterator
from typing import Any

from simulation.kernel.budget import (
    charge,
    charge_characters,
    charge_each,
    charge_text,
    charge_value,
)
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.shell.errors import CommandError
from simulation.shell.jq.builtin_names import JQ_BUILTINS
from simulation.shell.jq.parser import Node
from simulation.shell.limits import JQ_CALLS_MAX, SHELL_VALUE_CHARACTERS_MAX

Path = tuple[Any, ...] | None
Pair = tuple[Path, Any]
"""A value's path, or None if it has none, and the value itself."""
LARGEST_FLOAT = sys.float_info.max


class JqError(CommandError):
    """A runtime error, which `try` and `?` can catch."""

    def __init__(self, text: str, value: Any = None) -> None:
        super().__init__(f"jq: error (at <stdin>:0): {text}", 5)
        self.value = text if value is None else value


class JqLimitError(CommandError):
    """The program exceeded a limit. It can't catch this error."""


class Break(Exception):
    """Stops a generator that has produced enough values."""


class Closure(Record):
    """A filter passed as an argument, with the environment of its call site."""

    node: Node
    env: Env


class Function(Record):
    """A function that the program defines."""

    parameters: tuple[str, ...]
    body: Node
    env: Env


Env = dict[str, Any]
"""The bindings in scope: variables ($x), functions (f/1) and filter arguments (f/0)."""
Call = Callable[["Interpreter", Pair, tuple[Node, ...], Env], Iterator[Pair]]


class Interpreter:
    """Runs one program."""

    def __init__(self, functions: dict[str, Call]) -> None:
        self.functions, self.call_depth = functions, 0

    def values(self, node: Node, value: Any, env: Env) -> Iterator[Any]:
        """Yield a filter's outputs, without their paths."""
        for _, each in self.run(node, (None, value), env):
            yield each

    def run(self, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
        """Yield a filter's outputs as (path, value) pairs."""
        charge(3)
        return EVALUATORS[node[0]](self, node, pair, env)

    def first(self, node: Node, value: Any, env: Env) -> Any:
        """Return a filter's first output, or null if it has none."""
        return next(self.values(node, value, env), None)


def _identity(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield pair


def _literal(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, node[1]


def _pipe(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for each in jq.run(node[1], pair, env):
        yield from jq.run(node[2], each, env)


def _comma(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield from jq.run(node[1], pair, env)
    yield from jq.run(node[2], pair, env)


def extend_path(path: Path, key: Any) -> Path:
    """Return the path to a child of a value."""
    charge(2 + len(path or ()) // 2)
    return None if path is None else (*path, key)


def index_value(value: Any, key: Any) -> Any:
    """Index a value with a key, an index or a slice. Raise JqError if the types don't match."""
    if isinstance(value, dict) and isinstance(key, str):
        return value.get(key)
    is_number = isinstance(key, int | float) and not isinstance(key, bool)
    if isinstance(value, list) and is_number:
        index = int(key)
        return value[index] if -len(value) <= index < len(value) else None
    if isinstance(value, list | str) and isinstance(key, dict):
        return charge_allocation(value[key.get("start") : key.get("end")])
    if value is None and (isinstance(key, str) or is_number):
        return None
    description = f'"{key}"' if isinstance(key, str) else type_name(key)
    if isinstance(key, str) and type_name(value) == "array":
        description = f"string {description}"
    raise JqError(f"Cannot index {type_name(value)} with {description}")


def _index(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in jq.run(node[1], pair, env):
        for key in jq.values(node[2], pair[1], env):
            yield extend_path(path, key), index_value(value, key)


def _slice(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in jq.run(node[1], pair, env):
        begin, end = (jq.first(each, pair[1], env) for each in node[2:4])
        if value is not None and not isinstance(value, list | str):
            raise JqError(f"Cannot index {type_name(value)} with object")
        key = {"start": begin, "end": end}
        yield extend_path(path, key), None if value is None else charge_allocation(value[begin:end])


def entries_of(value: Any) -> list[tuple[Any, Any]]:
    """Return the keys and values of an array or object; raise JqError for other types."""
    if isinstance(value, list | dict):
        charge(len(value) * 3)
        return list(enumerate(value) if isinstance(value, list) else value.items())
    description = f" ({json_preview(value)})" if value is not None else ""
    raise JqError(f"Cannot iterate over {type_name(value)}{description}")


def _iterate(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in jq.run(node[1], pair, env):
        for key, each in entries_of(value):
            yield extend_path(path, key), each


def _try(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    try:
        yield from jq.run(node[1], pair, env)
    except JqError as error:
        yield from jq.run(node[2], (None, error.value), env)


def _array(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, list(jq.values(node[1], pair[1], env))


def _object(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    objects: list[dict[str, Any]] = [{}]
    for key, value in node[1]:
        names = list(jq.values(key, pair[1], env))
        values = list(jq.values(value, pair[1], env))
        if any(not isinstance(name, str) for name in names):
            raise JqError("Object keys must be strings")
        charge(len(objects) * len(names) * len(values) * (6 + len(node[1])))
        objects = [
            {**partial_object, name: each}
            for partial_object in objects
            for name in names
            for each in values
        ]
    for object in objects:
        yield None, object


def _string(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, interpolate(jq, node[1], pair[1], env, to_string)


def interpolate(
    jq: Interpreter, parts: tuple[Node, ...], value: Any, env: Env, render: Callable[[Any], str]
) -> str:
    """Evaluate a string's interpolations, converting each result with `render`."""
    texts = [
        part[1] if part[0] == "value" else render(jq.first(part, value, env)) for part in parts
    ]
    charge_characters(sum(map(len, texts)))
    text = "".join(texts)
    if len(text) > SHELL_VALUE_CHARACTERS_MAX:
        raise JqLimitError(message("value-too-large", program="jq"), 5)
    return text


def _format(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    formatter = jq.functions.get(node[1])
    if formatter is None and node[1] in JQ_BUILTINS:
        raise CommandError(message("jq-unsupported", what=node[1]), 3)
    if formatter is None:
        raise CommandError(
            f"jq: error: {node[1][1:]} is not a valid format\njq: 1 compile error", 3
        )

    def render(value: Any) -> str:
        return str(next(formatter(jq, (None, value), (), env))[1])

    if node[2] is None:
        yield None, render(pair[1])
    elif node[2][0] == "value":
        yield None, node[2][1]
    else:
        yield None, interpolate(jq, node[2][1], pair[1], env, render)


def _variable(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    if node[1] not in env:
        raise CommandError(
            f"jq: error: {node[1]} is not defined at <top-level>, line 1:\njq: 1 compile error", 3
        )
    yield None, env[node[1]]


def _as(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    _, source, variable, body = node
    for each in jq.values(source, pair[1], env):
        yield from jq.run(body, pair, {**env, variable: each})


def _if(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    _, condition, then_branch, else_branch = node
    for each in jq.values(condition, pair[1], env):
        yield from jq.run(then_branch if is_truthy(each) else else_branch, pair, env)


def _reduce(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Evaluate `reduce SOURCE as $VARIABLE (INIT; UPDATE)`."""
    _, source, variable, clauses = node
    state = jq.first(clauses[0], pair[1], env)
    for each in jq.values(source, pair[1], env):
        state = jq.first(clauses[1], state, {**env, variable: each})
    yield None, state


def _foreach(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Evaluate `foreach SOURCE as $VARIABLE (INIT; UPDATE; EXTRACT)`. EXTRACT is optional."""
    _, source, variable, clauses = node
    state = jq.first(clauses[0], pair[1], env)
    for each in jq.values(source, pair[1], env):
        scope = {**env, variable: each}
        state = jq.first(clauses[1], state, scope)
        if len(clauses) > 2:
            yield from jq.run(clauses[2], (None, state), scope)
        else:
            yield None, state


def _def(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    _, name, parameters, body, rest = node
    scope = dict(env)
    scope[f"{name}/{len(parameters)}"] = Function(parameters, body, scope)
    yield from jq.run(rest, pair, scope)


def _call(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Call a function by name and arity. Parameters and the program's own definitions shadow the builtins."""
    name, args = node[1], node[2]
    signature = f"{name}/{len(args)}"
    definition = env.get(signature)
    if isinstance(definition, Closure):
        yield from jq.run(definition.node, pair, definition.env)
        return
    if isinstance(definition, Function):
        jq.call_depth += 1
        if jq.call_depth > JQ_CALLS_MAX:
            raise JqLimitError(message("nested-too-deeply", program="jq"), 5)
        scope = dict(definition.env)
        for parameter, each in zip(definition.parameters, args, strict=True):
            scope[f"{parameter.removeprefix('$')}/0"] = Closure(each, env)
            if parameter.startswith("$"):
                scope[parameter] = jq.first(each, pair[1], env)
        try:
            yield from jq.run(definition.body, pair, scope)
        finally:
            # A caller such as first(f) can abandon this generator before it finishes.
            jq.call_depth -= 1
        return
    run = jq.functions.get(signature)
    if run is None and signature in JQ_BUILTINS:
        raise CommandError(message("jq-unsupported", what=signature), 3)
    if run is None:
        raise CommandError(
            f"jq: error: {signature} is not defined at <top-level>, line 1:\njq: 1 compile error", 3
        )
    yield from run(jq, pair, args, env)


def _binary(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    _, operator, left_node, right_node = node
    if operator == "//":
        yield from _alternative(jq, node, pair, env)
    elif operator in ("and", "or"):
        yield from _logical(jq, node, pair, env)
    elif operator.endswith("=") and operator not in COMPARISONS:
        yield from _assign(jq, node, pair, env)
    else:
        for right in jq.values(right_node, pair[1], env):
            for left in jq.values(left_node, pair[1], env):
                if operator in COMPARISONS:
                    yield None, COMPARISONS[operator](left, right)
                else:
                    yield None, apply_operator(operator, left, right)


def _logical(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Evaluate `and` or `or`, skipping the right side if the left one decides the result."""
    _, operator, left_node, right_node = node
    for left in jq.values(left_node, pair[1], env):
        if operator == "or" and is_truthy(left):
            yield None, True
        elif operator == "and" and not is_truthy(left):
            yield None, False
        else:
            for right in jq.values(right_node, pair[1], env):
                yield None, is_truthy(right)


def _alternative(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    truthy_outputs = []
    try:
        for each in jq.run(node[2], pair, env):
            if is_truthy(each[1]):
                truthy_outputs.append(each)
    except JqError:
        pass
    yield from truthy_outputs or jq.run(node[3], pair, env)


def _assign(jq: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Evaluate an assignment operator such as =, |= or +=, yielding updated copies of the input."""
    operator, value = node[1], pair[1]
    paths = [path for path, _ in jq.run(node[2], ((), value), env)]
    if any(path is None for path in paths):
        raise JqError("Invalid path expression")
    if operator == "|=":
        for path in paths:
            results = list(jq.values(node[3], get_path(value, path), env))
            value = (
                set_path(jq, value, path, results[0]) if results else delete_paths(value, [path])
            )
        yield None, value
        return
    for operand in list(jq.values(node[3], pair[1], env)):
        updated_value = value
        for path in paths:
            old = get_path(updated_value, path)
            if operator == "//=":
                new = old if is_truthy(old) else operand
            else:
                new = operand if operator == "=" else apply_operator(operator[0], old, operand)
            updated_value = set_path(jq, updated_value, path, new)
        yield None, updated_value


EVALUATORS: dict[str, Callable[[Interpreter, Node, Pair, Env], Iterator[Pair]]] = {
    "as": _as,
    "call": _call,
    "comma": _comma,
    "def": _def,
    "each": _iterate,
    "empty": lambda jq, node, pair, env: iter(()),
    "foreach": _foreach,
    "format": _format,
    "here": _identity,
    "if": _if,
    "index": _index,
    "list": _array,
    "object": _object,
    "pipe": _pipe,
    "reduce": _reduce,
    "sign": _binary,
    "slice": _slice,
    "text": _string,
    "try": _try,
    "value": _literal,
    "variable": _variable,
}


# --- values


def get_path(value: Any, path: Path) -> Any:
    """Return the value at a path."""
    for key in charge_each(path or ()):
        value = index_value(value, key)
    return value


def set_path(jq: Interpreter, value: Any, path: Path, new: Any) -> Any:
    """Return a copy of a value with the part at a path replaced."""
    if not path:
        return new
    key, *rest = path
    charge(3 + len(path) // 2 + (len(value) if isinstance(value, dict | list) else 0) // 4)
    if isinstance(key, str) and (value is None or isinstance(value, dict)):
        obj = value or {}
        return {**obj, key: set_path(jq, obj.get(key), tuple(rest), new)}
    if isinstance(key, int) and (value is None or isinstance(value, list)):
        array = list(value or [])
        if key > len(array):
            charge(key)
        array += [None] * (key + 1 - len(array))
        array[key] = set_path(jq, array[key], tuple(rest), new)
        return array
    raise JqError(f"Cannot index {type_name(value)} with {json_preview(key)}")


def delete_paths(value: Any, paths: list[Path]) -> Any:
    """Return a copy of a value without the given paths."""
    for path in sorted(paths, key=lambda each: sort_key(list(each or ())), reverse=True):
        value = _delete_path(value, path or ())
    return value


def _delete_path(value: Any, path: tuple[Any, ...]) -> Any:
    if not path:
        return None
    key, *rest = path
    charge_allocation(value)
    if isinstance(value, dict) and key in value:
        if rest:
            return {**value, key: _delete_path(value[key], tuple(rest))}
        return {name: each for name, each in value.items() if name != key}
    if isinstance(value, list) and isinstance(key, int) and -len(value) <= key < len(value):
        index = key % len(value)
        remainder = [_delete_path(value[index], tuple(rest))] if rest else []
        return [*value[:index], *remainder, *value[index + 1 :]]
    return value


def is_truthy(value: Any) -> bool:
    """Return whether a value is true, as everything but null and false is."""
    return value is not None and value is not False


def type_name(value: Any) -> str:
    """Return jq's name for a value's type."""
    if isinstance(value, bool):
        return "boolean"
    names = {str: "string", int: "number", float: "number", list: "array", dict: "object"}
    return names.get(type(value), "null")


def sort_key(value: Any) -> tuple[Any, ...]:
    """Return a key for jq's sort order: null, false, true, numbers, strings, arrays, objects."""
    charge(4 + (len(value) >> 6 if isinstance(value, str) else 0))
    rank = ("null", "boolean", "number", "string", "array", "object").index(type_name(value))
    if isinstance(value, list):
        return (rank, [sort_key(each) for each in value])
    if isinstance(value, dict):
        names = sorted(value)
        return (rank, names, [sort_key(value[name]) for name in names])
    return (rank, 0 if value is None else value)


COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "==": lambda a, b: sort_key(a) == sort_key(b),
    "!=": lambda a, b: sort_key(a) != sort_key(b),
    "<": lambda a, b: sort_key(a) < sort_key(b),
    "<=": lambda a, b: sort_key(a) <= sort_key(b),
    ">": lambda a, b: sort_key(a) > sort_key(b),
    ">=": lambda a, b: sort_key(a) >= sort_key(b),
}
OPERATOR_VERBS = {
    "+": "added",
    "-": "subtracted",
    "*": "multiplied",
    "/": "divided",
    "%": "divided",
}


def apply_operator(operator: str, left: Any, right: Any) -> Any:
    """Apply an arithmetic operator to two values; raise JqError if their types don't support it."""
    kinds = (type_name(left), type_name(right))
    if operator == "+" and None in (left, right):
        return right if left is None else left
    if kinds == ("number", "number"):
        return _arithmetic(operator, left, right)
    if operator == "+" and kinds[0] == kinds[1] and kinds[0] in ("string", "array"):
        if len(left) + len(right) > SHELL_VALUE_CHARACTERS_MAX:
            raise JqLimitError(message("value-too-large", program="jq"), 5)
        return charge_allocation(left + right)
    if operator == "+" and kinds == ("object", "object"):
        return charge_allocation({**left, **right})
    if operator == "-" and kinds == ("array", "array"):
        removed_keys = sorted(map(sort_key, right))
        return [each for each in left if not _is_among(sort_key(each), removed_keys)]
    if operator == "*" and kinds == ("object", "object"):
        return _deep_merge(left, right)
    if operator == "/" and kinds == ("string", "string"):
        charge(len(left) * 2)
        return left.split(right) if right else list(left)
    texts = f"{kinds[0]} ({json_preview(left)}) and {kinds[1]} ({json_preview(right)})"
    raise JqError(f"{texts} cannot be {OPERATOR_VERBS[operator]}")


def _is_among(key: tuple[Any, ...], keys: list[tuple[Any, ...]]) -> bool:
    index = bisect_left(keys, key)
    return keys[index : index + 1] == [key]


def charge_allocation(value: Any) -> Any:
    """Charge the work budget for a shallow copy of a string, array or object, and return the value."""
    if isinstance(value, str):
        charge_text(value)
    elif isinstance(value, list | dict):
        charge(1 + len(value) // (4 if isinstance(value, list) else 1))
    return value


def _arithmetic(operator: str, left: Any, right: Any) -> Any:
    if operator in "/%" and not right:
        raise JqError(
            f"number ({left}) and number ({right}) cannot be divided because the divisor is zero"
        )
    try:
        if operator == "%":
            return int(abs(left) % abs(int(right)) * (1 if left >= 0 else -1))
        result = (
            {"+": left + right, "-": left - right, "*": left * right}[operator]
            if operator != "/"
            else left / right
        )
    except OverflowError, ZeroDivisionError:
        return LARGEST_FLOAT
    # jq's numbers are doubles, and it prints infinity as the largest one.
    if abs(result) >= 2**63:
        return float(max(-LARGEST_FLOAT, min(result, LARGEST_FLOAT)))
    return int(result) if abs(result) < 1e17 and result == int(result) else result


def _deep_merge(left: Any, right: Any) -> Any:
    if not isinstance(left, dict) or not isinstance(right, dict):
        return right
    charge(2 + len(left) + len(right) * 2)
    return {**left, **{key: _deep_merge(left.get(key), each) for key, each in right.items()}}


def json_preview(value: Any) -> str:
    """Return the start of a value's JSON, for error messages."""
    text = to_json(value)
    return text if len(text) <= 11 else f"{text[:10]}..."


def require_string(value: Any, function: str) -> str:
    """Return the value if it is a string; otherwise raise JqError naming the function."""
    if not isinstance(value, str):
        raise JqError(f"{function} input must be a string")
    return value


def to_string(value: Any) -> str:
    """Return a string unchanged, and any other value as JSON."""
    return charge_allocation(value) if isinstance(value, str) else to_json(value)


def to_json(value: Any) -> str:
    """Return a value as compact JSON."""
    charge(5)
    charge_value([value])
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False)
