"""Class results: attendance, lesson progress, questions and answers."""

import csv
import io
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext

from clusterlab.classroom import pages, polls
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.lessons.actions import UNSURE
from clusterlab.lessons.models import Run
from clusterlab.lessons.registry import all_lessons
from clusterlab.lessons.structure import Step
from clusterlab.lessons.texts import Text, to_plain_text

Fields = dict[str, Any]
FORMULA = ("=", "+", "-", "@", "\t", "\r")
"""What a spreadsheet takes for the beginning of a formula."""


def build_results(room: Classroom, language: str) -> Fields:
    """Return a class's results. `missed` is the index of the question that the most learners got wrong."""
    questions = list(Question.objects.filter(room=room).exclude(stage=Question.EARLY))
    told = [_question(each, language) for each in questions]
    shares = [
        (each["votes"][-1]["share"], place) for place, each in enumerate(told) if each["votes"]
    ]
    ended = room.ended_at or timezone.now()
    return {
        "minutes": round((ended - (room.started_at or room.begun_at)).total_seconds() / 60),
        "members": _members(room, questions),
        "questions": told,
        "missed": min(shares)[1] if shares else None,
    }


def _question(question: Question, language: str) -> Fields:
    said = pages.localize(question.words, language)
    answers = dict(said["answers"])
    right = question.came or question.right
    votes = []
    for round in range(1, question.round + 1):
        spread = polls.tally_votes(question, round)
        if total := sum(spread.values()):
            count = spread.get(right, 0)
            votes.append({"right": count, "of": total, "share": count / total})
    return {
        "text": " ".join(_filled(each, question) for each in said["text"]),
        "key": [f"{letter}: {to_plain_text(text)}" for letter, text in answers.items()],
        "letter": right,
        "right": to_plain_text(answers[right]) if right in answers else "",
        "votes": votes if right else [],
        # Nothing was right or wrong: how many gave each answer is all that there is to say.
        "spread": [] if right else _spread(question, answers),
    }


def _filled(text: Text, question: Question) -> str:
    """Return a text with the names that stood in it when it was asked."""
    step, seen = question.key.partition("/")[0], question.room.values
    values = {f"{of}.{name}": value for of, read in seen.items() for name, value in read.items()}
    values |= seen.get(step, {})
    return "".join(
        str(values.get(piece[1], "…")) if piece[0] == "value" else piece[1] for piece in text
    )


def _spread(question: Question, answers: dict[str, Any]) -> list[Fields]:
    spread = polls.tally_votes(question, question.round)
    said = {letter: to_plain_text(text) for letter, text in answers.items()}
    said |= {UNSURE: gettext("I don’t know")} if spread.get(UNSURE) else {}
    total = sum(spread.values())
    return [
        {"text": text, "count": spread.get(letter, 0), "of": total} for letter, text in said.items()
    ]


def _members(room: Classroom, questions: list[Question]) -> list[Fields]:
    sheet = load_sheet(room)
    lesson = all_lessons().get(sheet.lesson)
    steps = lesson.structure.steps if lesson else []
    members = list(room.members.order_by("name"))
    persons = [each.person_id for each in members]
    runs = {
        run.person_id: run for run in Run.objects.filter(lesson=sheet.lesson, person__in=persons)
    }
    votes: dict[tuple[int, int], str] = {}
    for vote in Vote.objects.filter(question__in=questions).order_by("round"):
        votes[vote.member_id, vote.question_id] = vote.choice
    return [
        _member(each, runs.get(each.person_id), steps)
        | {"answers": [votes.get((each.pk, question.pk), "") for question in questions]}
        for each in members
    ]


def _is_solved(run: Run, step: Step) -> bool:
    """Tell whether somebody has done what a step asks them to do."""
    phases = step.phases()
    tasks = [place for place, phase in enumerate(phases) if phase in ("do", "run")]
    return bool(tasks) and run.phase in phases and phases.index(run.phase) > tasks[-1]


def _member(member: Member, run: Run | None, steps: list[Step]) -> Fields:
    step, is_solved, solved = 0, False, []
    if run is not None:
        # The lab noted when each goal was reached: a class takes everybody on, whether they had or not.
        goals = [each.do is not None and bool(each.do.goal) for each in steps]
        solved = [
            place
            for place, (each, has_goal) in enumerate(zip(steps, goals, strict=True), 1)
            if has_goal and each.id in run.marks
        ]
        ids = [each.id for each in steps]
        step = ids.index(run.step) + 1 if run.step in ids else len(ids)
        is_solved = run.step not in ids or _is_solved(run, steps[step - 1])
    return {
        "name": member.name,
        "seat": member.seat,
        "joined": member.joined_at,
        "left": member.seen_at,
        "minutes": round(member.present_s / 60),
        "step": step,
        "of": len(steps),
        "solved": is_solved,
        "tasks": ", ".join(map(str, solved)),
        "done": run is not None and run.done_at is not None,
    }


def render_csv(room: Classroom, language: str) -> str:
    """Render the results as CSV, escaping user input so that spreadsheets treat it as text."""
    found, out = build_results(room, language), io.StringIO()
    # Excel takes a file for UTF-8 only if it begins so.
    out.write("\ufeff")
    writer = csv.writer(out)
    heads = [
        gettext("name"),
        gettext("seat"),
        gettext("joined at") + " (UTC)",
        gettext("last seen") + " (UTC)",
        gettext("minutes"),
        gettext("step"),
        gettext("total steps"),
        gettext("current task"),
    ]
    writer.writerow(
        [
            escape_formula(each)
            for each in [
                *heads,
                *map(_head, found["questions"]),
                gettext("steps solved"),
            ]
        ]
    )
    for each in found["members"]:
        times = [f"{timezone.localtime(each[name]):%Y-%m-%d %H:%M}" for name in ("joined", "left")]
        solved = gettext("solved") if each["solved"] else gettext("open")
        place = [each["step"], each["of"], solved if each["step"] else ""]
        cells = [each["name"], each["seat"], *times, each["minutes"], *place]
        writer.writerow(
            [escape_formula(str(cell)) for cell in [*cells, *each["answers"], each["tasks"]]]
        )
    return out.getvalue()


def _head(question: Fields) -> str:
    """Return a question with what its letters stand for, and which was right."""
    right = [f"{gettext('Right:')} {question['letter']}"] if question["letter"] else []
    return f"{question['text']} ({' · '.join([*question['key'], *right])})"


def escape_formula(cell: str) -> str:
    """Escape a cell that a spreadsheet would otherwise evaluate as a formula."""
    return f"'{cell}" if cell.startswith(FORMULA) else cell
