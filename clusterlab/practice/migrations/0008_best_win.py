"""Saves a survival level's win while its attempt is still open."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds the column."""

    dependencies = (("practice", "0007_regraded_tasks"),)
    operations = (migrations.AddField("attempttask", "best_win", models.JSONField(null=True)),)
