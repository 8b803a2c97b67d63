"""What a person owns in lessons. See accounts/ownership.py."""

from clusterlab.accounts.ownership import Relation, declare
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.class_control import transfer_run

declare(Relation(Run, merge_row=transfer_run, expires_by="changed_at"))
