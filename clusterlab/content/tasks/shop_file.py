"""shop.yaml: the manifests that a learner takes from one day of the week, or one job, to the next."""

from pathlib import Path
from typing import Any

from msgspec.structs import replace

from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.schema import Task
from simulation.formats.yaml_editor import edit_documents, read_documents
from simulation.lab.pieces.manifests import Manifests, identify, value_at

SHOP_FILE, CHANGES_FILE, SOLUTION_FILE = "shop.yaml", "changes.yaml", "solution.yaml"


def merge_manifests(shop: str, changes: str) -> str:
    """Return a shop with some new objects, and with new fields in the objects that it has."""
    file = Manifests(read_documents(shop))
    objects = file.by_identity()
    for change in read_documents(changes):
        if target := objects.get(identify(change)):
            _merge(target, change)
        elif "apiVersion" in change:
            file.documents.append(change)
    return edit_documents(shop, file.documents)


def _merge(target: Any, change: Any) -> None:
    for key, value in change.items():
        old = target.get(key)
        if isinstance(old, dict) and isinstance(value, dict):
            _merge(old, value)
        elif key == "containers" and isinstance(old, list):
            for container in value:
                named = (each for each in old if value_at(each, ("name",)) == container["name"])
                _merge(next(named, {}), container)
        else:
            target[key] = value


def read_known_shops(folder: Path) -> dict[str, str]:
    """Return the known good manifests before and after a job. Each job's folder only has what it changes."""
    before = after = ""
    for name in SHOP_JOB_NAMES[: SHOP_JOB_NAMES.index(folder.name) + 1]:
        changes = (folder.parent / name / CHANGES_FILE).read_text(encoding="utf-8")
        before, after = after, merge_manifests(after, changes) if after else changes
    return {SHOP_FILE: before, SOLUTION_FILE: after}


def with_shop(task: Task, shop: str) -> Task:
    """Return a job that starts from other manifests."""
    return replace(task, files=task.files | {SHOP_FILE: shop})
