"""nginx request handling: respond directly, or pick the Service to proxy to.

Follows the order in which nginx evaluates rootfs/etc/nginx/template/nginx.tmpl: `return` and `if`, the
HTTPS redirect (lua_ingress.rewrite), rate limits, access control, and finally the choice between a Service
and its canary (balancer.lua).
"""

from collections.abc import Callable, Mapping
from hashlib import md5
from typing import NamedTuple
from urllib.parse import quote

from msgspec.structs import replace

from simulation.formats.regex import InvalidPattern, UnsupportedPattern, search
from simulation.kernel.messages import phrase
from simulation.kube.network.ingress.annotations.basic_auth import is_authenticated
from simulation.kube.network.ingress.annotations.cors import build_cors_headers
from simulation.kube.network.ingress.annotations.options import (
    FOUND,
    PERMANENT_REDIRECT,
    Canary,
    Options,
)
from simulation.kube.network.ingress.annotations.parser import is_in_networks
from simulation.kube.network.ingress.annotations.rewrite import rewrite_path
from simulation.kube.network.ingress.proxying import (
    FORBIDDEN,
    HTTP,
    HTTPS,
    INTERNAL_ERROR,
    MOVED,
    NO_CONTENT,
    NO_ROUTE,
    TOO_LARGE,
    UNAUTHORIZED,
    UNAVAILABLE,
    ProxyDecision,
    ProxyRequest,
)
from simulation.kube.network.ingress.routing import (
    RouteRule,
    find_directory,
    host_rank,
    match_rule,
    normalize_path,
    uses_regex,
)

PREFLIGHT = "OPTIONS"


AuthResponse = tuple[int, str]
"""The HTTP status and WWW-Authenticate header of an authentication response."""


class RequestHooks(NamedTuple):
    """Callbacks for the TLS, rate limit and external authentication checks."""

    is_secured: Callable[[str], bool]
    """Returns whether a host belongs to an Ingress that has a TLS section."""
    rate_limit: Callable[[RouteRule], int] = lambda rule: 0
    """Returns the status for a request that exceeds a rule's rate limit, or 0."""
    external_auth: Callable[[str], AuthResponse] = lambda url: (NO_CONTENT, "")
    """Sends the authentication subrequest to a URL, and returns the response."""


def handle_request(
    rules: list[RouteRule], request: ProxyRequest, hooks: RequestHooks
) -> ProxyDecision:
    """Decide what nginx does with a request."""
    rules = [each for each in rules if each.scheme in ("", request.scheme)]
    if directory := find_directory(rules, request.host, request.path):
        location = f"{request.scheme}://{request.host}{directory.path}{request.query}"
        why = phrase("hop-redirect", ingress=directory.ingress)
        return ProxyDecision(MOVED, why, location, directory)
    rule = match_rule(
        rules, request.host, request.path + request.query, request.method, request.headers
    )
    if rule is None or rule.is_default:
        redirect = _www_redirect(rules, request)
        if redirect is not None:
            return redirect
    if rule is None:
        return ProxyDecision(NO_ROUTE, phrase("hop-no-rule"))
    early_response = _early_response(rule, request)
    if early_response is not None:
        return early_response
    if rule.http:
        request = replace(request, path=rule.http.rewrite(rule.path, normalize_path(request.path)))
    headers = _response_headers(rule.options, request)
    response = (
        _rewrite_phase(rule, request, hooks, headers)
        or _check_rate_limit(rule, hooks)
        or _access_phase(rule, request, hooks)
    )
    if response is not None:
        return replace(response, headers={**headers, **response.headers}, rule=rule)
    path = request.path
    if uses_regex(rule) and rule.options.rewrite_target:
        target = rule.options.rewrite_target
        path = rewrite_path(rule.path, target, normalize_path(path), _variables(request))
    elif rule.options.new_prefix:
        rest = path.removeprefix(rule.path.rstrip("/"))
        path = rule.options.new_prefix.rstrip("/") + rest or "/"
    return ProxyDecision(rule=rule, path=path, headers=headers)


def _response_headers(options: Options, request: ProxyRequest) -> dict[str, str]:
    origin = request.headers.get("origin", "")
    return {**(build_cors_headers(options.cors, origin) if options.cors else {}), **options.headers}


def _variables(request: ProxyRequest) -> dict[str, str]:
    return {
        "host": request.host,
        "scheme": request.scheme,
        "uri": request.path,
        "request_uri": request.path + request.query,
        "http_host": request.host,
        "remote_addr": request.address,
        "escaped_request_uri": quote(request.path + request.query, safe=""),
        "pass_access_scheme": request.scheme,
    }


def _www_redirect(rules: list[RouteRule], request: ProxyRequest) -> ProxyDecision | None:
    """Redirect between a host and its `www.` form, if the Ingress sets `from-to-www-redirect`."""
    host = request.host.lower()
    if any(rule.host == host for rule in rules):
        return None
    target_host = host.removeprefix("www.") if host.startswith("www.") else f"www.{host}"
    for rule in rules:
        if rule.options.from_to_www and rule.host == target_host:
            location = f"{request.scheme}://{target_host}{request.path}{request.query}"
            return ProxyDecision(
                PERMANENT_REDIRECT,
                phrase("hop-redirect-host", ingress=rule.ingress, host=target_host),
                location,
                rule,
            )
    return None


def _early_response(rule: RouteRule, request: ProxyRequest) -> ProxyDecision | None:
    """Return the response for `app-root`, an oversized body or a denied location, or None to continue."""
    options, name = rule.options, rule.ingress
    if options.app_root and request.path == "/":
        location = f"{request.scheme}://{request.host}{options.app_root}"
        return ProxyDecision(FOUND, phrase("hop-redirect-root", ingress=name), location, rule)
    if 0 < options.body_size < request.body_size:
        why = phrase("hop-body-too-large", ingress=name, size=options.body_size)
        return ProxyDecision(TOO_LARGE, why, rule=rule)
    if options.config_error:
        return ProxyDecision(
            UNAVAILABLE,
            phrase("hop-denies-all", ingress=name, cause=options.config_error),
            rule=rule,
        )
    return None


def _rewrite_phase(
    rule: RouteRule, request: ProxyRequest, hooks: RequestHooks, headers: Mapping[str, str]
) -> ProxyDecision | None:
    """Run nginx's rewrite phase. Return a CORS preflight response or a redirect, or None to continue."""
    options, name = rule.options, rule.ingress
    if request.method == PREFLIGHT and "Access-Control-Allow-Origin" in headers and options.cors:
        return ProxyDecision(NO_CONTENT, phrase("hop-preflight", ingress=name))
    if options.redirect_to:
        location = _expand_variables(options.redirect_to, _variables(request))
        return ProxyDecision(options.redirect_code, phrase("hop-redirect", ingress=name), location)
    redirects_to_tls = options.ssl_redirect and hooks.is_secured(request.host)
    if request.scheme == HTTP and (options.force_ssl_redirect or redirects_to_tls):
        why = phrase("hop-redirect-tls" if redirects_to_tls else "hop-redirect-https", ingress=name)
        return ProxyDecision(PERMANENT_REDIRECT, why, _https_url(rule, request))
    return None


def _check_rate_limit(rule: RouteRule, hooks: RequestHooks) -> ProxyDecision | None:
    status = hooks.rate_limit(rule) if rule.options.rate_limit else 0
    return (
        ProxyDecision(status, phrase("hop-rate-limited", ingress=rule.ingress)) if status else None
    )


def _access_phase(
    rule: RouteRule, request: ProxyRequest, hooks: RequestHooks
) -> ProxyDecision | None:
    """Run nginx's access phase. Return the response that denies the request, or None to allow it.

    The source range, basic auth and external auth checks must all pass. With `satisfy: any`, one is
    enough.
    """
    options = rule.options
    checks: list[Callable[[], ProxyDecision | None]] = []
    if options.allowed or options.forbidden:
        checks.append(lambda: _check_source_range(rule, request))
    if options.login:
        checks.append(lambda: _check_basic_auth(rule, request))
    if options.auth_url:
        checks.append(lambda: _check_external_auth(rule, request, hooks))
    first_denial = None
    for check in checks:
        denial = check()
        if denial is None:
            if options.satisfy_any:
                return None
        elif not options.satisfy_any:
            return denial
        elif first_denial is None:
            first_denial = denial
    return first_denial


def _check_source_range(rule: RouteRule, request: ProxyRequest) -> ProxyDecision | None:
    options, name = rule.options, rule.ingress
    if is_in_networks(request.address, options.forbidden):
        return ProxyDecision(
            FORBIDDEN, phrase("hop-address-denied", ingress=name, address=request.address)
        )
    if options.allowed and not is_in_networks(request.address, options.allowed):
        allowed = ", ".join(options.allowed)
        return ProxyDecision(
            FORBIDDEN,
            phrase(
                "hop-address-not-allowed", ingress=name, allowed=allowed, address=request.address
            ),
        )
    return None


def _check_basic_auth(rule: RouteRule, request: ProxyRequest) -> ProxyDecision | None:
    login = rule.options.login
    if login is None or is_authenticated(login.users, request.headers.get("authorization", "")):
        return None
    return ProxyDecision(UNAUTHORIZED, phrase("hop-needs-password", ingress=rule.ingress))


def _check_external_auth(
    rule: RouteRule, request: ProxyRequest, hooks: RequestHooks
) -> ProxyDecision | None:
    """Send a subrequest to `auth-url`, as ngx_http_auth_request_module does."""
    variables, options = _variables(request), rule.options
    url = _expand_variables(options.auth_url, variables)
    status, challenge = hooks.external_auth(url)
    why = phrase("hop-auth-status" if status else "hop-auth-silent", url=url, status=status)
    if status in range(200, 300):
        return None
    if status == UNAUTHORIZED and options.signin:
        return ProxyDecision(
            FOUND, why, _expand_variables(_build_auth_sign_url(options.signin), variables)
        )
    headers = {"WWW-Authenticate": challenge} if challenge else {}
    return ProxyDecision(
        status if status in (UNAUTHORIZED, FORBIDDEN) else INTERNAL_ERROR, why, headers=headers
    )


def _build_auth_sign_url(signin: str) -> str:
    """Add the original URL to a sign-in URL as its `rd` parameter (buildAuthSignURL)."""
    if "rd=" in signin.partition("?")[2]:
        return signin
    separator = "&" if "?" in signin else "?"
    return f"{signin}{separator}rd=$pass_access_scheme://$http_host$escaped_request_uri"


def _expand_variables(url: str, variables: Mapping[str, str]) -> str:
    for name in sorted(variables, key=len, reverse=True):
        url = url.replace(f"${name}", variables[name])
    return url


def _https_url(rule: RouteRule, request: ProxyRequest) -> str:
    """Return the request's URL with the https scheme.

    lua_ingress.lua strips a trailing slash. We keep the root's slash, because clients send the same
    request either way.
    """
    path = request.path + request.query
    if len(path) > 1 and not rule.options.preserve_trailing_slash:
        path = path.removesuffix("/")
    return f"{HTTPS}://{request.host}{path}"


# --- Canaries


def should_use_canary(canary: Canary, request: ProxyRequest, chance: Callable[[int], int]) -> bool:
    """Return whether the canary gets a request, checking the header, then the cookie, then the weight.

    `chance(n)` returns a random number from 0 to n - 1.
    """
    override = _canary_by_header(canary, request)
    if override is None and canary.cookie:
        override = {"always": True, "never": False}.get(request.cookie(canary.cookie))
    if override is not None:
        return override
    return chance(canary.total) < canary.weight


def _canary_by_header(canary: Canary, request: ProxyRequest) -> bool | None:
    value = request.headers.get(canary.header.lower()) if canary.header else None
    if value is None:
        return None
    if canary.header_value:
        return True if value == canary.header_value else None
    if canary.header_pattern:
        try:
            groups = search(canary.header_pattern, value).groups
        except InvalidPattern, UnsupportedPattern:
            return False
        return True if groups else None
    return {"always": True, "never": False}.get(value)


# --- Session affinity


def hash_key(options: Options, request: ProxyRequest) -> str:
    """Return the part of a request that picks its endpoint, or an empty string if there is none."""
    return _expand_variables(options.hash_by, _variables(request)) if options.hash_by else ""


def affinity_cookie(endpoint: str) -> str:
    """Return the session affinity cookie value for an endpoint."""
    return md5(endpoint.encode(), usedforsecurity=False).hexdigest()


def best_host_match(hosts: list[str], host: str) -> str:
    """Return the exact or wildcard host that best matches the requested one."""
    best = max(hosts, key=lambda each: host_rank(each, host), default="")
    return best if best and host_rank(best, host) > 1 else ""
