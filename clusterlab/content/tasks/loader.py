"""Task loader: builds the variant that a seed picks from a folder with task.yaml, en.md and ko.md."""

from functools import lru_cache
from pathlib import Path

import msgspec

from clusterlab.content import limits, variants
from clusterlab.content.files import TASK_FILE, Folder, find_files, read_files, read_from
from clusterlab.content.languages import LANGUAGES, TEXT_FILES, languages_in, read_texts
from clusterlab.content.lessons import lab_setup
from clusterlab.content.lessons.loader import parse_folder_name
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks import validation
from clusterlab.content.tasks.schema import BUNDLED, SCHOOL, Definition, Task, TaskText
from clusterlab.content.tasks.shop_file import read_known_shops
from clusterlab.content.texts import Section, to_plain_text
from clusterlab.content.yaml_reader import YamlReader

RESERVED_FILES = (TASK_FILE, *TEXT_FILES, "thumbs.db")
CAUSE = "cause"
"""The variable that chooses among the parts under `## solution`."""


def load_task(
    folder: Folder,
    seed: int,
    source: str = BUNDLED,
    variables: dict[str, str] | None = None,
    is_tested: bool = False,
) -> Task:
    """Return the variant for a seed, or raise InvalidContent.

    `variables` override what the seed picks. `is_tested` skips the costly checks of task.yaml.
    """
    name = task_name(folder)
    reader, general = read_definition(folder)
    # A case's values can contain a choice that is overridden.
    choices = general.choices | {key: [value] for key, value in (variables or {}).items()}
    picked = variants.pick_variables(general.cases_for(seed), choices, seed, name)
    picked |= variables or {}
    content = variants.fill_all(msgspec.to_builtins(general), picked)
    definition = msgspec.convert(content | {"cases": [], "choices": {}, "former": {}}, Definition)
    files = variants.fill_all(_read_other_files(folder, reader.problems), picked)
    job = SHOP_JOB_NAMES.index(name) + 1 if source == BUNDLED and name in SHOP_JOB_NAMES else 0
    if job and isinstance(folder, Path):
        files |= read_known_shops(folder)
    if not is_tested:
        validation.validate_definition(reader, definition, files, picked)
    languages = LANGUAGES if source == BUNDLED else languages_in(folder) or LANGUAGES
    texts = read_texts(folder, languages, picked, reader.problems)
    for language, (_, root) in texts.items():
        file = f"{folder.name}/{language}.md"
        reader.problems += validation.validate_text(file, definition, root, picked.get(CAUSE, ""))
    if reader.problems:
        raise InvalidContent(reader.problems)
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
        notes_opening=source == BUNDLED,
        shop_job=job,
    )


def task_name(folder: Folder) -> str:
    """Return the name of a folder's task, or raise InvalidContent."""
    return parse_folder_name(folder, SCHOOL)[1] if isinstance(folder, Path) else folder.name


def _read_other_files(folder: Folder, problems: list[Problem]) -> dict[str, str]:
    if not isinstance(folder, Path):
        return {name: text for name, text in folder.files if name.lower() not in RESERVED_FILES}
    paths = [path for path in find_files(folder, "*") if path.name.lower() not in RESERVED_FILES]
    if len(paths) > limits.TASK_FILES_MAX:
        text = f"This folder has {len(paths)} files for the task's commands. Use at most {limits.TASK_FILES_MAX}."
        raise InvalidContent([Problem(folder.name, 0, text)])
    return read_files(paths, problems)


def read_definition(folder: Folder) -> tuple[YamlReader, Definition]:
    """Return task.yaml with its placeholders, and the reader that knows its line numbers."""
    content = read_from(folder, TASK_FILE)
    parsed, definition = _parse_definition(f"{folder.name}/{TASK_FILE}", content)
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
        raise InvalidContent(reader.problems)
    return reader, found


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
        result=root.parts.get("result"),
        tradeoff=root.parts.get("tradeoff"),
        night=to_plain_text(root.parts["night"].text[0]) if "night" in root.parts else "",
        mistakes={
            code: part.text[0]
            for heading, part in root.parts.get("mistakes", Section(0)).parts.items()
            for code in heading.split()
        },
    )
