"""JSON input that YAML can't handle: streams of values, and Go's syntax error messages."""

import json
import re

A_LETTER = re.compile(r"\S")
GO_SAYS = {
    "Expecting ':' delimiter": "after object key",
    "Expecting property name enclosed in double quotes": "looking for beginning of object key string",
    "Illegal trailing comma before end of object": "looking for beginning of object key string",
    "Illegal trailing comma before end of array": "looking for beginning of value",
    "Expecting value": "looking for beginning of value",
    "Extra data": "looking for beginning of value",
    "Invalid control character at": "in string literal",
    "Invalid \\escape": "in string escape code",
    "Invalid \\uXXXX escape": "in \\u hexadecimal character escape",
}
"""How Python's words begin, and what Go says after the character."""


def stream_to_yaml(text: str) -> str:
    """Convert a stream of JSON values, such as jq's output, into one YAML document per value."""
    reader = json.JSONDecoder(parse_int=str, parse_float=str)
    at, values = 0, []
    while letter := A_LETTER.search(text, at):
        try:
            at = reader.raw_decode(text, letter.start())[1]
        except (json.JSONDecodeError, RecursionError):
            return ""
        values.append(text[letter.start() : at])
    return "\n---\n".join(values) if len(values) > 1 else ""


def find_json_error(text: str) -> tuple[str, int, int] | None:
    """Return kubectl's message, line and column if the text looks like JSON but is invalid."""
    if not text.lstrip().startswith("{"):
        return None
    return _syntax_error(text)


def json_object_error(text: str) -> str:
    """Return Go's error for decoding a text into a map, or "" if the text is a JSON object."""
    if error := _syntax_error(text):
        message = re.sub(r"^json: (offset \d+: )?", "", error[0])
        return message.replace("unexpected EOF", "unexpected end of JSON input")
    first = text.lstrip()[0]
    if first in "{n":
        return ""
    kind = {"[": "array", '"': "string", "t": "bool", "f": "bool"}.get(first, "number")
    return f"json: cannot unmarshal {kind} into Go value of type map[string]interface {{}}"


def _syntax_error(text: str) -> tuple[str, int, int] | None:
    try:
        # Texts, for a number of thousands of digits costs a lot and is no mistake of this kind.
        json.loads(text, parse_int=str, parse_float=str)
    except json.JSONDecodeError as trouble:
        at = trouble.pos
        if trouble.msg.startswith(("Invalid \\escape", "Illegal trailing")):
            # Python points at the backslash or comma, Go at the character that it did not expect.
            at += 1
            while text[at : at + 1].isspace():
                at += 1
        if at >= len(text) or trouble.msg.startswith("Unterminated string"):
            return "unexpected EOF", trouble.lineno, trouble.colno
        return (
            (
                f"json: offset {len(text[: at + 1].encode())}: invalid character "
                f"{_quoted(text[at])} {_expected(trouble.msg, text[:at])}"
            ),
            trouble.lineno,
            trouble.colno,
        )
    except RecursionError:
        return "json: exceeded max depth", 1, 1
    return None


def _expected(words: str, before: str) -> str:
    if words.startswith("Expecting ',' delimiter"):
        return "after array element" if _in_list(before) else "after object key:value pair"
    return next((says for begins, says in GO_SAYS.items() if words.startswith(begins)), words)


def _in_list(before: str) -> bool:
    """Tell whether a JSON text that is right so far ends within a list."""
    opened: list[str] = []
    in_text = escaped = False
    for letter in before:
        if in_text:
            in_text = escaped or letter != '"'
            escaped = letter == "\\" and not escaped
        elif letter == '"':
            in_text = True
        elif letter in "[{":
            opened.append(letter)
        elif letter in "]}" and opened:
            opened.pop()
    return opened[-1:] == ["["]


def _quoted(letter: str) -> str:
    """Write a character as Go's quoteChar does."""
    return {"'": r"'\''", '"': "'\"'"}.get(letter) or f"'{json.dumps(letter)[1:-1]}'"
