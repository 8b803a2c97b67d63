"""What a person owns in live classes. See accounts/ownership.py."""

from clusterlab.accounts.ownership import Relation, declare
from clusterlab.classroom.members.revocation import remove_members
from clusterlab.classroom.members.transfer import merge_member
from clusterlab.classroom.models import Member, ReturnRequest

declare(
    Relation(Member, merge_row=merge_member, before_erase=remove_members),
    Relation(ReturnRequest, is_incidental=True),
    Relation(ReturnRequest, "previous", is_incidental=True),
)
