"""Extracts the translatable strings from JavaScript and TypeScript. It needs only the standard library."""

import re

LITERAL = r"""("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')"""
SINGLE = re.compile(rf"\b(?:t|say)\(\s*{LITERAL}")
PLURAL = re.compile(rf"\bmany\(\s*{LITERAL}\s*,\s*{LITERAL}")


def unquote(literal: str) -> str:
    """Return the value of a string literal."""
    return re.sub(r"\\(.)", r"\1", literal[1:-1].replace("\\n", "\n"))


def extract(source: str) -> list[str]:
    """Return the literals that a module passes to `t`, `say` and `many`."""
    plurals = [literal for pair in PLURAL.findall(source) for literal in pair]
    return [unquote(literal) for literal in SINGLE.findall(source) + plurals]
