"""Condition expressions, written in CEL like Kubernetes' own rules.

An expression is compiled once and declares its inputs, so it is only evaluated when one of them changes. An
invalid expression never stops a lab: `check_expression` reports the line and column to authors, and at run
time it raises an ExpressionError.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any

from simulation.kernel.meter import TooMuchWork
from simulation.kernel.records import Record
from simulation.kube.api.cel.cost import SCALAR, Estimator, Size, TooCostly
from simulation.kube.api.cel.parser import MACRO_NAMES, Node, tokenize
from simulation.kube.api.cel.programs import BUILTINS, CALLBACKS, Program
from simulation.lab.conditions import (
    container_facts,
    facts,
    object_facts,
    registry_facts,
    server_facts,
)
from simulation.lab.limits import EXPRESSIONS_COMPILED_MAX

FUNCTIONS: dict[str, Callable[..., Any]] = {
    **facts.FUNCTIONS,
    **server_facts.FUNCTIONS,
    **registry_facts.FUNCTIONS,
    **object_facts.FUNCTIONS,
    **container_facts.FUNCTIONS,
}
FIELDS = facts.FIELDS | server_facts.FIELDS | container_facts.RESPONSE_FIELDS
"""The fields that conditions can read from the results of FUNCTIONS."""

API_STATE, TRAFFIC, ACTUAL_STATE, TIME = "belief", "traffic", "reality", "time"
READERS_BY_INPUT = {
    API_STATE: {
        "autoscaler", "node", "nodes", "pod", "pods", "deployment", "service", "ingress", "recovered", "curl",
        *object_facts.FUNCTIONS,
    },
    TRAFFIC: {
        "asked", "autoscaler", "used", "answers", "failing", "latency", "answered", "slow", "failed", "requests", "received",
        "entrance", "share",
    },
    TIME: {"seconds", "answered", "slow", "failed", "age", "file", "log", "request", "shutdowns"},
    ACTUAL_STATE: {
        "machine", "machines", "reaches", "running", "writes", "leader", "members", "office",
        "curl", *server_facts.FUNCTIONS, *registry_facts.FUNCTIONS, *container_facts.FUNCTIONS,
    },
}  # fmt: skip
"""The functions and fields that depend on each part of the lab's state."""

CEL_FUNCTIONS = {*BUILTINS, *MACRO_NAMES}
STORE_READERS = frozenset(
    {"deployment", "ingress", "node", "nodes", "service", *object_facts.FUNCTIONS}
)
"""Functions whose results only change with the store."""
STORED_POD_FIELDS = facts.POD.keys() - {"age", "running", "used"}
ESTIMATE_CACHE_SIZE = 4
"""The number of cost estimates cached per expression. An evaluation needs one per function that it calls."""
SMALL_RESULTS = dict.fromkeys(FUNCTIONS, Estimator().measure([{"name": "a"}] * 3))
"""An expression that costs too much with results this small is rejected before any lab runs it."""
TOO_COSTLY = "the expression exceeds the cost limit; use fewer nested loops or smaller lists"
KEYWORDS = {"true", "false", "null", "in"}

_SYNTAX_ERROR = re.compile(r"ERROR: <input>:(\d+):(\d+): (?:Syntax error: )?(.*)")


class ExpressionProblem(Record):
    """An error in an expression. Lines and columns start at 1."""

    line: int
    column: int
    text: str


class ExpressionError(Exception):
    """An expression can't be evaluated on a lab."""


class ExpressionTooCostly(ExpressionError, TooMuchWork):
    """A lab has too many objects for an expression. Like any other limit on work, another try ends the same way."""

    def __init__(self) -> None:
        super().__init__(TOO_COSTLY)


def _list_whole_fields(node: Node, is_selected_from: bool = False) -> Iterator[str]:
    """Yield the fields whose own value is used. In `pod.spec.nodeName`, that's only `nodeName`."""
    if node.kind == "select" and not is_selected_from:
        yield node.text
    for child in node.children:
        yield from _list_whole_fields(child, node.kind == "select")


class Expression:
    """A compiled expression, and what it reads."""

    __slots__ = ("_estimates", "names", "program", "reads", "store_readers", "whole", "work")

    def __init__(self, source: str) -> None:
        self.program = Program(source)
        self._estimates: tuple[tuple[dict[str, Size], int], ...] = ()
        try:
            self.estimate(SMALL_RESULTS)
            self.work = self.estimate({})
            """The cost before any function has returned a value."""
        except TooCostly:
            raise ValueError(TOO_COSTLY) from None
        names = self.program.names
        strings = [text[1:-1] for kind, text, _ in tokenize(source) if kind == "string"]
        self.whole = frozenset((*strings, *_list_whole_fields(self.program.tree)))
        self.names = names.union(strings) if names & object_facts.OPEN_ENDED else names
        self.reads = frozenset(
            topic for topic, readers in READERS_BY_INPUT.items() if readers & names
        )
        self.store_readers = STORE_READERS
        pod_fields = facts.POD.keys() & self.names
        if pod_fields and pod_fields <= STORED_POD_FIELDS:
            self.store_readers |= {"pod", "pods"}

    def estimate(self, results: dict[str, Size]) -> int:
        """Return the work of an evaluation whose functions return these sizes. Raise TooCostly."""
        for sizes, work in self._estimates:
            if sizes == results:
                return work
        called_functions = self.program.calls & FUNCTIONS.keys()
        estimator = Estimator(
            CALLBACKS, {name: results.get(name, SCALAR) for name in called_functions}
        )
        estimator.estimate(self.program.tree, {})
        self._estimates = (
            (dict(results), estimator.work),
            *self._estimates[: ESTIMATE_CACHE_SIZE - 1],
        )
        return estimator.work


@lru_cache(EXPRESSIONS_COMPILED_MAX)
def compile_expression(source: str) -> Expression:
    """Compile an expression, cached across labs. Raise ValueError if it can't be parsed."""
    return Expression(source)


def check_expression(source: str) -> tuple[ExpressionProblem, ...]:
    """Return an expression's errors in source order, or an empty tuple if it is valid."""
    try:
        Expression(source)
    except ValueError as problem:
        matches = _SYNTAX_ERROR.findall(str(problem))
        if not matches:
            return (ExpressionProblem(1, 1, str(problem)),)
        return tuple(
            ExpressionProblem(int(line), int(column), text) for line, column, text in matches
        )
    tokens = tokenize(source)
    texts = ["", *(text.strip("`") for _, text, _ in tokens), ""]
    # The first argument of a comprehension names its variable.
    bound_variables = {texts[index + 2] for index, text in enumerate(texts) if text in MACRO_NAMES and texts[index + 1] == "("}  # fmt: skip
    has_any_field = not object_facts.OPEN_ENDED.isdisjoint(texts)
    errors = []
    for index, (kind, _, offset) in enumerate(tokens):
        before, name, after = texts[index : index + 3]
        if has_any_field and before == "." and after != "(":
            continue
        if kind == "name" and (
            text := _check_name(name, before == ".", after == "(", bound_variables)
        ):
            line = source.count("\n", 0, offset) + 1
            column = offset - source.rfind("\n", 0, offset)
            errors.append(ExpressionProblem(line, column, text))
    return tuple(errors)


def _check_name(name: str, is_field: bool, is_called: bool, bound_variables: set[str]) -> str:
    """Return an error message if a name is undefined, or else an empty string."""
    if is_called:
        known_functions = CEL_FUNCTIONS if is_field else {*CEL_FUNCTIONS, *FUNCTIONS}
        return "" if name in known_functions else f"unknown function {name}"
    if is_field:
        return "" if name in FIELDS else f"unknown field {name}"
    return "" if name in {*bound_variables, *KEYWORDS} else f"unknown variable {name}"
