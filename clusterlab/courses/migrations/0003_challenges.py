"""Adds challenges. Assignments that already exist don't require any."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds an assignment's challenges, and the time at which a student passed one."""

    dependencies = (("courses", "0002_revocation"), ("lessons", "0007_challenges"))

    operations = (
        migrations.AddField(
            "assignment", "challenges", models.JSONField(default=list, db_default=[])
        ),
        migrations.AddField("lessonrecord", "passed_at", models.DateTimeField(null=True)),
    )
