"""Stores each task's kind, which its name and its variant used to imply."""

from typing import Any

from django.db import migrations, models


def _kind(name: str, variant: dict[str, Any]) -> str:
    if name.startswith("alert:"):
        return "alert"
    if variant.get("source") == "week":
        return "day"
    if variant.get("job"):
        return "job"
    return "survival" if variant.get("definition", {}).get("survival") else "task"


def fill_kinds(apps: Any, editor: Any) -> None:
    rows = apps.get_model("practice", "AttemptTask").objects
    by_kind: dict[str, list[int]] = {}
    for pk, name, variant in rows.values_list("pk", "name", "variant").iterator(200):
        by_kind.setdefault(_kind(name, variant), []).append(pk)
    for kind, pks in by_kind.items():
        for start in range(0, len(pks) if kind != "task" else 0, 500):
            rows.filter(pk__in=pks[start : start + 500]).update(kind=kind)


class Migration(migrations.Migration):
    dependencies = [("practice", "0010_receipt")]

    operations = [
        migrations.AddField(
            "attempttask", "kind", models.CharField(db_default="task", default="task", max_length=20)
        ),
        migrations.RunPython(fill_kinds, migrations.RunPython.noop),
    ]
