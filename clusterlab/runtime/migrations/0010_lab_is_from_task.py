from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("runtime", "0009_stored_lines")]

    operations = [
        migrations.AddField(
            model_name="lab",
            name="is_from_task",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
