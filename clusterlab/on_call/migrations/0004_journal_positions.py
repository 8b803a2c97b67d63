"""Gives each change its position in the journal, and each investigation the outcome that its page shows."""

from typing import Any

from django.db import migrations, models


def count_inherited(investigation: Any) -> dict[str, int]:
    """Return, for the fork from each undo, how many commands came before its own journal."""
    counts: dict[str, int] = {}
    for lab in investigation.labs.exclude(parent=None).order_by("created_at"):
        earlier = lab.parent.journal.filter(at__lte=lab.begins_at)
        copies = lab.journal.values("command_id")
        counts[lab.pk] = counts.get(lab.parent_id, 0) + earlier.exclude(command_id__in=copies).count()
    return counts


def place_changes(apps: Any, schema_editor: Any) -> None:
    """A finished review keeps its verdicts. An open investigation is judged again at its next check."""
    rows = apps.get_model("on_call", "Investigation").objects.exclude(facts={}).defer("opening")
    entries = apps.get_model("runtime", "JournalEntry").objects
    for pk in list(rows.values_list("pk", flat=True)):
        investigation, last = rows.get(pk=pk), None
        inherited = count_inherited(investigation)
        for line in investigation.lines.exclude(commands=[]).defer("output").order_by("pk"):
            own = entries.filter(lab=line.lab_id, command_id__in=line.commands)
            if seq := own.aggregate(last=models.Max("seq"))["last"]:
                line.position = inherited.get(line.lab_id, 0) + seq
                line.save(update_fields=["position"])
            if not line.is_undone and (line.measured is None or line.measured["is_change"]):
                last = line
        if last and last.measured:
            outcome, recovers_at = last.measured["after"], last.measured["recovers_at"]
            investigation.judged = {"lab": "", "position": 0, "outcome": outcome, "recovers_at": recovers_at}
        elif last:
            head = {"lab": last.lab_id or "", "position": last.position}
            investigation.judged = head | {"is_pending": last.is_pending}
        investigation.facts["inherited"] = inherited
        investigation.save(update_fields=["facts", "judged"])


class Migration(migrations.Migration):
    """Adds and fills Line.position and Investigation.judged."""

    dependencies = (("on_call", "0003_investigation_variables"),)

    operations = (
        migrations.AddField("line", "position", models.IntegerField(default=0, db_default=0)),
        migrations.AddField("investigation", "judged", models.JSONField(null=True)),
        migrations.RunPython(place_changes, migrations.RunPython.noop),
    )
