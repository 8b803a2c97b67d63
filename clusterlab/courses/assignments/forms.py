"""The form that creates or edits an assignment. courses/assignment_fields.html renders it."""

from datetime import UTC, datetime, time
from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext

from clusterlab.authoring.registry import unchanged_copies
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.courses import limits
from clusterlab.courses.assignments import content, reuse, rules
from clusterlab.courses.form_fields import TitleField, day_field, number_field, with_error
from clusterlab.courses.grades import categories, lesson_rules, scoring
from clusterlab.courses.models import (
    EXAM,
    FOR_GRADE,
    FOR_PRACTICE,
    LESSONS,
    TASKS,
    Assignment,
    Course,
    LessonRecord,
)
from clusterlab.disclosure import public_solutions
from clusterlab.practice.selection import pick_exam

DEFAULT_TIMES = {"opens": time(0, 0), "due": time(23, 59)}


def has_started(assignment: Assignment) -> bool:
    """Return whether any student has started an assignment."""
    if assignment.kind != LESSONS:
        return bool(assignment.submissions.exists())
    records = LessonRecord.objects.filter(student__course=assignment.course_id)
    return bool(records.filter(lesson__in=assignment.items).exists())


class AssignmentForm(forms.Form):
    """An assignment's content, points and dates. Pass `instance` to edit one."""

    def __init__(
        self, data: Any = None, *, course: Course, instance: Assignment | None = None, **more: Any
    ) -> None:
        super().__init__(data, **more)
        self.course, self.instance = course, instance or Assignment(course=course)
        assigned = instance.items if instance else ()
        self.catalogs = {kind: content.catalog(kind, course, assigned) for kind in (LESSONS, TASKS)}
        self.initial = {"kind": LESSONS, "purpose": FOR_GRADE, **more.get("initial", {})}
        self.initial |= rules.ALL_RULES
        # A browser always sends the text fields. A request without any rule leaves the rules as they are.
        self.has_rules = any(self.add_prefix(name) in self.data for name in rules.ALL_RULES)
        if instance:
            self._load(instance)
        self._add_content_fields()
        self._add_category_field()
        self._add_date_fields()
        self.fields |= rules.form_fields() | {"purpose": rules.purpose_field()}
        if instance and has_started(instance):
            self.fields["kind"].disabled = True
            self.fields[TASKS].disabled = instance.kind == EXAM

    def _load(self, assignment: Assignment) -> None:
        picker = _picker_for(assignment.kind)
        # Assigned items keep their weights, so that editing a task's file doesn't change grades.
        for name in assignment.items:
            item = self.catalogs[picker].get(name) or content.missing_item(name)
            weight = assignment.weights.get(name, 1 if picker == LESSONS else item.weight)
            self.catalogs[picker][name] = item._replace(weight=weight)
        self.initial |= {
            "kind": assignment.kind,
            picker: assignment.items,
            "title": assignment.title,
            "category": assignment.category,
            "points": scoring.format_points(assignment.points),
            "minutes": assignment.minutes or None,
            _late_field_for(assignment.kind): assignment.accepts_late,
            "late_penalty_percent": assignment.late_penalty_percent,
        }
        if assignment.kind == TASKS:
            self.initial["purpose"] = assignment.purpose
        # Practice that becomes graded starts from the default rules.
        if self.initial["purpose"] != FOR_PRACTICE:
            for name in rules.DEFAULT_RULES[assignment.kind]:
                self.initial[name] = getattr(assignment, name) or None
        for name, moment in (("opens", assignment.opens_at), ("due", assignment.due_at)):
            if moment:
                local = moment.astimezone(self.course.zone)
                self.initial[f"{name}_day"] = local.date()
                self.initial[f"{name}_time"] = time(local.hour, local.minute)

    def _add_content_fields(self) -> None:
        kind = forms.ChoiceField(choices=[(each, each) for each in (LESSONS, TASKS, EXAM)])
        self.fields["kind"] = with_error(kind, gettext("Choose what to assign."))
        for picker, items in self.catalogs.items():
            field = forms.MultipleChoiceField(choices=[(n, n) for n in items], required=False)
            self.fields[picker] = with_error(
                field,
                gettext("Something you selected is no longer available. Check your selection."),
            )
        self.fields["minutes"] = number_field(
            gettext("Time limit in minutes"),
            1,
            limits.EXAM_MINUTES_MAX,
            gettext("Leave blank to use the total estimated time for the tasks."),
        )
        self.fields["title"] = TitleField(
            gettext("Title"),
            False,
            gettext("Leave blank to name the assignment after its contents."),
        )
        most = limits.ASSIGNMENT_POINTS_MAX
        points = forms.FloatField(
            label=gettext("Total points"),
            help_text=gettext(
                "Leave blank for 1 point per lesson or project milestone, or the sum of the tasks’ points."
            ),
            required=False,
            min_value=0.01,
            max_value=most,
        )
        self.fields["points"] = with_error(
            points, gettext("Enter a number from 0.01 to %(most)s.") % {"most": most}
        )

    def _add_category_field(self) -> None:
        weights = self.course.category_weights
        field = forms.ChoiceField(
            label=gettext("Category"),
            help_text=gettext(
                "A category’s assignments share its weight by points. A category at 0% doesn’t count."
            ),
            required=False,
            choices=[("", gettext("Match the assignment’s type"))]
            + [
                (name, categories.describe_weights({name: weights.get(name, 0)}))
                for name in categories.LABELS
            ],
        )
        self.fields["category"] = with_error(field, gettext("Choose a category from the list."))

    def _add_date_fields(self) -> None:
        for name, day_label, time_label in (
            ("opens", gettext("Opening date"), gettext("Opening time")),
            ("due", gettext("Due date"), gettext("Due time")),
        ):
            self.fields[f"{name}_day"] = day_field(day_label)
            field = forms.TimeField(
                label=time_label,
                required=False,
                initial=DEFAULT_TIMES[name],
                input_formats=["%H:%M"],
                widget=forms.TimeInput({"type": "time"}, "%H:%M"),
            )
            self.fields[f"{name}_time"] = with_error(field, gettext("Enter a time such as 23:59."))
        # Exams have their own checkbox, because theirs is off by default.
        self.fields["accepts_late"] = forms.BooleanField(
            label=gettext("Accept late work"), required=False
        )
        self.fields["accepts_late_exam"] = forms.BooleanField(
            label=gettext("Let students start after the due date"), required=False
        )
        self.fields["late_penalty_percent"] = number_field(
            gettext("Late penalty (percent)"),
            0,
            100,
            gettext("Deducted once from the points earned after the due date."),
        )

    def selected_kind(self) -> str:
        """Return the kind whose fields the template shows."""
        kind = self["kind"].value()
        return str(kind) if kind in (TASKS, EXAM) else LESSONS

    def has_option_errors(self) -> bool:
        """Return whether a field under More options needs correcting."""
        return not {"late_penalty_percent", "attempts_max", "checks_max"}.isdisjoint(self.errors)

    def pickers(self) -> list[dict[str, Any]]:
        """Return the lists of lessons and tasks for the template."""
        return [
            {"name": name, "field": self[name], "items": list(items.values())}
            for name, items in self.catalogs.items()
        ]

    def public_tasks(self) -> list[content.Item]:
        """Return the tasks whose solutions anyone can read."""
        names = public_solutions(all_tasks())
        names |= unchanged_copies(self.catalogs[TASKS], names)
        return [item for name, item in self.catalogs[TASKS].items() if name in names]

    def reused_tasks(self) -> dict[str, list[tuple[content.Item, list[str]]]]:
        """Return the tasks that homework or an exam would share with the other kind, and where they are."""
        others, items = self.course.assignments.exclude(pk=self.instance.pk), self.catalogs[TASKS]
        return {
            kind: [
                (items[name], titles)
                for name, titles in reuse.conflicting_uses(kind, others).items()
                if name in items
            ]
            for kind in reuse.COUNTERPARTS
        }

    def has_public_challenges(self) -> bool:
        """Return whether anyone can read the solutions of the bundled lessons' challenges."""
        return not settings.HIDE_SOLUTIONS

    def balanced_exam(self) -> str:
        """Return the names of tasks that cover the CKAD topics in proportion, separated by spaces."""
        return " ".join(pick_exam(None))

    def clean(self) -> dict[str, Any]:
        """Check the fields that apply to the chosen kind, and combine dates with their times."""
        data: dict[str, Any] = self.cleaned_data
        if not self.course.category_weights:
            # The page only offers categories in a course that weights them.
            data["category"] = self.instance.category
        kind = data.get("kind", LESSONS)
        picker = _picker_for(kind)
        data["accepts_late"] = data[_late_field_for(kind)]
        is_practice = kind == TASKS and data.get("purpose") == FOR_PRACTICE
        own_rules = {} if is_practice else rules.DEFAULT_RULES[kind]
        is_shown = {
            LESSONS: picker == LESSONS,
            TASKS: picker == TASKS,
            "minutes": kind == EXAM,
            "purpose": kind == TASKS,
            "late_penalty_percent": data["accepts_late"],
            **{name: name in own_rules for name in rules.ALL_RULES},
        }
        for name in is_shown:
            if not is_shown[name]:
                self.errors.pop(name, None)
        self._refuse_locked_changes()
        if picker in data:
            self._clean_items(picker)
        opens = data["opens_at"] = self._clean_moment("opens", self.instance.opens_at)
        due = data["due_at"] = self._clean_moment("due", self.instance.due_at)
        if opens and due and due <= opens:
            self.add_error("due_day", gettext("The due date must be after the opening date."))
        if kind == EXAM and not opens and self._needs_opening() and "opens_day" not in self.errors:
            self.add_error("opens_day", gettext("Choose when the exam opens."))
        return data

    def _needs_opening(self) -> bool:
        """An exam that was created without an opening time can stay that way."""
        return self.has_rules and (self.instance.kind != EXAM or self.instance.opens_at is not None)

    def _refuse_locked_changes(self) -> None:
        """A page that was loaded before the first student started can still send these fields."""
        message = gettext("A student has started, so you can no longer change this.")
        kind, tasks = self["kind"], self[TASKS]
        if kind.field.disabled and kind.data and kind.data != kind.initial:
            self.add_error("kind", message)
        if tasks.field.disabled and tasks.data and set(tasks.data) != set(tasks.initial):
            self.add_error(TASKS, message)

    def _clean_items(self, picker: str) -> None:
        chosen = set(self.cleaned_data[picker])
        items = [item for name, item in self.catalogs[picker].items() if name in chosen]
        self.cleaned_data["items"] = items
        most = limits.ASSIGNMENT_ITEMS_MAX
        if len(items) > most:
            self.add_error(picker, gettext("Select no more than %(most)s.") % {"most": most})
        elif not items and picker == LESSONS:
            self.add_error(picker, gettext("Select at least one lesson."))
        elif not items:
            self.add_error(picker, gettext("Select at least one task."))
        elif self.cleaned_data.get("kind") == EXAM and not self.fields[picker].disabled:
            message = gettext(
                "“%(title)s” starts from an earlier job’s solution, so it can’t be on an exam. Assign it as homework."
            )
            for later in (each for each in items if each.name in SHOP_JOB_NAMES[1:]):
                self.add_error(picker, message % {"title": later.title})

    def _clean_moment(self, name: str, current: datetime | None) -> datetime | None:
        day = self.cleaned_data.get(f"{name}_day")
        if day is None:
            return None
        at = self.cleaned_data.get(f"{name}_time") or DEFAULT_TIMES[name]
        if current and (day, at) == (self[f"{name}_day"].initial, self[f"{name}_time"].initial):
            # The form shows neither seconds nor which of two repeated hours is meant.
            return current
        zone = self.course.zone
        moment = datetime.combine(day, at, zone).astimezone(UTC)
        if moment.astimezone(zone).time() != at:
            self.add_error(
                f"{name}_time",
                gettext(
                    "That time doesn’t exist because of daylight saving time. Choose another time."
                ),
            )
        return moment

    def build(self) -> Assignment:
        """Return the assignment with the form's values, without saving it."""
        data, assignment = self.cleaned_data, self.instance
        kind, items = data["kind"], data["items"]
        weights = {each.name: each.weight for each in items}
        earlier = assignment.items if assignment.kind == LESSONS else []
        added = lesson_rules.with_challenges(name for name in weights if name not in earlier)
        kept = [name for name in assignment.challenges if name in weights]
        assignment.challenges = kept + added if kind == LESSONS else []
        # An exam that has started numbers its tasks in this order.
        if set(weights) != set(assignment.items):
            assignment.items = list(weights)
        assignment.course, assignment.kind, assignment.weights = self.course, kind, weights
        assignment.category = data["category"]
        assignment.title = data["title"] or content.default_title(kind, items)
        points = data["points"] or min(sum(weights.values()), limits.ASSIGNMENT_POINTS_MAX)
        assignment.points = round(points, 2)
        assignment.opens_at, assignment.due_at = data["opens_at"], data["due_at"]
        assignment.accepts_late = data["accepts_late"]
        assignment.late_penalty_percent = data.get("late_penalty_percent") or 0
        estimate = min(sum(each.minutes for each in items) or 1, limits.EXAM_MINUTES_MAX)
        assignment.minutes = (data["minutes"] or estimate) if kind == EXAM else 0
        rules.set_rules(assignment, data if self.has_rules else {})
        if self.add_prefix("purpose") in self.data:
            rules.set_purpose(assignment, data.get("purpose", ""))
        elif assignment.purpose == FOR_PRACTICE and any(map(data.get, rules.DEFAULT_RULES[TASKS])):
            # A program has set a rule, which the form wouldn't show for practice.
            rules.set_purpose(assignment, "")
        return assignment

    def save(self) -> Assignment:
        """Save the assignment and return it. Untitled exams are numbered from the second one."""
        assignment = self.build()
        if assignment.kind == EXAM and not self.cleaned_data["title"]:
            others = self.course.assignments.exclude(pk=assignment.pk)
            taken, title, number = set(others.values_list("title", flat=True)), assignment.title, 1
            while assignment.title in taken:
                number += 1
                assignment.title = f"{title} {number}"
        assignment.save()
        return assignment


def _picker_for(kind: str) -> str:
    return LESSONS if kind == LESSONS else TASKS


def _late_field_for(kind: str) -> str:
    return "accepts_late_exam" if kind == EXAM else "accepts_late"
