"""Finds the tasks that are both homework and on an exam, which lets students rehearse the exam."""

from collections.abc import Iterable

from django.utils.translation import gettext

from clusterlab.courses.models import EXAM, TASKS, Assignment

COUNTERPARTS = {TASKS: EXAM, EXAM: TASKS}


def conflicting_uses(kind: str, assignments: Iterable[Assignment]) -> dict[str, list[str]]:
    """Return the tasks that an assignment of this kind should avoid, each with the titles of those that have it."""
    uses: dict[str, list[str]] = {}
    for each in assignments:
        if each.kind == COUNTERPARTS.get(kind):
            for name in each.items:
                uses.setdefault(name, []).append(each.title)
    return uses


def describe_reuse(assignment: Assignment, assignments: Iterable[Assignment]) -> str:
    """Return a warning if an assignment shares a task with a counterpart among its course's assignments, or ""."""
    uses = conflicting_uses(assignment.kind, assignments)
    titles = dict.fromkeys(title for name in assignment.items for title in uses.get(name, ()))
    if not titles:
        return ""
    message = gettext(
        "“{title}” shares a task with {others}, so students can work out an exam answer in their homework."
    )
    return str(message.format(title=assignment.title, others=", ".join(f"“{e}”" for e in titles)))
