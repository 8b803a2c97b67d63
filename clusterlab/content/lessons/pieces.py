"""Pieces for the phone's builder: a solution's words and lines, with plausible wrong ones mixed in.

Pieces are sorted, so their order says nothing about the solution.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import islice

import msgspec

from clusterlab.content import limits
from clusterlab.content.lessons.command_parts import split_command
from clusterlab.content.lessons.solution_actions import Action, Command, Edit
from clusterlab.content.lessons.wrong_values import wrong_field, wrong_parts

MIXED_UP = {
    **{"apply": "create", "create": "get", "delete": "describe", "describe": "get", "get": "logs"},
    **{"exec": "run", "logs": "describe", "restart": "undo", "run": "exec", "undo": "restart"},
    **{"build": "pull", "drain": "cordon", "label": "taint", "push": "pull", "taint": "label"},
    **{"deployment": "pod", "pod": "deployment", "pods": "nodes", "statefulset": "deployment"},
    **{"clusterrolebinding": "rolebinding", "configmap": "secret", "rolebinding": "role"},
}
"""Verbs and kinds, each with one that learners confuse it with."""
AMOUNT = re.compile(r"(?:(?<==)|(?<=: ))\d+(?=(m|Mi|Gi|%)?$)")
GAP = "___"


class CommandPieces(msgspec.Struct, tag="command", tag_field="kind"):
    """The words for one command. A flag and its value are one piece."""

    pieces: list[str]


class FilePieces(msgspec.Struct, tag="file", tag_field="kind"):
    """The lines for one file, without their indentation."""

    name: str
    rows: list[str | None]
    """The lines that stay as they are. None is a gap for one or more pieces."""
    pieces: list[str]


Pieces = CommandPieces | FilePieces


def build_pieces(actions: Iterable[Action]) -> list[Pieces]:
    """Return the pieces for each different command, and for each edited file."""
    merged: dict[str, Command | Edit] = {}
    for action in actions:
        if isinstance(action, Edit):
            first = merged.get(action.file)
            before = first.before if isinstance(first, Edit) else action.before
            merged[action.file] = Edit(action.file, before, action.after)
        elif isinstance(action, Command) and "\n" not in action.line:
            merged[action.line] = action
    return [
        _file_pieces(each) if isinstance(each, Edit) else _command_pieces(each)
        for each in merged.values()
    ]


def _mix(right: list[str], wrong: Iterable[str]) -> list[str]:
    new = (piece for piece in dict.fromkeys(wrong) if piece not in right)
    return sorted(
        {*right, *islice(new, limits.WRONG_PIECES_MAX)},
        key=lambda piece: (piece.startswith("-"), piece),
    )


def _other_amounts(pieces: list[str]) -> Iterator[str]:
    for piece in pieces:
        if "port" not in piece.lower():
            yield AMOUNT.sub(lambda found: str(int(found[0]) * 2 or 1), piece)


def _command_pieces(command: Command) -> CommandPieces:
    parts = split_command(command)
    right = [part.text for part in parts]
    mixed_up = [
        MIXED_UP[part.text]
        for part in parts
        if part.role in ("verb", "kind") and part.text in MIXED_UP
    ]
    values = [value.text for _, value in wrong_parts(parts)]
    return CommandPieces(_mix(right, [*mixed_up, *_other_amounts(right), *reversed(values)]))


def _is_content(line: str) -> bool:
    return bool(line.strip()) and not line.lstrip().startswith("#")


def _file_pieces(edit: Edit) -> FilePieces:
    lines = edit.after.split("\n")
    written = [n for n in edit.written_lines if _is_content(lines[n])]
    rows = [
        None if n in written else line
        for n, line in enumerate(lines)
        if not (n in written and n - 1 in written)
    ]
    right = [lines[n].strip() for n in written]
    return FilePieces(edit.file, rows, _mix(right, _wrong_lines(edit, written)))


def _wrong_lines(edit: Edit, written: list[int]) -> Iterator[str]:
    lines = edit.after.split("\n")
    right = [lines[n].strip() for n in written]
    for change in edit.changes:
        if change.new and (value := wrong_field(change.new)):
            number = edit.after.count("\n", 0, change.new.start)
            if number in written:
                yield change.new.replace(edit.after, value.text).split("\n")[number].strip()
    yield from _other_amounts(right)
    yield from (line.removeprefix("- ") for line in right)
    replaced = (line for line in edit.before.split("\n") if line not in lines and GAP not in line)
    yield from (line.strip() for line in replaced if _is_content(line))
