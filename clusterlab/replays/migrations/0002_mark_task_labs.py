import msgspec
from django.db import migrations


def mark_task_labs(apps, schema_editor):
    """Find reopened labs by their birth and their first instant, which they share with a task's final checkpoint."""
    roots = apps.get_model("runtime", "Lab").objects.filter(parent=None, begins_at__gt=0)
    works = apps.get_model("practice", "SavedWork").objects.exclude(final=None)
    matches = works.filter(final_at__in=roots.values("begins_at"))
    for final, at in matches.values_list("final", "final_at").iterator(chunk_size=20):
        genesis, _ = msgspec.msgpack.decode(final)
        roots.filter(begins_at=at, born_at=genesis["born_at"]).update(is_from_task=True)


class Migration(migrations.Migration):
    dependencies = [
        ("replays", "0001_initial"),
        ("practice", "0007_regraded_tasks"),
        ("runtime", "0010_lab_is_from_task"),
    ]

    operations = [migrations.RunPython(mark_task_labs, migrations.RunPython.noop)]
