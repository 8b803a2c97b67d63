"""Loads published revisions for courses. The public registry never sees authored tasks.

Callers decide who may have a task, so only pass names that are stored in an assignment.
"""

import logging
from collections.abc import Collection, Iterable
from functools import lru_cache

from django.db.models import Q
from msgspec.structs import replace

from clusterlab.authoring import limits
from clusterlab.authoring.checker import cover_variables
from clusterlab.authoring.models import NAME_PREFIX, Revision
from clusterlab.content.files import MemoryFolder
from clusterlab.content.problems import InvalidContent
from clusterlab.content.tasks import registry as installed
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.schema import AUTHORED, Task
from clusterlab.content.variants import fill_all

log = logging.getLogger(__name__)


def is_authored(name: str) -> bool:
    """Return whether a task's name refers to an authored task."""
    return name.startswith(NAME_PREFIX)


def find_task(name: str, seed: int, variables: dict[str, str] | None = None) -> Task | None:
    """Return a variant of an authored or installed task, or None if there's no such task."""
    if not is_authored(name):
        return installed.find_task(name, seed, variables)
    return next((_load(each, seed, variables) for each in _published([name])), None)


def published_files(name: str) -> dict[str, str] | None:
    """Return the files of an authored task's published revision, if it has one."""
    return next((dict(each.files) for each in _published([name])), None)


def load_files(name: str, files: dict[str, str], seed: int) -> Task | None:
    """Return a variant of an authored task from the files that it had at some time."""
    return _load(MemoryFolder(name, tuple(sorted(files.items()))), seed)


def sample_tasks(names: Iterable[str], authors: Iterable[int] = ()) -> list[Task]:
    """Return a sample variant of the authored tasks with these names, and of these authors' other tasks."""
    return [task for each in _published(names, authors) if (task := _sample(each))]


def unchanged_copies(names: Iterable[str], originals: Collection[str]) -> set[str]:
    """Return the authored tasks among `names` that still have the solution of one of these installed tasks."""
    copies = Revision.objects.filter(published_in__in=_ids(names), task__copied_from__in=originals)
    return {
        each.task.name
        for each in copies.select_related("task")
        if _has_solution_of(each.folder, each.task.copied_from)
    }


@lru_cache(maxsize=limits.AUTHORED_TASKS_MAX)
def _has_solution_of(folder: MemoryFolder, name: str) -> bool:
    original = installed.all_tasks()[name]
    solution = fill_all(read_definition(folder)[1].solution, original.variables)
    return bool(solution == list(original.definition.solution))


def _ids(names: Iterable[str]) -> list[str]:
    return [each.removeprefix(NAME_PREFIX) for each in names if is_authored(each)]


def _published(names: Iterable[str], authors: Iterable[int] = ()) -> list[MemoryFolder]:
    offered = Q(published_in__author__in=authors, published_in__deleted_at=None)
    found = Revision.objects.filter(Q(published_in__in=_ids(names)) | offered).order_by(
        "task__title"
    )
    return [each.folder for each in found]


def _load(folder: MemoryFolder, seed: int, variables: dict[str, str] | None = None) -> Task | None:
    try:
        # Other combinations of the choices may not work, because Check hasn't tried them.
        proved = list(cover_variables(read_definition(folder)[1]))
        picked = proved[(seed - 1) % len(proved)] | (variables or {})
        task = load_task(folder, seed, AUTHORED, picked, is_tested=True)
    except (InvalidContent, KeyError) as mistakes:
        log.error("Skipping task %s:\n%s", folder.name, mistakes)
        return None
    return replace(task, definition=replace(task.definition, listed=False))


@lru_cache(maxsize=limits.AUTHORED_TASKS_MAX)
def _sample(folder: MemoryFolder) -> Task | None:
    return _load(folder, 1)
