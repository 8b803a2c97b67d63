from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("replays", "0002_mark_task_labs")]

    operations = [
        migrations.AddField(
            model_name="storedreplay",
            name="reached_limit",
            field=models.CharField(db_default="", default="", max_length=12),
        ),
    ]
