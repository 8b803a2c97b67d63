"""Counts a task's checks, and keeps background grades apart from them."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('practice', '0005_solution_rereads'),
    ]

    operations = [
        migrations.AddField(
            model_name='attempttask',
            name='is_held',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='attempttask',
            name='checks_used',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='attempttask',
            name='checked_result',
            field=models.JSONField(null=True),
        ),
    ]
