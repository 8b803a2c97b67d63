"""The three URLs that an LMS knows: login, launch and the public keys."""

import secrets

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, JsonResponse
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from clusterlab.accounts.rate_limits import try_consume
from clusterlab.lti import (
    addresses,
    claims,
    frames,
    limits,
    linking,
    picker,
    protocol,
    tickets,
    window,
)
from clusterlab.lti.models import Platform
from clusterlab.lti.reasons import Failure

STATE_COOKIE = "__Host-lti-"
"""Followed by the start of the state, so that several launches can overlap."""


@require_safe
@never_cache
def jwks(request: HttpRequest) -> HttpResponse:
    """Publish this site's public keys."""
    return JsonResponse({"keys": protocol.public_keys()})


@csrf_exempt
@never_cache
@require_http_methods(["GET", "POST"])
def login(request: HttpRequest) -> HttpResponse:
    """Start a launch: send the browser back to the LMS with a new state and nonce."""
    given = request.GET.dict() | request.POST.dict()
    try:
        platform = _find_platform(request, given)
    except Failure as failure:
        return frames.refuse(request, None, failure)
    if not request.is_secure():
        return frames.refuse(request, platform, Failure("not-secure"))
    nonce, browser = secrets.token_urlsafe(24), secrets.token_urlsafe(24)
    data = {"platform": platform.pk, "nonce": nonce, "browser": browser}
    state = tickets.issue(tickets.STATE, data, limits.STATE_S)
    hints = {name: given[name] for name in ("login_hint", "lti_message_hint") if name in given}
    url = addresses.extend(
        platform.auth_url,
        scope="openid",
        response_type="id_token",
        response_mode="form_post",
        prompt="none",
        client_id=platform.client_id,
        redirect_uri=request.build_absolute_uri(reverse("lti-launch")),
        state=state,
        nonce=nonce,
        **hints,
    )
    return _set_state_cookie(HttpResponseRedirect(url), state, browser, limits.STATE_S)


def _find_platform(request: HttpRequest, given: dict[str, str]) -> Platform:
    for name in ("iss", "login_hint"):
        if not given.get(name):
            raise Failure("missing", name)
    if not try_consume(request, "lti", limits.LOGINS_PER_HOUR):
        raise Failure("too-many")
    issuer, client_id = (claims.text_in(given, name) for name in ("iss", "client_id"))
    platforms = Platform.objects.filter(**({"client_id": client_id} if client_id else {}))
    found: list[Platform] = list(platforms.filter(issuer=issuer))
    if not found:
        if platforms.filter(issuer__in=(issuer.removesuffix("/"), f"{issuer}/")).exists():
            raise Failure("issuer-slash", issuer)
        raise Failure("unregistered", f"{issuer}, {client_id or '?'}")
    if len(found) > 1:
        raise Failure("ambiguous", issuer)
    return found[0]


def _set_state_cookie(response: HttpResponse, state: str, value: str, seconds: int) -> HttpResponse:
    name = STATE_COOKIE + state[:8]
    response.set_cookie(name, value, seconds, secure=True, httponly=True)
    # Partitioned cookies work in most frames. Django 5.2 has no argument for them.
    response.cookies[name]["samesite"] = "None; Partitioned"
    return response


@csrf_exempt
@never_cache
@require_http_methods(["GET", "POST"])
def launch(request: HttpRequest) -> HttpResponse:
    """Verify a launch, and show the picker or the button that opens ClusterLab.

    This is a POST from another site, so it has no identity or session cookie and signs nobody in.
    """
    state = request.POST.get("state", "")
    started = tickets.redeem(tickets.STATE, state)
    platform = Platform.objects.filter(pk=started.get("platform")).first()
    if platform is None:
        return frames.refuse(request, None, Failure("state" if state else "missing", "state"))
    is_own_window = request.headers.get("Sec-Fetch-Dest") == "document"
    try:
        _check_browser(request, state, started["browser"], is_own_window)
        verified = protocol.verify_launch(platform, _id_token(request), started["nonce"])
        arrival = linking.admit(platform, verified)
        if verified.picker:
            response = picker.start(request, arrival, verified.deployment_id, verified.picker)
        else:
            response = window.start(request, arrival, is_own_window)
    except Failure as failure:
        response = frames.refuse(request, platform, failure)
    return _set_state_cookie(response, state, "", 0)


def _check_browser(request: HttpRequest, state: str, expected: str, is_own_window: bool) -> None:
    """Require the login's cookie, unless this is a frame that gets no cookies.

    Without it, the launch could be someone else's. That's why window.py asks before it signs anyone in.
    """
    cookies_work = is_own_window or any(name.startswith(STATE_COOKIE) for name in request.COOKIES)
    if cookies_work and request.COOKIES.get(STATE_COOKIE + state[:8]) != expected:
        raise Failure("other-browser")


def _id_token(request: HttpRequest) -> str:
    if error := request.POST.get("error"):
        raise Failure("declined", f"{error} {request.POST.get('error_description', '')}")
    if not request.POST.get("id_token"):
        raise Failure("missing", "id_token")
    return str(request.POST["id_token"])
