"""Turns drills into short practice exams."""

from typing import Any

from django.db import migrations


def convert_drills(apps: Any, editor: Any) -> None:
    links = apps.get_model("runtime", "Link").objects
    links.filter(
        attempt_tasks__attempt__mode="drill", attempt_tasks__attempt__finished_at=None
    ).update(role="examinee")
    apps.get_model("practice", "Attempt").objects.filter(mode="drill").update(mode="exam")


class Migration(migrations.Migration):
    dependencies = [("practice", "0011_kind")]

    operations = [migrations.RunPython(convert_drills, migrations.RunPython.noop)]
