"""Checks on a task's files that don't need a lab."""

import re
from collections.abc import Iterator

from clusterlab.content import limits, variants
from clusterlab.content.lessons import lab_setup
from clusterlab.content.problems import Problem, suggest_name
from clusterlab.content.tasks.schema import (
    BUILD,
    COST,
    DIRECTIONS,
    FOUND,
    LEVELS,
    MEASURE_UNITS,
    REPAIR,
    RESULT_VALUES,
    SHARED_CHECKS,
    STAYS_HEALTHY,
    TOPICS,
    UNITS,
    Check,
    Definition,
    Measure,
)
from clusterlab.content.texts import Section, walk_texts
from clusterlab.content.yaml_reader import YamlReader
from simulation.chaos.report import KINDS
from simulation.lab.conditions.expressions import check_expression
from simulation.scenarios import catalogue


def validate_variables(reader: YamlReader, definition: Definition) -> None:
    """Record the problems in `cases`, `choices` and `former`."""
    for name, values in definition.choices.items():
        if not values:
            reader.wrong(f'"{name}" has no values. List at least one.', "choices", name)
    if definition.added_cases and not 0 < definition.added_cases < len(definition.cases):
        reader.wrong(
            "Use fewer added_cases than there are cases, or remove this key.", "added_cases"
        )
    names = {*definition.choices, *(name for case in definition.cases for name in case)}
    for name in sorted(names):
        if not re.fullmatch("[a-z]+", name):
            text = f'Invalid variable name "{name}". Use only lowercase letters.'
            reader.wrong(text, "choices" if name in definition.choices else "cases", name)
    for name in definition.former:
        reader.check_name(name, names, "former", name)
    for place, case in enumerate(definition.cases):
        for name in sorted(names - case.keys() - definition.choices.keys()):
            reader.wrong(f'This case doesn\'t set "{name}". Add it.', "cases", place)


def validate_definition(
    reader: YamlReader, definition: Definition, files: dict[str, str], variables: dict[str, str]
) -> None:
    """Record the problems in a task.yaml whose variables have been filled in."""
    reader.check_name(definition.topic, TOPICS, "topic")
    reader.check_name(definition.level, LEVELS, "level")
    reader.check_name(definition.kind, (BUILD, REPAIR), "kind")
    if definition.minutes < 1:
        reader.wrong("Set minutes to 1 or more.", "minutes")
    reader.check_names(definition.files, files, "files")
    _lab(reader, definition, files)
    for path, source in reader.conditions.items():
        for wrong in check_expression(variants.fill(source, variables)):
            reader.wrong(f"Invalid expression at column {wrong.column}: {wrong.text}", *path)
    scored = [name for name, check in definition.checks.items() if check.points]
    if not scored or len(definition.checks) > limits.TASK_CHECKS_MAX:
        text = (
            f"List at most {limits.TASK_CHECKS_MAX} checks, and give at least one of them points."
        )
        reader.wrong(text, "checks")
    for name, check in definition.checks.items():
        _check(reader, name, check)
        if check.throughout and not any(each.survives for each in definition.checks.values()):
            reader.wrong("throughout needs a check with survives. Add one.", "checks", name)
    reader.check_names(definition.hints, definition.checks, "hints")
    _result(reader, definition)
    _healthy(reader, definition)
    reader.check_script(definition.setup, "setup")
    reader.check_script(definition.chaos.before, "chaos", "before")
    reader.check_script(definition.chaos.during, "chaos", "during")
    reader.check_script(definition.solution, "solution")
    for place, lines in enumerate(definition.also):
        reader.check_script(lines, "also", place)
    for name, partial in definition.partial.items():
        reader.check_script(partial.do, "partial", name, "do")
        for check_name in filter(None, partial.earns):
            reader.check_name(check_name, scored, "partial", name, "earns")
        for check_name in partial.says:
            reader.check_name(
                check_name, [*definition.checks, STAYS_HEALTHY], "partial", name, "says"
            )


def _lab(reader: YamlReader, definition: Definition, files: dict[str, str]) -> None:
    local = [f"{lab_setup.LOCAL_FILE_PREFIX}{name}" for name in files]
    before, lab = len(reader.problems), definition.lab
    reader.check_name(lab.scenario, [*catalogue.names(), *local], "lab", "scenario")
    if lab.adds:
        reader.check_name(lab.adds, local, "lab", "adds")
    if len(reader.problems) == before:
        lab_setup.validate_setup(reader, files, lab)


def _check(reader: YamlReader, name: str, check: Check) -> None:
    if not (check.expect or check.unchanged or check.survives or check.budget):
        reader.wrong("This check tests nothing. Add expect, unchanged or survives.", "checks", name)
    reader.check_names(check.survives, KINDS, "checks", name, "survives")
    reader.check_names(check.untested, check.near, "checks", name, "untested")
    if check.budget:
        reader.check_name(check.budget.unit, UNITS, "checks", name, "budget", "unit")
        if not 0 < check.budget.best <= check.budget.limit:
            reader.wrong("Set best to a cost from 1 up to the limit.", "checks", name, "budget")
    if not 0 <= check.points <= limits.CHECK_POINTS_MAX:
        reader.wrong(f"Use 0 to {limits.CHECK_POINTS_MAX} points.", "checks", name, "points")
    reader.check_script(check.before, "checks", name, "before")
    reader.check_script(check.do, "checks", name, "do")


def _healthy(reader: YamlReader, definition: Definition) -> None:
    if definition.healthy is None:
        return
    if len(definition.healthy) > limits.HEALTHY_APPS_MAX:
        reader.wrong(f"List at most {limits.HEALTHY_APPS_MAX} apps.", "healthy")
    for place, app in enumerate(definition.healthy):
        if not re.fullmatch(r"([\w.-]+/)?[\w.-]+\??", app):
            reader.wrong(f'Invalid app "{app}". Write NAME or NAMESPACE/NAME.', "healthy", place)
    for route, why in definition.may_break.items():
        if not why.strip():
            reader.wrong(f"Say why a solution may break {route}.", "may_break", route)
    for name in SHARED_CHECKS:
        if name in definition.checks:
            reader.wrong(f'healthy adds a check named "{name}". Rename yours.', "checks", name)


def _measures(definition: Definition) -> dict[str, Measure]:
    both = {"result": definition.result, "tradeoff": definition.tradeoff}
    return {key: each for key, each in both.items() if each}


def _result(reader: YamlReader, definition: Definition) -> None:
    for key, measure in _measures(definition).items():
        reader.check_names(measure.checks, definition.checks, key, "checks")
        reader.check_name(measure.unit, MEASURE_UNITS, key, "unit")
        reader.check_script(measure.do, key, "do")
        if measure.checks and (measure.do or measure.until):
            reader.wrong("Use either checks, or do and until.", key)
        if len(set(measure.checks)) < len(measure.checks):
            reader.wrong("List each check only once.", key, "checks")
    if definition.result:
        reader.check_name(definition.result.better, DIRECTIONS, "result", "better")
    elif definition.tradeoff:
        reader.wrong("A tradeoff needs a result. Add one.", "tradeoff")
    if definition.tradeoff and not re.fullmatch("[0-9]{1,12}", definition.tradeoff.best):
        reader.wrong("Set best to a whole number.", "tradeoff", "best")


def validate_text(
    file: str, definition: Definition, root: Section, cause: str
) -> Iterator[Problem]:
    """Yield the problems in a task's text in one language."""
    if not root.text:
        yield Problem(file, 1, "Add a one-sentence summary below the title.")
    measures = _measures(definition)
    optional = [*measures, *root.parts.keys() & {"mistakes", "night"}]
    yield from _headings(file, root, ("task", "hints", "checks", "solution", *optional), "##")
    for name, section in root.parts.items():
        if name == "mistakes":
            yield from _mistake_texts(file, section)
        if name == "checks":
            yield from _check_texts(file, definition, section)
            continue
        if name in measures:
            yield from _measure_texts(file, section, RESULT_VALUES if name == "result" else ())
            continue
        yield from _placeholders(file, section, ())
        if name == "hints" and not section.items:
            yield Problem(file, section.line, 'Add a list of hints under "## hints".')
        elif name == "hints" and len(definition.hints) not in (0, len(section.items)):
            text = (
                f"There are {len(section.items)} hints here, but hints in task.yaml has "
                f"{len(definition.hints)} entries. Name one check for each hint."
            )
            yield Problem(file, section.line, text)
        elif name in ("task", "night") and not section.text:
            yield Problem(file, section.line, f'Add a paragraph under "## {name}".')
        elif name == "solution" and section.parts and cause not in section.parts:
            yield Problem(file, section.line, f'Add the heading "### {cause}" for this cause.')


def _check_texts(file: str, definition: Definition, checks: Section) -> Iterator[Problem]:
    yield from _headings(file, checks, tuple(definition.checks), "###")
    for name, check in definition.checks.items():
        if (section := checks.parts.get(name)) is None:
            continue
        yield from _headings(file, section, (FOUND, *check.near), "####")
        yield from _placeholders(file, Section(section.line, section.text), ())
        for part in (section, *section.parts.values()):
            if len(part.text) != 1:
                yield Problem(file, part.line, "Write one paragraph under this heading.")
        values = (*check.values, COST) if check.budget else tuple(check.values)
        for part in section.parts.values():
            yield from _placeholders(file, part, values)


def _mistake_texts(file: str, mistakes: Section) -> Iterator[Problem]:
    """Unknown headings are allowed, because stored grades can have near misses that the task no longer does."""
    for part in mistakes.parts.values():
        if len(part.text) != 1:
            yield Problem(file, part.line, "Write one paragraph under this heading.")


def _measure_texts(file: str, section: Section, values: tuple[str, ...]) -> Iterator[Problem]:
    yield from _headings(file, section, ("label",), "###")
    for part in (section, *section.parts.values()):
        if len(part.text) != 1:
            yield Problem(file, part.line, "Write one paragraph under this heading.")
        own = Section(part.line, part.text)
        yield from _placeholders(file, own, values if part is section else ())


def _headings(
    file: str, section: Section, wanted: tuple[str, ...], level: str
) -> Iterator[Problem]:
    for name in wanted:
        if name not in section.parts:
            yield Problem(file, section.line, f'Add the heading "{level} {name}".')
    for name, part in section.parts.items():
        if name not in wanted:
            yield Problem(
                file, part.line, f'Unknown heading "{name}". {suggest_name(name, wanted)}'
            )


def _placeholders(file: str, section: Section, values: tuple[str, ...]) -> Iterator[Problem]:
    for text in walk_texts(section):
        for kind, name, *_ in text:
            if kind == "value" and name not in values:
                message = f"{{{name}}} is neither a variable nor a value of this check. Define it."
                yield Problem(file, section.line, message)
