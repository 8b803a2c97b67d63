"""Solutions as a learner's actions: the commands that they type, and the edits that they make to files.

A script has no editor, so it stands for editing with `sed`, a here-document, a finished copy of the file, or a
command that changes the same fields. Reading those needs no lab, so a web request can do it.
"""

import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import lru_cache

from clusterlab.content.lessons.loader import Lesson, lesson_scenario
from clusterlab.content.lessons.schema import FIRST, NEW, Step, editor_file
from clusterlab.content.lessons.yaml_fields import FieldChange, compare_fields, read_fields
from simulation.formats import scenario_yaml
from simulation.scenarios.script import is_wait
from simulation.shell.errors import CommandError
from simulation.shell.filters import run_filter

WORD = re.compile(r"""(?:\$\((?:[^()]|\([^()]*\))*\)|'[^']*'|"[^"]*"|[^\s;])+|;""")
HEREDOC = re.compile(r"(?P<command>.*?) *<<-? *(['\"]?)(?P<end>\w+)\2\s*")
SED_IN_PLACE = re.compile(r"sed -i (?P<script>.+) (?P<file>\S+)")
SED_PIPE = re.compile(r"sed (?P<script>.+) (?P<file>\S+) \| (?P<command>kubectl .*-f -.*)")
CAT = re.compile(r"cat (?P<mode>>>?) *(?P<file>\S+)")
APPLY = re.compile(r"kubectl (?:apply|replace) -f (?P<file>\S+)")
PATCH = re.compile(r"kubectl patch \S+ \S+ (?:--type=merge )?-p '(?P<patch>\{.*)'")
SET_IMAGE = re.compile(r"kubectl set image \S+ (?P<container>[\w-]+)=(?P<image>\S+)")
STDIN = re.compile(r"(?<=-f )-(?!\S)")
SEPARATOR = re.compile(r"^---\n", re.MULTILINE)


@dataclass(frozen=True)
class Command:
    """A line that the learner types."""

    line: str

    @property
    def words(self) -> list[str]:
        """The line's words as they're typed, with their quotes."""
        return WORD.findall(self.line)


@dataclass(frozen=True)
class Edit:
    """A change that the learner makes to a file, and saves."""

    file: str
    before: str
    after: str

    @property
    def changes(self) -> list[FieldChange]:
        """The YAML fields that change. Other kinds of files have none."""
        is_yaml = self.file.endswith((".yaml", ".yml"))
        return compare_fields(self.before, self.after) if is_yaml else []

    @property
    def written_lines(self) -> list[int]:
        """The indexes of the lines in `after` that the learner adds or changes."""
        before, after = self.before.split("\n"), self.after.split("\n")
        blocks = SequenceMatcher(None, before, after, autojunk=False).get_opcodes()
        return [n for tag, _, _, start, end in blocks if tag != "equal" for n in range(start, end)]


@dataclass(frozen=True)
class Wait:
    """A pause, as a line of a script."""

    line: str


Action = Command | Edit | Wait


def step_actions(lesson: Lesson, step: Step, lines: Iterable[str] | None = None) -> list[Action]:
    """Return the actions of a task's main solution, or of other lines that start from the same files."""
    if step.do is None:
        return []
    if lines is None:
        lines = step.do.solution or [step.do.terminal]
    return read_actions(lines, starting_files(lesson)[step.id], lesson.files, editor_file(step))


def read_actions(
    lines: Iterable[str], files: Mapping[str, str], others: Mapping[str, str], editor: str = ""
) -> list[Action]:
    """Return the actions that a script stands for.

    The learner has `files`, and `editor` names the one that's open. Only the script can use `others`.
    """
    reader = _Reader(dict(files), others, editor)
    for command, stdin in _split_commands(lines):
        reader.read(command, stdin)
    return reader.actions


def edited_files(actions: Iterable[Action]) -> dict[str, str]:
    """Return the final text of each file that the actions edit."""
    return {action.file: action.after for action in actions if isinstance(action, Edit)}


@lru_cache(maxsize=64)
def starting_files(lesson: Lesson) -> dict[str, dict[str, str]]:
    """Return the learner's files at the start of each step, if they followed the main solutions."""
    steps = lesson.structure.steps
    found: dict[str, dict[str, str]] = {}
    files: dict[str, str] = {}
    for step in steps:
        if step is steps[0] or step.start == NEW:
            scenario = scenario_yaml.load(lesson_scenario(lesson, step.lab or lesson.structure.lab))
            files = {str(name): str(text) for name, text in scenario.get("files", {}).items()}
        elif step.start:
            files = found[steps[0].id if step.start == FIRST else step.start]
        editor = editor_file(step)
        opened = {editor: lesson.files[editor]} if editor in lesson.files else {}
        found[step.id] = files | opened
        if step.do:
            saved = [line for line in step.do.solution if line.startswith(("sed -i", "cat >"))]
            files = files | edited_files(read_actions(saved, files, {}))
    return found


def _split_commands(lines: Iterable[str]) -> Iterator[tuple[str, str | None]]:
    """Yield each command of a script, with its here-document if it has one."""
    remaining = iter("\n".join(lines).splitlines())
    for line in map(str.strip, remaining):
        while line.endswith("\\"):
            line = f"{line[:-1]} {next(remaining, '').strip()}"
        if heredoc := HEREDOC.fullmatch(line):
            body = ""
            while (text := next(remaining, heredoc["end"])).strip() != heredoc["end"]:
                body += f"{text}\n"
            yield heredoc["command"], body
        elif line.startswith(("for ", "while ", "until ", "if ")) or "<<" in line:
            yield line, None
        elif not line.startswith("#"):
            words: list[str] = []
            for word in [*WORD.findall(line), ";"]:
                if word not in (";", "&&"):
                    words.append(word)
                elif words:
                    yield " ".join(words), None
                    words = []


class _Reader:
    """Follows a script's commands, and keeps track of the files that they change."""

    def __init__(self, files: dict[str, str], others: Mapping[str, str], editor: str) -> None:
        self.files, self.others, self.editor = files, others, editor
        self.actions: list[Action] = []

    def read(self, line: str, stdin: str | None) -> None:
        if stdin is not None:
            self._read_heredoc(line, stdin)
        elif is_wait(line):
            self.actions.append(Wait(line))
        elif not (self._read_sed(line) or self._read_editor_change(line)):
            self.actions.append(Command(line))

    def _edit(self, file: str, text: str) -> None:
        before, self.files[file] = self.files.get(file, ""), text
        last = self.actions[-1] if self.actions else None
        if isinstance(last, Edit) and last.file == file:
            before = last.before
            self.actions.pop()
        if text != before:
            self.actions.append(Edit(file, before, text))

    def _read_heredoc(self, line: str, text: str) -> None:
        if cat := CAT.fullmatch(line):
            kept = self.files.get(cat["file"], "") if cat["mode"] == ">>" else ""
            self._edit(cat["file"], kept + text)
        elif STDIN.search(line):
            file, whole = self._place_manifest(text)
            self._edit(file, whole)
            self.actions.append(Command(STDIN.sub(file, line)))
        else:
            self.actions.append(Command(f"{line} <<EOF\n{text}EOF"))

    def _place_manifest(self, text: str) -> tuple[str, str]:
        """Return the file in which a learner would write an object, and that file's new text."""
        if self.editor:
            return self.editor, text
        kind, name = _identify(text)
        edited = edited_files(self.actions)
        manifests = [file for file in self.files if file.endswith(".yaml")]
        # Prefer the same object, then an empty file, and then an example of the same kind.
        for wanted in ((kind, name), ("",), (kind,)):
            for file in manifests:
                documents = SEPARATOR.split(self.files[file])
                for index, document in enumerate(documents):
                    is_free = file not in edited or wanted == (kind, name)
                    if is_free and _identify(document)[: len(wanted)] == wanted:
                        documents[index] = text
                        return file, "---\n".join(documents)
        return f"{name}-{kind.lower()}.yaml", text

    def _read_sed(self, line: str) -> bool:
        found = SED_IN_PLACE.fullmatch(line) or SED_PIPE.fullmatch(line)
        if found is None:
            return False
        file, source = found["file"], self.files.get(found["file"])
        if source is None and found.re is SED_PIPE and self.editor in self.files:
            # A variation on a finished copy stands for the open file, like the copy itself.
            file, source = self.editor, self.others.get(file)
        if source is None:
            return False
        try:
            text, _ = run_filter(["sed", *shlex.split(found["script"])], source)
        except CommandError, ValueError:
            return False
        self._edit(file, text)
        if found.re is SED_PIPE:
            self.actions.append(Command(STDIN.sub(file, found["command"])))
        return True

    def _read_editor_change(self, line: str) -> bool:
        """Read a command that does what editing and applying the open file would do."""
        if self.editor not in self.files:
            return False
        text = self.files[self.editor]
        if applied := APPLY.fullmatch(line):
            is_copy = applied["file"] != self.editor
            changed = self.others.get(applied["file"]) if is_copy else None
        elif patch := PATCH.fullmatch(line):
            changed = _set_fields(text, patch["patch"])
        elif image := SET_IMAGE.fullmatch(line):
            changed = _set_image(text, image["container"], image["image"])
        else:
            return False
        if changed is None:
            return False
        self._edit(self.editor, changed)
        self.actions.append(Command(f"kubectl apply -f {self.editor}"))
        return True


def _identify(document: str) -> tuple[str, str]:
    """Return the kind and the name of a manifest's object. Either may be empty."""
    values = {path: field.value for path, field in read_fields(document).items()}
    return values.get((0, "kind"), ""), values.get((0, "metadata", "name"), "")


def _set_fields(text: str, patch: str) -> str | None:
    """Return a file with a merge patch's values, or None if the patch would add a field."""
    for path, new in read_fields(patch).items():
        if (old := read_fields(text).get(path)) is None:
            return None
        text = old.replace(text, new.value)
    return text


def _set_image(text: str, container: str, image: str) -> str | None:
    fields = read_fields(text)
    for path, field in fields.items():
        name = fields.get((*path[:-1], "name"))
        if path[-1] == "image" and name and name.value == container:
            return field.replace(text, image)
    return None
