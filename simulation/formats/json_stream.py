"""JSON input that YAML can't handle: streams of values, and Go's syntax error messages."""

import json
import re

from simulation.formats.limits import JSON_DEPTH_MAX

STRING_OR_BRACKET = re.compile(r'"[^"\\]*+(?>(?:\\.[^"\\]*+)*)"?|([\[{])|([\]}])', re.DOTALL)
NON_SPACE = re.compile(r"\S")
GO_CONTEXTS = {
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
"""The start of each Python error message, and the context that Go prints after the character."""


def is_too_deep(text: str) -> bool:
    """Return whether JSON text is nested too deeply to parse. It doesn't have to be valid."""
    if text.count("[") + text.count("{") <= JSON_DEPTH_MAX:
        return False
    depth = 0
    for match in STRING_OR_BRACKET.finditer(text):
        depth += bool(match[1]) - bool(match[2])
        if depth > JSON_DEPTH_MAX:
            return True
    return False


def stream_to_yaml(text: str) -> str:
    """Convert a stream of JSON values, such as jq's output, into one YAML document per value."""
    if is_too_deep(text):
        return ""
    decoder = json.JSONDecoder(parse_int=str, parse_float=str)
    position, values = 0, []
    while match := NON_SPACE.search(text, position):
        try:
            position = decoder.raw_decode(text, match.start())[1]
        except json.JSONDecodeError:
            return ""
        values.append(text[match.start() : position])
    return "\n---\n".join(values) if len(values) > 1 else ""


def find_json_error(text: str) -> tuple[str, int, int] | None:
    """Return kubectl's message, line and column if the text looks like JSON but is invalid."""
    if not text.lstrip().startswith("{"):
        return None
    return _syntax_error(text)


def json_value_error(text: str) -> str:
    """Return Go's error for decoding a text, or "" if the text is JSON."""
    error = _syntax_error(text)
    message = re.sub(r"^json: (offset \d+: )?", "", error[0]) if error else ""
    return message.replace("unexpected EOF", "unexpected end of JSON input")


def json_object_error(text: str) -> str:
    """Return Go's error for decoding a text into a map, or "" if the text is a JSON object."""
    if error := json_value_error(text):
        return error
    first = text.lstrip()[0]
    if first in "{n":
        return ""
    kind = {"[": "array", '"': "string", "t": "bool", "f": "bool"}.get(first, "number")
    return f"json: cannot unmarshal {kind} into Go value of type map[string]interface {{}}"


def _syntax_error(text: str) -> tuple[str, int, int] | None:
    if is_too_deep(text):
        return "json: exceeded max depth", 1, 1
    try:
        # Keep numbers as strings. A huge one is slow to convert, and isn't a syntax error.
        json.loads(text, parse_int=str, parse_float=str)
    except json.JSONDecodeError as error:
        position = error.pos
        if error.msg.startswith(("Invalid \\escape", "Illegal trailing")):
            # Python points at the backslash or comma, but Go points at the unexpected character after it.
            position += 1
            while text[position : position + 1].isspace():
                position += 1
        line, column = text.count("\n", 0, position) + 1, position - text.rfind("\n", 0, position)
        if position >= len(text) or error.msg.startswith("Unterminated string"):
            return "unexpected EOF", line, column
        offset = len(text[: position + 1].encode())
        context = _go_error_context(error.msg, text[:position])
        message = (
            f"json: offset {offset}: invalid character {_quote_char(text[position])} {context}"
        )
        return message, line, column
    return None


def _go_error_context(python_message: str, before: str) -> str:
    if python_message.startswith("Expecting ',' delimiter"):
        return "after array element" if _is_in_array(before) else "after object key:value pair"
    return next(
        (context for prefix, context in GO_CONTEXTS.items() if python_message.startswith(prefix)),
        "looking for beginning of value",
    )


def _is_in_array(prefix: str) -> bool:
    """Return whether a valid JSON prefix ends inside an array."""
    open_brackets: list[str] = []
    in_string = escaped = False
    for char in prefix:
        if in_string:
            in_string = escaped or char != '"'
            escaped = char == "\\" and not escaped
        elif char == '"':
            in_string = True
        elif char in "[{":
            open_brackets.append(char)
        elif char in "]}" and open_brackets:
            open_brackets.pop()
    return open_brackets[-1:] == ["["]


def _quote_char(char: str) -> str:
    """Quote a character as Go's quoteChar does."""
    if char == "'":
        return r"'\''"
    if char == '"':
        return "'\"'"
    return f"'{json.dumps(char)[1:-1]}'"
