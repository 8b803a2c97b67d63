"""Form fields that the course and assignment forms share."""

from datetime import date

from django import forms
from django.core.validators import MaxValueValidator, MinValueValidator
from django.utils.translation import gettext

from clusterlab.courses import limits

FIRST_DAY, LAST_DAY = date(limits.FIRST_YEAR, 1, 1), date(limits.LAST_YEAR, 12, 31)
ERROR_CODES = (
    "required",
    "invalid",
    "invalid_choice",
    "min_value",
    "max_value",
    "max_length",
    "null_characters_not_allowed",
)


def with_error[AnyField: forms.Field](field: AnyField, message: str) -> AnyField:
    """Replace all of Django's error messages for a field with one that says what to enter."""
    field.error_messages = field.error_messages | dict.fromkeys(ERROR_CODES, message)
    return field


class TitleField(forms.CharField):
    """The title of a course or an assignment."""

    def __init__(self, label: str, required: bool = True, help_text: str = "") -> None:
        most = limits.TITLE_CHARACTERS_MAX
        super().__init__(label=label, required=required, help_text=help_text, max_length=most)
        with_error(self, gettext("Enter a title of up to %(n)s characters.") % {"n": most})

    def to_python(self, value: object) -> str:
        """Return the title on one line."""
        return " ".join(super().to_python(value).split())


def day_field(label: str, help_text: str = "") -> forms.DateField:
    """Return an optional date field."""
    attrs = {"type": "date", "min": FIRST_DAY.isoformat(), "max": LAST_DAY.isoformat()}
    field = forms.DateField(
        label=label,
        help_text=help_text,
        required=False,
        input_formats=["%Y-%m-%d"],
        widget=forms.DateInput(attrs, "%Y-%m-%d"),
        validators=[MinValueValidator(FIRST_DAY), MaxValueValidator(LAST_DAY)],
    )
    return with_error(field, day_error())


def day_error() -> str:
    """Return the message for a date that is invalid or out of range."""
    years = {"first": limits.FIRST_YEAR, "last": limits.LAST_YEAR}
    return str(gettext("Enter a date between %(first)s and %(last)s.") % years)


def number_field(label: str, least: int, most: int, help_text: str = "") -> forms.IntegerField:
    """Return an optional field for a whole number."""
    field = forms.IntegerField(
        label=label,
        help_text=help_text,
        required=False,
        # Only the server checks the range. A browser would silently refuse to submit a hidden field.
        validators=[MinValueValidator(least), MaxValueValidator(most)],
    )
    message = gettext("Enter a whole number from %(least)s to %(most)s.")
    return with_error(field, message % {"least": least, "most": most})
