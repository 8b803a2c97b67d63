"""A tiny interpreter for `python -c TEXT` in a container's command.

The code is never passed to the real Python. Only the constructs listed here are supported, and every value has a
limit. That covers typical Job examples: read a variable, print, sleep and exit with a code. One Perl one-liner is
supported too: the digits of π from the first Job in the Kubernetes documentation.

Errors are worded here, as Python 3.12 words them, because the host's wording depends on its version. Any other
error only has a name.
"""

import ast
import operator
import re
from collections.abc import Callable, Iterable, Mapping, Sized
from typing import Any

from simulation.containers.languages.python_parser import parse
from simulation.containers.scripts.limits import (
    PYTHON_DEPTH_MAX,
    PYTHON_STEPS_MAX,
    PYTHON_VALUE_MAX,
)
from simulation.kernel.budget import charge, charge_characters, charge_value
from simulation.kernel.units import SECOND, Duration

MAX_STRING_LENGTH = 10_000
BINARY_OPERATORS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.FloorDiv: operator.floordiv,
    ast.Mod: operator.mod,
}
COMPARISONS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.In: lambda item, items: item in items,
    ast.NotIn: lambda item, items: item not in items,
}
ORDER_SYMBOLS: dict[type, str] = {ast.Lt: "<", ast.LtE: "<=", ast.Gt: ">", ast.GtE: ">="}
ZERO_DIVISIONS: dict[type, str] = {
    ast.FloorDiv: "integer division or modulo by zero",
    ast.Mod: "integer modulo by zero",
}
MODULES = ("os", "sys", "time")
PERL_PI = re.compile(r"print\s+bpi\(\s*([0-9]{1,4})\s*\)")


class UnsupportedCode(Exception):
    """The code uses a construct that isn't supported."""


class ProgramExit(Exception):
    """Raised by `sys.exit`."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


class _ProgramError(Exception):
    """An uncaught exception in the program. The arguments are its name and its message."""


class _LoopControl(Exception):
    """Raised by `break` and `continue`."""

    def __init__(self, is_break: bool) -> None:
        super().__init__(is_break)
        self.is_break = is_break


def run_inline_code(
    words: tuple[str, ...],
    env: Mapping[str, str],
    output: Callable[[str], None],
    sleep: Callable[[Duration], None],
) -> int:
    """Run a `python -c` or `perl -e` command, and return its exit code.

    Raise UnsupportedCode if the program uses anything that isn't supported.
    """
    name = words[0].rpartition("/")[2]
    if name == "perl":
        match = PERL_PI.search(words[-1])
        if match is None:
            raise UnsupportedCode
        output(f"{_pi(int(match[1]))}\n")
        return 0
    if "-c" not in words[1:-1]:
        raise UnsupportedCode
    charge(sum(map(len, words)) * 4)
    program = parse(words[words.index("-c") + 1])
    if not isinstance(program, ast.Module):
        raise UnsupportedCode
    try:
        _Interpreter(env, output, sleep).run_block(program.body)
    except ProgramExit as exited:
        return exited.code
    except _LoopControl:
        # `break` or `continue` outside a loop is a syntax error that ast.parse doesn't report.
        raise UnsupportedCode from None
    except _ProgramError as error:
        output(_traceback(*error.args).encode(errors="replace").decode())
        return 1
    except (TypeError, ValueError, LookupError, ArithmeticError) as error:
        output(_traceback(type(error).__name__, ""))
        return 1
    except RecursionError:
        raise UnsupportedCode from None
    return 0


def find_import_error(words: tuple[str, ...], is_missing: Callable[[str], bool]) -> str:
    """Return the traceback of a `python -c` that starts by importing a missing module, or an empty string."""
    if not words[0].rpartition("/")[2].startswith("python") or "-c" not in words[1:-1]:
        return ""
    program = parse(words[words.index("-c") + 1])
    if not isinstance(program, ast.Module):
        return ""
    for node in program.body:
        if not isinstance(node, ast.Import | ast.ImportFrom):
            break
        names = (
            [node.module or ""]
            if isinstance(node, ast.ImportFrom)
            else [name.name for name in node.names]
        )
        for module in (name.partition(".")[0] for name in names):
            if is_missing(module):
                return _traceback("ModuleNotFoundError", f"No module named '{module}'")
    return ""


def _traceback(name: str, text: str) -> str:
    return f"Traceback (most recent call last):\n{name}{': ' if text else ''}{text}\n"


def _type_error(text: str, *values: object) -> _ProgramError:
    """Return a TypeError. Each `{}` in the text is the name of a value's type."""
    return _ProgramError("TypeError", text.format(*(type(value).__name__ for value in values)))


def _require_number(value: object, kinds: tuple[type, ...]) -> None:
    if not isinstance(value, kinds):
        raise _type_error("'{}' object cannot be interpreted as an integer", value)


def _int(value: Any = 0, /, *rest: int, **options: int) -> int:
    """Implement `int`."""
    if value is None or isinstance(value, list | range):
        text = "int() argument must be a string, a bytes-like object or a real number, not '{}'"
        raise _type_error(text, value)
    try:
        return int(value, *rest, **options)
    except ValueError:
        base = rest[0] if rest else options.get("base", 10)
        text = f"invalid literal for int() with base {base}: {value!r:.200}"
        raise _ProgramError("ValueError", text) from None


def _len(value: object, /) -> int:
    """Implement `len`."""
    if not isinstance(value, Sized):
        raise _type_error("object of type '{}' has no len()", value)
    return len(value)


def _compare(op: type, left: object, right: object) -> object:
    """Apply a comparison operator."""
    try:
        return COMPARISONS[op](left, right)
    except TypeError:
        if op not in ORDER_SYMBOLS:
            raise
        text = f"'{ORDER_SYMBOLS[op]}' not supported between instances of '{{}}' and '{{}}'"
        raise _type_error(text, left, right) from None


def _pi(digits: int) -> str:
    """Return the first digits of π, computed with Machin's formula."""
    charge(digits * digits // 200)
    scale = 10 ** (digits + 10)

    def arctangent(inverse: int) -> int:
        term, total, number = scale // inverse, 0, 1
        while term:
            total += term // number * (1 if number % 4 == 1 else -1)
            term, number = term // inverse**2, number + 2
        return total

    text = str((4 * (4 * arctangent(5) - arctangent(239)) + 5 * 10**10) // 10**11)
    return f"{text[0]}.{text[1:]}"


class _Interpreter(ast.NodeVisitor):
    """A tree-walking interpreter for the supported subset of Python."""

    def __init__(
        self,
        env: Mapping[str, str],
        output: Callable[[str], None],
        sleep: Callable[[Duration], None],
    ) -> None:
        self.env, self.output, self.sleep = env, output, sleep
        self.variables: dict[str, Any] = {"True": True, "False": False}
        self.steps = self.depth = 0
        self.functions: dict[str, Callable[..., Any]] = {
            "exit": self.exit,
            "int": _int,
            "len": _len,
            "os.environ.get": env.get,
            "os.getenv": env.get,
            "print": self.print,
            "quit": self.exit,
            "range": self.range,
            "str": str,
            "sys.exit": self.exit,
            "time.sleep": self.time_sleep,
        }

    def write(self, text: str) -> None:
        """Print text. As in real Python, a lone surrogate raises UnicodeEncodeError: a log can't store it."""
        self.output(text.encode().decode())

    def exit(self, code: object = 0) -> None:
        """Implement `sys.exit`. A string argument is printed, and gives exit code 1."""
        if isinstance(code, str):
            self.write(f"{code}\n")
        if isinstance(code, int):
            raise ProgramExit(int(code) % 256)
        raise ProgramExit(0 if code is None else 1)

    def print(self, *values: object, end: str = "\n", sep: str = " ", flush: bool = False) -> None:
        """Implement `print`."""
        charge_characters(len(sep) * len(values))
        self.write(str.join(sep, map(str, values)) + end)

    def time_sleep(self, seconds: float, /) -> None:
        """Implement `time.sleep`."""
        _require_number(seconds, (int, float))
        self.sleep(int(seconds * SECOND))

    def range(self, *numbers: int) -> range:
        """Implement `range`, with a limit on its length."""
        for number in numbers:
            _require_number(number, (int,))
        values = range(*numbers)
        if len(values) > PYTHON_STEPS_MAX:
            raise UnsupportedCode
        return values

    def run_block(self, body: list[ast.stmt]) -> None:
        """Run a list of statements, counting each toward the step limit."""
        for statement in body:
            self.steps += 1
            if self.steps > PYTHON_STEPS_MAX:
                raise UnsupportedCode
            self.visit(statement)

    def run_iteration(self, body: list[ast.stmt]) -> bool:
        """Run one iteration of a loop. Return whether it ended with `break`."""
        try:
            self.run_block(body)
        except _LoopControl as signal:
            return signal.is_break
        return False

    def visit(self, node: ast.AST) -> Any:
        """Run a statement or evaluate an expression."""
        charge(25 if isinstance(node, ast.Call | ast.Subscript) else 2)
        if self.depth >= PYTHON_DEPTH_MAX:
            raise UnsupportedCode
        self.depth += 1
        try:
            value = super().visit(node)
        finally:
            self.depth -= 1
        if isinstance(value, str | list):
            charge_value([value])
        return value

    def generic_visit(self, node: ast.AST) -> None:
        """Reject any node that has no `visit_` method."""
        raise UnsupportedCode

    # --- statements

    def visit_Expr(self, node: ast.Expr) -> None:
        self.visit(node.value)

    def visit_If(self, node: ast.If) -> None:
        self.run_block(node.body if self.visit(node.test) else node.orelse)

    def visit_Assign(self, node: ast.Assign) -> None:
        self.assign(node.targets[0], self.visit(node.value))

    def visit_AugAssign(self, node: ast.AugAssign) -> None:
        old_value = self.visit_Name(node.target) if isinstance(node.target, ast.Name) else None
        self.assign(node.target, self.binary_operation(node.op, old_value, self.visit(node.value)))

    def assign(self, target: ast.expr, value: Any) -> None:
        """Assign a value to a variable."""
        if not isinstance(target, ast.Name):
            raise UnsupportedCode
        self.variables[target.id] = value

    def visit_For(self, node: ast.For) -> None:
        values = self.visit(node.iter)
        if not isinstance(values, Iterable):
            raise _type_error("'{}' object is not iterable", values)
        for each in values:
            self.assign(node.target, each)
            if self.run_iteration(node.body):
                return
        self.run_block(node.orelse)

    def visit_While(self, node: ast.While) -> None:
        while self.visit(node.test):
            if self.run_iteration(node.body):
                return
        self.run_block(node.orelse)

    def visit_Break(self, node: ast.Break) -> None:
        raise _LoopControl(True)

    def visit_Continue(self, node: ast.Continue) -> None:
        raise _LoopControl(False)

    def visit_Import(self, node: ast.Import) -> None:
        if any(name.name not in MODULES for name in node.names):
            raise UnsupportedCode

    def visit_Raise(self, node: ast.Raise) -> None:
        call = node.exc if isinstance(node.exc, ast.Call) else None
        kind = call.func if call is not None else node.exc
        if not isinstance(kind, ast.Name):
            raise UnsupportedCode
        values = [self.visit(arg) for arg in call.args] if call is not None else []
        if kind.id == "SystemExit":
            self.exit(*values)
        raise _ProgramError(kind.id, ", ".join(map(str, values)))

    def visit_Pass(self, node: ast.Pass) -> None:
        return

    # --- expressions

    def visit_Constant(self, node: ast.Constant) -> Any:
        return node.value

    def visit_Name(self, node: ast.Name) -> Any:
        if node.id not in self.variables:
            raise UnsupportedCode
        return self.variables[node.id]

    def visit_List(self, node: ast.List) -> Any:
        return [self.visit(element) for element in node.elts]

    def visit_BinOp(self, node: ast.BinOp) -> Any:
        return self.binary_operation(node.op, self.visit(node.left), self.visit(node.right))

    def visit_UnaryOp(self, node: ast.UnaryOp) -> Any:
        if not isinstance(node.op, ast.Not | ast.USub):
            raise UnsupportedCode
        operand = self.visit(node.operand)
        return not operand if isinstance(node.op, ast.Not) else -operand

    def visit_JoinedStr(self, node: ast.JoinedStr) -> Any:
        return "".join(str(self.visit(value)) for value in node.values)

    def visit_FormattedValue(self, node: ast.FormattedValue) -> Any:
        if node.format_spec is not None:
            raise UnsupportedCode
        return self.visit(node.value)

    def visit_Subscript(self, node: ast.Subscript) -> Any:
        if ast.unparse(node.value) != "os.environ":
            raise UnsupportedCode
        name = self.visit(node.slice)
        if name not in self.env:
            raise _ProgramError("KeyError", repr(name))
        return self.env[name]

    def visit_Call(self, node: ast.Call) -> Any:
        call = self.functions.get(ast.unparse(node.func))
        if call is None:
            raise UnsupportedCode
        keywords = {keyword.arg or "": self.visit(keyword.value) for keyword in node.keywords}
        return call(*(self.visit(arg) for arg in node.args), **keywords)

    def visit_BoolOp(self, node: ast.BoolOp) -> Any:
        value = None
        for each in node.values:
            value = self.visit(each)
            short_circuits = value if isinstance(node.op, ast.Or) else not value
            if short_circuits:
                break
        return value

    def visit_Compare(self, node: ast.Compare) -> bool:
        left = self.visit(node.left)
        for op, comparator in zip(node.ops, node.comparators, strict=True):
            right = self.visit(comparator)
            if type(op) not in COMPARISONS:
                raise UnsupportedCode
            if not _compare(type(op), left, right):
                return False
            left = right
        return True

    def binary_operation(self, op: ast.operator, left: Any, right: Any) -> Any:
        """Apply an arithmetic operator to integers, or concatenate strings, with a limit on the result's size."""
        are_numbers = isinstance(left, int) and isinstance(right, int)
        are_strings = isinstance(left, str) and isinstance(right, str) and isinstance(op, ast.Add)
        if type(op) not in BINARY_OPERATORS or not (are_numbers or are_strings):
            raise UnsupportedCode
        if right == 0 and type(op) in ZERO_DIVISIONS:
            raise _ProgramError("ZeroDivisionError", ZERO_DIVISIONS[type(op)])
        result = BINARY_OPERATORS[type(op)](left, right)
        if are_numbers and abs(result) > PYTHON_VALUE_MAX:
            raise UnsupportedCode
        if are_strings and len(result) > MAX_STRING_LENGTH:
            raise UnsupportedCode
        return result
