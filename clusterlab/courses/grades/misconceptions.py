"""Finds a course's most common wrong answers, in predictions and in votes in class."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from django.db.models import Count
from django.utils.translation import get_language

from clusterlab.classroom.models import Question, Vote
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content.lessons.registry import all_lessons, edition_with
from clusterlab.content.sheets.cues import localize
from clusterlab.content.texts import Text, to_plain_text
from clusterlab.courses.models import Course, LessonRecord
from clusterlab.lessons.runs.actions import UNSURE


class Mistake(NamedTuple):
    """What went wrong, and where."""

    source: str
    """The title of the lesson or live class."""
    lesson: str
    """The name of a lesson that teaches this, or ""."""
    text: Text
    """The question."""
    wrong: Text
    """The most common wrong answer."""
    right: Text


class Finding(NamedTuple):
    """A mistake, how many students made it, and how many could have."""

    mistake: Mistake
    students: int
    out_of: int


Tally = tuple[int, int, Callable[[], Mistake | None]]
"""A finding's numbers, and a function that describes it. Describing is slow, so only the top ones are."""


def most_common(course: Course, count: int) -> list[Finding]:
    """Return the mistakes that the most students made, with at most one for each question."""
    tallies = [*_predictions(course), *_votes(course)]
    found: dict[tuple[str, str], Finding] = {}
    for students, out_of, describe in sorted(tallies, key=lambda each: (-each[0], each[1])):
        if mistake := describe():
            # A vote in class also answers the lesson's prediction.
            key = mistake.lesson, to_plain_text(mistake.text)
            found.setdefault(key, Finding(mistake, students, out_of))
        if len(found) == count:
            break
    return list(found.values())


def _predictions(course: Course) -> Iterator[Tally]:
    started: Counter[str] = Counter()
    choices: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    records = LessonRecord.objects.filter(student__course=course, student__dropped_at=None)
    for lesson, wrong, count in records.values_list("lesson", "wrong_answers").annotate(
        Count("id")
    ):
        started[lesson] += count
        for step, choice in wrong.items():
            choices[lesson, step][choice] += count
    for (lesson, step), counts in choices.items():
        choice, _ = counts.most_common(1)[0]
        yield counts.total(), started[lesson], partial(_prediction, lesson, step, choice)


def _prediction(name: str, step_id: str, choice: str) -> Mistake | None:
    lesson = all_lessons().get(name)
    lesson = lesson and edition_with(lesson, f"{step_id}/predict")
    step = lesson.structure.step(step_id) if lesson else None
    if lesson is None or step is None or step.predict is None:
        return None
    words = lesson.words[get_language()]
    section = words.steps[step_id].parts["predict"]
    if choice not in section.answers:
        return None
    texts = (_join(section.text), section.answers[choice], section.answers[step.predict.right])
    return Mistake(words.title, name, *map(without_values, texts))


def _votes(course: Course) -> Iterator[Tally]:
    votes = Vote.objects.filter(
        question__room__meeting__course=course, round=1, member__removed=False
    )
    rows = votes.values_list("question", "question__came", "question__right", "choice")
    voted: Counter[int] = Counter()
    choices: dict[int, Counter[str]] = defaultdict(Counter)
    for question, came, right, choice, count in rows.annotate(Count("id")):
        voted[question] += count
        if (came or right) and choice not in (came or right, UNSURE):
            choices[question][choice] = count
    for question, counts in choices.items():
        choice, _ = counts.most_common(1)[0]
        yield counts.total(), voted[question], partial(_vote, question, choice)


def _vote(question_id: int, choice: str) -> Mistake | None:
    question = Question.objects.select_related("room__meeting").get(id=question_id)
    words = localize(question.words, get_language())
    answers, right = dict(words["answers"]), question.came or question.right
    if choice not in answers or right not in answers:
        return None
    lesson = load_sheet(question.room).lesson
    texts = (_join(words["text"]), answers[choice], answers[right])
    title = question.room.meeting.title
    return Mistake(title, lesson if lesson in all_lessons() else "", *map(without_values, texts))


def _join(paragraphs: list[Text]) -> Text:
    return [piece for each in paragraphs for piece in (["text", " "], *each)][1:]


def without_values(text: Text) -> Text:
    """Replace the values that differ between students' labs with an ellipsis."""
    return [["text", "…"] if piece[0] == "value" else piece for piece in text]
