import clusterlab.courses.dates
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='course',
            name='has_exposed_links',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.CreateModel(
            name='EndedSignIn',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('token', models.CharField(db_index=True, max_length=64)),
                ('reason', models.CharField(max_length=10)),
                ('at', models.DateTimeField(default=clusterlab.courses.dates.now)),
                ('student', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='ended_sign_ins', to='courses.student')),
            ],
        ),
    ]
