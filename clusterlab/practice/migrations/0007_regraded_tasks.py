"""Marks the tasks whose checks a regrade has changed."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('practice', '0006_check_limit'),
    ]

    operations = [
        migrations.AddField(
            model_name='attempttask',
            name='is_regraded',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
