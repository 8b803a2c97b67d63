"""Renames the background job that a run waits for. Its column keeps its name."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0018_fill_task_outcomes")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameField("run", "job", "awaited"),
                migrations.AlterField(
                    "run", "awaited", models.JSONField(db_column="job", db_default={}, default=dict)
                ),
            ]
        )
    ]
