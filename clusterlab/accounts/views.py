"""Views with which a visitor signs out or deletes their data."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from clusterlab.accounts import ownership, visitors


@require_POST
def sign_out(request: HttpRequest, **_: str) -> HttpResponse:
    """Clear a browser's cookie, which also signs it out of all courses. The person's progress is kept."""
    visitors.signing_out.send(None, token=request.COOKIES.get(visitors.COOKIE, ""))
    response = redirect("landing")
    response.delete_cookie(visitors.COOKIE, samesite="Lax")
    return response


@require_POST
def forget(request: HttpRequest) -> HttpResponse:
    """Delete a person, along with their answers, progress and labs."""
    person = visitors.get_person(request)
    if person is not None:
        ownership.erase(person)
    return sign_out(request)
