"""awk parser. Each syntax node is a tuple of an operation name and its operands."""

import re
from collections.abc import Container
from typing import Any

from simulation.formats.limits import PROGRAM_DEPTH_MAX
from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.shell.errors import CommandError
from simulation.shell.limits import AWK_CHARACTERS_MAX, EXPRESSION_DEPTH_MAX
from simulation.shell.words import unescape

Node = tuple[Any, ...]
TOKEN = re.compile(
    r"""[ \t]*(?:(?P<string>"(?:[^"\\]|\\.)*")|(?P<number>[0-9]+(?:\.[0-9]+)?)|(?P<name>[A-Za-z_]\w*\(?)
    |(?P<sign>\+\+|--|[-+*/%=!<>]=|&&|\|\||!~|[-+*/%<>=!~?:,;(){}\[\]$\n]))""",
    re.X,
)
REGEX = re.compile(r"[ \t]*/((?:[^/\\\n]|\\.)*)/")
LEVELS = (("||",), ("&&",), ("in",), ("~", "!~"), ("<", "<=", "==", "!=", ">", ">="), ("",), ("+", "-"), ("*", "/", "%"))  # fmt: skip
"""Operators from the loosest to the tightest; "" is two values side by side."""


def _too_deep() -> CommandError:
    return CommandError(message("nested-too-deeply", program="awk"), 2)


def _check_depth(level: list[Any]) -> None:
    """Refuse a tree that is too deep to walk: each operator in 1+1+1+… adds a level."""
    for _ in range(EXPRESSION_DEPTH_MAX):
        level = [child for node in level if isinstance(node, tuple) for child in node]
        if not level:
            return
    raise _too_deep()


class Parser:
    """Parses an awk program."""

    def __init__(self, text: str, functions: Container[str]) -> None:
        if len(text) > AWK_CHARACTERS_MAX:
            raise CommandError(message("program-too-long", program="awk"), 2)
        self.text, self.at, self.depth = text, 0, 0
        self.functions, self.operands = functions, 0
        charge(len(text) * 15)

    def peek(self, regex: bool = False) -> tuple[str, str]:
        """Return sort and text of what comes next."""
        if regex:
            found = REGEX.match(self.text, self.at)
            if found is not None:
                return "regex", found[0]
        found = TOKEN.match(self.text, self.at)
        if found is None:
            if self.text[self.at :].strip():
                raise self.wrong()
            return "", ""
        sort = str(found.lastgroup)
        return sort, found[0]

    def wrong(self) -> CommandError:
        """Return the error about what comes next."""
        near = self.text[self.at :].strip()[:20] or "end of file"
        return CommandError(
            f"awk: syntax error at source line 1\n context is\n\t >>> {near} <<<", 2
        )

    def take(self, *wanted: str) -> str:
        """Pass over a sign or a word if it comes next, and return it."""
        _, text = self.peek()
        word = text.strip(" \t")
        if not word or word not in wanted:
            return ""
        self.at += len(text)
        return word

    def need(self, wanted: str) -> None:
        """Pass over a sign that has to come next."""
        if not self.take(wanted):
            raise self.wrong()

    def gap(self) -> None:
        """Pass over ends of lines and statements."""
        while self.take(";", "\n"):
            pass

    def program(self) -> list[tuple[Node | None, Node | None]]:
        """Return patterns with their actions."""
        found: list[tuple[Node | None, Node | None]] = []
        self.gap()
        while self.peek(True)[1].strip():
            pattern = None if self.peek()[1].strip() == "{" else self.expression()
            if self.take(","):
                pattern = ("range", pattern, self.expression(), len(found))
            action = self.block() if self.peek()[1].strip() == "{" else None
            _check_depth([pattern, action])
            found.append((pattern, action))
            self.gap()
        return found

    def block(self) -> Node:
        """Read { … }."""
        self.need("{")
        statements = []
        self.gap()
        while not self.take("}"):
            if not self.peek(True)[1].strip():
                raise self.wrong()
            statements.append(self.statement())
            self.gap()
        return ("block", *statements)

    def statement(self) -> Node:
        """Read one statement."""
        self.depth += 1
        if self.depth > PROGRAM_DEPTH_MAX:
            raise self.wrong()
        made = self._statement()
        self.depth -= 1
        return made

    def _statement(self) -> Node:
        word = self.peek()[1].strip().rstrip("(")
        if word == "{":
            return self.block()
        if word in ("print", "printf"):
            return self.printing(word)
        if word in ("next", "exit"):
            self.take(word)
            return (word,)
        if word in ("if", "while", "for"):
            if not self.take(f"{word}("):
                self.take(word)
                self.need("(")
            return {"if": self.if_, "while": self.while_, "for": self.for_}[word]()
        if word == "delete":
            self.take("delete")
            return ("delete", self.expression())
        return ("do", self.expression())

    def printing(self, word: str) -> Node:
        """Read print and printf."""
        opened = bool(self.take(f"{word}("))
        if not opened:
            self.take(word)
        given = []
        if self.peek(True)[1].strip(" \t") not in ("", ";", "}", "\n", ")"):
            given.append(self.expression())
            while self.take(","):
                given.append(self.expression())
        if opened:
            self.need(")")
        return (word, *given)

    def if_(self) -> Node:
        """Read if behind its bracket."""
        condition = self.expression()
        self.need(")")
        self.gap()
        then = self.statement()
        at = self.at
        self.gap()
        if self.take("else"):
            self.gap()
            return ("if", condition, then, self.statement())
        self.at = at
        return ("if", condition, then, ("block",))

    def while_(self) -> Node:
        """Read while behind its bracket."""
        condition = self.expression()
        self.need(")")
        return ("while", condition, self.statement())

    def for_(self) -> Node:
        """Read for behind its bracket."""
        first = self.expression()
        if first[0] == "in" and self.take(")"):
            return ("each", first[1], first[2], self.statement())
        self.need(";")
        condition = self.expression()
        self.need(";")
        last = self.expression()
        self.need(")")
        return (
            "block",
            ("do", first),
            ("while", condition, ("block", self.statement(), ("do", last))),
        )

    def expression(self) -> Node:
        """Read a value, with assignments and ? : in it."""
        self.depth += 1
        if self.depth > PROGRAM_DEPTH_MAX:
            raise self.wrong()
        value = self.level(0)
        if self.take("?"):
            then = self.expression()
            self.need(":")
            value = ("choose", value, then, self.expression())
        sign = self.take("=", "+=", "-=", "*=", "/=", "%=")
        if sign:
            if value[0] not in ("name", "field", "item"):
                raise self.wrong()
            given = self.expression()
            value = ("set", value, given if sign == "=" else (sign[0], value, given))
        self.depth -= 1
        return value

    def level(self, loosest: int) -> Node:
        """Read operators that bind at least so tightly."""
        if loosest == len(LEVELS):
            return self.single()
        value = self.level(loosest + 1)
        while True:
            if LEVELS[loosest] == ("",):
                sort, text = self.peek()
                begins = sort in ("string", "number", "name") or text.strip(" \t") in ("$", "(")
                if not begins or text.strip() in ("in", "else"):
                    return value
                value = ("", value, self.level(loosest + 1))
                continue
            sign = self.take(*LEVELS[loosest])
            if not sign:
                return value
            value = (sign, value, self.level(loosest + 1))

    def single(self) -> Node:
        """Read a number, a text, a pattern, a variable, a field, a call or brackets."""
        self.operands += 1
        if self.operands > PROGRAM_DEPTH_MAX:
            raise _too_deep()
        made = self._single()
        self.operands -= 1
        return made

    def _single(self) -> Node:
        sort, text = self.peek(True)
        plain = text.strip()
        if sort == "regex":
            self.at += len(text)
            return ("regex", plain[1:-1].replace("\\/", "/"))
        self.at += len(text)
        if sort == "string":
            return ("value", unescape(plain[1:-1]))
        if sort == "number":
            return ("value", float(plain))
        if plain in ("!", "-", "+"):
            return (f"unary{plain}", self.single())
        if plain in ("++", "--"):
            target = self.single()
            return ("set", target, (plain[0], target, ("value", 1.0)))
        if plain == "(":
            value = self.expression()
            self.need(")")
            return self.after(value)
        if plain == "$":
            return self.after(("field", self.single()))
        if sort != "name":
            raise self.wrong()
        if plain.endswith("("):
            return self.call(plain[:-1])
        if self.take("["):
            key = self.expression()
            self.need("]")
            return self.after(("item", plain, key))
        return self.after(("call", "length") if plain == "length" else ("name", plain))

    def call(self, name: str) -> Node:
        """Read the arguments of a function."""
        given = []
        while not self.take(")"):
            given.append(self.expression())
            if not self.take(",") and self.peek()[1].strip() != ")":
                raise self.wrong()
        if name not in self.functions:
            raise CommandError(f"awk: calling undefined function {name}", 2)
        return ("call", name, *given)

    def after(self, target: Node) -> Node:
        """Read ++ and -- behind what they change."""
        sign = self.take("++", "--") if target[0] in ("name", "field", "item") else ""
        return ("after", target, sign[0]) if sign else target
