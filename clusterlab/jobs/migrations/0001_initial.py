from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='Job',
            fields=[
                ('id', models.CharField(max_length=32, primary_key=True, serialize=False)),
                ('task', models.CharField(max_length=100)),
                ('args', models.BinaryField()),
                ('queue', models.CharField(max_length=20)),
                ('owner', models.CharField(default='', max_length=100)),
                ('priority', models.IntegerField(default=0)),
                ('queued_at', models.FloatField()),
                ('turn', models.FloatField()),
                ('due_at', models.FloatField(db_index=True, null=True)),
                ('lease', models.CharField(default='', max_length=16)),
                ('tries', models.IntegerField(default=0)),
                ('ended_at', models.FloatField(null=True)),
                ('result', models.BinaryField(null=True)),
                ('error', models.CharField(default='', max_length=20)),
            ],
            options={
                'ordering': ('priority', 'turn'),
            },
        ),
    ]
