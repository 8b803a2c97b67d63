"""Records the copies of students' labs that staff open."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0005_plan_and_trash'),
        ('runtime', '0008_link_inherited_actor'),
    ]

    operations = [
        migrations.CreateModel(
            name='LabCopy',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('course', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='lab_copies', to='courses.course')),
                ('link', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='runtime.link')),
            ],
        ),
    ]
