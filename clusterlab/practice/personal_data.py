"""What a person owns in practice. See accounts/ownership.py."""

from clusterlab.accounts.ownership import Relation, declare
from clusterlab.practice.models import Attempt
from clusterlab.practice.task_labs import delete_task_labs

declare(Relation(Attempt, before_erase=delete_task_labs))
