"""Pieces for the phone's builder: a solution's words and lines, with plausible wrong ones mixed in.

Pieces are sorted, so their order says nothing about the solution.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import islice, pairwise

import msgspec

from clusterlab.content import limits
from clusterlab.content.lessons.choices import Scene, other_values, other_words, role_of
from clusterlab.content.lessons.command_parts import split_command
from clusterlab.content.lessons.solution_actions import Action, Command, Edit
from clusterlab.content.lessons.yaml_fields import Field, FieldChange, read_fields

MIXED_UP = {
    **{"apply": "create", "create": "get", "delete": "describe", "describe": "get", "get": "logs"},
    **{"exec": "run", "logs": "describe", "restart": "undo", "run": "exec", "undo": "restart"},
    **{"build": "pull", "drain": "cordon", "label": "taint", "push": "pull", "taint": "label"},
    **{"deployment": "pod", "pod": "deployment", "pods": "nodes", "statefulset": "deployment"},
    **{"rollback": "upgrade", "upgrade": "install"},
    **{"clusterrolebinding": "rolebinding", "configmap": "secret", "rolebinding": "role"},
}
"""Verbs and kinds, each with one that learners confuse it with."""
GAP = "___"
SCRIPT_SUFFIX = ".sh"
ONLY_READS = re.compile(r"\b(get|describe|logs|top|explain|diff|can-i|ps|images|inspect|curl)\b")
ROUTING_ROLES = ("path", "pathType", "port")


class CommandPieces(msgspec.Struct, tag="command", tag_field="kind"):
    """The words for one command. A flag and its value are one piece."""

    pieces: list[str]
    only_reads: bool = False


class Line(msgspec.Struct):
    """A line of a file. If it has choices, one of them follows its prefix."""

    prefix: str
    choices: list[str] = []
    initial: str = ""
    """The choice that the file starts with, unless the learner has to write the line."""


class FilePieces(msgspec.Struct, tag="file", tag_field="kind"):
    """One file, with a blank for each value that the learner writes."""

    name: str
    lines: list[Line]
    applies: bool
    """Whether the file is applied as soon as it's saved."""


Pieces = CommandPieces | FilePieces


def build_pieces(
    actions: Iterable[Action], scene: Scene, mistakes: Sequence[Edit] = ()
) -> list[Pieces]:
    """Return the pieces for each different command, and for each edited file.

    The values in `mistakes` are the first wrong ones on offer, because the lesson has feedback for them.
    """
    merged: dict[str, Command | Edit] = {}
    applied: set[str] = set()
    for previous, action in pairwise([None, *actions]):
        if isinstance(action, Edit):
            first = merged.get(action.file)
            before = first.before if isinstance(first, Edit) else action.before
            merged[action.file] = Edit(action.file, before, action.after)
        elif isinstance(previous, Edit) and action == Command(f"kubectl apply -f {previous.file}"):
            applied.add(previous.file)
        elif isinstance(action, Command) and "\n" not in action.line:
            merged[action.line] = action
    return [
        _file_pieces(each, scene, each.file in applied, mistakes)
        if isinstance(each, Edit)
        else _command_pieces(each, scene)
        for each in merged.values()
    ]


def _mix(right: list[str], wrong: Iterable[str]) -> list[str]:
    new = (piece for piece in dict.fromkeys(wrong) if piece not in right)
    return sorted(
        {*right, *islice(new, limits.WRONG_PIECES_MAX)},
        key=lambda piece: (piece.startswith("-"), re.sub(r"\d+", lambda n: n[0].zfill(9), piece)),
    )


def _command_pieces(command: Command, scene: Scene) -> CommandPieces:
    parts = split_command(command)
    mixed_up = [
        MIXED_UP[part.text]
        for part in parts
        if part.role in ("verb", "kind") and part.text in MIXED_UP
    ]
    return CommandPieces(
        _mix([part.text for part in parts], [*other_words(parts, scene), *mixed_up]),
        only_reads=ONLY_READS.search(command.line) is not None,
    )


def _is_content(line: str) -> bool:
    return bool(line.strip()) and not line.lstrip().startswith("#") and GAP not in line


def _file_pieces(edit: Edit, scene: Scene, applies: bool, mistakes: Sequence[Edit]) -> FilePieces:
    texts = edit.after.split("\n")
    written = [n for n in edit.written_lines if _is_content(texts[n])]
    old = edit.before.split("\n")
    reverse = Edit(edit.file, edit.after, edit.before)
    removed = [old[n] for n in reverse.written_lines if _is_content(old[n])]
    lines = [Line(text) for text in texts]
    if edit.file.endswith((".yaml", ".yml")):
        blanks = _value_blanks(edit, scene, mistakes)
        # A gap can make the old file invalid, and then every field counts as changed.
        for n in {*written, *(n for n, blank in blanks.items() if blank.initial)}:
            moved = _layout_blank(texts[n], old[n]) if len(old) == len(texts) else None
            lines[n] = moved or blanks.get(n, lines[n])
    elif edit.file.endswith(SCRIPT_SUFFIX):
        # Every blank offers the same lines, because a command's flags can come in any order.
        versions = [edit, *(each for each in mistakes if each.file == edit.file)]
        others = [e.after.split("\n")[n].lstrip() for e in versions for n in e.written_lines]
        for n in written:
            text = texts[n].lstrip()
            lines[n] = Line(texts[n].removesuffix(text), _mix([text], others))
    else:
        others = removed or [text for text in texts if _is_content(text)][1:4]
        for n in written:
            lines[n] = Line("", _mix([texts[n]], others))
    return FilePieces(edit.file, lines, applies)


def _layout_blank(text: str, old: str) -> Line | None:
    """Return a choice of layouts for a line in which only the indentation or the dash changes."""
    if text == old or text.lstrip(" -") != old.lstrip(" -"):
        return None
    shared = min(len(each) - len(each.lstrip()) for each in (text, old))
    deeper = [" " * n + old[shared:] for n in (2, 4) if text.strip() == old.strip()]
    return Line(
        text[:shared],
        sorted({text[shared:], old[shared:], *deeper}, key=lambda each: (len(each), each)),
        old[shared:],
    )


def _is_routing(field: Field | None) -> bool:
    return field is not None and (role_of(field) in ROUTING_ROLES or "backend" in field.keys)


def _suspects(edit: Edit) -> list[FieldChange]:
    """Return the correct fields of a broken route. Offering only the wrong ones would point them out."""
    if GAP in edit.before or not any(_is_routing(change.old) for change in edit.changes):
        return []
    changed = {change.path for change in edit.changes}
    return [
        FieldChange(path, field, field)
        for path, field in read_fields(edit.after).items()
        if path not in changed and _is_routing(field)
    ]


def _value_blanks(edit: Edit, scene: Scene, mistakes: Sequence[Edit]) -> dict[int, Line]:
    """Return a blank for the last changed value on each line, by the line's index."""
    blanks = {}
    for change in [*_suspects(edit), *edit.changes]:
        field = change.new
        if field is None or "\n" in (right := edit.after[field.start : field.end]) or not right:
            continue
        head, tail = edit.after[: field.start], edit.after[field.end :].partition("\n")[0]
        start = head.rpartition("\n")[2]
        # Brackets and quotes are part of the choices.
        prefix = re.split(r"""[\[{"']""", start)[0]
        old = [change.old.value] if change.old and _is_content(change.old.value) else []
        listed = re.findall(r"[\w-]+", start[len(prefix) :] + tail)
        known = [
            mistake.after[each.new.start : each.new.end]
            for mistake in mistakes
            for each in mistake.changes
            if each.new and (mistake.file, each.path) == (edit.file, change.path)
        ]
        wrong = [*old, *known, *other_values(field, scene)]
        values = _mix([right], (each for each in wrong if each and each not in listed))
        opening, closing = start[len(prefix) :], tail.partition(" #")[0].rstrip()
        choices = {value: opening + value + closing for value in values}
        initial = choices.get(old[0], "") if old else ""
        blanks[head.count("\n")] = Line(prefix, list(choices.values()), initial)
    # A blank with one choice asks nothing.
    return {n: line for n, line in blanks.items() if len(line.choices) > 1} or blanks
