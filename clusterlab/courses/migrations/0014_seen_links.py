from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0013_closes_lessons'),
    ]

    operations = [
        migrations.AddField(
            model_name='student',
            name='has_new_link',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='student',
            name='link_seen_by',
            field=models.ManyToManyField(related_name='seen_students', to='courses.staff'),
        ),
    ]
