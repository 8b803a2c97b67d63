from typing import Any

from django.db import migrations, models

import clusterlab.courses.dates


def fill(apps: Any, schema_editor: Any) -> None:
    """Hold back the zeros of due dates that have passed, and let courses in UTC take their instructor's zone."""
    contexts = apps.get_model("lti", "Context").objects
    contexts.update(zeros_from=clusterlab.courses.dates.now())
    contexts.filter(course__time_zone="UTC").update(needs_time_zone=True)


class Migration(migrations.Migration):

    dependencies = [
        ("lti", "0006_fill_link_states"),
    ]

    operations = [
        migrations.AddField(
            model_name="context",
            name="zeros_from",
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name="context",
            name="needs_time_zone",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="link",
            name="overdue_queued_at",
            field=models.DateTimeField(default=clusterlab.courses.dates.now),
        ),
        migrations.RunPython(fill, migrations.RunPython.noop),
    ]
