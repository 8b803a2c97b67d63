"""Mistake generator: varies one action of a solution in the ways that learners do."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import NamedTuple

from clusterlab.content.lessons.command_parts import Part, join_parts, split_command, verb_of
from clusterlab.content.lessons.solution_actions import Action, Command, Edit
from clusterlab.content.lessons.wrong_values import WrongValue, wrong_field, wrong_parts
from clusterlab.content.lessons.yaml_fields import compare_fields

OPTIONAL_FLAGS = {"-q", "-s", "-sS", "--timeout", "--wait"}
"""These only change what a command prints, or how long it waits."""
FLAG_NAMES = {
    "kubectl": {
        "-c": ["container"],
        "-f": ["--filename"],
        "-k": ["--kustomize"],
        "-l": ["selector"],
        "-n": ["namespace"],
        "-o": ["--output"],
        "-p": ["--patch"],
    },
    "docker": {
        "-a": ["--all"],
        "-c": ["context", "which server"],
        "-d": ["detach", "--detach"],
        "-f": ["--force"],
        "-p": ["publish", "--publish"],
        "-t": ["tag"],
    },
    "curl": {"-d": ["--data"], "-H": ["header"]},
}
"""Other ways to name a short flag."""
SUBJECT_WORDS = {
    "name": ("name", "named", "called"),
    "port": ("port", "targetPort"),
    "label": ("label", "labeled", "selector"),
    "namespace": ("namespace",),
}
UNNAMESPACED = re.compile(
    r"kubectl (cordon|drain|taint|uncordon)|.* (nodes?|namespace|cluster\w+)\b"
)
REMOVES_PODS = re.compile(
    r"kubectl (delete (pod|\$)|rollout (restart|undo)|scale .*=0)|kill-container"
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


class Draft(Edit):
    """An edit that stays in the editor."""


class Variation(NamedTuple):
    """A wrong version of one action. A command's own line describes its change."""

    kind: str
    action: Command | Edit
    clues: tuple[str, ...]
    change: str = ""


def generate_mistakes(
    actions: list[Action], workloads: Mapping[str, str], has_editor: bool
) -> list[Mistake]:
    """Return the mistakes for a solution. `workloads` has the kind of each one in the lab, by name."""
    mistakes: dict[str, Mistake] = {}
    for place, (kind, wrong, clues, change) in _variations(actions, workloads, has_editor):
        rest = () if isinstance(wrong, Draft) else actions[place + 1 :]
        change = change or wrong.line
        mistakes.setdefault(
            change, Mistake(kind, change, (*actions[:place], wrong, *rest), place, clues)
        )
    return list(mistakes.values())


def _variations(
    actions: list[Action], workloads: Mapping[str, str], has_editor: bool
) -> Iterator[tuple[int, Variation]]:
    """Without an editor, a control makes the edits. With one, its button applies the edited file."""
    verbs = set()
    for place, action in enumerate(actions):
        is_button = has_editor and place > 0 and isinstance(actions[place - 1], Edit)
        if isinstance(action, Edit) and has_editor:
            yield from ((place, each) for each in _vary_edit(action))
        elif isinstance(action, Command) and not is_button:
            parts = split_command(action)
            # A command that the solution repeats is only varied once, and a loop isn't one command.
            if verb_of(parts) not in {*verbs, "for"}:
                verbs.add(verb_of(parts))
                yield from ((place, each) for each in _vary_command(parts, workloads))


def _clues(value: WrongValue, *more: str) -> tuple[str, ...]:
    return (value.wrong, *SUBJECT_WORDS[value.subject], *more)


# --- commands


def _vary_command(parts: list[Part], workloads: Mapping[str, str]) -> Iterator[Variation]:
    yield from _wrong_flags(parts)
    yield from _wrong_values(parts, workloads)
    yield from _wrong_namespace(parts)
    yield from _missing_exec(parts)
    yield from _deleted_owner(parts, workloads)


def _replace_part(parts: list[Part], index: int, *texts: str) -> Command:
    new = [Part("argument", text) for text in texts]
    return join_parts([*parts[:index], *new, *parts[index + 1 :]])


def _wrong_flags(parts: list[Part]) -> Iterator[Variation]:
    for index, part in enumerate(parts):
        if not part.flag or part.flag in OPTIONAL_FLAGS:
            continue
        word = part.flag.lstrip("-").removesuffix("s")
        # A short flag's name, such as "as", would match any sentence.
        names = FLAG_NAMES.get(parts[0].text, {}).get(part.flag, [word] if len(word) > 3 else [])
        clues = (part.flag, *names)
        # The usual slip with a file is to name it without its flag.
        kept = part.text.split()[1:] if part.flag in ("-f", "-k") else []
        yield Variation("dropped flag", _replace_part(parts, index, *kept), clues)
        if _is_position_important(parts, part):
            moved = Command(f"{_replace_part(parts, index).line} {part.text}")
            yield Variation("misplaced flag", moved, clues)


def _wrong_values(parts: list[Part], workloads: Mapping[str, str]) -> Iterator[Variation]:
    for index, value in wrong_parts(parts):
        wrong = _replace_part(parts, index, value.text)
        yield Variation(f"wrong {value.subject}", wrong, _clues(value))
        alike = sorted(name for name in workloads if workloads[name] == workloads.get(value.right))
        if value.subject == "name" and len(alike) > 1 and _names_workload(parts, index):
            other = alike[alike.index(value.right) - 1]
            wrong = _replace_part(parts, index, value.text.replace(value.wrong, other))
            yield Variation("wrong name", wrong, (other,))


def _is_position_important(parts: list[Part], flag: Part) -> bool:
    """Return whether a flag means something else at the end of its command."""
    if any(part.role == "filter" for part in parts):
        return False
    if parts[0].text == "docker":
        return flag.flag == "-c" or verb_of(parts) == "docker run"
    return any(part.role == "inner" for part in parts)


def _names_workload(parts: list[Part], index: int) -> bool:
    kind = parts[index - 1].text if parts[index - 1].role == "kind" else parts[index].text
    return kind.partition("/")[0] in ("deploy", "deployment", "statefulset")


def _wrong_namespace(parts: list[Part]) -> Iterator[Variation]:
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
        yield Variation("wrong namespace", wrong, ("kube-system", "namespace"))


def _missing_exec(parts: list[Part]) -> Iterator[Variation]:
    if inner := [part for part in parts if part.role == "inner" and part.text != "--"]:
        yield Variation("missing exec", join_parts(inner), (verb_of(parts).split()[-1],))


def _deleted_owner(parts: list[Part], workloads: Mapping[str, str]) -> Iterator[Variation]:
    """Instead of replacing or removing a workload's pods, delete the workload."""
    line = join_parts(parts).line
    if REMOVES_PODS.match(line):
        names = re.findall(r"[a-z]+(?:-[a-z]+)*", line)
        for name in [name for name in names if workloads.get(name, "Pod") != "Pod"][:1]:
            kind = workloads[name]
            wrong = Command(f"kubectl delete {kind.lower()} {name}")
            yield Variation("deleted owner", wrong, (kind,))


# --- files


def _vary_edit(edit: Edit) -> Iterator[Variation]:
    clues = ("apply", "applied", "save", "saved")
    yield Variation("unapplied file", Draft(edit.file, edit.before, edit.after), clues, edit.file)
    for field in (change.new for change in edit.changes if change.new):
        if value := wrong_field(field):
            wrong = replace(edit, after=field.replace(edit.after, value.text))
            change = f"{'.'.join(map(str, field.path[1:]))}: {value.text}"
            yield Variation(f"wrong {value.subject}", wrong, _clues(value, field.keys[-1]), change)
    if edit.changes:
        yield from _broken_indentation(edit)


def _broken_indentation(edit: Edit) -> Iterator[Variation]:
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
            change = f"line {n + 1} ({key}) {problem}"
            yield Variation("broken indentation", replace(edit, after=text), clues, change)
