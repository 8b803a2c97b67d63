"""Assigned lessons and tasks that are no longer on the server. Nobody can do them, so they never cost points."""

from collections.abc import Collection, Iterable, Mapping

from clusterlab.authoring.registry import is_authored
from clusterlab.content.alerts.as_task import name_task
from clusterlab.content.alerts.registry import alert_folders
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.registry import task_names
from clusterlab.courses.models import LESSONS, Assignment


def find_removed(assignments: Iterable[Assignment]) -> dict[int, set[str]]:
    """Return the removed items of each assignment, by its ID. A private task is kept while it's assigned."""
    removed: dict[int, set[str]] = {}
    tasks: set[str] = set()
    for each in assignments:
        if each.kind == LESSONS:
            removed[each.pk] = set(each.items) - all_lessons().keys()
            continue
        tasks = tasks or task_names() | {name_task(folder.name) for folder in alert_folders()}
        removed[each.pk] = {
            name for name in each.items if name not in tasks and not is_authored(name)
        }
    return removed


def list_counted(
    shares: Mapping[str, float], weights: Mapping[str, float], removed: Collection[str]
) -> list[str]:
    """Return the items that count, given a student's share of each. A removed one counts if it raises the grade."""
    if not removed:
        return list(shares)
    counted = [name for name in shares if name not in removed]
    for name in sorted(shares.keys() - counted, key=lambda name: (-shares[name], name)):
        total = sum(weights.get(each, 1) for each in counted)
        earned = sum(shares[each] * weights.get(each, 1) for each in counted)
        if shares[name] > earned / (total or 1):
            counted.append(name)
    return counted
