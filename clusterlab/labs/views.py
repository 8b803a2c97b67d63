"""Views for labs: create, show and start over, plus translation endpoints and error pages."""

import secrets

from django.conf import settings
from django.db import transaction
from django.dispatch import Signal
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import get_language, override
from django.views.decorators.http import require_POST, require_safe

from clusterlab import clock
from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import NO_ROOM, admit_lab
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.gallery import STARTING_POINTS
from clusterlab.labs.terminal_messages import translate_terminal_messages
from clusterlab.labs.threads import serialize_writes
from clusterlab.labs.translations import UnicodeJSONEncoder, load_catalog, translate_glossary
from clusterlab.runtime import admission, memory, pacer
from clusterlab.runtime.labs import lifecycle, sizes
from clusterlab.runtime.models import Link
from simulation.scenarios import catalogue

NEW_S = 15
"""For this many seconds after its creation, a lab's page shows it as starting instead of waking up."""

check_graded = Signal()
"""Sent with `link`. A receiver returns True if the lab is graded, so a copy without the task's setup can't replace it."""


@require_safe
def gallery(request: HttpRequest) -> HttpResponse:
    """Show the starting points for a free lab."""
    return _show_gallery(request)


def _show_gallery(request: HttpRequest, status: int = 200, **more: object) -> HttpResponse:
    context = {"starting_points": STARTING_POINTS.values(), "sizes": sizes.available_sizes()}
    return disable_caching(render(request, "starting_points.html", context | more, status=status))


@require_POST
def new_lab(request: HttpRequest) -> HttpResponse:
    """Create a running lab. A refusal of any lab is a bare status code, and the caller renders the page for it."""
    scenario = request.POST.get("scenario", catalogue.DEFAULT)
    workers = request.POST.get("workers", "")
    if scenario not in catalogue.names() or not _is_offered(workers):
        raise Http404
    content = catalogue.free_lab_content(scenario)
    if workers:
        content = catalogue.with_workers(content, int(workers))
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        return HttpResponse(status=status)
    visitor = visitors.get_person(request)
    demand = admission.Demand(memory.size_of_scenario(content), visitor.pk if visitor else None)
    if (reason := admission.why_refused(demand)) == admission.OWNER_AT_LIMIT:
        return _show_gallery(request, 409, is_at_limit=True)
    if reason:
        return HttpResponse(status=NO_ROOM)
    # Use one transaction, because SQLite has a single writer and a whole class arrives in the same second.
    with serialize_writes(), transaction.atomic():
        link = lifecycle.open_lab(
            scenario, content=content, paused=request.POST.get("paused") == "1"
        )
        person, token = visitors.get_or_create_person(request)
        visitors.record_owner(person, link)
    return visitors.set_person_cookie(_redirect_to_new_lab(link), token)


def _redirect_to_new_lab(link: Link) -> HttpResponse:
    """Redirect to a new lab, in the view that its starting point opens in."""
    point = STARTING_POINTS.get(link.lab.scenario)
    view = "&picture=apps" if point and point.view == "apps" else ""
    return redirect(f"/lab/{link.lab_id}?k={link.secret}{view}")


def _is_offered(workers: str) -> bool:
    """Return whether a cluster of this size can be opened. An empty size means the scenario's default."""
    return not workers or workers in [
        str(each) for each, is_available in sizes.available_sizes().items() if is_available
    ]


@require_safe
def lab(request: HttpRequest, lab_id: str, **more: object) -> HttpResponse:
    """Show a lab to anyone who has a link to it. `more` is extra template context."""
    link = Link.find(lab_id, request.GET.get("k", ""))
    if link is None:
        return disable_caching(render(request, "gone.html", {"is_lab": True}, status=404))
    if link.lab_id != lab_id:
        return disable_caching(redirect(f"/lab/{link.lab_id}?{request.GET.urlencode()}"))
    shares = {
        other.role: other.secret
        for other in Link.objects.filter(lab_id=lab_id, is_private=False)
        if link.role == Link.OWNER or other.role in (link.role, Link.VIEWER)
    }
    context = {
        "lab_id": lab_id,
        "ws_path": f"/ws/lab/{lab_id}?k={link.secret}",
        "role": link.role,
        "lang": get_language(),
        "shares": shares,
        "is_new": clock.time() - link.lab.born_at < lifecycle.AGE_AT_OPENING_S + NEW_S,
        "is_copy": not more and link.lab.is_copy,
        "tab": secrets.token_hex(4),
    }
    # A lab that belongs to a lesson or a class has its own task, and a fork has moved on from the start.
    if link.role == Link.OWNER and not more and link.lab.begins_at == 0:
        context["starting_point"] = STARTING_POINTS.get(link.lab.scenario)
    return disable_caching(render(request, "lab.html", context | more))


@require_POST
def start_over(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Replace a lab with a fresh one for everyone who has a link to it. Only its owner may do this."""
    link = Link.find(lab_id, request.GET.get("k", ""))
    if link is None or link.role != Link.OWNER:
        return disable_caching(render(request, "gone.html", {"is_lab": True}, status=404))
    is_graded = any(reply for _, reply in check_graded.send(Link, link=link))
    may_act = pacer.may_act(pacer.load_pace(link.lab.pace), link.actor)
    if link.lab_id == lab_id and may_act and not is_graded:
        if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
            return HttpResponse(status=status)
        lifecycle.start_over(lab_id)
        link.refresh_from_db()
    return disable_caching(_redirect_to_new_lab(link))


@require_safe
def glossary(request: HttpRequest, language: str) -> HttpResponse:
    """Return each glossary term's title and tooltip text in a language. `?patterns` leaves both empty."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    with override(language):
        terms = translate_glossary()
    if "patterns" in request.GET:
        terms = {term: ("", "", pattern) for term, (_, _, pattern) in terms.items() if pattern}
    return JsonResponse(terms, encoder=UnicodeJSONEncoder)


@require_safe
def words(request: HttpRequest, language: str) -> HttpResponse:
    """Return the browser's translations as JSON."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    return JsonResponse(load_catalog(language).texts, encoder=UnicodeJSONEncoder)


@require_safe
def words_script(request: HttpRequest, language: str) -> HttpResponse:
    """Return the browser's translations as a script, which can be cached if the URL names its version."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    catalog = load_catalog(language, request.GET.get("part", ""))
    response = HttpResponse(catalog.script, content_type="text/javascript; charset=utf-8")
    # A whole class requests this together, and the middleware would compress every copy again.
    if "gzip" in request.headers.get("Accept-Encoding", ""):
        response.content, response["Content-Encoding"] = catalog.gzipped_script, "gzip"
    response["Vary"] = "Accept-Encoding"
    is_current = request.GET.get("v") == catalog.version
    response["Cache-Control"] = "max-age=31536000, public, immutable" if is_current else "no-store"
    return response


@require_safe
def terminal(request: HttpRequest, language: str) -> HttpResponse:
    """Return the translations of the terminal's messages for a language."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    with override(language):
        return JsonResponse(translate_terminal_messages(), encoder=UnicodeJSONEncoder)


def gone(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """Show the 404 page."""
    return render(request, "gone.html", status=404)


def server_error(request: HttpRequest) -> HttpResponse:
    """Show the 500 page."""
    return render(request, "server_error.html", status=500)


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Explain that a form has expired, and link back to the page that it was on."""
    referer = request.headers.get("Referer", "")
    back = referer if url_has_allowed_host_and_scheme(referer, request.get_host()) else "/"
    return disable_caching(render(request, "expired.html", {"back": back}, status=403))
