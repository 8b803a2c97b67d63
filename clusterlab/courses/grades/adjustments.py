"""An instructor's changes to one student's grade: their forms, and how they're saved and logged."""

from datetime import datetime, timedelta
from typing import Any

from django import forms
from django.db import transaction
from django.utils.translation import gettext

from clusterlab.courses import change_log, limits
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import Adjustment, Assignment, Staff, Student


class OverrideForm(forms.Form):
    """Points that replace a computed grade, and the reason."""

    def __init__(self, assignment: Assignment, data: Any = None, **more: Any) -> None:
        super().__init__(data, **more)
        most = scoring.format_points(assignment.points)
        in_range = gettext("Enter a number from 0 to {most}.").format(most=most)
        self.fields["points"] = forms.FloatField(
            label=gettext("Points (out of {most})").format(most=most),
            min_value=0,
            max_value=assignment.points,
            error_messages=dict.fromkeys(
                ("required", "invalid", "min_value", "max_value"), in_range
            ),
        )
        self.fields["note"] = forms.CharField(
            label=gettext("Note"),
            help_text=gettext("Required. The student will see this note."),
            max_length=limits.NOTE_CHARACTERS_MAX,
            widget=forms.Textarea({"rows": 3}),
            error_messages={
                "required": gettext("Write a note that explains the change."),
                "max_length": gettext("Shorten the note to {n} characters or fewer.").format(
                    n=limits.NOTE_CHARACTERS_MAX
                ),
                "null_characters_not_allowed": gettext(
                    "The note contains a character that can’t be saved. Type it again."
                ),
            },
        )


class ExtensionForm(forms.Form):
    """A later due date. Use it with the course's time zone active."""

    def __init__(self, assignment: Assignment, data: Any = None, **more: Any) -> None:
        super().__init__(data, **more)
        self.usual = assignment.due_at
        invalid = gettext("Enter a date and a time.")
        self.fields["due_at"] = forms.DateTimeField(
            label=gettext("New due date"),
            help_text=assignment.course.zone_name,
            widget=forms.DateTimeInput({"type": "datetime-local"}, "%Y-%m-%dT%H:%M"),
            error_messages={
                "required": invalid,
                "invalid": invalid,
                "ambiguous_timezone": gettext(
                    "That time falls during a daylight saving time change. Choose another time."
                ),
            },
        )

    def clean_due_at(self) -> datetime:
        """Accept only a date after the assignment's own."""
        due_at: datetime = self.cleaned_data["due_at"]
        if self.usual is None or due_at <= self.usual:
            raise forms.ValidationError(gettext("Choose a time after the assignment’s due date."))
        if due_at - self.usual > timedelta(limits.EXTENSION_DAYS_MAX):
            raise forms.ValidationError(gettext("That date is too far away. Check the year."))
        return due_at


def adjust(
    staff: Staff, student: Student, assignment: Assignment, action: str, value: Any, note: str = ""
) -> None:
    """Set or clear an override, an excuse or an extension, and log it. Repeating a change does nothing."""
    with transaction.atomic():
        rows = Adjustment.objects.select_for_update()
        adjustment, _ = rows.get_or_create(student=student, assignment=assignment)
        before: object
        if action == change_log.OVERRIDE:
            if (adjustment.points, adjustment.note) == (value, note):
                return
            before = scoring.load_grade(student, assignment).points
            adjustment.points, adjustment.note = value, note
        elif action == change_log.EXCUSE:
            if adjustment.is_excused == value:
                return
            before, adjustment.is_excused = adjustment.is_excused, value
        else:
            if adjustment.due_at == value:
                return
            before, adjustment.due_at = scoring.own_due_date(assignment, adjustment), value
        adjustment.save()
        change_log.record(
            staff, action, before, value, student=student, assignment=assignment, note=note
        )
