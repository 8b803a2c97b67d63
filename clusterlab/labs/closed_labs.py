"""Labs that an exam has closed. Neither sockets nor kubeconfigs open one, even with its link."""

from collections.abc import Collection

from django.dispatch import Signal

from clusterlab.runtime.models import Lab

CLOSED_BY_EXAM = "exam-closes-lab"
"""The key of the reason that a page gets."""
check_closed = Signal()
"""Sent with the IDs of some `labs`. A receiver returns the ones that are closed."""


def find_closed(labs: Collection[str]) -> set[str]:
    """Return the labs among these that are closed."""
    return {lab for _, closed in check_closed.send(Lab, labs=labs) for lab in closed}
