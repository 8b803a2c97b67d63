"""Responds with a job's result, or with 202 until the same request finds it."""

from django.http import HttpResponse, JsonResponse
from django.utils.translation import get_language, gettext

from clusterlab.accounts.rate_limits import TOO_MANY, try_consume_as
from clusterlab.jobs import queues
from clusterlab.jobs.models import HEAVY, INTERACTIVE
from clusterlab.outages import jobs, limits
from clusterlab.runtime import keys
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.models import Link
from simulation.kernel.units import Instant
from simulation.scenarios.catalogue import LARGE


def refuse(text: str, status: int) -> HttpResponse:
    """Return an error that the page shows."""
    return JsonResponse({"error": text}, status=status)


def respond(
    link: Link, request_id: str, task: str, argument: str, at: Instant | None = None
) -> HttpResponse:
    """Have a task done for a moment of a lab, which by default is the present of the first request."""
    lab, language = link.lab, get_language()
    name = queues.id_of(task, lab.id, request_id, argument, at, language)
    # A job is deleted once its result is saved, so look for the job first.
    job = queues.find(name)
    if content := keys.connection().get(jobs.result_key(name)):
        return HttpResponse(content, "application/json", headers={"Content-Encoding": "gzip"})
    if job is None:
        if not try_consume_as(link.actor, "outage", limits.OUTAGE_JOBS_PER_HOUR):
            return refuse(
                gettext("You’ve run too many tests this hour. Try again later."), TOO_MANY
            )
        latest = lab.journal.order_by("seq").last()
        now = max(present_time(lab), latest.at if latest else 0)
        queue = HEAVY if lab.scenario == LARGE or task == jobs.VERDICT else INTERACTIVE
        arguments = name, task, lab.id, now if at is None else min(at, now), argument, language
        job = jobs.work.enqueue(*arguments, id=name, owner=link.actor, queue=queue)
    if job.error:
        return refuse(gettext("The replay failed because of an error on the server."), 500)
    return HttpResponse(status=202)
