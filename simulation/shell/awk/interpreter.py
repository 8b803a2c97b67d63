"""awk interpreter.

Walks the syntax tree for each input line. Every step is charged to the work budget, which stops infinite loops.
"""

import math
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from simulation.formats.limits import RENDER_CHARACTERS_MAX
from simulation.formats.regex import InvalidPattern, Pattern, UnsupportedPattern, search_with_budget
from simulation.kernel.budget import charge, charge_characters
from simulation.kernel.messages import message, not_simulated, phrase
from simulation.shell.awk.parser import Node
from simulation.shell.binary import bytes_to_text
from simulation.shell.errors import CommandError
from simulation.shell.printf import FLOATS, Argument, format_text

Value = str | float
NUMERIC = re.compile(r"\s*[-+]?[0-9]+(?:\.[0-9]*)?(?:[eE][-+]?[0-9]{1,2})?\s*")
NUMERIC_PREFIX = re.compile(r"\s*[-+]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]{1,2})?")


class NextRecord(Exception):
    """Raised by `next` and `exit` to stop processing the current record."""

    def __init__(self, is_exit: bool) -> None:
        super().__init__()
        self.is_exit = is_exit


class Interpreter:
    """Runs an awk program over input lines."""

    def __init__(self) -> None:
        self.variables: dict[str, Value] = {
            "FS": " ",
            "OFS": " ",
            "ORS": "\n",
            "NR": 0.0,
            "NF": 0.0,
            "SUBSEP": "\x1c",
        }
        self.arrays: dict[str, dict[str, Value]] = {}
        self.fields: list[str] = [""]
        self.active_ranges: set[int] = set()
        self.patterns: dict[str, Pattern] = {}
        self.out: list[str] = []
        self.output_length = 0
        self.exit_code = 0

    def run(self, program: list[tuple[Node | None, Node | None]], text: str) -> str:
        """Run a program on its input and return its output."""
        begin_actions = [action for pattern, action in program if pattern == ("name", "BEGIN")]
        end_actions = [action for pattern, action in program if pattern == ("name", "END")]
        main_rules = [
            each for each in program if each[0] not in (("name", "BEGIN"), ("name", "END"))
        ]
        with suppress(NextRecord):
            for action in begin_actions:
                self.execute(action or ("block",))
            for line in text.splitlines() if main_rules or end_actions else ():
                self.read_record(line)
                try:
                    for pattern, action in main_rules:
                        if pattern is None or self.is_true(self.evaluate(pattern)):
                            self.execute(action or ("print",))
                except NextRecord as jump:
                    if jump.is_exit:
                        break
        with suppress(NextRecord):
            for action in end_actions:
                self.execute(action or ("block",))
        return "".join(self.out)

    def read_record(self, line: str) -> None:
        """Split a line into fields, and update NR and NF."""
        self.variables["NR"] = self.to_number(self.variables["NR"]) + 1
        self.fields = [line, *self.split(line, self.to_string(self.variables["FS"]))]
        self.variables["NF"] = float(len(self.fields) - 1)

    def split(self, line: str, separator: str) -> list[str]:
        """Split a line into fields, following awk's rules for FS."""
        charge(4 + len(line) // 2 if separator else len(line) * 4)
        if separator == " ":
            return line.split()
        if (len(separator) == 1 and separator not in ".[]()*+?{}|^$\\") or not separator:
            return line.split(separator) if line and separator else list(line)
        if separator in (".", "|"):
            return line.split(separator)
        parts, pos = [], 0
        for each in self.compile_pattern(separator).find_all(line):
            start = line.index(each, pos)
            parts.append(line[pos:start])
            pos = start + len(each)
        return [*parts, line[pos:]]

    def compile_pattern(self, text: str) -> Pattern:
        """Compile a regular expression, caching the result."""
        if text not in self.patterns:
            try:
                self.patterns[text] = Pattern(text)
            except InvalidPattern as error:
                raise CommandError(f"awk: {error} in regular expression {text}", 2) from None
            except UnsupportedPattern:
                raise CommandError(
                    not_simulated(phrase("this-pattern", program="awk"), phrase("simpler-pattern")),
                    2,
                ) from None
        return self.patterns[text]

    def matches(self, pattern: str, text: str) -> bool:
        """Return whether a regular expression matches anywhere in the text."""
        try:
            return self.compile_pattern(pattern).matches(text)
        except UnsupportedPattern:
            raise CommandError(
                not_simulated(phrase("this-pattern", program="awk"), phrase("simpler-pattern")), 2
            ) from None

    # --- statements

    def execute(self, node: Node) -> None:
        """Execute a statement."""
        charge(2)
        STATEMENTS[node[0]](self, node)

    def execute_block(self, node: Node) -> None:
        for each in node[1:]:
            self.execute(each)

    def execute_next(self, node: Node) -> None:
        """Execute `next` or `exit`."""
        if node[1:]:
            self.exit_code = int(self.to_number(self.evaluate(node[1]))) % 256
        raise NextRecord(node[0] == "exit")

    def execute_if(self, node: Node) -> None:
        _, condition, then_branch, else_branch = node
        self.execute(then_branch if self.is_true(self.evaluate(condition)) else else_branch)

    def execute_while(self, node: Node) -> None:
        _, condition, body = node
        while self.is_true(self.evaluate(condition)):
            self.execute(body)

    def execute_for_in(self, node: Node) -> None:
        """Execute `for (key in array)`."""
        _, variable, array, body = node
        keys = list(self.arrays.get(array[1], {}))
        charge(len(keys) // 8)
        for key in keys:
            self.assign(variable, key)
            self.execute(body)

    def execute_delete(self, node: Node) -> None:
        """Delete an array element, or a whole array."""
        target = node[1]
        if len(target) > 2:
            self.arrays.get(target[1], {}).pop(self.to_string(self.evaluate(target[2])), None)
        else:
            self.arrays.pop(target[1], None)

    def execute_print(self, node: Node) -> None:
        """Execute `print` or `printf`."""
        values = [self.evaluate(each) for each in node[1:]] or [self.fields[0]]
        if node[0] == "printf":
            text = self.printf(values)
        else:
            text = self.join(values) + self.to_string(self.variables["ORS"])
        self.output_length += len(text)
        if self.output_length > RENDER_CHARACTERS_MAX * 2:
            raise CommandError(message("output-too-large", program="awk"), 2)
        self.out.append(text)

    def join(self, values: Sequence[Value]) -> str:
        """Return values with the output field separator between them."""
        separator = self.to_string(self.variables["OFS"])
        charge_characters((len(separator) + 4) * len(values))
        return separator.join(map(self.to_string, values))

    def printf(self, values: list[Value]) -> str:
        """Format values. The first one is the format string."""
        args = values[1:]

        def take(conversion: str) -> Argument:
            value = args.pop(0) if args else ""
            if conversion == "s":
                return self.to_string(value)
            if conversion == "c":
                is_code = not isinstance(value, str) or NUMERIC.fullmatch(value[:40])
                return (
                    bytes_to_text(bytes([int(self.to_number(value)) % 256]))
                    if is_code
                    else str(value)[:1]
                )
            return self.to_number(value) if conversion in FLOATS else int(self.to_number(value))

        return format_text(self.to_string(values[0]), "cs", take)

    # --- values

    def to_string(self, value: Value) -> str:
        if isinstance(value, str):
            charge(len(value) >> 3)
            return value
        return str(int(value)) if abs(value) < 1e16 and value == int(value) else f"{value:.6g}"

    def to_number(self, value: Value) -> float:
        """Convert a value to a number. A string converts to its numeric prefix, or to 0."""
        if not isinstance(value, str):
            return value
        match = NUMERIC_PREFIX.match(value[:40])
        return float(match[0]) if match is not None else 0.0

    def is_true(self, value: Value) -> bool:
        """Return a value's truth. A numeric string counts as its number."""
        if isinstance(value, str) and NUMERIC.fullmatch(value[:40]):
            return bool(self.to_number(value))
        return bool(value)

    def evaluate(self, node: Node) -> Value:
        """Evaluate an expression."""
        charge(2)
        kind = node[0]
        if kind == "value":
            return node[1]
        if kind == "name":
            return self.variables.get(node[1], "")
        if kind == "field":
            number = int(self.to_number(self.evaluate(node[1])))
            return self.fields[number] if 0 <= number < len(self.fields) else ""
        if kind == "item":
            return self.arrays.get(node[1], {}).get(self.to_string(self.evaluate(node[2])), "")
        if kind == "regex":
            return float(self.matches(node[1], self.fields[0]))
        if kind in EXPRESSIONS:
            return EXPRESSIONS[kind](self, node)
        return self.evaluate_binary(kind, node)

    def evaluate_binary(self, operator: str, node: Node) -> Value:
        """Evaluate a binary operator. The empty operator is string concatenation."""
        left = self.evaluate(node[1])
        if operator in ("&&", "||"):
            is_left_true = self.is_true(left)
            if operator == "||":
                return float(is_left_true or self.is_true(self.evaluate(node[2])))
            return float(is_left_true and self.is_true(self.evaluate(node[2])))
        if operator in ("~", "!~"):
            pattern = (
                node[2][1] if node[2][0] == "regex" else self.to_string(self.evaluate(node[2]))
            )
            is_match = self.matches(pattern, self.to_string(left))
            return float(is_match if operator == "~" else not is_match)
        right = self.evaluate(node[2])
        if operator == "":
            return self.check_length(self.to_string(left) + self.to_string(right))
        if operator in COMPARISONS:
            numeric = all(
                not isinstance(each, str) or NUMERIC.fullmatch(each[:40]) for each in (left, right)
            )
            pair: Any = (
                (self.to_number(left), self.to_number(right))
                if numeric
                else (self.to_string(left), self.to_string(right))
            )
            return float(COMPARISONS[operator](*pair))
        return self.arithmetic(operator, self.to_number(left), self.to_number(right))

    def arithmetic(self, operator: str, left: float, right: float) -> float:
        """Apply +, -, *, / or % to two numbers."""
        if operator in "/%" and not right:
            raise CommandError("awk: division by zero", 2)
        try:
            if operator == "+":
                return left + right
            if operator == "-":
                return left - right
            if operator == "*":
                return left * right
            return left / right if operator == "/" else math.fmod(left, right)
        except OverflowError:
            return 0.0

    def check_length(self, text: str) -> str:
        """Return a text; raise CommandError if it is too long."""
        if len(text) > RENDER_CHARACTERS_MAX:
            raise CommandError(message("value-too-large", program="awk"), 2)
        return text

    def assign(self, target: Node, value: Value) -> Value:
        """Assign to a variable, an array element or a field."""
        if target[0] == "name":
            self.variables[target[1]] = value
        elif target[0] == "item":
            charge(4)
            self.arrays.setdefault(target[1], {})[self.to_string(self.evaluate(target[2]))] = value
        else:
            number = min(int(self.to_number(self.evaluate(target[1]))), 1_000)
            self.fields += [""] * (number + 1 - len(self.fields))
            self.fields[number] = self.to_string(value)
            if number:
                self.fields[0] = self.join(self.fields[1:])
            self.variables["NF"] = float(len(self.fields) - 1)
        return value

    def call(self, node: Node) -> Value:
        """Call a function."""
        name, args = node[1], node[2:]
        if name in ("sub", "gsub"):
            return self.substitute(name, args)
        if name == "split":
            separator = (
                self.to_string(self.evaluate(args[2]))
                if len(args) > 2
                else self.to_string(self.variables["FS"])
            )
            parts = self.split(self.to_string(self.evaluate(args[0])), separator)
            charge(len(parts) * 6)
            self.arrays[args[1][1]] = {str(n): part for n, part in enumerate(parts, 1)}
            return float(len(parts))
        if name == "length" and args and args[0][0] == "name" and args[0][1] in self.arrays:
            return float(len(self.arrays[args[0][1]]))
        # A regular expression is the pattern of `match`. Anywhere else, it tests the record.
        values = [
            arg[1] if name == "match" and arg[0] == "regex" else self.evaluate(arg) for arg in args
        ]
        return FUNCTIONS[name](self, values)

    def substitute(self, name: str, args: Node) -> Value:
        """Run `sub` or `gsub` on a variable, or on $0 by default. Return the number of replacements."""
        target = args[2] if len(args) > 2 else ("field", ("value", 0.0))
        pattern = args[0][1] if args[0][0] == "regex" else self.to_string(self.evaluate(args[0]))
        replacement = self.to_string(self.evaluate(args[1]))
        text = self.to_string(self.evaluate(target))
        matches = self.compile_pattern(pattern).find_all(text)[: None if name == "gsub" else 1]
        result, pos = "", 0
        for match in matches:
            start = text.index(match, pos)
            charge(2 + (len(replacement) + replacement.count("&") * len(match)) // 8)
            result += text[pos:start] + replacement.replace("&", match)
            pos = start + len(match)
        if matches:
            self.assign(target, self.check_length(result + text[pos:]))
            if target == ("field", ("value", 0.0)):
                self.fields = [
                    self.fields[0],
                    *self.split(self.fields[0], self.to_string(self.variables["FS"])),
                ]
        return float(len(matches))

    def evaluate_range(self, node: Node) -> Value:
        """Evaluate a range pattern, which matches from one pattern's record through the other's."""
        _, start_pattern, end_pattern, rule = node
        if rule not in self.active_ranges and not self.is_true(self.evaluate(start_pattern)):
            return 0.0
        self.active_ranges.add(rule)
        if self.is_true(self.evaluate(end_pattern)):
            self.active_ranges.discard(rule)
        return 1.0

    def evaluate_postfix(self, node: Node) -> Value:
        """Evaluate a postfix ++ or --, which returns the old value."""
        old_value = self.to_number(self.evaluate(node[1]))
        self.assign(node[1], old_value + (1 if node[2] == "+" else -1))
        return old_value


STATEMENTS: dict[str, Callable[[Interpreter, Node], Any]] = {
    "block": Interpreter.execute_block,
    "delete": Interpreter.execute_delete,
    "do": lambda awk, node: awk.evaluate(node[1]),
    "each": Interpreter.execute_for_in,
    "exit": Interpreter.execute_next,
    "if": Interpreter.execute_if,
    "next": Interpreter.execute_next,
    "print": Interpreter.execute_print,
    "printf": Interpreter.execute_print,
    "while": Interpreter.execute_while,
}
COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "<": lambda a, b: a < b,
    "<=": lambda a, b: a <= b,
    "==": lambda a, b: a == b,
    "!=": lambda a, b: a != b,
    ">": lambda a, b: a > b,
    ">=": lambda a, b: a >= b,
}
EXPRESSIONS: dict[str, Callable[[Interpreter, Node], Value]] = {
    "after": Interpreter.evaluate_postfix,
    "call": Interpreter.call,
    "choose": lambda awk, node: awk.evaluate(
        node[2] if awk.is_true(awk.evaluate(node[1])) else node[3]
    ),
    "group": lambda awk, node: awk.evaluate(node[1]),
    "in": lambda awk, node: float(
        awk.to_string(awk.evaluate(node[1])) in awk.arrays.get(node[2][1], {})
    ),
    "range": Interpreter.evaluate_range,
    "set": lambda awk, node: awk.assign(node[1], awk.evaluate(node[2])),
    "unary!": lambda awk, node: float(not awk.is_true(awk.evaluate(node[1]))),
    "unary+": lambda awk, node: awk.to_number(awk.evaluate(node[1])),
    "unary-": lambda awk, node: -awk.to_number(awk.evaluate(node[1])),
}


def _substr(awk: Interpreter, args: list[Value]) -> Value:
    text, begin = awk.to_string(args[0]), int(awk.to_number(args[1]))
    length = int(awk.to_number(args[2])) if len(args) > 2 else len(text)
    return text[max(0, begin - 1) : max(0, begin - 1 + length)]


def _match(awk: Interpreter, args: list[Value]) -> Value:
    """Return the position of the first match, and set RSTART and RLENGTH."""
    text, pattern = awk.to_string(args[0]), awk.to_string(args[1])
    try:
        start, end = (search_with_budget(pattern, text, False) or (-1, -2))[:2]
    except InvalidPattern, UnsupportedPattern:
        raise CommandError(not_simulated(phrase("this-pattern", program="awk")), 2) from None
    awk.variables |= {"RSTART": start + 1.0, "RLENGTH": float(end - start)}
    return start + 1.0


FUNCTIONS: dict[str, Callable[[Interpreter, list[Value]], Value]] = {
    "gsub": lambda awk, args: 0.0,
    "index": lambda awk, args: float(awk.to_string(args[0]).find(awk.to_string(args[1])) + 1),
    "int": lambda awk, args: float(int(awk.to_number(args[0]))),
    "length": lambda awk, args: float(len(awk.to_string(args[0]) if args else awk.fields[0])),
    "match": _match,
    "split": lambda awk, args: 0.0,
    "sprintf": lambda awk, args: awk.printf(args),
    "sub": lambda awk, args: 0.0,
    "substr": _substr,
    "tolower": lambda awk, args: awk.to_string(args[0]).lower(),
    "toupper": lambda awk, args: awk.to_string(args[0]).upper(),
}
"""The built-in functions. `sub`, `gsub` and `split` are placeholders that `Interpreter.call` handles."""
