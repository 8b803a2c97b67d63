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
PRECEDENCE = (
    (("//",), True),
    (("=", "|=", "+=", "-=", "*=", "/=", "%=", "//="), True),
    (("or",), False),
    (("and",), False),
    (("==", "!=", "<", "<=", ">", ">="), False),
    (("+", "-"), False),
    (("*", "/", "%"), False),
)
"""Binary operators from the lowest precedence to the highest, and whether they're right-associative."""
UNSUPPORTED_KEYWORDS = ("import", "include", "label")
BLANK = re.compile(r"\s*")
ESCAPED = re.compile(r'\\(?:u([0-9a-fA-F]{4})|(["\\/bfnrt]))')
ESCAPES = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t"}


def parse_program(text: str) -> Node:
    """Parse a jq program; raise CommandError with jq's error text."""
    if len(text) > AWK_CHARACTERS_MAX:
        raise CommandError(message("program-too-long", program="jq"), 3)
    parser = _Parser(text)
    node = parser.pipe() if text.strip() else ("here",)
    if parser.peek()[0]:
        raise parser.syntax_error()
    return node


class _Parser:
    def __init__(self, text: str) -> None:
        self.text, self.pos, self.depth = text, 0, 0
        charge(len(text) * 10)

    def peek(self) -> tuple[str, str, int]:
        """Return the next token's kind, text and end position without consuming it."""
        match = TOKEN.match(self.text, self.pos)
        if match is None:
            if self.text[self.pos :].strip():
                raise self.syntax_error()
            return "", "", self.pos
        kind = str(match.lastgroup)
        return kind, match[kind], match.end()

    def syntax_error(self) -> CommandError:
        """Return a syntax error for the current position."""
        next_char = self.text[self.pos :].strip()[:1]
        reason = f"unexpected '{next_char}'" if next_char else "unexpected end of file"
        text = f"jq: error: syntax error, {reason} at <top-level>, line 1, column {self.pos + 1}:"
        return CommandError(f"{text}\n    {self.text}\njq: 1 compile error", 3)

    def accept(self, *wanted: str) -> str:
        """Consume and return the next token if it's one of `wanted`. Otherwise return ""."""
        _, text, end = self.peek()
        if not text or text not in wanted:
            return ""
        self.pos = end
        return text

    def expect(self, wanted: str) -> None:
        """Consume a required token, or raise a syntax error."""
        if not self.accept(wanted):
            raise self.syntax_error()

    def name(self, kind: str = "name") -> str:
        """Consume and return an identifier."""
        token_kind, text, end = self.peek()
        if token_kind != kind:
            raise self.syntax_error()
        self.pos = end
        return text

    def variable(self) -> str:
        """Parse the variable after `as`."""
        if self.peek()[1] in ("[", "{"):
            raise CommandError(message("jq-destructuring"), 3)
        return self.name()

    def pipe(self) -> Node:
        """Parse a full expression: pipes, `as` bindings and function definitions."""
        self.depth += 1
        if self.depth > PROGRAM_DEPTH_MAX:
            raise self.syntax_error()
        if self.accept("def"):
            return self.definition()
        value = self.comma()
        if self.accept("as"):
            name = self.variable()
            self.expect("|")
            value = ("as", value, name, self.pipe())
        elif self.accept("|"):
            value = ("pipe", value, self.pipe())
        self.depth -= 1
        return value

    def definition(self) -> Node:
        """Parse `def NAME(a; b): BODY;` and the expression that follows it."""
        name, args = self.name(), []
        if self.accept("("):
            args.append(self.name())
            while self.accept(";"):
                args.append(self.name())
            self.expect(")")
        self.expect(":")
        body = self.pipe()
        self.expect(";")
        return ("def", name, tuple(args), body, self.pipe())

    def comma(self) -> Node:
        """Parse comma-separated expressions."""
        value = self.binary(0)
        while self.accept(","):
            value = ("comma", value, self.binary(0))
        return value

    def binary(self, precedence: int) -> Node:
        """Parse binary operators of this precedence or higher."""
        if precedence == len(PRECEDENCE):
            return self.postfix(self.primary())
        operators, is_right_associative = PRECEDENCE[precedence]
        value = self.binary(precedence + 1)
        while operator := self.accept(*operators):
            value = (
                "sign",
                operator,
                value,
                self.binary(precedence if is_right_associative else precedence + 1),
            )
        return value

    def postfix(self, value: Node) -> Node:
        """Parse the suffixes of a term: .name, [ … ] and ?."""
        while True:
            kind, text, end = self.peek()
            if kind == "field":
                self.pos = end
                value = ("index", value, ("value", text[1:]))
            elif text == "." and self.text[end : end + 1] in ('"', "["):
                self.pos = end
                if self.text[end] == '"':
                    value = ("index", value, self.string())
            elif text == "[":
                self.pos = end
                value = self.subscript(value)
            elif text == "?":
                self.pos = end
                value = ("try", value, ("empty",))
            else:
                return value

    def subscript(self, value: Node) -> Node:
        """Parse an index, a slice or [], after the opening bracket."""
        if self.accept("]"):
            return ("each", value)
        if self.accept(":"):
            last = self.pipe()
            self.expect("]")
            return ("slice", value, ("value", None), last)
        first = self.pipe()
        if self.accept(":"):
            last = ("value", None) if self.peek()[1] == "]" else self.pipe()
            self.expect("]")
            return ("slice", value, first, last)
        self.expect("]")
        return ("index", value, first)

    def primary(self) -> Node:
        """Parse a term without its suffixes."""
        kind, text, end = self.peek()
        if text == '"':
            return self.string()
        self.pos = end
        if kind == "number":
            return ("value", int(text) if text.isdigit() else float(text))
        if kind == "field":
            return ("index", ("here",), ("value", text[1:]))
        if kind == "format":
            return ("format", text, self.string() if self.peek()[1] == '"' else None)
        if kind == "name":
            return self.word(text)
        if text == "." and self.text[end : end + 1] == '"':
            return ("index", ("here",), self.string())
        if text not in PREFIX_PARSERS:
            self.pos = end - len(text)
            raise self.syntax_error()
        return PREFIX_PARSERS[text](self)

    def parenthesized(self) -> Node:
        """Parse a parenthesized expression, after the opening parenthesis."""
        value = self.pipe()
        self.expect(")")
        return value

    def array(self) -> Node:
        """Parse an array constructor, after the opening bracket."""
        if self.accept("]"):
            return ("value", [])
        value = self.pipe()
        self.expect("]")
        return ("list", value)

    def word(self, text: str) -> Node:
        """Parse a term that starts with an identifier: a variable, a literal, a keyword or a call."""
        if text.startswith("$"):
            return ("variable", text)
        if text in ("null", "true", "false"):
            return ("value", {"null": None, "true": True, "false": False}[text])
        if text == "if":
            return self.if_expression()
        if text == "try":
            body = self.postfix(self.primary())
            return (
                "try",
                body,
                self.postfix(self.primary()) if self.accept("catch") else ("empty",),
            )
        if text in UNSUPPORTED_KEYWORDS:
            raise CommandError(message("jq-unsupported", what=text), 3)
        if text in ("reduce", "foreach"):
            source = self.postfix(self.primary())
            self.expect("as")
            name = self.variable()
            self.expect("(")
            parts = [self.pipe()]
            while self.accept(";"):
                parts.append(self.pipe())
            self.expect(")")
            return (text, source, name, tuple(parts))
        args: list[Node] = []
        if self.accept("("):
            args.append(self.pipe())
            while self.accept(";"):
                args.append(self.pipe())
            self.expect(")")
        return ("call", text, tuple(args))

    def if_expression(self) -> Node:
        """Parse if … then … elif … else … end."""
        condition = self.pipe()
        self.expect("then")
        then = self.pipe()
        if self.accept("elif"):
            return ("if", condition, then, self.if_expression())
        else_branch = self.pipe() if self.accept("else") else ("here",)
        self.expect("end")
        return ("if", condition, then, else_branch)

    def object(self) -> Node:
        """Parse an object constructor, after the opening brace."""
        pairs: list[tuple[Node, Node]] = []
        while not self.accept("}"):
            kind, text, end = self.peek()
            if text == "(":
                self.pos = end
                key = self.pipe()
                self.expect(")")
            elif text == '"':
                key = self.string()
            elif kind in ("name", "number", "format"):
                self.pos = end
                key = (
                    ("format", text, None)
                    if kind == "format"
                    else ("value", text.removeprefix("$"))
                )
            else:
                raise self.syntax_error()
            if self.accept(":"):
                value = self.binary(0)
                while self.accept("|"):
                    value = ("pipe", value, self.binary(0))
            else:
                value = ("variable", text) if text.startswith("$") else ("index", ("here",), key)
            pairs.append((key, value))
            if not self.accept(",") and self.peek()[1] != "}":
                raise self.syntax_error()
        return ("object", tuple(pairs))

    def string(self) -> Node:
        r"""Parse a string literal, including \(…) interpolations."""
        self.expect('"')
        parts: list[Node] = []
        text = ""
        while self.pos < len(self.text) and self.text[self.pos] != '"':
            char = self.text[self.pos]
            if char != "\\":
                text += char
                self.pos += 1
                continue
            if self.text.startswith("\\(", self.pos):
                parts.append(("value", text))
                text = ""
                self.pos += 2
                parts.append(self.pipe())
                self.expect(")")
                continue
            match = ESCAPED.match(self.text, self.pos)
            if match is None:
                raise self.syntax_error()
            text += chr(int(match[1], 16)) if match[1] else ESCAPES.get(match[2], match[2])
            self.pos = match.end()
        if self.pos >= len(self.text):
            raise self.syntax_error()
        self.pos += 1
        return ("text", (*parts, ("value", text))) if parts else ("value", text)


PREFIX_PARSERS: dict[str, Callable[[_Parser], Node]] = {
    "(": _Parser.parenthesized,
    "-": lambda parser: ("sign", "-", ("value", 0), parser.postfix(parser.primary())),
    ".": lambda parser: ("here",),
    "..": lambda parser: ("call", "recurse", ()),
    "[": _Parser.array,
    "{": _Parser.object,
}
"""The parser for each punctuation token that can start a term."""


def parse_json_stream(text: str) -> list[Any]:
    """Return all JSON values in a text; raise CommandError if it is invalid."""
    values: list[Any] = []
    # Containers take far more memory than the characters that describe them.
    charge(len(text) // 8 + 4 * (text.count("{") + text.count("[")) + text.count(","))
    decoder = json.JSONDecoder()
    pos = BLANK.match(text).end()  # type: ignore[union-attr]
    while pos < len(text):
        try:
            value, pos = decoder.raw_decode(text, pos)
        except ValueError, RecursionError:
            line = text.count("\n", 0, pos) + 1
            error = f"jq: parse error: Invalid numeric literal at line {line}, column {pos + 1}"
            raise CommandError(error, 5) from None
        charge(2)
        values.append(value)
        pos = BLANK.match(text, pos).end()  # type: ignore[union-attr]
    return values
