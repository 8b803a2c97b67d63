"""Gives queued jobs the names and the arguments that their functions have."""

import json
from typing import Any

from django.db import migrations

NAMES = {
    "loop.draw_shop": "series.draw_shop",
    "loop.survival": "practice.try",
    "outages.work": "why.replay",
    "practice.grade_next": "practice.grade",
}


def update_jobs(apps: Any, _: Any) -> None:
    """Rename jobs, and drop the arguments that nothing takes."""
    jobs = apps.get_model("jobs", "Job").objects
    # Without a task to grade, it has nothing to do. The sweep queues a job for each pending grade.
    jobs.filter(task="practice.grade_next", args=b"[]").delete()
    for old, new in NAMES.items():
        jobs.filter(task=old).update(task=new)
    for pk, args in list(
        jobs.filter(task="on_call.check", ended_at=None).values_list("pk", "args")
    ):
        jobs.filter(pk=pk).update(args=json.dumps(json.loads(bytes(args))[:1]).encode())


class Migration(migrations.Migration):
    """Only changes rows."""

    dependencies = (("jobs", "0001_initial"),)
    operations = (migrations.RunPython(update_jobs, migrations.RunPython.noop),)
