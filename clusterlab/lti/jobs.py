"""The Celery job that sends scores, looks up grade columns and syncs rosters.

Only one runs at a time on the whole site, so a slow LMS occupies one worker thread at most and grading
continues on the others. Platforms take turns, and one that is down is left alone for a while.
"""

from collections.abc import Callable
from functools import partial

from clusterlab import clock
from clusterlab.jobs import lease
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import GRADING
from clusterlab.lti import columns, limits, roster, score_queue, score_sender
from clusterlab.lti.models import Platform
from clusterlab.lti.reasons import Failure


@job("lti.work", GRADING, is_needed=lambda: Platform.objects.exists())
def work() -> None:
    """Do whatever is due. Celery beat queues this every few seconds, unless it's already queued."""
    score_queue.enqueue_overdue()
    until = clock.time() + limits.JOB_S
    while clock.time() < until and _take_turn():
        lease.check()


def _take_turn() -> bool:
    """Sync one roster, look up one column and send one score. Return whether any was due."""
    if context := roster.claim():
        _call(context.platform, partial(roster.sync, context, lease.check))
    if link := columns.claim():
        _call(link.context.platform, partial(columns.look_up, link))
    if score := score_sender.claim():
        _call(score.link.context.platform, partial(score_sender.send, score))
    return bool(context or link or score)


def _call(platform: Platform, call: Callable[[], None]) -> None:
    pause_s = 0
    try:
        call()
    except Failure as failure:
        pause_s = limits.RETRY_FIRST_S if failure.is_outage else 0
    Platform.objects.filter(pk=platform.pk).update(next_call_at=clock.time() + pause_s)
