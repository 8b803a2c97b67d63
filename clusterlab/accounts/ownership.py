"""What a person owns, and how it's merged and erased.

Each app declares its foreign keys to Person in its personal_data.py. Higher apps are handled first, so that a
class can release a lesson before the lesson is deleted.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Model, Q, QuerySet

from clusterlab.accounts.models import Browser, Person

ALL_ROWS = Q(pk__isnull=False)


@dataclass(frozen=True)
class Relation:
    """A foreign key to Person."""

    model: type[Model]
    field: str = "person"
    is_incidental: bool = False
    """Its rows aren't worth returning for. They aren't merged, and they go when the person does."""
    keeps_person: bool = False
    """A person with such a row is a student, whom only an instructor can delete."""
    merge_row: Callable[[Any, Person], None] | None = None
    """Gives a row to another person, if that takes more than changing the key."""
    before_erase: Callable[[QuerySet], object] = lambda rows: None
    expires_by: str = ""
    """A date field. A row expires with the cookie that was valid on that date."""

    def rows(self, person: object) -> QuerySet:
        """Return a person's rows."""
        return self.model.objects.filter(**{self.field: person})


relations: list[Relation] = []
coursework: dict[type[Model], Q] = {}
"""The rows that a student can't erase, by model."""


def declare(*declared: Relation) -> None:
    """Register an app's relations."""
    relations[:0] = declared


def belongings() -> list[Relation]:
    """Return the relations that a person would return for."""
    return [each for each in relations if not each.is_incidental]


def is_student(person: Person) -> bool:
    """Return whether a course keeps a person."""
    return any(each.rows(person).exists() for each in relations if each.keeps_person)


@transaction.atomic
def merge(earlier: Person, person: Person, digests: set[str]) -> None:
    """Move everything from `earlier` to `person`, and delete `earlier`. Only the given tokens keep working."""
    for relation in belongings():
        if relation.merge_row is None:
            relation.rows(earlier).update(**{relation.field: person})
        else:
            for row in relation.rows(earlier):
                relation.merge_row(row, person)
    earlier.delete()
    Browser.objects.bulk_create(Browser(person=person, token=each) for each in digests)


@transaction.atomic
def erase(person: Person) -> None:
    """Delete a person with everything that they own. A student stays, and keeps their coursework."""
    stays = is_student(person)
    for relation in belongings():
        rows = relation.rows(person)
        if stays and relation.model in coursework:
            rows = rows.exclude(coursework[relation.model])
        relation.before_erase(rows)
        rows.delete()
    if not stays:
        person.delete()
