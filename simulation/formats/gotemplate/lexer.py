"""Splits a Go template into tokens."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from simulation.formats.errors import UnsupportedTemplate
from simulation.formats.gotemplate.printing import quote
from simulation.kernel.budget import charge
from simulation.kernel.messages import not_simulated

SPACE = " \t\r\n"
KEYWORDS = frozenset(
    ("block", "break", "continue", "define", "else", "end", "if", "nil", "range", "template", "with", ".")
)  # fmt: skip
LEFT = re.compile(r"\{\{(-[ \t\r\n])?")
RIGHT = re.compile(r"([ \t\r\n]-)?\}\}")
TOKEN = re.compile(
    r"""(?P<space>[ \t\r\n]+?(?=[ \t\r\n]-\}\}|[^ \t\r\n]|\Z))
    |(?P<string>"(?:[^"\\\n]|\\.)*+"|`[^`]*`)
    |(?P<character>'(?:[^'\\\n]|\\.)*+')
    |(?P<number>(?=[-+0-9]|\.[0-9])[-+]?(?:0[xX][0-9a-fA-F_]*(?:\.[0-9a-fA-F_]*)?(?:[pP][-+]?[0-9_]*)?
        |0[oObB][0-7_]*|[0-9_]*(?:\.[0-9_]*)?(?:[eE][-+]?[0-9_]*)?))
    |(?P<field>\.\w*)|(?P<variable>\$\w*)|(?P<name>\w+)
    |(?P<mark>:=|(?!["'`:])[!-~])""",
    re.X,
)
WORD_END = re.compile(r"[ \t\r\n.,|:()]|\}\}|\Z")
LETTER = re.compile(r"\w")
IMAGINARY = re.compile(r"i\b")
INCOMPLETE = {
    "": "unclosed action",
    ":": "expected :=",
    '"': "unterminated quoted string",
    "`": "unterminated raw quoted string",
    "'": "unterminated character constant",
}


class Token(NamedTuple):
    """A token. A keyword's or punctuation mark's kind is its text, and an error's text is its reason."""

    kind: str
    text: str
    offset: int

    def __str__(self) -> str:
        if self.kind in KEYWORDS:
            return f"<{self.text}>"
        return quote(self.text[:10]) + ("..." if len(self.text) > 10 else "")


class _Invalid(Exception):
    """Ends the tokens. Its arguments are the reason and the offset."""


def tokenize(text: str) -> list[Token]:
    """Return a template's tokens, without comments. The last one's kind is "EOF" or "error"."""
    charge(len(text) >> 4)
    tokens: list[Token] = []
    try:
        tokens.extend(_template_tokens(text))
    except _Invalid as error:
        return [*tokens, Token("error", *error.args)]
    return [*tokens, Token("EOF", "", len(text))]


def _template_tokens(text: str) -> Iterator[Token]:
    position, trims_start = 0, False
    while True:
        charge(8)
        left = LEFT.search(text, position)
        plain = text[position : left.start() if left else len(text)]
        plain = plain.lstrip(SPACE) if trims_start else plain
        plain = plain.rstrip(SPACE) if left and left[1] else plain
        if plain:
            yield Token("text", plain, position)
        if left is None:
            return
        if text.startswith("/*", left.end()):
            right = _comment_end(text, left.end())
        else:
            yield Token("{{", "{{", left.start())
            position, depth = left.end(), 0
            while (right := RIGHT.match(text, position)) is None:  # type: ignore[assignment]
                token = _action_token(text, position)
                depth += (token.kind == "(") - (token.kind == ")")
                if depth < 0:
                    raise _Invalid("unexpected right paren", position)
                yield token
                position += len(token.text)
            if depth:
                raise _Invalid("unclosed left paren", position)
            yield Token("}}", "}}", right.end() - 2)
        position, trims_start = right.end(), bool(right[1])


def _comment_end(text: str, start: int) -> re.Match[str]:
    end = text.find("*/", start + 2)
    if end < 0:
        raise _Invalid("unclosed comment", start)
    right = RIGHT.match(text, end + 2)
    if right is None:
        raise _Invalid("comment ends before closing delimiter", start)
    return right


def _action_token(text: str, position: int) -> Token:
    # This also pays for parsing the token.
    charge(7)
    match = TOKEN.match(text, position)
    if match is None:
        char = text[position : position + 1]
        reason = INCOMPLETE.get(char) or f"unrecognized character in action: {_describe(char)}"
        raise _Invalid(reason, position)
    kind, word, end = str(match.lastgroup), match[0], match.end()
    if kind in ("field", "variable", "name") and not WORD_END.match(text, end):
        raise _Invalid(f"bad character {_describe(text[end])}", position)
    if kind == "number" and IMAGINARY.match(text, end):
        raise UnsupportedTemplate(not_simulated(f"{word}i"))
    if kind == "number" and LETTER.match(text, end):
        raise _Invalid(f"bad number syntax: {quote(word + text[end])}", position)
    if word in ("true", "false"):
        kind = "bool"
    return Token(word if kind == "mark" or word in KEYWORDS else kind, word, position)


def _describe(char: str) -> str:
    return f"U+{ord(char):04X}" + (f" '{char}'" if char.isprintable() else "")
