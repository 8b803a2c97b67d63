"""Views that fill the list of checks from a lab. A page starts a job, and polls for its result."""

import msgspec
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.urls import reverse
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.classroom.library import check_jobs
from clusterlab.classroom.library.option_jobs import find_options
from clusterlab.classroom.live import alerts
from clusterlab.classroom.live.goal_check import state_goal
from clusterlab.classroom.permissions import INSTRUCTOR
from clusterlab.classroom.views.instructor import find_class
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.picked_checks import InvalidPick, Pick, write_check
from clusterlab.jobs.responses import report_place
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.client_json import decode_json
from clusterlab.practice.snapshots import Cutoff, take_cutoff
from simulation.kernel.reasons import Refused


def start_listing(request: HttpRequest, *cutoffs: Cutoff) -> HttpResponse:
    """Queue the job, and respond with the URL of its result."""
    try:
        job = check_jobs.enqueue(find_options, request.user.pk, msgspec.to_builtins(cutoffs))
    except Refused:
        message = gettext("Too many checks right now. Try again later.")
        return JsonResponse({"error": message}, status=429)
    return JsonResponse({"url": reverse("check-options", args=[job])})


@require_POST
def request_goals(request: HttpRequest, id: str) -> HttpResponse:
    """List the goals that suit a class's shared lab."""
    link = find_class(request, id, INSTRUCTOR, "lab").link
    if link is None:
        raise Http404
    return start_listing(request, take_cutoff(link.lab_id))


@require_POST
def describe_goal(request: HttpRequest, id: str) -> HttpResponse:
    """Return a picked goal as students will read it, or what's wrong with it."""
    find_class(request, id, INSTRUCTOR, "lab")
    try:
        expected = state_goal(write_check(decode_json(request.body, Pick)))
    except (msgspec.DecodeError, InvalidPick) as problem:
        return JsonResponse({"error": str(problem)})
    return JsonResponse({"text": parse_inline(expected)[0]})


@require_safe
def list_alerts(request: HttpRequest, id: str) -> HttpResponse:
    """List the alerts that a class can hand out, with their causes."""
    find_class(request, id, INSTRUCTOR, "lab")
    return disable_caching(JsonResponse({"alerts": alerts.list_choices(get_language())}))


@login_required
@require_safe
def read_options(request: HttpRequest, job: str) -> HttpResponse:
    """Return the result of one of the account's own jobs, or status 202 while it runs."""
    found = check_jobs.find(request.user.pk, job)
    if found and found.ended_at is None:
        return report_place(found)
    if found is None or found.result is None:
        message = gettext("ClusterLab couldn’t list this lab’s objects. Try again.")
        return JsonResponse({"error": message}, status=404)
    return disable_caching(HttpResponse(bytes(found.result), "application/json"))
