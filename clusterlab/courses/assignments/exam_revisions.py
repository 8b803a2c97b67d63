"""Gives all of an exam's students the same revision of a private task, even if its author edits it."""

from clusterlab.authoring import registry
from clusterlab.content.tasks.schema import Task
from clusterlab.courses.models import Assignment


def find_task(exam: Assignment, name: str, seed: int) -> Task | None:
    """Return a variant of a private task. The first student to start the exam pins its revision."""
    pinned = exam.pinned_tasks.filter(name=name).first()
    if pinned is None and (files := registry.published_files(name)):
        pinned, _ = exam.pinned_tasks.get_or_create(name=name, defaults={"files": files})
    return registry.load_files(name, pinned.files, seed) if pinned else None
