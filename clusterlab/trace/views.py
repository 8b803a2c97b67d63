"""The view behind the Trace tab. Any link except an examinee's can use it."""

import gzip

import msgspec
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.accounts.rate_limits import TOO_MANY, try_consume_as
from clusterlab.jobs.responses import report_place
from clusterlab.labs.masked_responses import masks_secrets
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.labs.history import LEAD
from clusterlab.runtime.models import Link
from clusterlab.trace import cache, jobs, limits
from simulation.trace.diagram import COMPONENTS


@never_cache
@require_safe
@masks_secrets
def trace(request: HttpRequest, lab_id: str, entry: int, at: int) -> HttpResponse:
    """Return the trace of a line in the story, or 202 while a worker replays it. `without` stops a component."""
    link, without = Link.find(lab_id, request.GET.get("k", "")), request.GET.get("without", "")
    if link is None or without not in ("", *COMPONENTS) or at > present_time(link.lab) + LEAD:
        raise Http404
    arguments = link.lab_id, entry, at, without, get_language()
    if found := cache.load(cache.result_key(*arguments), link.lab, bool(without)):
        content = gzip.compress(msgspec.json.encode(found))
        return HttpResponse(content, "application/json", headers={"Content-Encoding": "gzip"})
    if (job := jobs.trace.find(*arguments)) is None:
        if not try_consume_as(link.actor, "trace", limits.TRACES_PER_HOUR):
            text = gettext("You’ve opened too many traces this hour. Try again later.")
            return JsonResponse({"error": text}, status=TOO_MANY)
        job = jobs.trace.enqueue(*arguments, owner=link.lab_id)
    if job.error:
        return JsonResponse(
            {"error": gettext("The trace failed because of an error on the server.")}
        )
    return report_place(job)
