from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0015_replace_exposed_links'),
    ]

    operations = [
        migrations.RemoveField(
            model_name='course',
            name='has_exposed_links',
        ),
    ]
