"""Mistake generator: varies one action of a solution in the ways that learners do."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from clusterlab.content.lessons.command_parts import Part, join_parts, split_command, verb_of
from clusterlab.content.lessons.solution_actions import Action, Command, Edit
from clusterlab.content.lessons.wrong_values import WrongValue, wrong_field, wrong_parts
from clusterlab.content.lessons.yaml_fields import compare_fields

OPTIONAL_FLAGS = {"-q", "-s", "-sS", "--timeout", "--wait"}
"""These only change what a command prints, or how long it waits."""
LONG_FLAGS = {
    "-a": ("all",),
    "-c": ("container", "context", "which server"),
    "-d": ("detach", "data"),
    "-f": ("filename", "force"),
    "-k": ("kustomize",),
    "-l": ("selector",),
    "-n": ("namespace",),
    "-o": ("output",),
    "-p": ("patch", "publish"),
    "-t": ("tag",),
    "-H": ("header",),
}
SUBJECT_WORDS = {
    "name": ("name", "named", "called"),
    "port": ("port", "targetPort"),
    "label": ("label", "labeled", "selector"),
    "namespace": ("namespace",),
}
UNNAMESPACED = re.compile(
    r"kubectl (cordon|drain|taint|uncordon)|.* (nodes?|namespace|cluster\w+)\b"
)
KEY = re.compile(r"[ -]*([\w./-]+):")


@dataclass(frozen=True)
class Mistake:
    kind: str
    change: str
    """What differs from the solution. No two mistakes in a step have the same."""
    actions: tuple[Action, ...]
    place: int
    """The index of the first action that differs from the solution's."""
    clues: tuple[str, ...]
    """Feedback names the mistake if it has one of these words."""


def generate_mistakes(
    actions: list[Action], workloads: Mapping[str, str], has_editor: bool
) -> list[Mistake]:
    """Return the mistakes for a solution. `workloads` has the kind of each one in the lab, by name.

    Without an editor, a control makes the edits, so only the commands can go wrong. With one, its button
    applies the edited file. A command that the solution repeats is only varied once.
    """
    mistakes, verbs = {}, set()
    for place, action in enumerate(actions):
        before, rest = actions[:place], actions[place + 1 :]
        found: list[tuple[str, str, Action, tuple[str, ...]]] = []
        if isinstance(action, Edit) and has_editor:
            found = list(_edit_mistakes(action))
            clues = ("apply", "applied", "save", "saved")
            unapplied = Mistake(
                "unapplied file", action.file, (*before, Draft(**vars(action))), place, clues
            )
            mistakes[unapplied.change] = unapplied
        elif isinstance(action, Command) and not (
            has_editor and before and isinstance(before[-1], Edit)
        ):
            parts = split_command(action)
            if verb_of(parts) not in verbs and parts[0].text != "for":
                verbs.add(verb_of(parts))
                found = [
                    (kind, wrong.line, wrong, clues)
                    for kind, wrong, clues in _command_mistakes(parts, workloads)
                ]
        for kind, change, wrong, clues in found:
            mistakes.setdefault(
                change, Mistake(kind, change, (*before, wrong, *rest), place, clues)
            )
    return list(mistakes.values())


class Draft(Edit):
    """An edit that stays in the editor."""


def _clues(value: WrongValue, *more: str) -> tuple[str, ...]:
    return (value.wrong, *SUBJECT_WORDS[value.subject], *more)


# --- commands

CommandMistake = tuple[str, Command, tuple[str, ...]]


def _command_mistakes(parts: list[Part], workloads: Mapping[str, str]) -> Iterator[CommandMistake]:
    def changed(index: int, *texts: str) -> Command:
        return join_parts(
            [*parts[:index], *(Part("argument", text) for text in texts), *parts[index + 1 :]]
        )

    for index, part in enumerate(parts):
        if part.flag and part.flag not in OPTIONAL_FLAGS:
            clues = (part.flag, *LONG_FLAGS.get(part.flag, (part.flag.removeprefix("--"),)))
            # The usual slip with a file is to name it without its flag.
            kept = part.text.split()[1:] if part.flag in ("-f", "-k") else []
            yield "dropped flag", changed(index, *kept), clues
            if _is_position_important(parts, part):
                yield "misplaced flag", Command(f"{changed(index).line} {part.text}"), clues
    for index, value in wrong_parts(parts):
        yield f"wrong {value.subject}", changed(index, value.text), _clues(value)
        others = sorted(
            name for name, kind in workloads.items() if kind == workloads.get(value.right)
        )
        if (
            value.subject == "name"
            and len(others) > 1
            and parts[0].text == "kubectl"
            and _names_workload(parts, index)
        ):
            other = others[others.index(value.right) - 1]
            yield "wrong name", changed(index, value.text.replace(value.wrong, other)), (other,)
    yield from _wrong_namespace(parts)
    yield from _missing_exec(parts)
    yield from _deleted_owner(parts, workloads)


def _is_position_important(parts: list[Part], flag: Part) -> bool:
    """Return whether a flag means something else at the end of its command."""
    if any(part.role == "filter" for part in parts):
        return False
    if parts[0].text == "docker":
        return flag.flag == "-c" or verb_of(parts) == "docker run"
    return any(part.role == "inner" for part in parts)


def _names_workload(parts: list[Part], index: int) -> bool:
    return bool(
        re.match(r"(deploy|statefulset)\w*(/|$)", parts[index].text)
        or re.fullmatch(r"deploy\w*|statefulset", parts[index - 1].text)
    )


def _wrong_namespace(parts: list[Part]) -> Iterator[CommandMistake]:
    line = join_parts(parts).line
    if (
        parts[0].text == "kubectl"
        and not UNNAMESPACED.match(line)
        and all(part.flag != "-n" for part in parts)
    ):
        end = next(
            (n for n, part in enumerate(parts) if part.role in ("inner", "filter")), len(parts)
        )
        wrong = join_parts([*parts[:end], Part("flag", "-n kube-system"), *parts[end:]])
        yield "wrong namespace", wrong, ("kube-system", "namespace")


def _missing_exec(parts: list[Part]) -> Iterator[CommandMistake]:
    if inner := [part for part in parts if part.role == "inner" and part.text != "--"]:
        yield "missing exec", join_parts(inner), (verb_of(parts).split()[-1],)


def _deleted_owner(parts: list[Part], workloads: Mapping[str, str]) -> Iterator[CommandMistake]:
    """Instead of replacing or removing a workload's pods, delete the workload."""
    line = join_parts(parts).line
    if re.match(
        r"kubectl (delete (pod|\$)|rollout (restart|undo)|scale .*=0)|kill-container", line
    ):
        names = re.findall(r"[a-z]+(?:-[a-z]+)*", line)
        for name in [name for name in names if workloads.get(name, "Pod") != "Pod"][:1]:
            kind = workloads[name]
            yield "deleted owner", Command(f"kubectl delete {kind.lower()} {name}"), (kind,)


# --- files

EditMistake = tuple[str, str, Edit, tuple[str, ...]]


def _edit_mistakes(edit: Edit) -> Iterator[EditMistake]:
    for change in edit.changes:
        if change.new and (value := wrong_field(change.new)):
            wrong = replace(edit, after=change.new.replace(edit.after, value.text))
            path = ".".join(map(str, change.path[1:]))
            yield (
                f"wrong {value.subject}",
                f"{path}: {value.text}",
                wrong,
                _clues(value, change.new.keys[-1]),
            )
    if edit.changes:
        yield from _broken_indentation(edit)


def _broken_indentation(edit: Edit) -> Iterator[EditMistake]:
    """Shift the first and the last written line, and leave out the first dash."""
    lines = edit.after.split("\n")
    written = [n for n in edit.written_lines if KEY.match(lines[n])]
    ends = sorted({*written[:1], *written[-1:]})
    variants = [(n, "is indented too far", f"  {lines[n]}") for n in ends]
    variants += [(n, "isn't indented enough", lines[n].removeprefix("  ")) for n in ends]
    items = [n for n in written if lines[n].lstrip().startswith("- ")]
    variants += [(n, "has no dash", lines[n].replace("- ", "  ", 1)) for n in items[:1]]
    for n, problem, line in variants:
        text, key = "\n".join([*lines[:n], line, *lines[n + 1 :]]), KEY.match(lines[n])[1]
        # YAML allows any depth for a parent's only line.
        if compare_fields(edit.after, text):
            clues = ("dash",) if problem == "has no dash" else (f"line {n + 1}", key)
            yield (
                "broken indentation",
                f"line {n + 1} ({key}) {problem}",
                replace(edit, after=text),
                clues,
            )
