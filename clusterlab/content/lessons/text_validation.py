"""Validation of a lesson's text against its structure.

The structure determines which sections each phase needs: one for every stop, near miss and answer. Checking
both languages against that list also keeps them consistent with each other.
"""

from collections.abc import Iterator

import msgspec

from clusterlab.content.lessons.schema import Step, Structure
from clusterlab.content.problems import Problem, suggest_name
from clusterlab.content.texts import Section

ANSWERS = "abcd"
HINT_COUNT = 3
"""Where to look, what to think of, and what to do."""
WRONG_HINT_COUNT = (
    f"Write exactly {HINT_COUNT} hints: where to look, what to consider, and what to do."
)
OWNER = "owner says"
"""The part with a line for the shop's owner."""
OWNER_PHASES = ("say", "predict", "do", "after")


class SectionSpec(msgspec.Struct):
    """The content that is expected under a phase's heading."""

    text: bool = False
    answers: str = ""
    """Letters of the answers."""
    items: bool = False
    parts: dict[str, SectionSpec] = {}
    may: dict[str, SectionSpec] = {}
    """Parts that may be absent."""

    @property
    def is_needed(self) -> bool:
        """Tell whether anything has to be said."""
        return bool(self.text or self.answers or self.items or self.parts)


def expected_sections(structure: Structure, step: Step) -> dict[str, SectionSpec]:
    """Return the expected content of each phase of a step."""
    found: dict[str, SectionSpec] = {}
    for phase in step.phases():
        if phase not in ("debrief", "challenge"):
            found[phase] = _OF[phase](structure, step)
        if phase in OWNER_PHASES:
            found[phase].may[OWNER] = SectionSpec(text=True)
    return found


def _words(structure: Structure, step: Step) -> SectionSpec:
    return SectionSpec(text=True)


def _recall(structure: Structure, step: Step) -> SectionSpec:
    if step.recall is None or not step.recall.right:
        return SectionSpec()
    return SectionSpec(text=True, answers="*", parts={"after": SectionSpec(text=True)})


def _predict(structure: Structure, step: Step) -> SectionSpec:
    assert step.predict is not None
    letters = "".join(sorted(step.predict.outcomes))
    return SectionSpec(text=True, answers=letters, may={"said": SectionSpec(answers=letters)})


def _do(structure: Structure, step: Step) -> SectionSpec:
    assert step.do is not None
    parts = {name: SectionSpec(text=True) for name in (*step.do.near, *step.do.slips)}
    return SectionSpec(text=True, parts={**parts, "hints": SectionSpec(items=True)})


def _run(structure: Structure, step: Step) -> SectionSpec:
    assert step.run is not None
    run = step.run
    parts = {name: SectionSpec(text=True) for name in [*(stop.id for stop in run.stops), *run.ways]}
    if run.until:
        parts["late"] = SectionSpec(text=True)
    if run.begins:
        parts["times"] = SectionSpec(items=True)
    may = {
        "waiting": SectionSpec(text=True),
        "since": SectionSpec(text=True),
        "button": SectionSpec(text=True),
        "hints": SectionSpec(items=True),
    }
    return SectionSpec(parts=parts, may=may)


def _see(structure: Structure, step: Step) -> SectionSpec:
    assert step.see is not None
    wrong = {"wrong": SectionSpec(text=True)}
    letters = "".join(sorted(step.see.outcomes)) or "*"
    if step.see.replay:
        return SectionSpec(text=True, answers=letters, may=wrong)
    return SectionSpec(text=True, answers=letters, parts=wrong)


def _rule(structure: Structure, step: Step) -> SectionSpec:
    items = SectionSpec(items=True)
    return SectionSpec(
        text=True, may={"terms": items, "next": SectionSpec(text=True), "also": items}
    )


def _simplified(structure: Structure, step: Step) -> SectionSpec:
    return SectionSpec(items=True)


_OF = {
    "say": _words,
    "recall": _recall,
    "predict": _predict,
    "do": _do,
    "run": _run,
    "see": _see,
    "after": _words,
    "rule": _rule,
    "simplified": _simplified,
}


def validate_text(file: str, structure: Structure, words: Section) -> Iterator[Problem]:
    """Yield a problem for each missing or unexpected section in one language's text."""
    if not words.text:
        yield Problem(
            file, 1, "The subtitle is missing. Name the topic on the line below the title."
        )
    yield from _order(file, words, [step.id for step in structure.steps], "step")
    for step in structure.steps:
        said = words.parts.get(step.id)
        if said is None:
            continue
        if not said.text:
            yield Problem(
                file,
                said.line,
                f'Add a sentence below "## {step.id}" that tells returning learners where they are.',
            )
        wanted = expected_sections(structure, step)
        phases = [phase for phase, each in wanted.items() if each.is_needed or phase in said.parts]
        yield from _order(file, said, phases, "phase")
        for phase in phases:
            if phase in said.parts:
                yield from _phase(file, phase, wanted[phase], said.parts[phase])


def _order(file: str, above: Section, names: list[str], what: str) -> Iterator[Problem]:
    """Compare headings with those that lesson.yaml asks for."""
    marks = "##" if what == "step" else "###"
    for name in names:
        if name not in above.parts:
            text = f'The {what} "{name}" has no text. Add it under "{marks} {name}".'
            yield Problem(file, above.line, text)
    for name, section in above.parts.items():
        if name not in names:
            text = f'lesson.yaml has no {what} "{name}" here. {suggest_name(name, names)}'
            yield Problem(file, section.line, text)
    found = [name for name in above.parts if name in names]
    for name, right in zip(found, [name for name in names if name in found], strict=True):
        if name != right:
            text = f'The {what}s are out of order. Move "{right}" before "{name}".'
            yield Problem(file, above.parts[name].line, text)
            return


def _phase(file: str, name: str, wanted: SectionSpec, said: Section) -> Iterator[Problem]:
    if wanted.text and not said.text:
        yield Problem(file, said.line, f'"{name}" is empty. Add a paragraph below the heading.')
    if wanted.items and not said.items:
        yield Problem(file, said.line, f'"{name}" needs a list. Add at least one item.')
    if wanted.answers:
        yield from _answers(file, name, wanted.answers, said)
    elif said.answers:
        yield Problem(file, said.line, f'"{name}" is not a question. Remove its answers.')
    if name == "hints" and len(said.items) != HINT_COUNT:
        yield Problem(file, said.line, WRONG_HINT_COUNT)
    parts = {**wanted.parts, **wanted.may}
    for part in wanted.parts:
        if part not in said.parts:
            yield Problem(file, said.line, f'"{name}" is incomplete. Add "#### {part}" below it.')
    for part, section in said.parts.items():
        if part in parts:
            yield from _phase(file, part, parts[part], section)
        else:
            text = f'"{name}" has no part named "{part}". {suggest_name(part, list(parts))}'
            yield Problem(file, section.line, text)


def _answers(file: str, name: str, wanted: str, said: Section) -> Iterator[Problem]:
    given = "".join(said.answers).replace("?", "")
    letters = ANSWERS[: max(len(given), 2)] if wanted == "*" else wanted
    if given != letters:
        missing = ", ".join(letters)
        text = f'"{name}" needs the answers {missing}, in that order. Write each as "- a. Text".'
        yield Problem(file, said.line, text)
