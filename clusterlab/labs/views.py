"""A lab on the web: opening it, its page, starting it over, and a kind word when it is gone."""

import secrets

from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import get_language, override
from django.views.decorators.http import require_POST, require_safe

from clusterlab import clock
from clusterlab.labs import persons
from clusterlab.labs.printed import printed
from clusterlab.labs.visitors import why_not
from clusterlab.labs.words import AsWritten, terms
from clusterlab.runtime import opening, pacer, sizes
from clusterlab.runtime.models import Link
from simulation.scenarios import catalogue

NEW_S = 15
"""A lab that was created so recently is being started, not woken."""


@require_POST
def new_lab(request: HttpRequest) -> HttpResponse:
    """Open a running lab with one click; what is shown to who may not is up to the caller."""
    scenario = request.POST.get("scenario", catalogue.DEFAULT)
    workers = request.POST.get("workers", "")
    if scenario not in catalogue.names() or not _is_offered(workers):
        raise Http404
    content = catalogue.content_of(scenario)
    if workers:
        content = catalogue.with_workers(content, int(workers))
    if status := why_not(request, "lab", settings.LABS_PER_HOUR):
        return HttpResponse(status=status)
    # Together, for the database lets one write at a time, and a class comes in the same second.
    with transaction.atomic():
        link = opening.open_lab(scenario, content=content, paused=request.POST.get("paused") == "1")
        person, token = persons.met(request)
        persons.own(person, link)
    return persons.remember(redirect(f"/lab/{link.lab_id}?k={link.secret}"), token)


def _is_offered(workers: str) -> bool:
    """Tell whether a cluster of so many workers can be opened; nothing leaves it to the scenario."""
    return not workers or workers in [
        str(each) for each, is_there in sizes.offered().items() if is_there
    ]


@require_safe
def lab(request: HttpRequest, lab_id: str, **more: object) -> HttpResponse:
    """Show a lab to who has a link to it; more: what else its template is to know."""
    link = Link.find(lab_id, request.GET.get("k", ""))
    if link is None:
        return _unkept(render(request, "gone.html", {"is_lab": True}, status=404))
    if link.lab_id != lab_id:
        return _unkept(redirect(f"/lab/{link.lab_id}?{request.GET.urlencode()}"))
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
        "is_new": clock.time() - link.lab.born_at < NEW_S,
        "tab": secrets.token_hex(4),
    }
    return _unkept(render(request, "lab.html", context | more))


@require_POST
def start_over(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Begin a lab anew for everybody who has a link to it, if its owner asks."""
    link = Link.find(lab_id, request.GET.get("k", ""))
    if link is None or link.role != Link.OWNER:
        return _unkept(render(request, "gone.html", {"is_lab": True}, status=404))
    if link.lab_id == lab_id and pacer.may_act(pacer.read(link.lab.pace), link.actor):
        if status := why_not(request, "lab", settings.LABS_PER_HOUR):
            return HttpResponse(status=status)
        opening.start_over(lab_id)
        link.refresh_from_db()
    return _unkept(redirect(f"/lab/{link.lab_id}?k={link.secret}"))


@require_safe
def glossary(request: HttpRequest, language: str) -> HttpResponse:
    """Return what the tooltips of a language say: term to its title and its text."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    with override(language):
        return JsonResponse(terms(), encoder=AsWritten)


@require_safe
def terminal(request: HttpRequest, language: str) -> HttpResponse:
    """Return what the terminal says itself, from English to a language."""
    if language not in dict(settings.LANGUAGES):
        raise Http404
    with override(language):
        return JsonResponse(printed(), encoder=AsWritten)


def _unkept(response: HttpResponse) -> HttpResponse:
    """Let no cache keep a page with secrets in it."""
    response["Cache-Control"] = "no-store"
    return response


def gone(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """Say that there is nothing at an address, and where to go instead."""
    return render(request, "gone.html", status=404)


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Explain that a form has expired, and link back to the page that it was on."""
    referer = request.headers.get("Referer", "")
    back = referer if url_has_allowed_host_and_scheme(referer, request.get_host()) else "/"
    return _unkept(render(request, "expired.html", {"back": back}, status=403))
