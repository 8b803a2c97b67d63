"""YAML and JSON loader.

A file may hold several documents. Size, depth and value count are checked before anything is built, and again
while aliases and merge keys are expanded, so a few lines can't expand into many values. The loader records
every field's line and column for error messages. Scalars follow YAML 1.1 as Go's parser reads it: `yes` and
`on` are booleans, dates and 12:30:45 stay strings, and integers beyond 64 bits become floats.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

import yaml

from simulation.formats.limits import (
    MANIFEST_BYTES_MAX,
    MANIFEST_DEPTH_MAX,
    MANIFEST_NODES_MAX,
    NUMBER_CHARACTERS_MAX,
)
from simulation.formats.yaml_numbers import NUMBER_START_CHARACTERS, parse_number
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.records import Record


class ManifestProblem(Record):
    """An error in a manifest, with its position."""

    file: str
    line: int
    column: int
    path: str
    text: str


class LoadError(Exception):
    """The text is invalid YAML or exceeds a limit."""

    def __init__(self, problem: ManifestProblem) -> None:
        super().__init__(problem.text)
        self.problem = problem


LARGE_TEXT = 50_000
"""Texts this long are parsed with libyaml, because PyYAML takes two seconds for half a megabyte.

The two parsers differ slightly in the wording and position of their errors.
"""
SEPARATOR_WITH_COMMENT = "\n---#"
"""kubectl splits a file at such a line before it parses anything. YAML itself needs a space."""
JSON_SPACE = re.compile(r"[ \t\r\n]*")


class _Loader(yaml.SafeLoader):
    """Limits the depth and the number of values while composing, so that a text can't exhaust the host."""

    depth = 0
    count = 0
    node_work = 60

    def fetch_more_tokens(self) -> None:
        # The scanner reads ahead of the nodes, and checks each open bracket for every token.
        charge(self.flow_level)
        super().fetch_more_tokens()

    def compose_node(self, parent: Any, index: Any) -> Any:
        charge(self.node_work)
        self.depth += 1
        self.count += 1
        if self.depth > MANIFEST_DEPTH_MAX or self.count > MANIFEST_NODES_MAX:
            message = TOO_DEEP if self.depth > MANIFEST_DEPTH_MAX else TOO_MANY
            raise yaml.MarkedYAMLError(problem=message, problem_mark=self.peek_event().start_mark)
        node = super().compose_node(parent, index)
        self.depth -= 1
        return node


class _LibyamlLoader(_Loader):
    """A loader that uses libyaml's parser, if PyYAML was built with it."""

    node_work = 5

    def __init__(self, text: str) -> None:
        super().__init__("" if yaml.__with_libyaml__ else text)
        if yaml.__with_libyaml__:
            parser = yaml.CSafeLoader(text)
            for name in ("check_event", "get_event", "peek_event"):
                setattr(self, name, getattr(parser, name))


TOO_DEEP = "exceeded max depth"
TOO_MANY = f"the file contains more than {MANIFEST_NODES_MAX} values"
BOOLEAN, FLOAT = "tag:yaml.org,2002:bool", "tag:yaml.org,2002:float"
NUMBERS = ("tag:yaml.org,2002:int", FLOAT)
MERGE = "tag:yaml.org,2002:merge"
ONE_LETTER_BOOLEANS = {"y": True, "Y": True, "n": False, "N": False}
"""The booleans that go-yaml v2 accepts (resolve.go) but PyYAML doesn't."""
# Tag anything that starts like a number as a float, and let `parse_number` decide. Dates stay strings.
_Loader.yaml_implicit_resolvers = {
    **{
        letter: list(resolvers)
        for letter, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
    },
    **{char: [(FLOAT, re.compile(""))] for char in NUMBER_START_CHARACTERS},
}
for _letter in ONE_LETTER_BOOLEANS:
    # This changes our copies of the resolver lists, not PyYAML's.
    _Loader.add_implicit_resolver(BOOLEAN, re.compile(r"[yYnN]\Z"), [_letter])


def load_value(file: str, text: str) -> Any:
    """Return the single value in a text, of any type: a patch may be a list. Raise LoadError."""
    for node in compose_documents(file, text):
        return ValueBuilder(file).build(node, "", 1)
    return None


def load_values(text: str) -> list[Any]:
    """Return the value of every document in a text, of any type. Raise LoadError."""
    return [ValueBuilder("-").build(node, "", 1) for node in compose_documents("-", text)]


def compose_documents(file: str, text: str) -> Iterator[Any]:
    """Yield the root node of each document. Raise LoadError."""
    try:
        size = len(text.encode())
    except UnicodeEncodeError as error:
        line = text.count("\n", 0, error.start) + 1
        column = error.start - text.rfind("\n", 0, error.start)
        raise _invalid_escape_error(file, line, column) from None
    if size > MANIFEST_BYTES_MAX:
        message = f"the file is larger than {MANIFEST_BYTES_MAX} bytes"
        raise LoadError(ManifestProblem(file, 1, 1, "", message))
    text = as_yaml(text)
    try:
        yield from _nodes(file, text)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line, column = (mark.line + 1, mark.column + 1) if mark else (1, 1)
        raise LoadError(
            ManifestProblem(file, line, column, "", _go_error_message(error, text))
        ) from None
    except yaml.YAMLError as error:
        # The text contains a character that YAML forbids.
        position = getattr(error, "position", 0)
        line = text.count("\n", 0, position) + 1
        message = "yaml: control characters are not allowed"
        raise LoadError(ManifestProblem(file, line, 1, "", message)) from None


def as_yaml(text: str) -> str:
    """Return a manifest as the text that the parser reads."""
    return _json_as_yaml(text) or with_yaml_separators(text)


def with_yaml_separators(text: str) -> str:
    """Return a text whose document separators are all valid YAML."""
    return text.replace(SEPARATOR_WITH_COMMENT, "\n--- #")


def split_json(text: str) -> list[str]:
    """Split concatenated JSON objects, as `jq` prints them. Return [] for any other text."""
    parts, start, decoder = [], 0, json.JSONDecoder()
    while (space := JSON_SPACE.match(text, start)) and space.end() < len(text):
        if text[space.end()] != "{":
            return []
        try:
            _, end = decoder.raw_decode(text, space.end())
        except ValueError, RecursionError:
            return []
        parts.append(text[start:end])
        start = end
    return parts


def _json_as_yaml(text: str) -> str:
    """Return JSON objects as YAML documents, on the same lines where possible. Return "" for other text."""
    # Valid JSON only has tabs between its tokens.
    first, *rest = [each.replace("\t", " ") for each in split_json(text)] or [""]
    for part in rest:
        space, _, fields = part.partition("{")
        first += space.rpartition("\n")[0] + "\n--- {" + fields
    return first


def _nodes(file: str, text: str) -> Iterator[Any]:
    charge(50 + len(text) // (2 if len(text) < LARGE_TEXT else 8))
    # Only libyaml accepts a tab wherever Go's parser does.
    loader = _Loader(text) if len(text) < LARGE_TEXT and "\t" not in text else _LibyamlLoader(text)
    try:
        while loader.check_node():
            yield loader.get_node()
    except OverflowError, ValueError:
        # PyYAML converts a \U escape without checking that it's a valid code point.
        raise _invalid_escape_error(file, loader.line + 1, loader.column + 1) from None
    finally:
        # A loader that stopped partway has a reference cycle, and hosts run without the garbage collector.
        loader.dispose()


GO_MESSAGES: tuple[tuple[str, str], ...] = (
    ("mapping values are not allowed here", "mapping values are not allowed in this context"),
    ("exceeded maximum nesting depth", TOO_DEEP),
    ("expected <block end>, but found", "did not find expected key"),
    ("expected ',' or ']'", "did not find expected ',' or ']'"),
    ("expected ',' or '}'", "did not find expected ',' or '}'"),
    ("expected the node content", "did not find expected node content"),
    ("expected '<document start>'", "did not find expected <document start>"),
    ("found unknown escape character", "found unknown escape character"),
)
"""The start of each PyYAML error message, and Go's equivalent."""


def _go_error_message(error: yaml.MarkedYAMLError, text: str) -> str:
    """Translate a PyYAML error into the message that kubectl's Go parser prints."""
    problem = error.problem or error.context or "not YAML"
    if problem.startswith("found undefined alias"):
        return f"yaml: unknown anchor {problem.rpartition(' ')[2]} referenced"
    message = next((after for before, after in GO_MESSAGES if problem.startswith(before)), problem)
    if (
        message == "did not find expected key"
        and error.context == "while parsing a block collection"
    ):
        message = "did not find expected '-' indicator"
    if problem.startswith("found character"):
        message = "found character that cannot start any token"
        if "\\t" in problem and _may_continue_scalar(error, text):
            message = "found a tab character that violates indentation"
    # Go counts lines from 0, adds 1 for scanner errors, and omits line 0 from the message.
    line = error.problem_mark.line if error.problem_mark else 0
    if line and isinstance(error, yaml.scanner.ScannerError):
        line += 1
    return f"yaml: line {line}: {message}" if line else f"yaml: {message}"


def _may_continue_scalar(error: yaml.MarkedYAMLError, text: str) -> bool:
    """Return whether a tab is in a position where the previous line's plain scalar could continue."""
    line_index = error.problem_mark.line if error.problem_mark else 0
    return line_index > 0 and not text.splitlines()[line_index - 1].rstrip().endswith((":", "-"))


def _invalid_escape_error(file: str, line: int, column: int, path: str = "") -> LoadError:
    return LoadError(
        ManifestProblem(file, line, column, path, f"yaml: line {line}: {INVALID_ESCAPE}")
    )


INVALID_ESCAPE = "found invalid Unicode character escape code"
"""go-yaml's error for an unpaired surrogate or a code point above U+10FFFF."""


class ValueBuilder:
    """Converts nodes to plain values and records the position of each field."""

    def __init__(self, file: str, allows_duplicates: bool = False) -> None:
        self.file = file
        self.allows_duplicates = allows_duplicates
        """Whether a repeated key replaces the earlier one, as it does in Helm."""
        self.positions: dict[str, tuple[int, int]] = {}
        self.count = 0
        """The number of values in the file, counting every expansion of an alias or a merge key."""
        self.scalars = yaml.constructor.SafeConstructor()

    def build(self, node: Any, path: str, depth: int) -> Any:
        """Convert a node to a plain value. Raise LoadError if it's invalid."""
        self._enter(node, path, depth)
        self.positions.setdefault(path, node_position(node))
        if isinstance(node, yaml.MappingNode):
            return self._mapping(node, path, depth)
        if isinstance(node, yaml.SequenceNode):
            return [
                self.build(each, f"{path}[{n}]", depth + 1) for n, each in enumerate(node.value)
            ]
        return self._scalar(node, path)

    def _scalar(self, node: Any, path: str) -> Any:
        if node.tag in NUMBERS:
            text = str(node.value)
            number = parse_number(text) if len(text) <= NUMBER_CHARACTERS_MAX else None
            return self._text(node, text, path) if number is None else number
        if node.tag == BOOLEAN and node.value in ONE_LETTER_BOOLEANS:
            return ONE_LETTER_BOOLEANS[node.value]
        try:
            value = self.scalars.construct_object(node)
        except yaml.YAMLError, ValueError, KeyError, IndexError:
            # The value doesn't match its tag, as in `!!bool x`.
            return self._text(node, str(node.value), path)
        return value if isinstance(value, bool | None) else self._text(node, str(node.value), path)

    def _key(self, node: Any, path: str) -> str:
        """Return the JSON key of a YAML key: `yes` is "true", as sigs.k8s.io/yaml converts it."""
        if not isinstance(node, yaml.ScalarNode):
            message = "yaml: invalid map key: a key can't be a map or a list"
            raise LoadError(ManifestProblem(self.file, *node_position(node), path, message))
        is_typed_scalar = node.tag in (BOOLEAN, *NUMBERS)
        value = (
            self._scalar(node, path) if is_typed_scalar else self._text(node, str(node.value), path)
        )
        return str(value).lower() if isinstance(value, bool) else str(value)

    def _enter(self, node: Any, path: str, depth: int) -> None:
        """Count a node before building it. Raise LoadError if it exceeds the depth or size limit."""
        charge_text(path, 5)
        self.count += 1
        message = ""
        if depth > MANIFEST_DEPTH_MAX:
            message = TOO_DEEP
        elif self.count > MANIFEST_NODES_MAX:
            message = "the document contains excessive aliasing"
        if message:
            raise LoadError(ManifestProblem(self.file, *node_position(node), path, message))

    def _text(self, node: Any, text: str, path: str) -> str:
        """Return a string, combining any surrogate pairs from JSON escapes."""
        # An alias shares its string here, but every copy is written out when the object is stored.
        charge_text(text)
        try:
            text.encode()
        except UnicodeEncodeError:
            try:
                return text.encode("utf-16", "surrogatepass").decode("utf-16")
            except UnicodeDecodeError:
                raise _invalid_escape_error(self.file, *node_position(node), path) from None
        return text

    def _mapping(self, node: Any, path: str, depth: int) -> dict[str, Any]:
        """Build a map and record each key's position.

        Its own keys override merged ones (`<<`), and may not repeat.
        """
        mapping: dict[str, Any] = {}
        pairs = [(key, value_node) for key, value_node in node.value if key.tag != MERGE]
        for key, value_node in node.value:
            if key.tag == MERGE:
                # Earlier maps in a merge take precedence, so apply them last.
                merge_sources = (
                    value_node.value[::-1]
                    if isinstance(value_node, yaml.SequenceNode)
                    else [value_node]
                )
                for source in merge_sources:
                    # Count empty maps too, because nested merges of them multiply the work.
                    self._enter(source, path, depth + 1)
                    if isinstance(source, yaml.MappingNode):
                        mapping.update(self._mapping(source, path, depth + 1))
        key_lines: dict[str, int] = {}
        for key, value_node in pairs:
            name = self._key(key, path)
            field_path = f"{path}.{name}" if path else name
            line, column = node_position(key)
            if name in key_lines and not self.allows_duplicates:
                message = f'yaml: unmarshal errors:\n  line {line}: key "{name}" already set in map'
                raise LoadError(ManifestProblem(self.file, line, column, field_path, message))
            key_lines[name] = line
            self.positions[field_path] = (line, column)
            mapping[name] = self.build(value_node, field_path, depth + 1)
        return mapping


def node_position(node: Any) -> tuple[int, int]:
    """Return the line and column where a node starts, both counted from 1."""
    return node.start_mark.line + 1, node.start_mark.column + 1
