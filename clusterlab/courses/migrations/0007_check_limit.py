"""Adds homework's limit on checks. Existing assignments have none."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0006_lab_copies'),
    ]

    operations = [
        migrations.AddField(
            model_name='assignment',
            name='checks_max',
            field=models.IntegerField(db_default=0, default=0),
        ),
    ]
