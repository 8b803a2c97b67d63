"""Database models that remember what each roster import changed, so that it can be undone."""

from typing import Any

from django.db import models

from clusterlab.courses import dates


class RosterImport(models.Model):
    """A confirmed import. It stays after it's undone or expires, so that a course has only one first import."""

    course = models.ForeignKey("courses.Course", on_delete=models.CASCADE, related_name="imports")
    at = models.DateTimeField(default=dates.now)


class ImportedRow(models.Model):
    """What an import did to one student. It's deleted with the student, or once it can't be undone."""

    roster_import = models.ForeignKey(RosterImport, on_delete=models.CASCADE, related_name="rows")
    student = models.ForeignKey(
        "courses.Student", on_delete=models.CASCADE, related_name="imported_rows"
    )
    before: Any = models.JSONField(null=True)
    """The old values of the fields that it changed, or None if it added the student."""
    after: Any = models.JSONField(default=dict)
    """The new values of those fields."""
    was_self_enrolled = models.BooleanField(default=False)
