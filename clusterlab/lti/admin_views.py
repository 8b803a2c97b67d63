"""The administrator's pages: registered platforms and this site's keys."""

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.accounts.administrators import for_administrators
from clusterlab.classroom.views import flash
from clusterlab.lti import tool_keys
from clusterlab.lti.models import LaunchError, Platform
from clusterlab.lti.platform_form import PlatformForm


@for_administrators
@require_safe
def platforms(request: HttpRequest) -> HttpResponse:
    """Show what to paste into an LMS, the platforms with their failed launches, and the keys."""
    urls = {
        gettext("Launch, redirect and deep linking URL"): "lti-launch",
        gettext("Login URL"): "lti-login",
        gettext("Public keyset URL"): "lti-jwks",
    }
    context = {
        "flash": flash.take(request),
        "urls": {label: request.build_absolute_uri(reverse(name)) for label, name in urls.items()},
        "platforms": Platform.objects.prefetch_related("launch_errors"),
        "unmatched": LaunchError.objects.filter(platform=None),
        "keys": tool_keys.published(),
    }
    return render(request, "lti/platforms.html", context)


@for_administrators
@require_http_methods(["GET", "POST"])
def edit(request: HttpRequest, platform_id: int | None = None) -> HttpResponse:
    """Register or edit a platform."""
    platform = None if platform_id is None else get_object_or_404(Platform, pk=platform_id)
    form = PlatformForm(request.POST if request.method == "POST" else None, instance=platform)
    if form.is_bound:
        with transaction.atomic():
            saved = form.save() if form.is_valid() else None
        if saved:
            flash.add(request, gettext("Saved %(platform)s.") % {"platform": saved.name})
            return redirect("lti-platforms")
    context = {"form": form, "platform": platform}
    return render(request, "lti/platform.html", context, status=400 if form.errors else 200)


@for_administrators
@require_POST
def remove(request: HttpRequest, platform_id: int) -> HttpResponse:
    """Remove a platform. Its courses and their grades stay."""
    Platform.objects.filter(pk=platform_id).delete()
    flash.add(request, gettext("The platform was removed."))
    return redirect("lti-platforms")


@for_administrators
@require_POST
def rotate_key(request: HttpRequest) -> HttpResponse:
    """Replace the signing key. The form names it, so that a double click doesn't withdraw it too."""
    tool_keys.rotate(replacing=request.POST.get("current", ""))
    flash.add(
        request,
        gettext("ClusterLab now signs with a new key. The previous key is still published."),
    )
    return redirect("lti-platforms")
