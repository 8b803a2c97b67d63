"""awk interpreter.

Walks the syntax tree for each input line. Every step is charged to the work budget, which stops infinite loops.
"""

import re
from collections.abc import Callable, Sequence
from typing import Any

from simulation.formats.limits import RENDER_CHARACTERS_MAX
from simulation.formats.regex import InvalidPattern, Pattern, UnsupportedPattern
from simulation.kernel.budget import charge, charge_characters
from simulation.kernel.messages import message, not_simulated, phrase
from simulation.shell.awk.parser import Node
from simulation.shell.errors import CommandError

Value = str | float
NUMERIC = re.compile(r"\s*[-+]?[0-9]+(?:\.[0-9]*)?(?:[eE][-+]?[0-9]{1,2})?\s*")
LEADING = re.compile(r"\s*[-+]?[0-9]+(?:\.[0-9]*)?")
PLACE = re.compile(r"%(-?)(0?)([0-9]{0,3})(?:\.([0-9]{1,2}))?([sdifgcx%])")


class Next(Exception):
    """`next` and `exit`."""

    def __init__(self, ends: bool) -> None:
        super().__init__()
        self.ends = ends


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
        self.inside: set[int] = set()
        self.patterns: dict[str, Pattern] = {}
        self.out: list[str] = []
        self.printed = 0

    def run(self, program: list[tuple[Node | None, Node | None]], text: str) -> str:
        """Return what a program prints about a text."""
        begins = [action for pattern, action in program if pattern == ("name", "BEGIN")]
        ends = [action for pattern, action in program if pattern == ("name", "END")]
        rest = [each for each in program if each[0] not in (("name", "BEGIN"), ("name", "END"))]
        try:
            for action in begins:
                self.do(action or ("block",))
            for line in text.splitlines() if rest or ends else ():
                self.line(line)
                try:
                    for pattern, action in rest:
                        if pattern is None or self.truth(self.value(pattern)):
                            self.do(action or ("print",))
                except Next as leaving:
                    if leaving.ends:
                        break
            for action in ends:
                self.do(action or ("block",))
        except Next:
            pass
        return "".join(self.out)

    def line(self, line: str) -> None:
        """Take a line apart."""
        self.variables["NR"] = self.number(self.variables["NR"]) + 1
        self.fields = [line, *self.split(line, self.text(self.variables["FS"]))]
        self.variables["NF"] = float(len(self.fields) - 1)

    def split(self, line: str, sign: str) -> list[str]:
        """Return the fields of a line."""
        charge(4 + len(line) // 2 if sign else len(line) * 4)
        if sign == " ":
            return line.split()
        if (len(sign) == 1 and sign not in ".[]()*+?{}|^$\\") or not sign:
            return line.split(sign) if line and sign else list(line)
        if sign in (".", "|"):
            return line.split(sign)
        parts, at = [], 0
        for each in self.pattern(sign).found(line):
            place = line.index(each, at)
            parts.append(line[at:place])
            at = place + len(each)
        return [*parts, line[at:]]

    def pattern(self, text: str) -> Pattern:
        """Return a pattern, which is read once."""
        if text not in self.patterns:
            try:
                self.patterns[text] = Pattern(text)
            except InvalidPattern as problem:
                raise CommandError(f"awk: {problem} in regular expression {text}", 2) from None
            except UnsupportedPattern:
                raise CommandError(
                    not_simulated(phrase("this-pattern", program="awk"), phrase("simpler-pattern")),
                    2,
                ) from None
        return self.patterns[text]

    def matches(self, pattern: str, text: str) -> bool:
        """Tell whether a pattern is found in a text."""
        try:
            return self.pattern(pattern).matches(text)
        except UnsupportedPattern:
            raise CommandError(
                not_simulated(phrase("this-pattern", program="awk"), phrase("simpler-pattern")), 2
            ) from None

    # --- statements

    def do(self, node: Node) -> None:
        """Carry out a statement."""
        charge(2)
        DO[node[0]](self, node)

    def all(self, node: Node) -> None:
        """Carry out the statements of a block."""
        for each in node[1:]:
            self.do(each)

    def leave(self, node: Node) -> None:
        """Go on to the next line, or end."""
        raise Next(node[0] == "exit")

    def choose(self, node: Node) -> None:
        """Carry out one of two statements."""
        self.do(node[2] if self.truth(self.value(node[1])) else node[3])

    def repeat(self, node: Node) -> None:
        """Carry out a statement for as long as a condition holds."""
        while self.truth(self.value(node[1])):
            self.do(node[2])

    def go_through(self, node: Node) -> None:
        """Carry out a statement for each key of an array."""
        keys = list(self.arrays.get(node[2][1], {}))
        charge(len(keys) // 8)
        for key in keys:
            self.assign(node[1], key)
            self.do(node[3])

    def forget(self, node: Node) -> None:
        """Take an item out of an array."""
        target = node[1]
        if len(target) > 2:
            self.arrays.get(target[1], {}).pop(self.text(self.value(target[2])), None)
        else:
            self.arrays.pop(target[1], None)

    def say(self, node: Node) -> None:
        """Print values."""
        values = [self.value(each) for each in node[1:]] or [self.fields[0]]
        if node[0] == "printf":
            text = self.printf(values)
        else:
            text = self.join(values) + self.text(self.variables["ORS"])
        self.printed += len(text)
        if self.printed > RENDER_CHARACTERS_MAX * 2:
            raise CommandError(message("output-too-large", program="awk"), 2)
        self.out.append(text)

    def join(self, values: Sequence[Value]) -> str:
        """Return values with the output field separator between them."""
        separator = self.text(self.variables["OFS"])
        charge_characters((len(separator) + 4) * len(values))
        return separator.join(map(self.text, values))

    def printf(self, values: list[Value]) -> str:
        """Return a text with its places filled."""
        given = values[1:]

        def filled(found: re.Match[str]) -> str:
            left, zero, width, exact, sort = found.groups()
            charge(4 + int(width or 0) // 8)
            if sort == "%":
                return "%"
            value = given.pop(0) if given else ""
            if sort in "dix":
                text = format(int(self.number(value)), "x" if sort == "x" else "d")
            elif sort in "fg":
                text = format(self.number(value), f".{exact or 6}{sort}")
            else:
                text = self.text(value)[: int(exact) if exact else None]
            size = int(width or 0)
            return text.ljust(size) if left else text.rjust(size, "0" if zero else " ")

        return PLACE.sub(filled, self.text(values[0]))

    # --- values

    def text(self, value: Value) -> str:
        """Return a value as a text."""
        if isinstance(value, str):
            charge(len(value) >> 3)
            return value
        return str(int(value)) if abs(value) < 1e16 and value == int(value) else f"{value:.6g}"

    def number(self, value: Value) -> float:
        """Return a value as a number: what a text begins with."""
        if not isinstance(value, str):
            return value
        found = LEADING.match(value[:40])
        return float(found[0]) if found is not None else 0.0

    def truth(self, value: Value) -> bool:
        """Tell whether a value holds."""
        if isinstance(value, str) and NUMERIC.fullmatch(value[:40]):
            return bool(self.number(value))
        return bool(value)

    def value(self, node: Node) -> Value:
        """Work out a value."""
        charge(2)
        sort = node[0]
        if sort == "value":
            return node[1]
        if sort == "name":
            return self.variables.get(node[1], "")
        if sort == "field":
            number = int(self.number(self.value(node[1])))
            return self.fields[number] if 0 <= number < len(self.fields) else ""
        if sort == "item":
            return self.arrays.get(node[1], {}).get(self.text(self.value(node[2])), "")
        if sort == "regex":
            return float(self.matches(node[1], self.fields[0]))
        if sort in SPECIAL:
            return SPECIAL[sort](self, node)
        return self.combined(sort, node)

    def combined(self, sign: str, node: Node) -> Value:
        """Work out an operator."""
        one = self.value(node[1])
        if sign in ("&&", "||"):
            held = self.truth(one)
            return float(held if held == (sign == "||") else self.truth(self.value(node[2])))
        if sign in ("~", "!~"):
            pattern = node[2][1] if node[2][0] == "regex" else self.text(self.value(node[2]))
            return float(self.matches(pattern, self.text(one)) == (sign == "~"))
        other = self.value(node[2])
        if sign == "":
            return self.bounded(self.text(one) + self.text(other))
        if sign in COMPARED:
            numeric = all(
                not isinstance(each, str) or NUMERIC.fullmatch(each[:40]) for each in (one, other)
            )
            pair: Any = (
                (self.number(one), self.number(other))
                if numeric
                else (self.text(one), self.text(other))
            )
            return float(COMPARED[sign](*pair))
        a, b = self.number(one), self.number(other)
        if sign in "/%" and not b:
            raise CommandError("awk: division by zero", 2)
        try:
            return (
                {"+": a + b, "-": a - b, "*": a * b}[sign]
                if sign in "+-*"
                else a / b
                if sign == "/"
                else a % b
            )
        except OverflowError:
            return 0.0

    def bounded(self, text: str) -> str:
        """Return a text; raise CommandError if it is too long."""
        if len(text) > RENDER_CHARACTERS_MAX:
            raise CommandError(message("value-too-large", program="awk"), 2)
        return text

    def assign(self, target: Node, value: Value) -> Value:
        """Set a variable, an item of an array or a field."""
        if target[0] == "name":
            self.variables[target[1]] = value
        elif target[0] == "item":
            charge(4)
            self.arrays.setdefault(target[1], {})[self.text(self.value(target[2]))] = value
        else:
            number = min(int(self.number(self.value(target[1]))), 1_000)
            self.fields += [""] * (number + 1 - len(self.fields))
            self.fields[number] = self.text(value)
            if number:
                self.fields[0] = self.join(self.fields[1:])
            self.variables["NF"] = float(len(self.fields) - 1)
        return value

    def call(self, node: Node) -> Value:
        """Call a function."""
        name, given = node[1], node[2:]
        if name in ("sub", "gsub"):
            return self.substituted(name, given)
        if name == "split":
            sign = (
                self.text(self.value(given[2]))
                if len(given) > 2
                else self.text(self.variables["FS"])
            )
            parts = self.split(self.text(self.value(given[0])), sign)
            charge(len(parts) * 6)
            self.arrays[given[1][1]] = {str(n): part for n, part in enumerate(parts, 1)}
            return float(len(parts))
        if name == "length" and given and given[0][0] == "name" and given[0][1] in self.arrays:
            return float(len(self.arrays[given[0][1]]))
        values = [self.value(each) for each in given]
        return FUNCTIONS[name](self, values)

    def substituted(self, name: str, given: Node) -> Value:
        """Replace what a pattern finds in a variable, or in the line."""
        target = given[2] if len(given) > 2 else ("field", ("value", 0.0))
        pattern = given[0][1] if given[0][0] == "regex" else self.text(self.value(given[0]))
        new, text = self.text(self.value(given[1])), self.text(self.value(target))
        found = self.pattern(pattern).found(text)[: None if name == "gsub" else 1]
        done, at = "", 0
        for each in found:
            place = text.index(each, at)
            charge(2 + (len(new) + new.count("&") * len(each)) // 8)
            done += text[at:place] + new.replace("&", each)
            at = place + len(each)
        if found:
            self.assign(target, self.bounded(done + text[at:]))
            if target == ("field", ("value", 0.0)):
                self.fields = [
                    self.fields[0],
                    *self.split(self.fields[0], self.text(self.variables["FS"])),
                ]
        return float(len(found))

    def ranged(self, node: Node) -> Value:
        """Tell whether a line lies between two patterns."""
        if node[3] not in self.inside and not self.truth(self.value(node[1])):
            return 0.0
        self.inside.add(node[3])
        if self.truth(self.value(node[2])):
            self.inside.discard(node[3])
        return 1.0

    def changed_after(self, node: Node) -> Value:
        """Return a value and change it then: count++."""
        before = self.number(self.value(node[1]))
        self.assign(node[1], before + (1 if node[2] == "+" else -1))
        return before


DO: dict[str, Callable[[Interpreter, Node], Any]] = {
    "block": Interpreter.all,
    "delete": Interpreter.forget,
    "do": lambda awk, node: awk.value(node[1]),
    "each": Interpreter.go_through,
    "exit": Interpreter.leave,
    "if": Interpreter.choose,
    "next": Interpreter.leave,
    "print": Interpreter.say,
    "printf": Interpreter.say,
    "while": Interpreter.repeat,
}
COMPARED: dict[str, Callable[[Any, Any], bool]] = {
    "<": lambda a, b: a < b,
    "<=": lambda a, b: a <= b,
    "==": lambda a, b: a == b,
    "!=": lambda a, b: a != b,
    ">": lambda a, b: a > b,
    ">=": lambda a, b: a >= b,
}
SPECIAL: dict[str, Callable[[Interpreter, Node], Value]] = {
    "after": Interpreter.changed_after,
    "call": Interpreter.call,
    "choose": lambda awk, node: awk.value(node[2] if awk.truth(awk.value(node[1])) else node[3]),
    "in": lambda awk, node: float(awk.text(awk.value(node[1])) in awk.arrays.get(node[2][1], {})),
    "range": Interpreter.ranged,
    "set": lambda awk, node: awk.assign(node[1], awk.value(node[2])),
    "unary!": lambda awk, node: float(not awk.truth(awk.value(node[1]))),
    "unary+": lambda awk, node: awk.number(awk.value(node[1])),
    "unary-": lambda awk, node: -awk.number(awk.value(node[1])),
}


def _part(awk: Interpreter, given: list[Value]) -> Value:
    text, begin = awk.text(given[0]), int(awk.number(given[1]))
    length = int(awk.number(given[2])) if len(given) > 2 else len(text)
    return text[max(0, begin - 1) : max(0, begin - 1 + length)]


FUNCTIONS: dict[str, Callable[[Interpreter, list[Value]], Value]] = {
    "gsub": lambda awk, given: 0.0,
    "index": lambda awk, given: float(awk.text(given[0]).find(awk.text(given[1])) + 1),
    "int": lambda awk, given: float(int(awk.number(given[0]))),
    "length": lambda awk, given: float(len(awk.text(given[0]) if given else awk.fields[0])),
    "match": lambda awk, given: float(awk.matches(awk.text(given[1]), awk.text(given[0]))),
    "split": lambda awk, given: 0.0,
    "sprintf": lambda awk, given: awk.printf(given),
    "sub": lambda awk, given: 0.0,
    "substr": _part,
    "tolower": lambda awk, given: awk.text(given[0]).lower(),
    "toupper": lambda awk, given: awk.text(given[0]).upper(),
}
"""What a program can call."""
