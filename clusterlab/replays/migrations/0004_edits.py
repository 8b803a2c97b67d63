from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("replays", "0003_reached_limit"),
    ]

    operations = [
        migrations.AddField(
            model_name="storedreplay",
            name="edits",
            field=models.JSONField(null=True),
        ),
        migrations.AddField(
            model_name="storedreplay",
            name="original",
            field=models.BinaryField(null=True),
        ),
    ]
