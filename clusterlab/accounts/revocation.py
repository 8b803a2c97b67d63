"""Revocation of credentials. Every removal and reissue goes through `revoke`.

Open connections follow the database, so no notification can get lost: link_checks.py closes lab sockets,
kubeapi/streams.py ends watches, and classroom/screens/broadcast.py closes class sockets.
"""

from collections.abc import Collection

from django.db import transaction
from django.db.models import Q

from clusterlab.accounts.models import ApiKey, Person
from clusterlab.runtime.models import Link

NOTHING = Q(pk__in=())


@transaction.atomic
def revoke(
    links: Q,
    *,
    person: Person | None = None,
    kept_keys: Q = NOTHING,
    kept_cookies: Collection[str] = (),
) -> None:
    """Replace lab links and revoke their kubeconfigs, along with a person's cookies and kubeconfigs.

    Everything that referred to an old link gets the new one, so rows that were loaded earlier are out of date.
    `kept_keys` and `kept_cookies`, which holds digests, name the exceptions.
    """
    selected = Link.objects.filter(pk__in=Link.objects.filter(links))
    old = list(selected.select_for_update().order_by("pk"))
    keys = Q(link__in=old)
    if person is not None:
        person.revoke(person.digests() - set(kept_cookies))
        keys |= Q(holder=person)
    ApiKey.objects.filter(keys).exclude(pk__in=ApiKey.objects.filter(kept_keys)).delete()
    _replace(old)


def _replace(links: list[Link]) -> None:
    """A link's secret is its primary key, so a new secret takes a new row."""
    new = {
        old.pk: Link(
            lab_id=old.lab_id, role=old.role, is_private=old.is_private, inherited_actor=old.actor
        )
        for old in links
    }
    Link.objects.bulk_create(new.values())
    for relation in Link._meta.get_fields(include_hidden=True):
        if relation.auto_created and not relation.concrete:
            rows, name = relation.related_model.objects, relation.field.name
            for secret in set(rows.filter(**{f"{name}__in": links}).values_list(name, flat=True)):
                rows.filter(**{name: secret}).update(**{name: new[secret]})
    Link.objects.filter(pk__in=list(new)).delete()
