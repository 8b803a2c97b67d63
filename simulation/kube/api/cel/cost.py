"""CEL cost estimator.

Computes an upper bound on the time that the library needs for an expression, like cel-go's
checker/cost.go. Kubernetes takes sizes from the schema's maxItems and maxLength; here they come from
the actual values, so a schema without limits works as long as its objects are small.

The library copies values instead of sharing them, so the cost follows the weight of each
intermediate value. A weight is the time to copy a value in nanoseconds, and at least four times its
size in bytes. The one limit therefore bounds memory too.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from simulation.kube.api.cel.parser import Node
from simulation.kube.limits import RULE_DEPTH_MAX, RULE_WORK_MAX

NS_PER_UNIT = 1_000
BYTE, VALUE, MAP = 4, 150, 500
"""The weight of a byte of text, of any value, and of an empty map."""
STEP, CALLBACK = 140, 2_000
"""Nanoseconds to evaluate one node, and to call a Python function."""
CONVERSION = 4
"""Converting a value to or from Python takes as long as this many copies."""
NUMBER_BYTES = 330
"""The longest result of string() for a number: the library prints doubles without an exponent."""


class TooCostly(Exception):
    """An evaluation would exceed RULE_WORK_MAX."""


class Size(NamedTuple):
    """An upper bound on a value."""

    weight: int = VALUE
    length: int = 0
    """Items of a list or entries of a map."""
    depth: int = 0
    item: Size | None = None
    """Bounds the items of a list, the keys of a map, and any map values that aren't in `fields`."""
    fields: Mapping[str, Size] = {}

    @property
    def bytes(self) -> int:
        """The length of the value if it is a string."""
        return (self.weight - VALUE) // BYTE


SCALAR = Size()


def text_size(length: int) -> Size:
    """Return the size of a string of this many bytes."""
    return Size(VALUE + BYTE * length)


def _split(text: Size, *_: Size) -> Size:
    return Size(text.weight + VALUE * (text.bytes + 1), text.bytes + 1, 1, text)


def _join(items: Size, separator: Size = SCALAR, *_: Size) -> Size:
    return text_size(items.bytes + items.length * separator.bytes)


def _replace(text: Size, old: Size = SCALAR, new: Size = SCALAR, *_: Size) -> Size:
    return text_size(text.bytes + (text.bytes + 1) * new.bytes)


RESULT_SIZES: dict[str, Callable[..., Size]] = {
    **dict.fromkeys(
        ("bool", "contains", "double", "endsWith", "int", "matches", "size", "startsWith", "sum"),
        lambda *_: SCALAR,
    ),
    "join": _join,
    "replace": _replace,
    "split": _split,
    # Each invalid byte becomes a replacement character of three bytes.
    "string": lambda value, *_: text_size(3 * value.bytes + NUMBER_BYTES),
    "type": lambda *_: text_size(30),
}
"""The size of a function's result. Any other function returns at most one of its arguments."""


class Estimator:
    """Adds up the cost of one evaluation. Raises TooCostly as soon as it passes the limit."""

    def __init__(self, callbacks: Iterable[str] = (), results: Mapping[str, Size] = {}) -> None:
        """callbacks: functions written in Python. results: sizes for those that aren't in RESULTS."""
        self._callbacks, self._results = {*callbacks, *results}, results
        self._ns, self._repeats = 0, 1

    @property
    def work(self) -> int:
        """The cost so far, in units of the work budget."""
        return self._ns // NS_PER_UNIT

    def _spend(self, ns: int) -> None:
        self._ns += ns
        if self._ns > RULE_WORK_MAX * NS_PER_UNIT:
            raise TooCostly

    def _spend_per_iteration(self, ns: int) -> None:
        """Add a cost, multiplied by the iteration count of the enclosing comprehensions."""
        self._spend(ns * self._repeats)

    def measure(self, value: Any) -> Size:
        """Return the size of a JSON value, and count the cost of handing it to the library."""
        if not isinstance(value, dict | list):
            size = SCALAR
            if isinstance(value, str):
                size = text_size(len(value) * (1 if value.isascii() else 4))
            self._spend(size.weight + 1_500)
            return size
        self._spend(8_000 if isinstance(value, list) else 25_000)
        items = [self.measure(each) for each in value]
        if isinstance(value, list):
            return self._collection(VALUE, items, len(value))
        fields = {key: self.measure(each) for key, each in value.items()}
        weight = MAP + sum(each.weight for each in (*items, *fields.values()))
        depth = 1 + max((each.depth for each in fields.values()), default=0)
        return Size(weight, len(value), depth, max(items, default=None), fields)

    def _collection(self, weight: int, items: list[Size], length: int) -> Size:
        item = self.union(items)
        return Size(weight + sum(each.weight for each in items), length, item.depth + 1, item)

    def union(self, sizes: Iterable[Size | None]) -> Size:
        """Return a bound on a value that may have any of these sizes."""
        unique_sizes = list({id(each): each for each in sizes if each is not None}.values())
        if len(unique_sizes) < 2:
            return unique_sizes[0] if unique_sizes else SCALAR
        self._spend(300 * len(unique_sizes))
        weight = max(each.weight for each in unique_sizes)
        depth = max(each.depth for each in unique_sizes)
        if not depth:
            return Size(weight)
        fields: dict[str, list[Size]] = {}
        for each in unique_sizes:
            self._spend(1_000 + 500 * len(each.fields))
            for name, field in each.fields.items():
                fields.setdefault(name, []).append(field)
        return Size(
            weight,
            max(each.length for each in unique_sizes),
            depth,
            self.union(each.item for each in unique_sizes),
            {name: self.union(field_sizes) for name, field_sizes in fields.items()},
        )

    def estimate(self, tree: Node, variables: Mapping[str, Size]) -> None:
        """Count the cost of evaluating an expression and returning its value."""
        self._spend_per_iteration(CONVERSION * self._visit(tree, variables).weight)

    def _visit(self, node: Node, scope: Mapping[str, Size]) -> Size:
        self._spend(4_000)
        self._spend_per_iteration(STEP)
        if node.kind == "name":
            # Variables are borrowed. Whatever uses the value pays for copying it.
            return scope.get(node.text, text_size(30))
        if node.kind == "literal":
            return text_size(len(node.text.encode(errors="replace")))
        if node.kind == "comprehension":
            size = self._comprehension(node, scope)
        else:
            size = self._apply(node, [self._visit(child, scope) for child in node.children])
        if size.depth > RULE_DEPTH_MAX:
            raise TooCostly
        self._spend_per_iteration(size.weight)
        return size

    def _apply(self, node: Node, operands: list[Size]) -> Size:
        """Estimate the size of an operation's result from its operands' sizes, and charge for computing it."""
        if node.kind == "select":
            return self.union((operands[0].fields.get(node.text), operands[0].item))
        if node.kind == "index":
            collection, index = operands
            self._spend_per_iteration(index.weight)
            self._spend(200 * len(collection.fields))
            return self.union((collection.item, *collection.fields.values()))
        if node.kind == "conditional":
            return self.union(operands[1:])
        if node.kind == "list":
            return self._collection(VALUE, operands, len(operands))
        if node.kind == "map":
            return self._collection(MAP, operands, len(operands) // 2)
        weight = sum(each.weight for each in operands)
        if node.kind == "call":
            return self._call(node.text, operands, weight)
        if node.text != "+":
            self._spend_per_iteration(weight // 4)
            return SCALAR
        length = sum(each.length for each in operands)
        return self.union(operands)._replace(weight=weight - VALUE, length=length)

    def _call(self, name: str, arguments: list[Size], weight: int) -> Size:
        if name in self._results:
            size = self._results[name]
        elif not arguments or name == "has":
            size = SCALAR
        elif name in RESULT_SIZES:
            size = RESULT_SIZES[name](*arguments)
        elif name in ("max", "min"):
            size = self.union((*arguments, *(each.item for each in arguments)))
        else:
            size = self.union(arguments)
            # optional.of() wraps its argument, which makes it deeper.
            size = size._replace(weight=size.weight + VALUE, depth=size.depth + 1)
        if name in self._callbacks:
            self._spend_per_iteration(CALLBACK + CONVERSION * (weight + size.weight))
        elif name != "has":
            self._spend_per_iteration(4 * STEP + weight)
        return size

    def _comprehension(self, node: Node, scope: Mapping[str, Size]) -> Size:
        """Estimate the size of a macro's result, such as `map` or `all`. Its body is charged once for each item."""
        source, variable, *body = node.children
        items = self._visit(source, scope)
        item, count = items.item or SCALAR, items.length
        if not count:
            return SCALAR
        self._spend_per_iteration(items.weight)
        self._repeats *= count
        self._spend_per_iteration(3 * STEP)
        result = [self._visit(each, {**scope, variable.text: item}) for each in body][-1]
        self._repeats //= count
        if node.text == "filter":
            size = Size(items.weight, count, items.depth, item)
        elif node.text == "map":
            size = Size(VALUE + count * result.weight, count, result.depth + 1, result)
        else:
            return SCALAR
        # Each iteration copies the list that has been built so far.
        self._spend_per_iteration(size.weight * (count + 3) // 2)
        return size
