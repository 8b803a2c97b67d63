"""Go template parser. Produces a tree of tuples for the interpreter."""

import json
import re
from collections.abc import Container
from typing import Any

from simulation.formats.errors import UnsupportedTemplate
from simulation.formats.gotemplate.functions import NUMBER_DIGITS
from simulation.formats.limits import PROGRAM_DEPTH_MAX
from simulation.kernel.messages import message, not_simulated, phrase

Node = tuple[Any, ...]
ACTION = re.compile(
    r"\{\{(- )?(/\*.*?\*/|(?:\"(?:[^\"\\]|\\.)*\"|`[^`]*`|'(?:[^'\\]|\\.)*'|[^\"`'}]|\}(?!\}))*)\}\}",
    re.S,
)
TOKEN = re.compile(
    r"""\s*(?:(?P<text>"(?:[^"\\]|\\.)*"|`[^`]*`)|(?P<sign>'(?:[^'\\]|\\.)')|(?P<number>-?[0-9]+(?:\.[0-9]+)?)
    |(?P<field>(?:\$\w*)?(?:\.[A-Za-z_]\w*)+|\$\w*|\.(?![\w.]))|(?P<name>[A-Za-z_]\w*)|(?P<mark>:=|[=|(),]))""",
    re.X,
)


class ParseError(Exception):
    """The template's syntax is invalid. The exception's text is Go's reason."""


class Parser:
    """Parses a Go template that may call the given functions."""

    def __init__(self, template: str, functions: Container[str]) -> None:
        self.template, self.functions = template, functions
        self.parts = _parts(template)
        self.at = self.depth = 0

    def body(self, until: tuple[str, ...]) -> Node:
        """Read texts and actions up to a word that ends them."""
        self.depth += 1
        if self.depth > PROGRAM_DEPTH_MAX:
            raise ParseError(message("template-too-complex"))
        found: list[Node] = []
        while self.at < len(self.parts):
            is_action, text, begun = self.parts[self.at]
            word = text.split(None, 1)[0] if is_action and text.strip() else ""
            if word in until:
                break
            self.at += 1
            found.append(self.action(word, text, begun) if is_action else ("text", text))
        else:
            if until:
                raise ParseError("unexpected EOF")
        self.depth -= 1
        return ("body", *found)

    def action(self, word: str, text: str, begun: int) -> Node:
        """Read what stands between {{ and }}, and what belongs to it."""
        if word in ("end", "else"):
            raise ParseError(f"unexpected {{{{{word}}}}}")
        if word in ("if", "range", "with"):
            return self.block(word, text[len(word) :], begun + len(word))
        if word in ("break", "continue"):
            return (word,)
        if word in ("define", "template", "block"):
            action = phrase("in-template", action=f"{{{{{word}}}}}")
            raise UnsupportedTemplate(not_simulated(action, phrase("plain-text")))
        return ("print", _Action(text, self, begun).pipeline("command"))

    def block(self, word: str, text: str, begun: int) -> Node:
        """Read if, range or with and all that belongs to it."""
        asked = _Action(text, self, begun).pipeline(word)
        inner = self.body(("end", "else"))
        otherwise: Node = ("body",)
        _, last, place = self.parts[self.at]
        mark = last.split(None, 2)
        self.at += 1
        if mark[0] == "else" and len(mark) > 1:
            rest = last.index(mark[1], len(mark[0])) + len(mark[1])
            otherwise = ("body", self.block(mark[1], last[rest:], place + rest))
        elif mark[0] == "else":
            otherwise = self.body(("end",))
            self.at += 1
        return (word, asked, inner, otherwise)


def _parts(template: str) -> list[tuple[bool, str, int]]:
    """Split into (is an action, text, where it begins); {{- and -}} take the blanks beside them."""
    parts: list[tuple[bool, str, int]] = []
    at, trims = 0, False
    while at < len(template):
        begin = template.find("{{", at)
        text = template[at:] if begin < 0 else template[at:begin]
        found = ACTION.match(template, begin) if begin >= 0 else None
        if begin >= 0 and found is None:
            raise ParseError("unclosed action")
        text = text.lstrip() if trims else text
        if found is None:
            parts.append((False, text, at))
            break
        parts.append((False, text.rstrip() if found[1] else text, at))
        inner = found[2]
        trims = inner.endswith(" -") or inner == "-"
        inner = inner[:-1] if trims else inner
        if not inner.strip().startswith("/*"):
            parts.append((True, inner.strip(), found.start(2) + len(inner) - len(inner.lstrip())))
        at = found.end()
    return [part for part in parts if part[0] or part[1]]


class _Action:
    """Reads what stands between {{ and }}."""

    def __init__(self, text: str, reader: Parser, begun: int) -> None:
        self.reader, self.begun = reader, begun
        self.tokens: list[tuple[str, str, int]] = []
        at = 0
        while text[at:].strip():
            found = TOKEN.match(text, at)
            if found is None:
                raise ParseError(f"unexpected {text[at:].strip()[:10]!r} in operand")
            sort = str(found.lastgroup)
            self.tokens.append((sort, found[sort], begun + found.start(sort)))
            at = found.end()

    def peek(self) -> str:
        """Return the text of what comes next."""
        return self.tokens[0][1] if self.tokens else ""

    def pipeline(self, word: str) -> Node:
        """Read commands with | between them, and the variables that they set."""
        names = []
        if (
            len(self.tokens) > 1
            and self.tokens[0][1].startswith("$")
            and self.tokens[1][1] in (":=", "=", ",")
        ):
            names.append(self.tokens.pop(0)[1])
            if self.peek() == ",":
                self.tokens.pop(0)
                if len(self.tokens) < 2:
                    raise ParseError("range can only initialize variables")
                names.append(self.tokens.pop(0)[1])
            self.tokens.pop(0)
        commands = [self.command(word)]
        while self.peek() == "|":
            self.tokens.pop(0)
            commands.append(self.command("command"))
        if self.tokens and self.peek() != ")":
            raise ParseError(f"unexpected {self.peek()!r} in command")
        return ("pipeline", tuple(names), tuple(commands))

    def command(self, word: str) -> tuple[Node, ...]:
        """Read operands side by side: a function and what it is given."""
        found = []
        begun = self.tokens[0][2] if self.tokens else 0
        while self.tokens and self.peek() not in ("|", ")"):
            found.append(self.operand())
        if not found:
            raise ParseError(f"missing value for {word}")
        end = self.tokens[0][2] if self.tokens else len(self.reader.template)
        source = self.reader.template[begun:end].partition("}}")[0]
        return (("place", source.strip().removesuffix("-").rstrip(), begun), *found)

    def operand(self) -> Node:
        """Read one operand."""
        sort, text, place = self.tokens.pop(0)
        if sort == "text":
            return ("value", text[1:-1] if text[0] == "`" else _unquoted(text))
        if sort == "sign":
            return ("value", _code_point(text))
        if sort == "number":
            return ("value", float(text) if "." in text else int(text[: NUMBER_DIGITS + 1]))
        if sort == "field":
            name, _, path = text.partition(".")
            names = tuple(each for each in path.split(".") if each)
            return (
                "field",
                name,
                names,
                place + (len(names[0]) + 1 if len(names) > 1 else 0),
                text,
            )
        if sort == "name":
            if text in ("true", "false", "nil"):
                return ("value", {"true": True, "false": False, "nil": None}[text])
            if text not in self.reader.functions:
                raise ParseError(f'function "{text}" not defined')
            return ("function", text)
        if text != "(":
            raise ParseError(f"unexpected {text!r} in operand")
        inner = self.pipeline("parenthesized pipeline")
        if not self.tokens:
            raise ParseError("unclosed left paren")
        self.tokens.pop(0)
        if (
            self.tokens
            and self.tokens[0][0] == "field"
            and self.peek().startswith(".")
            and self.peek() != "."
        ):
            return ("below", inner, tuple(self.tokens.pop(0)[1].split(".")[1:]))
        return ("below", inner, ())


def _unquoted(text: str) -> str:
    try:
        return str(json.loads(text, strict=False))
    except ValueError:
        return text[1:-1]


def _code_point(literal: str) -> int:
    character = "'" if literal == r"'\''" else _unquoted(f'"{literal[1:-1]}"')
    if len(character) != 1:
        raise ParseError("invalid syntax")
    return ord(character)
