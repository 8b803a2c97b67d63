from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("practice", "0002_attempttask_requested_at"),
    ]

    operations = [
        migrations.AddField(
            model_name="attempt",
            name="outage_s",
            field=models.FloatField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name="attempt",
            name="stopped_at",
            field=models.FloatField(null=True),
        ),
    ]
