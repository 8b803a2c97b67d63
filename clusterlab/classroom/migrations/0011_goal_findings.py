"""Gives every stored goal a text for what its check found."""

from typing import Any

from django.db import migrations


def add_findings(apps: Any, _: Any) -> None:
    """A goal without that text gets an empty one."""
    rooms = apps.get_model("classroom", "Classroom").objects
    for pk, goal in list(rooms.filter(goal__has_key="text").values_list("pk", "goal")):
        rooms.filter(pk=pk).update(goal={"found": {each: [] for each in goal["text"]}} | goal)


class Migration(migrations.Migration):
    """Only changes rows."""

    dependencies = (("classroom", "0010_hand_out_alerts"),)
    operations = (migrations.RunPython(add_findings, migrations.RunPython.noop),)
