"""First-run setup: who may create the first instructor account.

Only the setup link allows it, because a tunnel can make any visitor look local. The link stops working as soon
as an account exists.
"""

from django.contrib.auth import get_user_model
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.http import HttpRequest
from django.urls import reverse
from django.utils.crypto import constant_time_compare, salted_hmac

from clusterlab.runtime.models import Installation
from clusterlab.runtime.site import site_lock


def is_needed() -> bool:
    """Return whether the site has no account yet."""
    return not get_user_model().objects.exists()


def link_path() -> str:
    """Return the path and query of the setup link."""
    return f"{reverse('teach-first')}?k={_token()}"


def is_allowed(request: HttpRequest) -> bool:
    """Return whether this request may create the first account."""
    return is_needed() and constant_time_compare(request.GET.get("k", ""), _token())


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
