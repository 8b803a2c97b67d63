from django.db import migrations, models


def mark_joined(apps, schema_editor):
    meetings = apps.get_model("courses", "Meeting").objects
    meetings.filter(attendance__joined_at__isnull=False).update(was_joined=True)


class Migration(migrations.Migration):
    dependencies = [("courses", "0010_homework_purpose")]

    operations = [
        migrations.AddField(
            model_name="meeting",
            name="was_joined",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.RunPython(mark_joined, migrations.RunPython.noop),
    ]
