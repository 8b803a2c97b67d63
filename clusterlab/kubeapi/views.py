"""Views that create, list and revoke a lab's kubeconfigs. Errors are plain text, for scripts as well as the dialog."""

from collections.abc import Mapping

import yaml
from django.db import transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.utils import timezone
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from clusterlab.accounts import api_keys, visitors
from clusterlab.accounts.models import ApiKey, OwnedLab, Person
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume
from clusterlab.kubeapi.access import allows_plain_http
from clusterlab.kubeapi.requests import PREFIX
from clusterlab.labs import limits
from clusterlab.runtime.models import ID_PATTERN, Link

CONTEXT = "clusterlab"


def find_link(request: HttpRequest, lab_id: str) -> Link | None:
    """Return the link in a request's URL, if its secret is right."""
    return Link.find(lab_id, request.GET.get("k", ""))


def error(text: str, status: int) -> HttpResponse:
    """Return a plain-text error."""
    return HttpResponse(f"{text}\n", "text/plain; charset=utf-8", status)


@never_cache
@require_POST
def create_kubeconfig(request: HttpRequest, lab_id: str, in_class: bool = False) -> HttpResponse:
    """Create a key for a link, and return its kubeconfig. `in_class` marks a student's link in a class."""
    link = find_link(request, lab_id)
    if link is None:
        return _lab_gone()
    if problem := _transport_problem(request):
        return error(problem, 403)
    if not try_consume(request, "kubeconfig", limits.KEYS_PER_HOUR):
        text = gettext("Your network has created too many kubeconfigs. Try again in an hour.")
        return error(text, TOO_MANY)
    with transaction.atomic():
        if problem := _limit_problem(link, visitors.get_person(request)):
            return error(problem, 409)
        person, cookie = visitors.get_or_create_person(request)
        follows = in_class or _in_course(link, person)
        key, token = api_keys.create_key(link, person, follows, request.user.pk)
    response = HttpResponse(_render_kubeconfig(request, key, token), "application/yaml")
    response["Content-Disposition"] = f'attachment; filename="{_file_name(key)}"'
    return visitors.set_person_cookie(response, cookie)


@never_cache
@require_safe
def list_kubeconfigs(
    request: HttpRequest,
    lab_id: str,
    in_class: bool = False,
    names: Mapping[int, str] | None = None,
) -> HttpResponse:
    """Return what the Connect kubectl dialog shows. `names` holds the names of key holders, by person."""
    link, person = find_link(request, lab_id), visitors.get_person(request)
    if link is None:
        return _lab_gone()
    now = timezone.now()
    keys = [
        {
            "name": key.name,
            "file": _file_name(key),
            "is_mine": person is not None and key.holder_id == person.pk,
            "holder": (names or {}).get(key.holder_id, ""),
            "is_view_only": key.link.role == Link.VIEWER,
            "created_s": int((now - key.created_at).total_seconds()),
            "used_s": key.used_at and int((now - key.used_at).total_seconds()),
        }
        for key in api_keys.manageable_keys(link, person).select_related("link")
    ]
    return JsonResponse(
        {
            "keys": keys,
            "is_view_only": link.role == Link.VIEWER,
            "follows": in_class or _in_course(link, person),
            "has_key_in_url": not request.is_secure(),
            "problem": _transport_problem(request),
            "csrf": get_token(request),
        }
    )


@never_cache
@require_POST
def revoke_kubeconfig(request: HttpRequest, lab_id: str, name: str) -> HttpResponse:
    """Delete a key, which also ends its open streams."""
    link = find_link(request, lab_id)
    if link is None:
        return _lab_gone()
    keys = api_keys.manageable_keys(link, visitors.get_person(request))
    if not (ID_PATTERN.fullmatch(name) and keys.filter(name=name).delete()[0]):
        return error(gettext("That kubeconfig was already revoked or isn't for this lab."), 404)
    return HttpResponse(status=204)


def _lab_gone() -> HttpResponse:
    return error(gettext("This lab was deleted, or the link is incomplete."), 404)


def _in_course(link: Link, person: Person | None) -> bool:
    owned = OwnedLab.objects.filter(link=link, person=person).first()
    return owned is not None and owned.is_from_course


def _transport_problem(request: HttpRequest) -> str:
    if request.is_secure() or allows_plain_http(request.get_host()):
        return ""
    return gettext(
        "kubectl can't connect because this site doesn't use HTTPS. Ask its administrator to set up HTTPS with BEHIND_TLS=1, or to set KUBECTL_OVER_HTTP=1 on a trusted network."
    )


def _limit_problem(link: Link, person: Person | None) -> str:
    keys = ApiKey.objects.filter(link=link)
    if keys.filter(holder=person).count() >= limits.HOLDER_KEYS_MAX:
        text = gettext("You already have %(n)s kubeconfigs for this lab. Revoke one first.")
        return str(text % {"n": limits.HOLDER_KEYS_MAX})
    if keys.count() >= limits.LINK_KEYS_MAX:
        return str(
            gettext("This link has too many kubeconfigs. Ask the lab's owner to revoke some.")
        )
    return ""


def _file_name(key: ApiKey) -> str:
    """Each file has its own name. Otherwise, a browser would add "(1)" and the dialog's commands would miss it."""
    return f"{CONTEXT}-{key.name}.yaml"


def _render_kubeconfig(request: HttpRequest, key: ApiKey, token: str) -> str:
    # kubectl and Helm don't send credentials over plain HTTP, so the token has to be in the path there.
    server = request.build_absolute_uri(PREFIX + (key.name if request.is_secure() else token))
    name = f"{CONTEXT}-{key.name}"
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": name,
        "clusters": [{"name": name, "cluster": {"server": server}}],
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "users": [{"name": name, "user": {"token": token}}],
    }
    warning = (
        "# Treat this file like a password. To revoke it, choose Connect kubectl in your lab.\n"
    )
    return warning + str(yaml.safe_dump(config, sort_keys=False))
