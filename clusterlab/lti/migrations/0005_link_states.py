from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('lti', '0004_mark_submitted'),
    ]

    operations = [
        migrations.AddField(
            model_name='context',
            name='title',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='link',
            name='is_retired',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='link',
            name='lookup_at',
            field=models.FloatField(db_index=True, null=True),
        ),
        migrations.AddField(
            model_name='link',
            name='lookup_tries',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='member',
            name='has_launch_name',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='member',
            name='was_listed',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='score',
            name='is_clearable',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
