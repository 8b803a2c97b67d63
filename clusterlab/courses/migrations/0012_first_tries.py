import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("courses", "0011_meeting_was_joined"),
        ("practice", "0007_regraded_tasks"),
    ]

    operations = [
        migrations.CreateModel(
            name="FirstTry",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("edition", models.PositiveSmallIntegerField(default=0)),
                ("seed", models.BigIntegerField(default=0)),
                ("result", models.JSONField()),
                ("cluster", models.BinaryField(null=True)),
                (
                    "record",
                    models.OneToOneField(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="first_try",
                        to="courses.lessonrecord",
                    ),
                ),
                (
                    "task",
                    models.OneToOneField(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="first_try",
                        to="practice.attempttask",
                    ),
                ),
            ],
        ),
    ]
