"""Lets a won day keep its receipt."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("practice", "0009_won_shop")]

    operations = [migrations.AddField("attempttask", "receipt", models.JSONField(null=True))]
