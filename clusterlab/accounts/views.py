"""Views with which a visitor signs out or deletes their data."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from clusterlab.accounts import ownership, visitors


@require_POST
def leave(request: HttpRequest) -> HttpResponse:
    """Clear this device's identity cookie. The previous person's progress is kept."""
    return visitors.sign_out(request, redirect("landing"))


@require_POST
def forget(request: HttpRequest) -> HttpResponse:
    """Delete a person, along with their answers, progress and labs."""
    person = visitors.get_person(request)
    if person is not None:
        ownership.erase(person)
    return leave(request)
