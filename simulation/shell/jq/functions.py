"""The common jq builtins, by name and arity."""

import base64
import binascii
import json
import re
from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import quote

from simulation.formats.json_stream import is_too_deep
from simulation.kernel.budget import charge, charge_characters, charge_each
from simulation.kernel.messages import message
from simulation.shell.jq.interpreter import (
    Call,
    Env,
    Interpreter,
    JqError,
    JqLimitError,
    Pair,
    apply_operator,
    charge_allocation,
    delete_paths,
    entries_of,
    extend_path,
    get_path,
    is_truthy,
    json_preview,
    require_string,
    set_path,
    sort_key,
    to_json,
    to_string,
    type_name,
)
from simulation.shell.jq.parser import Node
from simulation.shell.jq.regex import find_matches, make_sub, match, scan, split
from simulation.shell.limits import SHELL_VALUE_CHARACTERS_MAX

NUMBER = re.compile(r"\s*-?[0-9]{1,300}(\.[0-9]{1,300})?([eE][-+]?[0-9]{1,3})?\s*")


def _nullary(function: Callable[[Any], Any]) -> Call:
    """Wrap a function of the input alone as a builtin."""

    def call(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
        yield None, charge_allocation(function(pair[1]))

    return call


def _with_values(function: Callable[..., Any]) -> Call:
    """Wrap a function as a builtin that is called for each combination of its arguments' outputs."""

    def call(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
        yield from _for_each_combination(jq, pair[1], args, env, (), function)

    return call


def _for_each_combination(
    jq: Interpreter,
    value: Any,
    args: tuple[Node, ...],
    env: Env,
    evaluated: tuple[Any, ...],
    function: Callable[..., Any],
) -> Iterator[Pair]:
    if not args:
        charge(len(value) >> 6 if isinstance(value, str) else 0)
        yield None, charge_allocation(function(value, *evaluated))
        return
    for each in jq.values(args[0], value, env):
        yield from _for_each_combination(jq, value, args[1:], env, (*evaluated, each), function)


def _sorted_by(function: Callable[[list[tuple[Any, Any]]], Any]) -> Call:
    """Build a builtin such as sort_by(f). The function receives (key, element) pairs, sorted by key."""

    def call(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
        if not isinstance(pair[1], list):
            raise JqError(f"Cannot index {type_name(pair[1])} with number")
        keyed_items = [(sort_key(list(jq.values(args[0], each, env))), each) for each in pair[1]]
        yield None, function(sorted(keyed_items, key=lambda each: each[0]))

    return call


def _group(keyed_items: list[tuple[Any, Any]]) -> list[list[Any]]:
    groups: list[tuple[Any, list[Any]]] = []
    for key, each in keyed_items:
        if groups and groups[-1][0] == key:
            groups[-1][1].append(each)
        else:
            groups.append((key, [each]))
    return [group for _, group in groups]


def _unique(value: Any) -> list[Any]:
    keyed_items = [(sort_key(each), each) for each in _require_array(value, "sorted")]
    return [group[0] for group in _group(sorted(keyed_items, key=lambda each: each[0]))]


def _length(value: Any) -> Any:
    if isinstance(value, bool):
        raise JqError(f"boolean ({json_preview(value)}) has no length")
    if value is None:
        return 0
    return abs(value) if isinstance(value, int | float) else len(value)


def _keys(value: Any) -> list[Any]:
    if not isinstance(value, dict | list):
        raise JqError(f"{type_name(value)} ({json_preview(value)}) has no keys")
    charge(len(value) * 2)
    return sorted(value) if isinstance(value, dict) else list(range(len(value)))


def _add(value: Any) -> Any:
    total: Any = None
    for _, each in entries_of(value):
        charge(3)
        total = apply_operator("+", total, each)
    return total


def _to_number(value: Any) -> Any:
    if type_name(value) == "number":
        return value
    if isinstance(value, str) and NUMBER.fullmatch(value):
        number = float(value)
        return int(value) if value.strip().lstrip("-").isdigit() else number
    raise JqError(f"{type_name(value)} ({json_preview(value)}) cannot be parsed as a number")


def _to_entries(value: Any) -> list[dict[str, Any]]:
    return [{"key": key, "value": each} for key, each in charge_each(entries_of(value), 6)]


def _from_entries(value: Any) -> dict[str, Any]:
    result = {}
    for _, each in charge_each(entries_of(value), 3):
        key = next(
            (
                each[name]
                for name in ("key", "k", "name", "Name", "Key", "K")
                if each.get(name) is not None
            ),
            None,
        )
        result[to_string(key)] = next(
            (each[name] for name in ("value", "v", "Value", "V") if name in each), None
        )
    return result


def _with_entries(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    entries = [item for each in _to_entries(pair[1]) for item in jq.values(args[0], each, env)]
    yield None, _from_entries(entries)


def _select(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for each in jq.values(args[0], pair[1], env):
        if is_truthy(each):
            yield pair


def _map(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    yield (
        None,
        [item for _, each in entries_of(pair[1]) for item in jq.values(args[0], each, env)],
    )


def _map_values(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    results = [(key, list(jq.values(args[0], each, env))[:1]) for key, each in entries_of(pair[1])]
    if isinstance(pair[1], dict):
        yield None, {key: outputs[0] for key, outputs in results if outputs}
    else:
        yield None, [outputs[0] for _, outputs in results if outputs]


def _recurse(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    stack = [pair]
    while stack:
        path, value = stack.pop()
        charge(3)
        yield path, value
        if args:
            children = list(jq.run(args[0], (path, value), env))
        elif isinstance(value, dict | list):
            children = [(extend_path(path, key), each) for key, each in entries_of(value)]
        else:
            children = []
        stack += reversed(children)


def _paths(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for path, value in _recurse(jq, ((), pair[1]), (), env):
        if path and (not args or any(map(is_truthy, jq.values(args[0], value, env)))):
            yield None, list(path)


def _leaf_paths(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for path, value in _recurse(jq, ((), pair[1]), (), env):
        if path and not isinstance(value, dict | list):
            yield None, list(path)


def _path(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for path, _ in jq.run(args[0], ((), pair[1]), env):
        if path is None:
            raise JqError("Invalid path expression")
        yield None, list(path)


def _del(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    yield (None, delete_paths(pair[1], [path for path, _ in jq.run(args[0], ((), pair[1]), env)]))


def _getpath(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for keys in jq.values(args[0], pair[1], env):
        charge(len(keys))
        yield (None if pair[0] is None else (*pair[0], *keys)), get_path(pair[1], tuple(keys))


def _setpath(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    keys, new = (jq.first(arg, pair[1], env) for arg in args)
    yield None, set_path(jq, pair[1], tuple(keys), new)


def _limit(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    limit = jq.first(args[0], pair[1], env)
    for number, each in enumerate(jq.run(args[1], pair, env), 1):
        if number > limit:
            return
        yield each
        if number == limit:
            return


def _first(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    for each in jq.run(args[0], pair, env):
        yield each
        return


def _last(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    last_output = None
    for each in jq.run(args[0], pair, env):
        last_output = each
    if last_output is not None:
        yield last_output


def _range(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    numbers = [jq.first(arg, pair[1], env) for arg in args]
    begin, end = (0, numbers[0]) if len(numbers) == 1 else numbers[:2]
    step = numbers[2] if len(numbers) > 2 else 1
    while step and (begin < end if step > 0 else begin > end):
        charge(3)
        yield None, begin
        begin += step


def _any(deciding_value: bool) -> Call:
    """Build `any`, which one true element decides, or `all`, which one false element decides."""

    def call(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
        values = (each for _, each in entries_of(pair[1]))
        if args:
            values = (item for value in values for item in jq.values(args[0], value, env))
        is_decided = any(is_truthy(value) == deciding_value for value in values)
        yield None, deciding_value if is_decided else not deciding_value

    return call


def _error(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    value = jq.first(args[0], pair[1], env) if args else pair[1]
    raise JqError(to_string(value), value)


def _while(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    value = pair[1]
    while is_truthy(jq.first(args[0], value, env)):
        yield None, value
        value = jq.first(args[1], value, env)


def _until(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    value = pair[1]
    while not is_truthy(jq.first(args[0], value, env)):
        value = jq.first(args[1], value, env)
    yield None, value


def contains(value: Any, other: Any) -> bool:
    """Return whether a value contains another, recursively, as jq's `contains` does."""
    charge(3 + (len(value) >> 6 if isinstance(value, str) else 0))
    if isinstance(value, dict) and isinstance(other, dict):
        return all(key in value and contains(value[key], each) for key, each in other.items())
    if isinstance(value, list) and isinstance(other, list):
        return all(any(contains(item, each) for item in value) for each in other)
    if isinstance(value, str) and isinstance(other, str):
        return other in value
    if type_name(value) != type_name(other):
        operands = f"{type_name(value)} ({json_preview(value)}) and {type_name(other)} ({json_preview(other)})"
        raise JqError(f"{operands} cannot have their containment checked")
    return bool(value == other)


def _has(value: Any, key: Any) -> bool:
    if isinstance(value, dict) and isinstance(key, str):
        return key in value
    if isinstance(value, list) and isinstance(key, int):
        return 0 <= key < len(value)
    raise JqError(f"Cannot check whether {type_name(value)} has a {type_name(key)} key")


def _flatten(value: Any, depth: Any = 60) -> list[Any]:
    items: list[Any] = []
    for _, each in entries_of(value):
        items += _flatten(each, depth - 1) if isinstance(each, list) and depth > 0 else [each]
    charge(2 + len(items) // 16)
    return items


def _join(value: Any, delimiter: Any) -> str:
    separator, items = to_string(delimiter), entries_of(value)
    charge_characters(len(separator) * len(items))
    text = separator.join("" if each is None else to_string(each) for _, each in items)
    if len(text) > SHELL_VALUE_CHARACTERS_MAX:
        raise JqLimitError(message("value-too-large", program="jq"), 5)
    return text


def _base64_decode(value: Any) -> str:
    text = to_string(value)
    try:
        return base64.b64decode(text + "=" * (-len(text) % 4)).decode("utf-8", "replace")
    except binascii.Error:
        raise JqError(f"string ({json_preview(text)}) is not valid base64 data") from None


def _format_row(value: Any, delimiter: str) -> str:
    if not isinstance(value, list):
        raise JqError(
            f"{type_name(value)} ({json_preview(value)}) cannot be {'csv' if delimiter == ',' else 'tsv'}-formatted, only an array can be"
        )
    cells = []
    for each in charge_each(value, 2):
        if isinstance(each, dict | list):
            raise JqError(f"{type_name(each)} ({json_preview(each)}) is not valid in a csv row")
        text = "" if each is None else to_string(each)
        if isinstance(each, str) and delimiter == ",":
            text = '"' + each.replace('"', '""') + '"'
        elif isinstance(each, str):
            text = each.replace("\t", "\\t").replace("\n", "\\n")
        cells.append(text)
    return delimiter.join(cells)


def _type_selector(*kinds: str) -> Call:
    def call(jq: Interpreter, pair: Pair, args: tuple[Node, ...], env: Env) -> Iterator[Pair]:
        if type_name(pair[1]) in kinds:
            yield pair

    return call


def _from_json(value: Any) -> Any:
    try:
        charge(len(require_string(value, "fromjson")))
        if is_too_deep(value):
            raise ValueError
        return json.loads(value)
    except ValueError:
        raise JqError(f"{json_preview(value)} (while parsing '{str(value)[:40]}')") from None


def _extreme(largest: bool) -> Callable[[list[tuple[Any, Any]]], Any]:
    return lambda keyed_items: (keyed_items[-1 if largest else 0][1]) if keyed_items else None


def _require_array(value: Any, name: str) -> list[Any]:
    if not isinstance(value, list):
        raise JqError(
            f"{type_name(value)} ({json_preview(value)}) cannot be {name}, as it is not an array"
        )
    return value


TYPE_NAMES = ("null", "boolean", "number", "string", "array", "object")
FUNCTIONS: dict[str, Call] = {
    "@base64": _nullary(lambda value: base64.b64encode(to_string(value).encode()).decode()),
    "@base64d": _nullary(_base64_decode),
    "@csv": _nullary(lambda value: _format_row(value, ",")),
    "@html": _nullary(
        lambda value: (
            to_string(value).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
        )
    ),
    "@json": _nullary(to_json),
    "@sh": _nullary(
        lambda value: " ".join(
            f"'{to_string(each)}'" for each in (value if isinstance(value, list) else [value])
        )
    ),
    "@text": _nullary(to_string),
    "@tsv": _nullary(lambda value: _format_row(value, "\t")),
    "@uri": _nullary(
        lambda value: "".join(quote(each, safe="~") for each in charge_each(to_string(value)))
    ),
    "add/0": _nullary(_add),
    "all/0": _any(False),
    "all/1": _any(False),
    "any/0": _any(True),
    "any/1": _any(True),
    "arrays/0": _type_selector("array"),
    "ascii_downcase/0": _nullary(lambda value: require_string(value, "ascii_downcase").lower()),
    "ascii_upcase/0": _nullary(lambda value: require_string(value, "ascii_upcase").upper()),
    "booleans/0": _type_selector("boolean"),
    "ceil/0": _nullary(lambda value: -int(-value // 1)),
    "contains/1": _with_values(contains),
    "del/1": _del,
    "delpaths/1": _with_values(
        lambda value, paths: delete_paths(value, [tuple(each) for each in paths])
    ),
    "empty/0": lambda jq, pair, args, env: iter(()),
    "endswith/1": _with_values(
        lambda value, end: require_string(value, "endswith()").endswith(end)
    ),
    "env/0": _nullary(lambda value: {}),
    "error/0": _error,
    "error/1": _error,
    "first/0": _nullary(lambda value: value[0] if value else None),
    "first/1": _first,
    "flatten/0": _nullary(_flatten),
    "flatten/1": _with_values(_flatten),
    "floor/0": _nullary(lambda value: int(value // 1)),
    "from_entries/0": _nullary(_from_entries),
    "fromjson/0": _nullary(_from_json),
    "getpath/1": _getpath,
    "group_by/1": _sorted_by(_group),
    "gsub/2": _with_values(make_sub(True)),
    "gsub/3": _with_values(make_sub(True)),
    "has/1": _with_values(_has),
    "in/1": _with_values(lambda key, value: _has(value, key)),
    "index/1": _with_values(
        lambda value, part: index if (index := value.find(part)) >= 0 else None
    ),
    "inside/1": _with_values(lambda value, other: contains(other, value)),
    "isvalid/1": _any(True),
    "iterables/0": _type_selector("array", "object"),
    "join/1": _with_values(_join),
    "keys/0": _nullary(_keys),
    "keys_unsorted/0": _nullary(
        lambda value: list(value) if isinstance(value, dict) else _keys(value)
    ),
    "last/0": _nullary(lambda value: value[-1] if value else None),
    "last/1": _last,
    "leaf_paths/0": _leaf_paths,
    "length/0": _nullary(_length),
    "limit/2": _limit,
    "ltrimstr/1": _with_values(
        lambda value, start: value.removeprefix(start) if isinstance(value, str) else value
    ),
    "map/1": _map,
    "map_values/1": _map_values,
    "match/1": match,
    "match/2": match,
    "max/0": _nullary(
        lambda value: max(_require_array(value, "compared"), key=sort_key, default=None)
    ),
    "max_by/1": _sorted_by(_extreme(True)),
    "min/0": _nullary(
        lambda value: min(_require_array(value, "compared"), key=sort_key, default=None)
    ),
    "min_by/1": _sorted_by(_extreme(False)),
    "not/0": _nullary(lambda value: not is_truthy(value)),
    "nulls/0": _type_selector("null"),
    "numbers/0": _type_selector("number"),
    "objects/0": _type_selector("object"),
    "path/1": _path,
    "paths/0": _paths,
    "paths/1": _paths,
    "range/1": _range,
    "range/2": _range,
    "range/3": _range,
    "recurse/0": _recurse,
    "recurse/1": _recurse,
    "reverse/0": _nullary(lambda value: value[::-1] if value is not None else []),
    "round/0": _nullary(lambda value: int(value + 0.5)),
    "rtrimstr/1": _with_values(
        lambda value, end: value.removesuffix(end) if isinstance(value, str) else value
    ),
    "scalars/0": _type_selector("null", "boolean", "number", "string"),
    "scan/1": scan,
    "select/1": _select,
    "setpath/2": _setpath,
    "sort/0": _nullary(lambda value: sorted(_require_array(value, "sorted"), key=sort_key)),
    "sort_by/1": _sorted_by(lambda keyed: [each for _, each in keyed]),
    "split/1": _with_values(split),
    "split/2": _with_values(split),
    "startswith/1": _with_values(
        lambda value, start: require_string(value, "startswith()").startswith(start)
    ),
    "strings/0": _type_selector("string"),
    "sub/2": _with_values(make_sub(False)),
    "sub/3": _with_values(make_sub(False)),
    "test/1": _with_values(lambda value, pattern: bool(find_matches(value, pattern))),
    "test/2": _with_values(lambda value, pattern, flags: bool(find_matches(value, pattern, flags))),
    "to_entries/0": _nullary(_to_entries),
    "tojson/0": _nullary(to_json),
    "tonumber/0": _nullary(_to_number),
    "tostring/0": _nullary(to_string),
    "trim/0": _nullary(lambda value: require_string(value, "trim").strip()),
    "type/0": _nullary(type_name),
    "unique/0": _nullary(_unique),
    "unique_by/1": _sorted_by(lambda keyed: [group[0] for group in _group(keyed)]),
    "until/2": _until,
    "values/0": _type_selector(*TYPE_NAMES[1:]),
    "while/2": _while,
    "with_entries/1": _with_entries,
}
"""The builtins by name/arity, and the formats by @name."""
