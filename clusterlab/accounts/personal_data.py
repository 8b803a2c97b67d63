"""What a person owns in this app. See accounts/ownership.py."""

from clusterlab.accounts.models import ApiKey, Browser, OwnedLab
from clusterlab.accounts.ownership import Relation, declare
from clusterlab.runtime.models import Lab

declare(
    Relation(ApiKey, "holder"),
    Relation(
        OwnedLab, before_erase=lambda rows: Lab.objects.filter(links__owned__in=rows).delete()
    ),
    Relation(Browser, is_incidental=True),
)
