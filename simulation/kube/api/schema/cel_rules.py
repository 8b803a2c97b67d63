"""CEL validation rules in a CustomResourceDefinition's schema (x-kubernetes-validations).

Follows validateExpressions in apiextensions-apiserver (pkg/apiserver/schema/cel/validation.go). A rule
that would cost too much makes the object invalid. A rule that needs a feature we lack is skipped, and
`unsupported_rules` lists those so that kubectl can warn about them.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.cel.cost import Estimator, TooCostly
from simulation.kube.api.cel.parser import TooComplex, compile_work
from simulation.kube.api.cel.programs import BUILTINS, CALLBACKS, Meter, Program, Runner
from simulation.kube.api.schema import structural
from simulation.kube.limits import (
    CACHED_RULE_CHARACTERS_MAX,
    RULE_MESSAGE_CHARACTERS_MAX,
    RULE_WORK_MAX,
    RULES_COMPILED_MAX,
    RULES_WORK_MAX,
)
from simulation.kube.objects.field_errors import (
    ErrorList,
    duplicate,
    forbidden,
    format_value,
    invalid_value,
    required,
)

VALIDATIONS_KEY = "x-kubernetes-validations"
OLD_SELF_PATTERN = re.compile(r"\boldSelf\b")
BLOCKING_ERROR_PATTERN = re.compile(
    r": (Required value|Unsupported value|Too long|Too many)|in body must be of type"
)
RULES_NOT_CHECKED_MESSAGE = (
    "<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; "
    "correct the existing errors to complete validation"
)


def _require_list(value: Any) -> list[Any]:
    """Return a list unchanged. Python would also iterate over a string, which the estimate doesn't cover."""
    if not isinstance(value, list):
        raise TypeError("no such overload")
    return value


def _split(text: str, separator: str) -> list[str]:
    if not isinstance(text, str):
        raise TypeError("no such overload")
    return text.split(separator) if separator else list(text)


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "isSorted": lambda items: items == sorted(_require_list(items)),
    "join": lambda items, separator="": separator.join(_require_list(items)),
    "lowerAscii": lambda text: text.encode().lower().decode(),
    "max": lambda items: max(_require_list(items)),
    "min": lambda items: min(_require_list(items)),
    "replace": lambda text, old, new, limit=-1: text.replace(old, new, limit),
    "split": _split,
    "sum": lambda items: sum(_require_list(items)),
    "trim": lambda text: text.strip(),
    "upperAscii": lambda text: text.encode().upper().decode(),
}
"""The functions that Kubernetes adds to CEL and that we implement."""
SUPPORTED_FUNCTIONS = {*BUILTINS, "duration", "timestamp", *FUNCTIONS}
CALL_LIMIT_MESSAGE = "no further validation rules will be run due to call cost exceeds limit for"
OUT_OF_BUDGET_MESSAGE = (
    "validation failed due to running out of cost budget, no further validation rules will be run"
)


class _StopValidation(Exception):
    """Raised to stop evaluating rules. The argument is the error message."""


def _compile(text: str) -> Program | ValueError:
    """Return the compiled program or the compilation error. The charge is the same on a cache hit."""
    charge(compile_work(text))
    is_short = len(text) <= CACHED_RULE_CHARACTERS_MAX
    return _compile_cached(text) if is_short else _compile_cached.__wrapped__(text)


@lru_cache(RULES_COMPILED_MAX)
def _compile_cached(text: str) -> Program | ValueError:
    try:
        return Program(text)
    except ValueError as error:
        # A traceback would keep the caller's lab alive in the cache.
        error_type = TooComplex if isinstance(error, TooComplex) else ValueError
        return error_type(str(error))


def _is_supported(program: Program | ValueError) -> bool:
    if isinstance(program, ValueError) or not program.calls <= SUPPORTED_FUNCTIONS:
        return False
    # Kubernetes escapes some property names with double underscores, and we don't.
    return not any("__" in name for name in program.names)


def syntax_error(text: str) -> str:
    """Return why a text is not an acceptable expression, or an empty string."""
    error = _compile(text)
    if isinstance(error, TooComplex):
        return f"ERROR: <input>:-1:0: {error}"
    if isinstance(error, Program):
        return ""
    message = f"ERROR: {str(error).partition('ERROR: ')[2]}"
    # Syntax that Kubernetes has and the library lacks is not an error.
    return message if "Syntax error:" in message else ""


def has_rules(schema: Any) -> bool:
    """Return whether a schema has CEL rules at any depth."""
    if isinstance(schema, list):
        return any(map(has_rules, schema))
    return isinstance(schema, dict) and (
        bool(schema.get(VALIDATIONS_KEY)) or any(map(has_rules, schema.values()))
    )


def unsupported_rules(schema: Any) -> Iterator[str]:
    """Return the rules of a schema that are skipped, each once."""
    return (
        text for text in dict.fromkeys(_rule_sources(schema)) if not _is_supported(_compile(text))
    )


def _rule_sources(schema: Any) -> Iterator[str]:
    if isinstance(schema, list):
        for each in schema:
            yield from _rule_sources(each)
    elif isinstance(schema, dict):
        yield from (str(each.get("rule")) for each in _rules(schema))
        for each in schema.values():
            yield from _rule_sources(each)


def _rules(schema: Json) -> list[Json]:
    rules = schema.get(VALIDATIONS_KEY)
    return [each for each in rules if isinstance(each, dict)] if isinstance(rules, list) else []


def validate_rules(schema: Json, value: Any, old: Any = None) -> ErrorList:
    """Return the rules that an object violates.

    old: the object that it replaces. If given, only transition rules run.
    """
    validator = _Validator(is_update=old is not None)
    validator.visit(schema, _with_number_types(schema, value), _with_number_types(schema, old), "")
    return validator.errors


def _with_number_types(schema: Json, value: Any) -> Any:
    """Return a value whose numbers have the schema's types, since CEL doesn't mix int and double."""
    charge(2)
    if isinstance(value, dict | list):
        converted: Any = value.copy()
        for _, key, child_schema, each in structural.iter_children(schema, value):
            converted[key] = _with_number_types(child_schema, each)
        return converted
    if schema.get("type") == "number" and type(value) is int and abs(value) < 2**63:
        return float(value)
    if schema.get("type") == "integer" and type(value) is float and value.is_integer():
        return int(value)
    return value


class _Validator:
    """Runs the rules for one object within RULES_WORK_MAX."""

    def __init__(self, is_update: bool) -> None:
        self.errors: ErrorList = []
        self._is_update = is_update
        self._is_stopped = False
        self._work = 0
        self._programs: dict[str, Program | ValueError] = {}
        self._runner = Runner(FUNCTIONS, Meter())

    def visit(self, schema: Json, value: Any, old: Any, path: str) -> None:
        """Check a value's rules, and then its children's. An update skips values that didn't exist before."""
        if value is None or (self._is_update and old is None):
            return
        charge(3 + len(path) // 100)
        variables = {"self": value} if old is None else {"self": value, "oldSelf": old}
        where, schema_type = path or "<nil>", str(schema.get("type") or "")
        for rule in _rules(schema):
            if self._is_stopped:
                return
            try:
                errors = self._check(rule, variables, where, schema_type)
            except _StopValidation as stop:
                errors = [invalid_value(where, schema_type, str(stop))]
                self._is_stopped = True
            self.errors += structural.charge_for_errors(errors)
        for step, key, child_schema, each in structural.iter_children(schema, value):
            if path or key not in structural.IMPLICIT_FIELDS:
                # List items have no identity, so they have no old value.
                old_child = old.get(key) if isinstance(old, dict) else None
                self.visit(child_schema, each, old_child, f"{path}{step}".lstrip("."))

    def _check(self, rule: Json, variables: Json, where: str, schema_type: str) -> ErrorList:
        """Return the errors of one rule.

        Rules that mention `oldSelf` run only in the update pass, and the rest only outside it.
        """
        source = str(rule.get("rule"))
        charge(2 + len(source) // 50)
        is_transition_rule = bool(OLD_SELF_PATTERN.search(source))
        if is_transition_rule != self._is_update:
            return []
        text, message = source.strip(), str(rule.get("message") or "").strip()
        try:
            if self._evaluate(source, variables) is not False:
                return []
        except TooComplex as error:
            raise _StopValidation(f"rule compile error: {error}") from None
        except TooCostly:
            reason = "'operation cancelled: actual cost limit exceeded'"
            raise _StopValidation(
                f"{reason}: {CALL_LIMIT_MESSAGE} rule: {message or text}"
            ) from None
        except (LookupError, ArithmeticError) as error:
            return [
                invalid_value(
                    where,
                    schema_type,
                    f"{_describe_error(error)} evaluating rule: {message or text}",
                )
            ]
        except RuntimeError, TypeError, ValueError:
            # The library lacks an overload that Kubernetes may have.
            return []
        failure = self._message(rule, variables) or message or f"failed rule: {text}"
        where += str(rule.get("fieldPath") or "")
        reason = str(rule.get("reason"))
        if reason == "FieldValueDuplicate":
            return [duplicate(where, schema_type)]
        if reason == "FieldValueForbidden":
            return [forbidden(where, failure)]
        if reason == "FieldValueRequired":
            return [required(where, failure)]
        return [invalid_value(where, schema_type, failure)]

    def _message(self, rule: Json, variables: Json) -> str:
        """Return the result of a rule's messageExpression, or an empty string."""
        source = rule.get("messageExpression")
        try:
            message = self._evaluate(source, variables) if isinstance(source, str) else None
        except TooCostly:
            raise _StopValidation(
                f"{CALL_LIMIT_MESSAGE} messageExpression: {format_value(source)}"
            ) from None
        except LookupError, ArithmeticError, RuntimeError, TypeError, ValueError:
            return ""
        is_usable = isinstance(message, str) and len(message) <= RULE_MESSAGE_CHARACTERS_MAX
        return str(message).strip() if is_usable else ""

    def _evaluate(self, source: str, variables: Json) -> Any:
        """Return an expression's value, or None if we don't support the expression."""
        if source not in self._programs:
            self._programs[source] = _compile(source)
        program = self._programs[source]
        if isinstance(program, TooComplex):
            raise TooComplex(str(program))
        if isinstance(program, ValueError) or not _is_supported(program):
            return None
        estimator = Estimator((*CALLBACKS, *FUNCTIONS))
        try:
            sizes = {name: estimator.measure(each) for name, each in variables.items()}
            estimator.estimate(program.tree, sizes)
        except TooCostly:
            # The estimator may have worked up to the limit itself.
            charge(RULE_WORK_MAX)
            raise
        estimate = min(RULE_WORK_MAX, estimator.work + 30)
        if self._work + estimate > RULES_WORK_MAX:
            raise _StopValidation(OUT_OF_BUDGET_MESSAGE)
        try:
            return self._runner.run(program, estimate, variables)
        finally:
            self._work += self._runner.meter.work


def _describe_error(error: Exception) -> str:
    """Return cel-go's wording for an evaluation error."""
    if isinstance(error, KeyError):
        return f"no such key: {error.args[0]}"
    return "integer overflow" if isinstance(error, OverflowError) else str(error)
