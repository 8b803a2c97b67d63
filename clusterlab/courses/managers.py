"""Managers of the tables that protection depends on. A bulk write sends no signal, so they announce it themselves."""

from collections.abc import Iterable
from typing import Any

from django.db import models

from clusterlab.labs.rule_changes import RuleChange, announce


def build_manager(watched: Iterable[str] = (), **conditions: object) -> models.Manager:
    """Return a manager of the rows that meet some conditions.

    It announces an update to one of the `watched` fields. If there are none, it announces every bulk write.
    """
    fields = set(watched)

    class Rows(models.QuerySet):
        def update(self, **values: Any) -> int:
            count: int = super().update(**values)
            if count and (not fields or fields & values.keys()):
                announce(RuleChange(is_for_everyone=True))
            return count

        def bulk_create(self, *args: Any, **options: Any) -> list[Any]:
            created: list[Any] = super().bulk_create(*args, **options)
            if created and not fields:
                announce(RuleChange(is_for_everyone=True))
            return created

    class Subset(models.Manager):
        def get_queryset(self) -> models.QuerySet:
            return Rows(self.model, using=self._db, hints=self._hints).filter(**conditions)

    return Subset()
