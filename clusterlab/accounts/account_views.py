"""The pages on which instructors change their password, and administrators manage accounts."""

from typing import Any

from django.contrib.auth.forms import PasswordChangeForm
from django.contrib.auth.models import User
from django.contrib.auth.views import PasswordChangeView
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods

from clusterlab.accounts import administration, limits
from clusterlab.accounts.administration import AccountError
from clusterlab.accounts.administrators import for_administrators
from clusterlab.accounts.rate_limits import TOO_MANY, TooManyAttempts, attempt


class PasswordForm(PasswordChangeForm):
    """Django's form without its list of password rules. An error names any rule that a password breaks."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in self.fields.values():
            field.help_text = ""


class AccountView(PasswordChangeView):
    """Changes the account's password, which signs its other browsers out."""

    form_class = PasswordForm
    template_name = "accounts/account.html"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Count a wrong password as the sign-in page does."""
        form = self.get_form()
        try:
            attempt(
                request, "enter", limits.LOGINS_PER_HOUR, lambda: not form.has_error("old_password")
            )
        except TooManyAttempts as limit:
            context = {"form": self.form_class(request.user), "retry_minutes": limit.minutes}
            return self.render_to_response(context, status=TOO_MANY)
        return self.form_valid(form) if form.is_valid() else self.form_invalid(form)

    def get_success_url(self) -> str:
        return f"{reverse('account')}?changed"


@for_administrators
@require_http_methods(["GET", "HEAD", "POST"])
def manage_accounts(request: HttpRequest) -> HttpResponse:
    """List the site's accounts. A POST disables or enables one, or shows its reset link."""
    context: dict[str, object] = {"accounts": User.objects.order_by("username")}
    if request.method == "POST":
        try:
            context |= _change_account(request)
        except AccountError as error:
            context["error"] = error
    return render(request, "accounts/list.html", context, status=400 if "error" in context else 200)


def _change_account(request: HttpRequest) -> dict[str, str]:
    username, action = (
        request.POST.get("username", "").replace("\0", ""),
        request.POST.get("action"),
    )
    user, link = User.objects.exclude(pk=request.user.pk).filter(username=username).first(), ""
    if user and action == "disable":
        administration.disable(user)
        message = gettext("%(name)s was signed out and can no longer sign in.")
    elif user and action == "enable":
        administration.enable(user)
        message = gettext("%(name)s can sign in again.")
    elif user and action == "reset-link":
        link = request.build_absolute_uri(administration.reset_path(user))
        message = gettext("Send this link to %(name)s. It works once and expires in 3 days.")
    else:
        raise AccountError(gettext("Choose someone else’s account from the list."))
    return {"message": message % {"name": user.get_full_name() or username}, "link": link}
