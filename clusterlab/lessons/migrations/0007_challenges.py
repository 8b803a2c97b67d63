"""Adds challenges. Runs that already exist continue in the former edition of their lesson."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds three fields to Run."""

    dependencies = (("lessons", "0006_task_outcomes"),)

    operations = (
        migrations.AddField(
            "run", "is_former", models.BooleanField(default=False, db_default=True)
        ),
        migrations.AddField("run", "challenge", models.JSONField(default=dict, db_default={})),
        migrations.AddField("run", "job", models.JSONField(default=dict, db_default={})),
    )
