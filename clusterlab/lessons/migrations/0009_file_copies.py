from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0008_editions")]

    operations = [
        migrations.AddField(
            model_name="run",
            name="file_copies",
            field=models.JSONField(db_default=[], default=list),
        ),
    ]
