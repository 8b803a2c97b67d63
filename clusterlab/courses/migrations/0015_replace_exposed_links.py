from django.db import migrations

from clusterlab.runtime.models import new_secret


def secure_links(apps, schema_editor):
    """Nothing says who saw which link, so assume that every instructor, present or former, saw them all."""
    students = apps.get_model('courses', 'Student').objects
    exposed = list(students.filter(course__has_exposed_links=True).only('pk'))
    for student in exposed:
        student.secret, student.has_new_link = new_secret(), True
    students.bulk_update(exposed, ['secret', 'has_new_link'], batch_size=500)
    instructors = apps.get_model('courses', 'Staff').objects.filter(role='instructor', course__has_exposed_links=False)
    # An LMS adds instructors who may never have signed in.
    for staff in instructors.exclude(user__last_login=None):
        staff.seen_students.add(*students.filter(course=staff.course_id).values_list('pk', flat=True))


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0014_seen_links'),
    ]

    operations = [
        migrations.RunPython(secure_links, migrations.RunPython.noop),
    ]
