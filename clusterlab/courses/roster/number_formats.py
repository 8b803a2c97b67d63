"""Applies the Excel number formats that schools use for IDs, such as 0000-00000 and "S"0000000."""

import operator
import re

TOKEN = re.compile(r'"[^"]*"|\[[^\]\[]*\]|[\\_*].|General|E[+-]|\.[0#?]*|.', re.IGNORECASE)
CONDITION = re.compile(r"\[(<=|>=|<>|<|>|=)(-?\d+)\]")
COMPARISONS = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "=": operator.eq,
    "<>": operator.ne,
}
DIGITS = ("0", "#", "?")
WHOLE_VALUE = ("@", "general")


def format_number(number: int, code: str) -> str:
    """Return a positive whole number as Excel displays it, but without decimals or thousands separators."""
    tokens = next((each for each in _sections(code) if _applies(each, number)), [])
    places = [index for index, token in enumerate(tokens) if token in DIGITS]
    digits = str(number)
    if not places:
        return _fill(tokens, digits)
    if any(token.upper() in ("E+", "E-", "%") for token in tokens):
        return digits
    parts = [_literal(token) for token in tokens]
    for index in reversed(places):
        # The first placeholder takes all the digits that are left.
        taken, digits = (digits, "") if index == places[0] else (digits[-1:], digits[:-1])
        parts[index] = taken or ("0" if tokens[index] == "0" else "")
    return "".join(parts)


def format_text(text: str, code: str) -> str:
    """Return text as Excel displays it. A format such as "S"@ adds to it."""
    tokens = _sections(code)[-1]
    return _fill(tokens, text) if "@" in tokens else text


def _sections(code: str) -> list[list[str]]:
    sections: list[list[str]] = [[]]
    for token in TOKEN.findall(code):
        if token == ";":
            sections.append([])
        else:
            sections[-1].append(token)
    return sections


def _applies(tokens: list[str], number: int) -> bool:
    conditions = filter(None, map(CONDITION.fullmatch, tokens))
    return all(COMPARISONS[each[1]](number, int(each[2])) for each in conditions)


def _fill(tokens: list[str], value: str) -> str:
    parts = [value if token.lower() in WHOLE_VALUE else _literal(token) for token in tokens]
    return "".join(parts) if value in parts else value


def _literal(token: str) -> str:
    """Return the text that a token adds. Colors, locales and padding add none."""
    if token[0] == '"':
        return token[1:-1]
    if token[0] == "\\":
        return token[1:]
    return "" if token[0] in "[_*.," else token
