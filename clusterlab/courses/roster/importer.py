"""Matches a file's students with a course's roster, and saves the result. It never removes anyone."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from itertools import islice, product

from django.db import transaction
from django.db.models import Count, Max
from django.utils.translation import gettext

from clusterlab.courses import change_log, limits
from clusterlab.courses.models import Course, ImportedRow, RosterImport, Staff, Student
from clusterlab.courses.roster import names, revocation, student_ids
from clusterlab.courses.roster.entries import Entry

PROBLEM, UPDATED, NEW, UNCHANGED = OUTCOMES = ("problem", "updated", "new", "unchanged")
FIELDS = ("name", "school_id", "email", "lms_columns")


@dataclass
class Step:
    """What importing one row does."""

    entry: Entry
    problem: str
    student: Student | None = None
    changes: dict[str, object] = field(default_factory=dict)

    @property
    def outcome(self) -> str:
        """One of OUTCOMES."""
        if self.problem:
            return PROBLEM
        if self.student is None:
            return NEW
        return UPDATED if self.changes else UNCHANGED

    @property
    def details(self) -> dict[str, object]:
        """The student's details after the import, or the file's if the row is skipped."""
        if self.problem or self.student is None:
            return {name: getattr(self.entry, name) for name in FIELDS}
        return {name: getattr(self.student, name) for name in FIELDS} | self.changes


def plan_import(course: Course, entries: list[Entry]) -> list[Step]:
    """Decide what to do with each row, without saving anything."""
    students = list(course.all_students.only(*FIELDS, "dropped_at", "course", "is_self_enrolled"))
    steps = [Step(entry, entry.problem) for entry in entries]
    # Each key is tried for every row before the next, so a weak match can't displace a strong one.
    _match(steps, students, lambda each: each.school_id)
    _match(steps, students, lambda each: each.lms_columns.get("ID"))
    _match(steps, students, lambda each: each.email.casefold())
    _match(steps, students, lambda each: each.school_id and (_bare_id(each), _bare_name(each)))
    _match(steps, [each for each in students if each.school_id.isdecimal()], _digits_and_name)
    _match(steps, students, _canvas_id_and_name)
    _match_names(steps, students)
    _flag_similar_ids(steps, students)
    _flag_taken_emails(steps, students)
    room = limits.STUDENTS_MAX - len(students)
    known_names = {_bare_name(each) for each in students}
    for step in steps:
        if step.student and not step.problem:
            _compare(step, step.student, known_names)
        elif not step.problem and (room := room - 1) < 0:
            step.problem = course_is_full()
    _identify_skipped(steps, students)
    return steps


def find_absent(course: Course, steps: list[Step]) -> list[tuple[Student, str]]:
    """Return the enrolled students who have withdrawn, with their status, and then those who aren't in the file."""
    matched = [(step.student.pk, step.entry.withdrawn_as) for step in steps if step.student]
    # A student who changed sections can have a row of each kind.
    present, statuses = {pk for pk, status in matched if not status}, dict(matched)
    students = course.students.only("name", "school_id", "course")
    absent = [(each, statuses.get(each.pk, "")) for each in students if each.pk not in present]
    return sorted(absent, key=lambda pair: not pair[1])


def find_unpadded(course: Course, steps: list[Step]) -> list[Entry]:
    """Return the rows whose new ID is shorter than the roster's usual IDs, if those have leading zeros."""
    ids = [each for each in course.students.values_list("school_id", flat=True) if each.isdecimal()]
    lengths = Counter(map(len, ids))
    usual = max(lengths, key=lambda length: (lengths[length], length), default=0)
    if not any(len(each) == usual and each.startswith("0") for each in ids):
        return []
    return [
        step.entry
        for step in steps
        if not step.problem
        and (step.student is None or "school_id" in step.changes)
        and re.fullmatch(r"[1-9]\d*", step.entry.school_id)
        and len(step.entry.school_id) < usual
    ]


def apply_import(staff: Staff, entries: list[Entry]) -> Counter[str]:
    """Save and log the rows that have no problem, and count the outcomes."""
    course, record = staff.course, RosterImport(course=staff.course)
    version, steps = _version(course), plan_import(course, entries)
    counts = Counter(step.outcome for step in steps)
    while not _save(staff, record, steps, version):
        version, steps = _version(course), plan_import(course, entries)
    if not record.pk and unverified(steps):
        # The file confirms the students who joined by link, even though their details are right.
        _begin(staff, record, steps)
    return counts


def unverified(steps: list[Step]) -> list[Student]:
    """Return the matched students who joined by link. Anyone could have typed their name and ID."""
    matched = (step.student for step in steps if not step.problem)
    return [each for each in matched if each and each.is_self_enrolled]


def replace_unverified_links(course: Course, entries: list[Entry]) -> int:
    """Sign those students out, so that only the link that the instructor sends works. Return how many there are."""
    steps = plan_import(course, entries)
    students = unverified(steps)
    # An address that they typed themselves could be used to request the new link.
    unconfirmed = unverified([step for step in steps if not step.entry.email])
    course.all_students.filter(pk__in=[each.pk for each in unconfirmed]).update(email="")
    revocation.reissue_links(students)
    course.students.filter(pk__in=[each.pk for each in students]).update(is_self_enrolled=False)
    return len(students)


def _version(course: Course) -> object:
    """Return a value that changes whenever a student is added or removed."""
    return course.all_students.aggregate(Count("id"), Max("id"))


@transaction.atomic
def _begin(staff: Staff, record: RosterImport, steps: list[Step]) -> None:
    """Log an import. The first one turns off the join link, which would let anyone add to the school's list."""
    if not staff.course.imports.exists():
        Course.objects.filter(pk=staff.course_id).update(is_open=False)
    record.save()
    counts = Counter(step.outcome for step in steps)
    change_log.record(
        staff, change_log.IMPORTED, after={NEW: counts[NEW], UPDATED: counts[UPDATED]}
    )


def _save(staff: Staff, record: RosterImport, steps: list[Step], version: object) -> bool:
    """Save in short transactions. Stop and return False if someone else changes the roster."""
    course = staff.course
    for outcome in (UPDATED, NEW):
        waiting = (step for step in steps if step.outcome == outcome)
        while batch := list(islice(waiting, limits.ROSTER_BATCH_MAX)):
            with transaction.atomic():
                lock_roster(course)
                if _version(course) != version:
                    return False
                if not record.pk:
                    _begin(staff, record, steps)
                students = [_student(course, step) for step in batch]
                # An upsert is many times faster than bulk_update.
                Student.objects.bulk_create(
                    students, update_conflicts=True, unique_fields=["id"], update_fields=FIELDS
                )
                ImportedRow.objects.bulk_create(
                    _imported_row(record, *pair) for pair in zip(batch, students, strict=True)
                )
                version = _version(course)
    return True


def _student(course: Course, step: Step) -> Student:
    return Student(pk=step.student and step.student.pk, course_id=course.pk, **step.details)


def _imported_row(record: RosterImport, step: Step, saved: Student) -> ImportedRow:
    row = ImportedRow(roster_import=record, student_id=saved.pk, after=step.changes)
    if step.student:
        row.before = {name: getattr(step.student, name) for name in step.changes}
        row.was_self_enrolled = step.student.is_self_enrolled
    return row


def lock_roster(course: Course) -> None:
    """Make other changes to a roster, such as a second click's, wait for this transaction."""
    Course.objects.select_for_update().filter(pk=course.pk).first()


def course_is_full() -> str:
    """Return the message for a student who doesn't fit."""
    message = gettext("The course is full. It can have up to %(n)s students.")
    return str(message % {"n": f"{limits.STUDENTS_MAX:,}"})


def _bare_id(person: Entry | Student) -> str:
    return student_ids.id_key(person.school_id)


def _bare_name(person: Entry | Student) -> str:
    return names.name_key(person.name)


def _digits_and_name(person: Entry | Student) -> tuple[str, str] | None:
    """Return a key that matches S0001234 with 1234, the same cell without its number format."""
    digits = re.sub(r"\D", "", person.school_id).lstrip("0")
    return (digits, _bare_name(person)) if digits else None


def _canvas_id_and_name(person: Entry | Student) -> tuple[str, str] | None:
    """Return a key that finds a student who has Canvas's own number as their student ID."""
    number = person.lms_columns.get("ID") or person.school_id
    return (number, _bare_name(person)) if number else None


def _unmatched(steps: list[Step]) -> list[Step]:
    return [step for step in steps if not step.student and not step.problem]


def _match(
    steps: list[Step], students: list[Student], key: Callable[[Entry | Student], Hashable]
) -> None:
    # Anyone can type any email address, so a student from the roster wins a tie.
    ranked = sorted(students, key=lambda each: not each.is_self_enrolled)
    known = {value: each for each in ranked if (value := key(each))}
    rows = {step.student.pk: step.entry.row for step in steps if step.student}
    for step in _unmatched(steps):
        if student := known.get(key(step.entry)):
            row = rows.setdefault(student.pk, step.entry.row)
            if row == step.entry.row:
                step.student = student
            else:
                step.problem = gettext("This row and row %(n)s match the same student.") % {
                    "n": row
                }


def _match_names(steps: list[Step], students: list[Student]) -> None:
    """Match by name, unless both sides have an ID or both have an email address: those differ."""
    taken = {step.student.pk for step in steps if step.student}
    namesakes: dict[tuple[str, bool, bool], list[Student]] = defaultdict(list)
    for each in students:
        if each.pk not in taken:
            for has_id, has_email in product({False, not each.school_id}, {False, not each.email}):
                namesakes[_bare_name(each), has_id, has_email].append(each)
    waiting = _unmatched(steps)
    rows = Counter(_bare_name(step.entry) for step in waiting)
    for step in waiting:
        name = _bare_name(step.entry)
        found = namesakes[name, bool(step.entry.school_id), bool(step.entry.email)]
        if len(found) == rows[name] == 1:
            step.student = found[0]
        elif found:
            step.problem = gettext(
                "Several students have this name. Give each one a student ID, both on the People tab and in the file."
            )


def _flag_similar_ids(steps: list[Step], students: list[Student]) -> None:
    """Refuse to add 26000 beside 026000."""
    known = {_bare_id(each): each.school_id for each in students}
    for step in _unmatched(steps):
        school_id, key = step.entry.school_id, _bare_id(step.entry)
        if key and known.setdefault(key, school_id) != school_id:
            message = gettext(
                "Another student has the ID %(id)s, which only differs in leading zeros or formatting. Check both IDs."
            )
            step.problem = message % {"id": known[key]}


def _flag_taken_emails(steps: list[Step], students: list[Student]) -> None:
    """Refuse to give a student a classmate's address, where a mail merge would send their sign-in link."""
    # Anyone can type any address, so a student who joined by link doesn't own theirs.
    taken = {each.email.casefold() for each in students if each.email and not each.is_self_enrolled}
    for step in steps:
        entry, student, email = step.entry, step.student, step.entry.email.casefold()
        if student and (
            (email in taken and email != student.email.casefold()) or _is_other(entry, student)
        ):
            step.problem = gettext("Another student already has this email address.")


def _is_other(entry: Entry, student: Student) -> bool:
    """Return whether a row matched a student from the roster who has a different name and a different ID."""
    if student.is_self_enrolled or not (entry.school_id and student.school_id):
        return False
    return _bare_id(entry) != _bare_id(student) and _bare_name(entry) != _bare_name(student)


def _identify_skipped(steps: list[Step], students: list[Student]) -> None:
    """Find the students of skipped rows, so that the preview links to them and doesn't call them missing."""
    by_id = {_bare_id(each): each for each in students if _bare_id(each)}
    by_email = {each.email.casefold(): each for each in students if each.email}
    by_name = defaultdict(list)
    for each in students:
        by_name[_bare_name(each)].append(each)
    for step in steps:
        if step.problem and not step.student:
            entry = step.entry
            step.student = by_id.get(_bare_id(entry)) or by_email.get(entry.email.casefold())
            if not step.student and len(namesakes := by_name[_bare_name(entry)]) == 1:
                is_someone_else = entry.withdrawn_as and entry.school_id and namesakes[0].school_id
                step.student = None if is_someone_else else namesakes[0]


def _compare(step: Step, student: Student, known_names: set[str]) -> None:
    """Note what a row changes. An empty cell never erases anything."""
    entry = step.entry
    if _bare_name(entry) != _bare_name(student):
        if student.is_self_enrolled:
            step.problem = gettext(
                "Someone joined by link with this ID or email, but under a different name. If it’s the same student, correct their name. If not, clear the ID and email on their page. Then import again."
            )
        elif entry.email and student.email and entry.email.casefold() != student.email.casefold():
            step.problem = gettext(
                "This ID belongs to a student with a different name and email address. If it’s the same person, correct their name on their page, and import again."
            )
        elif entry.school_id and _bare_name(entry) in known_names:
            step.problem = gettext(
                "This row has one student’s ID and another student’s name. Check the file. If the name is right, correct it on the student’s page."
            )
    if student.dropped_at:
        step.problem = gettext(
            "This student is marked as dropped. To bring them back, reinstate them on their page."
        )
    for name in FIELDS:
        value = getattr(entry, name)
        if value and value != getattr(student, name):
            step.changes[name] = value
    if names.is_reordering(entry.name, student.name):
        step.changes.pop("name", None)
    is_same_id = _bare_id(entry) == _bare_id(student)
    stored_id = student_ids.unformat(student.school_id)
    if is_same_id and len(entry.school_id) < len(stored_id) and not stored_id.startswith("#"):
        step.changes.pop("school_id", None)
