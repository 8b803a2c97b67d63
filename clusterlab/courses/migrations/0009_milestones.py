"""Records when a student reaches each of the project's milestones."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0008_roster_imports'),
    ]

    operations = [
        migrations.AddField(
            model_name='lessonrecord',
            name='milestones',
            field=models.JSONField(db_default={}, default=dict),
        ),
    ]
