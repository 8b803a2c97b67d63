"""Edits YAML as a person would: it changes the lines of the values that differ, and keeps every comment."""

import json
import re
from collections.abc import Iterator, KeysView, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any

from yaml import MappingNode, ScalarNode, SequenceNode

from simulation.formats.limits import CACHED_YAML_CHARACTERS_MAX, CACHED_YAML_TEXTS
from simulation.formats.yaml_emitter import parses_as_string
from simulation.formats.yaml_loader import LoadError, ValueBuilder, as_yaml, compose_documents
from simulation.kernel.budget import charge, charge_text

Path = tuple[str | int, ...]
Splice = tuple[int, int, str]
"""The start and the end of some text, and what replaces it."""

PLAIN = re.compile(r"[\w/]([\w./%+@-]|:(?=[\w/]))*", re.ASCII)
COMMENT = re.compile(r"(?<!\S)#[^\r\n]*")
SEPARATOR = re.compile(r"^---(?!\S)", re.MULTILINE)


def read_documents(text: str) -> list[Any]:
    """Return a new copy of each document's value. Raise LoadError."""
    return [ValueBuilder("-").build(root, "", 1) for root in _compose(text)]


def _compose(text: str) -> list[Any]:
    """One turn of a dial reads the same text several times, and parsing it is most of the work."""
    return (_parse if len(text) < CACHED_YAML_CHARACTERS_MAX else _parse.__wrapped__)(text)


@lru_cache(maxsize=CACHED_YAML_TEXTS)
def _parse(text: str) -> list[Any]:
    return list(compose_documents("-", text))


def edit_documents(text: str, documents: Sequence[Any]) -> str:
    """Return a text whose documents have these values. Raise LoadError if the text is invalid.

    A document that is None is removed, and those beyond the text's own are appended.
    """
    text = as_yaml(text)
    wanted = [each for each in documents if each is not None]
    editor = _Editor(text)
    with suppress(LoadError):
        edited = editor.edit(documents)
        if [each for each in read_documents(edited) if each is not None] == wanted:
            return edited
    # An alias ties values together, so that one of them can't be changed in place.
    comments = "".join(f"{each}\n" for each in editor.list_comments(0, len(text)))
    return comments + "---\n".join(map(format_document, wanted))


def list_comments(text: str) -> list[str]:
    """Return a text's comments, each from its # to the end of its line. Raise LoadError."""
    text = as_yaml(text)
    return list(_Editor(text).list_comments(0, len(text)))


def format_document(value: Any) -> str:
    """Return a value as block YAML, with its keys in their own order."""
    return "".join(f"{line}\n" for line in _block_lines(value))


def find_lines(text: str, paths: Sequence[Path]) -> list[tuple[int, int]]:
    """Return the first and the last line of each path, counted from 1. A path starts with its document's index."""
    roots, found = _compose(text), []
    for index, *steps in paths:
        first = node = roots[int(index)]
        for step in steps:
            # A merge key may supply the field, in which case its parent is the nearest place.
            first, node = _children(node).get(step, (first, node))
        end = _last_node(node).end_mark
        found.append((first.start_mark.line + 1, end.line + bool(end.column)))
    return found


def _children(node: Any) -> dict[Any, tuple[Any, Any]]:
    """Return the node that starts each entry of a collection, and the entry's value."""
    if isinstance(node, MappingNode):
        return {key.value: (key, value) for key, value in node.value if isinstance(key, ScalarNode)}
    items = node.value if isinstance(node, SequenceNode) else ()
    return {index: (each, each) for index, each in enumerate(items)}


def _is_block(node: Any) -> bool:
    return not isinstance(node, ScalarNode) and not node.flow_style


def _last_node(node: Any) -> Any:
    """A block collection's own end is after the comments that follow it."""
    while _is_block(node) and node.value:
        node = node.value[-1][1] if isinstance(node, MappingNode) else node.value[-1]
    return node


def _inline(value: Any) -> str:
    charge(5)
    if isinstance(value, dict):
        return "{" + ", ".join(f"{_inline(k)}: {_inline(v)}" for k, v in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(_inline, value)) + "]"
    if isinstance(value, str) and PLAIN.fullmatch(value) and parses_as_string(value):
        return value
    return json.dumps(value, ensure_ascii=not str(value).isprintable())


def _is_nested(value: Any) -> bool:
    return isinstance(value, dict | list) and bool(value)


def _keys(value: Any) -> KeysView[Any]:
    items = dict(enumerate(value)) if isinstance(value, list) else value
    return (items if isinstance(items, dict) else {}).keys()


def _block_lines(value: Any) -> Iterator[str]:
    if not _is_nested(value):
        yield _inline(value)
    elif isinstance(value, list):
        for item in value:
            first, *rest = _block_lines(item)
            yield from (f"- {first}", *(f"  {each}" for each in rest))
    else:
        for key, child in value.items():
            if _is_nested(child):
                yield from (f"{_inline(key)}:", *(f"  {each}" for each in _block_lines(child)))
            else:
                yield f"{_inline(key)}: {_inline(child)}"


class _Editor:
    def __init__(self, text: str) -> None:
        self._text = text if not text or text.endswith("\n") else f"{text}\n"
        self._roots, self._values = (
            _compose(self._text),
            read_documents(self._text),
        )
        self._scalars = sorted({span for root in self._roots for span in self._list_scalars(root)})

    def edit(self, documents: Sequence[Any]) -> str:
        splices: list[Splice] = []
        for root, old, new in zip(self._roots, self._values, documents, strict=False):
            if old is not None and new is None:
                splices.append((self._document_start(root), self._line_end(root), ""))
            else:
                splices += self._change(root, root, old, new)
        parts, done = [], 0
        for start, end, replacement in sorted(splices, key=lambda each: each[:2]):
            line_start = max(done, self._line_start(start))
            margin = re.sub(r"\S.*", "", self._text[self._line_start(start) : end], flags=re.DOTALL)
            comments = (f"{margin}{each}\n" for each in self.list_comments(start, end))
            parts += [self._text[done:line_start], *comments, self._text[line_start:start]]
            parts.append(replacement)
            done = max(done, end)
        added = (each for each in documents[len(self._roots) :] if each is not None)
        parts += [self._text[done:], *(f"---\n{format_document(each)}" for each in added)]
        return "".join(parts)

    def list_comments(self, start: int, end: int) -> Iterator[str]:
        charge(len(self._scalars))
        charge_text(self._text[start:end])
        for first, last in [*self._scalars, (end, end)]:
            if start < first:
                yield from COMMENT.findall(self._text, start, min(first, end))
            start = max(start, last)

    def _list_scalars(self, node: Any) -> Iterator[tuple[int, int]]:
        charge(5)
        if isinstance(node, ScalarNode):
            start = node.start_mark.index
            # A block scalar's header may have a comment.
            is_block = node.style in ("|", ">")
            yield self._text.index("\n", start) if is_block else start, node.end_mark.index
            return
        for each in node.value:
            for child in each if isinstance(each, tuple) else (each,):
                yield from self._list_scalars(child)

    def _change(self, first: Any, node: Any, old: Any, new: Any) -> Iterator[Splice]:
        """`first` is the node's key, or the node itself if it has none."""
        if old == new and type(old) is type(new):
            return
        old_keys, new_keys = _keys(old), _keys(new)
        is_alike = type(old) is type(new) and new_keys and old_keys == _children(node).keys()
        # The first key of a list's item shares its line with the dash.
        has_own_lines = (
            is_alike
            and _is_block(node)
            and (next(iter(old_keys)) in new_keys or self._starts_line(node))
        )
        if has_own_lines or (is_alike and old_keys == new_keys):
            yield from self._change_entries(node, old, new)
        else:
            yield self._replace(first, node, new)

    def _change_entries(self, node: Any, old: Any, new: Any) -> Iterator[Splice]:
        children, keys = _children(node), _keys(new)
        for key, (first, child) in children.items():
            if key in keys:
                yield from self._change(first, child, old[key], new[key])
            else:
                yield self._line_start(first.start_mark.index), self._line_end(child), ""
        added = {key: new[key] for key in keys if key not in children}
        if added:
            lines = _block_lines(added if isinstance(new, dict) else list(added.values()))
            margin, end = " " * self._indent(node), self._line_end(node)
            yield end, end, "".join(f"{margin}{each}\n" for each in lines)

    def _replace(self, first: Any, node: Any, new: Any) -> Splice:
        is_flow = not isinstance(node, ScalarNode) and node.flow_style
        if is_flow or (not _is_nested(new) and isinstance(node, ScalarNode) and node.value):
            return node.start_mark.index, self._end(node), _inline(new)
        value = new if first is node else {first.value: new}
        separator = "\n" + " " * first.start_mark.column
        return first.start_mark.index, self._end(node), separator.join(_block_lines(value))

    def _indent(self, node: Any) -> int:
        first = next(iter(_children(node).values()))[0].start_mark
        if isinstance(node, MappingNode):
            return int(first.column)
        dash = self._text.rindex("-", 0, first.index)
        return dash - self._line_start(dash)

    def _starts_line(self, node: Any) -> bool:
        start = node.start_mark.index
        return not self._text[self._line_start(start) : start].strip()

    def _end(self, node: Any) -> int:
        last = _last_node(node)
        start, end = last.start_mark.index, last.end_mark.index
        return int(start + len(self._text[start:end].rstrip("\r\n")))

    def _line_start(self, index: int) -> int:
        return self._text.rfind("\n", 0, index) + 1

    def _line_end(self, node: Any) -> int:
        return self._text.index("\n", self._end(node)) + 1

    def _document_start(self, root: Any) -> int:
        separators = SEPARATOR.finditer(self._text, 0, root.start_mark.index)
        return max((each.start() for each in separators), default=0)
