"""Gives the shops of stored attempts their CPU limits, and makes the attempts' rules require them.

Their labs get the same limits when they're next opened. A day's file is the learner's own, so it stays as it is
until a new lab starts from it.
"""

from typing import Any

from django.db import migrations

from simulation.kube.rules.shop_limit import SHOP_IMAGE
from simulation.lab.pieces.stored_limits import limit_manifests

SHOP_FILE = "shop.yaml"
HAS_LIMIT = "has(c.resources.limits) && has(c.resources.limits.cpu)"
REPLACEMENTS = {
    f"!({HAS_LIMIT})": (
        f'(c.image.matches("^{SHOP_IMAGE.pattern}$") ? {HAS_LIMIT}'
        " && quantity(c.resources.limits.cpu) < quantity(c.resources.requests.cpu) * 1.301"
        f" : !({HAS_LIMIT}))"
    ),
    "Set its request to 250m, with no limit.": "Set its request to 250m and its limit to 325m.",
    "Put back its request, with no limit.": "Put back its request and its limit.",
    "CPU 제한 없이 250m을 요청하도록 되돌리세요.": "CPU 요청은 250m, 제한은 325m로 되돌리세요.",
    "CPU 제한 없이 원래 요청량으로 되돌리세요.": "CPU 요청과 제한을 원래대로 되돌리세요.",
}


def reword(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: reword(each) for key, each in value.items()}
    if isinstance(value, list):
        return [reword(each) for each in value]
    for old, new in REPLACEMENTS.items() if isinstance(value, str) else ():
        value = value.replace(old, new)
    return value


def add_limits(apps: Any, editor: Any) -> None:
    rows = apps.get_model("practice", "AttemptTask").objects
    for pk in list(rows.values_list("pk", flat=True)):
        variant = rows.values_list("variant", flat=True).get(pk=pk)
        files = variant.get("files") or {}
        if SHOP_FILE not in files:
            continue
        if not variant["name"].startswith("week-"):
            files = files | {SHOP_FILE: limit_manifests(files[SHOP_FILE])}
        rows.filter(pk=pk).update(variant=reword(variant) | {"files": files})


class Migration(migrations.Migration):
    # Reading YAML is too slow for one transaction, and a row is right after a second pass too.
    atomic = False
    dependencies = [("practice", "0012_short_exams")]

    operations = [migrations.RunPython(add_limits, migrations.RunPython.noop)]
