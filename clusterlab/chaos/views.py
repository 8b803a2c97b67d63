"""Views for a lab's chaos test and for Copy lab. Any link can see the results, but a viewer can't start anything."""

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.shortcuts import redirect, render
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from msgspec.structs import asdict

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import TOO_MANY, admit_lab, try_consume, try_consume_as
from clusterlab.chaos import jobs, limits, storage
from clusterlab.jobs.responses import report_place
from clusterlab.kubeapi.views import error
from clusterlab.labs.links import get_link_or_404
from clusterlab.labs.masked_responses import masks_secrets
from clusterlab.labs.translations import UnicodeJSONEncoder
from clusterlab.practice.check_limit import may_run_chaos_test
from clusterlab.runtime.labs import recordings
from clusterlab.runtime.labs.what_if import fork_at
from clusterlab.runtime.models import Link
from simulation.chaos.report import Plan
from simulation.chaos.wording import ReportFormatter
from simulation.kernel.records import Json

NO_CONTENT = 204


@never_cache
@require_http_methods(["GET", "POST", "DELETE"])
@masks_secrets
def chaos_test(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Return a lab's tests. POST starts one, and DELETE cancels it. `seen` is the version that the page has."""
    link = get_link_or_404(request, lab_id)
    lab = link.lab_id
    if request.method != "GET" and link.role == Link.VIEWER:
        return error(gettext("This link only lets you watch the lab."), 403)
    if request.method == "DELETE":
        jobs.cancel_test(lab)
    elif request.method == "POST":
        if not may_run_chaos_test(link):
            return error(gettext("In this homework, the chaos test only runs with a check."), 403)
        if not (
            try_consume_as(lab, "chaos", limits.CHAOS_TESTS_PER_HOUR)
            and try_consume(request, "chaos", limits.CHAOS_TESTS_PER_ADDRESS_PER_HOUR)
        ):
            return error(gettext("You’ve run too many tests this hour. Try again later."), TOO_MANY)
        person = visitors.get_person(request)
        jobs.start_test(lab, owner=f"person-{person.pk}" if person else "")
    current, previous = storage.load(lab)
    place = jobs.keep_going(current)
    version = f"{current.id}.{current.step}.{current.is_canceled:d}.{place}" if current else "none"
    if request.GET.get("seen") == version:
        return HttpResponse(status=NO_CONTENT)
    state = {"version": version, "current": describe(current), "previous": describe(previous)}
    return JsonResponse(
        state | {"csrf": get_token(request), "place": place}, encoder=UnicodeJSONEncoder
    )


def describe(test: storage.ChaosTest | None) -> Json | None:
    """Return a test's table in the active language."""
    if test is None:
        return None
    table = ReportFormatter(gettext).table(test.plan or Plan([], []), test.results)
    progress = {"is_running": test.is_running, "is_canceled": test.is_canceled}
    if test.budget and test.cost is not None:
        table["budget"] = asdict(test.budget) | {"cost": test.cost}
    return table | progress | {"id": test.id, "at": test.cutoff.at, "author": test.author}


@never_cache
@require_safe
@masks_secrets
def recording(request: HttpRequest, lab_id: str, id: str, number: int) -> HttpResponse:
    """Return what happened during a failure, or 202 while a worker records it."""
    test = storage.load(get_link_or_404(request, lab_id).lab_id).find(id)
    if test is None or number >= len(test.results) or test.results[number].why_not_tested:
        raise Http404
    if content := recordings.load(jobs.recording_name(id, number)):
        return HttpResponse(content, "application/json", headers={"Content-Encoding": "gzip"})
    job = jobs.request_recording(test, number)
    if job.error:
        raise Http404
    return report_place(job)


@never_cache
@require_POST
def what_if(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Open a new, paused lab at the lab time `at`."""
    link, at = get_link_or_404(request, lab_id), request.POST.get("at", "")

    def refuse(text: str, status: int) -> HttpResponse:
        return render(request, "what_if_refused.html", {"text": text}, status=status)

    if link.role == Link.VIEWER:
        return refuse(gettext("This link only lets you watch the lab."), 403)
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        return refuse(gettext("No more labs can be opened right now. Try again later."), status)
    made = fork_at(link.lab, int(at)) if at.isdecimal() and len(at) < 18 else None
    if made is None:
        return refuse(gettext("That moment can’t be replayed. Choose another one."), 409)
    person, token = visitors.get_or_create_person(request)
    visitors.record_owner(person, made)
    return visitors.set_person_cookie(redirect(f"/lab/{made.lab_id}?k={made.secret}"), token)
