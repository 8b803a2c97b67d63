"""What a person owns in On call. See accounts/ownership.py."""

from typing import Any

from clusterlab.accounts.models import Person
from clusterlab.accounts.ownership import Relation, declare
from clusterlab.on_call import closed_alerts, graded
from clusterlab.on_call.models import Investigation
from clusterlab.runtime.models import Lab

declare(
    Relation(
        Investigation,
        before_erase=lambda rows: Lab.objects.filter(
            id__in=list(rows.values_list("labs", flat=True))
        ).delete(),
        expires_by="started_at",
    )
)


def export_investigations(person: Person) -> list[dict[str, Any]]:
    """Return a person's investigations. One that's still open doesn't give away its cause.

    One whose review the person can't open is left out, because its commands and its answer would.
    """
    closed = closed_alerts.list_closed(person.pk)
    return [
        {
            "alert": each.alert,
            "cause": each.cause if each.answer is not None else None,
            "night": each.night,
            "shop": each.shop,
            "started_at": each.started_at,
            "ended_at": each.ended_at,
            "hints": each.hints,
            "answer": each.answer,
            "lines": list(
                each.lines.values("at", "prompt", "text", "output", "shown", "facts", "is_undone")
            ),
        }
        for each in person.investigations.defer("opening")
        if (graded.may_review(each.task) if each.task else each.alert not in closed)
    ]
