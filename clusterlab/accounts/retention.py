"""Data retention for people: deletes those who have no data left or whose cookie has expired."""

import logging
from datetime import datetime, timedelta

from celery import shared_task
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from clusterlab.accounts import limits, ownership
from clusterlab.accounts.models import Person
from clusterlab.accounts.visitors import COOKIE_MAX_AGE_S

log = logging.getLogger(__name__)


def delete_stale_persons(now: datetime) -> int:
    """Delete a batch of people who won't return, and return how many were deleted.

    Labs are deleted by runtime/storage/retention.py. A person who owns nothing has
    nothing to return to. After a cookie's lifetime without any activity, no browser can identify them.
    Students can always return with their sign-in link, so they're kept while they're in a course.
    """
    expired = now - timedelta(seconds=COOKIE_MAX_AGE_S)
    relations = ownership.belongings()
    visitors = _without([each for each in relations if each.keeps_person])
    for each in relations:
        if each.expires_by:
            old = {f"{each.field}__in": visitors, f"{each.expires_by}__lt": expired}
            each.model.objects.filter(**old).delete()
    # A new person may be about to open the first lab.
    stale = _without(relations).filter(created_at__lt=now - timedelta(days=1))
    some = list(stale.values_list("pk", flat=True)[: limits.PERSONS_AT_ONCE_MAX])
    Person.objects.filter(pk__in=some).delete()
    return len(some)


def _without(relations: list[ownership.Relation]) -> QuerySet[Person]:
    return Person.objects.filter(*(~Exists(each.rows(OuterRef("pk"))) for each in relations))


@shared_task(name="lessons.forget_persons", ignore_result=True)
def forget_persons() -> None:
    """Delete until there is nothing left to delete."""
    while count := delete_stale_persons(timezone.now()):
        log.warning("%s people were forgotten: nothing of theirs was left", count)
