"""Remembers a draft's choice about its course."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("replays", "0004_edits")]

    operations = [
        migrations.AddField(
            "storedreplay", "is_for_course", models.BooleanField(db_default=True, default=True)
        ),
    ]
