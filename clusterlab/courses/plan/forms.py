"""The forms that make up the Assignments tab."""

import json
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from django import forms
from django.utils.translation import gettext

from clusterlab.courses import limits
from clusterlab.courses.assignments import rules
from clusterlab.courses.assignments.content import Item
from clusterlab.courses.form_fields import (
    FIRST_DAY,
    LAST_DAY,
    TitleField,
    day_error,
    day_field,
    number_field,
    with_error,
)
from clusterlab.courses.grades import categories, scoring
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.models import EXAM, Assignment, Course
from clusterlab.courses.plan import sample

MINUTE = "%Y-%m-%dT%H:%M"
DATES = ("opens_at", "due_at")


class StartForm(forms.Form):
    """The day on which the sample plan starts, and the time at which the class meets."""

    def __init__(self, data: Any = None, has_weights: bool = False) -> None:
        super().__init__(data)
        hint = gettext(
            "Each week’s work opens on this weekday, and is due the night before the next week starts."
        )
        self.fields["start"] = day_field(gettext("First day of class"), hint)
        self.fields["start"].required = True
        field = forms.TimeField(
            label=gettext("Class time"),
            help_text=gettext("The two exams open at this time."),
            required=False,
            initial=sample.CLASS_TIME,
            input_formats=["%H:%M"],
            widget=forms.TimeInput({"type": "time"}, "%H:%M"),
        )
        self.fields["time"] = with_error(field, gettext("Enter a time such as 23:59."))
        self.fields["purpose"] = rules.purpose_field()
        self.fields["uses_weights"] = forms.BooleanField(
            label=gettext("Use the plan’s weights"),
            help_text=categories.describe_weights(sample.WEIGHTS),
            required=False,
            initial=not has_weights,
        )

    def clean(self) -> None:
        """Check that the last week is in range too."""
        if self.cleaned_data.get("start", FIRST_DAY) > LAST_DAY - timedelta(
            weeks=len(sample.WEEKS)
        ):
            self.add_error("start", gettext("That moves some dates too far. Check the year."))


class ShiftForm(forms.Form):
    """Moves every date from a certain day on."""

    use_required_attribute = False

    def __init__(self, data: Any, weeks: list[tuple[str, str]]) -> None:
        super().__init__(data, initial={"amount": 1})
        self.fields["since"] = with_error(
            day_field(gettext("Move all dates from")), gettext("Choose the first week to move.")
        )
        self.fields["since"].widget = forms.Select(choices=[("", gettext("Choose a week")), *weeks])
        self.fields["amount"] = number_field(gettext("How far"), 1, limits.SHIFT_MAX)
        self.fields["since"].required = self.fields["amount"].required = True
        units = {
            7: gettext("weeks later"),
            -7: gettext("weeks earlier"),
            1: gettext("days later"),
            -1: gettext("days earlier"),
        }
        self.fields["unit"] = forms.TypedChoiceField(
            label=gettext("Direction"), choices=units, coerce=int
        )

    @property
    def distance(self) -> timedelta:
        """How far the dates move."""
        return timedelta(days=self.cleaned_data["amount"] * self.cleaned_data["unit"])


class TrackedForm(forms.Form):
    """Remembers what its page first showed, so that saving an old page doesn't undo a colleague's edits."""

    def __init__(self, data: Any, prefix: str, initial: dict[str, str]) -> None:
        super().__init__(
            data,
            prefix=prefix,
            initial=initial | {"shown": json.dumps(list(initial.values()), ensure_ascii=False)},
        )
        self.fields["shown"] = forms.Field(widget=forms.HiddenInput, required=False)
        self.shown = initial
        with suppress(TypeError, ValueError, RecursionError):
            self.shown = dict(zip(initial, json.loads(self["shown"].data), strict=True))

    def is_edited(self, name: str) -> bool:
        """Return whether the instructor changed a field."""
        return self[name].data not in (None, self.shown[name])


class WeightsForm(TrackedForm):
    """Each category's percentage of the total."""

    def __init__(self, data: Any, course: Course) -> None:
        stored = {
            name: scoring.format_points(each) for name, each in course.category_weights.items()
        }
        super().__init__(data, "weight", dict.fromkeys(categories.WEIGHTED, "") | stored)
        for name in categories.WEIGHTED:
            field = forms.FloatField(
                label=categories.label(name), required=False, min_value=0, max_value=100
            )
            field.widget.attrs["data-weight"] = name
            self.fields[name] = with_error(
                field, gettext("Enter a number from 0 to {most}.").format(most=100)
            )

    @property
    def weights(self) -> dict[str, float]:
        """The weights that aren't zero."""
        entered = {name: round(self.cleaned_data.get(name) or 0, 2) for name in categories.WEIGHTED}
        return {name: weight for name, weight in entered.items() if weight}

    def clean(self) -> None:
        """Check that the weights are complete, if there are any."""
        if not self.errors and (total := round(sum(self.weights.values()), 2)) not in (0, 100):
            message = gettext(
                "The weights add up to %(total)s. Make them add up to 100, or clear them all."
            )
            self.add_error(None, message % {"total": scoring.format_points(total)})


class LocalTimeField(forms.Field):
    """A date and time without a time zone."""

    widget = forms.TextInput({"type": "datetime-local", "max": f"{LAST_DAY}T23:59"})

    def to_python(self, value: str | None) -> datetime | None:
        """Parse what a browser sends."""
        try:
            local = datetime.strptime(value, MINUTE) if value else None
        except ValueError:
            raise forms.ValidationError(gettext("Enter a date and a time.")) from None
        if local and not FIRST_DAY <= local.date() <= LAST_DAY:
            raise forms.ValidationError(day_error())
        return local


class RowForm(TrackedForm):
    """One assignment in the grid. Once it's valid, `changes` has the fields to save."""

    def __init__(
        self, data: Any, assignment: Assignment, shift: ShiftForm, catalog: dict[str, Item]
    ) -> None:
        self.assignment, self.shift, self.zone = assignment, shift, assignment.course.zone
        self.titles = [catalog[name].title for name in assignment.items if name in catalog]
        self.missing = [name for name in assignment.items if name not in catalog]
        self.changes: dict[str, Any] = {}
        initial = {
            "title": assignment.title,
            "category": categories.category_of(assignment),
            "points": scoring.format_points(assignment.points),
        }
        for name in DATES:
            moment = getattr(assignment, name)
            initial[name] = moment.astimezone(self.zone).strftime(MINUTE) if moment else ""
        # An assignment that was added after the page loaded isn't in the request.
        is_sent = data is not None and f"{assignment.pk}-title" in data
        super().__init__(data if is_sent else None, str(assignment.pk), initial)
        most = limits.ASSIGNMENT_POINTS_MAX
        points = forms.FloatField(label=gettext("Points"), min_value=0.01, max_value=most)
        self.fields.update(
            title=TitleField(gettext("Title")),
            category=forms.ChoiceField(
                label=gettext("Category"),
                choices=[(name, categories.label(name)) for name in categories.LABELS],
            ),
            opens_at=LocalTimeField(label=gettext("Opening date"), required=False),
            due_at=LocalTimeField(label=gettext("Due date"), required=False),
            points=with_error(
                points, gettext("Enter a number from 0.01 to %(most)s.") % {"most": most}
            ),
            delete=forms.BooleanField(label=gettext("Delete"), required=False),
        )
        for field in self.visible_fields():
            field.field.widget.attrs["aria-label"] = f"{field.label}: {assignment.title}"

    def clean_points(self) -> float:
        """Round as the assignment's own form does."""
        return round(float(self.cleaned_data["points"]), 2)

    def clean(self) -> None:
        """Work out the changes, and check the dates that result from them."""
        if self.errors:
            return
        data, assignment = self.cleaned_data, self.assignment
        if data["delete"]:
            if trash.running_exams(assignment).exists():
                self.add_error(
                    "title",
                    gettext("Students are taking this exam. To delete it anyway, choose Edit."),
                )
            return
        self.changes = {name: data[name] for name in self.shown if self.is_edited(name)}
        for name in DATES:
            self._clean_date(name, data[name])
        if self.errors or not self.changes.keys() & DATES:
            return
        opens, due = (self.changes.get(name, getattr(assignment, name)) for name in DATES)
        if assignment.kind == EXAM and assignment.opens_at and not opens:
            self.add_error("opens_at", gettext("An exam needs an opening date."))
        elif opens and due and due <= opens:
            self.add_error("due_at", gettext("The due date must be after the opening date."))

    def _clean_date(self, name: str, local: datetime | None) -> None:
        if local is None:
            return
        if self.shift.is_valid() and local.date() >= self.shift.cleaned_data["since"]:
            # Shifting what the page shows, rather than what is stored, makes a double click harmless.
            local += self.shift.distance
            self.changes[name] = local.replace(tzinfo=self.zone).astimezone(UTC)
            if not FIRST_DAY <= local.date() <= LAST_DAY:
                self.add_error(name, gettext("That moves some dates too far. Check the year."))
            elif self.initial[name] not in (self.shown[name], local.strftime(MINUTE)):
                self.add_error(
                    name,
                    gettext(
                        "This date has changed since you opened the page. Open the Assignments tab again."
                    ),
                )
        elif name in self.changes:
            self.changes[name] = local.replace(tzinfo=self.zone).astimezone(UTC)
            if self.changes[name].astimezone(self.zone).time() != local.time():
                self.add_error(
                    name,
                    gettext(
                        "That time doesn’t exist because of daylight saving time. Choose another time."
                    ),
                )
