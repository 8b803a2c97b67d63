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
LARGEST = sys.float_info.max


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
    """An argument of a function, and where its names come from."""

    node: Node
    env: "Env"


class Function(Record):
    """A function that the program defines."""

    parameters: tuple[str, ...]
    body: Node
    env: "Env"


Env = dict[str, Any]
"""Names to values ($x), functions (f/1) and arguments (f/0)."""
Call = Callable[["Interpreter", Pair, tuple[Node, ...], Env], Iterator[Pair]]


class Interpreter:
    """Runs one program."""

    def __init__(self, functions: dict[str, Call]) -> None:
        self.functions, self.calls = functions, 0

    def values(self, node: Node, value: Any, env: Env) -> Iterator[Any]:
        """Return what a part makes of a value, without the paths."""
        for _, each in self.run(node, (None, value), env):
            yield each

    def run(self, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
        """Return what a part makes of a value."""
        charge(3)
        return RUN[node[0]](self, node, pair, env)

    def first(self, node: Node, value: Any, env: Env) -> Any:
        """Return the first value that a part gives, null if there is none."""
        return next(self.values(node, value, env), None)


def _here(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield pair


def _value(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, node[1]


def _pipe(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for each in machine.run(node[1], pair, env):
        yield from machine.run(node[2], each, env)


def _comma(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield from machine.run(node[1], pair, env)
    yield from machine.run(node[2], pair, env)


def extend_path(path: Path, key: Any) -> Path:
    """Return the path to a child of a value."""
    charge(2 + len(path or ()) // 2)
    return None if path is None else (*path, key)


def item(value: Any, key: Any) -> Any:
    """Return what lies at a key or an index; raise Wrong if the value has none."""
    if isinstance(value, dict) and isinstance(key, str):
        return value.get(key)
    is_number = isinstance(key, int | float) and not isinstance(key, bool)
    if isinstance(value, list) and is_number:
        at = int(key)
        return value[at] if -len(value) <= at < len(value) else None
    if isinstance(value, list | str) and isinstance(key, dict):
        return charge_allocation(value[key.get("start") : key.get("end")])
    if value is None and (isinstance(key, str) or is_number):
        return None
    shown = f'"{key}"' if isinstance(key, str) else type_name(key)
    with_word = "string " if isinstance(key, str) else ""
    raise JqError(
        f"Cannot index {type_name(value)} with {with_word if type_name(value) == 'array' else ''}{shown}"
    )


def _index(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in machine.run(node[1], pair, env):
        for key in machine.values(node[2], pair[1], env):
            yield extend_path(path, key), item(value, key)


def _slice(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in machine.run(node[1], pair, env):
        begin, end = (machine.first(each, pair[1], env) for each in node[2:4])
        if value is not None and not isinstance(value, list | str):
            raise JqError(f"Cannot index {type_name(value)} with object")
        key = {"start": begin, "end": end}
        yield extend_path(path, key), None if value is None else charge_allocation(value[begin:end])


def entries_of(value: Any) -> list[tuple[Any, Any]]:
    """Return the keys and values of an array or object; raise JqError for other types."""
    if isinstance(value, list | dict):
        charge(len(value) * 3)
        return list(enumerate(value) if isinstance(value, list) else value.items())
    shown = f" ({json_preview(value)})" if value is not None else ""
    raise JqError(f"Cannot iterate over {type_name(value)}{shown}")


def _each(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for path, value in machine.run(node[1], pair, env):
        for key, each in entries_of(value):
            yield extend_path(path, key), each


def _try(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    try:
        yield from machine.run(node[1], pair, env)
    except JqError as problem:
        yield from machine.run(node[2], (None, problem.value), env)


def _list(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, list(machine.values(node[1], pair[1], env))


def _object(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    objects: list[dict[str, Any]] = [{}]
    for key, value in node[1]:
        names = list(machine.values(key, pair[1], env))
        values = list(machine.values(value, pair[1], env))
        if any(not isinstance(each, str) for each in names):
            raise JqError("Object keys must be strings")
        charge(len(objects) * len(names) * len(values) * (6 + len(node[1])))
        objects = [
            {**before, name: each} for before in objects for name in names for each in values
        ]
    for each in objects:
        yield None, each


def _text(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    yield None, filled(machine, node[1], pair[1], env, to_string)


def filled(
    machine: Interpreter, parts: tuple[Node, ...], value: Any, env: Env, shown: Callable[[Any], str]
) -> str:
    """Return a text with its places filled in."""
    texts = [
        part[1] if part[0] == "value" else shown(machine.first(part, value, env)) for part in parts
    ]
    charge_characters(sum(map(len, texts)))
    text = "".join(texts)
    if len(text) > SHELL_VALUE_CHARACTERS_MAX:
        raise JqLimitError(message("value-too-large", program="jq"), 5)
    return text


def _format(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    shown = machine.functions.get(node[1])
    if shown is None and node[1] in JQ_BUILTINS:
        raise CommandError(message("jq-unsupported", what=node[1]), 3)
    if shown is None:
        raise CommandError(
            f"jq: error: {node[1][1:]} is not a valid format\njq: 1 compile error", 3
        )

    def one(value: Any) -> str:
        return str(next(shown(machine, (None, value), (), env))[1])

    if node[2] is None:
        yield None, one(pair[1])
    elif node[2][0] == "value":
        yield None, node[2][1]
    else:
        yield None, filled(machine, node[2][1], pair[1], env, one)


def _variable(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    if node[1] not in env:
        raise CommandError(
            f"jq: error: {node[1]} is not defined at <top-level>, line 1:\njq: 1 compile error", 3
        )
    yield None, env[node[1]]


def _as(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for each in machine.values(node[1], pair[1], env):
        yield from machine.run(node[3], pair, {**env, node[2]: each})


def _if(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    for each in machine.values(node[1], pair[1], env):
        yield from machine.run(node[2] if is_truthy(each) else node[3], pair, env)


def _reduce(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    held = machine.first(node[3][0], pair[1], env)
    for each in machine.values(node[1], pair[1], env):
        held = machine.first(node[3][1], held, {**env, node[2]: each})
    yield None, held


def _foreach(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    held = machine.first(node[3][0], pair[1], env)
    for each in machine.values(node[1], pair[1], env):
        named = {**env, node[2]: each}
        held = machine.first(node[3][1], held, named)
        yield from (
            machine.run(node[3][2], (None, held), named)
            if len(node[3]) > 2
            else iter([(None, held)])
        )


def _def(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    own = dict(env)
    own[f"{node[1]}/{len(node[2])}"] = Function(node[2], node[3], own)
    yield from machine.run(node[4], pair, own)


def _call(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    name, given = node[1], node[2]
    typed = f"{name}/{len(given)}"
    known = env.get(typed)
    if isinstance(known, Closure):
        yield from machine.run(known.node, pair, known.env)
        return
    if isinstance(known, Function):
        machine.calls += 1
        if machine.calls > JQ_CALLS_MAX:
            raise JqLimitError(message("nested-too-deeply", program="jq"), 5)
        own = dict(known.env)
        for parameter, each in zip(known.parameters, given, strict=True):
            own[f"{parameter.removeprefix('$')}/0"] = Closure(each, env)
            if parameter.startswith("$"):
                own[parameter] = machine.first(each, pair[1], env)
        try:
            yield from machine.run(known.body, pair, own)
        finally:
            # Who asks for the first value only never comes to the end.
            machine.calls -= 1
        return
    run = machine.functions.get(typed)
    if run is None and typed in JQ_BUILTINS:
        raise CommandError(message("jq-unsupported", what=typed), 3)
    if run is None:
        raise CommandError(
            f"jq: error: {typed} is not defined at <top-level>, line 1:\njq: 1 compile error", 3
        )
    yield from run(machine, pair, given, env)


def _sign(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    sign = node[1]
    if sign == "//":
        yield from _alternative(machine, node, pair, env)
    elif sign in ("and", "or"):
        for one in machine.values(node[2], pair[1], env):
            if is_truthy(one) != (sign == "and"):
                yield None, sign == "or"
                continue
            for other in machine.values(node[3], pair[1], env):
                yield None, is_truthy(other)
    elif sign.endswith("=") and sign not in COMPARED:
        yield from _assigned(machine, node, pair, env)
    else:
        for other in machine.values(node[3], pair[1], env):
            for one in machine.values(node[2], pair[1], env):
                yield (
                    None,
                    COMPARED[sign](one, other)
                    if sign in COMPARED
                    else apply_operator(sign, one, other),
                )


def _alternative(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    found = []
    try:
        for each in machine.run(node[2], pair, env):
            if is_truthy(each[1]):
                found.append(each)
    except JqError:
        pass
    yield from found or machine.run(node[3], pair, env)


def _assigned(machine: Interpreter, node: Node, pair: Pair, env: Env) -> Iterator[Pair]:
    """Return a value with parts of it changed."""
    sign, value = node[1], pair[1]
    paths = [path for path, _ in machine.run(node[2], ((), value), env)]
    if any(path is None for path in paths):
        raise JqError("Invalid path expression")
    if sign == "|=":
        for path in paths:
            results = list(machine.values(node[3], get_path(value, path), env))
            value = (
                set_path(machine, value, path, results[0])
                if results
                else delete_paths(value, [path])
            )
        yield None, value
        return
    for given in list(machine.values(node[3], pair[1], env)):
        changed = value
        for path in paths:
            old = get_path(changed, path)
            if sign == "//=":
                new = old if is_truthy(old) else given
            else:
                new = given if sign == "=" else apply_operator(sign[0], old, given)
            changed = set_path(machine, changed, path, new)
        yield None, changed


RUN: dict[str, Callable[[Interpreter, Node, Pair, Env], Iterator[Pair]]] = {
    "as": _as,
    "call": _call,
    "comma": _comma,
    "def": _def,
    "each": _each,
    "empty": lambda machine, node, pair, env: iter(()),
    "foreach": _foreach,
    "format": _format,
    "here": _here,
    "if": _if,
    "index": _index,
    "list": _list,
    "object": _object,
    "pipe": _pipe,
    "reduce": _reduce,
    "sign": _sign,
    "slice": _slice,
    "text": _text,
    "try": _try,
    "value": _value,
    "variable": _variable,
}


# --- values


def get_path(value: Any, path: Path) -> Any:
    """Return the value at a path."""
    for key in charge_each(path or ()):
        value = item(value, key)
    return value


def set_path(machine: Interpreter, value: Any, path: Path, new: Any) -> Any:
    """Return a copy of a value with the part at a path replaced."""
    if not path:
        return new
    key, *rest = path
    charge(3 + len(path) // 2 + (len(value) if isinstance(value, dict | list) else 0) // 4)
    if isinstance(key, str) and (value is None or isinstance(value, dict)):
        held = value or {}
        return {**held, key: set_path(machine, held.get(key), tuple(rest), new)}
    if isinstance(key, int) and (value is None or isinstance(value, list)):
        found = list(value or [])
        if key > len(found):
            charge(key)
        found += [None] * (key + 1 - len(found))
        found[key] = set_path(machine, found[key], tuple(rest), new)
        return found
    raise JqError(f"Cannot index {type_name(value)} with {json_preview(key)}")


def delete_paths(value: Any, paths: list[Path]) -> Any:
    """Return a copy of a value without the given paths."""
    for path in sorted(paths, key=lambda each: sort_key(list(each or ())), reverse=True):
        value = _without(value, path or ())
    return value


def _without(value: Any, path: tuple[Any, ...]) -> Any:
    if not path:
        return None
    key, *rest = path
    charge_allocation(value)
    if isinstance(value, dict) and key in value:
        if rest:
            return {**value, key: _without(value[key], tuple(rest))}
        return {name: each for name, each in value.items() if name != key}
    if isinstance(value, list) and isinstance(key, int) and -len(value) <= key < len(value):
        place = key % len(value)
        kept = [_without(value[place], tuple(rest))] if rest else []
        return [*value[:place], *kept, *value[place + 1 :]]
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


COMPARED: dict[str, Callable[[Any, Any], bool]] = {
    "==": lambda a, b: sort_key(a) == sort_key(b),
    "!=": lambda a, b: sort_key(a) != sort_key(b),
    "<": lambda a, b: sort_key(a) < sort_key(b),
    "<=": lambda a, b: sort_key(a) <= sort_key(b),
    ">": lambda a, b: sort_key(a) > sort_key(b),
    ">=": lambda a, b: sort_key(a) >= sort_key(b),
}
NAMED = {"+": "added", "-": "subtracted", "*": "multiplied", "/": "divided", "%": "divided"}


def apply_operator(sign: str, one: Any, other: Any) -> Any:
    """Apply an arithmetic operator to two values; raise JqError if their types don't support it."""
    kinds = (type_name(one), type_name(other))
    if sign == "+" and None in (one, other):
        return other if one is None else one
    if kinds == ("number", "number"):
        return _number(sign, one, other)
    if sign == "+" and kinds[0] == kinds[1] and kinds[0] in ("string", "array"):
        if len(one) + len(other) > SHELL_VALUE_CHARACTERS_MAX:
            raise JqLimitError(message("value-too-large", program="jq"), 5)
        return charge_allocation(one + other)
    if sign == "+" and kinds == ("object", "object"):
        return charge_allocation({**one, **other})
    if sign == "-" and kinds == ("array", "array"):
        removed = sorted(map(sort_key, other))
        return [each for each in one if not _is_among(sort_key(each), removed)]
    if sign == "*" and kinds == ("object", "object"):
        return _merged(one, other)
    if sign == "/" and kinds == ("string", "string"):
        charge(len(one) * 2)
        return one.split(other) if other else list(one)
    texts = f"{kinds[0]} ({json_preview(one)}) and {kinds[1]} ({json_preview(other)})"
    raise JqError(f"{texts} cannot be {NAMED[sign]}")


def _is_among(key: tuple[Any, ...], keys: list[tuple[Any, ...]]) -> bool:
    index = bisect_left(keys, key)
    return keys[index : index + 1] == [key]


def charge_allocation(value: Any) -> Any:
    """Charge for a new string, array or object whose items existed before, and return it."""
    if isinstance(value, str):
        charge_text(value)
    elif isinstance(value, list | dict):
        charge(1 + len(value) // (4 if isinstance(value, list) else 1))
    return value


def _number(sign: str, one: Any, other: Any) -> Any:
    if sign in "/%" and not other:
        raise JqError(
            f"number ({one}) and number ({other}) cannot be divided because the divisor is zero"
        )
    try:
        if sign == "%":
            return int(abs(one) % abs(int(other)) * (1 if one >= 0 else -1))
        found = (
            {"+": one + other, "-": one - other, "*": one * other}[sign]
            if sign != "/"
            else one / other
        )
    except (OverflowError, ZeroDivisionError):
        return LARGEST
    # jq's numbers are doubles, and it prints infinity as the largest one.
    if abs(found) >= 2**63:
        return float(max(-LARGEST, min(found, LARGEST)))
    return int(found) if abs(found) < 1e17 and found == int(found) else found


def _merged(one: Any, other: Any) -> Any:
    if not isinstance(one, dict) or not isinstance(other, dict):
        return other
    charge(2 + len(one) + len(other) * 2)
    return {**one, **{key: _merged(one.get(key), each) for key, each in other.items()}}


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
