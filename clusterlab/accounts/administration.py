"""What an administrator can do to an instructor's account, from a page or from the command line."""

from datetime import UTC, datetime, timedelta

from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import User
from django.contrib.auth.tokens import default_token_generator
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models.signals import post_save
from django.dispatch import Signal, receiver
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlsafe_base64_encode
from django.utils.translation import gettext

from clusterlab.accounts.models import ApiKey

access_revoked = Signal()
"""Sent with `user` and `is_disabled`, so that other apps can revoke the links that the account knew."""


class AccountError(Exception):
    """A change that can't be made. Its message is a translated sentence."""


@transaction.atomic
def disable(user: User) -> None:
    """Sign an account out everywhere, cancel its reset links, and keep it from signing in. Its courses and files stay."""
    administrators = User.objects.select_for_update().filter(is_superuser=True, is_active=True)
    if list(administrators.order_by("pk")) == [user]:
        raise AccountError(gettext("You can’t disable the site’s only administrator."))
    # Django's reset tokens cover the time of the last sign-in, so changing it invalidates them.
    # A time before the account existed still means "never".
    last_login = (user.last_login or datetime.fromtimestamp(0, UTC)) + timedelta(seconds=1)
    active = User.objects.filter(pk=user.pk, is_active=True)
    if not active.update(is_active=False, last_login=last_login):
        return
    # Django ignores these sessions now, but would accept them again once the account is enabled.
    for session in Session.objects.filter(expire_date__gt=timezone.now()):
        if session.get_decoded().get(SESSION_KEY) == str(user.pk):
            session.delete()
    _revoke_access(user, is_disabled=True)


@receiver(post_save, sender=User)
def _user_saved(instance: User, created: bool, **_: object) -> None:
    """Revoke access after any password change: a reset link, the account page or `manage.py changepassword`."""
    # Django sets this from set_password() until the save, except when a sign-in only upgrades the hash.
    if instance._password is not None and not created:
        _revoke_access(instance, is_disabled=False)


@transaction.atomic
def _revoke_access(user: User, is_disabled: bool) -> None:
    """Revoke the kubeconfigs and links that work without the account's session."""
    ApiKey.objects.filter(account=user).delete()
    access_revoked.send(User, user=user, is_disabled=is_disabled)


def enable(user: User) -> None:
    """Let a disabled account sign in again."""
    User.objects.filter(pk=user.pk).update(is_active=True)


def reset_path(user: User) -> str:
    """Return the path of a single-use link that sets an account's password."""
    if not user.has_usable_password():
        raise AccountError(gettext("This account signs in through an LMS, so it has no password."))
    uid = urlsafe_base64_encode(str(user.pk).encode())
    return str(
        reverse("password_reset_confirm", args=[uid, default_token_generator.make_token(user)])
    )
