"""Evaluates condition expressions on a lab.

A lesson checks the same few expressions many times a second, and their inputs rarely change. So the evaluator
remembers the function calls behind each value, and only runs an expression again if one of them gives a new result.
"""

from functools import partial
from math import isfinite
from typing import Any, NamedTuple

from simulation.kernel.budget import Budget, BudgetExceeded, charge, time_slices, use_budget
from simulation.kernel.units import SECOND, Duration
from simulation.kube.api.cel.cost import SCALAR, Estimator, Size, TooCostly
from simulation.kube.api.cel.programs import Meter, Runner
from simulation.kube.limits import RULE_WORK_MAX
from simulation.lab.conditions import container_facts, object_facts
from simulation.lab.conditions.expressions import (
    FUNCTIONS,
    Expression,
    ExpressionError,
    ExpressionTooCostly,
    compile_expression,
)
from simulation.lab.conditions.fields import Facts
from simulation.lab.conditions.totals import TotalsSnapshot
from simulation.terminal.world import TerminalWorld

POD_SCANNING_FUNCTIONS = {"curl", "pods", "recovered", *container_facts.FUNCTIONS}
"""Functions that scan every pod, no matter how small their result is."""
CHARGING_FUNCTIONS = {*object_facts.FUNCTIONS, *container_facts.FUNCTIONS}
"""Functions that charge the work budget."""
SAMPLED_FUNCTIONS = {"log", "request"}
"""Costly functions, which only run again when the store or a machine has changed, or a new period has begun."""
SAMPLE_PERIOD: Duration = 5 * SECOND
CALL_ERRORS = (TooCostly, ArithmeticError, LookupError, RuntimeError, TypeError, ValueError)


class _Call(NamedTuple):
    name: str
    arguments: tuple[Any, ...]
    result: Any
    work: int
    """The cost of passing the result to the CEL library."""


class _Stamp(NamedTuple):
    version: int
    machine_changes: int
    period: int


class _Evaluation(NamedTuple):
    value: Any
    calls: list[_Call]
    stamp: _Stamp
    """The state in which the calls were last checked."""


class _Sample(NamedTuple):
    inputs: tuple[Any, ...]
    result: Any
    work: int


class _CallRecorder:
    """Records and meters the function calls of one evaluation.

    A result's size isn't known until the function has run. Whenever a result is larger than the earlier
    ones, the expression's cost is estimated again before the result is passed to the CEL library.
    """

    def __init__(self, facts: Facts) -> None:
        self.facts, self.meter = facts, Meter()
        self._sample: _Sample | None = None

    def start(self, expression: Expression) -> None:
        self._expression, self._estimate = expression, expression.work
        self._sizes: dict[str, Size] = {}
        self.recorded: dict[str, _Call] = {}
        self.has_failed = False
        """Whether a call raised an error, which `||` and `&&` may discard."""
        self.meter.work = 0

    def call(self, name: str, *arguments: Any) -> Any:
        key = f"{name}{arguments}"
        if key not in self.recorded:
            try:
                result = self.run(name, arguments)
                self.recorded[key] = _Call(name, arguments, result, self._measure(name, result))
            except Exception:
                self.has_failed = True
                raise
        if not self.meter.spend(self.recorded[key].work):
            raise TooCostly
        return self.recorded[key].result

    def run(self, name: str, arguments: tuple[Any, ...]) -> Any:
        """Return a function's result."""
        pods = self.facts.world.store.state.objects.get("Pod", ())
        work = 30
        if name in POD_SCANNING_FUNCTIONS:
            work += len(pods) + len(str(arguments))
        if not self.meter.spend(work):
            raise TooCostly
        if name not in CHARGING_FUNCTIONS:
            return FUNCTIONS[name](self.facts, *arguments)
        # The charges count toward this evaluation, which can't be suspended inside the library.
        with time_slices(lambda: None), use_budget(Budget(RULE_WORK_MAX)) as budget:
            try:
                if name in SAMPLED_FUNCTIONS:
                    return self._run_sampled(name, arguments, budget)
                return FUNCTIONS[name](self.facts, *arguments)
            except BudgetExceeded:
                raise TooCostly from None
            finally:
                self.meter.spend(RULE_WORK_MAX - budget.left)

    def _run_sampled(self, name: str, arguments: tuple[Any, ...], budget: Budget) -> Any:
        """Share a costly call between conditions that make it at the same moment. Each is charged in full."""
        facts, world = self.facts, self.facts.world
        moment = facts.at, world.moves, world.store.version, world.marks.count
        inputs = name, arguments, facts.names & container_facts.RESPONSE_FIELDS, moment
        if self._sample is not None and self._sample.inputs == inputs:
            charge(self._sample.work)
        else:
            result = FUNCTIONS[name](facts, *arguments)
            self._sample = _Sample(inputs, result, RULE_WORK_MAX - budget.left)
        return self._sample.result

    def _measure(self, name: str, result: Any) -> int:
        estimator = Estimator()
        size = estimator.union((estimator.measure(result), self._sizes.get(name)))
        if size != self._sizes.get(name, SCALAR):
            self._sizes[name] = size
            estimate = self._expression.estimate(self._sizes)
            # Estimating again takes about as long as it did the first time.
            self.meter.spend(max(0, estimate - self._estimate) + self._expression.work)
            self._estimate = estimate
        return estimator.work // 2


class Evaluator:
    """Evaluates expressions on one lab."""

    def __init__(self, world: TerminalWorld, marks: dict[str, TotalsSnapshot]) -> None:
        self.facts = Facts(world, marks)
        self._calls = calls = _CallRecorder(self.facts)
        self._runner = Runner({name: partial(calls.call, name) for name in FUNCTIONS}, calls.meter)
        self._latest: dict[str, _Evaluation] = {}

    def value(self, source: str, at: int) -> Any:
        """Return an expression's value at an instant, or None if it has none yet.

        Raise ExpressionError if the expression is invalid or too costly.
        """
        world = self.facts.world
        stamp = _Stamp(world.store.version, world.marks.count, at // SAMPLE_PERIOD)
        try:
            expression = compile_expression(source)
            self.facts.at, self.facts.names = at, expression.names
            self.facts.whole = expression.whole
            self._calls.start(expression)
            latest = self._latest.pop(source, None)
            if latest is not None and self._still_holds(expression, latest, stamp):
                self._latest[source] = _Evaluation(latest.value, latest.calls, stamp)
                return latest.value
            value = _to_json(self._runner.run(expression.program, expression.work))
        except TooCostly:
            raise ExpressionTooCostly from None
        except LookupError, ArithmeticError:
            # For example, the condition indexed an empty list of pods or divided by zero requests. It may have
            # a value later.
            value = None
        except (RuntimeError, TypeError, ValueError) as problem:
            raise ExpressionError(str(problem)) from None
        if not self._calls.has_failed:
            self._latest[source] = _Evaluation(value, list(self._calls.recorded.values()), stamp)
        return value

    def _still_holds(self, expression: Expression, latest: _Evaluation, stamp: _Stamp) -> bool:
        """Return whether the calls of an earlier evaluation give the same results now."""
        is_same_store = latest.stamp.version == stamp.version
        try:
            for name, arguments, result, _ in latest.calls:
                if is_same_store and name in expression.store_readers:
                    continue
                if name in SAMPLED_FUNCTIONS and latest.stamp == stamp:
                    continue
                if self._calls.run(name, arguments) != result:
                    return False
        except CALL_ERRORS:
            return False
        return True


def _to_json(value: Any) -> Any:
    """Convert a CEL value to JSON types."""
    if isinstance(value, list):
        return [_to_json(each) for each in value]
    if isinstance(value, dict):
        return {str(name): _to_json(each) for name, each in value.items()}
    if isinstance(value, float):
        return value if isfinite(value) else None
    return value if value is None or isinstance(value, bool | int | str) else str(value)
