"""nginx options parsed from the annotations of an Ingress.

An invalid value is ignored and the default applies. kube/network/ingress/annotations/support.py lists the supported
annotations. Follows internal/ingress/annotations in ingress-nginx.
"""

import base64
import binascii
import re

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

HTTP = ("http://", "https://")
MOVED, FOUND, REDIRECTED = 301, 302, 308
REDIRECTS = range(300, 309)
EVERY_ENDPOINT = 2**31
COOKIE = "INGRESSCOOKIE"
BODY_SIZE = "proxy-body-size"
SIZE_PATTERN = re.compile(r"([0-9]{1,15})([bkmg]?)", re.IGNORECASE)
SIZE_UNITS = {"k": 1_024, "m": MIB, "g": 1_024 * MIB}
UNSIMULATED_PROTOCOLS = ("FCGI", "GRPC", "GRPCS")


class Login(Record):
    """Who may pass, by name and password."""

    realm: str = ""
    users: dict[str, str] = {}
    """Name to hashed password, as htpasswd writes them."""


class Options(Record):
    """How nginx treats the requests of one Ingress."""

    use_regex: bool = False
    rewrite_target: str = ""
    ssl_redirect: bool = True
    force_ssl_redirect: bool = False
    preserve_trailing_slash: bool = False
    app_root: str = ""
    redirect_to: str = ""
    redirect_code: int = 0
    from_to_www: bool = False
    denied: str = ""
    """Why every request is refused: what the annotations refer to is missing."""
    login: Login | None = None
    allowed: tuple[str, ...] = ()
    """Networks from which requests are taken; all if there is none."""
    forbidden: tuple[str, ...] = ()
    connect_timeout: Duration = 0
    """0 is the controller's own, and so it is of the following two."""
    read_timeout: Duration = 0
    tries: int = 0
    cookie: str = ""
    """The cookie that keeps a client with one endpoint."""
    default_backend: str = ""
    """The Service, "namespace/name", that answers while the one of the rule has no endpoint."""
    service_upstream: bool = False
    """Requests go to the address of the Service, not to its endpoints."""
    cors: CorsConfig | None = None
    throttle: RateLimit | None = None
    headers: dict[str, str] = {}
    """What is put on every answer."""
    any_will_do: bool = False
    """Who comes from an allowed network needs no password, and the other way round."""
    auth_url: str = ""
    """Who is asked whether a request may pass."""
    signin: str = ""
    """Where clients are sent whom that one does not let pass."""
    replaced: tuple[int, ...] = ()
    """Answers of endpoints in whose place the default backend answers."""
    hash_by: str = ""
    """What of a request decides which endpoint gets it."""
    cookie_attributes: str = ""
    """What the cookie says beside its value."""
    cookie_lasts: Duration = 0
    """0 for as long as the browser runs."""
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
        return {"HTTPS": "https", "AUTO_HTTP": client_scheme}.get(self.backend_protocol, "http")


class Canary(Record):
    """Which requests of a location another Service gets."""

    backend: str
    ingress: str = ""
    weight: int = 0
    total: int = 100
    header: str = ""
    header_value: str = ""
    header_pattern: str = ""
    cookie: str = ""


DEFAULT_OPTIONS = Options()
"""What holds without annotations."""


def parse_options(ingress: Ingress, sources: AnnotationResolver) -> Options:
    """Parse the annotations of an Ingress into options."""
    given = Annotations(ingress.metadata.annotations)
    if not given.given and BODY_SIZE not in sources.settings:
        return DEFAULT_OPTIONS
    redirect_to, redirect_code = _redirect(given)
    namespace = ingress.metadata.namespace
    denied, login = _login(given, namespace, sources)
    unfit, headers = parse_custom_headers(given, sources)
    app_root, backend = given.text("app-root"), given.text("default-backend")
    is_sticky = given.text("affinity") == "cookie"
    return Options(
        use_regex=given.flag("use-regex"),
        rewrite_target=given.text("rewrite-target"),
        ssl_redirect=given.flag("ssl-redirect", True),
        force_ssl_redirect=given.flag("force-ssl-redirect"),
        preserve_trailing_slash=given.flag("preserve-trailing-slash"),
        app_root=app_root if app_root.startswith("/") else "",
        redirect_to=redirect_to,
        redirect_code=redirect_code,
        from_to_www=given.flag("from-to-www-redirect"),
        denied=denied or unfit,
        login=login,
        allowed=given.networks("allowlist-source-range", "whitelist-source-range"),
        forbidden=given.networks("denylist-source-range"),
        connect_timeout=given.number("proxy-connect-timeout") * SECOND,
        read_timeout=given.number("proxy-read-timeout") * SECOND,
        tries=_tries(given),
        cookie=given.text("session-cookie-name") or COOKIE if is_sticky else "",
        default_backend=f"{namespace}/{backend}" if backend else "",
        service_upstream=given.flag("service-upstream"),
        cors=parse_cors(given),
        throttle=parse_rate_limit(given, sources.settings),
        headers=headers,
        any_will_do=given.text("satisfy") == "any",
        auth_url=given.text("auth-url"),
        signin=given.text("auth-signin"),
        replaced=_statuses(given.text("custom-http-errors")),
        hash_by=given.text("upstream-hash-by"),
        cookie_attributes=cookie_attributes(given) if is_sticky else "",
        cookie_lasts=given.number("session-cookie-expires") * SECOND if is_sticky else 0,
        backend_protocol=given.text("backend-protocol").upper() or "HTTP",
        upstream_host=_literal(given.text("upstream-vhost")),
        forwarded_prefix=_literal(given.text("x-forwarded-prefix")),
        body_size=_size(given.text(BODY_SIZE), sources.settings.get(BODY_SIZE, "")),
    )


def _literal(text: str) -> str:
    """Return a value unless it uses nginx variables, which the lab doesn't expand here."""
    return "" if "$" in text else text


def _size(*texts: str) -> Bytes:
    """Return the first valid size, or nginx's default."""
    found = next(filter(None, map(SIZE_PATTERN.fullmatch, texts)), None)
    return int(found[1]) * SIZE_UNITS.get(found[2].lower(), 1) if found else MIB


def _statuses(text: str) -> tuple[int, ...]:
    parts = [part.strip() for part in text.split(",")]
    return tuple(
        int(part)
        for part in parts
        if INTEGER_PATTERN.fullmatch(part) and int(part) in ERROR_STATUSES
    )


def parse_canary(ingress: Ingress, backend: str) -> Canary | None:
    """Return the canary settings of an Ingress, or None if it isn't a canary."""
    given = Annotations(ingress.metadata.annotations)
    if not given.flag("canary"):
        return None
    key = f"{ingress.metadata.namespace}/{ingress.metadata.name}"
    return Canary(
        backend,
        key,
        given.number("canary-weight"),
        # rootfs/etc/nginx/lua/balancer.lua: a total below 100 is none.
        max(given.number("canary-weight-total", 100), 100),
        given.text("canary-by-header"),
        given.text("canary-by-header-value"),
        given.text("canary-by-header-pattern"),
        given.text("canary-by-cookie"),
    )


def parse_aliases(ingress: Ingress) -> tuple[str, ...]:
    """Return the server aliases of an Ingress."""
    names = Annotations(ingress.metadata.annotations).text("server-alias").split(",")
    return tuple(name.strip().lower() for name in names if name.strip())


def _redirect(given: Annotations) -> tuple[str, int]:
    """Return where every request is sent, and with which code; the temporal one comes first."""
    url = given.text("temporal-redirect")
    if url.startswith(HTTP) and urls.parse_url(url):
        code = given.number("temporal-redirect-code", FOUND)
        return url, code if code in REDIRECTS else FOUND
    url = given.text("permanent-redirect")
    if url.startswith(HTTP) and urls.parse_url(url):
        code = given.number("permanent-redirect-code", MOVED)
        return url, code if code in REDIRECTS else MOVED
    return "", 0


def _tries(given: Annotations) -> int:
    """Return how many endpoints are asked; `off` asks one, and 0 tries means no limit."""
    cases = set(given.text("proxy-next-upstream").split())
    if "off" in cases or (cases and not cases & {"error", "timeout"}):
        return 1
    if given.text("proxy-next-upstream-tries") == "0":
        return EVERY_ENDPOINT
    return given.number("proxy-next-upstream-tries")


def _login(
    given: Annotations, namespace: str, sources: AnnotationResolver
) -> tuple[str, Login | None]:
    """Return (why every request is refused, who may pass): internal/ingress/annotations/auth/main.go."""
    sort = given.text("auth-type")
    if not sort:
        return "", None
    if sort not in ("basic", "digest"):
        return "invalid authentication type", None
    name = given.text("auth-secret")
    if not name:
        return "error reading secret name from annotation", None
    key = name if "/" in name else f"{namespace}/{name}"
    secret = sources.secret(key)
    if secret is None:
        return f"unexpected error reading secret {key}", None
    realm = given.text("auth-realm")
    if given.text("auth-secret-type") == "auth-map":
        return "", Login(
            realm, {user: decode_secret_value(text) for user, text in secret.data.items()}
        )
    if "auth" not in secret.data:
        return f"the secret {key} does not contain a key with value auth", None
    lines = [line.partition(":") for line in decode_secret_value(secret.data["auth"]).splitlines()]
    return "", Login(realm, {user.strip(): hashed.strip() for user, _, hashed in lines if hashed})


def decode_secret_value(encoded: str) -> str:
    """Decode one of a Secret's values. Invalid base64 gives an empty string."""
    try:
        return base64.b64decode(encoded).decode(errors="replace")
    except (binascii.Error, ValueError):
        return ""
