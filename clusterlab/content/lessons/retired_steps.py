"""Conversion of a school's lesson that holds two editions in one file.

Such a file marks the steps and phases that a rewrite has cut as retired, and lists the old order under `former`.
It loads as two complete lessons, as if the former one were in the archive (archive.py).
"""

from msgspec.structs import replace

from clusterlab.content.lessons.schema import Structure
from clusterlab.content.texts import Section
from clusterlab.content.yaml_reader import Path, YamlReader

TEXT_PHASES = ("say", "recall", "predict", "see", "after", "debrief", "rule", "simplified")
"""The phases that can be retired without their step, because they don't change the lab."""


def current(whole: Structure) -> Structure:
    """Return the lesson without anything that is retired."""
    if not any(step.retired or step.retired_phases for step in whole.steps):
        return whole
    steps = [
        replace(step, **{phase: None for phase in step.retired_phases if phase in TEXT_PHASES})
        for step in whole.steps
        if not step.retired
    ]
    return replace(whole, steps=steps)


def former(whole: Structure) -> Structure:
    """Return the lesson as it was before its rewrite."""
    steps = [replace(step, optional=False) for id in whole.former if (step := whole.step(id))]
    # The old opening may now rewind past a new one.
    if steps and not steps[0].lab:
        steps[0] = replace(steps[0], start="")
    return replace(whole, steps=steps)


def renumber[Value](
    places: dict[Path, Value], whole: Structure, edition: Structure
) -> dict[Path, Value]:
    """Change the paths into a file's steps to paths into an edition's steps."""
    if edition is whole:
        return places
    numbers = {step.id: number for number, step in enumerate(edition.steps)}
    renumbered = {}
    for path, value in places.items():
        if len(path) < 2 or path[0] != "steps":
            renumbered[path] = value
        elif (id := whole.steps[int(path[1])].id) in numbers:
            renumbered["steps", numbers[id], *path[2:]] = value
    return renumbered


def select_text(sections: dict[str, Section], edition: Structure) -> dict[str, Section]:
    """Return the text of an edition's steps and phases."""
    selected = {}
    for step in edition.steps:
        section = sections[step.id]
        parts = {phase: part for phase, part in section.parts.items() if phase in step.phases()}
        selected[step.id] = replace(section, parts=parts)
    return selected


def validate_editions(reader: YamlReader, whole: Structure) -> None:
    """Record the problems in `former`, `retired` and `retired_phases`."""
    reader.check_names(whole.former, [step.id for step in whole.steps], "former")
    for place, step in enumerate(whole.steps):
        phases = [phase for phase in step.phases() if phase in TEXT_PHASES]
        reader.check_names(step.retired_phases, phases, "steps", place, "retired_phases")
        if (step.retired or step.retired_phases) and step.id not in whole.former:
            text = f'Nothing would play what "{step.id}" retires. List the old order of steps under former.'
            reader.wrong(text, "steps", place)
