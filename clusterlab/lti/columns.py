"""Grade columns: connects each link to its column in the LMS. Lookups are queued and retried like scores.

A launch names its column. Until the first launch, ClusterLab looks the column up by the link's key, repeatedly,
because Moodle only creates it when the instructor saves the activity. A column belongs to one link at a time.
"""

from django.db import transaction
from django.db.models import F, QuerySet

from clusterlab import clock
from clusterlab.lti import limits, protocol, score_queue
from clusterlab.lti.models import Context, Link, Score
from clusterlab.lti.reasons import Failure

HANDED_OVER = {"is_clearable": False, "is_submitted": False, "timestamp": 0}
"""The fields of a Score that describe its cell in the LMS, with their values for an untouched cell."""


def connect(link: Link, url: str) -> None:
    """Save a link with its column, or with "" for none, and queue its scores. The context must be locked.

    If another link had the column, this one takes over its cells, and so replaces or clears the scores in them.
    """
    is_new = url != link.lineitem_url
    link.lineitem_url, link.lookup_at, link.is_retired = url, None, False
    link.save()
    score_queue.add_link(link)
    if not is_new:
        return
    link.scores.update(sent={}, **HANDED_OVER)
    earlier = link.context.links.filter(lineitem_url=url).exclude(pk=link.pk)
    cells = Score.objects.filter(link__in=list(earlier)).exclude(timestamp=0)
    retire(earlier)
    for cell in cells.order_by("timestamp").values("member", *HANDED_OVER):
        link.scores.filter(member=cell.pop("member")).update(**cell)


def retire(links: QuerySet[Link]) -> None:
    """Stop sending scores for some links. A launch of one of them connects it again."""
    # A worker that has already claimed one of their scores notices the new revision.
    Score.objects.filter(link__in=links).update(revision=F("revision") + 1)
    links.update(lineitem_url="", lookup_at=None, is_retired=True)


def request_lookup(links: QuerySet[Link]) -> None:
    """Queue a lookup for some links."""
    links.update(lookup_at=clock.time(), lookup_tries=0)


def claim() -> Link | None:
    """Return the next link whose lookup is due, and schedule its next try, unless this is the last one."""
    now = clock.time()
    due = Link.objects.filter(lookup_at__lte=now, context__platform__next_call_at__lte=now)
    while link := due.select_related("context__platform").order_by("lookup_at").first():
        tries = link.lookup_tries + 1
        retry_at = now + score_queue.backoff_s(link.lookup_tries)
        lookup_at = retry_at if tries < limits.LOOKUP_TRIES_MAX else None
        if _unchanged(link).update(lookup_at=lookup_at, lookup_tries=tries):
            link.lookup_at = lookup_at
            return link
    return None


def look_up(link: Link) -> None:
    """Do a claimed lookup. Only a column that has yet to appear, or a temporary Failure, gets another try."""
    try:
        update(link)
    except Failure as failure:
        if link.lineitem_url and not failure.is_temporary:
            _unchanged(link).update(lookup_at=None)
        raise
    if link.lineitem_url:
        _unchanged(link).update(lookup_at=None)


def update(link: Link) -> None:
    """Connect a link that nobody has launched to its column, or retire a link whose column was deleted."""
    if not link.context.lineitems_url:
        return
    same = Link.objects.filter(
        pk=link.pk,
        resource_link_id=link.resource_link_id,
        lineitem_url=link.lineitem_url,
        is_retired=False,
    )
    if link.lineitem_url:
        if protocol.is_lineitem_deleted(link):
            retire(same)
    elif not link.resource_link_id and (url := protocol.find_lineitem(link)):
        with transaction.atomic():
            Context.objects.select_for_update().filter(pk=link.context_id).first()
            # An LMS may leave the first key on a column whose activity has newer content.
            if link.context.links.filter(lineitem_url=url, pk__gt=link.pk).exists():
                retire(same)
            elif current := same.first():
                connect(current, url)


def _unchanged(link: Link) -> QuerySet[Link]:
    return Link.objects.filter(pk=link.pk, lookup_at=link.lookup_at)
