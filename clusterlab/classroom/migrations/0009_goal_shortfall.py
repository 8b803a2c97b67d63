"""Adds the reason why a student's copy doesn't meet the hand-out's goal."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """An earlier copy gets its reason when it's next checked."""

    dependencies = (("classroom", "0008_question_experiment"),)
    operations = (migrations.AddField("member", "goal_shortfall", models.JSONField(null=True)),)
