"""Undoes a roster import. Students' work and later edits are kept."""

from collections import Counter
from collections.abc import Callable
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Count, Q, QuerySet

from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.models import Course, ImportedRow, RosterImport, Staff, Student
from clusterlab.courses.roster.importer import lock_roster
from clusterlab.courses.roster.student_ids import id_key

NOT_WORK = ("imported_rows", "changes", "ended_sign_ins")
"""Any other record that refers to a student keeps them on the roster."""
UNIQUE: dict[str, Callable[[str], str]] = {"school_id": id_key, "email": str.casefold}
"""The details that two students can't share, and how they're compared."""


def _cutoff() -> datetime:
    return dates.now() - timedelta(days=limits.IMPORT_UNDO_DAYS)


def undoable(course: Course) -> RosterImport | None:
    """Return the latest import that can be undone, with the numbers of students that it `added` and `updated`."""
    imports = course.imports.filter(at__gt=_cutoff(), rows__isnull=False).annotate(
        added=Count("rows", filter=Q(rows__before__isnull=True)),
        updated=Count("rows", filter=Q(rows__before__isnull=False)),
    )
    found: RosterImport | None = imports.order_by("pk").last()
    return found


def list_added(record: RosterImport) -> list[str]:
    """Return the names of the students that an import added."""
    added = record.rows.filter(before__isnull=True).order_by("pk")
    return list(added.values_list("student__name", flat=True))


def forget_expired() -> None:
    """Delete the old details that are no longer needed."""
    ImportedRow.objects.filter(roster_import__at__lte=_cutoff()).delete()


def undo(staff: Staff, record: RosterImport) -> Counter[str]:
    """Undo an import in short transactions. Count the students who were `removed`, `restored` and `kept`."""
    counts = Counter[str]()
    # Added students go first, because one may have an ID or address that someone else gets back.
    for is_added, undo_rows in ((True, _remove), (False, _restore)):
        waiting = record.rows.filter(before__isnull=is_added)
        while waiting.exists():
            with transaction.atomic():
                lock_roster(staff.course)
                rows = list(waiting[: limits.ROSTER_BATCH_MAX])
                students = Student.objects.filter(pk__in=[row.student_id for row in rows])
                # Signing in takes this lock too.
                list(students.select_for_update())
                if rows and not counts:
                    change_log.record(staff, change_log.IMPORT_UNDONE, before=record.at)
                counts += undo_rows(rows, students)
                waiting.filter(pk__in=[row.pk for row in rows]).delete()
    return counts


def _remove(rows: list[ImportedRow], students: QuerySet[Student]) -> Counter[str]:
    unused = students.filter(person=None, signed_in_at=None, extra_time_percent=0)
    for relation in Student._meta.related_objects:
        if relation.name not in NOT_WORK:
            unused = unused.filter(**{f"{relation.name}__isnull": True})
    removed = unused.delete()[1].get(Student._meta.label, 0)
    return Counter(removed=removed, kept=len(rows) - removed)


def _restore(rows: list[ImportedRow], students: QuerySet[Student]) -> Counter[str]:
    counts, by_id = Counter[str](), students.in_bulk()
    roster = Student.objects.filter(course__in=students.values("course")).order_by()
    owners = {
        name: {key(value): pk for value, pk in roster.values_list(name, "pk")}
        for name, key in UNIQUE.items()
    }
    for row in rows:
        student = by_id[row.student_id]
        old = {
            name: value
            for name, value in row.before.items()
            if getattr(student, name) == row.after[name]
        }
        if row.was_self_enrolled and not student.is_self_enrolled and "email" in old:
            # Anyone could have typed the old address, and could use it to request the new link.
            old["email"] = ""
        for name, key in UNIQUE.items():
            value = key(old.get(name, ""))
            if value and owners[name].setdefault(value, student.pk) != student.pk:
                del old[name]
        Student.objects.filter(pk=student.pk).update(**old)
        counts["restored" if len(old) == len(row.before) else "kept"] += 1
    return counts
