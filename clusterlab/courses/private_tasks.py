"""Which authored tasks a course may use: those of its instructors, and those that it has already assigned."""

from collections.abc import Iterable

from django.contrib.auth.models import User

from clusterlab.authoring import registry, storage
from clusterlab.authoring.models import NAME_PREFIX, AuthoredTask
from clusterlab.content.tasks.schema import Task
from clusterlab.courses.models import INSTRUCTOR, LESSONS, Assignment, Course


def available(course: Course | None, assigned: Iterable[str]) -> list[Task]:
    """Return the tasks of a course's instructors, and the authored tasks among an assignment's items."""
    authors = course.staff.filter(role=INSTRUCTOR).values_list("user", flat=True) if course else ()
    return registry.sample_tasks(assigned, authors)


def keep_own(assignment: Assignment, user: User) -> None:
    """Remove other authors' tasks from an assignment that a user is copying to a new course."""
    if any(map(registry.is_authored, assignment.items)):
        own = {each.name for each in AuthoredTask.objects.filter(author=user)}
        kept = [name for name in assignment.items if name in own or not registry.is_authored(name)]
        assignment.items = kept
        assignment.weights = {name: n for name, n in assignment.weights.items() if name in kept}


def may_copy(assignment: Assignment, course: Course) -> bool:
    """Return whether the authors of all of an assignment's private tasks teach another course."""
    authors = course.staff.filter(role=INSTRUCTOR).values("user")
    own = {each.name for each in AuthoredTask.objects.filter(author__in=authors)}
    return all(name in own for name in assignment.items if registry.is_authored(name))


def find_originals(names: set[str]) -> dict[str, str]:
    """Return the task that each of these was copied from. A task that isn't a copy is its own original."""
    ids = [name.removeprefix(NAME_PREFIX) for name in names if registry.is_authored(name)]
    copies = AuthoredTask.objects.filter(pk__in=ids).exclude(copied_from="").only("copied_from")
    return {name: name for name in names} | {each.name: each.copied_from for each in copies}


def find_related(names: set[str]) -> set[str]:
    """Return these tasks, their originals, and every copy of those."""
    originals = set(find_originals(names).values())
    copies = AuthoredTask.objects.filter(copied_from__in=originals).only("pk")
    return names | originals | {each.name for each in copies}


def purge_unused() -> None:
    """Remove the deleted tasks that no assignment needs, not even one in the trash."""
    items = Assignment.objects.exclude(kind=LESSONS).values_list("items", flat=True)
    storage.purge_tasks({name for names in items for name in names})
