from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("runtime", "0010_lab_is_from_task")]

    operations = [
        migrations.AddField(
            model_name="journalentry", name="sent_at", field=models.DateTimeField(null=True)
        ),
    ]
