import clusterlab.classroom.models
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('classroom', '0003_left'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='classroom',
            name='copies',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='classroom',
            name='is_rehearsal',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='classroom',
            name='is_skipping',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='classroom',
            name='moments',
            field=models.JSONField(db_default=models.Value([], models.JSONField()), default=list),
        ),
        migrations.AddField(
            model_name='classroom',
            name='task',
            field=models.CharField(blank=True, db_default='', default='', max_length=200),
        ),
        migrations.AddField(
            model_name='classroom',
            name='title',
            field=models.CharField(blank=True, db_default='', default='', max_length=100),
        ),
        migrations.AddField(
            model_name='member',
            name='copy',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.CreateModel(
            name='RecordedStep',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(max_length=20)),
                ('fields', models.JSONField(default=dict)),
                ('lab', models.CharField(max_length=32)),
                ('seq', models.IntegerField()),
                ('at', models.BigIntegerField()),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('room', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='steps', to='classroom.classroom')),
            ],
            options={
                'ordering': ('id',),
            },
        ),
        migrations.CreateModel(
            name='LibraryFile',
            fields=[
                ('id', models.CharField(default=clusterlab.classroom.models.new_id, max_length=20, primary_key=True, serialize=False)),
                ('kind', models.CharField(default='sheet', max_length=10)),
                ('name', models.CharField(max_length=100)),
                ('text', models.TextField()),
                ('changed_at', models.DateTimeField(auto_now=True)),
                ('owner', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='library', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ('name',),
                'constraints': [models.UniqueConstraint(fields=('owner', 'kind', 'name'), name='library_name_once')],
            },
        ),
    ]
