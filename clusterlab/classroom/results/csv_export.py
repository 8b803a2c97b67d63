"""A class's results as a CSV file. Spreadsheets refer to columns by position, so new columns go at the end."""

import csv
import io
import re
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext

Fields = dict[str, Any]
FORMULA = ("=", "+", "-", "@", "\t", "\r")
"""A spreadsheet treats a cell that starts with one of these as a formula."""


class Verbatim(str):
    """A cell that we built ourselves, and that mustn't be escaped."""

    __slots__ = ()


def render_table(results: Fields) -> str:
    """Render the results as CSV, escaping user input so that spreadsheets treat it as text."""
    out = io.StringIO()
    # Excel only reads a file as UTF-8 if it starts with a byte order mark.
    out.write("\ufeff")
    questions = results["questions"]
    rows: list[list[Any]] = [_headings(questions), *(_cells(each) for each in results["members"])]
    for is_shown, heading, key in (
        (results["has_challenge"], gettext("challenge"), "challenge"),
        (results["has_goals"], gettext("Goals reached"), "goals_met"),
    ):
        if is_shown:
            column = [heading, *(each[key] for each in results["members"])]
            rows = [[*row, cell] for row, cell in zip(rows, column, strict=True)]
    csv.writer(out).writerows([escape_formula(cell) for cell in row] for row in rows)
    return out.getvalue()


def _headings(questions: list[Fields]) -> list[str]:
    return [
        gettext("name"),
        gettext("seat"),
        gettext("joined at") + " (UTC)",
        gettext("last seen") + " (UTC)",
        gettext("minutes"),
        gettext("step"),
        gettext("total steps"),
        gettext("current task"),
        *map(_question_heading, questions),
        gettext("steps solved"),
        gettext("score"),
        gettext("possible score"),
        gettext("questions answered"),
        gettext("correct answers"),
        gettext("tasks solved in class"),
        gettext("steps solved with the lesson’s solution"),
        gettext("steps solved by the instructor"),
        gettext("steps disrupted by the instructor"),
        gettext("Opened a copy"),
        gettext("commands by the instructor"),
        gettext("faults from the instructor"),
        *(
            gettext("Vote %(n)s") % {"n": number} + f": {question['text']}"
            for question in questions
            if len(question["rounds"]) > 1
            for number in range(1, len(question["rounds"]) + 1)
        ),
    ]


def _question_heading(question: Fields) -> str:
    """Return a question with what its letters stand for, and which one was right."""
    right = [f"{gettext('Right:')} {question['letter']}"] if question["letter"] else []
    return f"{question['text']} ({' · '.join([*question['key'], *right])})"


def _cells(member: Fields) -> list[object]:
    task = gettext("solved") if member["solved"] else gettext("open")
    return [
        member["name"],
        excel_text(member["seat"]),
        *(f"{timezone.localtime(member[name]):%Y-%m-%d %H:%M}" for name in ("joined", "left")),
        member["minutes"],
        member["step"],
        member["of"],
        task if member["step"] else "",
        *member["answers"],
        member["tasks"],
        member["score"],
        member["possible"],
        member["answered"],
        member["correct"],
        member["tasks_solved"],
        member["solution"],
        member["helped"],
        member["disrupted"],
        1 if member["has_copy"] else "",
        member["work"].instructor_commands,
        member["work"].faults,
        *(
            choice
            for each in member["votes"]
            if len(each["rounds"]) > 1
            for choice in each["rounds"]
        ),
    ]


def escape_formula(cell: object) -> str:
    """Return a cell that a spreadsheet shows as text instead of running it."""
    is_formula = str(cell).startswith(FORMULA) and not isinstance(cell, Verbatim)
    return f"'{cell}" if is_formula else str(cell)


def excel_text(text: str) -> str:
    """Stop Excel from dropping the zeros of an ID or a seat, rounding it, or reading it as a date or a time."""
    is_harmless = re.fullmatch(r"[1-9][0-9]{0,10}", text)
    if not is_harmless and re.fullmatch(r"[0-9][\w./: -]*", text):
        return Verbatim(f'="{text}"')
    return text
