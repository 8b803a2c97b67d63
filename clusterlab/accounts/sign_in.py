"""Instructor sign-in: Django's authentication views with our templates.

A course's students sign in with a personal link instead (courses/roster/sign_in.py).
"""

from typing import Any

from django.conf import settings
from django.contrib.auth import forms, login, user_logged_in, views
from django.contrib.auth.password_validation import MinimumLengthValidator
from django.dispatch import receiver
from django.forms import Form, PasswordInput
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse, reverse_lazy
from django.utils.translation import gettext, gettext_lazy, gettext_noop
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods
from django.views.generic import FormView

from clusterlab.accounts import first_account, limits
from clusterlab.accounts.rate_limits import TOO_MANY, TooManyAttempts, attempt

BACKEND = "django.contrib.auth.backends.ModelBackend"
# Django's forms say these. Its Korean is not in the voice of this site, whose catalogue goes first.
FORM_MESSAGES = (
    gettext_noop(
        "Enter a valid username. This value may contain only letters, numbers, and @/./+/-/_ characters."
    ),
    gettext_noop("Enter a valid email address."),
    gettext_noop("The two password fields didn’t match."),
    gettext_noop("This password is too common."),
    gettext_noop("Your old password was entered incorrectly. Please enter it again."),
)


class LongEnough(MinimumLengthValidator):
    """A password's length, in one sentence for any number."""

    def get_error_message(self) -> str:
        return gettext("Your password must be at least %(least)s characters long.") % {
            "least": self.min_length
        }


class SignInView(views.LoginView):
    """Sign-in page."""

    template_name = "classroom/enter.html"
    redirect_authenticated_user = True

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Sign in, unless this address has sent too many wrong passwords."""
        form = self.get_form()
        try:
            is_valid = attempt(request, "enter", limits.LOGINS_PER_HOUR, form.is_valid)
        except TooManyAttempts as limit:
            # Rendering the bound form would validate it, and so check the password.
            blank = self.get_form_class()(request, initial={"username": form.data.get("username")})
            return _too_many_attempts(self, blank, limit)
        return self.form_valid(form) if is_valid else self.form_invalid(form)

    def get_context_data(self, **more: Any) -> dict[str, Any]:
        return super().get_context_data(
            **more, can_reset=has_mail(), needs_setup=first_account.is_needed()
        )


@receiver(user_logged_in)
def set_session_length(request: HttpRequest, **_: object) -> None:
    """End the sign-in with the browser, unless the form asks to stay signed in."""
    request.session.set_expiry(None if "stay" in request.POST else 0)


def _too_many_attempts(view: FormView, form: Form, limit: TooManyAttempts) -> HttpResponse:
    context = view.get_context_data(form=form, retry_minutes=limit.minutes)
    return view.render_to_response(context, status=TOO_MANY)


def has_mail() -> bool:
    """Tell whether this site can send a password's successor."""
    return bool(settings.MAIL_SERVER["host"])


class SignOutView(views.LogoutView):
    """Signs the instructor out."""

    next_page = reverse_lazy("landing")


class FirstAccountForm(forms.UserCreationForm):
    """Form that creates the first account."""

    class Meta(forms.UserCreationForm.Meta):
        """With an address, for a forgotten password."""

        fields = ("username", "email")
        labels = {"email": gettext_lazy("Email address (optional)")}

    def begin_at_mistake(self) -> None:
        """Put the cursor where something is to be typed again: a password always is."""
        for field in self.fields.values():
            field.widget.attrs.pop("autofocus", None)
        again = (
            each for each in self if each.errors or isinstance(each.field.widget, PasswordInput)
        )
        next(again).field.widget.attrs["autofocus"] = True


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_first_account(request: HttpRequest) -> HttpResponse:
    """Create the first account and sign in with it."""
    if not first_account.is_allowed(request):
        return redirect("teach-enter")
    form = FirstAccountForm(request.POST or None)
    if request.method == "POST" and form.is_valid():
        # Hashing the password is slow, so do it before taking the lock.
        user = form.save(commit=False)
        if not first_account.save_first_account(user):
            return redirect("teach-enter")
        login(request, user, backend=BACKEND)
        return redirect("teach")
    if form.is_bound:
        form.begin_at_mistake()
    return render(request, "classroom/first.html", {"form": form})


class EmailRequiredMixin:
    """Responds with 404 unless this site can send email."""

    template_name = "classroom/reset.html"
    extra_context: dict[str, Any]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Answer, if there is anything to do here."""
        if not has_mail():
            raise Http404
        return super().dispatch(request, *args, **kwargs)  # type: ignore[misc]


class ResetView(EmailRequiredMixin, views.PasswordResetView):
    """Form that requests a password reset link."""

    extra_context = {"stage": "ask"}
    email_template_name = "classroom/reset.txt"
    subject_template_name = "classroom/reset-subject.txt"
    success_url = reverse_lazy("password_reset_done")

    def form_valid(self, form: Form) -> HttpResponse:
        """Send the link. Every request counts, or the limit would show which accounts exist."""
        try:
            attempt(self.request, "reset", limits.LOGINS_PER_HOUR, lambda: False)
        except TooManyAttempts as limit:
            return _too_many_attempts(self, form, limit)
        return super().form_valid(form)


class ResetSentView(EmailRequiredMixin, views.PasswordResetDoneView):
    """Confirms that the reset link was sent."""

    extra_context = {"stage": "sent"}


class ResetConfirmView(views.PasswordResetConfirmView):
    """Form that sets a new password. An administrator's reset link works without email too."""

    template_name = "classroom/reset.html"
    extra_context = {"stage": "new"}

    def render_to_response(self, context: dict[str, Any], **more: Any) -> HttpResponse:
        status = 200 if self.validlink or has_mail() else 404
        return super().render_to_response(context | {"can_reset": has_mail()}, status=status)

    def get_success_url(self) -> str:
        if has_mail():
            return str(reverse("password_reset_complete"))
        return f"{reverse('teach-enter')}?changed"


class ResetCompleteView(EmailRequiredMixin, views.PasswordResetCompleteView):
    """Confirms that the password was changed."""

    extra_context = {"stage": "done"}
