"""Sign-in links that were stored without a record of who had seen them."""

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from clusterlab.courses import dates
from clusterlab.courses.models import Staff, Student

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
BEFORE = ("courses", "0013_closes_lessons")


def test_every_instructor_counts_as_having_seen_them():
    user = User.objects.create(username="kim", last_login=dates.now())
    call_command("migrate", *BEFORE, verbosity=0)
    try:
        courses = MigrationLoader(connection).project_state(BEFORE).apps.get_model("courses.Course")
        for name in ("exposed", "private"):
            course = courses.objects.create(title=name, has_exposed_links=name == "exposed")
            course.all_students.create(name=name, secret=name)
            course.staff.create(user_id=user.pk)
    finally:
        call_command("migrate", verbosity=0)

    def unchanged():
        return [each.name for each in Student.objects.all() if each.secret == each.name]

    assert unchanged() == ["private"]
    Staff.objects.all().delete()
    assert unchanged() == []
