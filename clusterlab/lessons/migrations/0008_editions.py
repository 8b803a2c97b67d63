"""Gives editions numbers. The former edition of a lesson is 0, and the one that was current is 1."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Replaces Run.is_former with Run.edition."""

    dependencies = (("lessons", "0007_challenges"),)

    operations = (
        migrations.AddField(
            "run", "edition", models.PositiveSmallIntegerField(default=1, db_default=1)
        ),
        migrations.RunSQL(
            "UPDATE lessons_run SET edition = 0 WHERE is_former",
            "UPDATE lessons_run SET is_former = (edition = 0)",
        ),
        migrations.RemoveField("run", "is_former"),
    )
