"""Task loader: builds the variant that a seed picks from a folder with task.yaml, en.md and ko.md."""

from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from typing import Any

import msgspec

from clusterlab.content import limits, variants
from clusterlab.content.files import UnreadableFile, read_text_file
from clusterlab.content.lessons import lab_setup, text_validation
from clusterlab.content.lessons.loader import LANGUAGES, parse_folder_name
from clusterlab.content.problems import InvalidLesson, Problem
from clusterlab.content.tasks import validation
from clusterlab.content.tasks.schema import BUNDLED, FILE, SCHOOL, Definition, Task, TaskText
from clusterlab.content.texts import MarkdownParser, Section, to_plain_text
from clusterlab.content.yaml_reader import YamlReader

CAUSE = "cause"
"""The variable that chooses among the parts under `## solution`."""


def load_task(
    folder: Path,
    seed: int,
    source: str = BUNDLED,
    variables: dict[str, str] | None = None,
    is_tested: bool = False,
) -> Task:
    """Return the variant for a seed, or raise InvalidLesson.

    `variables` override what the seed picks. `is_tested` skips the costly checks of task.yaml.
    """
    name = parse_folder_name(folder, SCHOOL)[1]
    reader, general = read_definition(folder)
    picked = variants.pick_variables(general.cases, general.choices, seed, name) | (variables or {})
    content = _fill(msgspec.to_builtins(general), picked) | {"cases": [], "choices": {}}
    definition = msgspec.convert(content, Definition)
    paths = list(_files(folder))
    if len(paths) > limits.TASK_FILES_MAX:
        text = f"This folder has {len(paths)} files for the task's commands. Use at most {limits.TASK_FILES_MAX}."
        raise InvalidLesson([Problem(folder.name, 0, text)])
    files = {path.name: variants.fill(_read(path, reader.problems), picked) for path in paths}
    if not is_tested:
        validation.validate_definition(reader, definition, files, picked)
    languages = [each for each in LANGUAGES if (folder / f"{each}.md").exists()]
    if source == BUNDLED or not languages:
        languages = list(LANGUAGES)
    texts = {each: _parse(folder / f"{each}.md", picked, reader.problems) for each in languages}
    for language, (_, root) in texts.items():
        file = f"{folder.name}/{language}.md"
        reader.problems += validation.validate_text(file, definition, root, picked.get(CAUSE, ""))
    for one, other in pairwise(texts):
        names = (f"{folder.name}/{one}.md", f"{folder.name}/{other}.md")
        reader.problems += text_validation.compare_languages(names, texts[one][1], texts[other][1])
    if reader.problems:
        raise InvalidLesson(sorted(set(reader.problems)))
    return Task(
        name=name,
        seed=seed,
        variables=picked,
        definition=definition,
        scenario=lab_setup.build_scenario(files, definition.lab),
        files=files,
        texts={each: _text(*texts.get(each, texts[languages[0]]), picked) for each in LANGUAGES},
        source=source,
        only_in=languages[0] if len(languages) < len(LANGUAGES) else "",
    )


def load_general_text(folder: Path, task: Task, language: str) -> TaskText:
    """Return a task's text with each variable's name, such as ‹app›, in place of its value."""
    names = {name: f"‹{name}›" for name in task.variables}
    return _text(*_parse(folder / f"{task.only_in or language}.md", names, []), names)


def read_definition(folder: Path) -> tuple[YamlReader, Definition]:
    """Return task.yaml with its placeholders, and the reader that knows its line numbers."""
    problems: list[Problem] = []
    content = _read(folder / FILE, problems)
    if problems:
        raise InvalidLesson(problems)
    parsed, definition = _parse_definition(f"{folder.name}/{FILE}", content)
    reader = YamlReader(parsed.file)
    reader.lines, reader.conditions = parsed.lines, parsed.conditions
    return reader, definition


@lru_cache(maxsize=2 * limits.SCHOOL_LESSONS_MAX)
def _parse_definition(file: str, content: str) -> tuple[YamlReader, Definition]:
    reader = YamlReader(file)
    found = reader.read(content, Definition)
    if isinstance(found, Definition):
        validation.validate_variables(reader, found)
    if reader.problems or not isinstance(found, Definition):
        raise InvalidLesson(sorted(set(reader.problems)))
    return reader, found


def _fill(value: Any, variables: dict[str, str]) -> Any:
    """Fill in every string. The YAML is already parsed, so a variable can contain quotes."""
    if isinstance(value, dict):
        return {key: _fill(each, variables) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [_fill(each, variables) for each in value]
    return variants.fill(value, variables) if isinstance(value, str) else value


def _files(folder: Path) -> Iterator[Path]:
    """Yield the files that a task's commands can use. Links that lead out of the folder are skipped."""
    reserved = {FILE, *(f"{each}.md" for each in LANGUAGES)}
    for path in sorted(folder.iterdir()):
        is_inside = path.resolve().parent == folder.resolve()
        is_hidden = path.name.startswith(".") or path.name.lower() == "thumbs.db"
        if is_inside and path.is_file() and path.name not in reserved and not is_hidden:
            yield path


def _read(path: Path, problems: list[Problem]) -> str:
    try:
        return read_text_file(path)
    except UnreadableFile as problem:
        problems.append(Problem(f"{path.parent.name}/{path.name}", problem.line, problem.text))
        return ""


def _parse(path: Path, variables: dict[str, str], problems: list[Problem]) -> tuple[str, Section]:
    parser = MarkdownParser(f"{path.parent.name}/{path.name}")
    parsed = parser.read(variants.fill(_read(path, problems), variables))
    problems += parser.problems
    return parsed


def _text(title: str, root: Section, variables: dict[str, str]) -> TaskText:
    solution = root.parts["solution"]
    cause = solution.parts.get(variables.get(CAUSE, ""), Section(0))
    return TaskText(
        title=title,
        summary=to_plain_text(root.text[0]),
        task=root.parts["task"],
        hints=root.parts["hints"],
        checks=root.parts["checks"].parts,
        solution=Section(solution.line, [*cause.text, *solution.text], items=solution.items),
    )
