import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('runtime', '0008_link_inherited_actor'),
    ]

    operations = [
        migrations.CreateModel(
            name='StoredTest',
            fields=[
                ('id', models.CharField(max_length=16, primary_key=True, serialize=False)),
                ('number', models.IntegerField()),
                ('step', models.IntegerField(default=0)),
                ('is_canceled', models.BooleanField(default=False)),
                ('content', models.BinaryField()),
                ('start', models.BinaryField(null=True)),
                ('changed_at', models.FloatField(db_index=True)),
                ('lab', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='runtime.lab')),
            ],
        ),
    ]
