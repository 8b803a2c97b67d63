"""Closes the runs of incidents. Each keeps a recap, and the lab of an unfinished one becomes a free lab.

incident_results.json has the text of each kind of incident, and the cases that a seed picks from.
"""

import json
import re
from pathlib import Path
from typing import Any

from django.db import migrations, models

from clusterlab.content.variants import fill_all, pick_variables

NAME = r"^incident-([0-9]+)-([0-9]+)$"
UNSOLVED = {
    language: {"title": title, "rule": [[["text", text]]], "also": []}
    for language, title, text in (
        ("en", "Something is broken", "You didn’t finish this repair."),
        ("ko", "장애가 발생했어요", "복구를 끝내지 않은 연습이에요."),
    )
}


def close_incidents(apps: Any, _: Any) -> None:
    """Write each run's recap, and release it from its class and its worker."""
    kinds = json.loads(Path(__file__).with_name("incident_results.json").read_text("utf-8"))
    runs = apps.get_model("lessons", "Run").objects
    for pk in list(runs.filter(lesson__regex=NAME).values_list("pk", flat=True)):
        run = runs.get(pk=pk)
        if run.step and run.link_id:
            _free_lab(apps, run.link)
        # Unlike save(), this leaves `changed_at` alone, which decides when a run expires.
        runs.filter(pk=pk).update(
            recap={"texts": _texts(run, kinds), **_work(run)},
            step="",
            phase="",
            job={},
            frozen=False,
            taken=False,
            left_open=False,
        )


def _texts(run: Any, kinds: dict[str, Any]) -> Any:
    ((number, seed),) = re.findall(NAME, run.lesson)
    is_unsolved = run.step == "call" or (run.step, run.phase) == ("repair", "do")
    if number not in kinds or (is_unsolved and not run.done_at):
        return UNSOLVED
    kind = kinds[number]
    variables = pick_variables(kind["cases"], kind["choices"], int(seed), kind["key"])
    return fill_all(kind["texts"], variables)


def _work(run: Any) -> dict[str, list[Any]]:
    notes = run.notes or []
    commands = [*(each["text"] for each in notes if not each.get("file")), *run.commands]
    files = {each["file"]: each["text"] for each in notes if each.get("file")} | run.files
    return {
        "commands": list(dict.fromkeys(commands)),
        "files": [{"name": name, "text": text} for name, text in files.items()],
    }


def _free_lab(apps: Any, link: Any) -> None:
    owned = apps.get_model("labs", "OwnedLab").objects
    owned.filter(link=link).update(lesson="")
    pace = link.lab.pace | {"mode": "auto", "speed": 1.0, "holders": [], "frozen": False}
    apps.get_model("runtime", "Lab").objects.filter(pk=link.lab_id).update(watch={}, pace=pace)


class Migration(migrations.Migration):
    """Adds Run.recap, and fills it in."""

    dependencies = (
        ("labs", "0004_apikey_account"),
        ("lessons", "0016_from_week"),
        ("runtime", "0010_lab_is_from_task"),
    )
    operations = (
        migrations.AddField("run", "recap", models.JSONField(null=True)),
        migrations.RunPython(close_incidents, migrations.RunPython.noop),
    )
