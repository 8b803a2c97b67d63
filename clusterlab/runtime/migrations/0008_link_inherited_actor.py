from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('runtime', '0007_link_examinee'),
    ]

    operations = [
        migrations.AddField(
            model_name='link',
            name='inherited_actor',
            field=models.CharField(blank=True, db_default='', default='', max_length=64),
        ),
    ]
