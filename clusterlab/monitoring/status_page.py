"""The page on which administrators see how the site is doing, and cancel heavy jobs."""

import logging
from typing import Any

import msgspec
from django.conf import settings
from django.contrib.auth.models import User
from django.db.models import Count, F, Max, QuerySet
from django.db.models.functions import Coalesce
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods

from clusterlab import clock
from clusterlab.accounts.administrators import for_administrators
from clusterlab.chaos import jobs as chaos
from clusterlab.chaos import storage
from clusterlab.jobs import queues
from clusterlab.jobs.models import HEAVY, Job
from clusterlab.jobs.status import read_queues
from clusterlab.labs import traffic
from clusterlab.monitoring import figures
from clusterlab.practice.models import EXAM, ON_THE_CLOCK, Attempt
from clusterlab.runtime.site import automatic_backups
from clusterlab.runtime.site.last_start import uses_default_database

log = logging.getLogger(__name__)
JOBS_SHOWN = 50
"""For each queue, so that a backlog of grades can't hide the heavy jobs."""


@for_administrators
@require_http_methods(["GET", "HEAD", "POST"])
def site_status(request: HttpRequest) -> HttpResponse:
    """Show the site's figures, exams and jobs. A POST cancels a heavy job."""
    if request.method == "POST":
        return redirect(f"{reverse('site-status')}?{'canceled' if _cancel(request) else 'ended'}")
    statuses = read_queues()
    context = {
        "queues": statuses,
        "jobs": [row for queue in reversed(statuses) for row in _list_jobs(queue.name)],
        "jobs_shown": JOBS_SHOWN,
        "exams": _running_exams(),
        "hosts": figures.labs_per_host(),
        "ungraded_s": figures.oldest_ungraded_s(),
        "sockets": traffic.count_sockets(),
        "latency": _describe_latency(traffic.recent_clicks()),
        "minutes": traffic.RECENT_MINUTES,
        "has_backups": uses_default_database(settings.STATE_DIR),
        "backup": automatic_backups.latest_nightly(settings.STATE_DIR),
        "backup_failure": automatic_backups.read_failure(),
    }
    return render(request, "monitoring/status.html", context)


def _cancel(request: HttpRequest) -> bool:
    """Cancel the job or the chaos test that the form names, and return whether it was unfinished."""
    id, lab = (request.POST.get(name, "").replace("\0", "") for name in ("job", "lab"))
    # Each step of a chaos test is a new job, so the one on the page has probably ended by now.
    if lab and (test := storage.load(lab).current) and test.is_running:
        chaos.cancel_test(lab)
    elif not (Job.objects.filter(id=id, queue=HEAVY).exists() and queues.cancel(id)):
        return False
    log.warning("%s canceled a heavy job", request.user.username)
    return True


def _list_jobs(queue: str) -> list[dict[str, Any]]:
    """Return a queue's running jobs, and then the ones that wait for a worker or for their next try."""
    now = clock.time()
    running = list(queues.running().filter(queue=queue))
    waiting = Job.objects.defer("args", "result").filter(queue=queue, due_at__isnull=False)
    waiting = waiting.exclude(id__in=[job.id for job in running])
    return [
        {
            "job": job,
            "is_running": job in running,
            "is_delayed": job.due_at > now,
            "age_s": now - job.queued_at,
            "owner": _name_owner(job.owner),
            "can_cancel": queue == HEAVY,
            "lab": _tested_lab(job),
        }
        for job in [*running, *waiting[:JOBS_SHOWN]][:JOBS_SHOWN]
    ]


def _name_owner(owner: str) -> str:
    kind, _, id = owner.partition("-")
    user = User.objects.filter(pk=id).first() if kind == "account" else None
    return user.username if user else owner


def _tested_lab(job: Job) -> str:
    """Return the lab whose chaos test a job is a step of, if any."""
    if job.task != chaos.work.name:
        return ""
    args = Job.objects.filter(id=job.id).values_list("args", flat=True).first()
    return msgspec.json.decode(args)[0] if args else ""


def _running_exams() -> QuerySet[Attempt]:
    """Return a row for each assigned exam that students are taking, and one for all practice exams."""
    assignment = "assigned__submission__assignment"
    return (
        Attempt.objects.filter(ON_THE_CLOCK, mode=EXAM)
        .values(
            assignment=F(assignment),
            title=F(f"{assignment}__title"),
            course=F(f"{assignment}__course__title"),
        )
        .annotate(
            students=Count("id"),
            left_s=Max(F("clock_start") + F("limit_s") - Coalesce("stopped_at", clock.time())),
        )
        .order_by("-students")
    )


def _describe_latency(clicks: traffic.Clicks) -> str:
    if not clicks.count:
        return gettext("No clicks")
    slowest_s = traffic.BUCKETS_S[-2]
    if (seconds := clicks.percentile_s(95)) > slowest_s:
        return f"> {slowest_s:g} s"
    return f"≤ {seconds:g} s" if seconds >= 1 else f"≤ {1000 * seconds:g} ms"
