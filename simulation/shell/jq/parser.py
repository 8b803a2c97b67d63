"""jq parser. Each syntax node is a tuple of an operation name and its operands."""

import json
import re
from collections.abc import Callable
from typing import Any

from simulation.formats.limits import PROGRAM_DEPTH_MAX
from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.shell.errors import CommandError
from simulation.shell.limits import AWK_CHARACTERS_MAX

Node = tuple[Any, ...]
TOKEN = re.compile(
    r"""[\s]*(?:\#[^\n]*\n\s*)*(?:(?P<number>[0-9]+(?:\.[0-9]+)?(?:[eE][-+]?[0-9]{1,2})?)
    |(?P<field>\.[A-Za-z_]\w*)|(?P<name>\$?[A-Za-z_]\w*(?:::\w+)*)|(?P<format>@\w+)
    |(?P<sign>\.\.|//=|[-+*/%|]=|[=!<>]=|//|[-.,:;|+*/%=<>()\[\]{}?"]))""",
    re.X,
)
LEVELS = (
    (("//",), True),
    (("=", "|=", "+=", "-=", "*=", "/=", "%=", "//="), True),
    (("or",), False),
    (("and",), False),
    (("==", "!=", "<", "<=", ">", ">="), False),
    (("+", "-"), False),
    (("*", "/", "%"), False),
)
"""Operators from the loosest to the tightest, and whether their right side binds first."""
UNSUPPORTED_KEYWORDS = ("import", "include", "label")
BLANK = re.compile(r"\s*")
ESCAPED = re.compile(r'\\(?:u([0-9a-fA-F]{4})|(["\\/bfnrt]))')
LETTERS = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t"}


def parse_program(text: str) -> Node:
    """Parse a jq program; raise CommandError with jq's error text."""
    if len(text) > AWK_CHARACTERS_MAX:
        raise CommandError(message("program-too-long", program="jq"), 3)
    reader = _Reader(text)
    node = reader.pipe() if text.strip() else ("here",)
    if reader.peek()[0]:
        raise reader.wrong()
    return node


class _Reader:
    def __init__(self, text: str) -> None:
        self.text, self.at, self.depth = text, 0, 0
        charge(len(text) * 10)

    def peek(self) -> tuple[str, str, int]:
        """Return sort, text and end of what comes next."""
        found = TOKEN.match(self.text, self.at)
        if found is None:
            if self.text[self.at :].strip():
                raise self.wrong()
            return "", "", self.at
        sort = str(found.lastgroup)
        return sort, found[sort], found.end()

    def wrong(self) -> CommandError:
        """Return the error about what comes next."""
        near = self.text[self.at :].strip()[:1]
        what = f"unexpected '{near}'" if near else "unexpected end of file"
        text = f"jq: error: syntax error, {what} at <top-level>, line 1, column {self.at + 1}:"
        return CommandError(f"{text}\n    {self.text}\njq: 1 compile error", 3)

    def take(self, *wanted: str) -> str:
        """Pass over a sign or a word if it comes next, and return it."""
        _, text, end = self.peek()
        if not text or text not in wanted:
            return ""
        self.at = end
        return text

    def need(self, wanted: str) -> None:
        """Pass over what has to come next."""
        if not self.take(wanted):
            raise self.wrong()

    def name(self, sort: str = "name") -> str:
        """Pass over a name and return it."""
        found, text, end = self.peek()
        if found != sort:
            raise self.wrong()
        self.at = end
        return text

    def variable(self) -> str:
        """Read the variable after `as`."""
        if self.peek()[1] in ("[", "{"):
            raise CommandError(message("jq-destructuring"), 3)
        return self.name()

    def pipe(self) -> Node:
        """Read what stands between pipes."""
        self.depth += 1
        if self.depth > PROGRAM_DEPTH_MAX:
            raise self.wrong()
        if self.take("def"):
            return self.definition()
        value = self.comma()
        if self.take("as"):
            name = self.variable()
            self.need("|")
            value = ("as", value, name, self.pipe())
        elif self.take("|"):
            value = ("pipe", value, self.pipe())
        self.depth -= 1
        return value

    def definition(self) -> Node:
        """Read def NAME(a; b): …;"""
        name, given = self.name(), []
        if self.take("("):
            given.append(self.name())
            while self.take(";"):
                given.append(self.name())
            self.need(")")
        self.need(":")
        body = self.pipe()
        self.need(";")
        return ("def", name, tuple(given), body, self.pipe())

    def comma(self) -> Node:
        """Read values with commas between them."""
        value = self.level(0)
        while self.take(","):
            value = ("comma", value, self.level(0))
        return value

    def level(self, loosest: int) -> Node:
        """Read operators that bind at least so tightly."""
        if loosest == len(LEVELS):
            return self.after(self.single())
        signs, from_right = LEVELS[loosest]
        value = self.level(loosest + 1)
        while sign := self.take(*signs):
            value = ("sign", sign, value, self.level(loosest if from_right else loosest + 1))
        return value

    def after(self, value: Node) -> Node:
        """Read what follows a value: .name, [ … ] and ?."""
        while True:
            sort, text, end = self.peek()
            if sort == "field":
                self.at = end
                value = ("index", value, ("value", text[1:]))
            elif text == "." and self.text[end : end + 1] in ('"', "["):
                self.at = end
                if self.text[end] == '"':
                    value = ("index", value, self.string())
            elif text == "[":
                self.at = end
                value = self.bracket(value)
            elif text == "?":
                self.at = end
                value = ("try", value, ("empty",))
            elif text == "as":
                return value
            else:
                return value

    def bracket(self, value: Node) -> Node:
        """Read an index, a slice or [] behind a value."""
        if self.take("]"):
            return ("each", value)
        if self.take(":"):
            last = self.pipe()
            self.need("]")
            return ("slice", value, ("value", None), last)
        first = self.pipe()
        if self.take(":"):
            last = ("value", None) if self.peek()[1] == "]" else self.pipe()
            self.need("]")
            return ("slice", value, first, last)
        self.need("]")
        return ("index", value, first)

    def single(self) -> Node:
        """Read one value."""
        sort, text, end = self.peek()
        if text == '"':
            return self.string()
        self.at = end
        if sort == "number":
            return ("value", int(text) if text.isdigit() else float(text))
        if sort == "field":
            return ("index", ("here",), ("value", text[1:]))
        if sort == "format":
            return ("format", text, self.string() if self.peek()[1] == '"' else None)
        if sort == "name":
            return self.word(text)
        if text == "." and self.text[end : end + 1] == '"':
            return ("index", ("here",), self.string())
        if text not in SIGNS:
            self.at = end - len(text)
            raise self.wrong()
        return SIGNS[text](self)

    def brackets(self) -> Node:
        """Parse a bracketed expression, after its opening bracket."""
        value = self.pipe()
        self.need(")")
        return value

    def list(self) -> Node:
        """Read a list behind its first bracket."""
        if self.take("]"):
            return ("value", [])
        value = self.pipe()
        self.need("]")
        return ("list", value)

    def word(self, text: str) -> Node:
        """Read what begins with a name."""
        if text.startswith("$"):
            return ("variable", text)
        if text in ("null", "true", "false"):
            return ("value", {"null": None, "true": True, "false": False}[text])
        if text == "if":
            return self.condition()
        if text == "try":
            body = self.after(self.single())
            return ("try", body, self.after(self.single()) if self.take("catch") else ("empty",))
        if text in UNSUPPORTED_KEYWORDS:
            raise CommandError(message("jq-unsupported", what=text), 3)
        if text in ("reduce", "foreach"):
            source = self.after(self.single())
            self.need("as")
            name = self.variable()
            self.need("(")
            parts = [self.pipe()]
            while self.take(";"):
                parts.append(self.pipe())
            self.need(")")
            return (text, source, name, tuple(parts))
        given: list[Node] = []
        if self.take("("):
            given.append(self.pipe())
            while self.take(";"):
                given.append(self.pipe())
            self.need(")")
        return ("call", text, tuple(given))

    def condition(self) -> Node:
        """Read if … then … elif … else … end."""
        asked = self.pipe()
        self.need("then")
        then = self.pipe()
        if self.take("elif"):
            return ("if", asked, then, self.condition())
        otherwise = self.pipe() if self.take("else") else ("here",)
        self.need("end")
        return ("if", asked, then, otherwise)

    def object(self) -> Node:
        """Read { … }."""
        pairs: list[tuple[Node, Node]] = []
        while not self.take("}"):
            sort, text, end = self.peek()
            if text == "(":
                self.at = end
                key = self.pipe()
                self.need(")")
            elif text == '"':
                key = self.string()
            elif sort in ("name", "number", "format"):
                self.at = end
                key = (
                    ("format", text, None)
                    if sort == "format"
                    else ("value", text.removeprefix("$"))
                )
            else:
                raise self.wrong()
            if self.take(":"):
                value = self.level(0)
                while self.take("|"):
                    value = ("pipe", value, self.level(0))
            else:
                value = ("variable", text) if text.startswith("$") else ("index", ("here",), key)
            pairs.append((key, value))
            if not self.take(",") and self.peek()[1] != "}":
                raise self.wrong()
        return ("object", tuple(pairs))

    def string(self) -> Node:
        """Read a text with what \\( … ) in it stands for."""
        self.need('"')
        parts: list[Node] = []
        text = ""
        while self.at < len(self.text) and self.text[self.at] != '"':
            sign = self.text[self.at]
            if sign != "\\":
                text, self.at = text + sign, self.at + 1
                continue
            if self.text.startswith("\\(", self.at):
                parts, text = [*parts, ("value", text)], ""
                self.at += 2
                parts.append(self.pipe())
                self.need(")")
                continue
            found = ESCAPED.match(self.text, self.at)
            if found is None:
                raise self.wrong()
            text += chr(int(found[1], 16)) if found[1] else LETTERS.get(found[2], found[2])
            self.at = found.end()
        if self.at >= len(self.text):
            raise self.wrong()
        self.at += 1
        return ("text", (*parts, ("value", text))) if parts else ("value", text)


SIGNS: dict[str, Callable[[_Reader], Node]] = {
    "(": _Reader.brackets,
    "-": lambda reader: ("sign", "-", ("value", 0), reader.after(reader.single())),
    ".": lambda reader: ("here",),
    "..": lambda reader: ("call", "recurse", ()),
    "[": _Reader.list,
    "{": _Reader.object,
}
"""What a value can begin with besides words, numbers and texts."""


def parse_json_stream(text: str) -> list[Any]:
    """Return all JSON values in a text; raise CommandError if it is invalid."""
    found: list[Any] = []
    # Containers take far more memory than the characters that describe them.
    charge(len(text) // 8 + 4 * (text.count("{") + text.count("[")) + text.count(","))
    decoder = json.JSONDecoder()
    at = BLANK.match(text).end()  # type: ignore[union-attr]
    while at < len(text):
        try:
            value, at = decoder.raw_decode(text, at)
        except (ValueError, RecursionError):
            line = text.count("\n", 0, at) + 1
            shown = f"jq: parse error: Invalid numeric literal at line {line}, column {at + 1}"
            raise CommandError(shown, 5) from None
        charge(2)
        found.append(value)
        at = BLANK.match(text, at).end()  # type: ignore[union-attr]
    return found
