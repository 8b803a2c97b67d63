"""Edits of shop.yaml that never drop a line: combining two versions, and turning documents into comments."""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from difflib import SequenceMatcher
from typing import Any

from simulation.formats.yaml_editor import edit_documents, list_comments, read_documents
from simulation.formats.yaml_loader import LoadError, as_yaml
from simulation.kernel.records import Json
from simulation.lab.pieces.manifests import Manifests, value_at

DOCUMENT_START = re.compile(r"^(?=---(?!\S))", re.MULTILINE)


def split_documents(text: str) -> list[str]:
    """Return the text of each document, with its separator. The file doesn't have to be valid."""
    parts = DOCUMENT_START.split(as_yaml(text.removeprefix("\ufeff")))
    return [each if each.endswith("\n") else f"{each}\n" for each in parts if each]


def read_objects(text: str) -> dict[tuple[str, str], Json]:
    """Return a file's objects by kind and key. Raise LoadError."""
    return Manifests(read_documents(text)).by_identity()


def comment_out(text: str, note: str) -> str:
    """Return some lines as comments, under a note that says why."""
    lines = text.splitlines()
    separator = [lines.pop(0)] if lines and lines[0].rstrip() == "---" else []
    # YAML doesn't allow control characters, even in a comment.
    printable = (
        "".join(each if each.isprintable() or each == "\t" else " " for each in line)
        for line in (*note.splitlines(), *lines)
    )
    return "".join(f"{each}\n" for each in (*separator, *(f"# {e}".rstrip() for e in printable)))


def set_aside(text: str, find_problem: Callable[[str], str]) -> str:
    """Comment out each document that has a problem. `find_problem` returns its description, or ""."""
    checked = [(each, find_problem(each)) for each in split_documents(text)]
    if not any(problem for _, problem in checked):
        return text
    return "".join(comment_out(each, problem) if problem else each for each, problem in checked)


def add_objects(text: str, source: str, identities: set[tuple[str, str]]) -> str:
    """Return a file with some objects of another one appended, as they're written there."""
    for document in split_documents(source):
        found = read_objects(document)
        if found and found.keys() <= identities:
            separator = "" if DOCUMENT_START.match(document) else "---\n"
            text = "".join((*split_documents(text), separator, document))
        elif wanted := [obj for key, obj in found.items() if key in identities]:
            text = edit_documents(text, [*read_documents(text), *wanted])
    return text


def combine(base: str, ours: str, theirs: str, mixes_fields: bool = True) -> str:
    """Return `ours`, with what `theirs` has added to `base` or changed in it. Raise LoadError.

    Where both have changed one value, ours stays. What only theirs has removed stays too.
    Without `mixes_fields`, each of our objects stays whole.
    """
    if theirs in (base, ours):
        return ours
    old, other, file = read_objects(base), read_objects(theirs), Manifests(read_documents(ours))
    own = file.by_identity()
    for key in own.keys() & other.keys() if mixes_fields else ():
        own[key].update(_combine_values(old.get(key), own[key], other[key]))
    # An object that ours has removed only comes back if theirs has worked on it since.
    added = {key for key in other.keys() - own.keys() if other[key] != old.get(key)}
    text = add_objects(edit_documents(ours, file.documents), theirs, added)
    return _add_comments(text, base, ours, theirs)


def _combine_values(base: Any, ours: Any, theirs: Any) -> Any:
    if theirs is None or theirs == base:
        return ours
    if isinstance(ours, dict) and isinstance(theirs, dict):
        pairs = (
            (key, _combine_values(value_at(base, (key,)), ours.get(key), theirs.get(key)))
            for key in ours | theirs
        )
        return {key: value for key, value in pairs if value is not None or key in ours}
    if (own := _by_name(ours)) and (other := _by_name(theirs)):
        return list(_combine_values(_by_name(base), own, other).values())
    return theirs if ours == base else ours


def _by_name(items: Any) -> Json | None:
    """Return a list such as `containers` or `env` by its items' names, or None for any other value."""
    names = [value_at(each, ("name",)) for each in items] if isinstance(items, list) else []
    if all(isinstance(each, str) for each in names) and 0 < len(names) == len(set(names)):
        return dict(zip(names, items, strict=True))
    return None


def _add_comments(text: str, base: str, ours: str, theirs: str) -> str:
    """Give a combined file the comments that are new in theirs, each near the line that it was about."""
    old, own, other, present = (Counter(list_comments(e)) for e in (base, ours, theirs, text))
    missing = own + (other - (old | own)) - present
    lines, placed = text.splitlines(), list(_place_comments(text, theirs, missing))
    for place, comment in reversed(placed):
        lines.insert(place, comment)
    commented = "".join(f"{each}\n" for each in lines)
    # A comment that lands in a block scalar would become part of its value.
    with suppress(LoadError):
        found = Counter(list_comments(commented))
        if not missing - (found - present) and read_objects(commented) == read_objects(text):
            return commented
    return "".join((*split_documents(text), *(f"{each}\n" for each in missing.elements())))


def _place_comments(text: str, source: str, wanted: Counter[str]) -> Iterator[tuple[int, str]]:
    """Yield some comments of `source` as whole lines, each with the index of the line in `text` that it goes before."""
    left, lines = Counter(wanted), source.splitlines()
    changes = SequenceMatcher(None, text.splitlines(), lines, autojunk=False).get_opcodes()
    for verb, place, _, start, end in changes:
        for line in lines[start:end] if verb != "equal" else ():
            endings = (line[each.start() :] for each in re.finditer("#", line))
            if comment := next((each for each in endings if left[each] > 0), ""):
                left[comment] -= 1
                yield place, line[: len(line) - len(line.lstrip())] + comment
