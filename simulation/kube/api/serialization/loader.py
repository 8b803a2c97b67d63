"""YAML and JSON manifest loader.

A file may hold several documents. Size, depth and value count are checked before anything is built, and again
while aliases and merge keys are expanded, so a few lines can't expand into many values. The loader records
every field's line and column for error messages. Scalars follow YAML 1.1 as Go's parser reads it: `yes` and
`on` are booleans, dates and 12:30:45 stay strings, and integers beyond 64 bits become floats.
"""

import re
from collections.abc import Iterator
from typing import Any

import yaml

from simulation.formats.limits import NUMBER_CHARACTERS_MAX
from simulation.formats.yaml_numbers import NUMBER_START_CHARACTERS, parse_number
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.records import Record
from simulation.kube.limits import (
    MANIFEST_BYTES_MAX,
    MANIFEST_DEPTH_MAX,
    MANIFEST_DOCUMENTS_MAX,
    MANIFEST_NODES_MAX,
)
from simulation.kube.objects.kinds import KINDS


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


class Document(Record):
    """One manifest of a file."""

    file: str
    content: dict[str, Any]
    places: dict[str, tuple[int, int]]
    """Path of a field to its line and column, both counted from 1."""
    typed: dict[str, Any] = {}
    """What it says in its own version, if that is not the one that is stored."""

    def problem(self, path: str, text: str) -> ManifestProblem:
        """Return a problem at a path, or at the nearest field above it."""
        above = path
        while above and above not in self.places:
            above = above.rpartition("[" if above.endswith("]") else ".")[0]
        line, column = self.places.get(above) or min(self.places.values(), default=(1, 1))
        return ManifestProblem(self.file, line, column, path, text)


LARGE_TEXT = 50_000
"""Characters from which on libyaml takes a text apart: half a megabyte takes PyYAML's own parser two
seconds. In what is no YAML the two differ in a few words and places."""


class _Loader(yaml.SafeLoader):
    """Counts levels and values while it composes, so that neither can exhaust the host."""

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
            words = TOO_DEEP if self.depth > MANIFEST_DEPTH_MAX else TOO_MANY
            raise yaml.MarkedYAMLError(problem=words, problem_mark=self.peek_event().start_mark)
        node = super().compose_node(parent, index)
        self.depth -= 1
        return node


class _QuickLoader(_Loader):
    """Composes what libyaml has taken apart, if PyYAML was built with it."""

    node_work = 5

    def __init__(self, text: str) -> None:
        super().__init__("" if yaml.__with_libyaml__ else text)
        if yaml.__with_libyaml__:
            parser = yaml.CSafeLoader(text)
            for name in ("check_event", "get_event", "peek_event"):
                setattr(self, name, getattr(parser, name))


NOT_AN_OBJECT_MESSAGE = "the document is a string or a list, not an object"
TOO_DEEP = "exceeded max depth"
TOO_MANY = f"the file contains more than {MANIFEST_NODES_MAX} values"
BOOLEAN, FLOAT = "tag:yaml.org,2002:bool", "tag:yaml.org,2002:float"
NUMBERS = ("tag:yaml.org,2002:int", FLOAT)
ONE_LETTER = {"y": True, "Y": True, "n": False, "N": False}
"""What goyaml.v2 takes for a boolean (resolve.go) and PyYAML does not."""
# What begins like a number is looked at closely when it is read; a date is a text.
_Loader.yaml_implicit_resolvers = {
    **{letter: list(known) for letter, known in yaml.SafeLoader.yaml_implicit_resolvers.items()},
    **{sign: [(FLOAT, re.compile(""))] for sign in NUMBER_START_CHARACTERS},
}
for _letter in ONE_LETTER:
    # The lists are the loader's own: a plain y, before anything else that begins so.
    _Loader.add_implicit_resolver(BOOLEAN, re.compile(r"[yYnN]\Z"), [_letter])


def load_documents(file: str, text: str) -> list[Document]:
    """Return a file's manifests, with each List expanded into its items. Raise LoadError."""
    found: list[Document] = []
    builder = _Builder(file)
    # Documents with nothing in them count too: a line of three dashes is one.
    for read, node in enumerate(_composed(file, text), 1):
        document = builder.document(node)
        if max(read, len(found) + _objects_in(document)) > MANIFEST_DOCUMENTS_MAX:
            words = f"the file contains more than {MANIFEST_DOCUMENTS_MAX} objects"
            raise LoadError(ManifestProblem(file, 1, 1, "", words))
        found += _taken_apart(document)
    return found


def split_at_document(text: str, line: int) -> tuple[str, str]:
    """Split the text at the start of the document that contains a line."""
    lines = text.split("\n")
    begins = [place for place, each in enumerate(lines[:line]) if each.startswith("---")]
    last = begins[-1] if begins else 0
    return "\n".join(lines[:last]), "\n".join(lines[last + 1 :] if begins else lines)


def load_value(file: str, text: str) -> Any:
    """Return the single value in a text, of any type: a patch may be a list. Raise LoadError."""
    for node in _composed(file, text):
        return _Builder(file).value(node, "", 1)
    return None


def load_values(text: str) -> list[Any]:
    """Return the value of every document in a text, of any type. Raise LoadError."""
    return [_Builder("-").value(node, "", 1) for node in _composed("-", text)]


def _composed(file: str, text: str) -> Iterator[Any]:
    """Yield the root node of each document. Raise LoadError."""
    try:
        size = len(text.encode())
    except UnicodeEncodeError as trouble:
        line = text.count("\n", 0, trouble.start) + 1
        column = trouble.start - text.rfind("\n", 0, trouble.start)
        raise _no_character(file, line, column) from None
    if size > MANIFEST_BYTES_MAX:
        words = f"the file is larger than {MANIFEST_BYTES_MAX} bytes"
        raise LoadError(ManifestProblem(file, 1, 1, "", words))
    try:
        yield from _nodes(file, text)
    except yaml.MarkedYAMLError as trouble:
        mark = trouble.problem_mark or trouble.context_mark
        line, column = (mark.line + 1, mark.column + 1) if mark else (1, 1)
        raise LoadError(ManifestProblem(file, line, column, "", _as_go(trouble, text))) from None
    except yaml.YAMLError as trouble:
        # A character that YAML does not allow at all.
        place = getattr(trouble, "position", 0)
        line = text.count("\n", 0, place) + 1
        words = "yaml: control characters are not allowed"
        raise LoadError(ManifestProblem(file, line, 1, "", words)) from None


def _nodes(file: str, text: str) -> Iterator[Any]:
    charge(50 + len(text) // (2 if len(text) < LARGE_TEXT else 8))
    loader = _Loader(text) if len(text) < LARGE_TEXT else _QuickLoader(text)
    try:
        while loader.check_node():
            yield loader.get_node()
    except (OverflowError, ValueError):
        # PyYAML makes a character of the digits of \U without looking whether it is one.
        raise _no_character(file, loader.line + 1, loader.column + 1) from None
    finally:
        # A loader that stopped half-way refers to itself, and no garbage collector comes for it.
        loader.dispose()


GO_SAYS: tuple[tuple[str, str], ...] = (
    ("mapping values are not allowed here", "mapping values are not allowed in this context"),
    ("expected <block end>, but found", "did not find expected key"),
    ("expected ',' or ']'", "did not find expected ',' or ']'"),
    ("expected ',' or '}'", "did not find expected ',' or '}'"),
    ("expected the node content", "did not find expected node content"),
    ("expected '<document start>'", "did not find expected <document start>"),
    ("found unknown escape character", "found unknown escape character"),
)
"""How PyYAML's words begin, and what Go's parser says instead."""


def _as_go(trouble: yaml.MarkedYAMLError, text: str) -> str:
    """Return a parser's complaint in the words of Go's, which kubectl reads with."""
    problem = trouble.problem or trouble.context or "not YAML"
    if problem.startswith("found undefined alias"):
        return f"yaml: unknown anchor {problem.rpartition(' ')[2]} referenced"
    words = next((after for before, after in GO_SAYS if problem.startswith(before)), problem)
    if (
        words == "did not find expected key"
        and trouble.context == "while parsing a block collection"
    ):
        words = "did not find expected '-' indicator"
    if problem.startswith("found character"):
        words = "found character that cannot start any token"
        if "\\t" in problem and _may_continue_scalar(trouble, text):
            words = "found a tab character that violates indentation"
    # Go counts lines from 0, adds one where it reads characters, and leaves out a line 0.
    line = trouble.problem_mark.line if trouble.problem_mark else 0
    if line and isinstance(trouble, yaml.scanner.ScannerError):
        line += 1
    return f"yaml: line {line}: {words}" if line else f"yaml: {words}"


def _may_continue_scalar(trouble: yaml.MarkedYAMLError, text: str) -> bool:
    """Return whether a tab is in a position where the previous line's plain scalar could continue."""
    number = trouble.problem_mark.line if trouble.problem_mark else 0
    return number > 0 and not text.splitlines()[number - 1].rstrip().endswith((":", "-"))


def _no_character(file: str, line: int, column: int, path: str = "") -> LoadError:
    return LoadError(
        ManifestProblem(file, line, column, path, f"yaml: line {line}: {NO_CHARACTER}")
    )


NO_CHARACTER = "found invalid Unicode character escape code"
"""go-yaml's words about half a surrogate pair, and about what lies beyond U+10FFFF."""


def _items_of(document: Document) -> list[Any] | None:
    """Return the items of a List or of a PodList, None if a document is none."""
    items, kind = document.content.get("items"), str(document.content.get("kind"))
    is_list = kind == "List" or kind.removesuffix("List") in KINDS.keys() - {kind}
    return items if is_list and isinstance(items, list) else None


def _objects_in(document: Document | None) -> int:
    if document is None:
        return 0
    items = _items_of(document)
    return 1 if items is None else len(items)


def _taken_apart(document: Document | None) -> Iterator[Document]:
    """Yield a document, or the items of a List."""
    if document is None:
        return
    items = _items_of(document)
    if items is None:
        yield document
        return
    places: dict[str, dict[str, tuple[int, int]]] = {}
    for path, place in document.places.items():
        if path.startswith("items["):
            # One pass over all places, sorted into those of each item.
            number, _, inner = path.removeprefix("items[").partition("]")
            places.setdefault(number, {})[inner.removeprefix(".")] = place
    # The items of a PodList are pods, whether they say so or not.
    kind = str(document.content.get("kind")).removesuffix("List")
    usual = {"apiVersion": document.content.get("apiVersion"), "kind": kind} if kind else {}
    for n, item in enumerate(items):
        if isinstance(item, dict):
            yield Document(document.file, {**usual, **item}, places.get(str(n), {}))


class _Builder:
    """Turns nodes into plain values and notes where each field stood."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.places: dict[str, tuple[int, int]] = {}
        self.count = 0
        """The number of values in the file, counting every expansion of an alias or a merge key."""
        self.scalars = yaml.constructor.SafeConstructor()

    def document(self, node: Any) -> Document | None:
        """Return the document of a root node, None if there is nothing in it; raise Unreadable."""
        self.places = {}
        value = self.value(node, "", 1)
        if value is None:
            return None
        if not isinstance(value, dict):
            raise LoadError(
                ManifestProblem(self.file, node.start_mark.line + 1, 1, "", NOT_AN_OBJECT_MESSAGE)
            )
        self.places[""] = _place(node)
        return Document(self.file, value, self.places)

    def value(self, node: Any, path: str, depth: int) -> Any:
        """Return what a node says; raise Unreadable."""
        self._enter(node, path, depth)
        self.places.setdefault(path, _place(node))
        if isinstance(node, yaml.MappingNode):
            return self._mapping(node, path, depth)
        if isinstance(node, yaml.SequenceNode):
            return [
                self.value(each, f"{path}[{n}]", depth + 1) for n, each in enumerate(node.value)
            ]
        return self._scalar(node, path)

    def _scalar(self, node: Any, path: str) -> Any:
        if node.tag in NUMBERS:
            text = str(node.value)
            number = parse_number(text) if len(text) <= NUMBER_CHARACTERS_MAX else None
            return self._text(node, text, path) if number is None else number
        if node.tag == BOOLEAN and node.value in ONE_LETTER:
            return ONE_LETTER[node.value]
        try:
            value = self.scalars.construct_object(node)
        except (yaml.YAMLError, ValueError, KeyError, IndexError):
            # A tag that does not fit: !!bool x.
            return self._text(node, str(node.value), path)
        return value if isinstance(value, bool | None) else self._text(node, str(node.value), path)

    def _key(self, node: Any, path: str) -> str:
        """Return the JSON key of a YAML key: `yes` is "true", as sigs.k8s.io/yaml converts it."""
        plain = isinstance(node, yaml.ScalarNode) and node.tag in (BOOLEAN, *NUMBERS)
        value = self._scalar(node, path) if plain else self._text(node, str(node.value), path)
        return str(value).lower() if isinstance(value, bool) else str(value)

    def _enter(self, node: Any, path: str, depth: int) -> None:
        """Count a node that is about to be built, and refuse it beyond the bounds."""
        charge_text(path, 5)
        self.count += 1
        words = ""
        if depth > MANIFEST_DEPTH_MAX:
            words = TOO_DEEP
        elif self.count > MANIFEST_NODES_MAX:
            words = "the document contains excessive aliasing"
        if words:
            raise LoadError(ManifestProblem(self.file, *_place(node), path, words))

    def _text(self, node: Any, text: str, path: str) -> str:
        """Return a text, halves of a surrogate pair joined as JSON writes them."""
        # An alias shares its string here, but every copy is written out when the object is stored.
        charge_text(text)
        try:
            text.encode()
        except UnicodeEncodeError:
            try:
                return text.encode("utf-16", "surrogatepass").decode("utf-16")
            except UnicodeDecodeError:
                raise _no_character(self.file, *_place(node), path) from None
        return text

    def _mapping(self, node: Any, path: str, depth: int) -> dict[str, Any]:
        found: dict[str, Any] = {}
        pairs = [pair for pair in node.value if pair[0].tag != "tag:yaml.org,2002:merge"]
        for key, each in node.value:
            if key.tag == "tag:yaml.org,2002:merge":
                # The first of several wins, so it comes last.
                merged = each.value[::-1] if isinstance(each, yaml.SequenceNode) else [each]
                for one in merged:
                    # An empty map is a value too: ten of ten of ten of them are a thousand visits.
                    self._enter(one, path, depth + 1)
                    if isinstance(one, yaml.MappingNode):
                        found.update(self._mapping(one, path, depth + 1))
        seen: dict[str, int] = {}
        for key, each in pairs:
            name = self._key(key, path)
            where = f"{path}.{name}" if path else name
            line, column = _place(key)
            if name in seen:
                words = f'yaml: unmarshal errors:\n  line {line}: key "{name}" already set in map'
                raise LoadError(ManifestProblem(self.file, line, column, where, words))
            seen[name] = line
            self.places[where] = (line, column)
            found[name] = self.value(each, where, depth + 1)
        return found


def _place(node: Any) -> tuple[int, int]:
    return node.start_mark.line + 1, node.start_mark.column + 1
