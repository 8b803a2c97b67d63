from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0012_shop_source")]

    operations = [
        migrations.AddField(
            model_name="run",
            name="last_action",
            field=models.CharField(max_length=64, default="", blank=True, db_default=""),
        ),
    ]
