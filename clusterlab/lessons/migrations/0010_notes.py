from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0009_file_copies")]

    operations = [
        migrations.AddField(model_name="run", name="notes", field=models.JSONField(null=True)),
    ]
