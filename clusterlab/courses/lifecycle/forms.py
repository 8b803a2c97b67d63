"""Forms that create, change and copy a course."""

from datetime import timedelta
from typing import Any

from django import forms
from django.utils.translation import gettext

from clusterlab.courses import dates, limits
from clusterlab.courses.form_fields import FIRST_DAY, LAST_DAY, TitleField, day_field, with_error
from clusterlab.courses.lifecycle.creation import time_zones
from clusterlab.courses.models import Course


class CourseForm(forms.Form):
    """A course's title and time zone."""

    def __init__(self, data: Any = None, **more: Any) -> None:
        super().__init__(data, **more)
        self.fields["title"] = TitleField(gettext("Course title"))
        zone = forms.ChoiceField(
            label=gettext("Time zone"),
            help_text=gettext("Due dates are entered and shown in this time zone."),
            choices=[("", ""), *((name, name.replace("_", " ")) for name in time_zones())],
        )
        self.fields["time_zone"] = with_error(zone, gettext("Choose a time zone from the list."))


class SettingsForm(CourseForm):
    """The settings of an existing course."""

    def __init__(self, data: Any = None, *, course: Course) -> None:
        initial = {"title": course.title, "time_zone": course.time_zone, "is_open": course.is_open}
        super().__init__(data, initial=initial)
        self.fields["time_zone"].help_text = gettext(
            "Changing the time zone doesn’t move existing due dates. They’re just shown in the new time zone."
        )
        self.fields["is_open"] = forms.BooleanField(
            label=gettext("Let new students join with the join link"),
            help_text=gettext("Personal sign-in links work either way."),
            required=False,
        )


class CopyForm(forms.Form):
    """The title of a course's copy, and the date from which its other dates follow."""

    def __init__(self, data: Any = None, *, course: Course) -> None:
        suffix = f" ({gettext('new term')})"
        title = course.title[: limits.TITLE_CHARACTERS_MAX - len(suffix)] + suffix
        super().__init__(data, initial={"title": title})
        self.fields["title"] = TitleField(gettext("Title of the new course"))
        rows = list(course.assignments.values_list("opens_at", "due_at"))
        self.days = [each.astimezone(course.zone).date() for row in rows for each in row if each]
        due = [due_at for _, due_at in rows if due_at]
        first = min(due or [opens_at for opens_at, _ in rows if opens_at], default=None)
        self.first_day = first.astimezone(course.zone).date() if first else None
        if first:
            hint = gettext(
                "In the original course, this date is %(date)s. All dates move by the same number of days and keep their time of day. Pick the same weekday to keep your weekly schedule."
            )
            self.fields["first_day"] = day_field(
                gettext("First due date") if due else gettext("First opening date"),
                hint % {"date": dates.format_time(first, course.zone)},
            )
            self.fields["first_day"].required = True

    def shift(self) -> timedelta:
        """Return how far the dates move."""
        day = self.cleaned_data.get("first_day")
        return day - self.first_day if day and self.first_day else timedelta()

    def clean(self) -> None:
        """Check that every date stays in the range that the assignment form accepts."""
        shift = self.shift()
        if shift and not all(FIRST_DAY - shift <= day <= LAST_DAY - shift for day in self.days):
            self.add_error("first_day", gettext("That moves some dates too far. Check the year."))
