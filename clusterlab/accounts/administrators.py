"""Restricts pages to the site's administrators."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache

View = Callable[..., HttpResponse]


def for_administrators(view: View) -> View:
    """Ask visitors to sign in, and refuse every account except a superuser's."""

    @wraps(view)
    def check(request: HttpRequest, **more: Any) -> HttpResponse:
        if request.user.is_superuser:
            return view(request, **more)
        message = gettext("Only this site’s administrators can open this page.")
        context = {"message": message, "back": "/"}
        return render(request, "courses/refusal.html", context, status=403)

    return never_cache(login_required(check))
