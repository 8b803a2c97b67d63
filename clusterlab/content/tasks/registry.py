"""Task registry: the bundled tasks in tasks/, and the tasks in the school's lesson folder."""

import logging
from functools import cache
from pathlib import Path

from django.conf import settings

from clusterlab import chance
from clusterlab.content import limits
from clusterlab.content.files import (
    CHALLENGE_FOLDER,
    LESSON_FILE,
    TASK_FILE,
    cached_loader,
    find_folders,
)
from clusterlab.content.lessons.loader import SCHOOL_FOLDER_NAME
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.schema import BUNDLED, SCHOOL, Task
from clusterlab.content.tasks.survival import rules_of
from clusterlab.content.variants import NEW_SEEDS
from clusterlab.runtime.storage import build_cache
from clusterlab.transactions import unlocked

log = logging.getLogger(__name__)

TASKS_DIR = Path(settings.BASE_DIR) / "tasks"


def task_folders(root: Path) -> list[Path]:
    """Return the task folders in a folder, or the folder itself if it's a task. A lesson's challenge isn't one."""
    challenge = root / CHALLENGE_FOLDER if (root / LESSON_FILE).is_file() else None
    return [each for each in find_folders(root, TASK_FILE) if each != challenge]


def source_of(folder: Path) -> str:
    """Return whether a folder is a bundled task or a school's."""
    return BUNDLED if folder.parent == TASKS_DIR else SCHOOL


def _folders() -> dict[str, Path]:
    """Return each task's folder by name. A school's task replaces a bundled task with the same name."""
    school = task_folders(settings.LESSONS_DIR) if settings.LESSONS_DIR else []
    folders = [*task_folders(TASKS_DIR), *school[: limits.SCHOOL_LESSONS_MAX]]
    names = (SCHOOL_FOLDER_NAME.fullmatch(each.name) for each in folders)
    return {name[2] if name else each.name: each for name, each in zip(names, folders, strict=True)}


def find_folder(name: str) -> Path | None:
    """Return a task's folder."""
    return _folders().get(name)


def task_names() -> set[str]:
    """Return the name of every installed task, without loading any."""
    return set(_folders())


def all_tasks() -> dict[str, Task]:
    """Return a sample variant of every valid task, by name."""
    _load_samples()
    samples = map(_sample, _folders().values())
    return {each.name: each for each in samples if isinstance(each, Task)}


@cache
@unlocked
def _load_samples() -> None:
    """Load all tasks in one go. One at a time, they would restart a transaction for each task."""
    for folder in _folders().values():
        _sample(folder)


@unlocked
def find_shop_job(name: str) -> Task | None:
    """Return a job without loading the other tasks, unless a school's task has taken its name."""
    folder = find_folder(name) if name in SHOP_JOB_NAMES else None
    sample = _sample(folder) if folder else None
    return sample if isinstance(sample, Task) and sample.shop_job else None


def is_listed(task: Task) -> bool:
    """Return whether anyone can practice a task. An author's preview lists every task."""
    return bool(task.definition.listed or settings.LESSONS_ARE_TRIED)


def listed_tasks() -> dict[str, Task]:
    """Return the tasks that anyone can practice."""
    return {name: task for name, task in all_tasks().items() if is_listed(task)}


def survival_tasks() -> dict[str, Task]:
    """Return the tasks whose checks run the chaos test, in the catalog's order."""
    found = [task for task in all_tasks().values() if rules_of(task.definition)]
    found.sort(key=lambda task: task.definition.survival)
    return {task.name: task for task in found}


def school_problems() -> list[Problem]:
    """Return the problems in the school's tasks."""
    samples = (_sample(each) for each in _folders().values() if source_of(each) == SCHOOL)
    return [problem for each in samples if not isinstance(each, Task) for problem in each]


def find_task(name: str, seed: int, variables: dict[str, str] | None = None) -> Task | None:
    """Return a variant of a task, or None if there's no valid task with this name."""
    try:
        folder = _folders().get(name)
        return _load(folder, seed, variables) if folder else None
    except InvalidContent as mistakes:
        log.error("Skipping task %s:\n%s", name, mistakes)
        return None


def new_seed() -> int:
    """Return the seed for a new variant."""
    return chance.source.choice(NEW_SEEDS)


def _load(folder: Path, seed: int, variables: dict[str, str] | None = None) -> Task:
    source = source_of(folder)
    return load_task(folder, seed, source, variables, is_tested=source == BUNDLED)


@cached_loader
def _sample(folder: Path) -> Task:
    if source_of(folder) == SCHOOL:
        return _load(folder, 1)
    folders = (
        [TASKS_DIR / each for each in SHOP_JOB_NAMES] if folder.name in SHOP_JOB_NAMES else [folder]
    )
    return build_cache.load_or_build(f"task-{folder.name}", lambda: _load(folder, 1), *folders)
