"""First-run setup: who may create the first instructor account.

Either the setup link or a direct connection from the server itself allows it. Both stop working as soon as
an account exists.
"""

import ipaddress

from django.conf import settings
from django.contrib.auth import get_user_model
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.http import HttpRequest
from django.http.request import split_domain_port
from django.urls import reverse
from django.utils.crypto import constant_time_compare, salted_hmac

from clusterlab.addresses import LOOPBACK_HOSTS
from clusterlab.runtime.models import Installation
from clusterlab.runtime.site import site_lock

PROXY_HEADER_PARTS = ("forwarded", "real-ip", "client-ip", "connecting-ip")
"""Matches Forwarded, X-Forwarded-*, X-Real-IP and the variants that CDNs and tunnels send."""


def is_needed() -> bool:
    """Return whether the site has no account yet."""
    return not get_user_model().objects.exists()


def link_path() -> str:
    """Return the path and query of the setup link."""
    return f"{reverse('teach-first')}?k={_token()}"


def is_allowed(request: HttpRequest) -> bool:
    """Return whether this request may create the first account."""
    if not is_needed():
        return False
    token = request.GET.get("k")
    return _is_direct(request) or (bool(token) and constant_time_compare(token, _token()))


def save_first_account(user: AbstractBaseUser) -> bool:
    """Save the account as the site's administrator, unless another request got there first."""
    with transaction.atomic():
        # An empty user table has no row to lock.
        Installation.objects.select_for_update().get(name=site_lock.get_site_id())
        if not is_needed():
            return False
        user.is_superuser = True
        user.save()
        return True


def _token() -> str:
    # Derived instead of stored, so that every web server of a site accepts the same link.
    return str(salted_hmac("setup", site_lock.get_site_id(), algorithm="sha256").hexdigest())[:32]


def _is_direct(request: HttpRequest) -> bool:
    """Return whether the request comes from this machine and shows no sign of a proxy."""
    try:
        is_local = ipaddress.ip_address(request.META.get("REMOTE_ADDR", "")).is_loopback
    except ValueError:
        return False
    headers = [name.lower() for name in request.headers]
    name, port = split_domain_port(request.get_host())
    return is_local and not (
        settings.TRUSTED_PROXIES
        or "via" in headers
        or any(part in header for header in headers for part in PROXY_HEADER_PARTS)
        # A proxy that only passes on the Host header reveals its own name and port there.
        or (name not in LOOPBACK_HOSTS and (port or "80") != request.get_port())
        # A bare nginx proxy_pass adds no headers, but speaks HTTP/1.0. Browsers never do.
        or getattr(request, "scope", {}).get("http_version") == "1.0"
    )
