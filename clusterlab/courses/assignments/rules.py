"""The rules that set an assignment apart from practice, and their defaults for new assignments."""

from django import forms
from django.utils.translation import gettext

from clusterlab.courses import limits
from clusterlab.courses.form_fields import number_field, with_error
from clusterlab.courses.models import EXAM, FOR_GRADE, FOR_PRACTICE, LESSONS, TASKS, Assignment

DEFAULT_RULES: dict[str, dict[str, object]] = {
    LESSONS: {"hides_solutions": True},
    TASKS: {"hides_solutions": True, "attempts_max": 3, "checks_max": 5},
    EXAM: {
        "hides_solutions": True,
        "room_code": "",
        "is_roster_only": True,
        "is_single_device": True,
        "closes_lessons": True,
    },
}
"""The Assignment fields that apply to each kind. The model's own defaults turn every rule off."""
ALL_RULES = {name: value for rules in DEFAULT_RULES.values() for name, value in rules.items()}


def purpose_field() -> forms.Field:
    """Return the field that asks whether homework is practice or graded."""
    field = forms.ChoiceField(choices=[(e, e) for e in (FOR_PRACTICE, FOR_GRADE)], required=False)
    return with_error(field, gettext("Choose practice or graded."))


def form_fields() -> dict[str, forms.Field]:
    """Return a form field for each rule."""
    longest = Assignment._meta.get_field("room_code").max_length
    room_code = forms.RegexField(
        r"^\w[\w -]*\Z",
        label=gettext("Room code (optional)"),
        help_text=gettext("Announce it in the room. Students need it to start."),
        required=False,
        strip=True,
        max_length=longest,
        widget=forms.TextInput({"autocomplete": "off"}),
    )
    return {
        "attempts_max": number_field(
            gettext("Attempts per task"),
            1,
            limits.ATTEMPTS_MAX,
            gettext("Leave blank for no limit."),
        ),
        "checks_max": number_field(
            gettext("Checks per attempt"),
            1,
            limits.CHECKS_MAX,
            gettext(
                "A limit also hides the buttons that run kubectl for students. Leave blank to keep those buttons and show results after every change, which lets students guess."
            ),
        ),
        "hides_solutions": forms.BooleanField(label=gettext("Hide solutions"), required=False),
        "room_code": with_error(
            room_code, gettext("Use up to %(n)s letters and digits.") % {"n": longest}
        ),
        "is_roster_only": forms.BooleanField(
            label=gettext("Roster only"),
            help_text=gettext("Students who joined by link need you to admit them."),
            required=False,
        ),
        "is_single_device": forms.BooleanField(
            label=gettext("One device at a time"),
            help_text=gettext("Students can switch devices, and you see when they do."),
            required=False,
        ),
        "closes_lessons": forms.BooleanField(
            label=gettext("Close lessons"),
            help_text=gettext(
                "While a student takes the exam, they can’t open lessons or use labs in other tabs."
            ),
            required=False,
        ),
    }


def set_rules(assignment: Assignment, values: dict[str, object]) -> None:
    """Set the rules that are in `values`, and turn off any that don't apply to the assignment's kind."""
    for name in ALL_RULES:
        value = values.get(name, getattr(assignment, name))
        if not value or name not in DEFAULT_RULES[assignment.kind]:
            value = Assignment._meta.get_field(name).default
        setattr(assignment, name, value)


def set_purpose(assignment: Assignment, purpose: str) -> None:
    """Make homework practice, which has no rules, or graded. Other kinds have no purpose."""
    purpose = purpose if assignment.kind == TASKS else ""
    if purpose != assignment.purpose:
        assignment.purpose = purpose
        assignment.restart_protection()
    if purpose == FOR_PRACTICE:
        set_rules(assignment, dict.fromkeys(ALL_RULES))
