"""Lesson linter: checks for valid conditions, short texts, and answers that give nothing away."""

import re
from collections.abc import Iterable, Iterator

from clusterlab.content import limits
from clusterlab.content.glossary_patterns import TERM_PATTERNS
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.schema import Step
from clusterlab.content.problems import Problem
from clusterlab.content.texts import Section, Text, to_plain_text
from simulation.lab.conditions import expressions

QUESTIONS = ("recall", "predict", "see")
LISTS = ("hints", "terms", "also", "times", "simplified")
"""The only sections whose list items the page shows, apart from answers."""


def lint_lesson(lesson: Lesson) -> Iterator[Problem]:
    """Yield the problems that can be found without playing the lesson."""
    for path, source in lesson.conditions.items():
        for wrong in expressions.check_expression(source):
            rest = source.splitlines()[wrong.line - 1][wrong.column - 1 :]
            text = f"Invalid expression at {rest!r}: {wrong.text}"
            yield lesson.problem(text, *path)
    for language in lesson.languages:
        words = lesson.words[language]
        file = f"{lesson.folder.name}/{language}.md"
        for step in lesson.structure.steps:
            for phase, said in words.steps[step.id].parts.items():
                place = f"{step.id}/{phase}"
                yield from _lengths(file, language, place, said)
                yield from _lost_markup(file, phase, said)
                if phase in QUESTIONS:
                    yield from _fairness(file, step, phase, said)


# --- short


def length(text: Text, language: str) -> int:
    """Return how long a text is to read: in words, or in Korean characters."""
    said = to_plain_text(text)
    return len(re.sub(r"\s", "", said)) if language == "ko" else len(said.split())


def _lengths(file: str, language: str, place: str, said: Section) -> Iterator[Problem]:
    most, unit = (
        (limits.TEXT_LETTERS_MAX, "characters")
        if language == "ko"
        else (limits.TEXT_WORDS_MAX, "words")
    )
    count = sum(length(text, language) for text in said.text)
    if count > most:
        yield Problem(
            file, said.line, f'"{place}" has {count} {unit}. Shorten it to {most} or fewer.'
        )
    for name, part in said.parts.items():
        yield from _lengths(file, language, f"{place}/{name}", part)


# --- shown as written


def _lost_markup(file: str, name: str, section: Section) -> Iterator[Problem]:
    """Find Markdown that the page would drop or show raw. The lesson still loads."""
    if section.items and name not in LISTS:
        message = (
            f'"{name}" cannot show this list item: "{to_plain_text(section.items[0])}". Write it as a '
            "paragraph. If it starts with a number, escape the period: 3\\."
        )
        yield Problem(file, section.line, message)
    for text in (*section.text, *section.answers.values(), *section.items):
        if any(kind != "code" and "**" in content for kind, content, *_ in text):
            message = (
                f'"{name}" would show ** instead of bold text. Put a pair of ** directly around '
                "the words, or use `backticks` for literal asterisks."
            )
            yield Problem(file, section.line, message)
    for part, child in section.parts.items():
        yield from _lost_markup(file, part, child)


# --- glossary terms


def learned_terms(lessons: Iterable[Lesson], language: str) -> set[str]:
    """Return the glossary terms that a learner knows after these lessons."""
    known: set[str] = set()
    for each in lessons:
        known |= set(each.structure.earned)
        written_in = each.only_in or language
        for step in each.words[written_in].steps.values():
            terms = step.parts.get("rule", Section(0)).parts.get("terms", Section(0))
            known |= {term for text in terms.items for term in _used(text, written_in)}
    return known


def _used(text: Text, language: str) -> Iterator[str]:
    """Return the terms of the glossary in a text, as the page finds them; the longest first."""
    said = "\n".join(piece[1] for piece in text if piece[0] in ("text", "strong"))
    patterns = sorted(
        (
            (spelling[language], term)
            for term, spelling in TERM_PATTERNS.items()
            if language in spelling
        ),
        key=lambda each: -len(each[0]),
    )
    for pattern, term in patterns:
        whole = rf"(?<![\w-])(?:{pattern})" + ("" if language == "ko" else r"(?![\w-])")
        said, count = re.subn(whole, "\n", said)
        if count:
            yield term


# --- fair


def _fairness(file: str, step: Step, phase: str, said: Section) -> Iterator[Problem]:
    """Answers of about the same length: a right one that is by far the longest gives itself away."""
    sizes = {letter: len(to_plain_text(text)) for letter, text in said.answers.items()}
    if not sizes:
        return
    longest = max(sizes.values())
    if longest > limits.ANSWER_LETTERS_MAX:
        text = f"An answer has {longest} characters. Shorten it to {limits.ANSWER_LETTERS_MAX} or fewer."
        yield Problem(file, said.line, text)
    right = getattr(getattr(step, phase), "right", "")
    others = [size for letter, size in sizes.items() if letter != right]
    if right in sizes and sizes[right] > limits.RIGHT_ANSWER_LONGER_MAX * max(others):
        text = f"Answer {right} is by far the longest, which gives it away. Even out the lengths."
        yield Problem(file, said.line, text)
