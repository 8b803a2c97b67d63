from typing import Any

from django.db import migrations
from django.db.models import Exists, OuterRef, Q


def fill(apps: Any, schema_editor: Any) -> None:
    """Work out the new fields from what earlier releases stored."""
    members, links, scores = (apps.get_model("lti", name).objects for name in ("Member", "Link", "Score"))
    members.filter(context__synced_at__isnull=False).update(was_listed=True)
    # `sent` is empty while a later score is being retried.
    scores.filter(Q(sent__has_key="scoreGiven") | Q(sent={}, is_submitted=True)).update(is_clearable=True)
    unconnected = links.filter(lineitem_url="")
    unconnected.filter(resource_link_id="").update(lookup_at=0)
    same_activity = links.filter(context=OuterRef("context"), resource_link_id=OuterRef("resource_link_id"))
    replaced = unconnected.filter(Exists(same_activity.exclude(lineitem_url="")))
    replaced.exclude(resource_link_id="").update(is_retired=True)


class Migration(migrations.Migration):

    dependencies = [
        ("lti", "0005_link_states"),
    ]

    operations = [
        migrations.RunPython(fill, migrations.RunPython.noop),
    ]
