"""nginx options parsed from the annotations of an Ingress.

An invalid value is ignored and the default applies. kube/network/ingress/annotations/support.py lists the supported
annotations. Follows internal/ingress/annotations in ingress-nginx.
"""

import base64
import binascii
import re

import msgspec

from simulation.kernel.records import Record
from simulation.kernel.units import MIB, SECOND, Bytes, Duration
from simulation.kube.network.ingress.annotations import urls
from simulation.kube.network.ingress.annotations.cors import CorsConfig, parse_cors
from simulation.kube.network.ingress.annotations.parser import (
    ERROR_STATUSES,
    INTEGER_PATTERN,
    Annotations,
)
from simulation.kube.network.ingress.annotations.rate_limit import RateLimit, parse_rate_limit
from simulation.kube.network.ingress.annotations.response_headers import (
    AnnotationResolver,
    cookie_attributes,
    parse_custom_headers,
)
from simulation.kube.objects.service import Ingress

HTTP_URL_PREFIXES = ("http://", "https://")
MOVED, FOUND, PERMANENT_REDIRECT = 301, 302, 308
REDIRECT_STATUSES = range(300, 309)
UNLIMITED_TRIES = 2**31
DEFAULT_COOKIE_NAME = "INGRESSCOOKIE"
BODY_SIZE, CONNECT_TIMEOUT = "proxy-body-size", "proxy-connect-timeout"
SIZE_PATTERN = re.compile(r"([0-9]{1,15})([bkmg]?)", re.IGNORECASE)
SIZE_UNITS = {"k": 1_024, "m": MIB, "g": 1_024 * MIB}
UNSIMULATED_PROTOCOLS = ("FCGI", "GRPC", "GRPCS")


class BasicAuth(Record):
    """The basic authentication settings of an Ingress."""

    realm: str = ""
    users: dict[str, str] = {}
    """Password hashes by user name, in htpasswd format."""


class Options(Record):
    """The nginx settings for one Ingress."""

    use_regex: bool = False
    rewrite_target: str = ""
    ssl_redirect: bool = True
    force_ssl_redirect: bool = False
    preserve_trailing_slash: bool = False
    app_root: str = ""
    redirect_to: str = ""
    redirect_code: int = 0
    from_to_www: bool = False
    config_error: str = msgspec.field(name="denied", default="")
    """An annotation error, such as a missing Secret. If set, nginx rejects every request."""
    login: BasicAuth | None = None
    allowed: tuple[str, ...] = ()
    """The client networks that are allowed. If empty, all are allowed."""
    forbidden: tuple[str, ...] = ()
    connect_timeout: Duration = 0
    """0 means the controller's default. The same goes for `read_timeout` and `tries`."""
    read_timeout: Duration = 0
    tries: int = 0
    cookie: str = ""
    """The name of the session affinity cookie."""
    default_backend: str = ""
    """The fallback Service, as "namespace/name", for when the rule's Service has no endpoints."""
    service_upstream: bool = False
    """Whether to proxy to the Service's cluster IP instead of its endpoints."""
    cors: CorsConfig | None = None
    rate_limit: RateLimit | None = msgspec.field(name="throttle", default=None)
    headers: dict[str, str] = {}
    """Headers to add to every response."""
    satisfy_any: bool = msgspec.field(name="any_will_do", default=False)
    """Whether passing one access check is enough (`satisfy: any`)."""
    auth_url: str = ""
    """The URL of the external authentication service."""
    signin: str = ""
    """The URL that unauthenticated clients are redirected to."""
    custom_http_errors: tuple[int, ...] = msgspec.field(name="replaced", default=())
    """The upstream status codes for which the default backend's response is served instead."""
    hash_by: str = ""
    """The nginx expression that is hashed to pick an endpoint (`upstream-hash-by`)."""
    cookie_attributes: str = ""
    """The affinity cookie's attributes, such as Path and SameSite."""
    cookie_lifetime: Duration = msgspec.field(name="cookie_lasts", default=0)
    """The affinity cookie's lifetime. 0 means a session cookie."""
    new_prefix: str = ""
    """Replaces the matched prefix in a path. Only frozen proxy caches from before engine 10 have it."""
    backend_protocol: str = "HTTP"
    upstream_host: str = ""
    forwarded_prefix: str = ""
    body_size: Bytes = MIB
    """The largest request body. 0 means no limit."""

    def scheme_for(self, client_scheme: str) -> str:
        """Return the scheme of requests to the backend, or "" if the lab doesn't simulate its protocol."""
        if self.backend_protocol in UNSIMULATED_PROTOCOLS:
            return ""
        if self.backend_protocol == "AUTO_HTTP":
            return client_scheme
        return "https" if self.backend_protocol == "HTTPS" else "http"


class Canary(Record):
    """The rules that send some of a location's requests to a canary Service."""

    backend: str
    ingress: str = ""
    weight: int = 0
    total: int = 100
    header: str = ""
    header_value: str = ""
    header_pattern: str = ""
    cookie: str = ""


DEFAULT_OPTIONS = Options()
"""The options of an Ingress without annotations."""


def parse_options(ingress: Ingress, sources: AnnotationResolver) -> Options:
    """Parse the annotations of an Ingress into options."""
    annotations = Annotations(ingress.metadata.annotations)
    if not annotations.values and sources.settings.keys().isdisjoint((BODY_SIZE, CONNECT_TIMEOUT)):
        return DEFAULT_OPTIONS
    redirect_to, redirect_code = _parse_redirect(annotations)
    namespace = ingress.metadata.namespace
    auth_error, login = _parse_basic_auth(annotations, namespace, sources)
    headers_error, headers = parse_custom_headers(annotations, sources)
    app_root, backend = annotations.text("app-root"), annotations.text("default-backend")
    is_sticky = annotations.text("affinity") == "cookie"
    return Options(
        use_regex=annotations.flag("use-regex"),
        rewrite_target=annotations.text("rewrite-target"),
        ssl_redirect=annotations.flag("ssl-redirect", True),
        force_ssl_redirect=annotations.flag("force-ssl-redirect"),
        preserve_trailing_slash=annotations.flag("preserve-trailing-slash"),
        app_root=app_root if app_root.startswith("/") else "",
        redirect_to=redirect_to,
        redirect_code=redirect_code,
        from_to_www=annotations.flag("from-to-www-redirect"),
        config_error=auth_error or headers_error,
        login=login,
        allowed=annotations.networks("allowlist-source-range", "whitelist-source-range"),
        forbidden=annotations.networks("denylist-source-range"),
        connect_timeout=_parse_connect_timeout(annotations, sources),
        read_timeout=annotations.number("proxy-read-timeout") * SECOND,
        tries=_parse_tries(annotations),
        cookie=(annotations.text("session-cookie-name") or DEFAULT_COOKIE_NAME)
        if is_sticky
        else "",
        default_backend=f"{namespace}/{backend}" if backend else "",
        service_upstream=annotations.flag("service-upstream"),
        cors=parse_cors(annotations),
        rate_limit=parse_rate_limit(annotations, sources.settings),
        headers=headers,
        satisfy_any=annotations.text("satisfy") == "any",
        auth_url=annotations.text("auth-url"),
        signin=annotations.text("auth-signin"),
        custom_http_errors=_parse_statuses(annotations.text("custom-http-errors")),
        hash_by=annotations.text("upstream-hash-by"),
        cookie_attributes=cookie_attributes(annotations) if is_sticky else "",
        cookie_lifetime=annotations.number("session-cookie-expires") * SECOND if is_sticky else 0,
        backend_protocol=annotations.text("backend-protocol").upper() or "HTTP",
        upstream_host=_literal(annotations.text("upstream-vhost")),
        forwarded_prefix=_literal(annotations.text("x-forwarded-prefix")),
        body_size=_parse_size(annotations.text(BODY_SIZE), sources.settings.get(BODY_SIZE, "")),
    )


def _parse_connect_timeout(annotations: Annotations, sources: AnnotationResolver) -> Duration:
    configured = sources.settings.get(CONNECT_TIMEOUT, "")
    default = int(configured) if INTEGER_PATTERN.fullmatch(configured) else 0
    return annotations.number(CONNECT_TIMEOUT, default) * SECOND


def _literal(text: str) -> str:
    """Return a value unless it uses nginx variables, which the lab doesn't expand here."""
    return "" if "$" in text else text


def _parse_size(*texts: str) -> Bytes:
    """Return the first valid size, or nginx's default."""
    for text in texts:
        if match := SIZE_PATTERN.fullmatch(text):
            number, unit = match.groups()
            return int(number) * SIZE_UNITS.get(unit.lower(), 1)
    return MIB


def _parse_statuses(text: str) -> tuple[int, ...]:
    parts = [part.strip() for part in text.split(",")]
    return tuple(
        int(part)
        for part in parts
        if INTEGER_PATTERN.fullmatch(part) and int(part) in ERROR_STATUSES
    )


def parse_canary(ingress: Ingress, backend: str) -> Canary | None:
    """Return the canary settings of an Ingress, or None if it isn't a canary."""
    annotations = Annotations(ingress.metadata.annotations)
    if not annotations.flag("canary"):
        return None
    key = f"{ingress.metadata.namespace}/{ingress.metadata.name}"
    return Canary(
        backend,
        key,
        annotations.number("canary-weight"),
        # rootfs/etc/nginx/lua/balancer.lua ignores a total below 100.
        max(annotations.number("canary-weight-total", 100), 100),
        annotations.text("canary-by-header"),
        annotations.text("canary-by-header-value"),
        annotations.text("canary-by-header-pattern"),
        annotations.text("canary-by-cookie"),
    )


def parse_aliases(ingress: Ingress) -> tuple[str, ...]:
    """Return the server aliases of an Ingress."""
    names = Annotations(ingress.metadata.annotations).text("server-alias").split(",")
    return tuple(name.strip().lower() for name in names if name.strip())


def _parse_redirect(annotations: Annotations) -> tuple[str, int]:
    """Return the redirect URL and status code. A temporal redirect takes precedence over a permanent one."""
    url = annotations.text("temporal-redirect")
    if url.startswith(HTTP_URL_PREFIXES) and urls.parse_url(url):
        code = annotations.number("temporal-redirect-code", FOUND)
        return url, code if code in REDIRECT_STATUSES else FOUND
    url = annotations.text("permanent-redirect")
    if url.startswith(HTTP_URL_PREFIXES) and urls.parse_url(url):
        code = annotations.number("permanent-redirect-code", MOVED)
        return url, code if code in REDIRECT_STATUSES else MOVED
    return "", 0


def _parse_tries(annotations: Annotations) -> int:
    """Return how many endpoints nginx tries. `off` disables retries, and 0 means no limit."""
    retry_conditions = set(annotations.text("proxy-next-upstream").split())
    if "off" in retry_conditions or (
        retry_conditions and not retry_conditions & {"error", "timeout"}
    ):
        return 1
    if annotations.text("proxy-next-upstream-tries") == "0":
        return UNLIMITED_TRIES
    return annotations.number("proxy-next-upstream-tries")


def _parse_basic_auth(
    annotations: Annotations, namespace: str, resolver: AnnotationResolver
) -> tuple[str, BasicAuth | None]:
    """Return (configuration error, basic auth settings). Follows internal/ingress/annotations/auth/main.go."""
    auth_type = annotations.text("auth-type")
    if not auth_type:
        return "", None
    if auth_type not in ("basic", "digest"):
        return "invalid authentication type", None
    name = annotations.text("auth-secret")
    if not name:
        return "error reading secret name from annotation", None
    key = name if "/" in name else f"{namespace}/{name}"
    secret = resolver.secret(key)
    if secret is None:
        return f"unexpected error reading secret {key}", None
    realm = annotations.text("auth-realm")
    if annotations.text("auth-secret-type") == "auth-map":
        return "", BasicAuth(
            realm, {user: decode_secret_value(text) for user, text in secret.data.items()}
        )
    if "auth" not in secret.data:
        return f"the secret {key} does not contain a key with value auth", None
    lines = [line.partition(":") for line in decode_secret_value(secret.data["auth"]).splitlines()]
    return "", BasicAuth(
        realm,
        {user.strip(): password_hash.strip() for user, _, password_hash in lines if password_hash},
    )


def decode_secret_value(encoded: str) -> str:
    """Decode one of a Secret's values. Invalid base64 gives an empty string."""
    try:
        return base64.b64decode(encoded).decode(errors="replace")
    except binascii.Error, ValueError:
        return ""
