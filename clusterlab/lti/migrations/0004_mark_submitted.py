from typing import Any

from django.db import migrations


def mark_submitted(apps: Any, schema_editor: Any) -> None:
    """Canvas counted every score from earlier releases as a submission."""
    scores = apps.get_model("lti", "Score").objects
    scores.filter(sent__has_key="scoreGiven").update(is_submitted=True)


class Migration(migrations.Migration):
    dependencies = [("lti", "0003_roles_and_submissions")]

    operations = [migrations.RunPython(mark_submitted, migrations.RunPython.noop)]
