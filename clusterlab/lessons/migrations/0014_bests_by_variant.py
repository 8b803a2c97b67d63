from django.apps.registry import Apps
from django.db import migrations

OLD_KEYS = {
    "a-node-dies": ("205", "245", "285"),
    "it-scales-itself": ("16", "15"),
    "set-requests-and-limits": ("264", "364"),
    "graceful-shutdown": ("41", "47"),
    "project": ("1000", "1000"),
}
"""Each case's best known cost, which a learner's own best was stored under."""


def key_bests_by_variant(apps: Apps, schema_editor: object) -> None:
    runs = apps.get_model("lessons", "Run").objects
    found = runs.filter(lesson__in=OLD_KEYS, challenge__has_key="bests")
    for run in found.only("lesson", "challenge"):
        old, keys = run.challenge["bests"], OLD_KEYS[run.lesson]
        moved = {f"case-{number}": old[key] for number, key in enumerate(keys, 1) if key in old}
        run.challenge["bests"] = moved | {key: old[key] for key in old if key not in keys}
        run.save(update_fields=["challenge"])


class Migration(migrations.Migration):
    dependencies = [("lessons", "0013_last_action")]

    operations = [migrations.RunPython(key_bests_by_variant, migrations.RunPython.noop)]
