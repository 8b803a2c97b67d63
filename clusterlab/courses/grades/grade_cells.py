"""Renders the gradebook's rows. A template loop is too slow for thousands of cells."""

from collections.abc import Mapping, Sequence
from html import escape
from typing import NamedTuple

from django.utils.safestring import SafeString
from django.utils.translation import gettext, ngettext, pgettext

from clusterlab.courses.grades import flags
from clusterlab.courses.grades import scoring as grades
from clusterlab.courses.grades.scoring import Grade
from clusterlab.courses.models import EXAM, Assignment, Course, Meeting, Student

Column = Assignment | Meeting


class Row(NamedTuple):
    """A student, their grades in the order of the assignments, and their total percentage."""

    student: Student
    grades: list[Grade]
    total: float | None


def _symbol(symbol: str, meaning: str, tone: str) -> str:
    return (
        f'<span class="{tone}" role="img" aria-label="{meaning}" title="{meaning}">{symbol}</span>'
    )


class CellWriter:
    """Writes cells as HTML in the active language. It looks each translation up once."""

    def __init__(self) -> None:
        self.states = {
            grades.NOT_STARTED: _symbol("–", gettext("Not started"), "is-quiet"),
            grades.MISSING: f'<span class="is-bad">{pgettext("a grade", "missing")}</span>',
            grades.GRADING: f'<span class="is-quiet">{gettext("Being graded")}</span>',
            grades.EXCUSED: f'<span class="is-quiet">{gettext("excused")}</span>',
        }
        self.exam_states = self.states | {
            grades.GRADING: f'<span class="is-quiet">{gettext("not graded yet")}</span>'
        }
        self.overdue = f'<span class="is-bad">{gettext("{score}, overdue")}</span>'
        self.late = f'<span class="is-late">{gettext("{score} late")}</span>'
        self.so_far = gettext("{score} so far")
        self.extra_time = gettext("+{percent} time")
        self.extension = gettext("extension")
        self.outage = gettext("{minutes} min outage")
        self.needs_review = f' <small class="is-bad">· {gettext("needs review")}</small>'
        self.overridden = _symbol("✎", gettext("Overridden"), "is-override")
        self.attendance = (
            f'<span class="is-quiet">{gettext("absent")}</span>',
            _symbol("✓", gettext("Present"), "is-present"),
        )

    def grade(self, student: Student, assignment: Assignment, grade: Grade) -> str:
        """Return a grade with any exceptions that apply to it."""
        states = self.exam_states if assignment.kind == EXAM else self.states
        text = states.get(grade.state) or self._score(assignment, grade)
        if assignment.kind == EXAM and student.extra_time_percent:
            extra_time = self.extra_time.format(percent=f"{student.extra_time_percent}%")
            text += f" <small>· {extra_time}</small>"
        if grade.due_at != assignment.due_at:
            text += f" <small>· {self.extension}</small>"
        return text

    def _score(self, assignment: Assignment, grade: Grade) -> str:
        if grade.is_overridden:
            return f"{grades.format_points(grade.points)} {self.overridden}"
        score = grades.format_points(grade.points)
        if grade.state == grades.OVERDUE:
            return self.overdue.format(score=f"{score}/{grades.format_points(assignment.points)}")
        if grade.is_late:
            return self.late.format(score=score)
        return score if grade.state == grades.DONE else self.so_far.format(score=score)


def render_rows(
    course: Course,
    rows: Sequence[Row],
    assignments: Sequence[Assignment],
    columns: Sequence[Column],
    present: set[tuple[int, int]],
    outages: Mapping[tuple[int, int], int],
    ungraded: set[tuple[Student, Assignment]],
) -> SafeString:
    """Return the table's body. `present` holds the student ID and meeting ID of each attendance.

    `outages` holds the minutes for which an exam's clock stopped, by student ID and assignment ID.
    """
    writer, url, html = CellWriter(), escape(course.url), []
    students = [row.student for row in rows]
    flagged = flags.load_flags(students, assignments)
    hints = flags.count_hints(students, assignments)
    hint_notes = {n: ngettext("%(n)s hint", "%(n)s hints", n) % {"n": n} for n in {*hints.values()}}
    for student, own, total in rows:
        by_assignment = {each.id: grade for each, grade in zip(assignments, own, strict=True)}
        html.append(
            f'<tr><th scope="row"><a href="{url}/people/{student.id}">{escape(student.name)}'
            f" <small>{escape(student.school_id)}</small></a></th>"
        )
        for column in columns:
            if isinstance(column, Meeting):
                path = f"classes/{column.id}"
                text = writer.attendance[(student.id, column.id) in present]
            else:
                path = f"grades/{student.id}/{column.id}"
                text = writer.grade(student, column, by_assignment[column.id])
                if (student, column) in ungraded:
                    text += writer.needs_review
                if count := hints[student.id, column.id]:
                    text += f" <small>· {hint_notes[count]}</small>"
                for flag in flagged.get((student.id, column.id), ()):
                    text += f' <small class="is-late">· {gettext(flag)}</small>'
                if minutes := outages.get((student.id, column.id)):
                    text += f" <small>· {writer.outage.format(minutes=minutes)}</small>"
            html.append(f'<td><a href="{url}/{path}">{text}</a></td>')
        html.append(f"<td>{grades.format_percent(total)}</td></tr>\n")
    return SafeString("".join(html))
