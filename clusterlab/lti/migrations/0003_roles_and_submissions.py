import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0002_revocation'),
        ('lti', '0002_first_account_is_administrator'),
    ]

    operations = [
        migrations.AddField(
            model_name='score',
            name='is_submitted',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.CreateModel(
            name='InstructorLaunch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('listed_as', models.CharField(default='', max_length=10)),
                ('staff', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='courses.staff')),
            ],
        ),
    ]
