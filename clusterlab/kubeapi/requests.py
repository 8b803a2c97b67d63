"""Parses an HTTP request into the credentials and the `ApiRequest` that it carries."""

import re
from typing import Any

from django.conf import settings

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.access import Access, allows_plain_http
from clusterlab.kubeapi.bodies import Body
from clusterlab.kubeapi.errors import ApiError, bad_request, invalid_key
from clusterlab.kubeapi.negotiation import negotiate_kind
from simulation.kube.api.rbac.users import user_named
from simulation.kube.api.rest.messages import ApiRequest
from simulation.kube.store.writes import Requester

PREFIX = "/k/"
VIEW_ONLY = "this kubeconfig is for a view-only link, so you can read the lab but not change it"
CLIENT_NAMES = {"OpenAPI-Generator": "python", "Helm": "helm", "Go-http-client": "go"}
"""Better names for clients that use a generic or capitalized user agent."""

Scope = dict[str, Any]


def header_values(scope: Scope, name: bytes) -> list[str]:
    """Return every value of a header, which is named in lowercase."""
    found = (value for key, value in scope["headers"] if key == name)
    return [each.replace(b"\0", b"").decode(errors="replace") for each in found]


def header(scope: Scope, name: bytes) -> str:
    """Return the first value of a header, or ""."""
    return next(iter(header_values(scope, name)), "")


def read_token(scope: Scope) -> str:
    """Return the request's token. Raise ApiError if it has none, or if it was sent in an unsafe way.

    A path that starts with /k/NAME needs a bearer token. With /k/NAME.SECRET, the token is in the path.
    """
    name = scope["path"].removeprefix(PREFIX).partition("/")[0]
    is_https = scope.get("scheme") in ("https", "wss") or (
        settings.BEHIND_TLS and header(scope, b"x-forwarded-proto") == "https"
    )
    if ("." in name or not is_https) and not allows_plain_http(header(scope, b"host")):
        raise ApiError(
            401,
            "Unauthorized",
            "this server only accepts keys as bearer tokens over HTTPS. Choose Connect kubectl in "
            "your lab to get a new kubeconfig.",
        )
    if "." in name:
        return str(name)
    scheme, _, token = header(scope, b"authorization").partition(" ")
    if scheme.lower() != "bearer" or not token.startswith(f"{name}."):
        raise invalid_key()
    return token


def build_request(scope: Scope, method: str, access: Access, body: Body) -> ApiRequest:
    """Return the request for the lab. It contains neither the key nor any header that it doesn't need."""
    path = "/" + scope["path"].removeprefix(PREFIX).partition("/")[2]
    query = scope["query_string"].decode(errors="replace")
    if len(path) + len(query) > limits.URL_BYTES_MAX:
        raise ApiError(414, "BadRequest", f"the URL is longer than {limits.URL_BYTES_MAX} bytes")
    if "\0" in path + query:
        raise bad_request("the URL contains a NUL character")
    client = _label(re.split(r"[/ ]", header(scope, b"user-agent"))[0]).removesuffix(".exe")
    return ApiRequest(
        method=method,
        path=path.rstrip("/") or "/",
        query=query,
        body=body.json,
        patch_type=body.patch_type,
        accept_as=negotiate_kind(header(scope, b"accept"), path),
        user=_impersonated_user(scope),
        client=CLIENT_NAMES.get(client, client) or "client",
        command=_label(header(scope, b"kubectl-command")),
        read_only="" if access.can_write else VIEW_ONLY,
    )


def _label(text: str) -> str:
    return re.sub(r"[^A-Za-z0-9._ -]", "", text)[: limits.CLIENT_NAME_MAX]


def _impersonated_user(scope: Scope) -> Requester | None:
    name, groups = header(scope, b"impersonate-user"), header_values(scope, b"impersonate-group")
    if groups and not name:
        raise bad_request("impersonating a group requires impersonating a user")
    return user_named(name, tuple(groups)) if name else None
