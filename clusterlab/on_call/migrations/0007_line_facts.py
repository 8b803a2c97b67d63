"""Store what each line has printed about the objects that it showed."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """An earlier line has no facts, so its objects are only known by name."""

    dependencies = (("on_call", "0006_assigned_alerts"),)

    operations = (
        migrations.AddField(
            model_name="line",
            name="facts",
            field=models.JSONField(db_default=models.Value({}, models.JSONField()), default=dict),
        ),
    )
